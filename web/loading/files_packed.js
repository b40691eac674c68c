// Reads the site's files from packs: JSON inside a self-contained page, or scripts that a bundler can follow.
// @ts-check
import { LogariumError } from "../error.js";

/**
 * @param {(path: string) => Promise<Record<string, string>>} packOf Loads the pack that holds a file. A wasm file is
 *   stored as Base64 of gzip.
 * @returns {import("../build.js").Files}
 */
export function fromPacks(packOf) {
  /** @param {string} path */
  async function text(path) {
    const pack = await packOf(path).catch((cause) => {
      throw new LogariumError("file.unreachable", `Cannot load ${path}: ${cause.message}.`, { hint: "Check the connection." });
    });
    if (Object.hasOwn(pack, path)) return pack[path];
    throw new LogariumError("file.missing", `This page does not contain ${path}.`);
  }
  return {
    lacksSite: true,
    text,
    // Packed files refer to no other file.
    url: (path) => new URL(path, document.baseURI),
    module: (path) => text(path).then(unpack).then(WebAssembly.compile),
  };
}

/**
 * Reads the files from scripts that are imported on demand.
 * @param {Record<string, string>} places The name of each file's pack. Other files are in the pack named after their folder.
 * @param {Record<string, (() => Promise<{ default: Record<string, string> }>) | undefined>} scripts Imports each pack.
 */
export function fromScripts(places, scripts) {
  return fromPacks(async (path) => (await scripts[places[path] ?? path.split("/")[0]]?.())?.default ?? {});
}

/** @param {string} base64 */
function unpack(base64) {
  const characters = atob(base64);
  const packed = new Uint8Array(characters.length);
  for (let index = 0; index < packed.length; index += 1) packed[index] = characters.charCodeAt(index);
  return new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
}
