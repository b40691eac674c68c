// `findFailures` and `FailureSearch`: checks their options, and drives a search inside the module.
// @ts-check
import { LogariumError } from "./error.js";

const RUNS_MAX = 100_000;
/** No search has this index. */
const NO_SEARCH = 2 ** 32 - 1;

/**
 * @typedef {import("./logarium.js").FailureOptions} Options
 * @typedef {(method: string, index: number, text: string) => string} Call See `diagnostics/src/api/find_failures.rs`.
 */

/**
 * @param {object} host
 * @param {() => Call} host.connect Gives calls into the current instance, which fail once it has crashed.
 * @param {(value: unknown, what: string) => string} host.json
 * @param {(seed: unknown) => void} host.refuseBadSeed
 * @param {(path: string, others: object, known: string[]) => void} host.refuseOthers
 */
export function failuresApi({ connect, json, refuseBadSeed, refuseOthers }) {
  class FailureSearch {
    #call;
    #index;
    #onProgress;
    #findings = "[]";
    #isDone = false;

    /** @param {unknown} scenario @param {Options} [options] */
    constructor(scenario, options = {}) {
      if (typeof options !== "object") refuse("options.invalid", "options", "The options must be an object, such as { runs: 100 }.");
      const { runs, seed, remedies, profiles = [], set = {}, answers, init, onProgress, ...others } = options ?? {};
      refuseOthers("options", others, ["runs", "seed", "remedies", "profiles", "set", "answers", "init", "onProgress"]);
      refuseBadSeed(seed);
      refuseBadOptions({ runs, profiles, set, answers, onProgress });
      const isText = typeof scenario === "string";
      const request = JSON.stringify({ isText, runs, seed, remedies: Boolean(remedies), profiles, set: Object.entries(set), answers, init: Boolean(init) });
      const text = `${request}\n${isText ? scenario : json(scenario, "scenario")}`;
      this.#call = connect();
      this.#index = Number(this.#call("start", NO_SEARCH, text));
      this.#onProgress = onProgress;
    }

    /** @param {string} task */
    static run(task) {
      return connect()("run", NO_SEARCH, String(task));
    }

    get isDone() {
      return this.#isDone;
    }

    step() {
      this.#advance("step", "");
    }

    nextTask() {
      return this.#isDone ? null : this.#call("nextTask", this.#index, "") || null;
    }

    /** @param {string} outcome */
    finish(outcome) {
      this.#advance("finish", String(outcome));
    }

    report() {
      return JSON.parse(this.#call("report", this.#index, ""));
    }

    free() {
      const index = this.#index;
      this.#index = NO_SEARCH;
      try {
        this.#call("free", index, "");
      } catch {
        // It was freed before, or lost in a crash, whose own error must not be hidden.
      }
    }

    /** @param {string} method @param {string} text */
    #advance(method, text) {
      if (this.#isDone) return;
      const { isDone, runs, findings = this.#findings } = JSON.parse(this.#call(method, this.#index, text));
      this.#isDone = isDone;
      this.#findings = findings;
      if (runs !== undefined && this.#onProgress?.call(undefined, runs, JSON.parse(findings)) === false) this.#isDone = true;
    }
  }

  /** @param {unknown} scenario @param {Options} [options] */
  function findFailures(scenario, options) {
    const search = new FailureSearch(scenario, options);
    try {
      while (!search.isDone) search.step();
      return search.report();
    } finally {
      search.free();
    }
  }

  return { FailureSearch, findFailures };
}

/** @param {Options} options */
function refuseBadOptions({ runs, profiles, set, answers, onProgress }) {
  if (runs !== undefined && !(Number.isInteger(runs) && runs > 0 && runs <= RUNS_MAX)) {
    refuse("options.runs", "options.runs", `The number of runs must be a whole number from 1 to ${RUNS_MAX}.`);
  }
  if (onProgress !== undefined && typeof onProgress !== "function") refuse("options.invalid", "options.onProgress", "`onProgress` must be a function.");
  if (answers !== undefined && typeof answers !== "string") refuse("options.invalid", "options.answers", "`answers` must be the text of a logarium.toml file.");
  if (!Array.isArray(profiles) || !profiles.every((name) => typeof name === "string" && name.trim())) {
    refuse("options.profiles", "options.profiles", '`profiles` must be an array of names, such as ["prod"].');
  }
  // A Map has no entries as an object, so it would silently set nothing.
  if (!set || typeof set !== "object" || Symbol.iterator in set || Object.values(set).some((value) => typeof value !== "string")) {
    refuse("options.set", "options.set", '`set` must be an object whose values are strings, such as { acks: "1" }.');
  }
}

/** @param {string} code @param {string} path @param {string} message */
function refuse(code, path, message) {
  throw new LogariumError(code, message, { path });
}
