// Reads the lesson file and writes the output file that a command names.
// @ts-check
import { mkdir, readFile, stat, writeFile } from "node:fs/promises";
import { dirname, extname } from "node:path";

import { decodeFile, markedEncoding } from "../web/decoding.js";
import { Failure, UsageError, errorCode, explain } from "./errors.js";

/** @param {string} file */
export async function readInput(file) {
  try {
    return await readFile(file);
  } catch (error) {
    throw new Failure(`Cannot read ${file}: ${errorCode(error) === "EISDIR" ? "it is a folder" : explain(error)}.`);
  }
}

/**
 * Decodes a file, or fails with its name and the cause.
 * @param {string} file
 * @param {Buffer} bytes
 */
export function decodeInput(file, bytes, decode = decodeFile) {
  try {
    return decode(bytes);
  } catch (error) {
    throw new Failure(`Cannot read ${file}. ${explain(error)}`);
  }
}

/**
 * Decodes a file lossily and without NUL, only to search it. A file that matches is then read, and refused if it is invalid.
 * @param {Buffer} bytes
 */
export function searchable(bytes) {
  return new TextDecoder(markedEncoding(bytes)).decode(bytes).replaceAll("\0", "");
}

/**
 * Validates `-o` before any work is done, so that a slip cannot overwrite a lesson.
 * @param {string | undefined} output
 * @param {string} input
 * @param {string[]} extensions The first is the usual one.
 */
export async function outputPath(output, input, extensions) {
  if (!output) throw new UsageError(`Name the output file with -o OUT${extensions[0]}.`);
  if (!extensions.includes(extname(output).toLowerCase())) {
    throw new UsageError(`The name of the output file must end in ${extensions.join(" or ")}, but it is "${output}".`);
  }
  const [from, to] = await Promise.all([input, output].map((file) => stat(file, { bigint: true }).catch(() => null)));
  if (from && to && from.dev === to.dev && from.ino === to.ino) {
    throw new UsageError(`The output would overwrite ${input}. Choose another name.`);
  }
  return output;
}

/**
 * @param {string} file
 * @param {string | Uint8Array} content
 */
export async function writeOutput(file, content, report = console.log) {
  try {
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, content);
  } catch (error) {
    throw new Failure(`Cannot write ${file}: ${explain(error)}.`);
  }
  report(`Wrote ${file} (${Math.ceil(Buffer.byteLength(content) / 1024).toLocaleString("en")} KB).`);
}
