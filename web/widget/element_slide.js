// Keeps the figures on a slide of reveal.js within the room that the rest of the slide leaves.
// @ts-check

/** A figure keeps this height even if its slide overflows. */
const HEIGHT_MIN = 240;

/**
 * Fits a widget's slide whenever it is shown, or its content changes size.
 * @param {HTMLElement} widget
 * @returns {() => void} Stops watching.
 */
export function watchSlide(widget) {
  const slide = widget.closest(".reveal .slides section");
  if (!(slide instanceof HTMLElement)) return () => {};
  // Resizing within the observer's callback would be reported as an error.
  const observer = new ResizeObserver(() => requestAnimationFrame(() => fit(slide)));
  for (const element of [slide, widget, ...slide.children]) observer.observe(element);
  return () => observer.disconnect();
}

/**
 * Gives all figures of a slide the greatest limit at which it does not overflow, whether they are in rows or columns.
 * @param {HTMLElement} slide
 */
function fit(slide) {
  const height = parseFloat(getComputedStyle(slide).getPropertyValue("--slide-height")) || slide.closest(".slides")?.clientHeight;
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
