// The state behind `widget.ready`: loading, ready or failed.
// @ts-check
import { inlineLesson } from "./element_lesson.js";

// A change to one of these opens something else. A ready widget applies all other changes in place.
const SOURCES = ["figure", "lesson", "scenario", "link", "practice", "src"];
const POSITIONS = ["lesson-act", "step", "topic"];

/**
 * A promise that can start over. While it is pending it stays the same promise, so no caller is left waiting.
 * @template T
 */
export class Readiness {
  /** @type {"pending" | "ready" | "failed"} */
  state = "pending";
  /** @type {(value: T) => void} */
  #resolve = () => {};
  /** @type {(error: unknown) => void} */
  #reject = () => {};
  promise = this.#newPromise();

  /** Makes the promise pending again. */
  restart() {
    if (this.state === "pending") return;
    this.state = "pending";
    this.promise = this.#newPromise();
  }

  /** @param {T} value */
  resolve(value) {
    this.restart();
    this.state = "ready";
    this.#resolve(value);
  }

  /**
   * Of several errors in a row, the first is kept.
   * @param {unknown} error
   */
  reject(error) {
    if (this.state === "failed") return;
    this.restart();
    this.state = "failed";
    this.#reject(error);
  }

  #newPromise() {
    /** @type {Promise<T>} */
    const promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    // The widget reports its errors itself, so a rejection that nobody awaits is not an unhandled one.
    promise.catch(() => {});
    return promise;
  }
}

/**
 * Whether the widget is `view="keys"` by itself, which has no simulation.
 * @param {Element} element
 */
export function isKeysOnly(element) {
  return viewByItself(element) === "keys";
}

/**
 * The view of a widget that shows a run to play with, from the home page or the playground, or else an empty string.
 * @param {Element} element
 */
export function sandboxView(element) {
  const view = viewByItself(element);
  return ["transaction", "group", "overview"].includes(view) ? view : "";
}

/** @param {Element} element */
function viewByItself(element) {
  const hasSource = SOURCES.some((name) => text(element, name)) || inlineLesson(element) !== null;
  return hasSource ? "" : text(element, "view");
}

/**
 * A string that changes whenever the widget has to load again.
 * @param {Element} element
 */
export function contentKey(element) {
  return isKeysOnly(element) ? "keys" : JSON.stringify([sandboxView(element), inlineLesson(element), element.getAttribute("figure"), ...[...SOURCES, ...POSITIONS].map((name) => text(element, name))]);
}

/**
 * @param {Element} element
 * @param {string} name
 */
function text(element, name) {
  return element.getAttribute(name)?.trim() ?? "";
}
