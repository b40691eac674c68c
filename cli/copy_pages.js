// Finds the widgets and figures in a teacher's pages, for `copy --for` and `check`.
// @ts-check
import { existsSync } from "node:fs";
import { basename, extname, join, resolve } from "node:path";

import { unpackWidget } from "../web/reader_link.js";
import { isArticle, readArticle } from "./article.js";
import { textOf } from "./bundle_article.js";
import { isRemote, localPath } from "./bundle_files.js";
import { codeText, figureCode } from "./code_blocks.js";
import { Failure } from "./errors.js";
import { decodeInput, readInput, searchable } from "./files.js";
import { loadParse5 } from "./libraries.js";
import { isMarkup } from "./page_files.js";
import { firstLineIn, lineOfText } from "./page_lines.js";

/**
 * @typedef {import("parse5").DefaultTreeAdapterTypes.Element} Element
 * @typedef {import("parse5").DefaultTreeAdapterTypes.Node} Node
 * @typedef {Partial<Record<string, string>>} Attributes
 */

/**
 * A widget, a frame or a fence. The content of its own file or inner script is in `figure` or `lesson-text`.
 * @typedef {object} Widget
 * @property {string} page
 * @property {Attributes} attributes
 * @property {string} [base] The file that its addresses are relative to, unless that file is on a server.
 * @property {string} [source] The file that `src` names.
 * @property {number} [line] The line of the page on which the widget's own text starts.
 * @property {number} [tagLine] The line of its tag or address.
 */

