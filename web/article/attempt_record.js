// All that this browser knows of one attempt: the platform's values, earlier visits, other tabs and this page.
// @ts-check
import { newInteractions, pointOf } from "./interactions.js";
import { marksIn } from "./progress.js";

/** @typedef {import("./attempt.js").Copy} Copy */

/** @param {(number | null)[]} percents */
function highest(...percents) {
  const known = percents.filter((percent) => percent !== null);
  return known.length > 0 ? Math.max(...known) : null;
}

/** @param {number} percent */
const rounded = (percent) => Math.round(percent * 100) / 100;

/** It only grows: a point keeps its first result, and neither the score nor the status falls. */
export class AttemptRecord {
  #progress;
  #stored;
  #storedMarks;
  /** Its `data` is not kept up to date, because `#progress` holds the marks. @type {Copy} */
  #copy;
  /** When this page first sent the attempt's id, unless that failed. @type {number | null} */
  #idSentAt = null;

  /**
   * @param {import("./progress.js").Progress} progress
   * @param {import("./platform.js").Stored} stored
   * @param {Copy} copy
   */
  constructor(progress, stored, copy) {
    this.#progress = progress;
    this.#stored = { ...stored, percent: stored.percent && rounded(stored.percent) };
    this.#storedMarks = marksIn(stored.data);
    this.#copy = { ...copy, interactions: [], percent: this.#stored.percent, isComplete: stored.isComplete };
    progress.attemptId = copy.id;
    this.merge(copy);
    // What is restored last wins, and another device may have answered first.
    progress.restore(stored.data);
  }

  /**
   * Adds what an earlier visit or another tab knew. A copy of another attempt is ignored.
   * @param {Copy} other
   */
  merge(other) {
    if (other.id !== this.#copy.id) return;
    this.#progress.restore(other.data);
    this.#add(other.interactions.filter((interaction) => !this.#isStored(interaction)));
    this.#copy.idSentAt ??= other.idSentAt;
    this.raise(other);
  }

  /** Adds this page's new answers, and returns whether there were any. */
  addAnswers() {
    return this.#add(newInteractions(this.#progress.results));
  }

  /**
   * Notes a score and a status that go to the platform. They outlast an upload that resets some of the marks.
   * @param {{ percent: number | null, isComplete: boolean }} results
   */
  raise({ percent, isComplete }) {
    this.#copy.percent = highest(this.#copy.percent, percent);
    this.#copy.isComplete ||= isComplete;
  }

  /**
   * @param {boolean} isSent Whether a save of this page that carried the id has not failed.
   * @param {number} now
   */
  noteIdSent(isSent, now) {
    this.#idSentAt = isSent ? (this.#idSentAt ?? now) : null;
  }

  /** The score of this article's marks in percent, or null. */
  ownPercent() {
    const total = this.#progress.total();
    return total?.decided ? rounded((total.score / total.max) * 100) : null;
  }

  /** What the platform should hold. */
  results() {
    const percent = highest(this.ownPercent(), this.#copy.percent);
    const isComplete = Boolean(this.#progress.total()?.isComplete) || this.#copy.isComplete;
    return { data: this.#progress.suspendData(), percent, isComplete, interactions: this.#copy.interactions };
  }

  /** Whether the marks add up to more than any score that went to the platform. */
  hasUnsentScore() {
    return (this.ownPercent() ?? -1) > (this.#copy.percent ?? -1);
  }

  /** Whether there are results that the platform lacked when the page opened. A new step is no result. */
  hasNews() {
    const { interactions, percent, isComplete } = this.#copy;
    return interactions.length > 0 || percent !== this.#stored.percent || isComplete !== this.#stored.isComplete;
  }

  /** @returns {Copy} */
  copy() {
    return { ...this.#copy, data: this.#progress.fullData(), idSentAt: this.#copy.idSentAt ?? this.#idSentAt };
  }

  /**
   * Appends the interactions of new points, and returns whether there were any. Every tab has them in the same order,
   * and so gives them the same numbers.
   * @param {import("./interactions.js").Interaction[]} interactions
   */
  #add(interactions) {
    const keyOf = (/** @type {{ id: string }} */ interaction) => Object.values(pointOf(interaction)).join(" ");
    const known = new Set(this.#copy.interactions.map(keyOf));
    const added = interactions.filter((interaction) => !known.has(keyOf(interaction)));
    this.#copy.interactions = [...this.#copy.interactions, ...added];
    return added.length > 0;
  }

  /** @param {import("./interactions.js").Interaction} interaction */
  #isStored(interaction) {
    const { widgetId, point } = pointOf(interaction);
    const mark = this.#storedMarks.get(widgetId)?.[point];
    return mark === "1" || mark === "0";
  }
}
