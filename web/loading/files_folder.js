// Loads the site's files from its folder: over HTTP in a browser, from the disk in Node.
// @ts-check
import { LogariumError } from "../error.js";
import { watchUpdates } from "./updates.js";

/**
 * @param {URL} folder
 * @param {string} version The hash of the build. Every request carries it, so that two builds are never mixed.
 * @returns {import("../build.js").Files}
 */
export function fromFolder(folder, version) {
  /** @param {string} path */
  const url = (path) => new URL(path.startsWith("assets/") ? path.replace("/", `/${version}/`) : `./${path}?v=${version}`, folder);
  const updates = watchUpdates(folder, version);
  /**
   * A deploy may have removed the assets. The error then advises a reload, which must find the new entry script.
   * @param {string} path
   */
  const refreshAfter = (path) => async (/** @type {unknown} */ error) => {
    if (path.startsWith("assets/")) await updates?.refresh();
    throw error;
  };
  return {
    url,
    text: async (path, priority) => new TextDecoder().decode(await read(url(path), priority).catch(refreshAfter(path))),
    module: (path, priority) => compile(url(path), priority).catch(refreshAfter(path)),
    updates,
  };
}

/**
 * Compiles a module while it downloads, where the browser and the host allow that.
 * @param {URL} url
 * @param {RequestPriority} [priority]
 */
export async function compile(url, priority) {
  if (url.protocol === "file:") return read(url).then(WebAssembly.compile);
  const response = await request(url, priority);
  // Some hosts serve wasm as plain bytes, which cannot be compiled while they arrive.
  const isTyped = response.headers.get("Content-Type") === "application/wasm";
  const compiling = isTyped ? WebAssembly.compileStreaming(response) : response.arrayBuffer().then(WebAssembly.compile);
  return compiling.catch((cause) => Promise.reject(unreachable(url, cause)));
}

/**
 * @param {URL} url
 * @param {RequestPriority} [priority]
 * @returns {Promise<BufferSource>}
 */
async function read(url, priority) {
  if (url.protocol !== "file:") return (await request(url, priority)).arrayBuffer().catch((cause) => Promise.reject(unreachable(url, cause)));
  if (!("process" in globalThis)) {
    throw new LogariumError("file.unreachable", `Cannot load ${url} from a file.`, {
      hint: "Serve the folder, or open logarium.html, which has everything inside it.",
    });
  }
  const name = "node:fs/promises";
  const { readFile } = await import(/* @vite-ignore */ /* webpackIgnore: true */ name);
  return readFile(url);
}

/**
 * @param {URL} url
 * @param {RequestPriority} [priority]
 */
async function request(url, priority) {
  const response = await fetch(url, { priority }).catch((cause) => Promise.reject(unreachable(url, cause)));
  if (response.ok) return response;
  const code = response.status >= 500 ? "file.unreachable" : "file.missing";
  throw new LogariumError(code, `Cannot load ${url}: the server responded with ${response.status}.`, {
    hint: "Publish the whole folder of Logarium together. If it was just updated, reload the page.",
  });
}

/**
 * @param {URL} url
 * @param {Error} cause
 */
function unreachable(url, cause) {
  return new LogariumError("file.unreachable", `Cannot load ${url}: ${cause.message}.`, {
    hint: "Check the connection, and that the whole folder of Logarium was published.",
  });
}
