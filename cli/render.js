// `logarium render`: draws one moment of a lesson, scenario or figure as an SVG or PNG file.
// @ts-check
import { statSync } from "node:fs";
import { extname, join } from "node:path";

import { inputName, isArticle, readArticle } from "./article.js";
import { Failure, UsageError, explain } from "./errors.js";
import { outputPath, readInput, writeOutput } from "./files.js";
import { missingCharacters, pngEncoder } from "./png.js";
import { checkFile, counted, hasErrors, printable } from "./problems.js";
import { loadApi, siteFolder } from "./site.js";

const UNITS_MS = new Map(Object.entries({ us: 0.001, ms: 1, s: 1000, min: 60_000, h: 3_600_000 }));

/** @type {import("./main.js").Command} */
export const render = {
  usage: "FILE [--view V] [--at T] -o OUT.svg",
  summary: "Draw a lesson, scenario or figure as a still picture for slides and print.",
  details: `FILE may also be the id of a shipped lesson, or a Markdown file. Several figures become OUT-1.svg, OUT-2.svg and so on.

  -o, --output OUT.svg  The file to write. With OUT.png, it is a bitmap.
  --figure N            Draw only this figure of a Markdown file, counted from 1.
  --view V              The view, such as keys, topic, transaction or group.
  --at T                The simulated time: seconds, or a duration such as 1500ms or 2min.
  --step ID             Draw the end of this step of the lesson.
  --focus NAME          The topic, partition, group or producer that the view is about.
  --width N, --height N The largest size of the picture, in pixels.
  --theme light|dark    The colors.
  --scale 1|2|3|4       Enlarges a PNG. The default is 2, or 1 with --width or --height.
  --font FILE           A font for characters outside Latin-1 in a PNG. It may be repeated.`,
  operands: { name: "FILE", min: 1, max: 1 },
  options: {
    output: { type: "string", short: "o" },
    figure: { type: "string" },
    view: { type: "string" },
    at: { type: "string" },
    step: { type: "string" },
    focus: { type: "string" },
    width: { type: "string" },
    height: { type: "string" },
    theme: { type: "string" },
    scale: { type: "string" },
    font: { type: "string", multiple: true },
  },
  async run([file], values) {
    const output = await outputPath(values.output, file, [".svg", ".png"]);
    const api = await loadApi();
    const options = {
      name: inputName(file),
      view: oneOf("view", values.view, api.views().map(({ id }) => id)),
      theme: oneOf("theme", values.theme, ["light", "dark"]),
      at: milliseconds(values.at),
      width: pixels("width", values.width),
      height: pixels("height", values.height),
      step: values.step,
      focus: values.focus,
    };
    const scale = Number(oneOf("scale", values.scale, ["1", "2", "3", "4"]) ?? (options.width || options.height ? 1 : 2));
    const isShipped = api.lessons().some(({ slug }) => slug === file) && !statSync(file, { throwIfNoEntry: false })?.isFile();
    const bytes = await readInput(isShipped ? join(siteFolder(), "lessons", `${file}.toml`) : file);
    const inputs = await inputsOf(file, bytes, values.figure);
    let pictures;
    try {
      pictures = inputs.map((input) => api.renderLesson(input, options));
    } catch (error) {
      // The check lists every problem of the file with its line. If there is none, an option was at fault.
      const cause = !isShipped && hasErrors(await checkFile(file, bytes)) ? "it has errors." : printable(explain(error));
      throw new Failure(`Cannot render ${file}: ${cause}`);
    }
    await writePictures(output, pictures, scale, values.font ?? []);
  },
};

/**
 * What to draw: the file itself, or figures of a Markdown file.
 * @param {string} file
 * @param {Buffer} bytes
 * @param {string | undefined} number
 */
async function inputsOf(file, bytes, number) {
  if (!isArticle(file)) {
    if (number !== undefined) throw new UsageError("--figure needs a Markdown file.");
    return [bytes];
  }
  const figures = (await readArticle(file, bytes)).fences.map(({ text }) => text);
  if (figures.length === 0) throw new Failure(`Cannot render ${file}: it has no logarium fence.`);
  if (number === undefined) return figures;
  const chosen = figures[Number(number) - 1];
  if (chosen === undefined) throw new UsageError(`There is no figure "${number}": ${file} has ${counted(figures.length, "figure")}, counted from 1.`);
  return [chosen];
}

/**
 * @param {string} output
 * @param {string[]} pictures
 * @param {number} scale
 * @param {string[]} fonts
 */
async function writePictures(output, pictures, scale, fonts) {
  const extension = extname(output);
  const toPng = extension.toLowerCase() === ".png" ? await pngEncoder(scale, fonts) : null;
  for (const [index, svg] of pictures.entries()) {
    const file = pictures.length === 1 ? output : `${output.slice(0, -extension.length)}-${index + 1}${extension}`;
    const missing = toPng && fonts.length === 0 ? missingCharacters(svg).join(" ") : "";
    if (missing) console.error(`${file}: warning: The built-in fonts lack ${missing}. Add a font with --font FILE, or write SVG.`);
    await writeOutput(file, toPng?.(svg) ?? svg);
  }
}

/**
 * @template {string} T
 * @param {string} option
 * @param {T | undefined} text
 * @param {T[]} choices
 */
function oneOf(option, text, choices) {
  if (text === undefined || choices.includes(text)) return text;
  throw new UsageError(`--${option} takes one of ${choices.join(", ")}, but got "${text}".`);
}

/** @param {string | undefined} text */
function milliseconds(text) {
  if (text === undefined) return undefined;
  const [, number, unit] = /^(\d*\.?\d+) ?([a-z]*)$/.exec(text) ?? [];
  const factor = UNITS_MS.get(unit || "s");
  if (number === undefined || factor === undefined) {
    const units = [...UNITS_MS.keys()].join(", ");
    throw new UsageError(`--at takes seconds, such as 1.5, or a number with a unit (${units}), but got "${text}".`);
  }
  // Rounded to microseconds, so that 1.001 s is not a hair short of 1001 ms.
  return Math.round(Number(number) * factor * 1000) / 1000;
}

/**
 * @param {string} option
 * @param {string | undefined} text
 */
function pixels(option, text) {
  if (text === undefined) return undefined;
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new UsageError(`--${option} takes a whole number of pixels, but got "${text}".`);
}
