// Decides which language a figure is in, as a widget does, and loads that language into the API.
// @ts-check
import { readArticle } from "./article.js";
import { Failure, UsageError, errorCode, explain } from "./errors.js";
import { readInput, searchable } from "./files.js";
import { loadParse5 } from "./libraries.js";
import { loadApi } from "./site.js";

/**
 * @typedef {{ language?: string, messages?: string }} Choice A language tag, and the path or address of a teacher's catalog.
 * @typedef {import("parse5").DefaultTreeAdapterTypes.Element} Element
 * @typedef {import("parse5").DefaultTreeAdapterTypes.Node} Node
 */

/** The options of the commands that take a language. */
export const LANGUAGE_OPTIONS = /** @type {const} */ ({ language: { type: "string" }, messages: { type: "string" } });

/** The first line of a figure that is not blank or a comment, up to its `language` option. */
const FIRST_LINE = /^((?:[ \t]*(?:#.*)?\n)*)(?![ \t]*#)((?:"[^"\n]*"|[^"\n#]|(?<=\S)#)*?[ \t])language[ \t]*=[ \t]*["'“”„‘’]?([\w@-]+)/i;

/** How many characters are searched for that line. A lesson in JSON may be one line of several megabytes. */
const SEARCHED_LENGTH_MAX = 100_000;

/** @param {string} file */
export const isCatalog = (file) => /\.pot?$/i.test(file);

/**
 * Returns the language on a figure's first line, with its place in the text.
 * @param {string} text
 */
export function figureLanguage(text) {
  const [, above, before, tag] = FIRST_LINE.exec(text.slice(0, SEARCHED_LENGTH_MAX).replace(/\r\n?/g, "\n")) ?? [];
  return tag === undefined ? undefined : { tag, line: above.split("\n").length, column: [...before].length + 1 };
}

/**
 * Prefers a widget's attributes to a figure's first line, and that to the page. The page's catalog applies only to the
 * page's language. `embedding::options` has the same rule.
 * @param {Choice} own
 * @param {string | undefined} written
 * @param {Choice} page
 * @returns {Choice}
 */
export function wanted(own, written, page) {
  const language = own.language ?? written ?? page.language;
  const isPageLanguage = !page.language || language?.toLowerCase() === page.language.toLowerCase();
  return { language, messages: own.messages ?? (isPageLanguage ? page.messages : undefined) };
}

/**
 * Loads a language. Returns the tag to pass to the API's functions, and the text of a bundled page.
 * @param {Choice} choice Its catalog is a path.
 */
export async function loadLanguage({ language, messages }) {
  const [api, catalog] = [await loadApi(), messages === undefined ? undefined : await readInput(messages)];
  const text = await api.pageText({ language, messages: catalog }).catch((error) => {
    // The API's message ends with the name of its option.
    const message = error.message.replace(` (${error.path})`, "");
    throw Object.assign(error, { message: errorCode(error) === "language.catalog" ? `${messages}: ${message}` : message });
  });
  return { tag: language ?? text.language, text };
}

/**
 * Validates `--language` and `--messages` before any work is done. Mistakes inside the catalog are left to its check.
 * @param {Choice} values
 * @returns {Promise<Choice>}
 */
export async function languageOptions({ language, messages }) {
  if (messages !== undefined) {
    await readInput(messages);
  } else if (language !== undefined) {
    await loadLanguage({ language }).catch((error) => {
      if (errorCode(error) !== "language.unknown") throw new Failure(explain(error));
      throw new UsageError(`--language takes one of en, de, es, zh, but got "${language}". For another language, add --messages FILE.po.`);
    });
  }
  return { language, messages };
}

/**
 * Returns what an article's script tag and each of its widgets choose. Catalogs are addresses, as they are written.
 * @param {string} file
 * @param {Buffer} bytes
 * @returns {Promise<{ page: Choice, widgets: Choice[] }>}
 */
export async function articleChoices(file, bytes) {
  if (!/<(script|logarium-widget)\b/i.test(searchable(bytes))) return { page: {}, widgets: [] };
  const [{ html }, parse5] = await Promise.all([readArticle(file, bytes), loadParse5()]);
  const elements = elementsIn(parse5.parseFragment(html()));
  const scripts = elements.filter((element) => element.tagName === "script" && /logarium/i.test(attribute(element, "src") ?? ""));
  const ofPage = (/** @type {string} */ name) => {
    const values = scripts.flatMap((script) => [attribute(script, `data-${name}`), attribute(script, name)]);
    // Old templates write language="JavaScript" on every script tag.
    return values.find((value) => value && !/^javascript[\d.]*$/i.test(value));
  };
  const widgets = elements.filter(({ tagName }) => tagName === "logarium-widget").map(widgetChoice);
  return { page: { language: ofPage("language"), messages: ofPage("messages") }, widgets };
}

/**
 * @param {Element} widget
 * @returns {Choice}
 */
export function widgetChoice(widget) {
  return { language: attribute(widget, "language"), messages: attribute(widget, "messages") };
}

/** @type {(element: Element, name: string) => string | undefined} */
const attribute = (element, name) => element.attrs.find((it) => it.name === name)?.value.trim() || undefined;

/** @type {(node: Node) => Element[]} */
const elementsIn = (node) => ("childNodes" in node ? node.childNodes.flatMap((child) => ("tagName" in child ? [child, ...elementsIn(child)] : [])) : []);
