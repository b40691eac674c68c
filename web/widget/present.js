// Shows a widget, the lesson page or the playground on the whole screen, enlarged. present.css has the layout.
// @ts-check
import { READABLE_HEIGHT } from "./element_slide.js";

// The least room that the content is laid out in. At 1280 x 720, a label of 12 px becomes 18 px.
const [WIDTH, HEIGHT] = [640, READABLE_HEIGHT];

// What Escape closes before it ends the presentation, from the topmost to the lowest.
const LAYERS = ["dialog[open]", "[role=menu]", ".dropdown[open]", ".action-card", ".picture-problem", ".why-panel", ".lesson-settings:has([aria-expanded=true])", ".drawer.open"];

// What Page Down and Page Up press: a lesson takes a step, and the playground goes to a key moment.
const STEP_BUTTONS = ['.step:not([data-state="end"]) .step-next', ".step-back"];
const MOMENT_BUTTONS = [".time-steps > :last-child", ".time-steps > :first-child"];

/** @type {AbortController | null} */
let current = null;
/** @type {KeyboardEvent | null} The Escape that was last passed on to a layer. */
let passedOn = null;

/**
 * Starts to present a widget, or ends the presentation.
 * @param {HTMLElement} widget
 * @param {HTMLElement} box The element around everything in its shadow root.
 * @param {(forward: boolean) => void} turn Takes one step.
 */
export function presentWidget(widget, box, turn) {
  if (current) return current.abort();
  const height = widget.getAttribute("height");
  widget.setAttribute("height", "fill");
  present(widget, box, turn).addEventListener("abort", () => (height === null ? widget.removeAttribute("height") : widget.setAttribute("height", height)));
}

/**
  * The same for the lesson page or the playground. The whole document goes full screen, because dialogs lie outside them.
 * @param {HTMLElement} page
 */
export function presentPage(page) {
  if (current) return current.abort();
  const [next, back] = page.matches(".play") ? MOMENT_BUTTONS : STEP_BUTTONS;
  present(document.documentElement, page, (forward) => {
    const button = page.querySelector(forward ? next : back);
    if (button instanceof HTMLElement) button.click();
  });
}

/**
 * Where the browser refuses full screen, as an iPhone or a frame may, the content fills the window.
 * @param {HTMLElement} screen What goes full screen.
 * @param {HTMLElement} content What is enlarged.
 * @param {(forward: boolean) => void} turn
 * @returns {AbortSignal} Aborted at the end.
 */
function present(screen, content, turn) {
  const presentation = (current = new AbortController());
  const [{ signal }, end] = [presentation, () => presentation.abort()];
  const opener = document.activeElement?.shadowRoot?.activeElement ?? document.activeElement;
  // A widget's root has the label in the widget's language.
  const root = content.querySelector("[data-exit-label]");
  const [label, lang] = [root?.getAttribute("data-exit-label") ?? "Exit", root?.getAttribute("lang") ?? "en"];
  const exit = Object.assign(document.createElement("button"), { type: "button", className: "present-exit", textContent: label, title: `${label} (Esc)`, lang });
  const fit = () => content.style.setProperty("--present-scale", String(Math.max(1, Math.min(innerWidth / WIDTH, innerHeight / HEIGHT))));
  const wasFull = document.fullscreenElement === screen;
  const leave = () => !wasFull && screen.matches(":fullscreen") && document.exitFullscreen().catch(() => {});
  const fillWindow = () => {
    if (signal.aborted || screen === document.documentElement) return;
    // Only the top layer escapes an ancestor with a transform, such as a slide.
    screen.popover = "manual";
    screen.showPopover?.();
  };
  // A browser that does not lock the key leaves full screen on Escape, and sends no key event.
  const onScreenChange = () => screen.matches(":fullscreen") || (closeLayer(content) ? fillWindow() : end());
  const { keyboard } = /** @type {{ keyboard?: { lock(keys: string[]): Promise<void>, unlock(): void } }} */ (navigator);
  const removal = new ResizeObserver(() => content.isConnected || end());

  fit();
  screen.toggleAttribute("data-presenting", true);
  content.toggleAttribute("data-presented", true);
  content.append(exit);
  content.tabIndex = -1;
  content.focus({ preventScroll: true });
  removal.observe(content);
  exit.addEventListener("click", end);
  addEventListener("resize", fit, { signal });
  addEventListener("keydown", (event) => onKey(event, turn, () => closeLayer(content) || end()), { signal, capture: true });
  // Chromium locks Escape through `keyboard`, and other browsers through the option.
  keyboard?.lock(["Escape"]).catch(() => {});
  // The method may also be missing, or throw.
  (async () => screen.requestFullscreen(/** @type {FullscreenOptions} */ ({ keyboardLock: "browser" })))().then(
    () => (signal.aborted ? leave() : document.addEventListener("fullscreenchange", onScreenChange, { signal })),
    fillWindow,
  );
  signal.addEventListener("abort", async () => {
    current = null;
    keyboard?.unlock();
    removal.disconnect();
    exit.remove();
    content.removeAttribute("tabindex");
    content.removeAttribute("data-presented");
    screen.popover = null;
    screen.removeAttribute("data-presenting");
    // Until then, the rest of the page cannot take the focus.
    await leave();
    if (opener instanceof HTMLElement) opener.focus();
  });
  return signal;
}

/**
 * Closes the topmost card, menu or panel, wherever the focus is. Returns whether one was open.
 * @param {HTMLElement} content
 */
function closeLayer(content) {
  const root = /** @type {Document | ShadowRoot} */ (content.getRootNode());
  const layer = LAYERS.flatMap((selector) => [...root.querySelectorAll(selector)]).find((element) => element.getClientRects().length > 0);
  if (!layer) return false;
  passedOn = new KeyboardEvent("keydown", { key: "Escape", bubbles: true, cancelable: true });
  if (layer instanceof HTMLDialogElement) layer.close();
  else layer.dispatchEvent(passedOn);
  return true;
}

/**
 * A remote control must work wherever the focus is, and must not turn the slides around a widget.
 * @param {KeyboardEvent} event
 * @param {(forward: boolean) => void} turn
 * @param {() => void} escape
 */
function onKey(event, turn, escape) {
  const isTaken = event.composedPath().some((node) => node instanceof Element && node.matches("dialog, [role=menu], .dropdown[open]"));
  if (isTaken || event === passedOn || event.ctrlKey || event.metaKey || !["PageDown", "PageUp", "Escape"].includes(event.key)) return;
  event.preventDefault();
  event.stopPropagation();
  if (event.key === "Escape") escape();
  else turn(event.key === "PageDown");
}
