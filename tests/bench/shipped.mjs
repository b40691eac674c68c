// Times the published module against the baseline's, through the JavaScript API, with a consumer group reading.
// Started by `cargo xtask bench`. Prints one line for each case, and exits with 1 if one misses the target.
// `shipped.mjs SITE STEP_MS BURST` runs one round, and prints its CPU time and the records that were read.
// `shipped.mjs SITE cold` does the same for a cold start.
import assert from "node:assert/strict";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { setting } from "../node/setting.mjs";
import { threadMs } from "./clock.mjs";
import { inNewProcess, median, print } from "./compare.mjs";

const RUN_MS = 60_000;
/** The part of a new process's first run that is timed. The group has formed by its start. */
const COLD = { fromMs: 8_000, toMs: 38_000 };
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

/** @param {string} site */
async function load(site) {
  const { default: init, Simulation } = await import(pathToFileURL(join(site, "logarium.js")).href);
  await init();
  return Simulation;
}

const recordsRead = (simulation) => simulation.snapshot().consumers.reduce((sum, consumer) => sum + consumer.read_count, 0);

/**
 * Counts the whole process, because V8 optimizes the module on other threads meanwhile.
 * @param {string} site
 */
async function coldRound(site) {
  const Simulation = await load(site);
  const simulation = new Simulation(scenario(1));
  simulation.advance(COLD.fromMs);
  const before = process.cpuUsage();
  simulation.advance(COLD.toMs - COLD.fromMs);
  const { user, system } = process.cpuUsage(before);
  return { ms: (user + system) / 1000, read: recordsRead(simulation), sent: COLD.toMs };
}

async function round(site, step, burst) {
  const Simulation = await load(site);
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
  return { ms, read: recordsRead(simulation), sent: RUN_MS };
}

function milliseconds(...parameters) {
  const { ms, read, sent } = inNewProcess(import.meta.url, ...parameters.map(String));
  assert.ok(read > 0.99 * sent, `the consumers read only ${read} records`);
  return ms;
}

function measure(sites, ...parameters) {
  const pairs = Array.from({ length: ROUNDS }, () => sites.map((site) => milliseconds(site, ...parameters)));
  return { speedup: median(pairs.map(([own, baseline]) => baseline / own)), ms: median(pairs.map(([own]) => own)).toFixed(0) };
}

function compare(sites) {
  const what = "times as fast as the baseline";
  for (const [name, step, burst] of CASES) {
    const { speedup, ms } = measure(sites, step, burst);
    const isMet = speedup >= SPEEDUP_MIN;
    if (!isMet) process.exitCode = 1;
    print(isMet ? "met" : "MISSED", `${what}, ${name}`, { time: speedup }, `at least ${SPEEDUP_MIN}; ${ms} ms for a minute`);
  }
  const { speedup, ms } = measure(sites, "cold");
  print("", `${what}, in a cold start`, { time: speedup }, `no target; ${ms} ms of process CPU time`);
}

const [site, step, burst] = process.argv.slice(2);
if (site) console.log(JSON.stringify(await (step === "cold" ? coldRound(site) : round(site, Number(step), Number(burst)))));
else compare([setting("LOGARIUM_DIST"), setting("LOGARIUM_BASELINE")]);
