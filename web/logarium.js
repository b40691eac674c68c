// The door for pages and scripts: the JavaScript API and, in a browser, the element `<logarium-widget>`.
// No rule of Kafka is here: each call goes to the wasm module, which is loaded when it is first needed.
import { LogariumError, currentGeneration, guard, guarded, instanceWith, loadText, sharedModule } from "./instance.js";
import { failuresApi } from "./failures_api.js";
import { adoptParts } from "./loading/parts.js";
import { identify } from "./identify_api.js";
import { catalogText, languageTag, loadDefaultLanguages } from "./language_api.js";
import { logsApi } from "./logs_api.js";
import { partitionerApi } from "./partitioner_api.js";
import { defineWidget } from "./element.js";
import { watchFences } from "./widget/fences.js";

export { LogariumError };

const adopted = Symbol("a simulation made elsewhere");
const encoder = new TextEncoder();
const LESSON_NAME = "lesson.toml";
const GIF_WIDTH = 800;
const SEARCH_FILES = ["search/entries.json", "search/symptoms.toml", "search/vocabulary.toml"];

let opened = null;
let opening = null;

// Loads what the functions below need. Later calls wait for the first one; after a crash it starts afresh.
export default function init(options = {}) {
  if (opened && opened.generation !== currentGeneration()) opened = opening = null;
  opening ??= open(options.wasm).catch((error) => {
    opening = null;
    throw error;
  });
  const { language, messages } = options;
  return (language ?? messages ?? null) === null ? opening : loadLanguage({ language, messages }, true).then(() => {});
}

export function pageText(options = {}) {
  return loadLanguage(options, false);
}

export function readersCopy(attribute, value) {
  return guard(() => api().api_readers_copy(attribute, value));
}

async function loadLanguage({ language, messages }, warns) {
  const request = [languageTag(language), catalogText(messages), warns];
  await init();
  return JSON.parse(await guarded(api().api_load_language(...request)));
}

async function open(source) {
  if (source?.parts) adoptParts(source.parts);
  const [glue, scenarios, lessons, ...searchFiles] = await Promise.all([
    instanceWith(["widget", "tools", "api", "failures", "logs"], source?.main ?? source),
    loadText("scenarios/index.json"),
    loadText("lessons/index.json"),
    ...SEARCH_FILES.map((path) => loadText(path)),
  ]);
  guard(() => glue.api_open(scenarios, lessons));
  opened = { glue, searchFiles, generation: currentGeneration() };
  await loadDefaultLanguages(glue);
}

function api() {
  if (!opened) {
    throw new LogariumError("logarium.not_ready", "Logarium is not loaded yet.", { hint: "Call `await init()` first." });
  }
  refuseLost(opened.generation);
  return opened.glue;
}

function refuseLost(generation) {
  if (generation === currentGeneration()) return;
  throw new LogariumError("logarium.crashed", "The WebAssembly instance that owns this object has crashed.", {
    hint: "Call `await init()` again, then restore the simulation from a share link.",
  });
}

export function version() {
  return guard(() => api().api_version());
}

export const { clients, partition, explain, partitionMany } = partitionerApi(api);

export function readKeys(file, options) {
  const { encoding, ...others } = options ?? {};
  // Unlike `instanceof`, this accepts an array from another frame.
  if (!ArrayBuffer.isView(file) || file[Symbol.toStringTag] !== "Uint8Array") {
    throw new LogariumError("file.type", "The file must be a Uint8Array.", {
      path: "file",
      hint: "Use `new Uint8Array(await file.arrayBuffer())` for a File, or `new TextEncoder().encode(text)` for text.",
    });
  }
  refuseOthers("options", others, ["encoding"]);
  if (encoding !== undefined && typeof encoding !== "string") {
    throw new LogariumError("options.encoding", 'The encoding must be a string, such as "windows-1251".', { path: "options.encoding" });
  }
  return JSON.parse(guard(() => api().api_read_keys(file, encoding)));
}

export function identifyClients(samples, options) {
  return identify(api, samples, options);
}

export function assign(assignor, input) {
  const text = json(input, "input");
  return guard(() => api().api_assign(String(assignor), text));
}

export function scenarios() {
  return guard(() => api().api_scenarios());
}

export function selectFiles(paths, access) {
  const { list, read, exclude = [] } = access ?? {};
  if (!Array.isArray(paths) || paths.some((path) => typeof path !== "string") || typeof list !== "function" || typeof read !== "function") {
    throw new LogariumError("options.invalid", "Expected an array of paths, and an object with the functions `list` and `read`.");
  }
  if (!Array.isArray(exclude) || exclude.some((glob) => typeof glob !== "string")) throw new LogariumError("options.invalid", "`exclude` must be an array of globs.");
  return guard(() => api().api_select_files(paths, exclude, (folder) => [...list(folder)], (path, limit) => fileBytes(read(path, limit))));
}

