// Tells a teacher's catalog from the catalogs of other programs in the same folder.
// @ts-check
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { siteFolder } from "./site.js";

/** Where gettext keeps the catalogs of other programs, such as Sphinx. */
const OTHER_CATALOGS = /(^|\/)LC_MESSAGES\//;
/** The header of a catalog that was made from the template. */
const OWN_HEADER = /^"Project-Id-Version: *Logarium/im;
/** A message, whose text may continue on the following lines. */
const MESSAGE = /^msgid((?:\s*"(?:[^"\\\n]|\\.)*")+)/gm;

/** @type {Set<string> | undefined} */
let ownMessages;

/**
 * Whether a `.po` file has the template's header, or shares at least half of its messages with Logarium.
 * @param {string} file
 * @param {() => string} read Returns the file's text.
 */
export function isOwnCatalog(file, read) {
  if (OTHER_CATALOGS.test(file)) return false;
  const text = read();
  const known = (ownMessages ??= readTemplate());
  const messages = messagesOf(text);
  return OWN_HEADER.test(text) || 2 * messages.filter((message) => known.has(message)).length >= messages.length;
}

function readTemplate() {
  return new Set(messagesOf(readFileSync(join(siteFolder(), "languages/messages.pot"), "utf8")));
}

/**
 * Returns the English texts in a catalog, as they are escaped there. The header is left out.
 * @param {string} text
 */
function messagesOf(text) {
  const texts = [...text.matchAll(MESSAGE)].map(([, quoted]) => quoted.trim().slice(1, -1).replace(/"[^\S\n]*\n\s*"/g, ""));
  return texts.filter(Boolean);
}
