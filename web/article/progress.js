// The learner's results in an article, and their form in `cmi.suspend_data`.
// See docs/contributing/stored-formats.md.
// @ts-check
import { HASH_LENGTH, shortHash } from "./hash.js";
import { rearranged } from "./marks.js";

/** @typedef {import("../logarium.js").QuestionResponse | null} Response */

/** SCORM 1.2's limit, less the character that a retry adds; see platform.js. */
const DATA_LENGTH_MAX = 4095;
/** So many widgets fit into it with 1,000 points. */
export const WIDGETS_MAX = 500;
const VERSION = "L1";
const STEP = /^[\w-]+$/;
const ENTRY = new RegExp(`^([0-9a-z]{${HASH_LENGTH}})([10x-]+|!|)(?:=([\\w-]+))?$`);
/** Follows a built-in lesson's entry, and has the hash of each point's id. */
const POINTS_ENTRY = new RegExp(`^([0-9a-z]{${HASH_LENGTH}}):((?:[0-9a-z]{${HASH_LENGTH}})+)$`);
const ATTEMPT_ENTRY = /;@([0-9a-z]+)(?=;|$)/;
const HASH = new RegExp(`.{${HASH_LENGTH}}`, "g");

/** @type {(marks: string, kinds: string) => number} */
const count = (marks, kinds) => [...marks].filter((mark) => kinds.includes(mark)).length;

/** @type {(first: string, later: string) => string} */
const keepFirstResults = (first, later) => [...first].map((mark, index) => (mark === "-" ? later[index] : mark)).join("");

/**
 * Splits stored data into the entries of its widgets. Skips what is damaged.
 * @param {string} data
 */
function entriesIn(data) {
  const [version, ...texts] = data.split(";");
  const pointsById = new Map(texts.map((text) => POINTS_ENTRY.exec(text) ?? []).map(([, id, hashes]) => [id, hashes?.match(HASH)]));
  const matches = version === VERSION ? texts.map((text) => ENTRY.exec(text)) : [];
  return matches.filter((match) => match !== null).map(([, id, marks, step = ""]) => {
    const points = pointsById.get(id);
    return { id, marks, step, points: points?.length === marks.length ? points : null };
  });
}

/**
 * The marks in stored data, by the id of their widget.
 * @param {string} data
 */
export const marksIn = (data) => new Map(entriesIn(data).map(({ id, marks }) => [id, marks]));

/**
 * The id that the first visit gave the attempt, or null.
 * @param {string} data
 */
export const attemptIdIn = (data) => ATTEMPT_ENTRY.exec(data)?.[1] ?? null;

/** The results of one widget. */
export class Result {
  /** As in `logarium-score`; null if the widget has no steps, or has not loaded. @type {string | null} */
  marks = null;
  /**
   * The hashes of the points' ids. Only a built-in lesson needs them, because the text of any other widget is part of
   * its id. @type {string[] | null}
   */
  points = null;
  /** The slug, if the widget shows a built-in lesson. */
  lesson = "";
  /** The learner has reached the last step. */
  isFinished = false;
  /** The id of the step to resume at. */
  step = "";
  isLoaded = false;
  /**
   * The first response for each point that has been decided in this visit, by the point's index. Null for a goal.
   * @type {Map<number, Response>}
   */
  newResponses = new Map();

  /** @param {string} id */
  constructor(id) {
    this.id = id;
  }

  get score() {
    return count(this.marks ?? "", "1");
  }

  get decided() {
    return count(this.marks ?? "", "10");
  }

  get max() {
    return count(this.marks ?? "", "10-");
  }

  /**
   * Whether a widget that has opened at the stored step still offers every open point.
   * @param {{ marks: string, points?: string[] }} detail That of `logarium-score`.
   */
  canResume(detail) {
    const earlier = this.#inOrderOf(this.#markedBy(detail));
    return earlier !== null && [...earlier].every((mark, index) => mark !== "-" || detail.marks[index] === "-");
  }

  /** @param {{ marks: string, points?: string[], done: boolean, responses?: Response[] }} detail That of `logarium-score`. */
  update(detail) {
    this.addLater(this.#markedBy(detail), detail.responses ?? []);
    this.isFinished ||= detail.done;
  }

  /**
   * Adds marks for the points that are still open. Earlier marks that cannot be matched with them are replaced.
   * @param {import("./marks.js").Marked} later
   * @param {Response[]} responses
   */
  addLater(later, responses) {
    const earlier = this.#inOrderOf(later);
    // The responses are kept by position.
    if (earlier === null || String(later.points) !== String(this.points)) this.newResponses.clear();
    [...later.marks].forEach((mark, point) => {
      const wasOpen = earlier === null || earlier[point] === "-";
      if (wasOpen && "10".includes(mark)) this.newResponses.set(point, responses[point] ?? null);
    });
    this.marks = earlier === null ? later.marks : keepFirstResults(earlier, later.marks);
    this.points = later.points;
  }

  /**
   * Adds the marks of an earlier visit or of another tab, which replace any results of this visit.
   * @param {import("./marks.js").Marked} stored
   */
  addEarlier(stored) {
    if (this.marks === null) return void Object.assign(this, stored);
    const earlier = rearranged(stored, { marks: this.marks, points: this.points }, this.lesson);
    if (earlier === null) return;
    this.marks = keepFirstResults(earlier, this.marks);
    this.newResponses = new Map([...this.newResponses].filter(([point]) => earlier[point] === "-"));
  }

  /** @param {{ marks: string, points?: string[] }} detail */
  #markedBy({ marks, points = [] }) {
    return { marks, points: this.lesson && points.length > 0 ? points.map(shortHash) : null };
  }

