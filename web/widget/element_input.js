// Which keys and clicks inside a widget reach the page around it.
// @ts-check

// A presenter's remote control sends these.
const PAGE_KEYS = ["PageUp", "PageDown"];

/**
 * Keeps the keys typed in `root` from the page's shortcuts, and opens links to the site in a new tab.
 * @param {HTMLElement} root
 * @param {string} site The URL that links such as `#/keys` are relative to.
 */
export function containInput(root, site) {
  // A click anywhere gives the widget the focus.
  root.tabIndex = -1;
  root.addEventListener("keydown", containKey);
  root.addEventListener("keypress", containKey);
  root.addEventListener("keyup", containKey);
  root.addEventListener("click", (event) => openSiteLink(event, site));
}

/**
 * The page sees only the widget as the target, so it cannot tell typing from its own shortcuts.
 * @param {KeyboardEvent} event
 */
function containKey(event) {
  const { target } = event;
  if (!(target instanceof HTMLElement || target instanceof SVGElement)) return;
  if (event.defaultPrevented || target.closest("dialog") || !isForPage(event, target)) {
    event.stopPropagation();
  } else if (PAGE_KEYS.includes(event.key)) {
    // If the page turned a slide, the next keys must not go to the widget on the previous one.
    setTimeout(() => event.defaultPrevented && target.blur());
  }
}

/**
 * @param {KeyboardEvent} event
 * @param {Element} target
 */
function isForPage({ key, ctrlKey, metaKey }, target) {
  if (key === "Tab" || key === "Escape") return true;
  return !target.matches("input, select, textarea") && (ctrlKey || metaKey || PAGE_KEYS.includes(key));
}

/**
 * @param {MouseEvent} event
 * @param {string} site
 */
function openSiteLink(event, site) {
  const link = event.target instanceof Element ? event.target.closest("a[href^='#/']") : null;
  // A plain click on a glossary term opens a dialog inside the widget.
  if (!link || (link.hasAttribute("data-term") && !(event.ctrlKey || event.metaKey || event.shiftKey))) return;
  event.preventDefault();
  window.open(new URL(link.getAttribute("href") ?? "", site), "_blank", "noopener");
}
