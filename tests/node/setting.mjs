// Reads the environment variables that xtask sets for the test and benchmark scripts.
// @ts-check
import process from "node:process";

/** @param {string} name */
export function setting(name) {
  const value = process.env[name];
  if (!value) throw new Error(`${name} is not set: start this through \`cargo xtask test\``);
  return value;
}
