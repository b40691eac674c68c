// `posters.mjs SITE ASSETS`: draws the poster of each lesson into ASSETS/posters, with the site's unbundled scripts.
// Prints, as JSON, the parts of the module and the scenarios that each lesson needs.
// @ts-check
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";

const [site, assets] = process.argv.slice(2);
const api = await import(pathToFileURL(join(site, "logarium.js")).href);
await api.default();
const glue = await (await import(pathToFileURL(join(site, "instance.js")).href)).instance();

const COLOR = /(?<= (?:fill|stroke)=")#\w+/g;

/**
 * One picture that follows the page's color scheme. The two differ only in their colors.
 * @param {{ width: number, light: string, dark: string }} picture
 */
function merged({ width, light, dark }) {
  const darkColors = [...(dark.match(COLOR) ?? [])];
  return { width, svg: light.replace(COLOR, (color) => `light-dark(${color},${darkColors.shift()})`) };
}

/** @type {Record<string, unknown>} */
const needs = {};
mkdirSync(join(assets, "posters"));
for (const { slug } of api.lessons()) {
  const [text, index] = [`${slug}.toml`, "index.json"].map((name) => readFileSync(join(site, "lessons", name), "utf8"));
  const { acts, scenarios, poster } = JSON.parse(glue.api_poster(text, index, Uint32Array.of(341, 400, 638, 400, 958, 400), false));
  writeFileSync(join(assets, `posters/${slug}.json`), JSON.stringify({ ...poster, pictures: poster.pictures.map(merged) }));
  needs[slug] = { parts: acts[0].parts, scenarios };
}
process.stdout.write(JSON.stringify(needs));
