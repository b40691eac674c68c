// The error that the API and the widget throw.
// @ts-check

/** Wrong input, a file that cannot be loaded, or a crash. `code` is stable and meant for programs. */
export class LogariumError extends Error {
  /**
   * @param {string} code
   * @param {string} message
   * @param {{ path?: string, hint?: string, problems?: object[] }} [details]
   */
  constructor(code, message, details = {}) {
    super(message);
    this.name = "LogariumError";
    this.code = code;
    if (details.path) this.path = details.path;
    if (details.hint) this.hint = details.hint;
    if (details.problems?.length) this.problems = details.problems;
  }
}
