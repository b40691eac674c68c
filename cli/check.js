// `logarium check`: validates lessons, figures and Markdown files.
// @ts-check
import { Failure } from "./errors.js";
import { readInput } from "./files.js";
import { checkFile, hasErrors, success } from "./problems.js";

/** @type {import("./main.js").Command} */
export const check = {
  usage: "FILE...",
  summary: "Play lessons, figures or the figures in Markdown files, and report errors with file and line.",
  details: "Warnings are printed, but only errors make the command fail.",
  operands: { name: "FILE", min: 1, max: Infinity },
  options: {},
  async run(files) {
    let failed = 0;
    for (const file of files) {
      if (!(await checkAndReport(file))) failed += 1;
    }
    if (failed > 0) throw new Failure(`Found errors in ${failed} of ${files.length} file${files.length > 1 ? "s" : ""}.`);
  },
};

/**
 * Prints the outcome for one file and returns whether it is valid. An unreadable file is reported, not thrown.
 * @param {string} file
 */
export async function checkAndReport(file) {
  try {
    const report = await checkFile(file, await readInput(file));
    if (hasErrors(report)) return false;
    console.log(success(file, report));
    return true;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    console.error(error.message);
    return false;
  }
}
