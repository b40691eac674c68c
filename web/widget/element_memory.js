// Keeps a widget's answers over a reload, in session storage, so that each tab has its own.
// @ts-check
import { shortHash } from "../article/hash.js";
import { PAGE_ENTRIES } from "./element_language.js";
import { contentKey } from "./element_ready.js";

/** Changing these attributes keeps the answers. */
const APPEARANCE = ["height", "text", "theme", "language", "messages", ...PAGE_ENTRIES];

/** The widgets of this page, in the order in which they were added. @type {Set<Element>} */
const connected = new Set();
/** The keys whose answers this page has taken up. A widget that a script creates again starts afresh. @type {Set<string>} */
const usedKeys = new Set();

export class Memory {
  #element;
  #answers;
  /** @type {string | null} */
  #key = null;
  /** What only a script has done is not stored, because that script does it again after a reload. */
  #wasTouched = false;

  /**
   * @param {HTMLElement} element
   * @param {() => string | undefined} answers Returns an empty text if there are none, and nothing if they are unknown.
   */
  constructor(element, answers) {
    this.#element = element;
    this.#answers = answers;
  }

  /** Saves whenever the page may be closed or discarded. Returns a function that stops this. */
  watch() {
    const watching = new AbortController();
    const options = { capture: true, signal: watching.signal };
    connected.add(this.#element);
    for (const input of ["pointerdown", "click", "keydown", "input"]) this.#element.addEventListener(input, () => (this.#wasTouched = true), options);
    for (const leaving of ["pagehide", "visibilitychange"]) addEventListener(leaving, () => this.#save(), options);
    // Many frames never have storage, and must not hold up the page around them.
    addEventListener("beforeunload", (event) => this.#save() || window !== top || event.preventDefault(), options);
    return () => {
      connected.delete(this.#element);
      watching.abort();
    };
  }

  /**
   * Starts to remember the content that is being opened, and returns its stored answers.
   * @param {Record<string, string>} attributes They include the text of the widget's own file.
   */
  open(attributes) {
    // In a SCORM package only the platform knows whose attempt this is.
    if (document.documentElement.hasAttribute("data-reports-score")) return null;
    const content = Object.entries(attributes).filter(([name]) => !APPEARANCE.includes(name));
    const equals = [...connected].filter((other) => contentKey(other) === contentKey(this.#element));
    const place = [location.pathname, location.search, framePath(window), equals.indexOf(this.#element)];
    this.#key = `logarium.answers.${shortHash(JSON.stringify(place))}${shortHash(JSON.stringify(content))}`;
    try {
      const stored = usedKeys.has(this.#key) ? null : sessionStorage.getItem(this.#key);
      this.#wasTouched ||= stored !== null;
      return stored;
    } catch {
      // A sandboxed frame has no storage.
      return null;
    }
  }

  /** Notes that the widget has opened or crashed. After a failed download, the next try still gets the answers. */
  markUsed() {
    if (this.#key) usedKeys.add(this.#key);
  }

  /** Saves the content that is being closed. */
  close() {
    this.#save();
    this.#key = null;
  }

  /** Returns false if there are answers that could not be stored. */
  #save() {
    if (!this.#key || !this.#wasTouched) return true;
    const answers = this.#answers();
    if (answers === undefined) return true;
    try {
      if (answers) sessionStorage.setItem(this.#key, answers);
      else sessionStorage.removeItem(this.#key);
      return true;
    } catch {
      return !answers;
    }
  }
}

/**
 * The position of a frame in each of its ancestors. Equal frames on one page share an address and a storage.
 * @param {Window} frame
 * @returns {number[]}
 */
function framePath(frame) {
  const { parent } = frame;
  if (!parent || parent === frame) return [];
  return [...framePath(parent), Array.from({ length: parent.length }, (_, index) => parent[index]).indexOf(frame)];
}
