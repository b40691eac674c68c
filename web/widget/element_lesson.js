// A teacher's own lesson file for a widget: fetched from `src`, or taken from `lesson-text` or a script inside it.
// @ts-check
import { decodeFile, markedEncoding } from "../decoding.js";
import { LogariumError } from "../instance.js";

const INLINE_TYPE = "application/toml";
const FIGURE_SCRIPT = 'script[type="text/logarium"]';
/** The scripts that hold a lesson or a figure. */
export const INLINE_SCRIPT = `:is(script[type="${INLINE_TYPE}"], ${FIGURE_SCRIPT})`;
const SOURCES = ["figure", "lesson", "lesson-text", "scenario", "link", "practice", "src"];
// The wasm module refuses a larger file, so the download stops there.
const BYTES_MAX = 4 * 1024 * 1024;
const TIMEOUT_MS = 60_000;
const WITHOUT_FILE = { src: "put the lesson inside the widget", messages: "write the catalog as a data: address" };

/** @typedef {keyof typeof WITHOUT_FILE} FileAttribute */

/**
 * The text of the lesson inside a widget, from the line after the opening tag; null if there is none.
 * @param {Element} element
 */
export function inlineLesson(element) {
  const text = element.getAttribute("lesson-text") || element.querySelector(`:scope > ${INLINE_SCRIPT}`)?.textContent;
  return text?.replace(/^[ \t]*\r?\n/, "") ?? null;
}

/**
 * Whether a widget is known to show a figure before any file is read.
 * @param {Element} element
 */
export function hasFigure(element) {
  return Boolean(element.getAttribute("figure")?.trim() || element.getAttribute("src")?.endsWith(".logarium") || element.querySelector(`:scope > ${FIGURE_SCRIPT}`));
}

/**
 * Calls `changed` when the lesson inside a widget is added, edited or removed. Returns a function that stops watching.
 * @param {Element} element
 * @param {(before: string | null, after: string | null) => void} changed
 */
export function watchInlineLesson(element, changed) {
  let text = inlineLesson(element);
  const observer = new MutationObserver(() => {
    const before = text;
    text = inlineLesson(element);
    if (text !== before) changed(before, text);
  });
  observer.observe(element, { childList: true, characterData: true, subtree: true });
  return () => observer.disconnect();
}

/**
 * Puts the lesson that `logarium bundle` wrote into this page inside a widget that names nothing else to show.
 * Returns whether it did.
 * @param {Element} element
 */
export function adoptBundledLesson(element) {
  const json = document.getElementById("logarium-lesson")?.textContent;
  if (!json || namesSource(element)) return false;
  const script = Object.assign(document.createElement("script"), { type: INLINE_TYPE });
  // The first line end is not part of an inline lesson.
  script.textContent = `\n${JSON.parse(json)}`;
  element.append(script);
  return true;
}

/**
 * The widget's own file as entries for the attributes that the wasm module reads; none if it has no file.
 * @param {Element} element
 * @returns {Promise<Record<string, string>>}
 */
export async function loadLessonFile(element) {
  if (!namesSource(element)) await childrenParsed(element);
  const [src, inline] = [element.getAttribute("src")?.trim(), inlineLesson(element)];
  const inlineName = element.getAttribute("lesson-text") ? "lesson-text" : "the script inside it";
  if (src && inline !== null) {
    throw new LogariumError("widget.attribute", `A widget can show only one lesson. Remove either src or ${inlineName}.`, { path: "src" });
  }
  if ((src || inline !== null) && element.getAttribute("figure")?.trim()) {
    throw new LogariumError("widget.attribute", `A widget can show only one thing at a time. Remove either figure or ${src ? "src" : inlineName}.`, { path: "figure" });
  }
  if (inline !== null) return entries(hasFigure(element) ? "inline.logarium" : "inline lesson", new TextEncoder().encode(inline));
  if (!src) return {};
  const saved = await downloadFile(src, "src");
  // The wasm module reads UTF-8, and refuses a file that is too large.
  const isConverted = markedEncoding(saved)?.startsWith("UTF-16") && saved.length <= BYTES_MAX;
  const bytes = isConverted ? new TextEncoder().encode(decodeDownload(saved, src, "src", decodeFile)) : saved;
  return entries(fileName(address(src, "src")), bytes);
}

/**
 * Decodes the file that an attribute names, or throws an error with the file's name and the cause.
 * @param {Uint8Array} bytes
 * @param {string} src
 * @param {FileAttribute} attribute
 * @param {(bytes: Uint8Array) => string} decode
 */
