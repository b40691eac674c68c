// Works out which of the site's files a widget can request, whatever its reader clicks. The command line and the Share
// dialog both use this, so it needs no DOM and no Node.
// @ts-check

/** @typedef {Record<string, string | undefined>} Attributes */

/**
 * @typedef {object} Site A site's files. As in its scripts, `assets/` stands for the folder with the hash.
 * @property {string[]} paths
 * @property {(path: string) => string} read
 */

/**
 * @typedef {object} Table The files of each kind of content, which `posters.mjs` writes during the build.
 * @property {Record<string, string[] | undefined>} uses By the `Use` in `web/ui/src/loading/parts.rs`.
 * @property {Record<string, string[] | undefined>} views By each spelling of the view's name.
 * @property {Record<string, string[] | undefined>} posters By a lesson's slug, or by `view/ID` for a view's own simulation.
 * @property {string[]} panels The names of a figure's panels.
 */

export const TABLE = "assets/needs.json";
/** A development build is not split, so its main module holds all code. */
const UNSPLIT = { uses: {}, views: {}, posters: {}, panels: [] };
/** Every widget has these files. */
const ALWAYS = /^(_headers|licenses\.txt|assets\/(main\.wasm|fonts\/.*|styles\/(fonts|tokens|keys_widget)\.css))$/;
/** The data that only some widgets read. */
const DATA = /^(glossary\.toml$|(lessons|practice|scenarios)\/|assets\/styles\/all_widget\.css$)/;
/** The first word of figure text names its view. */
const FIGURE_VIEW = /^[ \t]*([a-z]+)/im;
/** The rest of a line after the option that may name panels. */
const AFTER_PANELS_OPTION = /\b(?:show|panels)[ \t]*=.*/gi;
/** A scenario without a view opens in one of these. */
const DEFAULT_VIEWS = ["transaction", "group", "topic"];
/** These views show a built-in simulation if the widget names nothing else. */
const SANDBOXES = ["transaction", "group", "overview"];
const LANGUAGE_OPTION = /\blanguage[ \t]*=[^\w\n]*([\w-]+)/gi;
/** `en-XA` is the pseudo-language. */
const ENGLISH = /^(en(?![-_]xa)([-_].*)?)?$/i;
/** The name of the `cluster` view at the start of a string or of a line of figure text, but not as a key. */
const CLUSTER_VIEW = /(["']|^|\\n)[ \t]*(view\W{1,20})?(cluster|brokers)\b(?!["']?\s*[=.]|"\s*:)/im;
/** The only panel that is in the tools. */
const ASSIGNOR_BENCH = /assignor[-_]bench/i;
const LESSON_INDEX = "lessons/index.json";

/** A widget names a lesson, a scenario or a practice item that the site does not have. */
export class UnknownContent extends Error {
  /**
   * @param {string} kind
   * @param {string} id
   */
  constructor(kind, id) {
    super(`There is no built-in ${kind} ${JSON.stringify(id)}. Check the id, or set src to your own file.`);
  }
}

/** The files that some widgets need. */
export class WidgetFiles {
  /** @type {Set<string>} */
  #needed = new Set();
  #all;
  #read;
  /** @type {Table} */
  #table;

  /** @param {Site} site */
  constructor({ paths, read }) {
    this.#all = new Set(paths);
    this.#read = read;
    this.#table = this.#all.has(TABLE) ? JSON.parse(read(TABLE)) : UNSPLIT;
    this.#add(...this.#matching(ALWAYS));
    this.#addUse("Always");
  }

  /** @param {string} path */
  has(path) {
    return this.#needed.has(path);
  }

  /**
   * Adds what a widget needs. If that is unknown, it returns a sentence that says why.
   * @param {Attributes} attributes
   * @throws {UnknownContent}
   */
  addContent(attributes) {
    const [figure, own, lesson, scenario, practice, link, view] = ["figure", "lesson-text", "lesson", "scenario", "practice", "link", "view"].map((name) => attributes[name]?.trim());
    const hasSource = Boolean(figure || own || lesson || scenario || practice);
    this.addLanguage(attributes);
    if (link) return "A widget's share link may refer to any lesson or scenario.";
    if (!hasSource && view === "keys") return null;
    if (!hasSource && !SANDBOXES.includes(view ?? "")) return "A widget does not name what it shows.";

    this.#add("assets/styles/all_widget.css");
    if (figure) this.#addFigure(figure);
    if (own) this.#addOwnFile(own);
    if (lesson) this.#addLesson(lesson, Boolean(attributes.topic));
    if (scenario) this.#addScenario(scenario, Object.hasOwn(this.#table.views, view ?? ""));
    if (practice) this.#addPractice(practice);
    if (!hasSource) this.#addPoster(`view/${view}`);
    if (!figure && !practice) this.#addSimulation(view, attributes.panels);
    return null;
  }

  /** Adds all that any English widget can need. */
  addAnyContent() {
    const uses = Object.keys(this.#table.uses).filter((use) => use !== "Language");
    uses.forEach((use) => this.#addUse(use));
    this.#add(...this.#matching(DATA));
  }

  /**
   * Adds the catalog for the attributes of a widget or a script tag.
   * @param {Attributes} attributes
   */
  addLanguage({ language = "", messages }) {
    const base = language.trim().toLowerCase().split(/[-_@]/)[0];
    // Without `language`, the header of the teacher's catalog chooses the shipped catalog that it corrects.
    if (messages && !base) this.addAllLanguages();
    if (messages || !ENGLISH.test(language.trim())) this.#addUse("Language");
    this.#add(`languages/${base}.po`);
  }

  /** Adds every language, and returns whether that has added a file. */
  addAllLanguages() {
    const missing = this.#matching(/^languages\/[a-z]{2,3}\.po$/).filter((path) => !this.#needed.has(path));
    this.#add(...missing);
    this.#addUse("Language");
    return missing.length > 0;
  }

  addFrame() {
    this.#add("assets/styles/embed.css");
    this.#add("start_check.js");
  }

  /** @param {string} text */
  #addFigure(text) {
    this.#addUse("Figure");
    const view = FIGURE_VIEW.exec(text)?.[1].toLowerCase() ?? "";
    /** @type {string[]} */
    const shown = text.match(AFTER_PANELS_OPTION)?.join(" ").toLowerCase().match(/[a-z-]+/g) ?? [];
    if (shown.some((word) => this.#table.panels.includes(word))) this.#addUse("Panels");
    if (shown.includes("terminal")) this.#addUse("Terminal");
    // The tools include every view, so they cover a name that was misread here.
    const isKnown = view === "sketch" || Object.hasOwn(this.#table.views, view);
    if (!isKnown) this.#addUse("Tools");
    this.#addView(view);
    for (const [, language] of text.matchAll(LANGUAGE_OPTION)) this.addLanguage({ language });
  }

  /**
   * @param {string | undefined} view
   * @param {string | undefined} panels
   */
  #addSimulation(view, panels) {
    this.#add(LESSON_INDEX, "glossary.toml");
    this.#addUse("Simulation");
    if (view) this.#addView(view);
    if (panels) this.#addUse("Panels", "OwnLesson");
    // In the `cluster` view, the steps of a lesson can open any panel.
    if (ASSIGNOR_BENCH.test(panels ?? "") || CLUSTER_VIEW.test(view ?? "")) this.#addUse("Tools");
  }

  /** @param {string} text A lesson, a scenario, or a figure in a file with another extension. */
  #addOwnFile(text) {
    const isTomlOrJson = /^\s*(\[|\{|[\w."-]+\s*=)/.test(text.replace(/^[ \t]*(#|\/\/).*/gm, ""));
    if (!isTomlOrJson) return this.#addFigure(text);
    this.#addUse("OwnLesson");
    if (CLUSTER_VIEW.test(text)) this.#addView("cluster");
    if (ASSIGNOR_BENCH.test(text)) this.#addUse("Tools");
    this.#addScenariosNamedIn(text);
  }

  /**
   * @param {string} slug
   * @param {boolean} isRenamed Whether the widget renames the topic, which it does in the lesson's source.
   */
  #addLesson(slug, isRenamed) {
    /** @type {{ groups: { lessons: { slug: string, incident?: string, scenarios?: string[] }[] }[] }} */
    const { groups } = JSON.parse(this.#read(LESSON_INDEX));
    const entry = groups.flatMap(({ lessons }) => lessons).find((lesson) => lesson.slug === slug);
    if (!entry) throw new UnknownContent("lesson", slug);
    if (entry.incident && !entry.scenarios) return this.#addPractice(entry.incident);
    this.#addPoster(slug);
    if (isRenamed) this.#add(`lessons/${slug}.toml`);
  }

  /** @param {string} name */
  #addPoster(name) {
    const files = this.#table.posters[name];
    // A development build has no posters, and reads the sources of lessons and scenarios.
    this.#add(`assets/posters/${name}.json`, ...(files ?? this.#matching(DATA)));
  }

  /**
   * @param {string} name
   * @param {boolean} hasView
   */
  #addScenario(name, hasView) {
    if (!this.#all.has(`scenarios/${name}.toml`)) throw new UnknownContent("scenario", name);
    this.#addScenariosNamedIn(name);
    if (!hasView) DEFAULT_VIEWS.forEach((view) => this.#addView(view));
  }

  /** @param {string} id */
  #addPractice(id) {
    const path = `practice/${id.toUpperCase()}.toml`;
    if (!this.#all.has(path)) throw new UnknownContent("practice item", id);
    this.#add(path, "practice/index.toml", "glossary.toml");
    this.#addUse("Practice");
    this.#addScenariosNamedIn(this.#read(path));
  }

  /** @param {string} text */
  #addScenariosNamedIn(text) {
    for (const word of new Set(text.match(/[\w-]+/g))) this.#add(`scenarios/${word}.toml`, `scenarios/prepared/${word}.json`);
  }

  /** @param {string} name */
  #addView(name) {
    if (Object.hasOwn(this.#table.views, name)) this.#add(...(this.#table.views[name] ?? []));
  }

  /** @param {string[]} uses */
  #addUse(...uses) {
    this.#add(...uses.flatMap((use) => this.#table.uses[use] ?? []));
  }

  /** @param {string[]} paths Those that the site does not have are ignored. */
  #add(...paths) {
    for (const path of paths) if (this.#all.has(path)) this.#needed.add(path);
  }

  /** @param {RegExp} pattern */
  #matching(pattern) {
    return [...this.#all].filter((path) => pattern.test(path));
  }
}
