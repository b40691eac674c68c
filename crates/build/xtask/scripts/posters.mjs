// `posters.mjs SITE ASSETS`: prepares each lesson, incident and sandbox and draws its posters, with the site's unbundled scripts.
// Writes `needs.json`, from which `web/article/needs.js` selects the files of a partial copy or a bundle.
// Prints, as JSON, the files that each lesson page, widget, home tab and figure needs to be live, besides the main module.
// @ts-check
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";
import { setFlagsFromString } from "node:v8";

import { buttonLayer, INCIDENT_SIZES, incidentPage, lessonPage, pageSizes, plainWords, TAB_SIZES, tabPanel } from "./poster_markup.mjs";

// Optimizing most wasm functions takes longer than this script runs them, so V8 optimizes only the hottest.
setFlagsFromString("--wasm-tiering-budget=100000000");

const [site, assets] = process.argv.slice(2);
const script = (/** @type {string} */ name) => import(pathToFileURL(join(site, name)).href);
const read = (/** @type {string} */ path) => readFileSync(join(site, path), "utf8");
const api = await script("logarium.js");
await api.default();
const [glue, { parts }] = [await (await script("instance.js")).instance(), await script("build.js")];

/**
 * An act, and the parts that it waits for when it opens at its start and at each step.
 * @typedef {{ id: string, places: { step: string | null, parts: string[] }[] }} Act
 */

/** @typedef {import("./poster_markup.mjs").Still} Still */

