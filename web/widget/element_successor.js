// A widget of the current build inside one whose own build has left the server; see updates.js.
//
// The two builds share no code. They meet only at the element's public interface, which releases keep.
// @ts-check
import { INLINE_SCRIPT } from "./element_lesson.js";

const PARTS = "stage, controls, time, strip, log, panels, steps, caption";

/** Has the methods of the wasm module's `WidgetHandle`, and takes its place. */
export class Successor {
  #outer;
  #inner;
  #attributes;
  /** @type {AbortController | undefined} */
  #mounted;

  /**
   * @param {HTMLElement} outer
   * @param {string} tag The name under which the current build has defined its element.
   * @param {string[]} attributes The widget's own.
   */
  constructor(outer, tag, attributes) {
    this.#outer = outer;
    this.#attributes = attributes;
    this.#inner = /** @type {import("../logarium.js").LogariumWidget} */ (document.createElement(tag));
    this.#inner.setAttribute("exportparts", PARTS);
  }

  /**
   * Shows the inner widget. Its events bubble to the page by themselves.
   * @param {HTMLElement} place It goes before this.
   * @param {() => void} ready May be called more than once.
   * @param {(error: unknown) => void} failed The inner widget has already reported the error.
   */
  mount(place, ready, failed) {
    const { signal } = (this.#mounted = new AbortController());
    this.set_attributes();
    this.#inner.replaceChildren(...[...this.#outer.querySelectorAll(`:scope > ${INLINE_SCRIPT}`)].map((script) => script.cloneNode(true)));
    place.before(this.#inner);
    // The event must find the outer widget ready. A widget that was only moved sends none.
    this.#inner.addEventListener("logarium-ready", ready, { signal });
    this.#inner.ready.then(() => signal.aborted || ready(), (error) => signal.aborted || failed(error));
    return this;
  }

  set_attributes() {
    for (const name of this.#attributes) {
      const value = this.#outer.getAttribute(name);
      if (value === null) this.#inner.removeAttribute(name);
      else this.#inner.setAttribute(name, value);
    }
  }

  play = () => this.#inner.play();
  pause = () => this.#inner.pause();
  seek = (/** @type {number} */ seconds) => this.#inner.seek(seconds);
  turn = (/** @type {boolean} */ forward) => (forward ? this.#inner.next() : this.#inner.previous());
  reset = () => this.#inner.reset();
  step = () => this.#inner.step();
  step_back = () => this.#inner.stepBack();
  act = (/** @type {string} */ json) => this.#inner.act(JSON.parse(json));
  snapshot = () => this.#inner.snapshot();

  link() {
    try {
      return this.#inner.link();
    } catch {
      // `view="keys"` by itself has no link.
      return null;
    }
  }

  free() {
    this.#mounted?.abort();
    this.#inner.remove();
  }
}
