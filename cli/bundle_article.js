// Turns a Markdown file into HTML that refers to no other file.
// @ts-check
import { parse } from "node:path";
import { unescape } from "node:querystring";

import { formerIdAttribute, releasedText } from "../web/article/released_ids.js";
import { readArticle } from "./article.js";
import { fileLanguages } from "./article_languages.js";
import { inlineImage, inlineImageSet, isRemote, localPath } from "./bundle_files.js";
import { BundleLanguages } from "./bundle_languages.js";
import { codeText } from "./code_blocks.js";
import { Failure } from "./errors.js";
import { decodeInput, readInput } from "./files.js";
import { widgetChoice } from "./languages.js";
import { loadParse5 } from "./libraries.js";
import { printable } from "./problems.js";
import { checkForPublishing, publishable, readersCopy } from "./publishable.js";

/**
 * @typedef {import("parse5").DefaultTreeAdapterTypes.Element} Element
 * @typedef {import("parse5").DefaultTreeAdapterTypes.Node} Node
 */

/** The folder of the shipped files that each of a widget's attributes names. */
export const SHIPPED = { lesson: "lessons", scenario: "scenarios", practice: "practice" };
const NOT_OFFLINE = ["audio", "embed", "iframe", "object", "video"];
const LEFT_OUT = ["base", "link", "meta", "script"];
const INLINE_TYPES = ["application/toml", "text/logarium"];
/** HTML ignores the slash, and would put the rest of the article inside the widget. */
const SELF_CLOSED = /(<logarium-widget(?:"[^"]*"|'[^']*'|[^"'<>])*)\/>/g;

/** @type {(element: Element, name: string) => string | undefined} */
const get = (element, name) => element.attrs.find((attribute) => attribute.name === name)?.value;

/** @type {(element: Element, name: string, value: string | null) => void} */
const set = (element, name, value) => {
  element.attrs = [...element.attrs.filter((attribute) => attribute.name !== name), ...(value === null ? [] : [{ name, value }])];
};

/** @type {(node: Node) => Node[]} */
const descendants = (node) => ("childNodes" in node ? node.childNodes.flatMap((child) => [child, ...descendants(child)]) : []);

/** @type {(node: Node) => string} */
export const textOf = (node) => descendants(node).map((child) => ("value" in child ? child.value : "")).join("");

/** @type {(node: Node) => boolean} */
const hasFenceClass = (node) => "attrs" in node && /(^|\s)(language-)?logarium(\s|,|$)/.test(get(node, "class") ?? "");

/** @type {(element: Element) => boolean} */
const isInlineLesson = (element) => element.tagName === "script" && INLINE_TYPES.includes(get(element, "type") ?? "");

/**
 * Prints every problem, and then throws if one is an error.
 * @param {string} file
 * @param {Buffer} bytes
 * @param {string[]} shipped The paths of the site's data files.
 * @param {import("./languages.js").Choice} given The command's options.
 */
export async function offlineArticle(file, bytes, shipped, given) {
  /** @type {Set<string>} */
  const reported = new Set();
  await checkForPublishing(file, bytes, { page: given, reported });
  const { page } = await fileLanguages(file, bytes, given);
  if (page.isUnavailable) throw new Failure(`Cannot bundle ${file}: an offline page cannot load its catalog. Use a relative path, or --messages FILE.`);
  const languages = new BundleLanguages(page);
  const [{ frontMatter, fences, html }, parse5] = await Promise.all([readArticle(file, bytes), loadParse5()]);
  const source = decodeInput(file, bytes).replace(/\r\n?/g, "\n");
  const root = parse5.parseFragment(html().replace(SELF_CLOSED, "$1></logarium-widget>"));
  const inliner = new Inliner({ file, source, shipped, checked: fences.map(({ text }) => text), tree: parse5.defaultTreeAdapter, languages, reported });
  for (const node of descendants(root)) await inliner.visit(node);
  if (inliner.hasErrors) throw new Failure(`Cannot bundle ${file}: it has errors.`);

  const named = (/** @type {string} */ name) => descendants(root).filter(({ nodeName }) => nodeName === name);
  const [heading, written] = [named("h1").map(textOf)[0]?.trim(), frontMatter.title];
  if (written && !heading) {
    const element = parse5.defaultTreeAdapter.createElement("h1", parse5.html.NS.HTML, []);
    parse5.defaultTreeAdapter.insertText(element, written);
    root.childNodes.unshift(element);
  }
  const title = written || heading || parse(file).name;
  const widgets = named("logarium-widget").filter((node) => "tagName" in node);
  const contents = widgets.map(contentOf);
  for (const widget of widgets) addFormerId(widget, inliner.released);
  return { title, language: frontMatter.lang, languages: await languages.finish(), html: parse5.serialize(root), contents };
}

/** @param {Element} widget */
function contentOf(widget) {
  const [script] = widget.childNodes.filter((child) => "tagName" in child).filter(isInlineLesson);
  const attributes = Object.fromEntries(widget.attrs.map(({ name, value }) => [name, value]));
  return script ? { "lesson-text": textOf(script), ...attributes } : attributes;
}

/**
 * @param {Element} widget
 * @param {Map<string, string>} released
 */
function addFormerId(widget, released) {
  const [script] = widget.childNodes.filter((child) => "tagName" in child).filter(isInlineLesson);
  const attributes = Object.fromEntries(widget.attrs.map(({ name, value }) => [name, value]));
  for (const [name, value] of formerIdAttribute(attributes, script ? textOf(script) : "", released)) set(widget, name, value);
}

/** Puts into each element what it refers to. */
class Inliner {
  hasErrors = false;
  /** What earlier releases published instead of each text. @type {Map<string, string>} */
  released = new Map();
  #article;

  /**
   * @param {object} article
   * @param {string} article.file
   * @param {string} article.source
   * @param {string[]} article.shipped
   * @param {string[]} article.checked
   * @param {typeof import("parse5").defaultTreeAdapter} article.tree
   * @param {BundleLanguages} article.languages
   * @param {Set<string>} article.reported The catalogs whose problems have been printed.
   */
  constructor(article) {
    this.#article = article;
  }

  /** @param {Node} node */
  async visit(node) {
    if ("data" in node) return this.#article.tree.detachNode(node);
    if (!("tagName" in node)) return;
    const clue = ["src", "srcset", "href", ...Object.keys(SHIPPED), "messages"].map((name) => get(node, name)).find(Boolean);
    try {
      const warning = await this.#inline(node);
      if (warning) this.#print(clue, `warning: ${warning}`);
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      this.hasErrors = true;
      this.#print(clue, error.message);
    }
  }

  /**
   * @param {Element} element
   * @returns {Promise<string | void>} A warning.
   */
  async #inline(element) {
    const { tagName } = element;
    if (tagName === "logarium-widget") return this.#widget(element);
    if (tagName === "pre" && [element, ...element.childNodes].some(hasFenceClass)) return this.#fence(element);
    if (isInlineLesson(element)) return element.parentNode?.nodeName === "logarium-widget" ? undefined : this.#setText(element, await this.#published(textOf(element)));
    if (["img", "image"].includes(tagName) || element.parentNode?.nodeName === "picture") return this.#image(element);
    if (tagName === "a") return link(element);
    if (/^h[1-6]$/.test(tagName)) return addAnchor(element);
    if (NOT_OFFLINE.includes(tagName)) throw new Failure(`An offline page cannot contain <${tagName}>. Use a link, or <logarium-widget> for a lesson.`);
    if (!LEFT_OUT.includes(tagName)) return;
    this.#article.tree.detachNode(element);
    if (!get(element, "src")?.endsWith("logarium.js")) return `<${tagName}> is left out.`;
  }

  /** @param {Element} element */
  async #image(element) {
    for (const attribute of element.attrs) {
      if (["src", "href"].includes(attribute.name)) attribute.value = await inlineImage(this.#article.file, attribute.value);
      if (attribute.name === "srcset") attribute.value = await inlineImageSet(this.#article.file, attribute.value);
    }
  }

  /** @param {Element} block It becomes the fallback of a widget. */
  async #fence(block) {
    const [{ tree }, text] = [this.#article, await this.#published(codeText(block))];
    const widget = tree.createElement("logarium-widget", block.namespaceURI, [{ name: "figure", value: text }]);
    if (block.parentNode) tree.insertBefore(block.parentNode, widget, block);
    tree.detachNode(block);
    tree.appendChild(widget, block);
    this.#setText(block, text);
    await this.#article.languages.add({}, text);
  }

  /** @param {Element} widget */
  async #widget(widget) {
    for (const [name, folder] of Object.entries(SHIPPED)) {
      const id = get(widget, name)?.trim();
      if (id && !this.#article.shipped.includes(`${folder}/${name === "practice" ? id.toUpperCase() : id}.toml`)) {
        throw new Failure(`There is no built-in ${name} "${id}". Check the id, or set src to your own file.`);
      }
    }
    const { file, languages, reported } = this.#article;
    const { language, messages } = widgetChoice(widget);
    const own = { language, messages: messages && localPath(file, messages) };
    for (const attribute of widget.attrs.filter(({ name, value }) => ["figure", "lesson-text"].includes(name) && value)) {
      attribute.value = await this.#published(attribute.value, own);
    }
    const link = get(widget, "link");
    if (link) set(widget, "link", await readersCopy("link", link));
    const scripts = widget.childNodes.filter((child) => "tagName" in child).filter(isInlineLesson);
    for (const script of scripts) this.#setText(script, await this.#published(textOf(script), own));
    const address = get(widget, "src");
    if (address) {
      const path = localPath(file, address);
      const { attribute, text, released } = await publishable(path, await readInput(path), { own, page: languages.page, reported });
      this.released.set(text, released);
      set(widget, "src", null);
      set(widget, attribute, text);
    }
    const content = get(widget, "figure") || get(widget, "lesson-text") || scripts.map(textOf)[0];
    set(widget, "messages", (await languages.add(own, content)) ?? null);
  }

  /**
   * @param {string} text A figure or a lesson that stands in the article.
   * @param {import("./languages.js").Choice} [own] The language that its widget chooses.
   */
  async #published(text, own) {
    const { file, checked, languages, reported } = this.#article;
    const published = checked.includes(text)
      ? { text: await readersCopy("figure", text), released: releasedText(text, true) }
      : await publishable(`${file} (text in a widget)`, Buffer.from(text), { own, page: languages.page, reported });
    this.released.set(published.text, published.released);
    return published.text;
  }

  /**
   * @param {Element} element
   * @param {string} text
   */
  #setText(element, text) {
    element.childNodes = [];
    this.#article.tree.insertText(element, text);
  }

  /**
   * @param {string | undefined} clue Text by which to find the line.
   * @param {string} message
   */
  #print(clue, message) {
    const { file, source } = this.#article;
    const line = clue ? source.split("\n").findIndex((row) => row.includes(clue) || row.includes(unescape(clue))) + 1 : 0;
    console.error(printable(`${file}${line ? `:${line}` : ""}: ${message}`));
  }
}

/** @param {Element} element */
function link(element) {
  const address = get(element, "href");
  if (!address || address.startsWith("#")) return undefined;
  // Leaving the page would end the learner's session.
  set(element, "target", "_blank");
  return isRemote(address) ? undefined : `The link to ${address} leads to a file that is not in the bundle.`;
}

/** @param {Element} heading */
function addAnchor(heading) {
  const slug = textOf(heading).trim().toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-");
  // The page's own ids start so.
  if (slug && !slug.startsWith("logarium-")) set(heading, "id", get(heading, "id") ?? slug);
}
