// A still picture and the first text of a shipped lesson or sandbox, shown in its widget until the simulator has loaded.
// @ts-check
import { posters } from "../build.js";
import { adoptStyles } from "../element_styles.js";
import { loadText, preload } from "../instance.js";
import { colorWords, filesAt, rememberPress } from "../loading/poster.js";
import { isTranslated } from "./element_language.js";
import { sandboxView } from "./element_ready.js";

/**
 * `player::Poster`, as `posters.mjs` writes it.
 * @typedef {object} Data
 * @property {string} title
 * @property {string} question
 * @property {string} heading
 * @property {string} text
 * @property {string[]} configs
 * @property {number} step
 * @property {number} steps
 * @property {string | null} button
 * @property {{ width: number, svg: string }[]} pictures
 * @property {import("../loading/poster.js").Act[]} acts
 */

// With one of these, the widget does not open on the lesson's first frame.
const CHANGES = ["lesson-act", "step", "view", "focus", "client", "compare", "partitions", "seed", "keys", "topic", "t", "until", "panels", "layers"];

export class Poster {
  /** @type {HTMLElement | null} */
  #node = null;
  #key = "";
  /** @type {Promise<Data | void>} */
  #shown = Promise.resolve();
  #element;
  #fallback;

  /**
   * @param {HTMLElement} element
   * @param {HTMLElement} fallback The slot that the poster replaces.
   */
  constructor(element, fallback) {
    this.#element = element;
    this.#fallback = fallback;
  }

  /** Shows the poster for the current attributes, if there is one. It never rejects. */
  show() {
    const element = this.#element;
    /** @param {string} name */
    const text = (name) => element.getAttribute(name)?.trim() ?? "";
    const slug = ["figure", "link", "practice", "src"].some(text) ? "" : text("lesson");
    const sandbox = sandboxView(element);
    const [name, exists] = sandbox ? [`view/${sandbox}`, posters.length > 0] : [slug, posters.includes(slug)];
    const changes = sandbox ? [...CHANGES.filter((other) => other !== "view"), "lock", "controls"] : CHANGES;
    const key = JSON.stringify([name, ...[...changes, "steps", "language", "messages"].map(text)]);
    if (key === this.#key) return this.#shown;
    this.remove();
    this.#key = key;
    const loading = Promise.all(exists ? [loadText(`assets/posters/${name}.json`), adoptStyles(element.shadowRoot, loadText)] : []);
    this.#shown = loading.then(([json]) => {
      if (!json || key !== this.#key || this.#node) return;
      /** @type {Data} */
      const data = JSON.parse(json);
      // Posters are in English, as the course is in every language.
      if (sandbox && isTranslated(element)) return data;
      const namesFirstAct = !sandbox && data.acts[0].id === text("lesson-act");
      const isFirstFrame = !changes.some((name) => text(name) && !(name === "lesson-act" && namesFirstAct));
      // The poster counts the steps of the whole main path.
      if (namesFirstAct) data.steps = 0;
      this.#node = draw(data, (this.#fallback.parentElement ?? element).clientWidth, isFirstFrame, !sandbox && text("steps") !== "none");
      this.#node.lang = "en";
      this.#fallback.before(this.#node);
      this.#fallback.hidden = true;
      return data;
    }, () => {});
    return this.#shown;
  }

  /** Shows the poster, and then requests at once all the files that its lesson waits for. */
  async showAndPreload() {
    const data = await this.show();
    if (data) preload(filesAt(data.acts, this.#element.getAttribute("lesson-act"), this.#element.getAttribute("step")));
  }

  /**
   * Removes the poster. The real button takes over its focus and a click that was made meanwhile.
   * @param {HTMLElement} [root] The widget that has come alive.
   */
  remove(root) {
    const button = this.#node?.querySelector("button");
    const [hadFocus, wasPressed] = [button?.matches(":focus"), button?.hasAttribute("aria-busy")];
    if (this.#node) this.#fallback.hidden = false;
    this.#node?.remove();
    this.#node = null;
    this.#key = "";
    if (!root || !(hadFocus || wasPressed)) return;
    whenRendered(root, (real) => {
      if (hadFocus) real.focus({ preventScroll: true });
      if (wasPressed) real.click();
    });
  }
}

/**
 * @param {HTMLElement} root
 * @param {(button: HTMLElement) => void} use
 */
function whenRendered(root, use) {
  const observer = new MutationObserver(() => look());
  const look = () => {
    const button = root.querySelector(".step-next");
    if (!(button instanceof HTMLElement)) return;
    observer.disconnect();
    requestAnimationFrame(() => use(button));
  };
  observer.observe(root, { childList: true, subtree: true });
  look();
}

/**
 * @param {Data} data
 * @param {number} width
 * @param {boolean} isFirstFrame
 * @param {boolean} hasSteps
 */
function draw(data, width, isFirstFrame, hasSteps) {
  // Scaled down, text would be too small, so this takes the widest picture that fits.
  const picture = data.pictures.findLast((one) => one.width <= width) ?? data.pictures[0];
  const figure = make("div", "poster-figure");
  if (isFirstFrame) figure.innerHTML = picture.svg;
  const status = make("p", "poster-status", "Loading the simulation …");
  const stage = make("div", "widget-stage", figure, status);
  return make("div", "widget widget-poster", make("div", "figure-card widget-body", stage, ...(hasSteps ? [step(data, isFirstFrame, status)] : [])));
}

/**
 * @param {Data} data
 * @param {boolean} isFirstFrame
 * @param {HTMLElement} status
 */
function step(data, isFirstFrame, status) {
  const caption = make("div", "caption");
  caption.innerHTML = isFirstFrame ? data.text : data.question;
  colorWords(caption);
  const text = make("div", "step-text", make("h2", "", isFirstFrame ? data.heading : data.title), caption);
  if (isFirstFrame && data.configs.length > 0) text.append(make("p", "step-configs", ...data.configs.map((config) => make("code", "", config))));
  text.tabIndex = 0;
  if (!isFirstFrame || !data.button) return make("div", "step", text);
  const button = make("button", "button primary step-next", make("span", "", data.button));
  rememberPress(button, status);
  status.setAttribute("role", "status");
  const place = data.steps > 0 ? `Step ${data.step} of ${data.steps}` : `Step ${data.step}`;
  const meter = make("p", "step-meter", make("span", "", data.step > 0 ? place : "Introduction"));
  return make("div", "step", meter, text, make("div", "step-buttons", make("span", "poster-back"), button));
}

/**
 * @param {string} tag
 * @param {string} className
 * @param {(Node | string)[]} children
 */
function make(tag, className, ...children) {
  const element = document.createElement(tag);
  element.className = className;
  element.append(...children);
  return element;
}
