// `logarium failures`: searches a repository, configs or a scenario for faults that harm the data.
// @ts-check
import { existsSync } from "node:fs";
import process from "node:process";

import { Failure, NotJudged, UsageError, errorCode, explain } from "./errors.js";
import { answersPath, exclusions, writeAnswers } from "./failures_answers.js";
import { describe } from "./failures_report.js";
import { STANDARD_INPUT, expand, folderLister, readStandardInput, readStart } from "./operands.js";
import { WORKERS_MAX, findFailuresInWorkers } from "./pool.js";
import { counted, printable } from "./problems.js";
import { loadApi } from "./site.js";

const KINDS = ["lost", "duplicated", "skipped", "reordered", "reprocessed", "unavailable", "undelivered", "rebalancing"];
const RUNS_MAX = 100_000;
const CLEAR_LINE = "\r\x1b[K";
const INPUT_NAME = "(standard input)";

/** @typedef {{ operands: string[], exclude: string[], draft?: string }} Sources `draft` is the file that --init writes. */

/** @type {import("./main.js").Command} */
export const failures = {
  usage: "FILE... [--fail-on KINDS] [--json]",
  summary: "Search a repository, configs or a scenario for faults that lose or duplicate records.",
  details: `FILE may be a folder, a glob, or - for standard input. All files together describe one setup.

  --fail-on KINDS   Exit with 1 if one of these problems is found, or with 3 if one cannot be judged:
                    ${KINDS.join(",")}.
                    In logarium.toml, you can accept a bug in Kafka, or state that there is no producer or consumer.
  --strict          Changes nothing, because --fail-on is always strict.
  --init            Write the open questions to logarium.toml in the folder. Later checks read your answers.
  --verbose         Print the whole report.
  --exclude GLOB    Leave out these files or folders. May be repeated.
  --profile NAME    Activate a Spring or Quarkus profile. May be repeated.
  --set NAME=VALUE  Set a value of the setup. OWNER/NAME sets it for one client or topic. May be repeated.
  --json            Print the result, or the error, as JSON.
  --remedies        Also look for config changes that fix the problems. Each fix is tested with another search.
  --runs N          The number of fault schedules to try. The default is 1000.
  --seed N          Try other schedules. The same seed gives the same result.
  --workers N       The number of threads. It does not change the result.`,
  operands: { name: "FILE", min: 1, max: Infinity },
  options: {
    "fail-on": { type: "string", multiple: true },
    strict: { type: "boolean" },
    init: { type: "boolean" },
    verbose: { type: "boolean" },
    exclude: { type: "string", multiple: true },
    profile: { type: "string", multiple: true },
    set: { type: "string", multiple: true },
    json: { type: "boolean" },
    remedies: { type: "boolean" },
    runs: { type: "string" },
    seed: { type: "string" },
    workers: { type: "string" },
  },
  async run(operands, values) {
    const forbidden = kindsOf(values["fail-on"] ?? []);
    if (values.strict && forbidden.length === 0) throw new UsageError("--strict needs --fail-on.");
    const draft = values.init ? answersPath(await expand(operands)) : undefined;
    const options = {
      runs: wholeNumber("runs", values.runs, 1, RUNS_MAX),
      seed: wholeNumber("seed", values.seed, 0, Number.MAX_SAFE_INTEGER),
      workers: wholeNumber("workers", values.workers, 1, WORKERS_MAX),
      remedies: Boolean(values.remedies),
      init: Boolean(draft),
      profiles: itemsOf(values.profile ?? []),
      set: Object.fromEntries((values.set ?? []).map(assignment)),
    };
    const report = await search({ operands, exclude: values.exclude ?? [], draft }, options).catch((error) => {
      if (values.json && error instanceof Failure) printJson({ error: { code: errorCode(error.cause ?? {}) ?? "file.unreadable", message: error.message } });
      throw error;
    });
    if (values.json) printJson(report);
    else exclusions(report).forEach((line) => console.log(printable(line)));
    if (draft) return writeAnswers(draft, report, values.json ? console.error : console.log);
    if (!values.json) console.log(printable(describe(report, { isVerbose: values.verbose, hasRemedies: options.remedies, failOn: forbidden })));
    enforce(report, forbidden);
  },
};

