// The markup of the site's posters, which `web/loading/site_poster.js` shows.
//
// It has the classes of the components in `web/src/pages` and `ui/lesson`, so that their styles lay it out in the same
// way. `posters.spec.mjs` compares the two for every lesson.
// @ts-check
import { escaped } from "../../../../web/article/page.js";

/**
 * @typedef {{ title: string, question: string, heading: string, text: string, configs: string[], step: number, steps: number, button: string | null }} Poster
 * @typedef {{ label: string, value: string, choices: string[], chosen: number | null, isRow: boolean, isClient: boolean }} Setting
 * @typedef {{ id: string, label: string, area: number[] }} Button
 * @typedef {{ width: number, height: number, drawn: number[], light: string, dark: string, buttons: Button[] }} Still
 * @typedef {{ line: string, output: [boolean, string][] }} Command
 * @typedef {object} Page
 * @property {string} crumb
 * @property {boolean} countsActs
 * @property {number} actCount
 * @property {string} view
 * @property {string[]} views
 * @property {Setting[]} settings
 * @property {boolean} hasOpenDrawer
 * @property {Command | null} command
 */

const [BACK, FORWARD] = ["M10 3L5 8l5 5", "M3 8h10M9 4l4 4-4 4"];
const [DRAWER, SETTINGS] = ["M2.5 2.5h11v11h-11zM2.5 9.5h11", "M2 5h12M2 11h12M6 3v4M10 9v4"];

/** The room for a home tab's picture in windows of 375 x 700, 768 x 1024, 1366 x 680, 1440 x 800 and 1920 x 950. */
export const TAB_SIZES = [[357, 492], [718, 570], [1284, 450], [1284, 570], [1510, 720]];

/** The room for an incident's picture in windows of 375 x 700, 1366 x 680 and 1920 x 950. */
export const INCIDENT_SIZES = [[375, 284], [932, 425], [1486, 683]];

/**
 * The room for a lesson's picture in windows of 375 x 700, 768 x 1024, 1366 x 680 and 1920 x 950.
 * @param {Page} page
 */
export function pageSizes({ hasOpenDrawer, command }) {
  if (hasOpenDrawer) return [[375, 282], [768, 420], [1012, 281], [1486, 378]];
  const sizes = [[375, 392], [768, 716], [1012, 480], [1486, 738]];
  // On a phone, a long text takes room from the picture, 40 px at a time.
  if (!command) return [[375, 312], [375, 352], ...sizes];
  // On one column, the step gives up 40 px for a command.
  return sizes.map(([width, height]) => [width, Math.max(280, height + (width <= 860 ? 40 : 0) - commandHeight(command, width))]);
}

/**
 * As `.step-command` lays it out, if lines break anywhere.
 * @param {Command} command
 * @param {number} width
 */
function commandHeight({ line, output }, width) {
  const columns = Math.floor((width - 24) / 7.2);
  const printed = output.flatMap(([, text]) => (text ? text.trimEnd().split("\n") : []));
  const lines = [line, ...(printed.length > 0 ? printed : [""])];
  return Math.min(240, 12 + 16 * lines.reduce((rows, text) => rows + Math.max(1, Math.ceil(text.length / columns)), 0));
}

/**
 * A caption whose links and marked words look as they will, but do nothing yet.
 * @param {string} html
 * @param {Record<string, string>} tones
 */
export function plainWords(html, tones) {
  const unlinked = html.replace(/(<a\b[^>]*?) href="[^"]*"/g, "$1").replace(/ data-term="[^"]*"/g, "");
  return unlinked.replace(/data-show="([^"]*)" tabindex="0"/g, (_, name) => `data-tone="${tones[name] ?? ""}"`);
}

/**
 * The lesson page on its first frame, and for an address that names another act, step or view.
 * @param {Poster} poster
 * @param {Page} page
 */
export function lessonPage(poster, page) {
  const frame = (/** @type {string} */ step, /** @type {string} */ rest, /** @type {string} */ views, /** @type {string} */ below) =>
    `<article class="lesson site-poster">${head(poster, page)}<div class="step">${step}</div>${rest}<div class="lesson-stage figure-card">` +
    `<div class="figure-bar">${views}</div><div class="poster-figure"></div><div class="time">${loading(' id="loading"')}</div>${below}</div></article>`;
  const command = page.command && !page.hasOpenDrawer ? stepCommand(page.command) : "";
  const settings = `<div class="lesson-settings" inert>${page.settings.map(setting).join("")}<div class="settings-bar"></div></div>`;
  return {
    first: frame(firstStep(poster, page), settings, "", command + drawer(page.hasOpenDrawer)),
    elsewhere: frame(stepText(`<div class="caption">${poster.question}</div>`), "", "", drawer(false)),
  };
}

/**
 * An incident's page with its symptom, and with room for the checks and controls.
 * @param {{ title: string, crumb: string }} incident
 * @param {{ task: string, text: string }} goal
 */
export function incidentPage({ title, crumb }, { task, text }) {
  const heading = `<h2 class="goal-task"><small>Your turn </small><i class="goal-ring"></i><span>${escaped(task)}</span></h2>`;
  const goal = `<div class="goal"><div class="goal-text">${plainWords(text, {})}</div><div class="goal-box">${heading}</div></div>`;
  const card = `<p class="step-meter"><span>&nbsp;</span></p>${stepText(goal)}`;
  const stage = `<div class="incident-bar"></div><div class="poster-figure"></div><div class="time">${loading(' id="loading"')}</div>${drawer(false)}`;
  return `<article class="lesson practice site-poster">${header(title, crumb, "")}<div class="step practice-card has-goal">${card}</div>` +
    `<div class="practice-checks"></div><div class="lesson-stage figure-card practice-stage">${stage}</div></article>`;
}

