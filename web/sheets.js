// Constructed style sheets for a document or a shadow root. The site's policy allows no other generated styles.
// @ts-check

/** @type {WeakMap<Document, Map<string, CSSStyleSheet>>} A sheet can be used only in the document that it was made for. */
const sheets = new WeakMap();
/** @type {WeakMap<Node, Set<string>>} */
const adopted = new WeakMap();

/**
 * Makes sure that `root` has a sheet with these rules. Roots in one document share it.
 * @param {Document | ShadowRoot} root
 * @param {string} rules
 */
export function adoptRules(root, rules) {
  adopted.set(root, (adopted.get(root) ?? new Set()).add(rules));
  const owner = root.ownerDocument ?? root;
  // The document of a template has no window and draws nothing.
  if (!owner.defaultView || !root.adoptedStyleSheets) return;
  const known = sheets.get(owner) ?? new Map();
  sheets.set(owner, known);
  if (!known.has(rules)) {
    known.set(rules, new owner.defaultView.CSSStyleSheet());
    known.get(rules).replaceSync(rules);
  }
  if (!root.adoptedStyleSheets.includes(known.get(rules))) root.adoptedStyleSheets.push(known.get(rules));
}

/**
 * Gives a shadow root back the sheets that it lost when it was moved to another document.
 * @param {ShadowRoot} root
 */
export function restoreRules(root) {
  root.adoptedStyleSheets = [];
  for (const rules of adopted.get(root) ?? []) adoptRules(root, rules);
}
