// The messages for a script or module that could not be loaded. The app may not be running, so they are plain DOM.
// @ts-check

/** @typedef {{ message: string, hint?: string }} Failure */

/**
 * Describes a failed `import()`. Browsers do not report the server's status.
 * @param {Error} cause
 */
export function scriptFailure(cause) {
  return {
    code: "file.unreachable",
    message: `Cannot load a script: ${cause.message.replace(/\.$/, "")}.`,
    hint: "Check the connection, and that the whole folder of Logarium was published.",
  };
}

/**
 * Replaces the page's content with the failure.
 * @param {Failure} failure
 */
export function showStartFailure(failure) {
  const card = fill(document.createElement("section"), "Logarium could not start", failure);
  card.setAttribute("role", "alert");
  document.querySelector("main")?.replaceChildren(card);
}

/**
 * Shows the failure in a dialog, so that the user can also continue without the missing script.
 * @param {Failure} failure
 */
export function showLaterFailure(failure) {
  if (document.querySelector("dialog.crash")) return;
  const title = "A part of Logarium could not be loaded";
  const dialog = fill(document.createElement("dialog"), title, failure);
  dialog.setAttribute("aria-label", title);
  dialog.lastElementChild?.append(button("Close", "button", () => dialog.close()));
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}

/**
 * @template {HTMLElement} Card
 * @param {Card} card
 * @param {string} title
 * @param {Failure} failure
 */
function fill(card, title, { message, hint = "" }) {
  const heading = Object.assign(document.createElement("h1"), { textContent: title });
  const reason = Object.assign(document.createElement("p"), { textContent: `${message} ${hint}` });
  const buttons = Object.assign(document.createElement("p"), { className: "button-row" });
  // A browser may remember a failed import until the page is loaded again.
  buttons.append(button("Try again", "button primary", () => location.reload()));
  card.className = "crash";
  card.append(heading, reason, buttons);
  return card;
}

/**
 * @param {string} textContent
 * @param {string} className
 * @param {() => void} onclick
 */
function button(textContent, className, onclick) {
  return Object.assign(document.createElement("button"), { textContent, className, onclick });
}
