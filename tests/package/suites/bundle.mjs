// `logarium bundle` writes a page that works from a disk and publishes nothing but the lesson.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

export const name = "bundle";

export async function run({ browser, project, lesson, logarium, write, read, test }) {

  await test("the page plays from a file without a request, and the lesson's text stays text", async () => {
    const title = "</title></script><!-- $& Zürich #1";
    write("odd.toml", `${lesson.replace("Why my keys moved", () => title)}\n# "ssl.key.password" = "hunter2"\n`);
    const { status, stderr } = logarium("bundle", "odd.toml", "-o", "odd.html");
    assert.equal(status, 0, stderr);
    assert.ok(!read("odd.html").includes("hunter2"));

    const page = await browser.newPage();
    const unexpected = [];
    const address = pathToFileURL(join(project, "odd.html")).href;
    page.on("request", (request) => /^(data|blob):/.test(request.url()) || request.url() === address || unexpected.push(request.url()));
    page.on("console", (message) => unexpected.push(message.text()));
    page.on("pageerror", (error) => unexpected.push(error.message));
    await page.goto(address);
    await page.getByRole("button", { name: "Send the keys" }).click();
    assert.equal(await page.title(), title);
    await page.setViewportSize({ width: 1280, height: 1000 });
    await page.waitForFunction(() => document.querySelector("logarium-widget").offsetHeight === 1000);
    assert.deepEqual(unexpected, []);
    await page.close();
  });

  await test("a sketch is bundled as a figure", () => {
    write("own.logarium", "sketch\nrow app, db\napp -> db");
    assert.equal(logarium("bundle", "own.logarium", "-o", "own.html").status, 0);
    assert.ok(readFileSync(join(project, "own.html"), "utf8").includes('figure="sketch'));
  });

  await test("a lesson with a secret or an error is refused, and so is a figure with a secret", () => {
    const cases = [
      [lesson.replace('name = "shop",', '$& configs = { "ssl.key.password" = "hunter2" },'), /would publish a secret/],
      [lesson.replace('run_to = "3 s"', 'console = "export SSL_KEY_PASSWORD=hunter2"'), /would publish a secret/],
      [lesson.replace("partitions = 3", "partitions = 0"), /^refused\.toml:5: /],
      ["topic\nproducer p ssl.key.password=hunter2\np send orders a", /would publish a secret/],
    ];
    for (const [text, message] of cases) {
      write("refused.toml", text);
      const { status, stderr } = logarium("bundle", "refused.toml", "-o", "refused.html");
      assert.match(stderr, message);
      assert.doesNotMatch(stderr, /hunter2/);
      assert.deepEqual([status, existsSync(join(project, "refused.html"))], [1, false]);
    }
  });

  await test("the page has the name of an unknown config but not its value", () => {
    const configs = '{ "encryption.key" = "hunter2", plugin.salt = \'hunter2\', "linger.ms" = "7" }';
    write("unknown.toml", lesson.replace('name = "shop",', `$& configs = ${configs},`));
    const { status, stderr } = logarium("bundle", "unknown.toml", "-o", "unknown.html");
    assert.equal(status, 0, stderr);
    assert.match(stderr, /not stored: encryption\.key, plugin\.salt/);
    assert.ok(read("unknown.html").includes("plugin.salt") && !read("unknown.html").includes("hunter2"));
  });

  await test("a byte order mark chooses the encoding, and any other file must be UTF-8", () => {
    const figure = "keys Zürich\r\n";
    const utf16 = (text) => Buffer.from(text, "utf16le");
    for (const [name, text] of [["saved.logarium", figure], ["saved.md", `\`\`\`logarium\r\n${figure}\`\`\`\r\n`]]) {
      for (const bytes of [Buffer.from(`\uFEFF${text}`), utf16(`\uFEFF${text}`), utf16(`\uFEFF${text}`).swap16()]) {
        write(name, bytes);
        assert.equal(logarium("bundle", name, "-o", "saved.html").status, 0);
        assert.match(read("saved.html"), /keys Zürich/);
      }
      for (const [bytes, cause] of [[Buffer.from(text, "latin1"), "not valid UTF-8"], [utf16(text.replace("ü", "u")), "without a byte order mark"]]) {
        write(name, bytes);
        const { status, stderr } = logarium("bundle", name, "-o", "saved.html");
        assert.ok(status === 1 && stderr.includes(name) && stderr.includes(cause), stderr);
      }
    }
  });

  await test("no bundle and no picture holds a comment", () => {
    const figure = "group # Bobby\n# Bobby\ngroup A\nask Is #1 idle? idle=0 | 1 # Bobby\nB join\ncaption Two members # Bobby";
    const own = `# Bobby\ntitle = "Own" # Bobby\nscenario = '''\ntopic # Bobby\np send t a\n'''\n[[step]]\ncaption = "One"\n`;
    write("noted.logarium", figure);
    write("noted.toml", own);
    write("noted.md", `\`\`\`logarium\n${figure}\n\`\`\`\n\n<div><logarium-widget figure="${figure}"></logarium-widget></div>\n\n<logarium-widget src="noted.toml"></logarium-widget>\n`);
    for (const file of ["noted.logarium", "noted.toml", "noted.md"]) {
      for (const [command, output] of [["bundle", `${file}.html`], ["render", `${file}.svg`]]) {
        const { status, stderr } = logarium(command, file, "-o", output);
        assert.equal(status, 0, stderr);
        assert.ok(!read(output).includes("Bobby"), output);
      }
    }
    assert.ok(read("noted.logarium.html").includes("ask Is #1 idle? idle=0 | 1\nB join"));

    // Release 2e62fb3 kept the comments on lines of text, so its packages stored results under these ids.
    const formerIds = [...read("noted.md.html").matchAll(/data-former-id="(\w+)"/g)].map(([, id]) => id);
    assert.deepEqual(formerIds, ["9tkhy", "9tkhy", "o30fy"]);
  });
}
