// Times the published module against the baseline's, through the JavaScript API, with a consumer group reading.
// Started by `cargo xtask bench`. Prints one line for each case, and exits with 1 if one misses the target.
// `shipped.mjs SITE STEP_MS BURST` runs one round, and prints its CPU time and the records that were read.
import assert from "node:assert/strict";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { setting } from "../node/report.mjs";
import { threadMs } from "./clock.mjs";
import { inNewProcess } from "./compare.mjs";

const RUN_MS = 60_000;
const ROUNDS = 5;
const SPEEDUP_MIN = 2;
const CASES = [
  ["in one advance", RUN_MS, 1],
  ["in steps of 16 ms", 16, 1],
  ["in one advance, in bursts of 10 records", RUN_MS, 10],
  ["in steps of 16 ms, in bursts of 10 records", 16, 10],
];

// 24 partitions, 1,000 records a second and three consumers.
function scenario(burst) {
  const workload = { topic: "events", key_pattern: { prefix: "user-", first: 1, count: 1000 }, every: `${burst} ms`, burst };
  const configs = { "group.id": "analytics", "auto.offset.reset": "earliest" };
  return {
    name: "everyday",
    cluster: { brokers: 3 },
    topic: [{ name: "events", partitions: 24, replication_factor: 3 }],
    producer: [{ name: "producer", client: "java", workload }],
    consumer: ["A", "B", "C"].map((name) => ({ name, subscribe: ["events"], configs })),
  };
}

async function round(site, step, burst) {
  const { default: init, Simulation } = await import(pathToFileURL(join(site, "logarium.js")).href);
  await init();
  const run = (duration) => {
    const simulation = new Simulation(scenario(burst));
    for (let now = 0; now < duration; now += step) simulation.advance(Math.min(step, duration));
    return simulation;
  };
  // Lets V8 optimize the module.
  run(RUN_MS);
  const before = threadMs();
  const simulation = run(RUN_MS);
  const ms = threadMs() - before;
  const read = simulation.snapshot().consumers.reduce((sum, consumer) => sum + consumer.read_count, 0);
  console.log(JSON.stringify({ ms, read }));
}

function milliseconds(...parameters) {
  const { ms, read } = inNewProcess(import.meta.url, ...parameters.map(String));
  assert.ok(read > 0.99 * RUN_MS, `the consumers read only ${read} records`);
  return ms;
}

function compare(sites) {
  const median = (values) => values.sort((one, other) => one - other)[ROUNDS >> 1];
  for (const [name, step, burst] of CASES) {
    const pairs = Array.from({ length: ROUNDS }, () => sites.map((site) => milliseconds(site, step, burst)));
    const speedup = median(pairs.map(([own, baseline]) => baseline / own));
    const isMet = speedup >= SPEEDUP_MIN;
    if (!isMet) process.exitCode = 1;
    const what = `times as fast as the baseline, ${name}`;
    const time = median(pairs.map(([own]) => own)).toFixed(0);
    console.log(`${isMet ? "met   " : "MISSED"} ${what.padEnd(74)} ${speedup.toFixed(2).padStart(6)}  (at least ${SPEEDUP_MIN}; ${time} ms for a minute)`);
  }
}

const [site, step, burst] = process.argv.slice(2);
if (site) await round(site, Number(step), Number(burst));
else compare([setting("LOGARIUM_DIST"), setting("LOGARIUM_BASELINE")]);
