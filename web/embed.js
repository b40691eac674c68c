// Starts embed.html: one widget whose attributes are the page's query, which tells its height and events to the host page.
// What the widget shows is not known here.
import { adoptBundledLesson } from "./widget/element_lesson.js";
import { attributesOf } from "./embed_query.js";
import { LogariumError } from "./logarium.js";
import { unpackWidget } from "./reader_link.js";

const TOLD = ["ready", "step", "predict", "complete", "error"];

const main = document.querySelector("main");
const widget = document.createElement("logarium-widget");
const fallback = document.createElement("p");
fallback.textContent = "This is an interactive Kafka figure made with Logarium.";
widget.append(fallback);

const known = widget.constructor.observedAttributes ?? [];

function show(attributes) {
  for (const [name, value] of attributes) widget.setAttribute(name, value);
  const isBundled = adoptBundledLesson(widget);
  // In a frame, the host may take its height from the widget instead.
  if (isBundled && parent === window && !widget.hasAttribute("height")) {
    const tallWindow = matchMedia("(min-height: 681px) and (min-width: 640px)");
    tallWindow.onchange = () => (widget.height = tallWindow.matches ? "fill" : null);
    tallWindow.onchange();
  }
  // The page alone, as a check of a new host, shows the first lesson.
  if (!isBundled && attributes.length === 0) widget.setAttribute("lesson", "one-key-two-libraries");
  main.append(widget);
}

// A plain parameter replaces the packed attribute of the same name.
function showPacked({ title, attributes }, plain) {
  if (title) document.title = title;
  show([...attributes.filter(([name]) => known.includes(name)), ...plain]);
}

function showBrokenLink({ message }) {
  main.replaceChildren(Object.assign(document.createElement("p"), { role: "alert", textContent: message }));
  tell("logarium-error", { detail: { code: "link.broken", message } });
}

// A host page that knows the widget's height can give the frame that height.
function tell(type, detail) {
  if (parent !== window) parent.postMessage({ type, ...detail }, "*");
}

// Any page can frame this one, and an error may quote a file that only the visitor is allowed to read.
function withoutFileText(error) {
  if (error.path === "messages") return { code: error.code, message: "The catalog has an error. The iframe shows the details." };
  return widget.hasAttribute("src") ? { code: error.code, message: "The lesson file has an error. The iframe shows the details." } : error;
}

for (const kind of TOLD) {
  widget.addEventListener(`logarium-${kind}`, ({ type, detail }) => tell(type, { detail: kind === "error" ? withoutFileText(detail) : detail }));
}

for (const kind of ["ready", "error"]) {
  widget.addEventListener(`logarium-${kind}`, () => document.getElementById("loading")?.remove());
}

let toldHeight = 0;
new ResizeObserver(() => {
  const height = Math.ceil(main.getBoundingClientRect().bottom + scrollY);
  if (height === toldHeight) return;
  toldHeight = height;
  tell("logarium-resize", { height });
}).observe(main);

// The element is defined where there is a DOM at all; an old browser without it keeps the sentence above.
if (!customElements.get("logarium-widget")) throw new LogariumError("widget.undefined", "The widget could not be defined.");
const plain = attributesOf(location.search, known);
const payload = new URLSearchParams(location.search).get("read");
if (payload === null) show(plain);
else unpackWidget(payload).then((packed) => showPacked(packed, plain), showBrokenLink);
