// What the posters of the site and of the widget share.
// @ts-check

/**
 * An act of a lesson or its later steps, with the paths of the files that must load before the lesson opens there.
 * @typedef {{ id: string, steps: string[], files: string[] }} Act
 */

/**
 * The files of a lesson that opens at this act or step. As in the lesson runner, a step wins over an act.
 * @param {Act[]} acts
 * @param {string | null} act
 * @param {string | null} step
 */
export function filesAt(acts, act, step) {
  return (acts.find(({ steps }) => steps.includes(step ?? "")) ?? acts.find(({ id }) => id === act) ?? acts[0]).files;
}

/**
 * Makes a poster's buttons acknowledge a press. The returned function gives the one that was pressed last.
 * @param {Element} within A button, or an element around several.
 * @param {Element | null} status
 */
export function rememberPress(within, status) {
  /** @type {HTMLElement | null} */
  let pressed = null;
  within.addEventListener("click", ({ target }) => {
    const button = /** @type {Element} */ (target).closest("button");
    if (!button) return;
    pressed?.removeAttribute("aria-busy");
    pressed = button;
    button.setAttribute("aria-busy", "true");
    status?.replaceChildren("Starting as soon as the simulation has loaded …");
  });
  return () => pressed;
}

/**
 * Gives marked words the colors of what they name. The content security policy allows no style attribute for that.
 * @param {Element} text
 */
export function colorWords(text) {
  for (const word of text.querySelectorAll("span")) word.style.setProperty("--tone", word.dataset.tone ?? "");
}
