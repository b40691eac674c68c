// Reads a Markdown file: its `logarium` fences with their places in the file, and its HTML for the preview.
// @ts-check
import { basename } from "node:path";

import { decode } from "./lesson_text.js";
import { loadMarkdownIt } from "./libraries.js";

const FRONT_MATTER = /^(---|\+\+\+)[ \t]*\n[\w-]+ *[:=].*?\n\1[ \t]*$/msy;
/** An admonition or a tab of MkDocs, whose content is indented. */
const ADMONITION = /^ *(!!!|\?\?\?\+?|===) +\S/m;
const JSX_TAG = /^ *<\/?(?!logarium-)\w[^<\n]*> *$/m;

/**
 * @typedef {object} Fence
 * @property {string} text
 * @property {number} line The line that opens the fence, from 1.
 * @property {number[]} indents For each line of the text, the characters before it in the file, such as `> `.
 */

/** @param {string} file */
export function isArticle(file) {
  return /\.(md|mdx|markdown|qmd)$/i.test(file);
}

/**
 * The name to give the API. For a fence, it makes text with a misspelled first line count as a figure too.
 * @param {string} file
 */
export function inputName(file) {
  return isArticle(file) ? "figure.logarium" : basename(file);
}

/**
 * @param {string} file
 * @param {Buffer} bytes
 */
export async function readArticle(file, bytes) {
  const source = decode(bytes).replace(/\r\n?/g, "\n").replace(FRONT_MATTER, (matter) => matter.replace(/[^\n]/g, ""));
  const parser = new (await loadMarkdownIt()).default({ html: true });
  const container = /\.mdx$/i.test(file) ? JSX_TAG : ADMONITION;
  if (container.test(source)) parser.block.ruler.at("code", (state, start, end) => readContainer(container, state, start, end));

  const [tokens, lines] = [parser.parse(source, {}), source.split("\n")];
  const figures = tokens.filter(({ type, info }) => type === "fence" && /^\s*logarium(\s|,|$)/.test(info));
  /** @type {Fence[]} */
  const fences = figures.map(({ content: text, map }) => {
    const line = (map?.[0] ?? 0) + 1;
    const indents = text.split("\n").slice(0, -1).map((row, index) => lines[line + index].length - row.length);
    return { text, line, indents };
  });
  const images = tokens.flatMap(({ children }) => children ?? []).filter(({ type }) => type === "image");
  return { fences, images, html: () => parser.renderer.render(tokens, parser.options, {}) };
}

/**
 * Replaces the rule for indented code in MkDocs and MDX, where indented lines are the Markdown inside a container.
 * @param {RegExp} container The line that opens one, which is skipped.
 * @param {import("markdown-it").StateBlock} state
 * @param {number} start
 * @param {number} end
 */
function readContainer(container, state, start, end) {
  const outer = state.blkIndent;
  if (container.test(state.getLines(start, start + 1, outer, false))) {
    state.line = start + 1;
    return true;
  }
  if (state.sCount[start] - outer < 4) return false;
  state.blkIndent = state.sCount[start];
  state.md.block.tokenize(state, start, end);
  state.blkIndent = outer;
  return true;
}
