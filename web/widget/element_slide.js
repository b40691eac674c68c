// Keeps the figures on a slide of reveal.js within the room that the rest of the slide leaves.
// @ts-check

/** A figure keeps this height even if its slide overflows. */
const HEIGHT_MIN = 240;
/** On a slide of this height, a label of 12 px takes 2.5% of the height. */
export const READABLE_HEIGHT = 480;
/** A deck's margin shrinks its slides. Text makes up for that, but not for the empty space around a slide of another shape. */
const MARGIN_SCALE_MAX = 1.1;

/** @param {HTMLElement} widget */
export function slideOf(widget) {
  const slide = widget.closest(".reveal .slides section");
  return slide instanceof HTMLElement ? slide : null;
}

/**
 * How much a widget on this slide must be magnified to be readable.
 * @param {HTMLElement} slide
 */
export function slideScale(slide) {
  const height = heightOf(slide);
  const deckScale = parseFloat(getComputedStyle(slide).getPropertyValue("--slide-scale")) || 1;
  const deckHeight = (slide.closest(".reveal")?.clientHeight ?? 0) / deckScale;
  return Math.min(Math.max(height, deckHeight), height * MARGIN_SCALE_MAX) / READABLE_HEIGHT;
}

/**
 * The height that a slide may fill, before the deck scales it.
 * @param {HTMLElement} slide
 */
function heightOf(slide) {
  // It may also be a percentage of the window.
  const configured = getComputedStyle(slide).getPropertyValue("--slide-height");
  return configured.endsWith("px") ? parseFloat(configured) : (slide.closest(".slides")?.clientHeight ?? 0);
}

/**
 * Fits a widget's slide whenever it is shown, or its content changes size.
 * @param {HTMLElement} widget
 * @returns {() => void} Stops watching.
 */
export function watchSlide(widget) {
  const slide = slideOf(widget);
  if (!slide) return () => {};
  // Resizing within the observer's callback would be reported as an error.
  const observer = new ResizeObserver(() => requestAnimationFrame(() => fit(slide)));
  for (const element of [slide.closest(".slides") ?? slide, slide, widget, ...slide.children]) observer.observe(element);
  return () => observer.disconnect();
}

/**
 * Gives all figures of a slide the greatest limit at which it does not overflow, whether they are in rows or columns.
 * @param {HTMLElement} slide
 */
function fit(slide) {
  const height = heightOf(slide);
  if (!height || slide.offsetHeight === 0) return;
  /** @param {number} room */
  const fitsWith = (room) => {
    slide.style.setProperty("--slide-room", `${room}px`);
    return slide.scrollHeight <= height;
  };
  let [low, high] = [HEIGHT_MIN, Math.ceil(height)];
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    [low, high] = fitsWith(middle) ? [middle, high] : [low, middle];
  }
  fitsWith(low);
  // This makes the deck center the slide again, at its new height.
  dispatchEvent(new Event("resize"));
}
