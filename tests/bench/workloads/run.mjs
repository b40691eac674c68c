// `run.mjs MODULE CASE [REPEATS]`: measures one case in wasm, and prints a name and a number on each line.
// @ts-check
import { readFile } from "node:fs/promises";
import process from "node:process";

import { threadMs } from "../clock.mjs";

const [file, name, repeats = "1"] = process.argv.slice(2);

const host = {
  now_ms: () => performance.now(),
  // A module's memory never shrinks, so its size is its peak.
  peak_bytes: () => memory.buffer.byteLength,
  /** @param {number} index */
  case_byte: (index) => name.charCodeAt(index) || 0,
  /**
   * @param {number} pointer
   * @param {number} length
   * @param {number} value
   */
  report: (pointer, length, value) => console.log(new TextDecoder().decode(new Uint8Array(memory.buffer, pointer, length)), value),
};

const { instance } = await WebAssembly.instantiate(await readFile(file), { host });
const { memory, measure } = /** @type {{ memory: WebAssembly.Memory, measure: () => number }} */ (instance.exports);
const before = threadMs();
if (Array.from({ length: Number(repeats) }).every(() => measure())) {
  console.log("cpu-ms", threadMs() - before);
} else {
  console.error(`There is no case "${name}".`);
  process.exitCode = 1;
}
