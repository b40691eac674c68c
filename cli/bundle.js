// `logarium bundle`: writes an article, a lesson or a figure as one page that needs no server, or as a SCORM package.
// @ts-check
import { lstat, readFile } from "node:fs/promises";
import { join, parse } from "node:path";

import { offlinePage, readRuntime, trimmedFor, widgetArticle } from "../web/article/page.js";
import { WIDGETS_MAX } from "../web/article/progress.js";
import { formerIdAttribute } from "../web/article/released_ids.js";
import { scormPackage } from "../web/article/scorm_package.js";
import { isArticle } from "./article.js";
import { offlineArticle } from "./bundle_article.js";
import { BundleLanguages } from "./bundle_languages.js";
import { Failure } from "./errors.js";
import { outputPath, readInput, writeOutput } from "./files.js";
import { LANGUAGE_OPTIONS, isCatalog, languageOptions } from "./languages.js";
import { loadFflate } from "./libraries.js";
import { publishable } from "./publishable.js";
import { siteFolder } from "./site.js";

/** @type {import("./main.js").Command} */
export const bundle = {
  usage: "FILE -o OUT.html [--scorm]",
  summary: "Write a Markdown article, a lesson or a figure as one offline page, or as a SCORM package.",
  details: `Files that contain errors or secrets are rejected. Comments and the values of unknown configs are left out.

  -o, --output OUT  The file to write. For an article or a package, the default is FILE with the ending .html or .zip.
  --scorm           Write a SCORM 1.2 zip, which reports status and score to a learning platform.
  --language TAG    en, de, es or zh, for the score bar and for the figures that state no language.
  --messages FILE   Your own catalog, which corrects that language or adds one.`,
  operands: { name: "FILE", min: 1, max: 1 },
  options: { output: { type: "string", short: "o" }, scorm: { type: "boolean" }, ...LANGUAGE_OPTIONS },
  async run([file], { output: named, scorm, ...values }) {
    if (isCatalog(file)) throw new Failure(`Cannot bundle ${file}: it is a catalog. Pass it with --messages FILE.`);
    const given = await languageOptions(values);
    const [{ dir, name }, endings] = [parse(file), scorm ? [".zip"] : [".html", ".htm"]];
    const output = await outputPath(named ?? (scorm || isArticle(file) ? await defaultOutput(join(dir, name + endings[0])) : undefined), file, endings);
    const bytes = await readInput(file);
    const page = await readFile(join(siteFolder(), "embed.html"), "utf8");
    const runtime = readRuntime(page);
    let article;
    if (isArticle(file)) {
      article = await offlineArticle(file, bytes, [...Object.keys(runtime.files), ...lessonPaths(runtime)], given);
      if (scorm && article.contents.length > WIDGETS_MAX) {
        throw new Failure(`Cannot bundle ${file}: it has ${article.contents.length} figures, and a package can store the results of ${WIDGETS_MAX} at most. Split the file.`);
      }
    } else {
      const { attribute, text, released, title } = await publishable(file, bytes, { page: given });
      const collected = new BundleLanguages(given);
      await collected.add({}, attribute === "figure" ? text : undefined);
      const languages = await collected.finish();
      if (!scorm && attribute !== "figure") return writeOutput(output, withLesson(trimmedFor(page, { "lesson-text": text }, languages), title ?? name, text));
      const former = scorm ? formerIdAttribute({ [attribute]: text }, "", new Map([[text, released]])) : [];
      article = { ...widgetArticle(title ?? name, [[attribute, text], ...former]), languages };
    }
    await writeOutput(output, scorm ? scormPackage(await loadFflate(), runtime, article) : offlinePage(runtime, article));
  },
};

/**
 * A file that the user has not named is replaced only if it is an earlier bundle.
 * @param {string} file
 */
async function defaultOutput(file) {
  const entry = await lstat(file).catch(() => null);
  if (!entry) return file;
  // A broken link or a file that cannot be read is not known to be a bundle.
  const existing = await readFile(file).catch(() => null);
  if (existing && (await isBundle(file, existing))) return file;
  throw new Failure(`${file} exists and is not a bundle. Name the output file with -o.`);
}

/**
 * @param {string} file
 * @param {Buffer} bytes
 */
async function isBundle(file, bytes) {
  if (!file.endsWith(".zip")) return bytes.includes('id="logarium-footer"');
  const { strFromU8, unzipSync } = await loadFflate();
  try {
    const manifests = unzipSync(bytes, { filter: ({ name }) => name === "imsmanifest.xml" });
    return Object.values(manifests).some((manifest) => strFromU8(manifest).includes('identifier="logarium-'));
  } catch {
    return false;
  }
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

/**
 * A path for each entry of the course. A widget also takes the slug of an incident that has no lesson file.
 * @param {import("../web/article/page.js").Runtime} runtime
 */
function lessonPaths({ files }) {
  /** @type {{ groups: { lessons: { slug: string }[] }[] }} */
  const { groups } = JSON.parse(files["lessons/index.json"]);
  return groups.flatMap(({ lessons }) => lessons.map(({ slug }) => `lessons/${slug}.toml`));
}
