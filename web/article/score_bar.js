// The bar at the bottom of an article: the score, and whether it is saved.
// @ts-check
import { ENGLISH, PAGE_TEXT_ID, translator } from "./page_text.js";

/** @type {import("./page_text.js").PageText} */
const pageText = JSON.parse(document.getElementById(PAGE_TEXT_ID)?.textContent ?? "null") ?? ENGLISH;

/** Translates a text into the language of this page. */
export const translate = translator(pageText);

/**
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name} name
 * @param {Partial<HTMLElementTagNameMap[Name]>} properties
 */
const element = (name, properties) => Object.assign(document.createElement(name), properties);

/** @param {{ score: number, decided: number, max: number }} points */
function inWords({ score, decided, max }) {
  if (decided < max) return translate("{score} of {max} right, {left} to go", { score, max, left: max - decided });
  return translate("{score} of {max} right", { score, max });
}

/**
 * The line below a widget that the learner has worked on before.
 * @param {import("./progress.js").Result} result
 */
export function earlierResult({ score, decided }) {
  const textContent = translate("Earlier you got {score} of {answered} right here. That result still counts.", { score, answered: decided });
  return element("p", { className: "earlier-result", lang: pageText.language, textContent });
}

export class ScoreBar {
  #score = element("strong", { role: "status" });
  #meter = element("progress", { ariaLabel: translate("Points") });
  #note = element("p", { ariaLive: "polite" });
  #problem = element("p", { role: "alert" });
  #retry = element("button", { type: "button", textContent: translate("Save again") });
  root = element("section", { className: "score-bar", ariaLabel: translate("Score"), lang: pageText.language, hidden: true });

  /** @param {() => void} retry */
  constructor(retry) {
    this.#retry.addEventListener("click", retry);
    this.root.append(this.#score, this.#meter, this.#note, this.#problem, this.#retry);
  }

  /**
   * @param {{ score: number, decided: number, max: number } | null} total
   * @param {{ note: string, problem: string, canRetry: boolean }} messages
   */
  show(total, { note, problem, canRetry }) {
    this.root.hidden = !total?.max && !note && !problem;
    this.#retry.hidden = !canRetry;
    Object.assign(this.#meter, { hidden: !total?.max, max: total?.max || 1, value: total?.score ?? 0 });
    const texts = new Map([[this.#score, total?.max ? inWords(total) : ""], [this.#note, note], [this.#problem, problem]]);
    // A screen reader repeats a text that is set again.
    for (const [part, text] of texts) if (part.textContent !== text) part.textContent = text;
  }
}
