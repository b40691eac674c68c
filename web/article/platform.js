// Talks to a learning platform through the SCORM 1.2 run-time API.
//
// Moodle sends only the values that differ from the last commit, even if that commit failed, and it compares scores as
// numbers. So a value is sent again only after a commit with a substitute in its place.
// @ts-check
import { Receipts } from "./receipts.js";

/**
 * @typedef {Record<`LMS${"Initialize" | "Finish" | "GetValue" | "SetValue" | "Commit" | "GetLastError"}`, (...args: string[]) => unknown>} Api
 * @typedef {{ API: Api, closed?: boolean } & import("./receipts.js").WatchedWindow} ApiWindow
 * @typedef {import("./interactions.js").Interaction} Interaction
 * @typedef {{ name: string, value: string, receipt?: import("./receipts.js").Receipt, isStaged?: boolean }} Written
 */

/**
 * What the platform held when its page opened.
 * @typedef {object} Stored
 * @property {string} data
 * @property {string} location
 * @property {string} learner
 * @property {number | null} percent
 * @property {boolean} isComplete
 * @property {boolean} isPreview
 * @property {boolean} hasEndedVisit False if the platform says that no session of this attempt has ended.
 */

/** Only the platform decides between these. */
const GRADED_STATUSES = ["passed", "failed"];
const FINAL_STATUSES = ["completed", ...GRADED_STATUSES];
/** "General exception" and "Not initialized". After other errors, a read finds that the platform has no such value. */
const READ_FAILURES = ["101", "301"];
const NO_TIME = /^[0:.]+$/;
const DATA = "cmi.suspend_data";
const STATUS = "cmi.core.lesson_status";
const EXIT = "cmi.core.exit";
const INTERACTIONS = "cmi.interactions.";
/** A change of a score that is too small to change a grade. */
const SCORE_STEP = 1e-6;
/** Stands for the commit that a withdrawn value never got. @type {import("./receipts.js").Receipt} */
const WITHDRAWN = { start: 0, end: 0, outcome: "lost", isBeacon: false };

/**
 * The nearest window with the API: among the ancestors, then among the opener's, and so on.
 * @param {Window} start
 * @returns {ApiWindow | null}
 */
export function findApi(start) {
  const visited = new Set();
  for (let at = start; at && !visited.has(at); at = at.parent && at.parent !== at ? at.parent : at.opener) {
    visited.add(at);
    try {
      const candidate = /** @type {Window & ApiWindow} */ (at);
      if (typeof candidate.API?.LMSInitialize === "function") return candidate;
    } catch {
      // A window of another origin shows only its parent and its opener.
    }
  }
  return null;
}

/** @param {Written} written */
const isLost = ({ receipt }) => receipt?.outcome === "lost";

/** @param {Written} written */
const isDoubted = ({ receipt }) => Boolean(receipt?.isDoubted);

/** @param {Written} written */
const isInFlight = ({ receipt }) => Boolean(receipt?.isBeacon) && receipt?.outcome === "unknown";

/**
 * Whether a value says more than that the session has begun. Interactions are left out, because they cannot be read, so
 * no later visit could repair a substitute.
 * @param {Written} written
 */
const isResult = ({ name, value }) => name !== EXIT && !name.startsWith(INTERACTIONS) && value !== "incomplete" && value !== "";

/**
 * The closest value that differs. Data and locations are read the same, and a status is never raised.
 * @param {Written} written
 */
function substitute({ name, value }) {
  if (name === STATUS) return value === "completed" ? "incomplete" : "browsed";
  if (name === EXIT) return "";
  if (name.startsWith(INTERACTIONS)) return interactionSubstitute(name, value);
  if (name.startsWith("cmi.core.score.")) return Math.abs(Number(value) - SCORE_STEP).toFixed(6);
  return name === DATA ? `${value};` : `${value} `;
}

/**
 * A different value that is valid for an element of an interaction.
 * @param {string} name
 * @param {string} value
 */
function interactionSubstitute(name, value) {
  if (name.endsWith(".id")) return `${value}-`;
  if (name.endsWith(".type")) return value === "performance" ? "fill-in" : "performance";
  if (name.endsWith(".result")) return "neutral";
  return value === "0" ? "1" : "0";
}

