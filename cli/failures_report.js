// The text that `logarium failures` prints: each harm with its clients and a fix, and then the open questions.
// @ts-check
import { SITE, details, diff, grouped, place } from "./failures_report_details.js";
import { counted } from "./problems.js";

/**
 * @typedef {import("../web/logarium.js").FailureReport} Report
 * @typedef {Report["causes"][number]} Cause
 * @typedef {{ isVerbose?: boolean, hasRemedies?: boolean, failOn?: string[] }} Options
 * @typedef {object} Layout
 * @property {boolean} isRoomy Whether it explains causes, and gives each client a line.
 * @property {boolean} repeatsPaths Whether every client and question has its whole path, even if it was just named.
 */

const COLUMNS = 100;
/** A screen of 30 lines, less those that the command adds about excluded files and its exit code. */
const LINES = 28;
/** @type {Layout[]} */
const LAYOUTS = [
  { isRoomy: true, repeatsPaths: true },
  { isRoomy: false, repeatsPaths: true },
  { isRoomy: false, repeatsPaths: false },
];

/** The ids of the questions about a client that was not found. */
const MISSING_CLIENTS = ["producers", "consumers"];

/** The worst harm first: what it means, and what to do if no config change is known to help. */
const HARMS = {
  lost: { meaning: "A record can be lost after it was reported as sent", advice: "keep records until you know that they arrived" },
  duplicated: { meaning: "A record can be written twice", advice: "give records an id, and drop repeats when you read them" },
  skipped: { meaning: "A consumer can skip a record", advice: "check for gaps in what you have processed" },
  reordered: { meaning: "Records with the same key can change their order", advice: "number the records of each key" },
  reprocessed: { meaning: "A consumer can process a record twice", advice: "make your processing idempotent" },
  unavailable: { meaning: "Writes can stop for 30 s or more", advice: "add brokers and replicas" },
  undelivered: { meaning: "A producer can give up on a record", advice: "handle failed sends in your code" },
  rebalancing: { meaning: "A group can keep rebalancing", advice: "do less work between polls" },
};

/**
 * The report, in the most detailed layout that fits on a screen. Every layout has all clients and questions.
 * @param {Report} report
 * @param {Options} options
 */
export function describe(report, options) {
  const screens = LAYOUTS.map((layout) => screen(report, options, layout));
  if (options.isVerbose) return `${details(report, Boolean(options.hasRemedies))}\n\n${screens[0].join("\n")}`;
  return (screens.find((lines) => lines.length <= LINES) ?? screens[screens.length - 1]).join("\n");
}

/**
 * @param {Report} report
 * @param {Options} options
 * @param {Layout} layout
 */
function screen(report, options, layout) {
  const failOn = options.failOn ?? [];
  const listed = report.causes.filter(({ kind, isNormal }) => !isNormal || failOn.includes(kind));
  const nameClient = clientNamer(layout);
  const harms = grouped(listed, ({ kind }) => kind).map(([, causes]) => {
    const { kind } = causes[0];
    const finding = [...report.findings, ...report.otherFindings].find((it) => it.kind === kind);
    return [
      `${kind}: ${HARMS[kind].meaning}.${causes.every(({ isNormal }) => isNormal) ? " This is normal for Kafka." : ""}`,
      ...causes.flatMap((cause) => causeLines(cause, cause.clients.map(nameClient), layout)),
      ...(options.hasRemedies ? testedFix(finding?.remedy) : []),
      ...(finding && failOn.includes(kind) ? [`  ${SITE}#/s/${finding.link}`] : []),
    ];
  });
  const normal = normalLine(report.causes.filter((cause) => !listed.includes(cause)));
  const bugs = foundThroughBugs(report).map((finding) => bugLines(finding, failOn));
  const asked = [...questions(report, layout), ...missingClients(report, failOn)];
  const sections = [...harms, ...bugs, [...normal, ...otherVerdicts(report)], asked, renewal(report), hints(report, listed, options)];
  return sections.filter((lines) => lines.length > 0).flatMap((lines, index) => (layout.isRoomy && index > 0 ? ["", ...lines] : lines));
}

