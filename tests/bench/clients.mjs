// `clients.mjs PROGRAM MODULE REFERENCE_PROGRAM REFERENCE_MODULE`: compares a busy producer and a large rebalance in two
// builds of this package.
import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";

import { SIMULATION_RATIO_MAX, compare } from "./compare.mjs";

function milliseconds(body) {
  const start = performance.now();
  body();
  return performance.now() - start;
}

const minutes = ["fill-the-buffer", "keep-up"].map((name, keepsUp) => ({
  name,
  what: `ms for a minute of a busy producer, ${name}`,
  run: (wasm) => milliseconds(() => wasm.fill(keepsUp)),
}));
const rebalances = ["eager", "cooperative", "consumer"].map((name, kind) => ({
  name,
  what: `ms for a member to join 200 others, ${name}`,
  run(wasm) {
    wasm.make_large_group(kind);
    return milliseconds(() => wasm.rebalance(kind));
  },
}));

const [program, module, referenceProgram, referenceModule] = process.argv.slice(2);
const load = async (file) => (await WebAssembly.instantiate(await readFile(file), {})).instance.exports;
const instances = [await load(module), await load(referenceModule)];

for (const { name, what, run } of [...minutes, ...rebalances]) {
  const natively = (file) => ({ time: Number(execFileSync(file, ["--time", name], { encoding: "utf8" })) });
  const inWasm = (wasm) => {
    wasm.forget();
    return { time: run(wasm) };
  };
  await compare(`${what}, native`, [program, referenceProgram], natively, SIMULATION_RATIO_MAX);
  // Lets V8 optimize the modules.
  instances.forEach(inWasm);
  await compare(`${what}, wasm`, instances, inWasm, SIMULATION_RATIO_MAX);
}
