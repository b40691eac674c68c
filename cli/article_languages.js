// Finds the catalog files that an article names, and reports the addresses that lead to none.
// @ts-check
import { statSync } from "node:fs";

import { isArticle } from "./article.js";
import { isRemote, localPath } from "./bundle_files.js";
import { searchable } from "./files.js";
import { articleChoices } from "./languages.js";

/**
 * @typedef {import("./languages.js").Choice} Choice
 * @typedef {import("./problems.js").Problem} Problem
 */

/**
 * Returns the choices of a file's page and of its widgets, with a path for each catalog. A choice whose catalog is not on
 * this disk falls back to English.
 * @param {string} file
 * @param {Buffer} bytes
 * @param {Choice} given The command's options, which replace those of the script tag.
 */
export async function fileLanguages(file, bytes, given) {
  const written = isArticle(file) ? await articleChoices(file, bytes) : { page: {}, widgets: [] };
  const lines = searchable(bytes).split(/\r\n?|\n/).map((text, index) => ({ text, number: index + 1 }));
  const candidates = lines.filter(({ text }) => /(language|messages)\s*=/.test(text));
  /** @type {(name: string, value?: string) => number | null} */
  const lineOf = (name, value) => {
    if (!value) return null;
    const attribute = new RegExp(`${name}\\s*=`);
    return candidates.find(({ text }) => text.includes(value) && attribute.test(text))?.number ?? null;
  };
  /** @type {Problem[]} */
  const problems = [];
  /** @type {(choice: Choice) => Choice & { line: number | null, isUnavailable?: boolean }} */
  const located = ({ language, messages }) => {
    const line = lineOf("messages", messages) ?? lineOf("language", language);
    const { choice, problem } = locatedChoice(file, { language, messages });
    if (!problem) return { ...choice, line };
    problems.push({ ...problem, line });
    return { line, isUnavailable: true };
  };
  /** @type {Choice} */
  const tag = written.page;
  const named = located({ language: given.language ?? tag.language, messages: given.messages === undefined ? tag.messages : undefined });
  return { page: { ...named, messages: given.messages ?? named.messages }, widgets: written.widgets.map(located), problems };
}

/**
 * Replaces the address of a catalog by its path. If the catalog is not on this disk, the choice is empty.
 * @param {string | undefined} file The page that names the catalog, unless that page is on a server.
 * @param {Choice} choice
 * @returns {{ choice: Choice, problem?: Omit<Problem, "line"> }}
 */
export function locatedChoice(file, { language, messages }) {
  if (messages === undefined) return { choice: { language } };
  const path = !file || isRemote(messages) || /^([/\\?#]|\w:)/.test(messages) ? undefined : localPath(file, messages);
  if (path && statSync(path, { throwIfNoEntry: false })?.isFile()) return { choice: { language, messages: path } };
  return { choice: {}, problem: unavailable(path) };
}

/**
 * @param {string | undefined} path Undefined if the address is not relative to the article.
 * @returns {Omit<Problem, "line">}
 */
function unavailable(path) {
  if (path) return { severity: "error", message: `There is no catalog ${path}.`, hint: "Write the file's path relative to the page." };
  return { severity: "warning", message: "This catalog is not checked, because its address is not a relative path.", hint: "Name the file with --messages FILE." };
}
