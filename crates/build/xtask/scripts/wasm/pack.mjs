// `pack.mjs link|order FOLDER PACKS`: the steps of a pack before and after wasm-opt. `PACKS` is JSON: the splitter's
// modules by the name of their pack.
// @ts-check
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import process from "node:process";

import { merge } from "./merge.mjs";
import { bySimilarity } from "./order.mjs";
import { readPart, writePart } from "./part.mjs";

const [step, folder, packs] = process.argv.slice(2);
const read = (/** @type {string} */ name) => readPart(readFileSync(join(folder, name)));

/** @param {string[]} modules */
function link(modules) {
  const linked = writePart(merge(modules.map(read)));
  modules.forEach((name) => rmSync(join(folder, name)));
  return linked;
}

/**
 * The pack with its functions in the order that compresses best.
 * @param {string} name
 */
function order(name) {
  const part = read(name);
  const module = writePart({ ...part, functions: bySimilarity(part.functions) });
  if (!WebAssembly.validate(module)) throw new Error(`${name} is not a valid module`);
  return module;
}

for (const [name, modules] of Object.entries(JSON.parse(packs))) {
  writeFileSync(join(folder, name), step === "link" ? link(modules) : order(name));
}
