// Magnifies a widget on a slide or with `text="large"`, so that it can be read from the back of a room.
//
// The widget is laid out smaller and then transformed, because CSS `zoom` breaks pointer coordinates in Safari.
// element_box.js has the rules.
// @ts-check
import { defaultHeight } from "./element_box.js";
import { hasFigure } from "./element_lesson.js";
import { slideOf, slideScale } from "./element_slide.js";

const LARGE_SCALE = 1.5;
/** The least width that every view is laid out for. */
const PICTURE_WIDTH_MIN = 300;
/** Both sides of a widget's border, which it does not have on a slide. */
const BORDER = 2;
/** A widget can give up this much of its default height before its picture becomes too small to draw. */
const HEIGHT_SPARE = 120;
/** On a slide, a step is beside the picture, so this height is enough for any widget. */
const SLIDE_HEIGHT_MIN = 340;

/**
 * Keeps a widget's scale up to date.
 * @param {HTMLElement} widget
 * @param {{ frame: HTMLElement, box: HTMLElement, root: HTMLElement }} parts The root has the `text` option of a figure.
 * @returns {() => void} Stops watching.
 */
export function watchScale(widget, { frame, box, root }) {
  const slide = slideOf(widget);
  const textSize = () => [widget.getAttribute("text")?.trim(), root.dataset.text].find((size) => size === "normal" || size === "large");

  const scaleMax = () => {
    const forWidth = widget.clientWidth / (PICTURE_WIDTH_MIN + (slide ? 0 : BORDER));
    // A figure can be drawn at any height, and a default height grows with the scale.
    const isFigure = hasFigure(widget) || root.querySelector(".widget-figure");
    if (isFigure || !(slide || widget.hasAttribute("height"))) return forWidth;
    const heightMin = Math.min(defaultHeight(widget) - HEIGHT_SPARE, slide ? SLIDE_HEIGHT_MIN : Infinity);
    return Math.min(forWidth, widget.clientHeight / heightMin);
  };
  const rescale = () => {
    // A slide has its own scale. More would leave less room, so that the picture stacks its parts and shrinks.
    const wanted = slide ? slideScale(slide) : LARGE_SCALE;
    // A hidden widget has no size yet.
    const scale = Math.max(1, Math.min(wanted, scaleMax() || wanted));
    frame.style.setProperty("--scale", String(scale));
    frame.style.setProperty("--scale-growth", `${scale - 1}fr`);
  };
  // Resizing within the observer's callback would be reported as an error.
  const sizes = new ResizeObserver(() => requestAnimationFrame(rescale));

  const update = () => {
    const isScaled = slide ? textSize() !== "normal" : textSize() === "large";
    frame.toggleAttribute("data-scaled", isScaled);
    box.toggleAttribute("data-slide", isScaled && slide !== null);
    sizes.disconnect();
    if (!isScaled) return;
    rescale();
    for (const element of [widget, widget.closest(".slides"), widget.closest(".reveal")]) {
      if (element) sizes.observe(element);
    }
  };
  const options = new MutationObserver(update);
  options.observe(widget, { attributeFilter: ["text"] });
  options.observe(root, { attributeFilter: ["data-text"] });
  update();
  return () => {
    sizes.disconnect();
    options.disconnect();
  };
}
