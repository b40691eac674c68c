// Turns one of our SVG pictures into a PNG or into pixels, with the fonts that it was laid out for.
// @ts-check
import { readFile } from "node:fs/promises";
import { join } from "node:path";

import { Failure } from "./errors.js";
import { readInput } from "./files.js";
import { loadResvg } from "./libraries.js";
import { siteFiles, siteFolder } from "./site.js";

const PIXELS_MAX = 8000 * 8000;
const FONT_SIGNATURES = ["\0\x01\0\0", "true", "ttcf", "OTTO", "wOF2"];
/** Characters that the subsets in `static/fonts` do not cover. */
const OUTSIDE_FONTS = /[^\s -\xffıŒœ–—‘’‚“”„•…′″‹›€™↑↓−]/gu;

/**
 * The characters of a picture that need another font.
 * @param {string} svg
 */
export function missingCharacters(svg) {
  return [...new Set(svg.replace(/<title>.*?<\/title>|<[^>]*>/gs, "").match(OUTSIDE_FONTS))];
}

/**
 * Returns functions from SVG to PNG and to pixels. Call this only once.
 * @param {number} scale
 * @param {string[]} fallbacks Font files for the characters that ours lack.
 */
export async function rasterizer(scale, fallbacks, site = siteFolder()) {
  const { Resvg, initWasm } = await loadResvg();
  await initWasm(readFile(new URL(import.meta.resolve("@resvg/resvg-wasm/index_bg.wasm"))));
  const fonts = (await siteFiles(site)).filter((file) => /^assets\/.*\.woff2$/.test(file));
  const fontBuffers = await Promise.all([...fonts.map((file) => join(site, file)), ...fallbacks].map(readFont));
  /**
   * @template T
   * @param {(image: ReturnType<InstanceType<typeof Resvg>["render"]>) => T} read
   */
  const drawing = (read) => (/** @type {string} */ svg) => {
    const picture = new Resvg(svg, { font: { fontBuffers }, fitTo: { mode: "zoom", value: scale } });
    if (picture.width * picture.height * scale ** 2 > PIXELS_MAX) throw new Failure("The bitmap would be too large. Lower --scale, --width or --height.");
    const image = picture.render();
    const result = read(image);
    image.free();
    picture.free();
    return result;
  };
  return { toPng: drawing((image) => image.asPng()), toPixels: drawing(({ width, height, pixels }) => ({ width, height, data: pixels })) };
}

/** @param {string} file */
async function readFont(file) {
  const bytes = await readInput(file);
  if (!FONT_SIGNATURES.includes(bytes.toString("latin1", 0, 4))) throw new Failure(`${file} is not a TrueType, OpenType or WOFF2 font.`);
  return bytes;
}