/** @param {object} value */
function printJson(value) {
  console.log(printable(JSON.stringify(value, null, 2)));
}

/**
 * Throws unless every forbidden kind was judged and not found.
 * @param {import("../web/logarium.js").FailureReport} report
 * @param {string[]} forbidden
 */
function enforce(report, forbidden) {
  const verdicts = Object.entries(report.verdicts).filter(([kind]) => forbidden.includes(kind));
  const found = verdicts.filter(([, { result }]) => result === "found").map(([kind]) => kind);
  if (found.length > 0) throw new Failure(`Found ${counted(found.length, "failure")} that --fail-on lists: ${found.join(", ")}.`);
  const open = verdicts.filter(([, { result }]) => result === "not-judged").map(([kind]) => kind);
  if (open.length > 0) throw new NotJudged(`Could not judge ${counted(open.length, "kind")} that --fail-on lists: ${open.join(", ")}.`);
}

/** @param {string} text */
function assignment(text) {
  const [, name, value] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (!name) throw new UsageError(`--set takes NAME=VALUE or OWNER/NAME=VALUE, but got "${text}".`);
  return [name.trim(), value.trim()];
}

/** @param {string[]} lists */
function itemsOf(lists) {
  return lists.flatMap((list) => list.split(",")).map((item) => item.trim());
}

/** @param {string[]} lists */
function kindsOf(lists) {
  const kinds = itemsOf(lists);
  const unknown = kinds.find((kind) => !KINDS.includes(kind));
  if (unknown !== undefined) throw new UsageError(`--fail-on takes any of ${KINDS.join(",")}, but got "${unknown}".`);
  return kinds;
}

/**
 * @param {string} name
 * @param {string | undefined} text
 * @param {number} min
 * @param {number} max
 */
function wholeNumber(name, text, min, max) {
  if (text === undefined) return undefined;
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new UsageError(`--${name} takes a whole number from ${min} to ${max}, but got "${text}".`);
}

/**
 * @param {Sources} sources
 * @param {Parameters<typeof findFailuresInWorkers>[1]} options
 */
async function search(sources, options) {
  const api = await loadApi();
  const show = (/** @type {string} */ line) => void (process.stderr.isTTY && process.stderr.write(CLEAR_LINE + line));
  try {
    return await findFailuresInWorkers(await readSetup(api, sources), {
      ...options,
      onProgress: (runs, findings) => show(`Run ${runs}, found: ${findings.map(({ kind }) => kind).join(", ") || "nothing yet"}`),
    });
  } catch (error) {
    if (!(error instanceof api.LogariumError)) throw error;
    throw new Failure(printable(`Cannot search ${sources.operands.join(", ")}: ${explain(error)}`), { cause: error });
  } finally {
    show("");
  }
}

/**
 * @param {Awaited<ReturnType<typeof loadApi>>} api
 * @param {Sources} sources
 */
async function readSetup(api, { operands, exclude, draft }) {
  // Sorted, so that the result does not depend on the order of the arguments.
  const paths = (await expand(operands)).sort();
  const input = paths.includes(STANDARD_INPUT) ? await readStandardInput() : null;
  const list = folderLister(paths);
  /** @type {<T>(path: string, access: () => T) => T} */
  const explained = (path, access) => {
    try {
      return access();
    } catch (error) {
      throw new Failure(paths.includes(path) ? `Cannot read ${path}: ${explain(error)}.` : explain(error));
    }
  };
  /** The files that are not on disk. @type {Map<string, string | Uint8Array>} */
  const virtual = new Map();
  if (input) virtual.set(INPUT_NAME, input);
  if (draft && !existsSync(draft)) virtual.set(draft, "");
  return api.selectFiles([...virtual.keys(), ...paths.filter((path) => path !== STANDARD_INPUT)], {
    exclude,
    list: (folder) => explained(folder, () => list(folder)),
    read: (path, limit) => virtual.get(path) ?? explained(path, () => readStart(path, limit)),
  });
}
