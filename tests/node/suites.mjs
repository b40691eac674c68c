// Runs a folder of suites with `node:test`, in one process, so that they share what is slow to set up.
// A suite exports `name` and `run(context)`, and awaits `context.test(name, body)` for each of its tests.
// @ts-check
import assert from "node:assert/strict";
import { AsyncResource } from "node:async_hooks";
import { readdirSync } from "node:fs";
import { basename } from "node:path";
import { test } from "node:test";

/** The options of every test, so that a hang is a failure with a name. */
export const TIME_LIMIT = { timeout: 120_000 };

/** Code that awaits something which an earlier test has started would otherwise add its tests below that finished test. */
const topLevelTest = AsyncResource.bind(test);

/**
 * Returns the files of the suites in `wanted`, or all of them if it is empty.
 * @param {URL} folder
 * @param {string[]} wanted File names without `.mjs`.
 */
export function findSuites(folder, wanted) {
  const files = readdirSync(folder).filter((file) => file.endsWith(".mjs"));
  const names = files.map((file) => basename(file, ".mjs")).sort();
  const unknown = wanted.filter((name) => !names.includes(name));
  if (unknown.length > 0) throw new Error(`there is no suite ${unknown.join(", ")}; there are ${names.join(", ")}`);
  const chosen = names.filter((name) => wanted.length === 0 || wanted.includes(name));
  return chosen.map((name) => new URL(`${name}.mjs`, folder));
}

/**
 * Runs the suites in turn. A suite that throws outside a test, or has no test, counts as one failed test.
 * @param {URL[]} files
 * @param {object} context
 */
export async function runSuites(files, context) {
  for (const file of files) {
    try {
      await runSuite(file, context);
    } catch (error) {
      await topLevelTest(basename(file.pathname), () => Promise.reject(error));
    }
  }
}

/**
 * @param {URL} file
 * @param {object} context
 */
async function runSuite(file, context) {
  const suite = await import(file.href);
  let hasTest = false;
  /** @type {(name: string, body: () => void | Promise<void>) => Promise<void>} */
  const testInSuite = (name, body) => {
    hasTest = true;
    return topLevelTest(`${suite.name}: ${name}`, TIME_LIMIT, body);
  };
  await suite.run({ ...context, test: testInSuite });
  assert.ok(hasTest, "the suite ran no test");
}
