// Turns the operands of a command into paths: expands globs, and lists and reads what they name.
// @ts-check
import { closeSync, existsSync, openSync, readSync, readdirSync, realpathSync, statSync } from "node:fs";
import { join, sep } from "node:path";
import process from "node:process";

import { Failure } from "./errors.js";
import { loadTinyglobby } from "./libraries.js";

export const STANDARD_INPUT = "-";

const WILDCARD = /[*?]|\[.+\]|\{.*,.*\}/;
const CHUNK_BYTES = 64 * 1024;
const INPUT_BYTES_MAX = 4 * 1024 * 1024;

/**
 * Each path once, with forward slashes, and with a final slash if it is a folder. The shells of Windows expand no globs.
 * @param {string[]} operands
 */
export async function expand(operands) {
  const paths = [];
  for (const operand of operands) {
    const path = operand.replaceAll(sep, "/");
    const matches = existsSync(path) || !WILDCARD.test(path) ? [path] : await glob(path);
    if (matches.length === 0) throw new Failure(`No file matches ${operand}.`);
    paths.push(matches.sort());
  }
  return [...new Set(paths.flat().map((path) => (path !== STANDARD_INPUT && target(path)?.isDirectory() ? path.replace(/\/*$/, "/") : path)))];
}

/** @param {string} operand */
async function glob(operand) {
  // `folder/**` stands for the folder, in which each command chooses the files that it can read.
  const path = operand.replace(/(^|\/)\*\*\/?$/, "$1") || "./";
  if (!WILDCARD.test(path)) return [path].filter(existsSync);

  // The matches start as the operand does, so that they agree with the paths of other operands.
  const folder = path.slice(0, path.lastIndexOf("/", path.search(WILDCARD)) + 1);
  // Parentheses, as in "Week 1 (draft)", are part of a name.
  const pattern = path.slice(folder.length).replace(/[()|]|^!/g, "\\$&");
  const { globSync } = await loadTinyglobby();
  const matches = globSync(pattern, {
    cwd: folder,
    expandDirectories: false,
    onlyFiles: false,
    onlyDirectories: pattern.endsWith("/"),
    fs: { readdirSync: /** @type {any} */ ((/** @type {string} */ parent) => visibleEntries(parent, pattern)) },
  });
  return matches.map((match) => folder + match);
}

/**
 * The entries of a folder that a pattern can match, with links resolved. As in a shell, `**` enters no linked folder.
 * By itself, tinyglobby either omits linked files, or follows every link and then finds the same file several times.
 * @param {string} folder
 * @param {string} pattern
 */
function visibleEntries(folder, pattern) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.name === "node_modules" && !pattern.includes(entry.name)) return [];
    const resolved = entry.isSymbolicLink() ? target(join(folder, entry.name)) : entry;
    const isLinkedFolder = entry.isSymbolicLink() && resolved?.isDirectory();
    if (!resolved || (isLinkedFolder && pattern.includes("**"))) return [];
    return [Object.assign(resolved, { name: entry.name })];
  });
}

/** @param {string} name */
export function isPassedOver(name) {
  return name.startsWith(".") || /^node_modules\/?$/.test(name);
}

/**
 * What a path leads to, or null if nothing is there or its links form a loop.
 * @param {string} path
 */
function target(path) {
  try {
    return statSync(path);
  } catch {
    return null;
  }
}

/**
 * A function that lists the regular files and the folders in a folder, the latter with a final slash. A link to a folder
 * is followed only if that is neither in nor above one that is searched already.
 * @param {string[]} paths The result of `expand`.
 */
export function folderLister(paths) {
  const real = (/** @type {string} */ folder) => join(realpathSync(folder), sep);
  const searched = paths.filter((path) => target(path)?.isDirectory()).map(real);
  const claim = (/** @type {string} */ folder) => !searched.some((it) => it.startsWith(folder) || folder.startsWith(it)) && searched.push(folder) > 0;
  return (/** @type {string} */ folder) =>
    readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
      const path = folder + entry.name;
      const kind = entry.isSymbolicLink() ? target(path) : entry;
      if (kind?.isFile()) return [entry.name];
      return kind?.isDirectory() && (kind === entry || claim(real(path))) ? [`${entry.name}/`] : [];
    });
}

/**
 * The beginning of a file, which may also be a pipe.
 * @param {string} path
 * @param {number} limit In bytes.
 */
export function readStart(path, limit) {
  const file = openSync(path, "r");
  try {
    const chunks = [];
    for (let left = limit; left > 0; ) {
      const chunk = Buffer.allocUnsafe(Math.min(left, CHUNK_BYTES));
      const count = readSync(file, chunk);
      if (count === 0) break;
      chunks.push(chunk.subarray(0, count));
      left -= count;
    }
    return Buffer.concat(chunks);
  } finally {
    closeSync(file);
  }
}

export async function readStandardInput() {
  const chunks = [];
  let bytes = 0;
  for await (const chunk of process.stdin) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes > INPUT_BYTES_MAX) throw new Failure(`Standard input has more than ${INPUT_BYTES_MAX} bytes, which is the limit.`);
  }
  return Buffer.concat(chunks);
}
