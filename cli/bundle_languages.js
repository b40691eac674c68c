// Collects the catalogs that the widgets of a bundle use.
// @ts-check
import { resolve } from "node:path";

import { decodeCatalog } from "../web/decoding.js";
import { Failure, explain } from "./errors.js";
import { decodeInput, readInput } from "./files.js";
import { figureLanguage, loadLanguage, wanted } from "./languages.js";

/** @typedef {import("./languages.js").Choice} Choice */

/** A translator's comment. Flags and obsolete entries stay, because they decide which translations are used. */
const COMMENT = /^[ \t]*#(?![,~]).*\n?/gm;

/** The languages of one bundle. */
export class BundleLanguages {
  /** @type {Choice} */
  page;
  /** The text of the page in each widget's language. @type {import("../web/article/page_text.js").PageText[]} */
  #texts = [];
  /** The teacher's catalogs that are used, by their paths on disk. @type {Map<string, { address: string, text: string }>} */
  #own = new Map();

  /** @param {Choice} page */
  constructor(page) {
    this.page = page;
  }

  /**
   * Adds a widget. Returns the address inside the bundle of the catalog that the widget names, if it needs one.
   * @param {Choice} own Its attributes.
   * @param {string} [figure]
   */
  async add(own, figure = "") {
    const choice = wanted(own, figureLanguage(figure)?.tag, this.page);
    const text = await pageText(choice);
    this.#texts.push(text);
    if (choice.messages === undefined || text.language === "en") return undefined;
    const path = resolve(choice.messages);
    const catalog = this.#own.get(path) ?? { address: `languages/own/${this.#own.size + 1}.po`, text: await publishedCatalog(path) };
    this.#own.set(path, catalog);
    return own.messages === undefined ? undefined : catalog.address;
  }

  /**
   * The page's own text is in the page's language, or else in that of the first widget.
   * @returns {Promise<import("../web/article/page.js").Languages>}
   */
  async finish() {
    const { language, messages } = this.page;
    const text = language ? await pageText(this.page) : this.#texts[0];
    return {
      text,
      used: this.#texts.map(({ language }) => language),
      page: { language, messages: messages && this.#own.get(resolve(messages))?.address },
      catalogs: Object.fromEntries([...this.#own.values()].map(({ address, text }) => [address, text])),
    };
  }
}

/** @param {Choice} choice */
async function pageText(choice) {
  try {
    return (await loadLanguage(choice)).text;
  } catch (error) {
    throw new Failure(explain(error));
  }
}

/** @param {string} path */
async function publishedCatalog(path) {
  return decodeInput(path, await readInput(path), decodeCatalog).replace(/\r\n?/g, "\n").replace(COMMENT, "");
}
