// The one wasm instance behind all that a page uses: loading it once, noticing when it traps, starting a fresh one.
// What runs inside is not known here: neither the API's functions nor the widgets.
import { files } from "./build.js";
import { counted, firstScreenDone, once } from "./loading/downloads.js";
import { LogariumError } from "./error.js";
import { compile as compileFile } from "./loading/files_folder.js";
import createGlue from "./glue.js";
import { compiledParts, partLoaders, prefetch, prefetchFile } from "./loading/parts.js";
import { adoptRules } from "./sheets.js";

export { LogariumError };

const crashListeners = new Set();

const texts = new Map();

let compiled = null;
let current = null;
let generation = 0;

// The living instance's exports; `source` (a URL or the module's bytes) counts only the first time.
export function instance(source) {
  current ??= start(source, generation).catch((error) => {
    // A download that failed may succeed when it is asked for again.
    current = null;
    compiled = null;
    throw error;
  });
  return current;
}

// The same, once some parts of the module are loaded; see src/parts.rs.
export async function instanceWith(parts, source) {
  if (!compiled) parts.forEach(prefetch);
  const glue = await instance(source);
  await guarded(Promise.all(parts.map((part) => glue.load_part(part))));
  return glue;
}

// What another thread needs to run these parts in an instance of its own.
export async function sharedModule(names) {
  return { main: await compiled, parts: await compiledParts(names), glue: String(createGlue) };
}

// Counts instances: what was made by an older one is lost.
export function currentGeneration() {
  return generation;
}

// `listener(message)` is called after the stack has unwound, once per instance that is lost.
export function onCrash(listener) {
  crashListeners.add(listener);
  return () => crashListeners.delete(listener);
}

// Runs a call into wasm: its errors become LogariumError, a trap ends the instance.
export function guard(call) {
  try {
    return call();
  } catch (error) {
    throw translate(error);
  }
}

// The same for a promise from wasm.
export function guarded(promise) {
  return promise.catch((error) => Promise.reject(translate(error)));
}

function translate(error) {
  if (isTrap(error)) {
    crashed(generation, String(error));
    return new LogariumError("logarium.crashed", `Logarium stopped because of an internal error: ${lastWords}`, {
      hint: "Call init() again, then restore the simulation from a share link.",
    });
  }
  if (error instanceof Error && typeof error.code === "string" && !(error instanceof LogariumError)) {
    return new LogariumError(error.code, error.message, error);
  }
  return error;
}

let lastWords = "";

// A panic tells its message first and traps afterwards; other traps tell nothing.
function crashed(deadGeneration, message) {
  if (deadGeneration !== generation || !current) return;
  lastWords = message;
  generation += 1;
  current = null;
  console.error(`Logarium stopped: ${message}`);
  queueMicrotask(() => crashListeners.forEach((listener) => listener(message)));
}

function isTrap(error) {
  if (error instanceof WebAssembly.RuntimeError) return true;
  return error instanceof RangeError && /wasm/.test(String(error.stack));
}

// A page may run other modules than ours; a trap is ours if our functions are on its stack.
function noticeTrap(error) {
  if (current && isTrap(error) && /logarium|wasm-function/.test(String(error.stack))) crashed(generation, String(error));
}

if (typeof window !== "undefined") {
  window.addEventListener("error", (event) => noticeTrap(event.error));
  window.addEventListener("unhandledrejection", (event) => noticeTrap(event.reason));
}

async function start(source, number) {
  if (typeof WebAssembly === "undefined") {
    throw new LogariumError("logarium.no_webassembly", "This browser does not support WebAssembly, which Logarium needs.", {
      hint: "Use a version of Chromium, Firefox or Safari from the last two years.",
    });
  }
  const module = await (compiled ??= compile(source));
  // A module with its parts inside may link, but would then be mixed with the parts of this build.
  if (WebAssembly.Module.customSections(module, "api.wasm").length > 0) throw foreignModule();
  let exports = null;
  const siteUrl = () => files.url("index.html").href.split("?")[0];
  const hasSite = () => !files.lacksSite;
  const callbackFailed = (error) => isTrap(error) && crashed(number, String(error));
  // One instance never shares its memory with the next: each has glue of its own.
  const glue = createGlue({
    "./host": { loadText, firstScreenDone, adoptRules, siteUrl, hasSite, callbackFailed, sharedModule },
    "./__wasm_split.js": partLoaders(() => (number === generation ? exports : null)),
  });
  exports = await glue.default({ module_or_path: module }).catch((error) => {
    throw source && (error instanceof WebAssembly.LinkError || error instanceof TypeError) ? foreignModule() : error;
  });
  glue.on_panic((message) => crashed(number, message));
  return glue;
}

function foreignModule() {
  return new LogariumError("options.invalid", "The module in `wasm` does not belong to this version of Logarium.", {
    path: "options.wasm",
    hint: "Call `init()` without it, or pass the result of `compiledModule()`.",
  });
}

async function compile(source) {
  if (source instanceof WebAssembly.Module) return source;
  if (source instanceof ArrayBuffer || ArrayBuffer.isView(source)) return WebAssembly.compile(source);
  return counted(source ? compileFile(new URL(source, files.url("index.html"))) : files.module("assets/main.wasm"));
}

// The text of a data file of the site, by its path. Each is downloaded once.
export function loadText(path, priority) {
  return once(texts, path, () => counted(files.text(path, priority)));
}

// Starts to download parts and data files, by their paths. Whoever needs one later reports its error.
export function preload(paths) {
  for (const path of paths) {
    if (!path.endsWith(".wasm")) loadText(path);
    else prefetchFile(path.replace("assets/", ""));
  }
}
