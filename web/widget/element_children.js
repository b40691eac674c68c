// Gives a widget back the children that a Markdown processor pushed out of it.
// @ts-check
import { INLINE_SCRIPT } from "./element_lesson.js";

/**
 * Markdown wraps an unknown tag in `<p>`. A `<p>` inside the widget then ends both, so the fallback text follows them,
 * and the leftover `</p>` becomes an empty paragraph. Only that exact sequence is repaired.
 * @param {HTMLElement} widget
 */
export function reclaimChildren(widget) {
  const wrapper = widget.parentElement;
  if (wrapper?.localName !== "p" || widget.nextSibling || widget.querySelector(":not(br)")) return;
  const strays = [];
  let next = wrapper.nextElementSibling;
  for (const selector of [INLINE_SCRIPT, "p:not(:empty, :has(logarium-widget)), figure"]) {
    if (!next?.matches(selector)) continue;
    strays.push(next);
    next = next.nextElementSibling;
  }
  if (next?.matches("p:empty")) widget.append(...strays);
}
