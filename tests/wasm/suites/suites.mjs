// How `tests/node/suites.mjs` reports suites that fail, crash or have no test.
// @ts-check
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { execPath } from "node:process";
import { pathToFileURL } from "node:url";

export const name = "suites";

/** The body of each suite's `run`. */
const BODIES = {
  crashes: 'await test("first", () => {}); throw new Error("crash");',
  empty: "",
  fails: 'await test("first", () => Promise.reject(new Error("wrong"))); await test("second", () => {});',
  unparsable: "(",
  waits: 'let done; await test("first", async () => { done = await new Promise((end) => setTimeout(end, 1, true)); }); if (!done) throw new Error("early");',
};

/** @param {string[]} wanted */
function runSample(...wanted) {
  const folder = mkdtempSync(join(tmpdir(), "logarium-suites-"));
  for (const [name, body] of Object.entries(BODIES)) {
    writeFileSync(join(folder, `${name}.mjs`), `export const name = "${name}"; export async function run({ test }) { ${body} }`);
  }
  const script = `import { findSuites, runSuites } from "${new URL("../../node/suites.mjs", import.meta.url)}";
    await runSuites(findSuites(new URL("${pathToFileURL(folder)}/"), ${JSON.stringify(wanted)}), {});`;
  const { stdout, stderr, status } = spawnSync(execPath, ["--test-reporter=tap", "--input-type=module", "--eval", script], { encoding: "utf8" });
  rmSync(folder, { recursive: true });
  return { results: stdout.match(/^(not )?ok .*/gm), stderr, status };
}

/** @param {{ test: (name: string, body: () => void) => Promise<void> }} context */
export async function run({ test }) {
  await test("a broken suite fails by name, and the later ones still run", () => {
    const { results, status } = runSample();
    assert.deepEqual(results, [
      "ok 1 - crashes: first",
      "not ok 2 - crashes.mjs",
      "not ok 3 - empty.mjs",
      "not ok 4 - fails: first",
      "ok 5 - fails: second",
      "not ok 6 - unparsable.mjs",
      "ok 7 - waits: first",
    ]);
    assert.equal(status, 1);
  });

  await test("a filter selects suites, and an unknown one is an error", () => {
    const { results, status } = runSample("waits");
    assert.deepEqual([results, status], [["ok 1 - waits: first"], 0]);
    const misspelled = runSample("wait");
    assert.match(misspelled.stderr, /there is no suite wait; there are crashes, empty/);
    assert.equal(misspelled.status, 1);
  });
}