/** One session. Its methods throw if the platform refuses. */
export class Platform {
  /** Called when a commit that had reported success turns out to be lost. */
  onLoss = () => {};
  #window;
  #receipts;
  /** This session's values by name, each with the commit that carried it. @type {Map<string, Written>} */
  #written = new Map();
  /** The ids of the interactions that this session has added. @type {Set<string>} */
  #reported = new Set();
  /** The commits that carried new data. @type {import("./receipts.js").Receipt[]} */
  #dataReceipts = [];
  #isOpen = false;
  #start = performance.now();

  /** @param {ApiWindow} window */
  constructor(window) {
    this.#window = window;
    this.#receipts = new Receipts(window, () => {
      if (this.#isOpen && [...this.#written.values()].some(isLost)) this.onLoss();
    });
  }

  /** Whether the platform has probably received this session's data at least once. */
  get hasSentData() {
    return this.#dataReceipts.some(({ outcome, isDoubted }) => outcome !== "lost" && !isDoubted);
  }

  /** Whether the latest value of any result went out as a beacon. */
  get hasSentBeacon() {
    return [...this.#written.values()].some((written) => written.receipt?.isBeacon && isResult(written));
  }

  /**
   * Starts the session if need be, and returns what the last one has stored.
   * @returns {Promise<Stored>}
   */
  async open() {
    if (!this.#isOpen) this.#call("LMSInitialize");
    this.#isOpen = true;
    const status = this.#get(STATUS);
    const isPreview = this.#get("cmi.core.lesson_mode") === "browse";
    // A session that ends without a status counts as completed.
    if (status === "" || status === "not attempted") this.#write(STATUS, isPreview ? "browsed" : "incomplete");
    if (isPreview) this.#commit();
    return {
      data: this.#get(DATA),
      location: this.#get("cmi.core.lesson_location").trim(),
      learner: this.#get("cmi.core.student_id"),
      percent: this.#storedScore(),
      isComplete: FINAL_STATUSES.includes(status),
      isPreview,
      hasEndedVisit: !NO_TIME.test(this.#get("cmi.core.total_time")),
    };
  }

  /** The stored score in percent, or null. */
  #storedScore() {
    const [raw, max] = ["raw", "max"].map((name) => parseFloat(this.#get(`cmi.core.score.${name}`)));
    if (Number.isNaN(raw)) return null;
    return max > 0 && Math.round(max) < 100 ? (raw / max) * 100 : raw;
  }

  /**
   * Stores all that the platform accepts, but never a lower score or status.
   * @param {{ data: string | null, location: string, percent: number | null, isComplete: boolean, interactions: Interaction[] }} state
   * @param {{ needsProof: boolean, resends: boolean }} options With `needsProof`, a commit that goes out as a beacon
   *   counts as failed. `resends` asks for the values of failed commits to be sent again.
   */
  save({ data, location, percent, isComplete, interactions }, { needsProof, resends }) {
    const accepted = [data !== null && this.#write(DATA, data)];
    // The stored results are what keeps the next visit from adding the same interactions again.
    if (accepted[0]) this.#addInteractions(interactions);
    if (percent !== null && percent > (this.#storedScore() ?? -1)) {
      const isStored = this.#write("cmi.core.score.raw", String(percent));
      // A platform need not support the range.
      if (isStored) Object.entries({ min: "0", max: "100" }).forEach(([name, value]) => this.#write(`cmi.core.score.${name}`, value));
      accepted.push(isStored);
    }
    if (!FINAL_STATUSES.includes(this.#get(STATUS))) {
      accepted.push(this.#write(STATUS, isComplete ? "completed" : "incomplete"));
    }
    this.#write("cmi.core.lesson_location", location);
    // Also when complete: a platform may otherwise start the next visit without the first answers.
    this.#write(EXIT, "suspend");
    let receipt = this.#send(needsProof);
    // Beacons can overtake each other, so doubted values are sent again only when a commit can confirm them.
    const isResent = (/** @type {Written} */ written) => isLost(written) || (!receipt.isBeacon && isDoubted(written));
    if (resends && this.#stage(isResent) && receipt.outcome !== "lost") {
      receipt = this.#send(needsProof);
      this.#stage(isLost);
    }
    if (receipt.outcome === "lost") throw new Error("LMSCommit failed.");
    if (receipt.isDoubted) throw new Error("The platform has not confirmed the commit.");
    if (accepted.includes(false)) throw new Error("The platform did not store every value.");
  }

  /** Makes the next commit carry the values that were lost. */
  prepareRetry() {
    this.#stage(isLost);
  }

  /** Takes back a prepared retry, which the end of the session or the platform's own timer would commit. */
  withdrawRetry() {
    try {
      for (const written of this.#written.values()) {
        if (written.isStaged && !written.receipt && this.#set(written.name, substitute(written))) written.receipt = WITHDRAWN;
      }
    } catch {
      // A platform that is gone commits nothing.
    }
  }

  /**
   * Makes the final save carry every result that is not known to have arrived. Those that have arrived are left alone,
   * because the requests of a closing page can overtake each other, and a substitute might then stay on the server.
   * Returns whether there are any.
   */
  prepareFinalSave() {
    this.#receipts.refresh();
    return this.#isOpen && this.#stage((written) => isLost(written) || (isInFlight(written) && isResult(written)));
  }

  /** Ends the session. */
  finish() {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    // Rounded up, so that the next visit can tell that this one has ended.
    const seconds = Math.ceil((performance.now() - this.#start) / 1000);
    const parts = [seconds / 3600, (seconds / 60) % 60, seconds % 60];
    this.#set("cmi.core.session_time", parts.map((part) => String(Math.floor(part)).padStart(2, "0")).join(":"));
    this.#call("LMSFinish");
  }

  /**
   * Appends the interactions that this session has not added yet. A platform need not support interactions, so a
   * refusal is not a failure.
   * @param {Interaction[]} interactions
   */
  #addInteractions(interactions) {
    try {
      for (const { id, ...values } of interactions.filter(({ id }) => !this.#reported.has(id))) {
        const count = this.#get(`${INTERACTIONS}_count`);
        if (!/^\d+$/.test(count) || !this.#write(`${INTERACTIONS}${count}.id`, id)) return;
        this.#reported.add(id);
        for (const [name, value] of Object.entries(values)) this.#write(`${INTERACTIONS}${count}.${name}`, value);
      }
    } catch {
      // The score is saved all the same.
    }
  }

  /**
   * Commits substitutes and puts the real values back, so that the next commit sends those in a single request.
   * Returns whether any value needed that.
   * @param {(written: Written) => boolean} isNeeded
   */
  #stage(isNeeded) {
    // The platform may have turned the status into passed or failed.
    const isCurrent = (/** @type {Written} */ { name }) => name !== STATUS || !GRADED_STATUSES.includes(this.#get(STATUS));
    try {
      const values = [...this.#written.values()].filter((written) => isNeeded(written) && isCurrent(written));
      if (values.length === 0) return false;
      try {
        for (const written of values) this.#set(written.name, substitute(written));
        this.#commit();
      } finally {
        for (const written of values) {
          if (this.#set(written.name, written.value)) Object.assign(written, { receipt: undefined, isStaged: true });
        }
      }
      return true;
    } catch {
      // The values keep their receipts, so the next save tries again.
      return false;
    }
  }

  /**
   * Commits, and gives the receipt to the values that the commit carries.
   * @param {boolean} needsProof
   */
  #send(needsProof) {
    const receipt = this.#receipts.track(() => this.#commit());
    receipt.isDoubted = needsProof && receipt.isBeacon;
    for (const written of this.#written.values()) written.receipt ??= receipt;
    if (this.#written.get(DATA)?.receipt === receipt) this.#dataReceipts.push(receipt);
    return receipt;
  }

  /** Returns whether the platform has reported success. */
  #commit() {
    try {
      this.#call("LMSCommit");
      return true;
    } catch {
      return false;
    }
  }

  /**
   * Sets a value, and notes it if the next commit will carry it.
   * @param {string} name
   * @param {string} value
   */
  #write(name, value) {
    const isAccepted = this.#set(name, value);
    if (isAccepted && this.#written.get(name)?.value !== value) this.#written.set(name, { name, value });
    return isAccepted;
  }

  get #api() {
    if (this.#window.closed) throw new Error("The platform's window is closed.");
    return this.#window.API;
  }

  /** @param {keyof Api} name */
  #call(name) {
    if (String(this.#api[name]("")) !== "true") throw new Error(`${name} failed.`);
  }

  /** @param {string} name */
  #get(name) {
    const value = String(this.#api.LMSGetValue(name) ?? "");
    if (value === "" && READ_FAILURES.includes(String(this.#api.LMSGetLastError()))) throw new Error(`Cannot read ${name}.`);
    return value;
  }

  /**
   * @param {string} name
   * @param {string} value
   */
  #set(name, value) {
    return String(this.#api.LMSSetValue(name, value)) === "true";
  }
}
