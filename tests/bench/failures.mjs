// Times the failure search of the shipped module in Node. Each measure has a process of its own, so it starts cold.
// Started by `cargo xtask bench`. Prints one line for each target, and exits with 1 if one is missed.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

import { threadMs } from "./clock.mjs";
import { compare, inNewProcess, siteFolders } from "./compare.mjs";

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
async function measure(site, setup, kind) {
  const { default: init, findFailures, importScenario } = await import(pathToFileURL(`${site}/logarium.js`).href);
  await init();
  const { scenario } = importScenario(readFileSync(new URL(`../data/failures/${setup}.toml`, import.meta.url)));
  const hasIt = (findings) => findings.some((finding) => finding.kind === kind);
  const start = threadMs();
  const { runs, findings } = findFailures(scenario, { onProgress: (_, found) => !hasIt(found) });
  const time = (threadMs() - start) / 1000;
  assert.ok(kind ? hasIt(findings) : runs >= SCHEDULES_MIN, `the search of ${setup} gave up after ${runs} runs`);
  return { time, note: `${runs} runs` };
}

const judge = (what, ...args) => compare(what, siteFolders(), (site) => inNewProcess(import.meta.url, site, ...args));

if (process.argv.length > 2) {
  console.log(JSON.stringify(await measure(...process.argv.slice(2))));
} else {
  for (const [setup, kind] of MUST_FIND) await judge(`CPU seconds to find "${kind}" in ${setup}`, setup, kind);
  for (const setup of WHOLE_SEARCHES) await judge(`CPU seconds for a default failure search of ${setup}`, setup);
}