/** @param {boolean} isOpen */
function drawer(isOpen) {
  return `<div class="drawer${isOpen ? " open" : ""}"><div class="drawer-dock"></div>${isOpen ? '<div class="drawer-panel"></div>' : ""}</div>`;
}

export function tabPanel() {
  return `<div class="site-poster"><div class="poster-figure"></div>${loading("")}</div>`;
}

/**
 * Transparent buttons that lie over those in a picture, and scale with it.
 * @param {Still} picture
 */
export function buttonLayer({ drawn, buttons }) {
  const button = (/** @type {Button} */ { id, label, area }) => {
    const place = ["x", "y", "width", "height"].map((name, index) => `${name}="${Math.round(area[index])}"`).join(" ");
    return `<foreignObject ${place}><button type="button" data-for="${escaped(id)}" aria-label="${escaped(label)}"></button></foreignObject>`;
  };
  return `<svg class="poster-buttons" role="none" viewBox="0 0 ${drawn.join(" ")}">${buttons.map(button).join("")}</svg>`;
}

/**
 * @param {Poster} poster
 * @param {Page} page
 */
function head({ title }, { crumb, view }) {
  const picker = `<div class="view-picker"><span class="field inline"><select><option>${view} view</option></select></span></div>`;
  const tools = `<div class="lesson-head-tools" inert>${picker}<span class="icon">${icon(DRAWER)}</span><span class="icon">${icon(SETTINGS)}</span></div>`;
  return header(title, crumb, tools);
}

/**
 * @param {string} title
 * @param {string} crumb
 * @param {string} tools
 */
function header(title, crumb, tools) {
  return `<header class="lesson-head"><a class="lesson-crumb" href="#/">${icon(BACK)}<span>${escaped(crumb)}</span></a><h1>${escaped(title)}</h1>${tools}</header>`;
}

/**
 * @param {Poster} poster
 * @param {Page} page
 */
function firstStep({ heading, text, configs, step, steps, button }, { countsActs, actCount }) {
  const pips = Array.from({ length: steps }, (_, index) => (index < step ? '<i class="on"></i>' : "<i></i>")).join("");
  const meter = `<p class="step-meter"><span>${step > 0 ? `Step ${step} of ${steps}` : "Introduction"}</span>${pips}</p>`;
  const counter = countsActs ? `<p class="act-counter">0 of ${actCount} checks passed</p>` : "";
  const shown = configs.map((config) => `<code>${escaped(config)}</code>`).join("");
  const content = `${counter}${heading ? `<h2>${escaped(heading)}</h2>` : ""}<div class="caption">${text}</div>${shown && `<p class="step-configs">${shown}</p>`}`;
  const back = `<span class="button step-back" inert>${icon(BACK)}</span>`;
  const next = `<button type="button" class="button primary step-next"><span>${escaped(button ?? "")}</span>${icon(FORWARD)}</button>`;
  return `${meter}${stepText(content)}${button ? `<div class="step-buttons">${back}${next}</div>` : ""}`;
}

/** @param {string} content */
function stepText(content) {
  return `<div class="step-text" tabindex="0">${content}</div>`;
}

/** @param {Setting} setting */
function setting({ label, value, choices, chosen, isRow, isClient }) {
  const more = isClient ? '<span class="picture-button more-libraries">More</span>' : "";
  if (choices.length > 0 && isRow) {
    const segment = (/** @type {string} */ text, /** @type {number} */ index) =>
      `<label><input type="radio"${index === chosen ? " checked" : ""}><span>${escaped(text)}</span></label>`;
    return `<div class="setting"><fieldset class="segments"><legend>${escaped(label)}</legend><div>${choices.map(segment).join("")}</div></fieldset>${more}</div>`;
  }
  const options = choices.map((text, index) => `<option${index === chosen ? " selected" : ""}>${escaped(text)}</option>`).join("");
  const input = `<input class="mono" size="${Math.min(Math.max(value.length, 6), 18)}" value="${escaped(value)}">`;
  const [tag, field] = options ? ["label", `<select>${options}</select>`] : ["span", input];
  return `<div class="setting"><${tag} class="field inline"><span>${escaped(label)}</span>${field}</${tag}>${more}</div>`;
}

/** @param {Command} command */
function stepCommand({ line, output }) {
  const printed = output.filter(([, text]) => text).map(([isError, text]) => `<pre${isError ? ' class="stderr"' : ""}>${printedLines(text)}</pre>`);
  const prompt = `<p class="prompt"><u>$ </u>${escaped(line.replace(/^\$ /, "").trim())}</p>`;
  return `<div class="terminal step-command"><div tabindex="0">${prompt}</div><div tabindex="0">${printed.join("") || '<p class="empty">(no output)</p>'}</div></div>`;
}

/**
 * As in `panels/printed.rs`: the rows of a table do not break.
 * @param {string} text
 */
function printedLines(text) {
  let isInTable = false;
  const lines = text.replace(/\n$/, "").split("\n").map((line) => {
    isInTable = line.trim() !== "" && (isInTable || (line.includes("  ") && !/[a-z]/.test(line)));
    return `<span class="${isInTable ? "printed-row" : "printed-line"}">${escaped(line)}\n</span>`;
  });
  return lines.join("");
}

/** @param {string} attributes */
function loading(attributes) {
  return `<p class="poster-loading"><progress${attributes} aria-hidden="true"></progress><span role="status">Loading the simulation …</span></p>`;
}

/** @param {string} path */
function icon(path) {
  return `<svg class="line-icon" viewBox="0 0 16 16" width="16" height="16" aria-hidden="true"><path d="${path}"/></svg>`;
}