const COLOR = /(?<= (?:fill|stroke)=")#\w+/g;
const INDEX = "lessons/index.json";
// The room for the picture in a widget on a phone, in a text column, and on a wide page.
const WIDGET_SIZES = [[341, 400], [638, 400], [958, 400]];
const SANDBOX_SIZES = WIDGET_SIZES.map(([width]) => [width, 480]);

/**
 * One picture that follows the page's color scheme. The two differ only in their colors.
 * @param {Still} picture
 */
function merged({ width, height, light, dark }) {
  const darkColors = [...(dark.match(COLOR) ?? [])];
  const svg = light.replace(COLOR, (color) => `light-dark(${color},${darkColors.shift()})`);
  // The items of a poster cannot be selected, so they need neither ids nor labels.
  return { width, height, svg: svg.replace(/<g data-id="[^"]*"([^>]*)>(?:<title>[^<]*<\/title>)?/g, "<g$1>") };
}

/**
 * What `api/poster.rs` says about a lesson.
 * @param {string} slug
 * @param {number[][]} sizes
 */
function describe(slug, sizes) {
  const [text, index] = [`lessons/${slug}.toml`, INDEX].map(read);
  const found = JSON.parse(glue.api_poster(text, index, Uint32Array.from(sizes.flat())));
  return { ...found, pictures: found.poster.pictures.map(merged) };
}

/**
 * @param {string} name
 * @param {object} poster
 */
function write(name, poster) {
  const path = join(assets, `posters/${name}.json`);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, JSON.stringify(poster));
}

/** @param {string[]} names */
const filesOfParts = (names) => [...new Set(names.flatMap((name) => parts[name]))].map((file) => `assets/${file}`);

/**
 * Groups the steps of an act that wait for the same files. The first group is that of the act's start.
 * @param {Act} act
 * @param {(parts: string[]) => string[]} filesOf
 */
function groupedByFiles({ id, places }, filesOf) {
  /** @type {{ id: string, steps: string[], files: string[] }[]} */
  const groups = [];
  for (const { step, parts } of places) {
    const files = filesOf(parts);
    if (groups.at(-1)?.files.join() !== files.join()) groups.push({ id, steps: [], files });
    if (step !== null) groups.at(-1)?.steps.push(step);
  }
  return groups;
}

/** @type {{ uses: Record<string, string[]>, spellings: Record<string, string>, panels: string[] }} */
const widgetParts = JSON.parse(glue.api_widget_parts());
/** @type {Record<string, string[]>} All files that a widget with this poster can request. */
const reachable = {};

/**
 * The panels of the `cluster` view are not in the view's own part.
 * @param {string[]} files
 * @param {string[]} uses
 */
function withClusterPanels(files, ...uses) {
  const hasCluster = filesOfParts(["cluster"]).every((file) => files.includes(file));
  return [...new Set([...files, ...(hasCluster ? filesOfParts(uses.flatMap((use) => widgetParts.uses[use])) : [])])];
}

mkdirSync(join(site, "lessons/prepared"));
/** @type {Record<"page" | "incident" | "widget" | "tab" | "view" | "figure", Record<string, string[]>>} */
const needs = { page: {}, incident: {}, widget: {}, tab: {}, view: {}, figure: {} };
for (const { slug } of api.lessons()) {
  const { acts, poster, page, pictures } = describe(slug, WIDGET_SIZES);
  const prepared = `lessons/prepared/${slug}.json`;
  writeFileSync(join(site, prepared), glue.api_prepared_lesson(read(`lessons/${slug}.toml`)));
  const data = [INDEX, prepared];
  /** @param {string[]} names */
  const files = (names) => filesOfParts(names).concat(data);
  /** @param {string[]} common */
  const actsWith = (...common) => acts.flatMap((/** @type {Act} */ act) => groupedByFiles(act, (parts) => files([...common, ...parts])));

  const [widgetActs, pageActs] = [actsWith("widget", "lesson_widget"), actsWith("shell", "lesson_page")];
  const [text, question] = [poster.text, poster.question].map((html) => plainWords(html, poster.tones));
  write(slug, { ...poster, text, question, pictures, acts: widgetActs });
  write(`page/${slug}`, { ...lessonPage({ ...poster, text, question }, page), pictures: describe(slug, pageSizes(page)).pictures, acts: pageActs });
  const slider = read(prepared).includes('"slider":') ? filesOfParts(["slider"]) : [];
  reachable[slug] = withClusterPanels([...widgetActs.flatMap((/** @type {{ files: string[] }} */ act) => act.files), ...slider], "Panels", "Terminal");
  [needs.widget[slug], needs.page[slug]] = [widgetActs[0].files, pageActs[0].files];
}

mkdirSync(join(site, "practice/prepared"));
/** @type {{ groups: { lessons: { slug: string, incident?: string }[] }[] }} */
const course = JSON.parse(read(INDEX));
for (const { slug, incident: id } of course.groups.flatMap(({ lessons }) => lessons).filter(({ incident }) => incident)) {
  const found = JSON.parse(glue.api_incident(slug, read(INDEX), read("practice/index.toml"), read(`practice/${id}.toml`), Uint32Array.from(INCIDENT_SIZES.flat())));
  const prepared = `practice/prepared/${id}.json`;
  writeFileSync(join(site, prepared), found.prepared);
  const files = [...filesOfParts(["shell", "incident", found.view]), INDEX, prepared];
  // A visit shows only the cause that its seed selects, so each cause has a poster of its own.
  for (const [cause, { poster }] of found.causes.entries()) {
    needs.incident[`${slug}/${cause}`] = files;
    write(`page/incidents/${slug}/${cause}`, { id, html: incidentPage(found, found.causes[0]), pictures: poster.pictures.map(merged), files });
  }
}

mkdirSync(join(site, "scenarios/prepared"));
for (const { view, parts, name, prepared, widget, tab } of JSON.parse(glue.api_sandboxes(Uint32Array.from(SANDBOX_SIZES.flat()), Uint32Array.from(TAB_SIZES.flat())))) {
  const scenario = `scenarios/prepared/${name}.json`;
  writeFileSync(join(site, scenario), prepared);
  needs.view[view] = [...filesOfParts(["widget", "lesson_widget", ...parts]), scenario];
  reachable[`view/${view}`] = needs.view[view];
  write(`view/${view}`, { pictures: widget.pictures.map(merged), acts: [{ id: "", steps: [], files: needs.view[view] }] });
  if (!tab) continue;
  needs.tab[view] = [...filesOfParts(["tab", ...parts]), scenario];
  const withButtons = (/** @type {Still} */ picture) => ({ ...merged(picture), buttons: buttonLayer(picture) });
  write(`tab/${view}`, { first: tabPanel(), pictures: tab.pictures.map(withButtons) });
}

for (const view of Object.values(widgetParts.spellings)) needs.figure[view] = filesOfParts(["figure", "figure_player", view]);

const uses = Object.fromEntries(Object.entries(widgetParts.uses).map(([use, names]) => [use, filesOfParts(names)]));
const views = Object.fromEntries(Object.entries(widgetParts.spellings).map(([spelling, id]) => [spelling, withClusterPanels(filesOfParts([id]), "Panels")]));
writeFileSync(join(assets, "needs.json"), JSON.stringify({ uses, views, posters: reachable, panels: widgetParts.panels }));
process.stdout.write(JSON.stringify(needs));
