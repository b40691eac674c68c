// Keeps a learning platform and the browser's copy up to date with the learner's progress.
// @ts-check
import { chooseCopy, splitAtRevision } from "./attempt.js";
import { AttemptRecord } from "./attempt_record.js";
import { Freshness } from "./freshness.js";
import { takeReleasedCopy } from "./released_copy.js";

/**
 * @typedef {object} Browser
 * @property {import("./browser_copy.js").BrowserCopies} copies
 * @property {() => Storage} localStorage
 * @property {string} address The page's path.
 * @property {number} openedAt When the platform's page was requested, in milliseconds since 1970.
 * @property {() => number} now
 */

export class Reporter {
  /** The id of the widget that the learner used last. */
  location = "";
  /** The platform's score in percent, if it is higher than that of this article's results. @type {number | null} */
  higherScore = null;
  hasFailed = false;
  /** A preview saves no results, because Moodle would add them to the learner's attempt. */
  isPreview = false;
  #platform;
  #progress;
  #browser;
  #changed;
  #freshness;
  /** @type {Promise<void> | null} */
  #opening = null;
  /** Null until the stored results have been read. @type {AttemptRecord | null} */
  #record = null;
  /** Whether this page has answers that it has not sent. */
  #hasUnsentAnswers = false;
  /** The state that was last sent to the platform, and the copy that was last written, as JSON. */
  #last = { sent: "", copied: "" };

  /**
   * @param {import("./platform.js").Platform} platform
   * @param {import("./progress.js").Progress} progress
   * @param {Browser} browser
   * @param {() => void} changed Called when something that the learner sees has changed by itself.
   */
  constructor(platform, progress, browser, changed) {
    this.#platform = platform;
    this.#progress = progress;
    this.#browser = browser;
    this.#changed = changed;
    this.#freshness = new Freshness(browser.now);
    platform.onLoss = () => this.#handleLoss();
  }

  /** Whether this browser keeps the results for a later visit. */
  get hasCopy() {
    return this.#browser.copies.isKept;
  }

  /** Whether the learner has results that are known not to be saved. */
  get hasUnsavedResults() {
    return this.hasFailed || this.#hasUnsentAnswers || (this.#isStale() && Boolean(this.#record?.hasUnsentScore()));
  }

  /** Whether only a new visit can save. Without a copy, the learner has to know that before answering. */
  get mustReopen() {
    const wouldLoseAnswers = !this.hasCopy && !this.#progress.total()?.isComplete;
    return this.#isStale() && (this.hasUnsavedResults || wouldLoseAnswers);
  }

  /** Whether results went out in a way that only a later visit can confirm. */
  get isUnconfirmed() {
    return Boolean(this.#record?.hasNews()) && this.#platform.hasSentBeacon;
  }

  /** Notes that the learner is at this page. */
  noteInput() {
    this.#freshness.noteInput();
  }

  /** Saves what has changed, or could not be saved. It waits only until the stored results have been read. */
  async sync() {
    if (!this.#record) await (this.#opening ??= this.#open());
    const record = this.#record;
    if (!record) return;
    if (record.addAnswers()) this.#hasUnsentAnswers = true;
    if (this.#maySave(record)) this.#save(record);
    else this.#platform.withdrawRetry();
    this.#writeCopy(record);
  }

  /** Ends the session, because the page is closing. */
  finish() {
    if (this.#record) {
      if (this.#mayResend(this.#record) && this.#platform.prepareFinalSave()) this.#last.sent = "";
      this.sync();
    }
    try {
      this.#platform.finish();
    } catch {
      this.hasFailed = true;
    }
  }

  /** Reads the platform and the browser's copy. Nothing is saved before that. */
  async #open() {
    const stored = await this.#platform.open().catch(() => null);
    this.hasFailed = !stored;
    if (!stored) {
      this.#opening = null;
      return;
    }
    this.location ||= stored.location;
    this.isPreview = stored.isPreview;
    if (stored.isPreview) return this.#progress.restore(stored.data);

    // Other tabs may write while this one waits for its copy.
    const { copies, address, openedAt, now } = this.#browser;
    /** @type {import("./attempt.js").Copy[]} */
    const missed = [];
    copies.onCopy = (copy) => missed.push(copy);
    const { before, after } = splitAtRevision(address);
    const widgets = this.#progress.results.map(({ id }) => id);
    const visit = { learner: stored.learner, activity: before + after, widgets, openedAt };
    const { copy, isFromElsewhere } = await copies.claim((all) => chooseCopy(all, visit, stored.data));

    const record = new AttemptRecord(this.#progress, stored, copy);
    const released = takeReleasedCopy(this.#browser, copy);
    if (released) this.#progress.recover(released.data, released.responses ?? {});
    missed.forEach((other) => record.merge(other));
    copies.onCopy = (other) => {
      record.merge(other);
      this.#changed();
    };
    this.#record = record;

    // Opening the activity again must always help, so only a browser that will recognize the attempt may distrust it.
    this.#freshness = new Freshness(now);
    this.#freshness.isOpenElsewhere = Boolean(isFromElsewhere) && !stored.hasEndedVisit && !released && copies.isKept;
  }

  /** Whether saving could replace better results from another device. */
  #isStale() {
    return this.#record !== null && !this.#freshness.allows(this.#record.results());
  }

  /** @param {AttemptRecord} record */
  #maySave(record) {
    const isRetry = this.hasFailed && record.hasNews();
    return !this.#isStale() && (!isRetry || this.#freshness.allowsRetry(record.results()));
  }

  /** @param {AttemptRecord} record */
  #state(record) {
    return { ...record.results(), location: this.location };
  }

  /**
   * Whether the values that this page has sent are worth sending again, and are still the latest.
   * @param {AttemptRecord} record
   */
  #mayResend(record) {
    return record.hasNews() && this.#maySave(record) && JSON.stringify(this.#state(record)) === this.#last.sent;
  }

  /** @param {AttemptRecord} record */
  #save(record) {
    const state = this.#state(record);
    if (this.hasFailed || JSON.stringify(state) !== this.#last.sent) {
      record.raise(state);
      this.#last.sent = JSON.stringify(state);
      this.#hasUnsentAnswers = false;
      try {
        this.#platform.save(state, { needsProof: this.hasFailed, resends: record.hasNews() });
        this.hasFailed = false;
      } catch {
        this.hasFailed = true;
      }
    }
    // A platform may round a score.
    const best = Math.round(state.percent ?? 0);
    const isHigher = this.#progress.total() !== null && best > Math.round(record.ownPercent() ?? 0);
    this.higherScore = isHigher ? best : null;
  }

  #handleLoss() {
    if (!this.#record) return;
    this.hasFailed = true;
    if (this.#mayResend(this.#record)) this.#platform.prepareRetry();
    this.#writeCopy(this.#record);
    this.#changed();
  }

  /** @param {AttemptRecord} record */
  #writeCopy(record) {
    record.noteIdSent(this.#platform.hasSentData, this.#browser.now());
    const copy = record.copy();
    if (this.hasCopy && JSON.stringify(copy) === this.#last.copied) return;
    this.#last.copied = JSON.stringify(copy);
    this.#browser.copies.write(copy).then(this.#changed);
  }
}