  /** @param {import("./marks.js").Marked} other */
  #inOrderOf(other) {
    return this.marks === null ? null : rearranged({ marks: this.marks, points: this.points }, other, this.lesson);
  }
}

export class Progress {
  hasSeenEnd = false;
  /** See attempt.js. */
  attemptId = "";
  /**
   * The stored results of widgets that this article lacks, by id. They may belong to a later upload, so they are stored
   * again. @type {Map<string, Result>}
   */
  #foreign = new Map();
  #formerIds;

  /**
   * @param {string[]} contents What each widget shows. Results follow it, wherever the widget stands in the article.
   * @param {(string | null)[]} [formerIds] The id that an earlier release gave each widget, if it was another.
   */
  constructor(contents, formerIds = []) {
    this.#formerIds = formerIds;
    const ids = new Set();
    this.results = contents.map((content) => {
      let id = shortHash(content);
      for (let copy = 2; ids.has(id); copy += 1) id = shortHash(`${copy} ${content}`);
      ids.add(id);
      return new Result(id);
    });
  }

  /** The sums; null until every widget has loaded, because a score out of too few points could not be taken back. */
  total() {
    if (!this.results.every(({ isLoaded }) => isLoaded)) return null;
    const sum = (/** @type {"score" | "decided" | "max"} */ name) => this.results.reduce((sum, result) => sum + result[name], 0);
    const [score, decided, max] = [sum("score"), sum("decided"), sum("max")];
    const isRead = this.hasSeenEnd && this.results.every(({ marks, isFinished }) => marks === null || isFinished);
    return { score, decided, max, isComplete: max > 0 ? decided === max : isRead };
  }

  /**
   * Adds stored results, which came first and so win.
   * @param {string} data
   */
  restore(data) {
    for (const { result, stored } of this.#read(data)) result.addEarlier(stored);
  }

  /**
   * Adds results that an earlier visit could not save. They count only for points that the platform has left open.
   * @param {string} data
   * @param {Record<string, Response[]>} responses Those of that visit, by widget and point.
   */
  recover(data, responses) {
    for (const { result, stored } of this.#read(data)) {
      if (stored.marks) result.addLater(stored, responses[result.id] ?? []);
    }
  }

  /**
   * Takes the steps from stored data, and returns its marks.
   * @param {string} data
   */
  #read(data) {
    const own = new Map(this.results.map((result, index) => [this.#formerIds[index] ?? result.id, result]));
    for (const result of this.results) own.set(result.id, result);
    const found = [];
    for (const { id, marks, step, points } of entriesIn(data)) {
      const result = own.get(id) ?? this.#foreign.get(id) ?? new Result(id);
      if (!own.has(id)) this.#foreign.set(id, result);
      // The learner continues where most is done.
      const isFurther = count(marks, "10") > result.decided;
      if (step && (isFurther || !result.step)) result.step = step;
      if (marks === "!") result.isFinished = true;
      else found.push({ result, stored: { marks, points } });
    }
    return found;
  }

  /** The text to store where there is room for everything. */
  fullData() {
    return this.#write({ hasForeign: true, hasSteps: true, hasPoints: true });
  }

  /** The text to store on the platform, with as much detail as fits. Null if not even this article's marks do. */
  suspendData() {
    const forms = [{ hasForeign: true, hasSteps: true, hasPoints: true }, { hasSteps: true, hasPoints: true }, { hasPoints: true }, {}];
    return forms.map((form) => this.#write(form)).find((data) => data.length <= DATA_LENGTH_MAX) ?? null;
  }

  /** @param {{ hasForeign?: boolean, hasSteps?: boolean, hasPoints?: boolean }} form */
  #write({ hasForeign, hasSteps, hasPoints }) {
    const results = hasForeign ? [...this.results, ...this.#foreign.values()] : this.results;
    const entries = results.map(({ id, marks, points, decided, isFinished, step }) => {
      const place = hasSteps && STEP.test(step) ? `=${step}` : "";
      if (decided === 0 && !isFinished && !place) return "";
      const ids = hasPoints && points ? `;${id}:${points.join("")}` : "";
      return `;${id}${marks || (isFinished ? "!" : "")}${place}${ids}`;
    });
    return `${VERSION}${entries.join("")};@${this.attemptId}`;
  }
}
