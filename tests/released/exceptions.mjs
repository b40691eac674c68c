// Corrects the released results that a recording has proved wrong; see "Exceptions" in README.md.
// @ts-check
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";

/** @typedef {{ file: string, case: string, path: (string | number)[], was?: unknown, now: unknown, recording: string }} Exception */

/** @type {Exception[]} */
const LISTED = JSON.parse(readFileSync(new URL("exceptions.json", import.meta.url), "utf8"));

/**
 * Applies the exceptions to the data of one file, and returns it. Throws if one has no recording or does not fit.
 * @param {string} file Such as `e7902a8/figures.json`.
 * @param {object} data
 * @param {Exception[]} exceptions
 */
export function corrected(file, data, exceptions = LISTED) {
  for (const exception of exceptions) {
    const { path, was, now, recording } = exception;
    const subject = `The exception for "${exception.case}" in ${exception.file}`;
    assert.ok(existsSync(new URL(exception.file, import.meta.url)), `${subject} names no released file.`);
    assert.ok(recording && existsSync(new URL(`../../${recording}`, import.meta.url)), `${subject} needs the path of a recording.`);
    if (exception.file !== file) continue;
    const cases = Object.values(data).flat().filter((one) => (one?.name ?? one?.file) === exception.case);
    assert.equal(cases.length, 1, `${subject} must name exactly one case.`);
    const [holder, field] = [path.slice(0, -1).reduce((value, key) => value?.[key], cases[0]), path[path.length - 1]];
    assert.ok(holder, `${subject} has a path that does not exist.`);
    if (field === "text") {
      const lines = holder.text.split("\n");
      assert.ok(lines.includes(was) && [was, now].every((line) => String(line).startsWith("expect ")), `${subject} must replace an expect line.`);
      holder.text = lines.with(lines.indexOf(was), now).join("\n");
    } else {
      assert.deepEqual(holder[field], was, `${subject} does not have the released value, ${JSON.stringify(holder[field])}.`);
      holder[field] = now;
    }
  }
  return data;
}
