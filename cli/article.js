// Reads a Markdown or reStructuredText file: its `logarium` fences with their places in the file, and its HTML for the preview.
// @ts-check
import { basename } from "node:path";

import { addHostRules } from "./article_blocks.js";
import { rstFigures } from "./article_rst.js";
import { decodeInput } from "./files.js";
import { readFrontMatter } from "./front_matter.js";
import { loadMarkdownIt } from "./libraries.js";

/** The language, or a class among attributes in braces. Pandoc ignores the language's case. */
const FIGURE_INFO = /^\s*logarium(?:[\s,{]|$)|\{(?:[^{}]*\s)?\.logarium[\s}]/i;
const FIGURE_HTML = /^\s*((?=(?:<pre[^>]*>\s*)?<[^>]*(?:class|data-language)=["']?(?:[\w -]* )?(?:language-)?logarium["' >])<pre[^>]*>(?:\s*<code[^>]*>|\n)?)([^<]*)(?:<\/code>\s*)?<\/pre>\s*$/;
/** A directive of MyST, and its first argument. */
const DIRECTIVE = /^\s*\{([\w:-]+)\}\s*(\S*)/;
const DIRECTIVE_OPTIONS = /^(?:---+\n(?:.*\n)*?---+\n|(?: *:[\w-]+:.*\n)*)\n*/;
const CODE_DIRECTIVES = ["code-block", "code", "sourcecode"];
/** Others whose content is not Markdown, with the cells of Quarto. */
const OPAQUE_DIRECTIVES = ["code-cell", "raw", "math", "parsed-literal", "python", "r", "julia", "ojs", "bash"];

/** @typedef {import("markdown-it").Token} Token */
/** @typedef {import("markdown-it").StateBlock["md"]} Parser */

/**
 * @typedef {object} Fence
 * @property {string} text
 * @property {number} line The line before the text, from 1. Usually it opens the fence.
 * @property {number[]} indents For each line of the text, the characters before it in the file, such as `> `.
 */

/** @param {string} file */
export function isArticle(file) {
  return /\.(md|mdx|markdown|mdown|mkd|qmd|rmd|rst)$/i.test(file);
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
  const text = decodeInput(file, bytes).replace(/\r\n?/g, "\n");
  const frontMatter = await readFrontMatter(text);
  // Blank lines take the place of the front matter, so that line numbers stay the same.
  const source = text.slice(0, frontMatter.length).replace(/[^\n]/g, "") + text.slice(frontMatter.length);
  const parser = new (await loadMarkdownIt()).default({ html: true });
  addHostRules(parser, file, source);

  const [tokens, lines] = [(/\.rst$/i.test(file) ? readRst : readMarkdown)(parser, source, 0), source.split("\n")];
  const figures = tokens.filter(isFigure);
  /** @type {Fence[]} */
  const fences = figures.map(({ content: text, map }) => {
    const line = (map?.[0] ?? 0) + 1;
    const indents = text.split("\n").slice(0, -1).map((row, index) => Math.max(0, (lines[line + index] ?? "").lastIndexOf(row.trimStart()) - row.search(/\S|$/)));
    return { text, line, indents };
  });
  const images = tokens.flatMap(({ children }) => children ?? []).filter(({ type }) => type === "image");
  return { frontMatter, fences, images, html: () => parser.renderer.render(tokens, parser.options, {}) };
}

/** @param {Token} token */
function isFigure({ type, info }) {
  return type === "fence" && info === "logarium";
}

/**
 * Tokens in which every figure is a plain `logarium` fence, however it was written.
 * @param {Parser} parser
 * @param {string} source
 * @param {number} offset The number of lines before it in the file.
 * @returns {Token[]}
 */
function readMarkdown(parser, source, offset) {
  return parser.parse(source, {}).flatMap((token) => {
    const { type, info, content } = token;
    const start = offset + (token.map?.[0] ?? 0);
    const html = type === "html_block" && FIGURE_HTML.exec(content);
    if (html) return codeBlock(parser, "logarium", html[2].replace(/&#?\w+;/g, parser.utils.unescapeAll), start + lineCount(html[1]));
    if (type !== "fence") return token;
    if (FIGURE_INFO.test(info)) return codeBlock(parser, "logarium", content, start + 1);

    const [, name, argument] = DIRECTIVE.exec(info) ?? [];
    if (!name || OPAQUE_DIRECTIVES.includes(name)) return token;
    const body = content.replace(DIRECTIVE_OPTIONS, "");
    const first = start + 1 + lineCount(content) - lineCount(body);
    if (CODE_DIRECTIVES.includes(name)) return codeBlock(parser, argument, body, first);
    const inner = (name === "eval-rst" ? readRst : readMarkdown)(parser, body, first);
    return inner.some(isFigure) ? inner : token;
  });
}

/**
 * The same for reStructuredText, whose other text is shown as it is written.
 * @param {Parser} parser
 * @param {string} source
 * @param {number} offset
 */
function readRst(parser, source, offset) {
  const lines = source.split("\n");
  const figures = rstFigures(lines);
  const textBefore = (/** @type {number} */ index) => {
    const start = figures[index - 1]?.end ?? 0;
    return codeBlock(parser, "rst", lines.slice(start, figures[index]?.start).join("\n"), offset + start);
  };
  const tokens = figures.flatMap(({ text, first }, index) => [textBefore(index), codeBlock(parser, "logarium", text, offset + first)]);
  return [...tokens, textBefore(figures.length)].filter((token) => isFigure(token) || token.content.trim());
}

/**
 * @param {Parser} parser
 * @param {string} info
 * @param {string} content
 * @param {number} first The line of the file on which the content begins, from 0.
 * @returns {Token}
 */
function codeBlock(parser, info, content, first) {
  return Object.assign(parser.parse("```", {})[0], { info, content, map: [first - 1, first + lineCount(content)] });
}

/** @param {string} text */
function lineCount(text) {
  return text.split("\n").length - 1;
}
