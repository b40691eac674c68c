// Sends the site's files and other responses for `logarium serve`.
// @ts-check
import { readFile } from "node:fs/promises";
import { extname, join } from "node:path";

import { siteFiles, siteFolder } from "./site.js";

/** @typedef {import("node:http").ServerResponse} Response */

/** @type {Record<string, string>} */
export const CONTENT_TYPES = {
  ".css": "text/css; charset=utf-8",
  ".gif": "image/gif",
  ".html": "text/html; charset=utf-8",
  ".jpeg": "image/jpeg",
  ".jpg": "image/jpeg",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
  ".webp": "image/webp",
  ".woff2": "font/woff2",
};

/**
 * @param {Response} response
 * @param {number} status
 * @param {string | Uint8Array} body
 * @param {string} extension Decides the content type. The default is plain text.
 */
export function send(response, status, body, extension = "") {
  response.writeHead(status, {
    "Content-Type": CONTENT_TYPES[extension] ?? "text/plain; charset=utf-8",
    "Content-Length": Buffer.byteLength(body),
    "Cache-Control": "no-store",
    "X-Content-Type-Options": "nosniff",
  });
  response.end(body);
}

/** Returns a function that sends a file of the site. Only listed files are sent, so no path can leave the folder. */
export async function siteSender() {
  const folder = siteFolder();
  const files = new Set(await siteFiles());
  /**
   * @param {string} path Decoded, without the leading slash.
   * @param {Response} response
   */
  return async (path, response) => {
    const file = path === "" || path.endsWith("/") ? `${path}index.html` : path;
    if (files.has(file)) {
      // A course page under development has another origin.
      response.setHeader("Access-Control-Allow-Origin", "*");
      send(response, 200, await readFile(join(folder, file)), extname(file));
    } else if (files.has(`${file}/index.html`)) {
      response.writeHead(302, { Location: `/${file}/` }).end();
    } else {
      send(response, 404, "Not found");
    }
  };
}
