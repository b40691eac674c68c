// The text that `logarium logs` prints.
// @ts-check
import { SITE } from "./failures_report_details.js";
import { counted, printable } from "./problems.js";

/** The events that are listed, around the one in the headline. */
const EVENTS_MAX = 20;

/**
 * @typedef {import("../web/logarium.js").LogIncident} Incident
 * @typedef {import("../web/logarium.js").LogEvent} LogEvent
 */

/** @param {import("../web/logarium.js").LogReport} report */
export function describe({ incidents, notices }) {
  const blocks = [...incidents.flatMap((incident) => [summary(incident), eventList(incident), ownerList(incident)]), notices];
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map(printable).join("\n"))
    .join("\n\n");
}

/** @param {Incident} incident */
function summary({ group, transactionalId, headline, detail, certain, missing, candidates, advice, lesson }) {
  const subject = (group && `Group ${group}: `) ?? (transactionalId && `Transactional id ${transactionalId}: `) ?? "";
  const verdict = certain ? [advice] : [`Not certain. Candidates: ${candidates.join(", ")}.`, missing ?? ""];
  return [subject + headline, detail, ...verdict, lesson && `Lesson, while \`logarium serve\` runs: ${SITE}#/learn/${lesson}`].filter(Boolean);
}

/** @param {Incident} incident */
function eventList({ events, mainEvent }) {
  const first = Math.max(0, Math.min(mainEvent - EVENTS_MAX / 2, events.length - EVENTS_MAX));
  const listed = events.slice(first, first + EVENTS_MAX);
  const lines = listed.flatMap((event, index) => eventLines(event, first + index + 1, first + index === mainEvent));
  const others = events.length - listed.length;
  return ["Events:", ...lines, ...(others > 0 ? [`  --json lists ${counted(others, "more event")}.`] : [])];
}

/**
 * @param {LogEvent} event
 * @param {number} number
 * @param {boolean} isQuoted Whether to print the lines, or only where they are.
 */
function eventLines({ timeMs, title, cause, candidates, evidence }, number, isQuoted) {
  const time = timeMs === null ? "" : `${new Date(timeMs).toISOString().slice(11, 19)} `;
  const causes = candidates.length > 0 ? `not certain: ${candidates.join(", ")}` : cause;
  const places = evidence.map(({ file, line, text }) => `       ${file}:${line}${isQuoted ? `: ${text}` : ""}`);
  return [`  ${number}. ${time}${title} (${causes})`, ...places];
}

/** @param {Incident} incident */
function ownerList({ owners }) {
  /** @type {Map<string, string[]>} */
  const owned = new Map(Object.values(owners).map((owner) => [owner, []]));
  const inOrder = Object.keys(owners).sort(new Intl.Collator("en", { numeric: true }).compare);
  for (const partition of inOrder) owned.get(owners[partition])?.push(partition);
  const lines = [...owned].map(([owner, partitions]) => `  ${owner}: ${partitions.join(", ")}`);
  return lines.length > 0 ? ["Last owners:", ...lines] : [];
}