export function decodeDownload(bytes, src, attribute, decode) {
  try {
    return decode(bytes);
  } catch (error) {
    const url = address(src, attribute);
    const name = url.protocol.startsWith("http") ? fileName(url) : attribute;
    const code = attribute === "src" ? "file.not_text" : "language.catalog";
    throw new LogariumError(code, `${name}: ${/** @type {Error} */ (error).message}`, { path: attribute });
  }
}

/** @param {Element} element */
function namesSource(element) {
  return SOURCES.some((name) => element.getAttribute(name)?.trim());
}

/**
 * The parser connects an element before it reads the children, and may pause in the middle of them.
 * @param {Element} element
 */
async function childrenParsed(element) {
  if (document.readyState !== "loading") return;
  for (let /** @type {Node | null} */ node = element; node; node = node.parentNode) {
    if (node.nextSibling) return;
  }
  await new Promise((resolve) => document.addEventListener("readystatechange", resolve, { once: true }));
}

/**
 * Attributes are strings, so the content has one character for each byte.
 * @param {string} name
 * @param {Uint8Array} bytes
 */
function entries(name, bytes) {
  const file = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  return { "file-name": name, file };
}

/**
 * @param {string} src
 * @param {FileAttribute} attribute
 */
function address(src, attribute) {
  const url = URL.canParse(src, document.baseURI) ? new URL(src, document.baseURI) : null;
  if (url?.protocol === "file:") {
    throw unreachable(url, attribute, "A browser does not let a page read files from disk.", `Serve the folder over HTTP, or ${WITHOUT_FILE[attribute]}.`);
  }
  if (url && ["https:", "http:", "blob:", "data:"].includes(url.protocol)) return url;
  throw new LogariumError("widget.attribute", `${attribute}="${src}" is not the address of a file. Write a path or an https address.`, { path: attribute });
}

/** @param {URL} url */
function fileName(url) {
  const name = (url.protocol.startsWith("http") && url.pathname.split("/").at(-1)) || "lesson file";
  try {
    return decodeURIComponent(name).trim() || name;
  } catch {
    return name;
  }
}

/**
 * Downloads the file that an attribute names, up to the size limit.
 * @param {string} src
 * @param {FileAttribute} attribute
 */
export async function downloadFile(src, attribute) {
  const url = address(src, attribute);
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  /** @returns {never} */
  const fail = () => {
    throw signal.aborted ? unreachable(url, attribute, "The server did not answer in time.", "Try again.") : blocked(url, attribute);
  };
  // Revalidated, so that an edit shows on the next reload.
  const response = await fetch(url, { cache: "no-cache", signal }).catch(fail);
  if (!response.ok) {
    const hint = [401, 403].includes(response.status) ? "Make the file readable without a login." : `Check the address in ${attribute}, which is relative to this page.`;
    throw unreachable(url, attribute, `The server answered with status ${response.status}.`, hint);
  }
  const [reader, chunks] = [response.body?.getReader(), /** @type {BlobPart[]} */ ([])];
  for (let size = 0; reader && size <= BYTES_MAX; ) {
    const { value } = await reader.read().catch(fail);
    if (!value) break;
    chunks.push(value);
    size += value.length;
  }
  await reader?.cancel();
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

/**
 * A browser does not tell a script why a request failed, so this names the likely cause.
 * @param {URL} url
 * @param {FileAttribute} attribute
 */
function blocked(url, attribute) {
  if (!navigator.onLine) return unreachable(url, attribute, "The browser is offline.", "Check the connection and try again.");
  if (location.protocol === "https:" && url.protocol === "http:") {
    return unreachable(url, attribute, "An https page cannot load an http address.", "Use an https address.");
  }
  // In a sandboxed frame, `origin` is "null" and every request is cross-origin.
  if (url.origin !== origin) {
    const hint = `That server must send the header Access-Control-Allow-Origin. Otherwise put the file next to this page${attribute === "src" ? ", or the lesson inside the widget" : ""}.`;
    return unreachable(url, attribute, "Its server is unreachable, or does not allow requests from this page (CORS).", hint);
  }
  return unreachable(url, attribute, "The request failed.", "Check the connection, and that the page's content security policy allows the request.");
}

/**
 * The query is left out of the message, because it may hold an access token.
 * @param {URL} url
 * @param {FileAttribute} attribute
 * @param {string} reason
 * @param {string} hint
 */
function unreachable(url, attribute, reason, hint) {
  const place = url.protocol.startsWith("http") ? url.origin + url.pathname : fileName(url);
  return new LogariumError("file.unreachable", `Cannot load ${place}. ${reason} ${hint}`, { path: attribute, hint });
}
