// Describes the learner's results as SCORM 1.2 interactions. No value depends on the language of the interface.
// @ts-check

/**
 * @typedef {import("../logarium.js").QuestionResponse} QuestionResponse
 * @typedef {{ id: string } & Record<string, string>} Interaction Its values, by their names after `cmi.interactions.N.`.
 */

/** SCORM 1.2 names each choice with one character. */
const CHOICE_LETTERS = "abcdefghijklmnopqrstuvwxyz";
const TEXT_LENGTH_MAX = 255;

/**
 * Returns an interaction for each point that has been decided in this visit.
 * @param {import("./progress.js").Result[]} results Those of all widgets, in the order of the article.
 * @returns {Interaction[]}
 */
export function newInteractions(results) {
  return results.flatMap(({ id, marks, newResponses }, widget) =>
    [...newResponses].map(([point, response]) => ({
      id: `widget${widget + 1}-point${point + 1}-${id}`,
      // A goal or a practice item has only a result.
      ...(response ? describe(response) : { type: "performance" }),
      weighting: "1",
      result: marks?.[point] === "1" ? "correct" : "wrong",
    })),
  );
}

/**
 * Returns the point that an interaction describes, wherever its widget stands in the article.
 * @param {{ id: string }} interaction
 */
export function pointOf({ id }) {
  const [, point, widgetId] = id.split("-");
  return { widgetId, point: Number(point.slice("point".length)) - 1 };
}

/**
 * Returns the type of a question, its right answer and, unless the question was skipped, the learner's answer.
 * @param {QuestionResponse} response
 */
function describe({ answer, right, choices }) {
  const [type, write] = format(right, choices);
  const values = { type, "correct_responses.0.pattern": write(right) };
  return answer === null || answer === undefined ? values : { ...values, student_response: write(answer) };
}

/**
 * Returns the SCORM type of a question, and a function that writes an answer in the format of that type.
 * @param {QuestionResponse["right"]} right
 * @param {string[]} choices
 * @returns {[string, (answer: QuestionResponse["right"]) => string]}
 */
function format(right, choices) {
  if (typeof right === "boolean") return ["true-false", (answer) => (answer ? "t" : "f")];
  if (typeof right === "number") return ["numeric", String];
  if (choices.length > 0 && choices.length <= CHOICE_LETTERS.length) {
    return ["choice", (answer) => CHOICE_LETTERS.charAt(choices.indexOf(String(answer)))];
  }
  return ["fill-in", (answer) => String(answer).replace(/[^ -~]/gu, "?").slice(0, TEXT_LENGTH_MAX)];
}
