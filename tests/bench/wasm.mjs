// Times the bench's wasm module in Node: `node wasm.mjs MODULE.wasm`. Prints a name and a number a line.
// The same work is timed natively by tests/bench/src/bin/bench/.
import { readFile } from "node:fs/promises";

const { instance } = await WebAssembly.instantiate(await readFile(process.argv[2]), {});
const module = instance.exports;
// As natively. The first one is also the warm-up, and the caller keeps the best of the lines with one name.
const PASSES = 20;
const ROUNDS = 15;

function bestMs(body, patience = 20) {
  let best = Infinity;
  const begin = performance.now();
  do {
    const start = performance.now();
    body();
    best = Math.min(best, performance.now() - start);
  } while (performance.now() - begin < patience);
  return best;
}

const bestNs = (count, body) => (bestMs(body, 100) * 1e6) / count;

for (const length of Array(PASSES).fill([8, 16, 32, 64]).flat()) {
  const count = module.make_keys(length);
  for (const [number, name] of ["murmur2", "crc32"].entries()) {
    console.log(`${name}-one/${length}`, bestNs(count, () => module.place_one_by_one(number)));
    console.log(`${name}-many/${length}`, bestNs(count, () => module.place_many(number)));
  }
}

for (let pass = 0; pass < PASSES; pass++) {
  for (let row = 0; row < module.assignments(); row++) {
    let name = "";
    for (let place = 0, byte; (byte = module.name_byte(row, place)); place++) name += String.fromCharCode(byte);
    module.make_group(row);
    console.log(name, bestMs(() => module.assign_group(row)));
  }
}

const rounds = {};
const add = (name, value) => (rounds[name] ??= []).push(value);
for (let round = 0; round < ROUNDS; round++) {
  for (const [kind, name] of ["eager", "cooperative", "consumer"].entries()) {
    module.forget();
    module.make_large_group(kind);
    const start = performance.now();
    module.rebalance(kind);
    add(`rebalance-ms/${name}`, performance.now() - start);
  }
  for (const [keepsUp, name] of ["fill-the-buffer", "keep-up"].entries()) {
    module.forget();
    const start = performance.now();
    const records = Number(module.fill(keepsUp));
    const seconds = (performance.now() - start) / 1000;
    add(`${name}-minute-seconds`, seconds);
    add(`${name}-records-per-second`, records / seconds);
  }
}
for (const [name, values] of Object.entries(rounds)) console.log(name, values.sort((a, b) => a - b)[ROUNDS >> 1]);