/** The attributes that decide which files a widget loads. */
const DECIDING = "figure|language|lesson|lesson-?text|link|messages|panels|practice|scenario|src|topic|view";
const IS_DECIDING = new RegExp(`^(${DECIDING})$`);
/** An attribute that a framework computes, such as `:lesson`, `[attr.view]` or `{...props}`. */
const BOUND_NAME = new RegExp(`[{$]|^v-bind$|[:.[](${DECIDING})\\]?$`);
/** The syntax of a template, or of a program that builds the tag from strings. */
const PLACEHOLDER = /[{$"\\]|<[%?]|%s|\s\+\s/;
/** Figures and lessons may contain braces, so only their start can show that a template supplies the text. */
const PLACEHOLDER_FOR_TEXT = /^\s*(\{(?!\s*["/])|\$|<[%?])/;
const ATTRIBUTE_OF_SCRIPT = new Map([["text/logarium", "figure"], ["application/toml", "lesson-text"]]);
/** Blocks that `readArticle` shows as code, although a site generator may publish the HTML in them. */
const RAW_BLOCK_CLASS = /^language-(\{|rst$)/;
const WIDGET_TAG = /<logarium-widget\s/;
/** It starts at the file's name, because a search for the folder would take quadratic time in a long word. */
const FRAME_ADDRESS = /(?<![\w.-])frame\.html(\?[^\s"`<>]*)?/g;
const BEFORE_ADDRESS = /[\s"'`<>(=]/;
/** How many characters before `frame.html` are searched for the start of its address. */
const FOLDER_LENGTH_MAX = 2000;
/** A script imports the API, creates a widget, or changes what a widget shows. */
const SCRIPTED = [
  /(from|import\s*\()\s*["'`][^"'`]*(logarium|partitioner)(\.js)?["'`]/,
  /<logarium-widget|createElement\(\s*["'`]logarium-widget/,
  /\.(figure|lesson|lessonText|panels|practice|scenario|view)\s*=[^=]/,
  /\.(logarium|toml)["'`]/,
  /setAttribute\(\s*["'`](figure|language|lesson|lesson-text|link|messages|panels|practice|scenario|view)["'`]/,
];
/** Many scripts do this to other elements, so it counts only in a script that mentions a widget. */
const MAYBE_SCRIPTED = /setAttribute\(\s*(["'`]src|\w)|Object\.assign|\.(language|link|messages|src|topic)\s*=[^=]/;

/** What a set of pages uses. */
export class PageReader {
  /** @type {Widget[]} */
  widgets = [];
  /** @type {Attributes[]} The `language` and `messages` of each tag that loads Logarium. */
  scriptTags = [];
  /** @type {{ page: string, path: string }[]} The links and frames that lead into the copy, with their paths in it. */
  links = [];
  /** @type {Set<string>} A sentence for each place whose needs are unknown. */
  doubts = new Set();
  /** @type {{ message: string, line?: number, isMissing?: boolean }[]} The widgets whose text cannot be read. */
  unread = [];
  hasFrames = false;

  #folder;
  #files;
  /** @type {Set<string>} */
  #visited = new Set();
  /** @type {Set<string>} */
  #searchedScripts = new Set();

  /**
   * @param {string | null} folder The folder of the copy, if it is known.
   * @param {string[]} files The pages, and any lesson or figure files.
   */
  constructor(folder, files) {
    this.#folder = folder;
    this.#files = files;
  }

  /** @param {string} file */
  hasRead(file) {
    return this.#visited.has(resolve(file));
  }

  async readAll() {
    for (const file of this.#files) await this.readFile(file);
  }

  /**
   * @param {string} file
   * @param {Buffer} [bytes]
   */
  async readFile(file, bytes) {
    if (this.hasRead(file)) return;
    this.#visited.add(resolve(file));
    const content = bytes ?? (await readInput(file));
    if (/\.pot?$/i.test(file)) return;
    if (/\.[cm]?[jt]sx?$/i.test(file)) return this.#readScript(file, searchable(content));
    const text = decodeInput(file, content);
    if (/\.ipynb$/i.test(file)) return this.#readNotebook(file, text);
    if (!isMarkup(file, text)) return void this.widgets.push({ page: file, attributes: attributeOfFile(file, text) });
    await this.#readFrames(file, text, true);
    return isArticle(file) ? this.#readMarkdown(file, text) : this.#readHtml(file, text, true);
  }

  /**
   * @param {string} page
   * @param {string} text
   */
  async #readNotebook(page, text) {
    for (const { type, source } of notebookPieces(page, text)) {
      await this.#readFrames(page, source);
      if (type === "markdown") await this.#readMarkdown(page, source);
      else if (type === "html") await this.#readHtml(page, source);
      else await this.#readRawBlock(page, source);
    }
  }

  /**
   * @param {string} page
   * @param {string} text
   */
  async #readMarkdown(page, text) {
    const { html } = await readArticle(page, Buffer.from(text));
    await this.#readHtml(page, html());
  }

  /**
   * @param {string} page
   * @param {string} html
   * @param {boolean} isWholeFile
   */
  async #readHtml(page, html, isWholeFile = false) {
    const root = (await loadParse5()).parseFragment(html, { sourceCodeLocationInfo: isWholeFile });
    await this.#visit(page, root);
  }

  /**
   * @param {string} page
   * @param {Node} node
   */
  async #visit(page, node) {
    // Markdown escapes a tag that is valid only in JSX.
    if ("value" in node && WIDGET_TAG.test(node.value)) this.#doubt(page, "A widget's tag is not plain HTML.");
    if ("tagName" in node && !(await this.#readElement(page, node))) return;
    const parent = "content" in node ? node.content : node;
    for (const child of "childNodes" in parent ? parent.childNodes : []) await this.#visit(page, child);
  }

  /**
   * Returns whether the element's children still have to be read.
   * @param {string} page
   * @param {Element} element
   */
  async #readElement(page, element) {
    const { tagName } = element;
    const attributes = attributesOf(element);
    const isCode = ["pre", "code"].includes(tagName);
    const code = figureCode(element);
    if (code) this.widgets.push({ page, base: page, attributes: { figure: codeText(code) }, line: firstLineIn(code) });
    else if (isCode && RAW_BLOCK_CLASS.test(attributes.class ?? "")) await this.#readRawBlock(page, textOf(element));
    else if (tagName === "script") await this.#readScriptTag(page, attributes, textOf(element));
    else if (attributes["data-markdown"] !== undefined) await this.#readSlides(page, attributes["data-markdown"], textOf(element));
    else {
      if (tagName === "logarium-widget") {
        const lines = { line: lineOfText(element), tagLine: element.sourceCodeLocation?.startLine };
        await this.#addWidget({ page, base: page, attributes: { ...innerText(element), ...attributes }, ...lines });
      }
      if (["a", "iframe"].includes(tagName)) this.#addLink(page, attributes.href ?? attributes.src ?? "");
      if (attributes.srcdoc) await this.#readHtml(page, attributes.srcdoc);
      for (const [name, handler = ""] of Object.entries(attributes)) if (name.startsWith("on")) this.#readScript(page, handler);
      return tagName !== "code";
    }
    return false;
  }

  /**
   * Each tag is parsed by itself, because the text around it is not HTML.
   * @param {string} page
   * @param {string} text
   */
  async #readRawBlock(page, text) {
    for (const [html] of text.matchAll(/<(logarium-widget|script|iframe)\b.*?(<\/\1>|$)/gs)) await this.#readHtml(page, html);
  }

  /**
   * Reads the Markdown slides of reveal.js, which are inside an element or in a file.
   * @param {string} page
   * @param {string} address
   * @param {string} text
   */
  async #readSlides(page, address, text) {
    if (!address) return this.#readMarkdown(page, text.replace(/^[ \t]+/gm, ""));
    const file = this.#find(page, address);
    return file ? this.readFile(file) : this.#skip(page, { message: `The slides in "${withoutQuery(address)}" were not found.` });
  }

  /**
   * @param {string} page
   * @param {Attributes} attributes
   * @param {string} code
   */
  async #readScriptTag(page, attributes, code) {
    const { src, type = "" } = attributes;
    if (ATTRIBUTE_OF_SCRIPT.has(type)) return;
    // A template may put quotes inside the address, which then continues in other attributes.
    const isOurs = /logarium\.js/.test(src ? Object.entries(attributes).join() : code);
    const choice = languageOfScript(attributes);
    if (isOurs || choice.language || choice.messages) this.scriptTags.push(choice);
    if (!src) return this.#readScript(page, code);
    if (isOurs) return;
    const file = this.#find(page, src);
    // Many pages may load the same large script.
    if (!file || this.#searchedScripts.has(file)) return;
    this.#searchedScripts.add(file);
    const text = searchable(await readInput(file));
    if (/logarium|\blesson\b/i.test(text)) this.#readScript(file, text);
  }

  /**
   * @param {string} page
   * @param {string} code
   */
  #readScript(page, code) {
    const isScripted = SCRIPTED.some((pattern) => pattern.test(code)) || (/widget/i.test(code) && MAYBE_SCRIPTED.test(code));
    if (isScripted) this.#doubt(page, "A script may use the API or change a widget.");
  }

  /**
   * Finds the addresses of `frame.html` in any text, such as the Python code of a notebook.
   * @param {string} page
   * @param {string} text
   * @param {boolean} isWholeFile
   */
  async #readFrames(page, text, isWholeFile = false) {
    let line = 1;
    let counted = 0;
    for (const match of text.matchAll(FRAME_ADDRESS)) {
      const [, query = ""] = match;
      const start = startOfAddress(text, match.index);
      const address = `${text.slice(start, match.index)}frame.html`;
      if (!query && !this.#pathInCopy(address)) continue;
      line += text.slice(counted, match.index).split("\n").length - 1;
      counted = match.index;
      this.hasFrames = true;
      // The address ends at the quote or bracket that matches the one before it.
      const closer = { "'": "'", "(": ")" }[text[start - 1]];
      const parameters = new URLSearchParams((closer ? query.split(closer)[0] : query).replace(/&(amp|#0*38);/g, "&"));
      const { read, ...plain } = Object.fromEntries([...parameters].map(([name, value]) => [name.toLowerCase(), value]));
      const packed = read === undefined ? { attributes: [] } : await unpackWidget(read).catch(() => null);
      if (!packed) {
        this.#skip(page, { message: "The address of a frame is incomplete, or from a newer Logarium.", line: isWholeFile ? line : undefined });
        continue;
      }
      const attributes = { ...Object.fromEntries(packed.attributes), ...plain };
      const written = isRelative(address) ? localPath(page, address) : undefined;
      const base = this.#folder ? join(this.#folder, "frame.html") : written;
      await this.#addWidget({ page, attributes, base, tagLine: isWholeFile ? line : undefined });
    }
  }

  /**
   * @param {string} page
   * @param {string} address
   */
  #addLink(page, address) {
    const path = this.#pathInCopy(withoutQuery(address));
    if (path && path !== "frame.html") this.links.push({ page, path });
  }

  /**
   * The path inside the copy that an address leads to, judging by the name of the copy's folder.
   * @param {string} address
   */
  #pathInCopy(address) {
    if (!this.#folder) return null;
    const segments = address.split("/");
    const index = segments.lastIndexOf(encodeURIComponent(basename(this.#folder)));
    return index < 0 ? null : segments.slice(index + 1).join("/") || "index.html";
  }

  /** @param {Widget} widget */
  async #addWidget(widget) {
    const { page, attributes, base, tagLine: line } = widget;
    const computed = Object.entries(attributes).find(([name, value = ""]) => isComputed(name, value));
    if (computed) return this.#skip(page, { message: `A template or a script computes the attribute "${computed[0]}" of a widget.`, line });
    const address = attributes.src?.trim();
    if (!address) return void this.widgets.push(widget);
    const file = base && this.#find(base, address);
    if (!file) {
      const message = `The file "${withoutQuery(address)}" of a widget was not found.`;
      return this.#skip(page, { message, line, isMissing: base === page && isRelative(address) }, " Add a local copy of it to --for.");
    }
    const content = attributeOfFile(file, decodeInput(file, await readInput(file)));
    this.widgets.push({ ...widget, source: file, attributes: { ...attributes, ...content } });
  }

  /**
   * The local file that an address stands for: one relative to the page, or else a listed file of that name.
   * @param {string} page
   * @param {string} address
   */
  #find(page, address) {
    const path = withoutQuery(address).trim().replaceAll("\\", "/");
    // MkDocs and Hugo publish `keys.md` as `keys/index.html`.
    const bases = isRelative(path) ? [page, join(page.slice(0, page.length - extname(page).length), "index.html")] : [];
    const nearby = bases.map((base) => localPath(base, path)).find((file) => existsSync(file));
    return nearby ?? this.#files.find((file) => encodeURI(basename(file)) === basename(path) || basename(file) === basename(path));
  }

  /**
   * @param {string} page
   * @param {string} sentence
   */
  #doubt(page, sentence) {
    this.doubts.add(`${page}: warning: ${sentence}`);
  }

  /**
   * @param {string} page
   * @param {PageReader["unread"][number]} reason
   * @param {string} advice For `copy --for`.
   */
  #skip(page, reason, advice = "") {
    this.unread.push(reason);
    this.#doubt(page, reason.message + advice);
  }
}

/**
 * Returns where the folders start that lead to the file name at `index`.
 * @param {string} text
 * @param {number} index
 */
function startOfAddress(text, index) {
  if (text[index - 1] !== "/") return index;
  let start = index;
  while (start > Math.max(0, index - FOLDER_LENGTH_MAX) && !BEFORE_ADDRESS.test(text[start - 1])) start -= 1;
  return start;
}

/** @param {string} address */
const isRelative = (address) => !isRemote(address) && !/^([/\\]|\w:|$)/.test(address);

/**
 * The query is left out of messages, because it may hold an access token.
 * @param {string} address
 */
const withoutQuery = (address) => address.replace(/[?#].*/s, "");

/** @type {(element: Element) => Attributes} */
const attributesOf = (element) => Object.fromEntries(element.attrs.map(({ name, value }) => [name, value]));

/** @type {(file: string, text: string) => Attributes} */
const attributeOfFile = (file, text) => ({ [file.endsWith(".logarium") ? "figure" : "lesson-text"]: text });

/**
 * Follows `web/widget/element_language.js`.
 * @param {Attributes} script
 * @returns {Attributes}
 */
function languageOfScript(script) {
  // Old templates write language="JavaScript" on every script tag.
  const valueOf = (/** @type {string} */ name) => [script[`data-${name}`], script[name]].find((value) => value && !/^javascript/i.test(value));
  return { language: valueOf("language"), messages: valueOf("messages") };
}

/**
 * The figure or lesson in a script inside a widget, as the attribute that means the same.
 * @param {Element} widget
 * @returns {Attributes}
 */
function innerText(widget) {
  const entries = widget.childNodes.flatMap((child) => {
    const name = "tagName" in child && child.tagName === "script" && ATTRIBUTE_OF_SCRIPT.get(attributesOf(child).type ?? "");
    return name ? [[name, textOf(child)]] : [];
  });
  return Object.fromEntries(entries);
}

/**
 * @param {string} name
 * @param {string} value
 */
export function isComputed(name, value) {
  if (!IS_DECIDING.test(name)) return BOUND_NAME.test(name);
  return (/^figure|text$/.test(name) ? PLACEHOLDER_FOR_TEXT : PLACEHOLDER).test(value);
}

/**
 * The cells of a Jupyter notebook, and their stored HTML and Markdown outputs.
 * @param {string} file
 * @param {string} text
 * @returns {{ type: string, source: string }[]}
 */
function notebookPieces(file, text) {
  /** @typedef {string | string[] | undefined} Lines */
  /** @type {(type: string, lines: Lines) => { type: string, source: string }} */
  const piece = (type, lines) => ({ type, source: [lines ?? []].flat().join("") });
  try {
    /** @type {{ cells: { cell_type: string, source: Lines, outputs?: { data?: Record<string, Lines> }[] }[] }} */
    const { cells } = JSON.parse(text);
    return cells.flatMap(({ cell_type: type, source, outputs = [] }) => {
      const shown = outputs.flatMap(({ data = {} }) => [piece("html", data["text/html"]), piece("markdown", data["text/markdown"])]);
      return [piece(type, source), ...shown];
    });
  } catch {
    throw new Failure(`Cannot read ${file}: it is not a Jupyter notebook of format version 4.`);
  }
}
