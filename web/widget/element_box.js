// The height of a widget, which is known from its attributes and reserved before anything loads.
// @ts-check
import { hasFigure, inlineLesson } from "./element_lesson.js";
import { sandboxView } from "./element_ready.js";
import { adoptRules } from "../sheets.js";

// A picture of 400 px and the border; with the time bar; with a row of controls; with a lesson's step.
// A sandbox has a picture of 480 px and the time bar. The overview needs 628 px to show its groups in a narrow column.
const HEIGHTS = { picture: 402, timeBar: 452, controls: 520, step: 680, sandbox: 532, overview: 680 };
const HEIGHT_MIN = 200;
const HEIGHT_MAX = 4000;

// With `fill`, a container that has no height of its own gets the default one.
// A transform takes no room, so a scaled box has an empty row and column beside it, into which it grows.
// Containment keeps a picture that has not been redrawn yet from counting as the overflow of a slide.
const RULES = `
  :host { display: block; }
  :host([data-fence]) { margin-block: min(1em, 20px); }
  :host([hidden]) { display: none; }
  :host([height="fill"]) { block-size: 100%; }
  .widget-frame { display: contents; }
  :host(:not([data-presenting])) [data-scaled] {
    --box-scale: var(--scale);
    --large-text: 1;
    display: grid;
    contain: layout;
    grid-template: minmax(0, 1fr) var(--scale-growth) / minmax(0, 1fr) var(--scale-growth);
    > .widget-box { scale: var(--scale); transform-origin: 0 0; container: logarium-widget stacked / inline-size; }
    &:dir(rtl) > .widget-box { transform-origin: 100% 0; }
  }
  :host([height="fill"]) .widget-frame { block-size: 100%; }
  .widget-box[data-slide] { --room-height: calc(var(--slide-room) / var(--scale)); }
  .widget-box { position: relative; display: flex; flex-direction: column; min-block-size: var(--widget-height); }
  .widget-box > slot:not([hidden]) { display: block; }
  :host([height]:not([height="fill"])) .widget-box:has(> slot[hidden]) { block-size: var(--widget-height); }
  :host([height="fill"]) .widget-box { block-size: 100%; min-block-size: 0; contain: size; contain-intrinsic-block-size: var(--widget-height); }
  .widget-box.failed, :host(:not([height])) .widget-box:has(.widget-figure) { min-block-size: 0; }
  @media print { .widget-box { min-block-size: 0; break-inside: avoid; } }
`;

/**
 * The `height` property.
 * @param {HTMLElement} element
 */
export function readHeight(element) {
  const text = element.getAttribute("height");
  return text === null || text === "fill" ? text : Number(text.replace(/px$/, ""));
}

/**
 * Gives the box inside a widget its height. Returns a message if the `height` attribute is invalid.
 * @param {HTMLElement} element
 * @param {HTMLElement} box
 */
export function reserve(element, box) {
  if (element.shadowRoot) adoptRules(element.shadowRoot, RULES);
  const height = readHeight(element);
  const isPixels = typeof height === "number" && height >= HEIGHT_MIN && height <= HEIGHT_MAX;
  box.style.setProperty("--widget-height", isPixels ? `calc(${height}px / var(--box-scale, 1))` : `var(--room-height, ${defaultHeight(element)}px)`);
  if (isPixels || height === "fill" || !element.getAttribute("height")) return null;
  return `height="${element.getAttribute("height")}" is neither "fill" nor a number of pixels from ${HEIGHT_MIN} to ${HEIGHT_MAX}.`;
}

/** @param {HTMLElement} element */
export function defaultHeight(element) {
  /** @param {string} name */
  const text = (name) => element.getAttribute(name)?.trim();
  const listsSteps = text("panels")?.split(/[\s,]+/).includes("steps") ?? true;
  if (hasFigure(element)) return HEIGHTS.picture;
  if (text("practice")) return HEIGHTS.step;
  if (sandboxView(element) === "overview") return HEIGHTS.overview;
  if (sandboxView(element)) return HEIGHTS.sandbox;
  // Whether a link or a file holds a lesson is not known before it is read.
  const inline = inlineLesson(element);
  const hasLesson = text("lesson") || text("link") || text("src") || /^\s*"?title"?\s*[=:]/m.test(inline ?? "");
  if (hasLesson && text("steps") !== "none" && listsSteps) return HEIGHTS.step;
  if (!hasLesson && !text("scenario") && inline === null) return HEIGHTS.picture;
  return text("controls") || text("lock") ? HEIGHTS.controls : HEIGHTS.timeBar;
}
