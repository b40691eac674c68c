// Checks a lesson file and prints its problems in the `file:line: message` form that editors and CI systems link.
// @ts-check
import { basename } from "node:path";

import { Failure, explain } from "./errors.js";
import { loadApi } from "./site.js";

/** @typedef {ReturnType<typeof import("../web/logarium.js").checkLesson>} Report */

/**
 * Reads the lesson, plays every step, and prints the problems to standard error.
 * @param {string} file
 * @param {Uint8Array} bytes
 */
export async function checkFile(file, bytes) {
  const api = await loadApi();
  let report;
  try {
    report = api.checkLesson(bytes, { name: basename(file) });
  } catch (error) {
    throw new Failure(`Cannot check ${file}: ${explain(error)}`);
  }
  for (const { severity, line, message, hint } of report.problems) {
    const place = line === null ? file : `${file}:${line}`;
    console.error(printable(`${place}: ${severity === "warning" ? "warning: " : ""}${message}`));
    if (hint) console.error(printable(`  hint: ${hint}`));
  }
  return report;
}

/** @param {Report} report */
export function hasErrors(report) {
  return report.problems.some(({ severity }) => severity === "error");
}

/**
 * The line that says a file is valid.
 * @param {string} file
 * @param {Report} report
 */
export function success(file, { steps, problems: { length: warnings } }) {
  const verdict = warnings === 0 ? "ok" : `valid, but with ${warnings} ${warnings === 1 ? "warning" : "warnings"}`;
  return `${file}: ${verdict}${steps > 0 ? `, ${steps} ${steps === 1 ? "step" : "steps"} played` : ""}`;
}

/**
 * Messages quote the lesson, which must not be able to send escape sequences to the terminal.
 * @param {string} text
 */
export function printable(text) {
  return text.replace(/[^\P{Cc}\n\t]/gu, "\uFFFD");
}
