// Vite with React and the packed npm package: every asset is found, and the `link` prop leaves the method alone.
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { ROOT, expect, expectPicture, test } from "./example.mjs";

async function expectWorkingApp(page) {
  await expectPicture(page.locator("logarium-widget"));
  await page.getByRole("button", { name: "Keep a copy" }).click();
  const copy = page.locator("logarium-widget[link]");
  await expectPicture(copy);
  expect(await copy.evaluate((widget) => [typeof widget.link(), widget.snapshot().time])).toEqual(["string", 3000]);
  await expect.poll(() => page.evaluate(() => [...document.fonts].some((font) => font.status === "loaded"))).toBe(true);
}

test("vite-react", async ({ example, stage }) => {
  const app = await example("vite-react");
  const { stdout } = await app.npm(["pack", "--ignore-scripts", "--pack-destination", app.folder], ROOT);
  await app.edit("package.json", (text) => text.replace(/file:[^"]+/, `file:${stdout.trim().split("\n").at(-1)}`));
  await app.npm(["install"]);

  await test.step("the production build", async () => {
    await app.run("npm", ["run", "build"]);
    await expectWorkingApp(await app.open("dist", ""));
  });

  await test.step("the development server", async () => {
    const vite = await import(pathToFileURL(join(app.folder, "node_modules/vite/dist/node/index.js")));
    const server = await vite.createServer({ root: app.folder, logLevel: "warn", server: { host: "127.0.0.1", port: 0 } });
    try {
      const [url] = (await server.listen()).resolvedUrls.local;
      stage.origins.push(url);
      const opened = await stage.open(url);
      await expectWorkingApp(opened.page);
      await opened.page.close();
      expect(opened.take().filter((line) => !/^console (debug|info): /.test(line))).toEqual([]);
    } finally {
      await server.close();
    }
  });
});
