// `theme="auto"`: the widget inherits a page's one color scheme. If the page declares none or both, its background decides.
// @ts-check

/**
 * Keeps the color scheme of `box` in line with the background around `element`. Returns a function that stops that.
 * @param {HTMLElement} element
 * @param {HTMLElement} box
 */
export function followScheme(element, box) {
  const update = () => {
    const { colorScheme } = getComputedStyle(element);
    const isDecided = colorScheme.includes("light") !== colorScheme.includes("dark");
    const isDeclared = colorScheme !== "normal" || element.ownerDocument.querySelector("meta[name=color-scheme]");
    // On a page with neither a scheme nor a background, the widget follows the system.
    box.style.colorScheme = isDecided ? "" : (backgroundScheme(element) ?? (isDeclared ? "" : "light dark"));
  };
  // A page's dark-mode switch sets a class or an attribute on one of the ancestors.
  const observer = new MutationObserver(update);
  for (const ancestor of ancestors(element)) observer.observe(ancestor, { attributes: true });
  observer.observe(element, { attributeFilter: ["theme"] });
  const listening = new AbortController();
  const options = { signal: listening.signal };
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", update, options);
  element.addEventListener("logarium-ready", update, options);
  element.ownerDocument.addEventListener("transitionend", ({ target }) => /** @type {Node} */ (target).contains(element) && update(), options);
  update();
  return () => {
    observer.disconnect();
    listening.abort();
  };
}

/** @param {Element} element */
function* ancestors(element) {
  // `instanceof` would miss the nodes of another window's document.
  for (let node = element.parentNode; node; node = node.nodeType === Node.DOCUMENT_FRAGMENT_NODE ? /** @type {ShadowRoot} */ (node).host : node.parentNode) {
    if (node.nodeType === Node.ELEMENT_NODE) yield /** @type {Element} */ (node);
  }
}

/**
 * By the nearest opaque background.
 * @param {Element} element
 */
function backgroundScheme(element) {
  for (const ancestor of ancestors(element)) {
    const [red, green, blue, alpha = 1] = channels(getComputedStyle(ancestor).backgroundColor);
    if (alpha >= 0.5) return 0.3 * red + 0.6 * green + 0.1 * blue < 128 ? "dark" : "light";
  }
  return null;
}

/**
 * The numbers of a computed color, as in `rgba()`. A canvas reads any color space, but is slow to create.
 * @param {string} color
 */
function channels(color) {
  if (color.startsWith("rgb")) return color.slice(color.indexOf("(") + 1, -1).split(",").map(Number);
  const canvas = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
  if (!canvas) return [0, 0, 0, 0];
  canvas.fillStyle = color;
  canvas.fillRect(0, 0, 1, 1);
  const [red, green, blue, alpha] = canvas.getImageData(0, 0, 1, 1).data;
  return [red, green, blue, alpha / 255];
}
