// Loads languages for the API's synchronous functions.
// @ts-check
import { decodeCatalog } from "./decoding.js";
import { LogariumError } from "./error.js";
import { loadCatalog, pageEntries } from "./widget/element_language.js";

/** @typedef {{ api_load_language(tag?: string, catalog?: string, warns?: boolean): Promise<string> }} Glue */

/** The shipped languages and the pseudo-language. */
const BUILT_IN = ["de", "es", "zh", "en-XA"];

/**
 * Loads the languages that `init()` provides without options: all built-in ones in Node, and the script tag's in a page.
 * A failure must not stop the rest of the API, so it is reported only when a script asks for that language.
 * @param {Glue} glue
 */
export async function loadDefaultLanguages(glue) {
  if (Reflect.get(globalThis, "process")?.versions?.node) await Promise.allSettled(BUILT_IN.map((tag) => glue.api_load_language(tag)));
  else if (globalThis.document) await loadPageLanguage(glue).catch(() => {});
}

/** @param {Glue} glue */
async function loadPageLanguage(glue) {
  const { "page-language": tag, "page-messages": address } = pageEntries(document.documentElement);
  await glue.api_load_language(tag || undefined, address ? await loadCatalog(address) : undefined, true);
}

/**
 * Validates the option `language`.
 * @param {unknown} language
 */
export function languageTag(language) {
  if (language === undefined || language === null) return undefined;
  if (typeof language === "string") return language;
  throw new LogariumError("options.language", 'The language must be a string, such as "de".', { path: "options.language" });
}

/**
 * Validates the option `messages`, and returns the catalog's text.
 * @param {unknown} messages
 */
export function catalogText(messages) {
  if (messages === undefined || messages === null) return undefined;
  if (messages instanceof Uint8Array) return decoded(messages);
  if (typeof messages === "string" && messages.includes("msgid")) return messages;
  throw new LogariumError("options.messages", "`messages` must be the content of a PO file, as a string or a Uint8Array.", { path: "options.messages" });
}

/** @param {Uint8Array} catalog */
function decoded(catalog) {
  try {
    return decodeCatalog(catalog);
  } catch (error) {
    throw new LogariumError("language.catalog", /** @type {Error} */ (error).message, { path: "messages" });
  }
}
