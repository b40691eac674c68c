// The language that a page chooses for its widgets, and the download of a teacher's own catalog.
// @ts-check
import { decodeCatalog } from "../decoding.js";
import { loadText } from "../instance.js";
import { once } from "../loading/downloads.js";
import { decodeDownload, downloadFile } from "./element_lesson.js";

/** The entries of {@link pageEntries}. */
export const PAGE_ENTRIES = ["page-language", "page-messages", "html-lang"];

/** Each catalog is downloaded once for all widgets. @type {Map<string, Promise<string>>} */
const catalogs = new Map();

/**
 * What the page says about languages, as entries for the attributes that the wasm module reads.
 * @param {Element} widget
 * @returns {Record<string, string>}
 */
export function pageEntries(widget) {
  const values = [scriptAttribute("language"), scriptAttribute("messages"), widget.closest("[lang]")?.getAttribute("lang")];
  return Object.fromEntries(PAGE_ENTRIES.map((name, index) => [name, values[index] ?? ""]));
}

/**
 * Whether a widget's attributes or its page ask for a translation.
 * @param {Element} widget
 */
export function isTranslated(widget) {
  const [language, messages] = ["language", "messages"].map((name) => widget.getAttribute(name)?.trim() || scriptAttribute(name));
  if (messages) return language?.toLowerCase() !== "en";
  return !/^(en(?![-_]xa)([-_]|$)|$)/i.test(language ?? "");
}

/**
 * Downloads a catalog. It rejects with an error that names the cause.
 * @param {string} address The value of `messages`.
 */
export function loadCatalog(address) {
  // A page that `logarium bundle` wrote can make no request, so it has the catalog among its own files.
  if (address.startsWith("languages/own/") && document.getElementById("logarium-files")) return loadText(address);
  const base = document.baseURI;
  return once(catalogs, URL.canParse(address, base) ? new URL(address, base).href : address, async () => {
    return decodeDownload(await downloadFile(address, "messages"), address, "messages", decodeCatalog);
  });
}

/**
 * An attribute of the script tag that loads Logarium. A module has no `document.currentScript`, so this searches for it.
 * @param {string} name
 */
function scriptAttribute(name) {
  const scripts = [...document.querySelectorAll(`script[type="module"]:is([${name}], [data-${name}])`)];
  const ours = scripts.filter((script) => /logarium/i.test(script.getAttribute("src") ?? script.textContent ?? ""));
  const values = ours.flatMap((script) => [script.getAttribute(`data-${name}`)?.trim(), script.getAttribute(name)?.trim()]);
  // Old templates write language="JavaScript" on every script tag.
  return values.find((value) => value && !/^javascript[\d.]*$/i.test(value));
}
