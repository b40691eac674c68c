// The page in which `logarium serve` previews a Markdown file.
// @ts-check
import { readFile } from "node:fs/promises";
import { extname } from "node:path";
import { pathToFileURL } from "node:url";

import { readArticle } from "./article.js";
import { IMAGE_TYPES } from "./bundle_files.js";

/** The file's own HTML is kept for the widgets in it, but its scripts do not run, and it loads nothing from elsewhere. */
const POLICY = "default-src 'self' data: blob:; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self' blob:; style-src 'self' 'unsafe-inline'; base-uri 'none'; form-action 'none'";

/**
 * @param {string} file
 * @param {Buffer} bytes
 */
export async function articlePage(file, bytes) {
  const { images, html } = await readArticle(file, bytes);
  for (const image of images) image.attrSet("src", await inlined(String(image.attrGet("src")), file));
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Logarium preview</title>
<link rel="icon" href="icons/logarium.svg">
<style>
body { max-width: 720px; margin: auto; padding: 1rem; font: 1rem / 1.6 system-ui, sans-serif; }
pre { overflow-x: auto; }
</style>
<script type="module" src="logarium.js"></script>
</head>
<body>
<main>
${html()}</main>
</body>
</html>
`;
}

/**
 * An image with a relative address goes into the page, so that the article's folder need not be served.
 * @param {string} address
 * @param {string} file
 */
async function inlined(address, file) {
  const type = IMAGE_TYPES[extname(address).toLowerCase()];
  if (!type || /^\/|:/.test(address)) return address;
  return readFile(new URL(address, pathToFileURL(file)), "base64").then((data) => `data:${type};base64,${data}`, () => address);
}
