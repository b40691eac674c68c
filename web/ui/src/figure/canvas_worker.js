// @ts-check
// The worker that draws moving pictures. It gets SVG elements from `picture::Mirror` and draws them as a browser would.

/**
 * @typedef {{ tag: string, fill?: number, stroke?: number, children?: Markup[] } & Record<string, string>} Markup
 * @typedef {OffscreenCanvasRenderingContext2D} Context
 * @typedef {(context: Context, opacity: number) => void} Part
 * @typedef {{ transform: DOMMatrix, opacity: number, parts: Part[] }} Item
 * @typedef {[index: number, oldIndex: number, transform: string, opacity: number, parts: (Markup | null)[]]} Change
 * @typedef {[family: string, weight: string, url: string]} Font
 * @typedef {[number, "fonts", Font[]] | [number, "open", OffscreenCanvas] | [number, "close", null]
 *   | [number, "families" | "colors", string[]] | [number, "scale", number[]] | [number, "changes", string]} Message
 */

/** One canvas and what is on it. */
class Scene {
  /** @type {Item[]} */
  items = [];
  /** @type {string[]} */
  colors = [];
  /** Sans and mono. @type {string[]} */
  families = [];
  scale = new DOMMatrix();
  /** Each "scale" message is answered once a frame has been drawn after it. */
  answersOwed = 0;
  isDrawingDue = false;

  /** @param {OffscreenCanvas} canvas */
  constructor(canvas) {
    this.context = /** @type {Context} */ (canvas.getContext("2d"));
  }
}

/** @type {Map<number, Scene>} */
const scenes = new Map();
/** Messages wait here while the fonts load. @type {Promise<unknown>} */
let queue = Promise.resolve();

addEventListener("message", ({ data }) => {
  queue = queue.then(() => receive(data));
});
// The page hears of errors, not of rejections. It then goes on with SVG.
addEventListener("unhandledrejection", ({ reason }) => reportError(reason));

/** @param {Message} message */
async function receive([id, kind, value]) {
  if (kind === "fonts") return loadFonts(value);
  if (kind === "open") scenes.set(id, new Scene(value));
  if (kind === "close") scenes.delete(id);
  const scene = scenes.get(id);
  if (!scene) return;
  if (kind === "scale") {
    const [[width, height, ratio], { canvas }] = [value, scene.context];
    Object.assign(canvas, { width: Math.round(width * ratio), height: Math.round(height * ratio) });
    scene.scale = new DOMMatrix().scale(canvas.width / width, canvas.height / height);
    scene.answersOwed += 1;
  }
  if (kind === "colors" || kind === "families") scene[kind] = value;
  if (kind === "changes") change(scene, JSON.parse(value));
  // If drawing is slower than the page, the changes of several frames are drawn together.
  if (!scene.isDrawingDue) setTimeout(() => draw(id, scene));
  scene.isDrawingDue = true;
}

/** @param {Font[]} fonts */
async function loadFonts(fonts) {
  const loaded = /** @type {Set<FontFace>} */ (Reflect.get(globalThis, "fonts"));
  const faces = fonts.map(([family, weight, url]) => new FontFace(family, `url("${url}")`, { weight }));
  try {
    for (const face of await Promise.all(faces.map((face) => face.load()))) loaded.add(face);
  } catch {
    // WebKit's workers may not get the fonts of another origin. That is no error of the host's page.
    postMessage("no fonts");
  }
}

/** @param {Scene} scene @param {[number, ...Change[]]} changes */
function change(scene, [count, ...changes]) {
  const { items } = scene;
  const before = [...items];
  items.length = count;
  for (const [index, oldIndex, transform, opacity, parts] of changes) {
    const old = before[oldIndex]?.parts;
    items[index] = { transform: matrix(transform), opacity, parts: parts.map((markup, place) => (markup ? part(scene, markup) : old[place])) };
  }
}

/** @param {number} id @param {Scene} scene */
function draw(id, scene) {
  const { context, items, scale } = scene;
  scene.isDrawingDue = false;
  context.resetTransform();
  context.clearRect(0, 0, context.canvas.width, context.canvas.height);
  Object.assign(context, { lineCap: "round", lineJoin: "round", textRendering: "geometricPrecision" });
  for (const { transform, opacity, parts } of items) {
    context.setTransform(scale.multiply(transform));
    for (const paint of parts) paint(context, opacity);
  }
  for (; scene.answersOwed > 0; scene.answersOwed -= 1) postMessage(id);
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

/** @param {Scene} scene @param {Markup} markup @returns {Part} */
function part(scene, markup) {
  const paint = markup.tag === "text" ? text(scene, markup) : shape(scene, markup);
  const ownOpacity = Number(markup.opacity ?? 1);
  return (context, opacity) => {
    context.globalAlpha = opacity * ownOpacity;
    paint(context);
  };
}

/** @param {Scene} scene @param {Markup} markup @returns {(context: Context) => void} */
function shape(scene, markup) {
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
      context.fillStyle = scene.colors[fill];
      context.fill(path);
    }
    if (stroke !== undefined && width > 0) {
      context.strokeStyle = scene.colors[stroke];
      context.lineWidth = width;
      context.setLineDash(dashes);
      context.stroke(path);
    }
    if (own) context.restore();
  };
}

/** @param {Scene} scene @param {Markup} markup @returns {(context: Context) => void} */
function text(scene, markup) {
  const { context, families: [sans, mono] } = scene;
  let width = 0;
  context.textRendering = "geometricPrecision";
  const spans = (markup.children ?? [markup]).map((span) => {
    const font = `${span["font-weight"] ?? 400} ${span["font-size"]}px ${span.class === "mono" ? mono : sans}`;
    const [content, offset] = [span.content ?? "", width];
    context.font = font;
    width += context.measureText(content).width;
    return { font, content, offset, fill: span.fill ?? 0 };
  });
  const left = +markup.x - width * ({ middle: 0.5, end: 1 }[markup["text-anchor"]] ?? 0);
  return (context) => {
    for (const { font, content, offset, fill } of spans) {
      context.font = font;
      context.fillStyle = scene.colors[fill];
      context.fillText(content, left + offset, +markup.y);
    }
  };
}
