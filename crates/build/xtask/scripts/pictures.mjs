// `pictures.mjs [NAME...]`: regenerates the pictures of the docs from the built site. `pictures.json` lists them:
// `pages` by their address or by a run to open and buttons to press, `views` by the attributes of a widget, where
// `null` removes a default, and `renders` by the options of `renderLesson` or `renderGif`.
// @ts-check
import { Buffer } from "node:buffer";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";

import { rasterizer } from "../../../../cli/png.js";
import { launch } from "../../../../tests/browser/chromium.mjs";
import { seal, unpack } from "../../../../tests/browser/links.mjs";
import { serveSite } from "../../../../tests/browser/server.mjs";
import { setting } from "../../../../tests/node/setting.mjs";

/**
 * @typedef {import("playwright-core").Page} Page
 * @typedef {{ width: number, height: number }} Size
 * @typedef {object} Catalog
 * @property {Record<string, string | { address: string, open?: string, press?: string[] } | { src: string, view: string, at: number, press?: string[] }>} pages
 * @property {Record<string, Record<string, string | null>>} views
 * @property {Record<string, { src: string }>} renders
 */

// Every picture is twice as wide as it is high, which lets docs.css reserve its space before it has loaded.
const PAGE_SIZE = { width: 1360, height: 680 };
const VIEW_SIZE = { width: 1040, height: 520 };
const PIXELS_WIDE = 1560;
const WEBP_QUALITY = 0.75;
const TIMEOUT_MS = 120_000;
const STILL_MS = 700;

/** @type {Catalog} */
const { pages, views, renders } = JSON.parse(readFileSync(new URL("pictures.json", import.meta.url), "utf8"));
const names = [pages, views, renders].flatMap(Object.keys);
const wanted = process.argv.length > 2 ? process.argv.slice(2) : names;
const unknown = wanted.find((name) => !names.includes(name));
if (unknown) {
  console.error(`There is no picture "${unknown}". Choose from: ${names.join(", ")}.`);
  process.exit(2);
}

const dist = setting("LOGARIUM_DIST");
const api = await import(pathToFileURL(join(dist, "logarium.js")).href);
await api.default();
const { toPixels } = await rasterizer(1, [], dist);
const browser = await launch();
const site = await serveSite(dist);
try {
  for (const name of wanted) {
    if (name in renders) write(`docs/${name}`, render(name, renders[name]));
    else write(`docs/pictures/${name}.webp`, await (name in pages ? capturePage(pages[name]) : captureView(name)));
  }
} finally {
  await Promise.all([browser.close(), site.close()]);
}

/**
 * @param {string} name
 * @param {{ src: string }} options
 */
function render(name, { src, ...options }) {
  const input = readFileSync(src);
  return Buffer.from(name.endsWith(".gif") ? api.renderGif(input, toPixels, options) : api.renderLesson(input, options));
}

/** @param {Catalog["pages"][string]} place */
function capturePage(place) {
  if (typeof place === "string") return capture(place, PAGE_SIZE);
  if ("address" in place) return capture(place.address, PAGE_SIZE, { open: place.open, press: place.press });
  // The playground plays an example at once, but opens a share link paused.
  const simulation = new api.Simulation(api.importScenario(readFileSync(place.src)).scenario);
  simulation.advance(place.at);
  const link = seal(api.version().link, { ...JSON.parse(unpack(simulation.link())), view: place.view });
  return capture(`#/s/${link}`, PAGE_SIZE, { press: place.press });
}

/** @param {string} view */
function captureView(view) {
  const entries = Object.entries({ view, height: "fill", steps: "none", ...views[view] });
  const attributes = new URLSearchParams(entries.filter(([, value]) => value !== null));
  return capture(`frame.html?${attributes}`, VIEW_SIZE, { file: views[view].src });
}

/**
 * A screenshot of a first visit, as WebP.
 * @param {string} address
 * @param {Size} viewport
 * @param {object} [options]
 * @param {string | null} [options.file] A file of the repository that the page may request.
 * @param {string} [options.open] The name of a button without which the page has no picture.
 * @param {string[]} [options.press] The names of buttons, each pressed once the work of the last is done.
 */
async function capture(address, viewport, { file, open, press = [] } = {}) {
  const deviceScaleFactor = PIXELS_WIDE / viewport.width;
  const page = await browser.newPage({ viewport, deviceScaleFactor, locale: "en-US", reducedMotion: "reduce", serviceWorkers: "block" });
  page.setDefaultTimeout(TIMEOUT_MS);
  if (file) await page.route(site.base + file, (route) => route.fulfill({ path: file }));
  await page.goto(site.base + address, { waitUntil: "networkidle" });
  if (open) await page.getByRole("button", { name: open }).click();
  // The items of a poster have no ids, so this waits for the live picture.
  const errors = page.locator("[role=alert], .widget-message").filter({ hasText: /\S/ });
  await page.locator("svg [data-id]").or(errors).first().waitFor({ state: "attached" });
  for (const name of press) {
    await page.getByRole("button", { name, exact: true }).or(page.getByLabel(name, { exact: true })).first().click();
    await stillScreenshot(page);
    await page.getByRole("progressbar").waitFor({ state: "hidden" });
  }
  const png = await stillScreenshot(page);
  if (await errors.count()) throw new Error(`${address} shows an error: ${await errors.first().textContent()}`);
  const webp = await toWebp(page, png);
  await page.close();
  return webp;
}

/** @param {Page} page */
async function stillScreenshot(page) {
  let previous;
  for (const deadline = Date.now() + TIMEOUT_MS; Date.now() < deadline; await page.waitForTimeout(STILL_MS)) {
    const current = await page.screenshot({ animations: "disabled" });
    if (previous?.equals(current)) return current;
    previous = current;
  }
  throw new Error(`${page.url()} does not stop moving.`);
}

/**
 * Uses the browser's encoder, so that no other tool is needed.
 * @param {Page} page
 * @param {Buffer} png
 */
async function toWebp(page, png) {
  const url = await page.evaluate(async ({ src, quality }) => {
    const image = Object.assign(new Image(), { src });
    await image.decode();
    const canvas = Object.assign(document.createElement("canvas"), { width: image.width, height: image.height });
    canvas.getContext("2d", { alpha: false })?.drawImage(image, 0, 0);
    return canvas.toDataURL("image/webp", quality);
  }, { src: `data:image/png;base64,${png.toString("base64")}`, quality: WEBP_QUALITY });
  return Buffer.from(url.split(",")[1], "base64");
}

/**
 * @param {string} path
 * @param {Buffer} bytes
 */
function write(path, bytes) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, bytes);
  console.log(`${path}: ${Math.ceil(bytes.length / 1000)} KB`);
}
