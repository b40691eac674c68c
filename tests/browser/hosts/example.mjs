// The fixture that copies one of examples/hosts, lets a test build it with the real tool, and opens the result.
import { execFile } from "node:child_process";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

import { DIST, expect, test as base } from "../fixtures.mjs";
import { serveSite } from "../server.mjs";

export { expect };

export const ROOT = fileURLToPath(new URL("../../..", import.meta.url));

/** The background of a widget. */
export const PANEL = { light: "rgb(255, 255, 255)", dark: "rgb(23, 27, 30)" };

export const test = base.extend({
  // `await example(name)` is a copy of that example in a temporary folder.
  example: async ({ stage }, use) => {
    const folder = await mkdtemp(join(tmpdir(), "logarium-host-"));
    const servers = [];
    const run = (program, args, cwd = folder) => promisify(execFile)(program, args, { cwd });
    const example = {
      folder,
      run,
      npm: (args, cwd) => run("npm", [...args, "--prefer-offline", "--no-audit", "--no-fund"], cwd),
      // Does what `logarium copy` does, with the site under test.
      addSite: (path) => cp(DIST, join(folder, path), { recursive: true }),
      async edit(path, change) {
        await writeFile(join(folder, path), change(await readFile(join(folder, path), "utf8")));
      },
      // Points a file at the site under test, which is on another origin.
      linkSite: (path) => example.edit(path, (text) => text.replaceAll("https://course.example/logarium/", stage.base)),
      // Serves a folder without any special header, and opens a page of it.
      async open(path, address, options) {
        await writeFile(join(folder, path, "_headers"), "");
        const server = await serveSite(join(folder, path));
        servers.push(server);
        stage.origins.push(server.origin);
        return (await stage.open(server.base + address, options)).page;
      },
    };
    await use(async (name) => {
      await cp(join(ROOT, "examples/hosts", name), folder, { recursive: true });
      return example;
    });
    await Promise.all(servers.map((server) => server.close()));
    await rm(folder, { recursive: true });
  },
});

/** Waits until a widget shows its picture, and checks that it reports no mistake. */
export async function expectPicture(widget) {
  await widget.evaluate((element) => customElements.whenDefined("logarium-widget").then(() => element.ready).then(() => null));
  await expect(widget.locator(".picture-svg text").first()).toBeVisible();
  await expect(widget.locator(".widget-message")).toHaveCount(0);
}
