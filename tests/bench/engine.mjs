// `engine.mjs PROGRAM MODULE REFERENCE_PROGRAM REFERENCE_MODULE`: compares the times of two builds of `workloads/`.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

import { SIMULATION_RATIO_MAX, compare } from "./compare.mjs";

const RUNNER = fileURLToPath(new URL("workloads/run.mjs", import.meta.url));
const TARGETS = [
  { what: "ms for 10 s of the loaded cluster", workload: "loaded 10", figure: "ms" },
  { what: "ms for the same with a consumer group", workload: "consumed 10", figure: "ms" },
  { what: "ms for 4,000 partitions with a broker failure", workload: "partitions 6 4000 400", figure: "ms" },
  { what: "ms for a seek in a one-hour run, p95", workload: "seek", figure: "seek-p95-ms" },
];

function measure({ workload, figure }, command, ...args) {
  const lines = execFileSync(command, [...args, workload], { encoding: "utf8" }).split("\n");
  const figures = Object.fromEntries(lines.map((line) => line.split(" ")));
  return { time: Number(figures[figure]) };
}

const [program, module, referenceProgram, referenceModule] = process.argv.slice(2);
for (const target of TARGETS) {
  await compare(`${target.what}, native`, [program, referenceProgram], (file) => measure(target, file), SIMULATION_RATIO_MAX);
  await compare(`${target.what}, wasm`, [module, referenceModule], (file) => measure(target, process.execPath, RUNNER, file), SIMULATION_RATIO_MAX);
}
