// The text of a bundled page outside its widgets, in the page's language. `embedding::article` lists every such text.
// @ts-check

/** @typedef {{ language: string, translations: [string, string][] }} PageText Pairs of an English text and its translation. */

/** The id of the element in which a page stores its `PageText`. An English page has none. */
export const PAGE_TEXT_ID = "logarium-text";

/** @type {PageText} */
export const ENGLISH = { language: "en", translations: [] };

/**
 * Returns a function that translates an English text and fills in the values in its braces.
 * @param {PageText} text
 * @returns {(english: string, values?: Record<string, number>) => string}
 */
export function translator({ translations }) {
  const known = new Map(translations);
  return (english, values = {}) => (known.get(english) ?? english).replace(/\{(\w+)\}/g, (_, name) => String(values[name]));
}
