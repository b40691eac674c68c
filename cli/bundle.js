// `logarium bundle`: writes embed.html with a lesson inside, as one page that needs no server.
// @ts-check
import { readFile } from "node:fs/promises";
import { join, parse } from "node:path";

import { isArticle } from "./article.js";
import { Failure } from "./errors.js";
import { outputPath, readInput, writeOutput } from "./files.js";
import { decode, publishedText, withoutValues } from "./lesson_text.js";
import { checkFile, hasErrors } from "./problems.js";
import { loadApi, siteFolder } from "./site.js";

/** How the check's warnings about secrets start. The simulation drops a secret, but the file's text still has it. */
const SECRET_WARNING = /^(A secret|Secrets|The secret) /;
/** The names in the check's warning about unknown configs, whose values could be secrets too. */
const UNKNOWN_NAMES = /^The values? of (?:an )?unknown configs? (?:is|are) not stored: (.*?)(?: and \d+ more)?\. /;

/** @type {import("./main.js").Command} */
export const bundle = {
  usage: "FILE -o OUT.html",
  summary: "Write one self-contained page with your lesson in it.",
  details: `A lesson with errors or secrets is refused. Comments and the values of unknown configs are left out.

  -o, --output OUT.html  The file to write.`,
  operands: { name: "FILE", min: 1, max: 1 },
  options: { output: { type: "string", short: "o" } },
  async run([file], values) {
    const output = await outputPath(values.output, file, [".html", ".htm"]);
    const bytes = await readInput(file);
    if (isArticle(file) || (await isFigure(bytes))) throw new Failure(`Cannot bundle ${file}: only a lesson or scenario file can be bundled.`);
    const report = await checkFile(file, bytes);
    if (hasErrors(report)) throw new Failure(`Cannot bundle ${file}: it has errors.`);
    if (report.problems.some(({ message }) => SECRET_WARNING.test(message))) {
      throw new Failure(`Cannot bundle ${file}: the page would publish a secret. Delete it; the lesson runs without it.`);
    }
    const text = await withoutUnknownValues(file, publishedText(bytes), report);
    const page = await readFile(join(siteFolder(), "embed.html"), "utf8");
    await writeOutput(output, withLesson(page, report.title ?? parse(file).name, text));
  },
};

/**
 * What keeps comments and secrets out of the page knows only TOML and JSON.
 * @param {Buffer} bytes
 */
async function isFigure(bytes) {
  const api = await loadApi();
  try {
    return Boolean(api.compileFigure(decode(bytes)));
  } catch {
    return false;
  }
}

/**
 * Replaces the values that the check warns about, until it has no such warning.
 * @param {string} file
 * @param {string} text
 * @param {import("./problems.js").Report} report
 * @returns {Promise<string>}
 */
async function withoutUnknownValues(file, text, report) {
  const names = report.problems.flatMap(({ message }) => UNKNOWN_NAMES.exec(message)?.[1].split(", ") ?? []);
  if (names.length === 0) return text;
  const clean = withoutValues(text, names);
  const next = (await loadApi()).checkLesson(clean, { name: parse(file).base });
  if (clean === text || hasErrors(next)) {
    throw new Failure(`Cannot bundle ${file}: the page would publish the value of ${names.join(", ")}. Delete it; the lesson runs without it.`);
  }
  return withoutUnknownValues(file, clean, next);
}

/**
 * @param {string} page
 * @param {string} title
 * @param {string} text
 */
function withLesson(page, title, text) {
  const escapedTitle = title.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const json = JSON.stringify(text).replaceAll("<", "\\u003c");
  const tags = `<title>${escapedTitle}</title>\n<script type="application/json" id="logarium-lesson">${json}</script>`;
  // A function, because `$` has a meaning in a replacement string.
  return page.replace(/<title>.*?<\/title>/s, () => tags);
}
