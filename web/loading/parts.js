// Loads the parts of the split module into a running instance. `src/parts.rs` decides when.
// @ts-check
import { files, isPublishedSite, parts } from "../build.js";
import { afterPoster, counted, once } from "./downloads.js";

/** @type {Map<string, Promise<WebAssembly.Module>>} */
const compiled = new Map();
/** @type {Map<string, Promise<unknown>>} */
const stylesheets = new Map();

/**
 * @param {string} file
 * @param {RequestPriority} [priority]
 */
const download = (file, priority) => afterPoster().then(() => files.module(`assets/${file}`, priority));

/**
 * Starts to download a part, without waiting for the main module.
 * @param {string} name
 */
export function prefetch(name) {
  parts[name]?.forEach(prefetchFile);
}

/** @param {string} file */
export function prefetchFile(file) {
  counted(once(compiled, file, download)).catch(() => {});
}

/**
 * Downloads a file that nothing on screen waits for.
 * @param {string} file
 */
export function loadInBackground(file) {
  return once(compiled, file, () => download(file, "low"));
}

/**
 * The files of parts that are loaded, for another thread.
 * @param {string[]} names
 */
export function compiledParts(names) {
  return Promise.all([...new Set(names.flatMap((name) => parts[name] ?? []))].map(async (file) => [file, await once(compiled, file, download)]));
}

/** @param {[string, WebAssembly.Module][]} modules The `compiledParts` of another thread. */
export function adoptParts(modules) {
  for (const [file, module] of modules) compiled.set(file, Promise.resolve(module));
}

/**
 * The published site starts with only the styles of its first screen. This adds those of lessons, or all for panels and the tools.
 * @param {string} [part]
 */
export function loadSiteStyles(part = "lesson_page") {
  // The smaller sheet must not come after the whole one, whose later rules it would override.
  const needsAll = ["panels", "tools", "labs", "api", "failures", "logs"].includes(part) || stylesheets.has("all_site.css");
  return once(stylesheets, needsAll ? "all_site.css" : "course.css", addStylesheet);
}

/**
 * The functions that the main module imports from `__wasm_split.js`. Each instance needs its own.
 * @param {() => WebAssembly.Exports | null} running The instance's exports; null after it has crashed.
 */
export function partLoaders(running) {
  /** @type {Map<string, Promise<unknown>>} */
  const installed = new Map();

  /** @param {string} file */
  const install = async (file) => {
    const module = await counted(once(compiled, file, download));
    const imports = { __wasm_split: running() ?? {} };
    return WebAssembly.instantiate(module, imports);
  };
  /** @param {string} name */
  const loader = (name) => async (/** @type {number} */ callback, /** @type {number} */ data) => {
    const styles = isPublishedSite && name !== "shell" ? loadSiteStyles(name) : null;
    const outcomes = await Promise.allSettled([styles, ...parts[name].map((file) => once(installed, file, install))]);
    const table = /** @type {WebAssembly.Table | undefined} */ (running()?.__indirect_function_table);
    table?.get(callback)(data, outcomes.every(({ status }) => status === "fulfilled"));
  };
  return Object.fromEntries(Object.keys(parts).map((name) => [`__wasm_split_load_${name}`, loader(name)]));
}

/** @param {string} name */
function addStylesheet(name) {
  const link = Object.assign(document.createElement("link"), { rel: "stylesheet", href: files.url(`assets/styles/${name}`).href });
  return new Promise((resolve, reject) => {
    link.addEventListener("load", resolve);
    link.addEventListener("error", reject);
    document.head.append(link);
  });
}
