// Decides which files are pages with widgets. `check` and `copy --for` share these rules.
// @ts-check
import { existsSync } from "node:fs";

import { isArticle } from "./article.js";
import { searchable } from "./files.js";
import { readStart } from "./operands.js";

/** How much of a file is searched if its type is not known. It may be a video. */
const SEARCHED_BYTES_MAX = 16 * 1024 * 1024;
/** A widget's name, the class or fence of a figure, or the address of a frame. */
const WIDGET_MARK = /logarium-widget|(language-|highlight-|class=\\?["']?|data-language=\\?["']?|```|~~~)logarium(?![\w-])|frame\.html\?/i;
/** Styles, source maps and the sources that Sphinx publishes name a widget without showing it. */
const NEVER_SHOWN = /\.(css|less|s[ac]ss|map|(md|rst|ipynb)\.txt)$/i;
/** A file of this or an earlier build in a copy of the site. */
const BUILD_FILE = /^((.*\/)assets\/[^/]+\/)/s;

/** @param {string} file */
export const isPage = (file) => isArticle(file) || /\.(html?|ipynb)$/i.test(file);

/**
 * Whether a file that was named is read as a page. This includes templates, such as PHP files.
 * @param {string} file
 * @param {string} text
 */
export const isMarkup = (file, text) => isPage(file) || (!/\.(json|logarium|toml|pot?)$/i.test(file) && /<[a-z]/i.test(text));

/** @param {string} text */
export const mentionsWidget = (text) => WIDGET_MARK.test(text);

/**
 * Whether a file that is skipped in a folder may show a widget after all.
 * @param {string} file
 */
export function mayShowWidget(file) {
  if (NEVER_SHOWN.test(file)) return false;
  return mentionsWidget(searchable(readStart(file, SEARCHED_BYTES_MAX)));
}

/**
 * @param {string} file
 * @param {string} advice
 */
export function skippedWarning(file, advice) {
  return `${file}: warning: This file mentions a widget, but files of its type are skipped in a folder. ${advice}`;
}

/**
 * Returns the folder of the copy of Logarium's site that a file belongs to, if there is one.
 * @param {string} path
 * @param {string[]} all The site's files.
 */
export function copyOf(path, all) {
  const [, build, root] = BUILD_FILE.exec(path) ?? [];
  if (build && existsSync(`${build}main.wasm`)) return root;
  // `copy --for` takes the top-level files from the folder `partial`.
  const names = all.map((file) => file.replace(/^partial\//, ""));
  const folders = names.filter((file) => path.endsWith(`/${file}`)).map((file) => path.slice(0, -file.length));
  return folders.find((folder) => existsSync(`${folder}logarium.js`));
}
