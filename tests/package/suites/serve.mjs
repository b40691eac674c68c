// `logarium serve` serves the playground, and previews a lesson while it is edited.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, renameSync } from "node:fs";
import { get } from "node:http";
import { join } from "node:path";

import { catalog } from "../../node/catalogs.mjs";

export const name = "serve";

export async function run({ machine, browser, project, bin, lesson, logarium, write, test }) {
  // Runs `body` with the first address that the server prints, a page, and a way to wait for more output.
  async function serving(args, body) {
    const server = spawn(bin, ["serve", "--port", "0", ...args], { cwd: project, env: machine.env, timeout: 100_000 });
    let output = "";
    for (const stream of [server.stdout, server.stderr]) {
      stream.on("data", (text) => server.emit("output", (output += text)));
    }
    server.on("close", () => server.emit("output"));
    const printed = async (pattern) => {
      while (!pattern.test(output)) {
        assert.ok(server.exitCode === null && server.signalCode === null, `no ${pattern} in:\n${output}`);
        await once(server, "output");
      }
      return pattern.exec(output)[0];
    };
    const page = await browser.newPage();
    try {
      await body(new URL(await printed(/http:\S+(?=\n)/)), page, printed);
    } finally {
      await page.close();
      server.kill();
    }
  }

  // Unlike `fetch`, this sends the path and the headers as they are given.
  async function statusOf(address, path, headers) {
    const [response] = await once(get({ host: address.hostname, port: address.port, path, headers }), "response");
    return response.resume().statusCode;
  }

  await test("the address opens the playground, and only the site's files are served", () =>
    serving([], async (address, page) => {
      assert.equal(address.hostname, "127.0.0.1");
      await page.goto(address.href);
      await page.getByRole("button", { name: /^(Play|Pause)$/ }).first().waitFor();
      const assets = readdirSync(join(project, "node_modules/logarium/dist/assets"))[0];
      for (const [path, type] of [[`assets/${assets}/main.wasm`, "application/wasm"], ["licenses.txt", "text/plain; charset=utf-8"]]) {
        const { headers } = await fetch(new URL(path, address), { method: "HEAD" });
        assert.deepEqual([headers.get("content-type"), headers.get("access-control-allow-origin")], [type, "*"]);
      }
      // A range that ends before it starts must not stop the server.
      await assert.rejects(statusOf(address, "/licenses.txt", { range: "bytes=5-2" }));
      const paths = ["/../NOTICE", "/%2e%2e/NOTICE", "/..%2fNOTICE", "/%00", "/assets", "/%zz"];
      assert.deepEqual(await Promise.all(paths.map((path) => statusOf(address, path))), [404, 404, 404, 404, 404, 400]);

      const second = logarium("serve", "--port", address.port);
      assert.match(second.stderr, /address already in use\. Choose another with --port/);
      assert.equal(second.status, 1);
    }));

  await test("a preview follows saves in place and by rename, and prints problems", async () => {
    const file = write("drafts/week #1 & 2.toml", lesson);
    await serving([file], async (address, page, printed) => {
      await page.goto(address.href);
      await page.getByText("Why my keys moved").first().waitFor();

      renameSync(write("drafts/saving.tmp", lesson.replace("heading", "haeding")), file);
      await printed(/week #1 & 2\.toml:9: .*haeding/);
      await page.getByText(/haeding/).first().waitFor();

      write("drafts/week #1 & 2.toml", lesson.replace("Why my keys moved", "A second draft"));
      await page.getByText("A second draft").first().waitFor();

      const source = new URL(address.searchParams.get("src"), address);
      assert.equal((await fetch(source)).headers.get("access-control-allow-origin"), null);
      assert.equal(await statusOf(address, source.pathname, { host: "example.org" }), 403);
    });
  });

  await test("a Markdown file is previewed with its text, images and figures", async () => {
    const article = (key) => `# Week 3\n\n![A dot](<a dot.svg>)\n\n~~~logarium\nkeys ${key}\n~~~\n`;
    write("drafts/a dot.svg", '<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7"/>');
    await serving([write("drafts/week 3.md", article("alice"))], async (address, page, printed) => {
      await printed(/week 3\.md: ok, 1 figure checked/);
      await page.goto(address.href);
      await page.getByRole("heading", { name: "Week 3" }).waitFor();
      await page.waitForFunction(() => document.images[0].naturalWidth === 7);
      write("drafts/week 3.md", article("carol,dave"));
      await page.locator(".picture-svg", { hasText: "carol" }).waitFor();
    });
  });

  await test("the preview of a Markdown file gets the catalog that the file names, and no other", async () => {
    for (const name of ["fr", "private"]) write(`drafts/${name}.po`, catalog("fr", "{client} hache avec {function}."));
    await serving([write("drafts/french.md", '<logarium-widget view="keys" messages="fr.po"></logarium-widget>\n')], async (address, page) => {
      await page.goto(address.href);
      await page.locator(".picture-svg", { hasText: "hache avec murmur2" }).waitFor();
      assert.equal((await fetch(new URL("private.po", address))).status, 404);
    });
  });

  await test("a missing file ends the command", () => {
    const { status, stderr } = logarium("serve", "missing.toml", "--port", "0");
    assert.deepEqual([status, stderr], [1, "logarium: Cannot read missing.toml: no such file or directory.\n"]);
  });
}
