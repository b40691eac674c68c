// Compares the engine's speed and memory in the two published modules, through the JavaScript API.
// Started by `cargo xtask bench`. Prints one line for each target, and exits with 1 if one is missed.
// Arguments name the cases to measure, such as `memory` or `seeking`; without any, it measures all.
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { threadMs } from "./clock.mjs";
import { SIMULATION_RATIO_MAX, compare, print, siteFolders } from "./compare.mjs";
import { CASES, LOADED, recordsStored } from "./simulation_cases.mjs";

const RECORD_BYTES_MAX = 400;
/** Wasm memory grows by an eighth at a time, so a few more bytes can cause a ratio of 1.13. */
const MEMORY_RATIO_MAX = 1.15;
/** Half a million records outweigh the memory that every simulation needs. */
const MEMORY_RUN_MS = 25_000;

/** Loads a site's API. The API does not expose its memory, so this takes the memory from the instance as it is created. */
async function load(site) {
  const { instantiate } = WebAssembly;
  let memory;
  WebAssembly.instantiate = async (...parameters) => {
    const result = await instantiate(...parameters);
    memory ??= (result.instance ?? result).exports.memory;
    return result;
  };
  const { default: init, Simulation } = await import(pathToFileURL(join(site, "logarium.js")).href);
  await init();
  WebAssembly.instantiate = instantiate;
  if (!memory) throw new Error(`${site} did not create its instance with WebAssembly.instantiate`);
  return { Simulation, memory };
}

function bytesPerRecord({ Simulation, memory }) {
  const before = memory.buffer.byteLength;
  const simulation = new Simulation(LOADED);
  simulation.advance(MEMORY_RUN_MS);
  const growth = memory.buffer.byteLength - before;
  const records = recordsStored(simulation.snapshot());
  simulation.free();
  return growth / records;
}

function compareMemory(engines) {
  const [own, reference] = engines.map(bytesPerRecord);
  const ratio = own / reference;
  const isMet = own <= RECORD_BYTES_MAX && ratio <= MEMORY_RATIO_MAX;
  if (!isMet) process.exitCode = 1;
  const details = `at most ${RECORD_BYTES_MAX}; reference ${reference.toFixed(2)}; ratio ${ratio.toFixed(2)}, at most ${MEMORY_RATIO_MAX}`;
  print(isMet ? "met" : "MISSED", "bytes of wasm memory per record", { time: own }, details);
}

function measure({ Simulation }, { scenario, prepare, run }, check) {
  const simulation = new Simulation(scenario);
  prepare?.(simulation);
  const before = threadMs();
  run(simulation);
  const time = threadMs() - before;
  check?.(simulation.snapshot());
  simulation.free();
  return { time };
}

async function compareTime(engines, timed) {
  // The first run lets V8 optimize the module. Every run does the same work, so only this one is checked.
  for (const engine of engines) measure(engine, timed, timed.check);
  await compare(`ms for ${timed.what}`, engines, (engine) => measure(engine, timed), SIMULATION_RATIO_MAX);
}

const known = ["memory", ...Object.keys(CASES)];
const named = process.argv.slice(2);
const unknown = named.find((name) => !known.includes(name));
if (unknown) throw new Error(`There is no case "${unknown}". Choose from: ${known.join(", ")}.`);
const isChosen = (name) => named.length === 0 || named.includes(name);

const engines = [];
for (const site of siteFolders()) engines.push(await load(site));
// Wasm memory never shrinks, so it is measured before anything else has made it grow.
if (isChosen("memory")) compareMemory(engines);
for (const [name, timed] of Object.entries(CASES)) {
  if (isChosen(name)) await compareTime(engines, timed);
}
