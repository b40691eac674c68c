// `seek.mjs PROGRAM MODULE REFERENCE_PROGRAM REFERENCE_MODULE`: compares seeking in two builds of `workloads/`.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

import { compare } from "./compare.mjs";

const RUNNER = fileURLToPath(new URL("workloads/run.mjs", import.meta.url));
const WHAT = "ms for a seek in a one-hour run, p95";

function seek(command, ...args) {
  const figures = execFileSync(command, [...args, "seek"], { encoding: "utf8" });
  return { time: Number(figures.match(/^seek-p95-ms (\S+)/m)?.[1]) };
}

const [program, module, referenceProgram, referenceModule] = process.argv.slice(2);
await compare(`${WHAT}, native`, [program, referenceProgram], (file) => seek(file));
await compare(`${WHAT}, wasm`, [module, referenceModule], (file) => seek(process.execPath, RUNNER, file));
