// `logarium failures`: searches a scenario, or configs and tool output, for faults that harm the data.
// @ts-check
import process from "node:process";

import { Failure, UsageError } from "./errors.js";
import { readInput } from "./files.js";
import { decode } from "./lesson_text.js";
import { counted, printable } from "./problems.js";
import { DEFAULT_PORT } from "./serve.js";
import { loadApi } from "./site.js";

const KINDS = ["lost", "duplicated", "skipped", "reordered", "reprocessed", "unavailable"];
const RUNS_MAX = 100_000;
const NO_REMEDY_FOUND = "No config change was found that prevents this.";
const NO_REMEDY_TRIED = "No config change is tried for this, because enough faults stop any cluster.";
const CLEAR_LINE = "\r\x1b[K";

/** @type {import("./main.js").Command} */
export const failures = {
  usage: "FILE... [--fail-on KINDS] [--json]",
  summary: "Search a scenario, or configs and tool output, for faults that lose or duplicate records.",
  details: `All files together describe one setup.

  --fail-on KINDS  Exit with 1 if one of these is found: ${KINDS.join(",")}.
  --json           Print the result as JSON.
  --remedies       Also look for config changes that help. Each takes another search.
  --runs N         The number of fault schedules to try. The default is 1000.
  --seed N         Try other schedules. The same seed gives the same result.`,
  operands: { name: "FILE", min: 1, max: Infinity },
  options: {
    "fail-on": { type: "string", multiple: true },
    json: { type: "boolean" },
    remedies: { type: "boolean" },
    runs: { type: "string" },
    seed: { type: "string" },
  },
  async run(files, values) {
    const forbidden = kindsOf(values["fail-on"] ?? []);
    const runs = wholeNumber("runs", values.runs, 1, RUNS_MAX);
    const seed = wholeNumber("seed", values.seed, 0, Number.MAX_SAFE_INTEGER);
    const report = await search(files, { runs, seed, remedies: values.remedies });
    console.log(printable(values.json ? JSON.stringify(report, null, 2) : describe(report, values.remedies)));
    const found = report.findings.map(({ kind }) => kind).filter((kind) => forbidden.includes(kind));
    if (found.length > 0) throw new Failure(`Found ${counted(found.length, "failure")} that --fail-on lists: ${found.join(", ")}.`);
  },
};

/** @param {string[]} lists */
function kindsOf(lists) {
  const kinds = lists.flatMap((list) => list.split(",")).map((kind) => kind.trim());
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
 * @param {string[]} files
 * @param {{ runs?: number, seed?: number, remedies?: boolean }} options
 */
async function search(files, options) {
  // Sorted, so that the result does not depend on the order of the arguments.
  const names = [...new Set(files)].sort();
  const texts = await Promise.all(names.map(async (file) => `==> ${file.replace(/[\r\n]/g, " ")} <==\n${decode(await readInput(file))}\n`));
  const api = await loadApi();
  const show = (/** @type {string} */ line) => void (process.stderr.isTTY && process.stderr.write(CLEAR_LINE + line));
  let runs = 0;
  try {
    return api.findFailures(texts.join(""), {
      ...options,
      onProgress: (_, findings) => show(`Run ${(runs += 1)}, found: ${findings.map(({ kind }) => kind).join(", ") || "nothing yet"}`),
    });
  } catch (error) {
    if (!(error instanceof api.LogariumError)) throw error;
    throw new Failure(printable(`Cannot search ${names.join(", ")}: ${error.message}`));
  } finally {
    show("");
  }
}

/**
 * @param {import("../web/logarium.js").FailureReport} report
 * @param {boolean} [hasRemedies]
 */
function describe({ runs, findings, kafkaBugs, configs, assumptions, caveat }, hasRemedies) {
  const found = [...findings, ...kafkaBugs];
  const missing = KINDS.filter((kind) => found.every((finding) => finding.kind !== kind));
  const isBug = (/** @type {string} */ kind) => kafkaBugs.some((finding) => finding.kind === kind);
  const sections = [
    [`Tried ${counted(runs, "fault schedule")} with these configs:`, ...configs],
    assumptions.length > 0 && ["Assumptions:", ...assumptions],
    ...found.map(({ kind, faults, description, remedy, link }) => [
      `${kind}: found ${isBug(kind) ? "only through a Kafka bug, " : ""}${faults.length > 0 ? `with ${counted(faults.length, "fault")}` : "without any fault"}`,
      ...faults.map((fault, index) => `${index + 1}. ${fault}`),
      description,
      ...(remedy ? [`With ${remedy.changes.join(", ")}: not found in ${counted(remedy.runs, "run")}. ${remedy.cost}`] : []),
      ...(hasRemedies && !remedy && !isBug(kind) ? [kind === "unavailable" ? NO_REMEDY_TRIED : NO_REMEDY_FOUND] : []),
      `Watch: http://127.0.0.1:${DEFAULT_PORT}/#/s/${link}`,
    ]),
    missing.length > 0 && [`Not found in ${counted(runs, "run")}: ${missing.join(", ")}.`],
    [caveat],
    found.length > 0 && [`Run \`logarium serve\` to open the links.${hasRemedies ? "" : " Add --remedies to look for config changes that help."}`],
  ];
  return sections.flatMap((lines) => (lines ? [lines.join("\n  ")] : [])).join("\n\n");
}
