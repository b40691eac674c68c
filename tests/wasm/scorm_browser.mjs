// A stand-in for one browser, in which a package's reporter runs without a page.
// @ts-check
import { Platform } from "../../web/article/platform.js";
import { Progress } from "../../web/article/progress.js";
import { Reporter } from "../../web/article/reporter.js";

/** @typedef {import("../../web/article/attempt.js").Copy} Copy */

/** Every reading is later than the one before. */
export const clock = { time: 0, now: () => (clock.time += 1) };

export class TestBrowser {
  /** @type {Map<string, string>} */
  localStorage = new Map();
  /** @type {Map<string, Copy>} */
  #copies = new Map();
  /** @type {{ onCopy: (copy: Copy) => void }[]} */
  #tabs = [];
  #hasStorage;

  constructor({ hasStorage = true } = {}) {
    this.#hasStorage = hasStorage;
  }

  /**
   * Opens an article below a platform's window.
   * @param {any} window
   * @param {{ contents: string[], address?: string, openedAt?: number, lesson?: string }} article
   */
  async open(window, { contents, address = "/sco", openedAt = clock.now(), lesson = "" }) {
    const progress = new Progress(contents);
    for (const result of progress.results) result.lesson = lesson;
    /** @type {any} */
    const browser = { copies: this.#newTab(), localStorage: () => this.#storage(), address, openedAt, now: clock.now };
    const reporter = new Reporter(new Platform(window), progress, browser, () => {});
    await reporter.sync();
    return { progress, reporter };
  }

  #storage() {
    if (!this.#hasStorage) throw new Error("The browser refuses storage.");
    const items = this.localStorage;
    return { getItem: (/** @type {string} */ key) => items.get(key) ?? null, removeItem: (/** @type {string} */ key) => items.delete(key) };
  }

  /** Returns what `BrowserCopies` is to a page. */
  #newTab() {
    const keep = (/** @type {Copy} */ copy) => this.#hasStorage && this.#copies.set(copy.id, structuredClone(copy));
    const tab = {
      isKept: this.#hasStorage,
      /** @type {(copy: Copy) => void} */
      onCopy: () => {},
      claim: async (/** @type {(copies: Copy[]) => { copy: Copy, replacedId?: string }} */ choose) => {
        const choice = choose([...this.#copies.values()].reverse());
        this.#copies.delete(choice.replacedId ?? "");
        keep(choice.copy);
        return choice;
      },
      write: async (/** @type {Copy} */ copy) => {
        keep(copy);
        for (const other of this.#tabs) if (other !== tab) other.onCopy(structuredClone(copy));
      },
    };
    this.#tabs.push(tab);
    return tab;
  }
}
