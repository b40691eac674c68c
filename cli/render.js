// `logarium render`: draws a lesson, scenario or figure as an SVG, PNG or GIF file.
// @ts-check
import { statSync } from "node:fs";
import { extname, join } from "node:path";
import process from "node:process";

import { inputName, isArticle, readArticle } from "./article.js";
import { fileLanguages } from "./article_languages.js";
import { Failure, UsageError, explain } from "./errors.js";
import { outputPath, readInput, searchable, writeOutput } from "./files.js";
import { ourFaces, withFonts } from "./font_files.js";
import { LANGUAGE_OPTIONS, figureLanguage, languageOptions, loadLanguage, wanted } from "./languages.js";
import { refuseForeignFiles, stamped } from "./picture_stamp.js";
import { rasterizer, warnOfMissing } from "./png.js";
import { checkFile, counted, errorsIn, hasErrors, printWarnings, printable } from "./problems.js";
import { loadApi, siteFolder } from "./site.js";

const UNITS_MS = new Map(Object.entries({ us: 0.001, ms: 1, s: 1000, min: 60_000, h: 3_600_000 }));

/** @type {import("./main.js").Command} */
export const render = {
  usage: "FILE [--view V] [--at T] -o OUT.svg",
  summary: "Draw a lesson, scenario or figure as a still picture or an animated GIF.",
  details: `FILE may also be the id of a built-in lesson, or a Markdown file. Several figures become OUT-1.svg, OUT-2.svg and so on.
Such a numbered file is replaced only if render wrote it and you have not changed it.

  -o, --output OUT.svg  The file to write. OUT.png is a bitmap, and OUT.gif an animation.
  --figure N            Draw only this figure of a Markdown file, counted from 1.
  --view V              The view, such as keys, topic, transaction or group.
  --at T                The simulated time: seconds, or a duration such as 1500ms or 2min.
  --step ID             Draw the end of this step of the lesson.
  --focus NAME          The topic, partition, group or producer that the view is about.
  --width N, --height N The largest size of the picture, in pixels.
  --theme light|dark    The color theme.
  --language TAG        en, de, es or zh. It replaces the language that a figure states.
  --messages FILE       Your own catalog, which corrects a language or adds one.
  --scale 1|2|3|4       Enlarges a bitmap. The default is 1, or 2 for a PNG without --width or --height.
  --font FILE           A fallback font for bitmaps, tried before the system fonts. May be repeated.`,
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
    ...LANGUAGE_OPTIONS,
    scale: { type: "string" },
    font: { type: "string", multiple: true },
  },
  async run([file], values) {
    const output = await outputPath(values.output, file, [".svg", ".png", ".gif"]);
    const format = extname(output).toLowerCase();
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
    const scale = Number(oneOf("scale", values.scale, ["1", "2", "3", "4"]) ?? (format === ".gif" || options.width || options.height ? 1 : 2));
    const own = await languageOptions(values);
    const isShipped = api.lessons().some(({ slug }) => slug === file) && !statSync(file, { throwIfNoEntry: false })?.isFile();
    const bytes = await readInput(isShipped ? join(siteFolder(), "lessons", `${file}.toml`) : file);
    const inputs = await inputsOf(file, bytes, values.figure);
    const bitmaps = format === ".svg" ? null : await rasterizer(scale, values.font ?? []);
    const names = inputs.map((_, index) => (inputs.length === 1 ? output : output.replace(/\.\w+$/, `-${index + 1}$&`)));
    await refuseForeignFiles(names.filter((name) => name !== output), format);
    const faces = bitmaps ? [] : await ourFaces();
    /** @type {(input: string | Buffer, name: string, language: string) => { content: string | Uint8Array, missing: string[] }} */
    const draw = (input, name, language) => {
      const still = () => api.renderLesson(input, { ...options, language });
      if (!bitmaps) return { content: withFonts(still(), faces), missing: [] };
      const gif = () => animate(name, (rasterize) => api.renderGif(input, rasterize, { ...options, language }), bitmaps.toPixels);
      return { content: format === ".gif" ? gif() : bitmaps.toPng(still()), missing: bitmaps.takeMissing() };
    };
    const { page } = await fileLanguages(file, bytes, {});
    const pictures = [];
    try {
      for (const [index, input] of inputs.entries()) {
        const written = figureLanguage(typeof input === "string" ? input : searchable(input));
        pictures.push(draw(input, names[index], (await loadLanguage(wanted(own, written?.tag, page))).tag));
      }
    } catch (error) {
      // The check lists every problem of the file with its line. If there is none, an option was at fault.
      const { problems } = isShipped ? { problems: [] } : await checkFile(file, bytes, { own });
      const cause = hasErrors({ problems }) ? errorsIn(problems) : printable(explain(error));
      throw new Failure(`Cannot render ${file}: ${cause}`);
    }
    if (!isShipped) await printWarnings(file, bytes, { own, figure: values.figure ? Number(values.figure) : undefined });
    for (const [index, { content, missing }] of pictures.entries()) {
      warnOfMissing(names[index], missing);
      await writeOutput(names[index], stamped(content, format));
    }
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
 * Makes a GIF and reports its progress: on one line of a terminal, and otherwise after each quarter.
 * @template Pixels
 * @param {string} name
 * @param {(draw: (svg: string, index: number, count: number) => Pixels) => Uint8Array} encode
 * @param {(svg: string) => Pixels} toPixels
 */
function animate(name, encode, toPixels) {
  return encode((svg, index, count) => {
    const line = `${name}: frame ${index + 1} of ${count}`;
    if (process.stderr.isTTY) process.stderr.write(`\r${line}${index + 1 === count ? "\n" : ""}`);
    else if ((count - index - 1) % Math.ceil(count / 4) === 0) console.error(line);
    return toPixels(svg);
  });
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
