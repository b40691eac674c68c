// Turns one of our SVG pictures into a PNG or into pixels, with the fonts that it was laid out for.
// @ts-check
import { readFile } from "node:fs/promises";

import { Failure } from "./errors.js";
import { readInput } from "./files.js";
import { FontFallback } from "./font_fallback.js";
import { ourFaces } from "./font_files.js";
import { loadBidi, loadResvg } from "./libraries.js";
import { siteFolder } from "./site.js";

const PIXELS_MAX = 8000 * 8000;
const LISTED_MAX = 12;
const FONT_SIGNATURES = ["\0\x01\0\0", "true", "ttcf", "OTTO", "wOF2"];

/**
 * Returns functions from SVG to PNG and to pixels. Call this only once.
 * @param {number} scale
 * @param {string[]} fallbacks Font files for the characters that ours lack. The system's fonts come after them.
 */
export async function rasterizer(scale, fallbacks, site = siteFolder()) {
  const { Resvg, initWasm } = await loadResvg();
  await initWasm(readFile(new URL(import.meta.resolve("@resvg/resvg-wasm/index_bg.wasm"))));
  const faces = await ourFaces(site);
  const fontBuffers = faces.map(({ bytes }) => bytes);
  const { default: createBidi } = await loadBidi();
  const fallback = new FontFallback(Resvg, createBidi(), faces, await Promise.all(fallbacks.map(readFont)));
  /**
   * @template T
   * @param {(image: ReturnType<InstanceType<typeof Resvg>["render"]>) => T} read
   */
  const drawing = (read) => (/** @type {string} */ svg) => {
    const picture = new Resvg(fallback.apply(svg), { font: { fontBuffers }, fitTo: { mode: "zoom", value: scale } });
    if (picture.width * picture.height * scale ** 2 > PIXELS_MAX) throw new Failure("The bitmap would be too large. Lower --scale, --width or --height.");
    const image = picture.render();
    const result = read(image);
    image.free();
    picture.free();
    return result;
  };
  /** The characters that were left blank since the last call. */
  const takeMissing = () => {
    const missing = [...fallback.missing];
    fallback.missing.clear();
    return missing;
  };
  return { takeMissing, toPng: drawing((image) => image.asPng()), toPixels: drawing(({ width, height, pixels }) => ({ width, height, data: pixels })) };
}

/**
 * The terminal may lack the characters too, so their code points follow.
 * @param {string} file
 * @param {string[]} characters
 */
export function warnOfMissing(file, characters) {
  if (characters.length === 0) return;
  const listed = characters.slice(0, LISTED_MAX);
  const codes = listed.map((character) => `U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0")}`);
  const others = characters.length > listed.length ? ` and ${characters.length - listed.length} more characters` : "";
  const isChinese = characters.some((character) => /\p{Script=Han}/u.test(character));
  const advice = isChinese ? "No Chinese font was found, so they are left blank. Install one such as Noto Sans CJK" : "Install one";
  console.error(`${file}: warning: No font can draw ${listed.join(" ")} (${codes.join(", ")})${others}. ${advice}, add one with --font FILE, or write SVG.`);
}

/** @param {string} file */
async function readFont(file) {
  const bytes = await readInput(file);
  if (!FONT_SIGNATURES.includes(bytes.toString("latin1", 0, 4))) throw new Failure(`${file} is not a TrueType, OpenType or WOFF2 font.`);
  return bytes;
}
