// Opens a link for readers: a page with one widget and nothing else. `embedding::reader_link` writes the link.
// @ts-check
import { BrokenLink, unpackWidget, withRemovedAct } from "./reader_link.js";
import { adoptRules } from "./sheets.js";

/** The title of a figure that has none. */
const UNTITLED = "Kafka figure";
const TRADEMARK = "Apache Kafka is a trademark of the Apache Software Foundation (ASF). Logarium is not affiliated with the ASF.";

const RULES = `
  #app > .reader { box-sizing: border-box; flex: none; width: 100%; max-width: 1000px; margin: 0 auto; padding: min(24px, 2vw); }
  .reader > [lesson] { height: clamp(560px, 100dvh - 80px, 860px); }
  .reader > footer { margin-top: 12px; color: var(--ink-2); font-size: 12px; }
`;

/** @param {HTMLElement} root */
export async function showFigure(root) {
  const main = Object.assign(document.createElement("main"), { className: "reader" });
  const heading = document.createElement("h1");
  try {
    const { title, attributes, hasFormerDefaults } = await unpackWidget(location.hash.slice("#/read/".length));
    document.title = heading.textContent = title || UNTITLED;
    heading.className = "hidden-visually";
    main.append(heading, await widgetWith(hasFormerDefaults ? await upgraded(attributes) : attributes));
  } catch (error) {
    if (!(error instanceof BrokenLink)) throw error;
    heading.textContent = "This link cannot be opened";
    main.append(heading, Object.assign(document.createElement("p"), { role: "alert", textContent: error.message }));
  }
  main.append(footer());
  adoptRules(document, RULES);
  root.replaceChildren(main);
}

/**
 * Migrates a link of version 1, whose act may have been removed. A figure's text gets the former defaults of figures,
 * so that it keeps its result.
 * @param {string[][]} attributes
 */
async function upgraded(attributes) {
  if (attributes.some(([name]) => name === "lesson-act")) {
    const { loadText } = await import("./instance.js");
    // Without the table, the widget says what it cannot open.
    const table = await loadText("lessons/removed-acts.json").catch(() => "{}");
    return withRemovedAct(attributes, JSON.parse(table));
  }
  if (!attributes.some(([name]) => name === "figure")) return attributes;
  const { instanceWith } = await import("./instance.js");
  const exports = await instanceWith(["upgrade"]);
  return attributes.map(([name, value]) => [name, name === "figure" ? exports.api_upgrade_figure(value) : value]);
}

/** @param {string[][]} attributes */
async function widgetWith(attributes) {
  (await import("./element.js")).defineWidget();
  const widget = document.createElement("logarium-widget");
  /** @type {string[]} */
  const known = Reflect.get(widget.constructor, "observedAttributes");
  for (const [name, value] of attributes) {
    if (known.includes(name)) widget.setAttribute(name, value);
  }
  // A lesson's button is at its lower edge, which must not be below the window.
  if (widget.hasAttribute("lesson")) widget.setAttribute("height", "fill");
  return widget;
}

function footer() {
  const home = Object.assign(document.createElement("a"), { href: "#/", textContent: "Logarium" });
  const footer = document.createElement("footer");
  footer.append("Made with ", home, `. ${TRADEMARK}`);
  return footer;
}
