// The errors that the command line reports as a message instead of a stack trace.
// @ts-check
import { getSystemErrorMap } from "node:util";

/** The command could not do its work. */
export class Failure extends Error {
  exitCode = 1;
}

/** The arguments are wrong. */
export class UsageError extends Failure {
  /** @override */
  exitCode = 2;
}

/** The input leaves open whether a check passes. */
export class NotJudged extends Failure {
  /** @override */
  exitCode = 3;
}

/**
 * The cause of an error in words, with the hint of a `LogariumError`.
 * @param {unknown} error
 */
export function explain(error) {
  const { errno, message, hint } = /** @type {NodeJS.ErrnoException & { hint?: string }} */ (error);
  if (errno !== undefined) return getSystemErrorMap().get(errno)?.[1] ?? message;
  return hint && !message.includes(hint) ? `${message} ${hint}` : message;
}

/**
 * The code of a system error, such as `ENOENT`.
 * @param {unknown} error
 */
export function errorCode(error) {
  return /** @type {NodeJS.ErrnoException} */ (error).code;
}
