// Times the failure search of the shipped module in Node. Each measure has a process of its own, so it starts cold.
// Started by `cargo xtask bench`. Prints one line for each target, and exits with 1 if one is missed.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";

import { setting } from "../node/report.mjs";

const FINDING_SECONDS_MAX = 3;
const SEARCH_SECONDS_MAX = 15;
const SCHEDULES_MIN = 1000;
const MUST_FIND = [
  ["acks-0", "lost"],
  ["acks-1", "lost"],
  ["unclean-election", "lost"],
  ["retries", "duplicated"],
  ["auto-commit", "reprocessed"],
  ["pipeline", "duplicated"],
  ["safe", "unavailable"],
];
const WHOLE_SEARCHES = ["acks-1", "safe", "pipeline-transactions", "pipeline-librdkafka"];

// Searches until it finds this kind, or without one to the end.
async function measure(setup, kind) {
  const { default: init, findFailures, importScenario } = await import(pathToFileURL(`${setting("LOGARIUM_DIST")}/logarium.js`).href);
  await init();
  const { scenario } = importScenario(readFileSync(new URL(`../data/failures/${setup}.toml`, import.meta.url)));
  const hasIt = (findings) => findings.some((finding) => finding.kind === kind);
  const start = performance.now();
  const { runs, findings } = findFailures(scenario, { onProgress: (_, found) => !hasIt(found) });
  return { seconds: (performance.now() - start) / 1000, runs, isComplete: kind ? hasIt(findings) : runs >= SCHEDULES_MIN };
}

function judge(what, limit, ...args) {
  const { seconds, runs, isComplete } = JSON.parse(execFileSync(process.execPath, [fileURLToPath(import.meta.url), ...args]));
  const isMet = isComplete && seconds <= limit;
  if (!isMet) process.exitCode = 1;
  const details = `at most ${limit}, ratio ${(seconds / limit).toFixed(2)}, ${isComplete ? "" : "gave up after "}${runs} runs`;
  console.log(`${isMet ? "met   " : "MISSED"} ${what.padEnd(72)} ${seconds.toFixed(2).padStart(8)}  (${details})`);
}

if (process.argv.length > 2) {
  console.log(JSON.stringify(await measure(...process.argv.slice(2))));
} else {
  for (const [setup, kind] of MUST_FIND) judge(`seconds to find "${kind}" in ${setup}`, FINDING_SECONDS_MAX, setup, kind);
  for (const setup of WHOLE_SEARCHES) judge(`seconds for a default failure search of ${setup}`, SEARCH_SECONDS_MAX, setup);
}
