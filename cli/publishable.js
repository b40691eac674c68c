// The text of a lesson or a figure as a bundle may publish it: checked, and without comments or secrets.
// @ts-check
import { basename } from "node:path";

import { releasedText } from "../web/article/released_ids.js";
import { Failure } from "./errors.js";
import { decodeInput } from "./files.js";
import { withoutValues } from "./lesson_text.js";
import { checkFile, errorsIn, hasErrors } from "./problems.js";
import { loadApi } from "./site.js";

/** Matches the check's warnings about secrets. The simulation drops a secret, but the file's text still has it. */
const SECRET_WARNING = /^(A secret|Secrets|The secret) | contains a secret\. /;
/** The names in the check's warning about unknown configs, whose values could be secrets too. */
const UNKNOWN_NAMES = /^The values? of (?:an )?unknown configs? (?:is|are) not stored: (.*?)(?: and \d+ more)?\. /;

/**
 * Prints a file's problems, and throws if it has an error or a secret.
 * @param {string} file
 * @param {Buffer} bytes
 * @param {import("./problems.js").Settings} settings
 */
export async function checkForPublishing(file, bytes, settings) {
  const report = await checkFile(file, bytes, settings);
  if (hasErrors(report)) throw new Failure(`Cannot bundle ${file}: ${errorsIn(report.problems)}`);
  if (report.problems.some(({ message }) => SECRET_WARNING.test(message))) {
    throw new Failure(`Cannot bundle ${file}: the page would publish a secret. Delete it; the lesson runs without it.`);
  }
  return report;
}

/**
 * The text of a lesson, scenario or figure file, and the widget's attribute that takes it. `released` identifies the
 * results that learners have from the packages of earlier releases.
 * @param {string} file
 * @param {Buffer} bytes
 * @param {import("./problems.js").Settings} settings
 */
export async function publishable(file, bytes, settings) {
  const report = await checkForPublishing(file, bytes, settings);
  const source = decodeInput(file, bytes);
  if (await isFigure(source)) {
    return { attribute: "figure", text: await readersCopy("figure", source), released: releasedText(source, true), title: null };
  }
  const text = await withoutUnknownValues(file, await readersCopy("lesson-text", source), report);
  return { attribute: "lesson-text", text, released: releasedText(source, false), title: report.title };
}

/**
 * The value of a widget's attribute without the author's comments. Nothing checks those, and they may hold a password.
 * @param {string} attribute
 * @param {string} value
 */
export async function readersCopy(attribute, value) {
  return (await loadApi()).readersCopy(attribute, value);
}

/** @param {string} text */
async function isFigure(text) {
  const api = await loadApi();
  try {
    return Boolean(api.compileFigure(text));
  } catch (error) {
    return error instanceof Error && "code" in error && error.code === "figure.sketch";
  }
}

/**
 * Replaces the values that the check warns about, until it has no such warning.
 * @param {string} file
 * @param {string} text
 * @param {import("./problems.js").Report} report
 * @returns {Promise<string>}
 */
async function withoutUnknownValues(file, text, report) {
  const names = report.problems.flatMap(({ message }) => UNKNOWN_NAMES.exec(message)?.[1].split(", ") ?? []);
  if (names.length === 0) return text;
  const clean = withoutValues(text, names);
  const next = (await loadApi()).checkLesson(clean, { name: basename(file) });
  if (clean === text || hasErrors(next)) {
    throw new Failure(`Cannot bundle ${file}: the page would publish the value of ${names.join(", ")}. Delete it; the lesson runs without it.`);
  }
  return withoutUnknownValues(file, clean, next);
}
