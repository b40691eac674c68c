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
 * Makes a poster's button acknowledge a press. The returned function tells whether there was one.
 * @param {Element | null} button
 * @param {Element | null} status
 */
export function rememberPress(button, status) {
  button?.addEventListener("click", () => {
    button.setAttribute("aria-busy", "true");
    status?.replaceChildren("Starting as soon as the simulation has loaded …");
  });
  return () => Boolean(button?.hasAttribute("aria-busy"));
}

/**
 * Gives marked words the colors of what they name. The content security policy allows no style attribute for that.
 * @param {Element} text
 */
export function colorWords(text) {
  for (const word of text.querySelectorAll("span")) word.style.setProperty("--tone", word.dataset.tone ?? "");
}