export function importScenario(input) {
  const bytes = fileBytes(input);
  return JSON.parse(guard(() => api().api_import_scenario(bytes)));
}

export const { FailureSearch, findFailures } = failuresApi({ connect: () => connect((glue) => glue.api_failures), json, refuseBadSeed, refuseOthers });

export const { LogReader, explainLogs } = logsApi({ connect: () => connect((glue) => glue.api_logs), json, pixels, refuseOthers });

function connect(exported) {
  const generation = currentGeneration();
  return (...request) => {
    refuseLost(generation);
    return guard(() => exported(api())(...request));
  };
}

export async function compiledModule() {
  await init();
  const { main, parts } = await sharedModule(["tools", "api", "failures", "logs"]);
  return { main, parts };
}

export function checkLesson(input, options = {}) {
  const { name = LESSON_NAME, language, ...others } = options ?? {};
  refuseOthers("options", others, ["name", "language"]);
  const [bytes, tag] = [fileBytes(input), languageTag(language)];
  return JSON.parse(guard(() => api().api_check_lesson(String(name), bytes, tag)));
}

export async function checkCatalog(input) {
  let text = input;
  try {
    if (typeof input !== "string") text = catalogText(fileBytes(input));
  } catch (error) {
    if (error.code !== "language.catalog") throw error;
    return { problems: [{ severity: "error", line: null, message: error.message, hint: null }] };
  }
  await init();
  const [template] = await Promise.all([loadText("languages/messages.pot"), instanceWith(["catalogs"])]);
  return { problems: JSON.parse(guard(() => api().api_check_catalog(text, template))) };
}

export function renderLesson(input, options = {}) {
  const request = renderRequest(input, options);
  return guard(() => api().api_render_lesson(...request));
}

export function renderGif(input, rasterize, options = {}) {
  if (typeof rasterize !== "function") throw new LogariumError("input.invalid", "`rasterize` must be a function.", { path: "rasterize" });
  const request = renderRequest(input, { ...options, width: options?.width ?? GIF_WIDTH });
  return guard(() => api().api_render_gif(...request, rasterize));
}

function renderRequest(input, options) {
  const { name = LESSON_NAME, view, at, step, width, height, theme, focus, language, ...others } = options ?? {};
  refuseOthers("options", others, ["name", "view", "at", "step", "width", "height", "theme", "focus", "language"]);
  const bytes = fileBytes(input);
  const time = at === undefined || at === null ? undefined : milliseconds(at, "options.at");
  const picture = json({ view, theme, focus, language: languageTag(language), width: pixels(width, "options.width"), height: pixels(height, "options.height") }, "options");
  return [String(name), bytes, step?.toString(), time, picture];
}

export function compileFigure(text, options = {}) {
  const { choices = [], ...others } = options ?? {};
  refuseOthers("options", others, ["choices"]);
  if (typeof text !== "string") throw new LogariumError("input.invalid", "The figure text must be a string.", { path: "text" });
  if (!Array.isArray(choices) || !choices.every((choice) => Number.isInteger(choice) && choice >= 0 && choice < 2 ** 32)) {
    throw new LogariumError("options.choices", "`choices` must be an array with one value index for each switch.", { path: "options.choices" });
  }
  const figure = JSON.parse(guard(() => api().api_compile_figure(text, Uint32Array.from(choices))));
  return { ...figure, runs: figure.runs.map((run) => JSON.parse(run)) };
}

function fileBytes(input) {
  if (typeof input === "string") return encoder.encode(input);
  if (input instanceof Uint8Array) return input;
  throw new LogariumError("input.invalid", "The input must be a string or a Uint8Array.", { path: "input" });
}

export function views() {
  return guard(() => api().api_views());
}

export function lessons() {
  return guard(() => api().api_lessons());
}

export function search(query) {
  if (typeof query !== "string") throw new LogariumError("query.invalid", "The query must be a string.", { path: "query" });
  return JSON.parse(guard(() => api().api_search(query, opened.searchFiles)));
}

// A cluster that runs in simulated time, forward and back.
export class Simulation {
  #raw;
  #generation = currentGeneration();

  constructor(scenario, options = {}) {
    if (scenario === adopted) {
      this.#raw = options;
      return;
    }
    const { seed, ...others } = options ?? {};
    refuseOthers("options", others, ["seed"]);
    refuseBadSeed(seed);
    const glue = api();
    this.#raw =
      typeof scenario === "string"
        ? guard(() => glue.simulation_from_name(scenario, seed))
        : guard(() => glue.simulation_from_data(json(scenario, "scenario"), seed));
  }

  static fromLink(link) {
    return new Simulation(adopted, guard(() => api().simulation_from_link(String(link))));
  }

  get now() {
    return this.#call((raw) => raw.now());
  }

  get end() {
    return this.#call((raw) => raw.end());
  }

  get notices() {
    return this.#call((raw) => raw.notices());
  }

  act(command) {
    const text = json(command, "command");
    return this.#call((raw) => raw.act(text));
  }

