// The module itself: what it asks of its host and what it offers. What its functions do is tested elsewhere.
import assert from "node:assert/strict";
import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

export const name = "module";

export async function run(t) {
  const module = await WebAssembly.compile(t.bytes);

  await t.test("asks only for its own glue and the site's loaders", () => {
    const hosts = WebAssembly.Module.imports(module).map((wanted) => wanted.module);
    assert.deepEqual(hosts.filter((host) => !["./main_bg.js", "./host", "./__wasm_split.js"].includes(host)), []);
  });

  await t.test("carries no section of names, which only a debugger would read", () => {
    assert.equal(WebAssembly.Module.customSections(module, "name").length, 0);
  });

  await t.test("a module of another build is refused, and the right bytes then run", async () => {
    const folder = await mkdtemp(join(tmpdir(), "logarium-"));
    try {
      await cp(t.dist, folder, { recursive: true, filter: (path) => !/(main\.wasm|\.html|bundler|docs)$/.test(path) });
      const api = await import(pathToFileURL(join(folder, "logarium.js")).href);
      const withPartInside = Buffer.concat([t.bytes, Buffer.from("\0\x09\x08api.wasm")]);
      const withOtherImport = Buffer.from("\0asm\x01\0\0\0\x01\x04\x01\x60\0\0\x02\x0c\x01\x06./host\x01f\0\0");
      for (const wasm of [withPartInside, withOtherImport]) {
        await assert.rejects(api.default({ wasm }), { code: "options.invalid", path: "options.wasm" });
      }
      await api.default({ wasm: t.bytes });
      assert.match(new api.Simulation("grow-the-topic").svg({ view: "storage" }), /^<svg/);
    } finally {
      await rm(folder, { recursive: true });
    }
  });
}
