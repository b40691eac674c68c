// Checks a file and prints its problems in the `file:line: message` form that editors and CI systems link.
// @ts-check
import { resolve } from "node:path";

import { inputName, isArticle, readArticle } from "./article.js";
import { fileLanguages } from "./article_languages.js";
import { Failure, errorCode, explain } from "./errors.js";
import { readInput, searchable } from "./files.js";
import { figureLanguage, isCatalog, loadLanguage, wanted } from "./languages.js";
import { loadApi } from "./site.js";

/**
 * @typedef {import("./languages.js").Choice} Choice
 * @typedef {{ title: string | null, steps: number, figures?: number, problems: Problem[] }} Report
 */

/**
 * @typedef {object} Problem
 * @property {"error" | "warning" | "note"} severity
 * @property {string} [file] The catalog that has the problem, if it is not the checked file itself.
 * @property {number | null} line
 * @property {number} [column]
 * @property {string} message
 * @property {string | null} hint
 */

/**
 * @typedef {object} Settings
 * @property {Choice} [own] A language that replaces that of the figures, as a widget's attributes do.
 * @property {Choice} [page] The language of figures that state none, as on a script tag.
 * @property {number} [figure] The only figure of a Markdown file to check, counted from 1.
 * @property {Set<string>} [reported] The full paths of the catalogs whose problems are not to be listed again.
 */

/**
 * Plays a lesson, a figure or the figures of a Markdown file, and prints the problems to standard error.
 * @param {string} file
 * @param {Buffer} bytes
 * @param {Settings} [settings]
 */
export async function checkFile(file, bytes, settings) {
  const report = await reportOf(file, bytes, settings);
  print(file, report.problems);
  return report;
}

/**
 * Prints only the warnings of a file, or of one figure of a Markdown file.
 * @param {string} file
 * @param {Buffer} bytes
 * @param {Settings} settings
 */
export async function printWarnings(file, bytes, settings) {
  const { problems } = await reportOf(file, bytes, settings);
  print(file, problems.filter(({ severity }) => severity === "warning"));
}

/**
 * @param {string} checked
 * @param {Problem[]} problems
 */
export function print(checked, problems) {
  for (const { severity, file = checked, line, column, message, hint } of problems) {
    const place = [file, line, column].filter(Boolean).join(":");
    console.error(printable(`${place}: ${severity === "error" ? "" : `${severity}: `}${message}`));
    if (hint) console.error(printable(`  hint: ${hint}`));
  }
}

/**
 * Checks a file and the catalogs that it uses.
 * @param {string} file
 * @param {Buffer} bytes
 * @param {Settings} [settings]
 * @returns {Promise<Report>}
 */
export async function reportOf(file, bytes, { own = {}, page: given = {}, figure, reported = new Set() } = {}) {
  if (isCatalog(file)) return { title: null, steps: 0, problems: await checkCatalog(file, bytes) };
  const { page, widgets, problems } = await fileLanguages(file, bytes, given);
  const ofFigures = [...(await choiceProblems({ ...own, line: null }, page, reported)), ...(await choiceProblems(page, page, reported))];
  problems.push(...ofFigures);
  for (const widget of widgets) problems.push(...(await choiceProblems(widget, page, reported)));
  const isLenient = Boolean(page.isUnavailable) || hasErrors({ problems: ofFigures });
  const check = (/** @type {string | Buffer} */ input) => checkText(file, input, { own, page, isLenient });
  const report = isArticle(file) ? await checkArticle(file, bytes, check, figure) : await check(bytes);
  return { ...report, problems: [...problems, ...report.problems] };
}

/**
 * The problems of the languages and catalogs that a widget's tag and its page choose.
 * @param {Settings} settings
 */
export async function languageProblems({ own = {}, page = {}, reported = new Set() }) {
  return [...(await choiceProblems({ ...own, line: null }, page, reported)), ...(await choiceProblems({ ...page, line: null }, page, reported))];
}

/**
 * @param {string} file
 * @param {Buffer} bytes
 */
async function checkCatalog(file, bytes) {
  try {
    return (await (await loadApi()).checkCatalog(bytes)).problems;
  } catch (error) {
    throw new Failure(`Cannot check ${file}: ${explain(error)}`);
  }
}

/**
 * The problems of the language and the catalog that a tag or the command's options choose.
 * @param {Choice & { line: number | null }} choice
 * @param {Choice & { isUnavailable?: boolean }} page
 * @param {Set<string>} reported
 */
async function choiceProblems(choice, page, reported) {
  const { language, messages, line } = choice;
  const problems = messages === undefined ? [] : await catalogProblems(messages, language ?? page.language, line, reported);
  // Without a language there is nothing to load yet, because each figure may name its own.
  if (language === undefined || page.isUnavailable || hasErrors({ problems })) return problems;
  const { problem } = await tryLanguage(wanted(choice, undefined, page));
  return problem ? [...problems, { ...problem, line }] : problems;
}