/** @param {Report} report */
function foundThroughBugs({ kafkaBugs, verdicts }) {
  return kafkaBugs.filter(({ kind }) => verdicts[kind].result === "found");
}

/**
 * @param {Report["kafkaBugs"][number]} finding
 * @param {string[]} failOn
 */
function bugLines({ kind, cause, link }, failOn) {
  return [
    `${kind}: ${HARMS[kind].meaning}.`,
    ...fill([cause], "  ", "  "),
    '  To accept this risk, run --init and answer "accept" in logarium.toml.',
    ...(failOn.includes(kind) ? [`  ${SITE}#/s/${link}`] : []),
  ];
}

/**
 * Says how to pass --fail-on without the producer or consumer that it needs.
 * @param {Report} report
 * @param {string[]} failOn
 */
function missingClients(report, failOn) {
  const blocking = report.questions.filter(({ id, harms, stale }) => MISSING_CLIENTS.includes(id) && !stale && harms.some((kind) => failOn.includes(kind)));
  return blocking.map(({ id }) => `  If your setup has no ${id}, answer "no" to \`about = "${id}"\`.`);
}

/**
 * Makes a function that names a client with its file and line.
 * @param {Layout} layout
 */
function clientNamer({ isRoomy, repeatsPaths }) {
  const seen = new Set();
  return (/** @type {Cause["clients"][number]} */ { role, name, file, line }) => {
    const key = `${name} ${file}`;
    const where = place({ file: seen.has(key) && !repeatsPaths ? file?.replace(/^.*\//, ".../") : file, line });
    seen.add(key);
    const who = (isRoomy || role === "topic") && !name.includes(role) ? `${role} ${name}` : name;
    return where ? `${who} (${where})` : who;
  };
}

/**
 * @param {Cause} cause
 * @param {string[]} clients
 * @param {Layout} layout
 */
function causeLines({ kind, explanations, condition, fix, places }, clients, { isRoomy }) {
  const answers = places.filter(({ file }) => file?.split("/").at(-1) === "logarium.toml");
  const cite = (/** @type {string} */ lead, /** @type {Cause["places"]} */ list) => (fix && list.length > 0 ? lead + list.map(place).join(", ") : "");
  const where = cite(" in ", places.filter((it) => !answers.includes(it))) + cite(", then update ", answers);
  const title = fix?.title ?? HARMS[kind].advice;
  // A change in words, such as "transactions", may only repeat the title.
  const changes = fix?.changes.filter((change) => !title.includes(change)).join(", ");
  const conditions = condition ? [`Found ${condition}.`] : [];
  if (!isRoomy) {
    const list = clients.map((client, index) => client + (index < clients.length - 1 ? "," : "."));
    return fill([...list, ...conditions, `Fix: ${changes || title}${where}.`], "  ");
  }
  return [
    ...clients.flatMap((client) => fill([client], "  ")),
    ...fill([...explanations, ...conditions], "    ", "    "),
    ...fill([`Fix: ${changes ? `${title} (${changes})` : title}${where}.`], "    "),
  ];
}

/** @param {Report["findings"][number]["remedy"] | undefined} remedy */
function testedFix(remedy) {
  if (!remedy) return ["  No config change was found that prevents this everywhere."];
  return [...fill([`Tested with ${remedy.changes.join(", ")}:`, remedy.summary], "  "), ...diff(remedy.fix).map((line) => `  ${line}`)];
}

/** @param {Cause[]} causes */
function normalLine(causes) {
  const phrases = causes.map(({ kind }) => `${kind} ${kind === "unavailable" ? "while most or all replicas are down" : "after a crash"}`);
  return phrases.length > 0 ? [`Normal for Kafka: ${[...new Set(phrases)].join("; ")}.`] : [];
}

/**
 * The kinds that were not found or not judged. The reason is given if no question stands for it.
 * @param {Report} report
 */
function otherVerdicts(report) {
  const asked = new Set(report.questions.flatMap(({ harms }) => harms));
  const kinds = /** @type {Cause["kind"][]} */ (Object.keys(HARMS));
  const verdicts = kinds.map((kind) => ({ kind, ...report.verdicts[kind] }));
  const notFound = verdicts.filter(({ result }) => result === "not-found");
  const byBug = notFound.filter(({ kind }) => report.kafkaBugs.some((bug) => bug.kind === kind));
  const open = grouped(verdicts.filter(({ result }) => result === "not-judged"), ({ kind, reason }) => (asked.has(kind) ? "" : (reason ?? "")));
  /** @type {(label: string, members: { kind: string }[], reason?: string) => string[]} */
  const line = (label, members, reason = "") => (members.length > 0 ? fill([`${label}: ${members.map(({ kind }) => kind).join(", ")}.`, reason]) : []);
  return [
    ...line("Only through a bug in Kafka that logarium.toml accepts", byBug),
    ...line(`Not found in ${counted(report.runs, "run")} (not a proof)`, notFound.filter((it) => !byBug.includes(it))),
    ...open.flatMap(([reason, members]) => line("Not judged", members, reason)),
  ];
}

/**
 * @param {Report} report
 * @param {Layout} layout
 */
function questions({ questions: all }, { repeatsPaths }) {
  if (all.length === 0) return [];
  // Stale answers come last, followed by their help. --init writes the help for all other questions.
  const stale = all.filter((question) => question.stale);
  const helps = new Set(stale.map(({ help }) => help));
  const ordered = [...all.filter((question) => !question.stale), ...stale];
  const paragraphs = [...(repeatsPaths ? ordered.map(({ text }) => [text]) : byPlace(ordered)), [...helps]];
  const lines = paragraphs.flatMap((phrases) => fill(phrases, "  "));
  return [`${counted(all.length, "question")} to answer in logarium.toml, which --init prepares:`, ...lines];
}

/**
 * Paragraphs that list the places with the same questions, and then ask those once.
 * @param {Report["questions"]} all
 */
function byPlace(all) {
  const places = grouped(all, place).map(([where, asked]) => ({ where, asked, texts: asked.map(({ text }) => text.replace(` in ${where}`, "")) }));
  return grouped(places, ({ texts }) => texts.join()).map(([, alike]) => {
    const [{ where, asked, texts }] = alike;
    if (!where || alike.length * asked.length === 1) return asked.map(({ text }) => text);
    return [...alike.map((it, index) => it.where + (index < alike.length - 1 ? "," : ":")), ...texts];
  });
}

/**
 * @param {Report} report
 * @param {Cause[]} listed
 * @param {Options} options
 */
function hints(report, listed, { isVerbose, hasRemedies, failOn }) {
  const hasLinks = isVerbose || [...listed, ...foundThroughBugs(report)].some(({ kind }) => failOn?.includes(kind));
  return fill([
    listed.length > 0 && !hasRemedies ? "The fixes are untested; --remedies tests them." : "",
    isVerbose ? "" : "--verbose shows all values, files and assumptions.",
    hasLinks ? "To open the replay links, run `logarium serve`." : "",
  ]);
}

/**
 * Fills lines with phrases. Only a phrase that is longer than a line is broken, and never within a word or a path.
 * @param {string[]} phrases
 * @param {string} [indent]
 * @param {string} [laterIndent]
 */
function fill(phrases, indent = "", laterIndent = indent && `${indent}  `) {
  const pieces = phrases.flatMap((phrase) => (laterIndent.length + phrase.length > COLUMNS ? phrase.split(" ") : [phrase]));
  /** @type {string[]} */
  const lines = [];
  for (const piece of pieces.filter(Boolean)) {
    const last = lines.length - 1;
    if (last >= 0 && lines[last].length + 1 + piece.length <= COLUMNS) lines[last] += ` ${piece}`;
    else lines.push((last < 0 ? indent : laterIndent) + piece);
  }
  return lines;
}

/**
 * Suggests renewing the answers that an earlier release recorded.
 * @param {Report} report
 */
function renewal({ outdatedAnswers: lines }) {
  if (lines.length === 0) return [];
  const which = `${counted(lines.length, "answer")} in logarium.toml, ${lines.length > 1 ? "starting " : ""}in line ${lines[0]}`;
  return fill([`An earlier release recorded ${which}.`, `To renew ${lines.length > 1 ? "them" : "it"}, delete any \`read\` line there and run --init.`]);
}
