// Reports that the page's first script, or a script that it imports, has not run.
//
// Pages load this with `async`, so it never delays that script. It is published outside `assets/`, because a deploy may
// remove the assets that a cached page names.
// @ts-check
import { scriptFailure, showStartFailure } from "./loading/failure_card.js";

// By this event, the first script has run or failed. Importing it again makes no request if it has run.
addEventListener("load", () => {
  const first = /** @type {HTMLScriptElement} */ (document.querySelector("script[type=module]"));
  import(first.src).catch(report);
});

/** @param {Error} cause */
function report(cause) {
  const failure = scriptFailure(cause);
  showStartFailure(failure);
  if (parent !== window) parent.postMessage({ type: "logarium-error", detail: failure }, "*");
}