/**
 * The problems of a catalog that another file uses. If they are listed elsewhere, one error stands for all errors.
 * @param {string} catalog
 * @param {string | undefined} language
 * @param {number | null} line Where the other file names it.
 * @param {Set<string>} reported
 * @returns {Promise<Problem[]>}
 */
async function catalogProblems(catalog, language, line, reported) {
  let problems = await checkCatalog(catalog, await readInput(catalog));
  // A catalog that loads loses only its bad messages, which must not stop a figure.
  if (hasErrors({ problems }) && !(await tryLanguage({ language, messages: catalog })).problem) {
    problems = problems.map((problem) => ({ ...problem, severity: "warning" }));
  }
  if (reported.has(resolve(catalog))) return hasErrors({ problems }) ? [{ severity: "error", line, message: `The catalog ${catalog} has errors.`, hint: null }] : [];
  reported.add(resolve(catalog));
  return problems.map((problem) => ({ ...problem, file: catalog }));
}

/**
 * Loads a language, or falls back to English and returns the reason.
 * @param {Choice} choice
 * @returns {Promise<{ tag: string, problem?: Problem }>}
 */
async function tryLanguage(choice) {
  try {
    return await loadLanguage(choice);
  } catch (error) {
    const { message, hint = null } = /** @type {Error & { hint?: string }} */ (error);
    const advice = errorCode(error) === "language.unknown" ? "Use en, de, es or zh, or name your own catalog with messages= or --messages FILE." : hint;
    return { tag: "en", problem: { severity: "error", line: null, message: message.replace(hint ?? "", "").trim(), hint: advice } };
  }
}

/**
 * @param {string} file
 * @param {string | Buffer} input
 * @param {{ own: Choice, page: Choice, isLenient: boolean }} languages `isLenient` is set if a problem with the
 *   languages is reported already, so that it is not repeated for each figure.
 * @returns {Promise<Report>}
 */
async function checkText(file, input, { own, page, isLenient }) {
  const written = figureLanguage(typeof input === "string" ? input : searchable(input));
  const { tag: language, problem } = await tryLanguage(wanted(own, written?.tag, page));
  const api = await loadApi();
  try {
    const report = api.checkLesson(input, { name: inputName(file), language });
    // The figure's own check reports a tag that is malformed.
    const isReported = isLenient || report.problems.some(({ severity, line }) => severity === "error" && line === written?.line);
    if (problem && !isReported) report.problems.unshift({ ...problem, severity: "error", line: written?.line ?? null, column: written?.column });
    return report;
  } catch (error) {
    throw new Failure(`Cannot check ${file}: ${explain(error)}`);
  }
}

/**
 * @param {string} file
 * @param {Buffer} bytes
 * @param {(text: string) => Promise<Report>} check
 * @param {number} [figure] The only figure to check, counted from 1.
 * @returns {Promise<Report>}
 */
async function checkArticle(file, bytes, check, figure) {
  const { frontMatter, fences } = await readArticle(file, bytes);
  const problems = [...frontMatter.problems];
  for (const fence of figure ? [fences[figure - 1]] : fences) {
    const inArticle = (/** @type {Problem} */ problem) => {
      const line = problem.line ?? 0;
      return { ...problem, line: fence.line + line, column: problem.column && problem.column + (fence.indents[line - 1] ?? 0) };
    };
    const report = await check(fence.text);
    problems.push(...report.problems.map(inArticle));
  }
  return { title: null, steps: 0, figures: fences.length, problems };
}

/** @param {{ problems: Problem[] }} report */
export function hasErrors(report) {
  return report.problems.some(({ severity }) => severity === "error");
}

/**
 * Says where the errors are: in the checked file, or only in a catalog that it uses.
 * @param {Problem[]} problems
 */
export function errorsIn(problems) {
  const files = problems.filter(({ severity }) => severity === "error").map(({ file }) => file);
  return `${files.includes(undefined) ? "it" : files[0]} has errors.`;
}

/**
 * The line that says a file is valid.
 * @param {string} file
 * @param {Report} report
 */
export function success(file, { steps, figures, problems: { length: warnings } }) {
  if (figures === 0 && warnings === 0) return `${file}: no logarium fences to check`;
  const verdict = warnings === 0 ? "ok" : `valid, but with ${counted(warnings, "warning")}`;
  if (figures) return `${file}: ${verdict}, ${counted(figures, "figure")} checked`;
  return `${file}: ${verdict}${steps > 0 ? `, ${counted(steps, "step")} played` : ""}`;
}

/**
 * @param {number} count
 * @param {string} noun
 */
export function counted(count, noun) {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/**
 * Messages quote the lesson, which must not be able to send escape sequences to the terminal.
 * @param {string} text
 */
export function printable(text) {
  return text.replace(/[^\P{Cc}\n\t]/gu, "\uFFFD");
}
