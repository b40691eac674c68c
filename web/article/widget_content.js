// The part of a widget that identifies it in a learner's stored results.
// @ts-check

/** Holds the id that release 2e62fb3 gave a widget, if that is not today's; see released_ids.js. */
export const FORMER_ID = "data-former-id";
/** Changing these keeps a widget's stored results. */
const APPEARANCE = ["class", "height", "id", "language", "messages", "style", "text", "theme", FORMER_ID];

/**
 * @param {Record<string, string>} attributes
 * @param {string} inlineText The widget's own lesson or figure, unless that is in the attribute `figure`.
 */
export function widgetContent(attributes, inlineText) {
  const names = Object.keys(attributes).filter((name) => !APPEARANCE.includes(name)).sort();
  const parts = [...names.map((name) => `${name}=${attributes[name]}`), inlineText].map(withoutLanguage);
  return parts.join(" ").replace(/\s+/g, " ");
}

/**
 * Returns a published figure without the `language` option of its first line.
 * @param {string} text
 */
export function withoutLanguage(text) {
  return text.replace(/^(.*?)(?<![ \t])[ \t]+language[ \t]*=[ \t]*\S+/i, "$1");
}
