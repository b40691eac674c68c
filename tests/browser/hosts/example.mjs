// The fixture that copies one of examples/hosts, lets a test build it with the real tool, and opens the result.
import { execFile } from "node:child_process";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

import { NOT_FOR_WIDGETS } from "../../../cli/copy.js";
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
      // Does what `logarium copy --widgets` does, with the site under test.
      addSite: (path) => cp(DIST, join(folder, path), { recursive: true, filter: (file) => !NOT_FOR_WIDGETS.test(relative(DIST, file).replaceAll(sep, "/")) }),
      async edit(path, change) {
        await writeFile(join(folder, path), change(await readFile(join(folder, path), "utf8")));
      },
      // Points a file at the site under test, which is on another origin.
      linkSite: (path) => example.edit(path, (text) => text.replaceAll("https://course.example/logarium/", stage.base)),
      // Serves a folder without any special header, and returns its address.
      async serve(path) {
        await writeFile(join(folder, path, "_headers"), "");
        const server = await serveSite(join(folder, path));
        servers.push(server);
        stage.origins.push(server.origin);
        return server.base;
      },
      open: async (path, address, options) => (await stage.open((await example.serve(path)) + address, options)).page,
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

/** The text of the examples' fences. */
export const FIGURES = {
  keys: /^keys cust-1\.\.6\ntopic orders partitions=6 vs 8\n?$/,
  group: /^group\ntopic orders,payments partitions=3\n\ngroup c1,c2 assignor=range vs roundrobin\n?$/,
};

/** Waits until the page shows one figure with this text, and no code block. */
export async function expectFigure(page, text) {
  const figure = page.locator("logarium-widget[figure]");
  await expect(figure).toHaveAttribute("figure", text);
  await expect(page.locator("pre:visible")).toHaveCount(0);
  await expectPicture(figure);
}

/** Goes from the first page to the one about groups and back, and checks that no new document was loaded. */
export async function expectNavigationInPlace(page) {
  const start = await page.evaluate(() => performance.timeOrigin);
  await page.getByRole("link", { name: "Consumer groups" }).first().click();
  await expectFigure(page, FIGURES.group);
  await page.goBack();
  await expectFigure(page, FIGURES.keys);
  expect(await page.evaluate(() => performance.timeOrigin)).toBe(start);
}
