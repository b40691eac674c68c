// @ts-check
// The worker that draws a moving picture. It gets SVG elements from `picture::Mirror` and draws them as a browser would.

/**
 * @typedef {{ tag: string, fill?: number, stroke?: number, children?: Markup[] } & Record<string, string>} Markup
 * @typedef {OffscreenCanvasRenderingContext2D} Context
 * @typedef {(context: Context, opacity: number) => void} Part
 * @typedef {{ transform: DOMMatrix, opacity: number, parts: Part[] }} Item
 * @typedef {[index: number, oldIndex: number, transform: string, opacity: number, parts: (Markup | null)[]]} Change
 * @typedef {[family: string, weight: string, url: string]} Font
 * @typedef {["start", OffscreenCanvas, Font[], string, string] | ["scale", number, number, number]
 *   | ["colors", string[]] | ["changes", string]} Message
 */

/** @type {Context} */
let context;
/** @type {Item[]} */
const items = [];
/** @type {string[]} */
let colors = [];
let families = { sans: "", mono: "" };
let scale = new DOMMatrix();
/** Each "scale" message is answered once a frame has been drawn after it. */
let answersOwed = 0;
let isDrawingDue = false;
/** Messages wait here while the fonts load. @type {Promise<unknown>} */
let queue = Promise.resolve();

addEventListener("message", ({ data }) => {
  queue = queue.then(() => receive(data));
});
// The page hears of errors, not of rejections. It then goes on with SVG.
addEventListener("unhandledrejection", ({ reason }) => reportError(reason));

/** @param {Message} message */
async function receive(message) {
  if (message[0] === "start") return start(message[1], message[2], message[3], message[4]);
  if (message[0] === "scale") {
    const [, width, height, ratio] = message;
    Object.assign(context.canvas, { width: Math.round(width * ratio), height: Math.round(height * ratio) });
    scale = new DOMMatrix().scale(context.canvas.width / width, context.canvas.height / height);
    answersOwed += 1;
  }
  if (message[0] === "colors") colors = message[1];
  if (message[0] === "changes") change(JSON.parse(message[1]));
  // If drawing is slower than the page, the changes of several frames are drawn together.
  if (!isDrawingDue) setTimeout(draw);
  isDrawingDue = true;
}

/** @param {OffscreenCanvas} canvas @param {Font[]} fonts @param {string} sans @param {string} mono */
async function start(canvas, fonts, sans, mono) {
  context = /** @type {Context} */ (canvas.getContext("2d"));
  families = { sans, mono };
  const loaded = /** @type {Set<FontFace>} */ (Reflect.get(globalThis, "fonts"));
  const faces = fonts.map(([family, weight, url]) => new FontFace(family, `url("${url}")`, { weight }));
  try {
    for (const face of await Promise.all(faces.map((face) => face.load()))) loaded.add(face);
  } catch {
    // WebKit's workers may not get the fonts of another origin. That is no error of the host's page.
    postMessage("no fonts");
  }
}

/** @param {[number, ...Change[]]} changes */
function change([count, ...changes]) {
  const before = [...items];
  items.length = count;
  for (const [index, oldIndex, transform, opacity, parts] of changes) {
    const old = before[oldIndex]?.parts;
    items[index] = { transform: matrix(transform), opacity, parts: parts.map((markup, place) => (markup ? part(markup) : old[place])) };
  }
}

function draw() {
  isDrawingDue = false;
  context.resetTransform();
  context.clearRect(0, 0, context.canvas.width, context.canvas.height);
  Object.assign(context, { lineCap: "round", lineJoin: "round", textRendering: "geometricPrecision" });
  for (const { transform, opacity, parts } of items) {
    context.setTransform(scale.multiply(transform));
    for (const paint of parts) paint(context, opacity);
  }
  for (; answersOwed > 0; answersOwed -= 1) postMessage("drawn");
}

/** An SVG `transform`. A worker's DOMMatrix cannot parse one. @param {string} transform */
function matrix(transform) {
  const result = new DOMMatrix();
  for (const [, name, list] of transform.matchAll(/(\w+)\(([^)]*)\)/g)) {
    const [first, second, third] = list.split(" ").map(Number);
    if (name === "translate") result.translateSelf(first, second);
    if (name === "scale") result.scaleSelf(first);
    if (name === "rotate") result.translateSelf(second, third).rotateSelf(first).translateSelf(-second, -third);
  }
  return result;
}

/** @param {Markup} markup @returns {Part} */
function part(markup) {
  const paint = markup.tag === "text" ? text(markup) : shape(markup);
  const ownOpacity = Number(markup.opacity ?? 1);
  return (context, opacity) => {
    context.globalAlpha = opacity * ownOpacity;
    paint(context);
  };
}

/** @param {Markup} markup @returns {(context: Context) => void} */
function shape(markup) {
  const { tag, fill, stroke, transform } = markup;
  const path = new Path2D(markup.d);
  if (tag === "circle" && +markup.r > 0) path.arc(+markup.cx, +markup.cy, +markup.r, 0, 2 * Math.PI);
  if (tag === "rect" && +markup.width > 0 && +markup.height > 0) {
    path.roundRect(+markup.x, +markup.y, +markup.width, +markup.height, Math.max(+markup.rx, 0));
  }
  const width = Number(markup["stroke-width"] ?? 0);
  const dashes = markup["stroke-dasharray"]?.split(" ").map(Number) ?? [];
  const own = transform && matrix(transform);
  return (context) => {
    if (own) {
      context.save();
      context.transform(own.a, own.b, own.c, own.d, own.e, own.f);
    }
    if (fill !== undefined) {
      context.fillStyle = colors[fill];
      context.fill(path);
    }
    if (stroke !== undefined && width > 0) {
      context.strokeStyle = colors[stroke];
      context.lineWidth = width;
      context.setLineDash(dashes);
      context.stroke(path);
    }
    if (own) context.restore();
  };
}

/** @param {Markup} markup @returns {(context: Context) => void} */
function text(markup) {
  let width = 0;
  context.textRendering = "geometricPrecision";
  const spans = (markup.children ?? [markup]).map((span) => {
    const font = `${span["font-weight"] ?? 400} ${span["font-size"]}px ${span.class === "mono" ? families.mono : families.sans}`;
    const [content, offset] = [span.content ?? "", width];
    context.font = font;
    width += context.measureText(content).width;
    return { font, content, offset, fill: span.fill ?? 0 };
  });
  const left = +markup.x - width * ({ middle: 0.5, end: 1 }[markup["text-anchor"]] ?? 0);
  return (context) => {
    for (const { font, content, offset, fill } of spans) {
      context.font = font;
      context.fillStyle = colors[fill];
      context.fillText(content, left + offset, +markup.y);
    }
  };
}
