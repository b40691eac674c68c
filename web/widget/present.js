// Shows a widget or the lesson page on the whole screen, enlarged. present.css has the layout.
// @ts-check
import { READABLE_HEIGHT } from "./element_slide.js";

// The least room that the content is laid out in. At 1280 x 720, a label of 12 px becomes 18 px.
const [WIDTH, HEIGHT] = [640, READABLE_HEIGHT];

/** @type {AbortController | null} */
let current = null;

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
 * The same for the lesson page. The whole document goes full screen, because dialogs lie outside the lesson.
 * @param {HTMLElement} lesson
 */
export function presentLesson(lesson) {
  if (current) return current.abort();
  present(document.documentElement, lesson, (forward) => {
    const button = lesson.querySelector(forward ? '.step:not([data-state="end"]) .step-next' : ".step-back");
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
  addEventListener("keydown", (event) => onKey(event, turn, end), { signal, capture: true });
  // The method may also be missing, or throw.
  (async () => screen.requestFullscreen())().then(
    () => (signal.aborted ? leave() : document.addEventListener("fullscreenchange", () => screen.matches(":fullscreen") || end(), { signal })),
    () => {
      if (signal.aborted || screen === document.documentElement) return;
      // Only the top layer escapes an ancestor with a transform, such as a slide.
      screen.popover = "manual";
      screen.showPopover?.();
    },
  );
  signal.addEventListener("abort", async () => {
    current = null;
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
 * A remote control must work wherever the focus is, and must not turn the slides around a widget.
 * @param {KeyboardEvent} event
 * @param {(forward: boolean) => void} turn
 * @param {() => void} end
 */
function onKey(event, turn, end) {
  const isTaken = event.composedPath().some((node) => node instanceof Element && node.matches("dialog, [role=menu], .dropdown[open]"));
  if (isTaken || event.ctrlKey || event.metaKey || !["PageDown", "PageUp", "Escape"].includes(event.key)) return;
  event.preventDefault();
  event.stopPropagation();
  if (event.key === "Escape") end();
  else turn(event.key === "PageDown");
}
