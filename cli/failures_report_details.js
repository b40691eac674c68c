// What `logarium failures --verbose` adds: verdicts, findings, the setup, the files and the assumptions.
// @ts-check
import { counted } from "./problems.js";
import { DEFAULT_PORT } from "./serve.js";

/**
 * @typedef {import("../web/logarium.js").FailureReport} Report
 * @typedef {Report["findings"][number] | Report["otherFindings"][number]} Finding
 * @typedef {string[]} Section A heading and the lines below it. It is left out if it is empty.
 */

export const SITE = `http://127.0.0.1:${DEFAULT_PORT}/`;
const RESULTS = ["found", "not-judged", "not-found"];
const MARKS = { context: " ", removed: "-", added: "+" };
const SKIPPED_LISTED_MAX = 8;

/**
 * @param {Report} report
 * @param {boolean} hasRemedies
 */
export function details(report, hasRemedies) {
  const found = [...report.findings, ...report.otherFindings];
  const sections = [
    verdicts(report),
    ...found.map((it) => finding(it, "found", hasRemedies)),
    ...report.kafkaBugs.map((it) => finding(it, "found only through a Kafka bug,", false)),
    setup(report),
    ...files(report.files),
    section("Assumptions:", [...report.assumptions, report.caveat]),
  ];
  return sections.filter((lines) => lines.length > 0).map((lines) => lines.join("\n  ")).join("\n\n");
}

/**
 * @param {string} heading
 * @param {string[]} lines
 * @returns {Section}
 */
function section(heading, lines) {
  return lines.length > 0 ? [heading, ...lines] : [];
}

/** @param {string[][]} rows */
function table(rows) {
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  return rows.map((row) => row.map((cell, column) => cell.padEnd(widths[column])).join("  ").trimEnd());
}

/** @param {{ file?: string, line?: number }} located */
export function place({ file, line }) {
  return file ? [file, line].filter(Boolean).join(":") : line ? `line ${line}` : "";
}

/** @param {Report} report */
function verdicts(report) {
  const entries = Object.entries(report.verdicts).sort(([, one], [, other]) => RESULTS.indexOf(one.result) - RESULTS.indexOf(other.result));
  const rows = entries.map(([kind, { summary, tried }]) => [kind, tried ? `${summary}. ${tried}` : summary]);
  const reasons = grouped(entries.filter(([, { reason }]) => reason), ([, { reason }]) => String(reason));
  const explained = reasons.map(([reason, members]) => `${members.map(([kind]) => kind).join(", ")}: ${reason}`);
  return section(`Verdicts after ${counted(report.runs, "fault schedule")}:`, [...table(rows), ...explained]);
}

/**
 * @template T
 * @param {T[]} items
 * @param {(item: T) => string} keyOf
 * @returns {[string, T[]][]}
 */
export function grouped(items, keyOf) {
  return [...new Set(items.map(keyOf))].map((key) => [key, items.filter((item) => keyOf(item) === key)]);
}

/**
 * @param {Finding} found
 * @param {string} how
 * @param {boolean} hasRemedies
 */
function finding({ kind, faults, description, cause, advice, remedy, link }, how, hasRemedies) {
  const lines = [...faults.map((fault, index) => `${index + 1}. ${fault}`), description, cause];
  if (remedy) {
    lines.push(`Fix: ${remedy.title}`, ...diff(remedy.fix));
    lines.push(`With ${remedy.changes.join(", ")}: ${remedy.summary} ${remedy.cost}`);
  } else if (advice || hasRemedies) {
    lines.push(advice ?? "No config change was found that prevents this.");
  }
  const heading = `${kind}: ${how} ${faults.length > 0 ? `with ${counted(faults.length, "fault")}` : "without any fault"}`;
  return section(heading, [...lines.filter(Boolean), `Watch: ${SITE}#/s/${link}`]);
}

/** @param {NonNullable<Finding["remedy"]>["fix"]} lines */
export function diff(lines) {
  return lines.flatMap((line, index) => {
    const isElsewhere = place(line) && place(line) !== place(lines[index - 1] ?? {});
    return [...(isElsewhere ? [`  ${place(line)}`] : []), `  ${MARKS[line.mark]} ${line.text}`];
  });
}

/** @param {Report} report */
function setup(report) {
  const owners = grouped(report.setup, ({ role, owner }) => (role === owner ? role : `${role} ${owner}`));
  const lines = owners.flatMap(([owner, values]) => [owner, ...table(values.map((it) => ["", it.name, it.value ?? "?", origin(it)]))]);
  const unknown = report.setup.find((value) => value.origin === "unknown");
  if (unknown) lines.push(`To supply an unknown value, add --set "${unknown.owner}/${unknown.name}=VALUE".`);
  if (report.profiles.length > 0) lines.push(`Profiles for --profile: ${report.profiles.join(", ")}.`);
  if (report.setupLink) lines.push(`Edit: ${SITE}#/check/${report.setupLink}`);
  return section("Setup:", lines);
}

/** @param {Report["setup"][number]} value */
function origin(value) {
  if (value.origin === "read") return place(value) || "read";
  const details = [value.detail, place(value)].filter(Boolean).join(", ");
  return details ? `${value.origin} (${details})` : value.origin;
}

/** @param {Report["files"]} all */
function files(all) {
  const having = (/** @type {string} */ status) => all.filter((file) => file.status === status);
  const skipped = grouped(having("skipped"), ({ reason }) => String(reason)).map(([reason, members]) => {
    const names = members.slice(0, SKIPPED_LISTED_MAX).map(({ name }) => name);
    return `${names.join(", ")}${members.length > names.length ? " and others" : ""}: ${reason}`;
  });
  return [
    section("Files read:", having("read").map(({ name }) => name)),
    section("Files not read:", having("not-read").map(({ name, reason }) => `${name}: ${reason}`)),
    section("Skipped:", skipped),
  ];
}
