// Judges a time by its ratio to that of the reference release. Absolute times depend on the machine, so they are only
// printed.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

import { setting } from "../node/setting.mjs";

const RATIO_MAX = 1.15;
/** The target of every benchmark that times only a simulation. */
export const SIMULATION_RATIO_MAX = 1.1;
/** Measuring stops when the pairs within the limit outnumber the others by this many. */
const LEAD_TO_MEET = 3;
/** The reverse. It is higher because a run has about 80 targets, and noise must not fail one of them. */
const LEAD_TO_MISS = 5;
const PAIRS_MAX = 15;

export const median = (values) => values.toSorted((one, other) => one - other)[values.length >> 1];

/** The folders of this checkout's site and of the reference's. */
export const siteFolders = () => [setting("LOGARIUM_DIST"), setting("LOGARIUM_REFERENCE")];

/** Runs a script in a new process, where V8 has compiled nothing yet, and returns the JSON that it prints. */
export const inNewProcess = (url, ...args) => JSON.parse(execFileSync(process.execPath, [fileURLToPath(url), ...args]));

/**
 * Measures two sides in alternation, and returns the medians of their times and of each pair's ratio.
 * `measure(side)` returns a `time`, and optionally a `note` on where it was spent.
 */
export async function measurePairs([own, reference], measure, ratioMax = RATIO_MAX) {
  const sides = Object.entries({ own, reference });
  const pairs = [];
  let lead = 0;
  while (lead < LEAD_TO_MEET && -lead < LEAD_TO_MISS && pairs.length < PAIRS_MAX) {
    const pair = {};
    for (const [name, side] of sides) pair[name] = checked(await measure(side));
    // Whichever side goes second finds warmer caches.
    sides.reverse();
    const ratio = pair.own.time / pair.reference.time;
    pairs.push({ ...pair, ratio });
    lead += ratio <= ratioMax ? 1 : -1;
  }
  const ratio = median(pairs.map((pair) => pair.ratio));
  const time = median(pairs.map((pair) => pair.own.time));
  const referenceTime = median(pairs.map((pair) => pair.reference.time));
  const { note } = pairs.find((pair) => pair.own.time === time).own;
  return { isMet: ratio <= ratioMax, ratio, time, referenceTime, note, count: pairs.length };
}

function checked(result) {
  if (!Number.isFinite(result.time) || result.time <= 0) throw new Error(`expected a positive time, but measured ${result.time}`);
  return result;
}

/** Measures a target and prints its line. A miss sets the exit status. */
export async function compare(what, sides, measure, ratioMax = RATIO_MAX) {
  const result = await measurePairs(sides, measure, ratioMax);
  const { isMet, ratio, referenceTime, count } = result;
  if (!isMet) process.exitCode = 1;
  const details = `reference ${referenceTime.toFixed(2)}; ratio ${ratio.toFixed(2)} in ${count} pairs, at most ${ratioMax}`;
  print(isMet ? "met" : "MISSED", what, result, details);
}

/** Prints the line of one target. */
export function print(verdict, what, { time, note }, details) {
  const label = note ? `${what}, ${note}` : what;
  console.log(`${verdict.padEnd(6)} ${label.padEnd(72)} ${time.toFixed(2).padStart(8)}  (${details})`);
}
