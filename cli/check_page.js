// Checks the figures, lessons and catalogs of a page. It finds them as `copy --for` does.
// @ts-check
import { readFileSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";

import { isArticle, readArticle } from "./article.js";
import { locatedChoice } from "./article_languages.js";
import { SHIPPED } from "./bundle_article.js";
import { PageReader, isComputed } from "./copy_pages.js";
import { decodeInput, readInput, searchable } from "./files.js";
import { hasErrors, languageProblems, reportOf } from "./problems.js";
import { siteFolder } from "./site.js";

/**
 * @typedef {import("./copy_pages.js").Widget} Widget
 * @typedef {import("./languages.js").Choice} Choice
 * @typedef {import("./problems.js").Problem} Problem
 * @typedef {import("./problems.js").Report} Report
 * @typedef {import("./problems.js").Settings} Settings
 */

const ENGLISH = { language: "en" };
/** A page that `logarium bundle` wrote. Its figures were checked then, and its catalogs are inside it. */
const BUNDLE_MARK = /<script[^<>]* id="logarium-files"/;
/** How much of a figure's first line is quoted in place of a line number. */
const QUOTED_LENGTH_MAX = 60;

/**
 * Whether a page in a folder has something to check.
 * @param {string} file
 */
export async function hasWidgets(file) {
  const bytes = await readInput(file);
  const text = searchable(bytes);
  if (!/logarium|frame\.html/i.test(text) || BUNDLE_MARK.test(text)) return false;
  const { widgets, unread } = await readPage(file, bytes);
  return widgets.length + unread.length > 0;
}

/**
 * @param {string} file
 * @param {Buffer} bytes
 * @param {Settings} [settings]
 * @returns {Promise<Report>}
 */
export async function reportOfPage(file, bytes, { page: given = {}, reported = new Set() } = {}) {
  const text = decodeInput(file, bytes);
  const reader = await readPage(file, bytes);

  // An article's fences and languages have their own check, which also knows the columns.
  const ofArticle = isArticle(file) ? await reportOf(file, bytes, { page: given, reported }) : undefined;
  const fences = new Set(ofArticle ? (await readArticle(file, bytes)).fences.map((fence) => fence.text) : []);
  const widgets = reader.widgets.filter(({ attributes, source }) => source || !fences.has(attributes.figure ?? ""));

  /** @type {Problem[]} */
  const problems = reader.unread.map((reason) => unreadProblem(reason, Boolean(ofArticle)));
  const page = pageChoice(file, reader.scriptTags, given);
  // An article's own check has reported its languages, and a bundle's catalogs are not on the disk.
  const checksLanguages = !ofArticle && !BUNDLE_MARK.test(text);
  if (page.problem && checksLanguages) problems.push({ ...page.problem, line: null });

  for (const widget of widgets) {
    const languages = await languagesOf(widget, page, reported);
    if (checksLanguages) problems.push(...languages.problems);
    const report = await reportOfWidget(widget, languages.settings);
    const place = (/** @type {Problem} */ problem) => placed(problem, widget, { file, text });
    problems.push(...report.problems.map(place));
  }
  if (!ofArticle) return { title: null, steps: 0, figures: widgets.length, problems: distinct(problems) };

  const figures = (ofArticle.figures ?? 0) + widgets.filter(ownText).length;
  return { ...ofArticle, figures, problems: [...ofArticle.problems, ...distinct(problems)] };
}

/**
 * @param {string} file
 * @param {Buffer} bytes
 */
async function readPage(file, bytes) {
  const reader = new PageReader(null, []);
  await reader.readFile(file, bytes);
  return reader;
}

/**
 * A site generator may put an article's files elsewhere, so only an HTML page proves that a file is missing.
 * @param {PageReader["unread"][number]} reason
 * @param {boolean} isInArticle
 * @returns {Problem}
 */
function unreadProblem({ message, line, isMissing }, isInArticle) {
  if (isMissing && !isInArticle) return { severity: "error", line: line ?? null, message, hint: "Write the file's path relative to the page." };
  return { severity: "warning", line: line ?? null, message: `${message} That content is not checked.`, hint: null };
}

/**
 * Returns the language and the catalog of the page's script tag. The command's options replace them.
 * @param {string} file
 * @param {PageReader["scriptTags"]} tags
 * @param {Choice} given
 */
function pageChoice(file, tags, given) {
  const written = (/** @type {"language" | "messages"} */ name) => tags.map((tag) => tag[name]?.trim()).find((value) => value && !isComputed(name, value));
  const language = given.language ?? written("language");
  if (given.messages !== undefined) return { choice: { language, messages: given.messages } };
  return locatedChoice(file, { language, messages: written("messages") });
}

/**
 * Returns the languages to check a widget with, and their problems. Without its catalog, it is checked in English.
 * @param {Widget} widget
 * @param {ReturnType<typeof locatedChoice>} page
 * @param {Set<string>} reported
 * @returns {Promise<{ settings: Settings, problems: Problem[] }>}
 */
async function languagesOf({ attributes, base, tagLine }, page, reported) {
  const line = tagLine ?? null;
  const own = locatedChoice(base, { language: attributes.language?.trim() || undefined, messages: attributes.messages?.trim() || undefined });
  if (own.problem || page.problem) return { settings: { own: ENGLISH }, problems: own.problem ? [{ ...own.problem, line }] : [] };
  const settings = { own: own.choice, page: page.choice, reported };
  const problems = (await languageProblems(settings)).map((problem) => (problem.file ? problem : { ...problem, line }));
  return { settings: hasErrors({ problems }) ? { own: ENGLISH } : settings, problems };
}

/** @param {Widget} widget */
function ownText({ attributes }) {
  return [attributes.figure, attributes["lesson-text"]].find((text) => text?.trim());
}

/**
 * Checks a widget's own text. For any other widget, it checks that the built-in lesson exists.
 * @param {Widget} widget
 * @param {Settings} settings
 * @returns {Promise<Pick<Report, "problems">>}
 */
async function reportOfWidget(widget, settings) {
  const text = ownText(widget);
  if (text) {
    const name = text === widget.attributes.figure ? "figure.logarium" : basename(widget.source ?? "lesson");
    return reportOf(name, Buffer.from(text), settings);
  }
  /** @type {Problem[]} */
  const problems = [];
  for (const [name, folder] of Object.entries(SHIPPED)) {
    const id = widget.attributes[name]?.trim();
    if (!id || shippedIds(folder).includes(name === "practice" ? id.toUpperCase() : id)) continue;
    problems.push({ severity: "error", line: null, message: `There is no built-in ${name} "${id}".`, hint: "Check the id, or set src to your own file." });
  }
  return { problems };
}

/**
 * Returns the ids in one of the site's folders. Lessons come from their index, because an incident has no file there.
 * @param {string} folder
 */
function shippedIds(folder) {
  const path = join(siteFolder(), folder);
  if (folder !== SHIPPED.lesson) return readdirSync(path).map((file) => basename(file, ".toml"));
  /** @type {{ groups: { lessons: { slug: string }[] }[] }} */
  const { groups } = JSON.parse(readFileSync(join(path, "index.json"), "utf8"));
  return groups.flatMap(({ lessons }) => lessons.map(({ slug }) => slug));
}

/**
 * Moves a problem from its place in a widget's text to the place of that text.
 * @param {Problem} problem
 * @param {Widget} widget
 * @param {{ file: string, text: string }} checked
 * @returns {Problem}
 */
function placed(problem, widget, checked) {
  if (problem.file) return problem;
  if (widget.source && problem.line) return { ...problem, file: widget.source };

  // The column is left out, because a highlighter's tags and HTML's escapes make it meaningless.
  const { severity, message, hint } = problem;
  const inPage = { severity, ...(widget.page === checked.file ? {} : { file: widget.page }), line: widget.tagLine ?? null, message, hint };
  const text = ownText(widget);
  if (!problem.line || !text) return inPage;
  const start = widget.line ?? (widget.page === checked.file ? lineOf(text, checked.text) : undefined);
  if (start) return { ...inPage, line: start + problem.line - 1 };

  // The text is in a notebook, in an address or on a slide, where its lines are not those of the file.
  const opening = text.trim().split("\n", 1)[0].trim().slice(0, QUOTED_LENGTH_MAX);
  return { ...inPage, message: `Line ${problem.line} of the text that starts with "${opening}": ${message}` };
}

/**
 * Returns the line on which `part` starts, if the page has it unchanged.
 * @param {string} part
 * @param {string} page
 */
function lineOf(part, page) {
  const text = page.replace(/\r\n?/g, "\n");
  const index = part.includes("\n") ? text.indexOf(part) : -1;
  return index < 0 ? undefined : text.slice(0, index).split("\n").length;
}

/** @param {Problem[]} problems */
function distinct(problems) {
  return [...new Map(problems.map((problem) => [JSON.stringify(problem), problem])).values()];
}
