// `logarium failures --init` and `--exclude`: writes `logarium.toml`, and says what was left out.
// @ts-check
import { existsSync, readFileSync } from "node:fs";

import { UsageError } from "./errors.js";
import { decodeInput, writeOutput } from "./files.js";
import { counted, printable } from "./problems.js";

/** @typedef {import("../web/logarium.js").FailureReport} Report */

const LISTED_MAX = 3;

/**
 * The file that `--init` writes.
 * @param {string[]} paths The result of `expand`.
 */
export function answersPath(paths) {
  const folders = paths.filter((path) => path.endsWith("/"));
  if (folders.length !== 1) throw new UsageError("--init needs exactly one existing folder, in which it writes logarium.toml.");
  return `${folders[0]}logarium.toml`;
}

/**
 * Writes the report's answers with the line ends that the file has, and lists the questions.
 * @param {string} path
 * @param {Report} report
 * @param {(line: string) => void} print
 */
export async function writeAnswers(path, { answers = "", questions }, print) {
  const bytes = existsSync(path) ? readFileSync(path) : Buffer.alloc(0);
  const before = decodeInput(path, bytes);
  const after = before.includes("\r") ? answers.replaceAll("\n", "\r\n") : answers;
  if (after !== before) await writeOutput(path, after, () => {});
  const outcome = after === before ? `${path} is up to date.` : `Wrote ${path}.`;
  const next = questions.length === 0 ? "There are no open questions." : `Answer ${counted(questions.length, "question")} in it:`;
  const lines = questions.map(({ text, help, stale }) => (stale ? `  ${text} ${help}` : `  ${text}`));
  print(printable([`${outcome} ${next}`, ...lines].join("\n")));
}

/**
 * A line on the paths that patterns have left out, and one on the patterns that match nothing.
 * @param {Report} report
 */
export function exclusions({ excluded, unmatchedPatterns }) {
  const others = excluded.length > LISTED_MAX ? ` and ${excluded.length - LISTED_MAX} more` : "";
  return [
    ...(excluded.length > 0 ? [`Excluded: ${excluded.slice(0, LISTED_MAX).join(", ")}${others}`] : []),
    ...(unmatchedPatterns.length > 0 ? [`No path matches: ${unmatchedPatterns.join(", ")}`] : []),
  ];
}
