// The part of a figure's text that identifies it in a learner's stored results.
// @ts-check

/**
 * Returns a published figure without the `language` option of its first line.
 * @param {string} text
 */
export function withoutLanguage(text) {
  return text.replace(/^(.*?)(?<![ \t])[ \t]+language[ \t]*=[ \t]*\S+/i, "$1");
}
