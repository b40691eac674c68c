// Reads the local files that an article refers to.
// @ts-check
import { dirname, extname, join } from "node:path";
import { unescape } from "node:querystring";

import { Failure } from "./errors.js";
import { readInput } from "./files.js";

/**
 * The image formats that all browsers show, by their extensions.
 * @type {Record<string, string | undefined>}
 */
export const IMAGE_TYPES = {
  ".apng": "image/apng",
  ".avif": "image/avif",
  ".bmp": "image/bmp",
  ".gif": "image/gif",
  ".ico": "image/x-icon",
  ".jpeg": "image/jpeg",
  ".jpg": "image/jpeg",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".webp": "image/webp",
};

/** @param {string} address */
export const isRemote = (address) => /^([a-z][a-z\d+.-]+:|\/\/)/i.test(address);

/**
 * The path of the file at an address in an article.
 * @param {string} article
 * @param {string} address
 */
export function localPath(article, address) {
  // The query is also left out of messages, because it may hold an access token.
  const path = unescape(address.trim().replace(/[?#].*/s, "")).replaceAll("\\", "/");
  if (isRemote(path)) throw new Failure(`An offline page cannot load ${path}. Save the file next to the article, and use its relative path.`);
  if (/^(\/|\w:|$)/.test(path)) throw new Failure(`Cannot find "${path}". Write the file's path relative to the article.`);
  return join(dirname(article), path);
}

/**
 * An image as a data URL.
 * @param {string} article
 * @param {string} address
 */
export async function inlineImage(article, address) {
  if (/^data:/i.test(address)) return address;
  const path = localPath(article, address);
  const type = IMAGE_TYPES[extname(path).toLowerCase()];
  if (!type) throw new Failure(`${path} is not an image that browsers show. Use PNG, JPEG, GIF, SVG, WebP or AVIF.`);
  return `data:${type};base64,${(await readInput(path)).toString("base64")}`;
}

/**
 * The same for each candidate of a `srcset`.
 * @param {string} article
 * @param {string} list
 */
export async function inlineImageSet(article, list) {
  const candidates = [...list.matchAll(/([^\s,]\S*?)(?:,(?:\s|$)|$|\s([^,]*))/g)];
  return (await Promise.all(candidates.map(async ([, address, size = ""]) => `${await inlineImage(article, address)} ${size}`))).join(", ");
}
