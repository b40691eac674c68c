// `logarium check`: validates lessons, figures, pages and catalogs.
// @ts-check
import { resolve } from "node:path";

import { isArticle } from "./article.js";
import { isOwnCatalog } from "./catalogs.js";
import { hasWidgets, reportOfPage } from "./check_page.js";
import { Failure, explain } from "./errors.js";
import { readInput, searchable } from "./files.js";
import { LANGUAGE_OPTIONS, isCatalog, languageOptions } from "./languages.js";
import { STANDARD_INPUT, expand, folderLister, isPassedOver, readStandardInput, readStart } from "./operands.js";
import { copyOf, isMarkup, isPage, mayShowWidget, mentionsWidget, skippedWarning } from "./page_files.js";
import { hasErrors, print, printable, reportOf, success } from "./problems.js";
import { siteFiles } from "./site.js";

/** A line that may open a figure in an article. */
const FENCE = /(```|~~~|::|\{\{[<%] *highlight|<pre|<code)[^\n`~]{0,500}logarium/i;
const LESSON_STEP = /^[ \t]*\[\[\s*step\s*\]\]|"step"\s*:\s*\[/m;
/** A tag in an article that chooses a language or a catalog. */
const LANGUAGE_TAG = /<(logarium-widget|script\b(?=[^<>]*logarium))[^<>]*\b(language|messages)\s*=/i;
const SEARCHED_BYTES_MAX = 4 * 1024 * 1024;

/** @type {import("./main.js").Command} */
export const check = {
  usage: "FILE...",
  summary: "Play lessons, figures or the figures in pages, check catalogs, and report errors with file and line.",
  details: `FILE may be an HTML, Markdown or reStructuredText page, a notebook, a figure, a lesson, a folder, a glob, or - for
standard input. A .po file is checked as a catalog of translations.
Warnings are printed, but only errors make the command fail.

  --language TAG   The language of figures that state none, as on your pages' script tag.
  --messages FILE  Your own catalog, as on your pages' script tag.
  --json           Print a JSON array with the problems of each file.`,
  operands: { name: "FILE", min: 1, max: Infinity },
  options: { ...LANGUAGE_OPTIONS, json: { type: "boolean" } },
  async run(operands, values) {
    const files = await listFiles(await expand(operands));
    const settings = { page: await languageOptions(values), reported: new Set(files.filter(isCatalog).map((file) => resolve(file))) };
    const failed = await (values.json ? printAsJson : printAsText)(files, settings);
    if (failed > 0) throw new Failure(`Found errors in ${failed} of ${files.length} file${files.length > 1 ? "s" : ""}.`);
  },
};

/**
 * Returns how many of the files have errors.
 * @param {string[]} files
 * @param {import("./problems.js").Settings} settings
 */
async function printAsText(files, settings) {
  let failed = 0;
  for (const file of files) {
    if (!(await checkAndReport(file, settings))) failed += 1;
  }
  return failed;
}

/**
 * Returns how many of the files have errors. A file that cannot be read has that as its only problem.
 * @param {string[]} files
 * @param {import("./problems.js").Settings} settings
 */
async function printAsJson(files, settings) {
  /** @type {{ file: string, problems: import("./problems.js").Problem[] }[]} */
  const reports = [];
  for (const file of files) {
    try {
      const { name, bytes } = await read(file);
      const { problems } = await reportOfFile(name, bytes, settings);
      reports.push({ file: name, problems });
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      reports.push({ file, problems: [{ severity: "error", line: null, message: error.message, hint: null }] });
    }
  }
  console.log(JSON.stringify(reports, null, 2));
  return reports.filter(hasErrors).length;
}

/**
 * A folder with nothing to check stays in the list, to be reported.
 * @param {string[]} paths
 * @param {(file: string) => boolean} isWanted Selects among the files in a folder.
 */
export function filesOf(paths, isWanted = isCheckable) {
  const list = folderLister(paths);
  /** @type {(path: string) => string[]} */
  const search = (path) => {
    try {
      if (!path.endsWith("/")) return isWanted(path) ? [path] : [];
      return list(path).filter((name) => !isPassedOver(name)).sort().flatMap((name) => search(path + name));
    } catch (error) {
      throw error instanceof Failure ? error : new Failure(`Cannot read ${path}: ${explain(error)}.`);
    }
  };
  const files = paths.flatMap((path) => {
    const found = path.endsWith("/") ? search(path) : [];
    return found.length > 0 ? found : [path];
  });
  return [...new Set(files)];
}

/** @param {string} file */
export function isCheckable(file) {
  const text = () => searchable(readStart(file, SEARCHED_BYTES_MAX));
  const has = (/** @type {RegExp} */ mark) => mark.test(text());
  if (/\.po$/i.test(file)) return isOwnCatalog(file, text);
  return file.endsWith(".logarium") || (isArticle(file) ? has(FENCE) || has(LANGUAGE_TAG) : /\.(toml|json)$/.test(file) && has(LESSON_STEP));
}

/**
 * Returns the files to check. It warns about the other files in the folders that mention a widget.
 * @param {string[]} paths
 */
async function listFiles(paths) {
  const site = paths.some((path) => path.endsWith("/")) ? await siteFiles() : [];
  const named = new Set(paths);
  const wanted = new Set(paths);
  for (const file of filesOf(paths, () => true).filter((file) => !named.has(file))) {
    // A copy of Logarium is checked only if an operand leads into it.
    const copy = copyOf(file, site);
    if (copy && !paths.some((path) => path.startsWith(copy))) continue;
    try {
      if (isCheckable(file)) wanted.add(file);
      else if (copy) continue;
      else if (isPage(file) && (await hasWidgets(file))) wanted.add(file);
      else if (!isPage(file) && mayShowWidget(file)) console.error(printable(skippedWarning(file, "To check it, name the file.")));
    } catch {
      // The file's own check reports why it cannot be read.
      if (isPage(file) || /\.(po|toml|json)$/i.test(file)) wanted.add(file);
    }
  }
  return filesOf(paths, (file) => wanted.has(file));
}

/**
 * @param {string} file
 * @param {Buffer} bytes
 * @param {import("./problems.js").Settings} [settings]
 */
function reportOfFile(file, bytes, settings) {
  const text = searchable(bytes);
  // A lesson or figure may have any name and may quote HTML, but only a template has a widget's tag or a figure's class.
  const isTemplate = isMarkup(file, text) && mentionsWidget(text) && !LESSON_STEP.test(text);
  return isPage(file) || isTemplate ? reportOfPage(file, bytes, settings) : reportOf(file, bytes, settings);
}

/** @param {string} file */
async function read(file) {
  if (file.endsWith("/")) throw new Failure(`Cannot check ${file.slice(0, -1)}: it is a folder without lessons or figures.`);
  if (file !== STANDARD_INPUT) return { name: file, bytes: await readInput(file) };
  const bytes = await readStandardInput();
  const text = searchable(bytes);
  if (/^\s*<(!doctype html|html)\b/i.test(text) && mentionsWidget(text)) return { name: "stdin.html", bytes };
  const opening = FENCE.exec(text)?.[0];
  if (!opening) return { name: /^msgid\s+"/m.test(text) ? "stdin.po" : "stdin", bytes };
  return { name: opening.startsWith(":: ") && !text.includes("{eval-rst}") ? "stdin.rst" : "stdin.md", bytes };
}

/**
 * Prints the outcome for one file and returns whether it is valid. An unreadable file is reported, not thrown.
 * @param {string} file
 * @param {import("./problems.js").Settings} [settings]
 */
export async function checkAndReport(file, settings) {
  try {
    const { name, bytes } = await read(file);
    const report = await reportOfFile(name, bytes, settings);
    print(name, report.problems);
    if (hasErrors(report)) return false;
    console.log(success(name, report));
    return true;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    console.error(error.message);
    return false;
  }
}
