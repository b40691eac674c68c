// `logarium logs`: streams log files into the reader, and prints or draws what they show.
// @ts-check
import { createReadStream, statSync } from "node:fs";
import { extname } from "node:path";
import process from "node:process";

import { Failure, UsageError, errorCode, explain } from "./errors.js";
import { outputPath, writeOutput } from "./files.js";
import { ourFaces, withFonts } from "./font_files.js";
import { describe } from "./logs_report.js";
import { STANDARD_INPUT, expand, folderLister, isPassedOver } from "./operands.js";
import { rasterizer } from "./png.js";
import { printable } from "./problems.js";
import { loadApi } from "./site.js";

const CHUNK_BYTES = 1024 * 1024;
const PNG_SCALE = 2;
const CLEAR_LINE = "\r\x1b[K";

/** @typedef {import("../web/logarium.js").LogReader} LogReader */

/** @type {import("./main.js").Command} */
export const logs = {
  usage: "FILE... [--json] [-o OUT.svg]",
  summary: "Explain the rebalances and failed transactions in client and broker logs.",
  details: `FILE is a log, plain or gzip. It may also be a folder, a glob, or - for standard input.

  --group ID            Report only this group or transactional id.
  --json                Print the result of explainLogs(), which includes every event.
  -o, --output OUT.svg  Draw the first incident. OUT.png is a bitmap.
  --theme light|dark    The color theme of the picture.`,
  operands: { name: "FILE", min: 1, max: Infinity },
  options: {
    group: { type: "string" },
    json: { type: "boolean" },
    output: { type: "string", short: "o" },
    theme: { type: "string", default: "light" },
  },
  async run(operands, { group, json, output, theme }) {
    if (!["light", "dark"].includes(theme)) throw new UsageError(`--theme takes one of light, dark, but got "${theme}".`);
    if (output !== undefined) await Promise.all(operands.map((operand) => outputPath(output, operand, [".svg", ".png"])));
    const { reader, report } = await read(operands);
    const incidents = group === undefined ? report.incidents : select(report.incidents, group);
    console.log(json ? JSON.stringify({ ...report, incidents }, null, 2) : describe({ ...report, incidents }));
    if (incidents.length === 0) throw new Failure("There is nothing to explain in these logs.");
    if (output === undefined) return;
    const svg = reader.svg({ incident: report.incidents.indexOf(incidents[0]), theme });
    await writeOutput(output, await pictureFile(output, svg), json ? console.error : console.log);
  },
};

/** @param {string[]} operands */
async function read(operands) {
  const { LogReader, LogariumError } = await loadApi();
  try {
    const files = filesIn(await expand(operands));
    const bytes = files.reduce((sum, file) => sum + (file === STANDARD_INPUT ? 0 : statSync(file).size), 0);
    const reader = new LogReader({ files: files.length, bytes });
    await stream(files, bytes, reader);
    return { reader, report: reader.finish() };
  } catch (error) {
    if (error instanceof LogariumError) throw new Failure(explain(error));
    if (errorCode(error) === undefined) throw error;
    const { path = "the logs" } = /** @type {NodeJS.ErrnoException} */ (error);
    throw new Failure(printable(`Cannot read ${path}: ${explain(error)}.`));
  } finally {
    if (process.stderr.isTTY) process.stderr.write(CLEAR_LINE);
  }
}

/**
 * A name says nothing about a log, so a folder stands for all its files.
 * @param {string[]} paths
 */
function filesIn(paths) {
  const list = folderLister(paths);
  /** @type {(path: string) => string[]} */
  const walk = (path) => {
    if (!path.endsWith("/")) return [path];
    const names = list(path).filter((name) => !isPassedOver(name));
    return names.sort().flatMap((name) => walk(path + name));
  };
  return [...new Set(paths.flatMap(walk))];
}

/**
 * @param {string[]} files
 * @param {number} knownBytes A pipe has no size.
 * @param {LogReader} reader
 */
async function stream(files, knownBytes, reader) {
  const megabytes = (/** @type {number} */ bytes) => Math.round(bytes / 1e6);
  let readBytes = 0;
  for (const file of files) {
    const isInput = file === STANDARD_INPUT;
    reader.beginFile(isInput ? "standard input" : file);
    for await (const chunk of isInput ? process.stdin : createReadStream(file, { highWaterMark: CHUNK_BYTES })) {
      reader.push(chunk);
      readBytes += chunk.length;
      const total = readBytes <= knownBytes ? ` of ${megabytes(knownBytes)}` : "";
      if (process.stderr.isTTY && readBytes > CHUNK_BYTES) process.stderr.write(`${CLEAR_LINE}Read ${megabytes(readBytes)}${total} MB`);
    }
  }
}

/**
 * @param {import("../web/logarium.js").LogIncident[]} incidents
 * @param {string} id
 */
function select(incidents, id) {
  const ids = incidents.map(({ group, transactionalId }) => group ?? transactionalId);
  if (incidents.length > 0 && !ids.includes(id)) {
    throw new Failure(printable(`These logs contain no incident for "${id}". They mention ${ids.filter(Boolean).join(", ") || "no group"}.`));
  }
  return incidents.filter((_, index) => ids[index] === id);
}

/**
 * @param {string} output
 * @param {string} svg
 */
async function pictureFile(output, svg) {
  if (extname(output).toLowerCase() === ".svg") return withFonts(svg, await ourFaces());
  const bitmaps = await rasterizer(PNG_SCALE, []);
  const png = bitmaps.toPng(svg);
  const missing = bitmaps.takeMissing();
  if (missing.length > 0) console.error(printable(`${output}: warning: No installed font has ${missing.join(" ")}. Write SVG instead.`));
  return png;
}