  advance(ms) {
    return this.#call((raw) => raw.advance(milliseconds(ms)));
  }

  step() {
    return this.#call((raw) => raw.step());
  }

  stepBack() {
    return this.#call((raw) => raw.step_back());
  }

  seek(ms) {
    this.#call((raw) => raw.seek(milliseconds(ms)));
  }

  events(query = {}) {
    const { from, to, kinds, limit, ...others } = query ?? {};
    refuseOthers("query", others, ["from", "to", "kinds", "limit"]);
    const range = [from, to].map((ms, place) => (ms === undefined ? undefined : milliseconds(ms, ["query.from", "query.to"][place])));
    if (limit !== undefined && !(Number.isInteger(limit) && limit >= 0)) {
      throw new LogariumError("query.limit", "The limit must be a whole number, 0 or more.", { path: "query.limit" });
    }
    if (kinds !== undefined && !(Array.isArray(kinds) && kinds.every((kind) => typeof kind === "string"))) {
      throw new LogariumError("query.kinds", "`kinds` must be an array of event kind names.", { path: "query.kinds" });
    }
    return this.#call((raw) => raw.events(...range, kinds, limit));
  }

  snapshot() {
    return this.#call((raw) => raw.snapshot());
  }

  audit() {
    return this.#call((raw) => raw.audit());
  }

  explain() {
    return this.#call((raw) => raw.explain());
  }

  journey(topic, partition, offset) {
    if (typeof topic !== "string") throw new LogariumError("journey.topic", "The topic must be a name, such as \"orders\".", { path: "topic" });
    for (const [path, number] of Object.entries({ partition, offset })) {
      if (!(Number.isSafeInteger(number) && number >= 0)) {
        throw new LogariumError(`journey.${path}`, `The ${path} must be a whole number, 0 or more.`, { path });
      }
    }
    return this.#call((raw) => raw.journey(topic, partition, offset));
  }

  console(line) {
    return this.#call((raw) => raw.console(String(line)));
  }

  undo() {
    return this.#call((raw) => raw.undo());
  }

  branches() {
    return this.#call((raw) => raw.branches());
  }

  openBranch(id) {
    this.#call((raw) => raw.open_branch(id));
  }

  link() {
    return this.#call((raw) => raw.link());
  }

  script() {
    return this.#call((raw) => raw.script());
  }

  traceHash() {
    return this.#call((raw) => raw.trace_hash());
  }

  svg(options = {}) {
    const { view, width, height, theme, focus, language, ...others } = options ?? {};
    if (typeof options === "string") throw new LogariumError("options.invalid", `The options must be an object, such as { view: "${options}" }.`, { path: "options" });
    refuseOthers("options", others, ["view", "width", "height", "theme", "focus", "language"]);
    const size = { width: pixels(width, "options.width"), height: pixels(height, "options.height") };
    return this.#call((raw) => raw.svg(json({ view, theme, focus, language: languageTag(language), ...size }, "options")));
  }

  free() {
    const raw = this.#raw;
    this.#raw = null;
    // Memory of a lost instance went with it.
    if (raw && this.#generation === currentGeneration()) raw.free();
  }

  #call(call) {
    if (!this.#raw) throw new LogariumError("simulation.freed", "This simulation was freed.");
    refuseLost(this.#generation);
    return guard(() => call(this.#raw));
  }
}

function milliseconds(ms, path = "ms") {
  if (typeof ms === "number" && ms >= 0 && ms < Infinity) return ms;
  throw new LogariumError("time.out_of_range", "The time must be a number of milliseconds, 0 or more.", { path });
}

function pixels(length, path) {
  if (length === undefined || length === null) return undefined;
  if (Number.isFinite(length)) return Math.min(Math.max(Math.floor(length), 0), 0x7fffffff);
  throw new LogariumError(path, "The width and height must be numbers of pixels.", { path });
}

function refuseBadSeed(seed) {
  if (seed !== undefined && !(Number.isSafeInteger(seed) && seed >= 0)) {
    throw new LogariumError("options.seed", "The seed must be a whole number from 0 to 9007199254740991.", { path: "options.seed" });
  }
}

function refuseOthers(path, others, known) {
  const [name] = Object.keys(others);
  if (name === undefined) return;
  throw new LogariumError(`${path}.unknown_field`, `There is no field "${name}" here. The valid fields are ${known.join(", ")}.`, {
    path: `${path}.${name}`,
  });
}

// Plain data crosses into wasm as JSON, so that a misspelled field is found and named.
function json(value, what) {
  if (value === null || typeof value !== "object" || Array.isArray(value)) {
    throw new LogariumError(`${what}.invalid`, `The ${what} must be an object.`, { path: what });
  }
  try {
    return JSON.stringify(value);
  } catch (error) {
    throw new LogariumError(`${what}.invalid`, `The ${what} must be plain data: ${error.message}`, { path: what });
  }
}

defineWidget();
watchFences();
