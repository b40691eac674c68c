// The ids under which learning platforms hold results from the packages of release 2e62fb3 and earlier.
//
// An id is a hash of the published text, and those releases left some comments in it. The text that this file
// reconstructs is only hashed, and never published.
// @ts-check
import { shortHash } from "./hash.js";
import { FORMER_ID, widgetContent } from "./widget_content.js";

const PROSE = /^[ \t]*(?:caption|title|heading|note|sides|step|ask|goal|hint)\b.*/;
const CHOICE = /^[ \t]*(?:right|wrong):?\s+(?:["“”„«»「『].*["“”„«»」』]|['‘‚].*['‘’])/;
const QUOTED = /(?<=[\s,;|=])(?:["“”„«»].*?["“”„«»]|['‘’‚].*?['‘’‚])/;
const IN_FIGURE = new RegExp(`(${PROSE.source}|${CHOICE.source}|${QUOTED.source})|(?<!\\S)#.*`, "gim");
const IN_LESSON = /("""(?:\\.|[^\\])*?"{3,5}|'''.*?'{3,5}|"[^"\\]*(?:\\.[^"\\]*)*"|'[^']*')|(?:#|\/\/)[^\n]*|\/\*.*?\*\//gs;

/**
 * Returns an author's text as those releases published it.
 * @param {string} text
 * @param {boolean} isFigure
 */
export function releasedText(text, isFigure) {
  const lines = text.replace(/\r\n?/g, "\n");
  return isFigure ? lines.replace(IN_FIGURE, "$1").trim() : lines.replace(IN_LESSON, "$1");
}

/**
 * Returns the attribute that lets a widget find its earlier results, or nothing if its id has not changed.
 * @param {Record<string, string>} attributes
 * @param {string} scriptText The text of its inline script.
 * @param {Map<string, string>} released The [released text](releasedText) for each published text.
 * @returns {[string, string][]}
 */
export function formerIdAttribute(attributes, scriptText, released) {
  const idWith = (/** @type {(text: string) => string} */ textFor) => {
    const own = Object.fromEntries(Object.entries(attributes).map(([name, value]) => [name, textFor(value)]));
    const inlineText = (own["lesson-text"] || textFor(scriptText)).replace(/^[ \t]*\n/, "");
    return shortHash(widgetContent(own, inlineText));
  };
  const former = idWith((text) => released.get(text) ?? text);
  return former === idWith((text) => text) ? [] : [[FORMER_ID, former]];
}
