// Packs the npm package, installs it outside the checkout, and runs the suites of this folder against it.
import assert from "node:assert/strict";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { launch } from "../browser/chromium.mjs";
import { setting } from "../node/setting.mjs";
import { TIME_LIMIT, findSuites, runSuites } from "../node/suites.mjs";
import { Machine } from "./machine.mjs";

const chosen = findSuites(new URL("suites/", import.meta.url), process.argv.slice(2));
const machine = new Machine(setting("LOGARIUM_DIST"));
const browser = await launch();

try {
  const checkout = machine.checkout("checkout", { tools: false });
  const project = machine.project("course");
  let isInstalled = false;
  await test("npm pack builds a tarball that installs without Rust", TIME_LIMIT, () => {
    const printed = machine.succeed(checkout, ["npm", "pack"], { env: machine.envWithCargo });
    const tarball = printed.trim().split("\n").at(-1);
    assert.doesNotMatch(printed, /the site is in/);
    assert.deepEqual(machine.takeBuilds(), ["xtask build"]);
    machine.succeed(project, ["npm", "install", "--offline", join(checkout, tarball)]);
    isInstalled = true;
  });
  const bin = join(project, "node_modules/.bin/logarium");
  if (isInstalled) {
    await runSuites(chosen, {
      machine,
      browser,
      project,
      bin,
      lesson: readFileSync(new URL("lesson.toml", import.meta.url), "utf8"),
      // These three work in the project that has the package installed.
      logarium: (...args) => machine.run(project, [bin, ...args]),
      write: (path, content) => machine.write(join("course", path), content),
      read: (path) => readFileSync(join(project, path), "utf8"),
    });
  }
} finally {
  await browser.close();
  rmSync(machine.folder, { recursive: true });
}
