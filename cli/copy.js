// `logarium copy`: selects the files of the site that a course needs, and copies them into a folder.
// @ts-check
import { basename, join, resolve } from "node:path";

import { filesOf, isCheckable } from "./check.js";
import { buildsOf, hashes, readManifest, update } from "./copy_folder.js";
import { Needs } from "./copy_needs.js";
import { PageReader } from "./copy_pages.js";
import { Failure, UsageError, explain } from "./errors.js";
import { expand } from "./operands.js";
import { copyOf, isPage, mayShowWidget, skippedWarning } from "./page_files.js";
import { counted, printable } from "./problems.js";
import { siteFiles, siteFolder } from "./site.js";

/** Other packagings of the same code, the docs, and files for editors. `index.html` stays, because widgets link to it. */
export const NOT_FOR_WIDGETS = /^(bundler|docs|partial)\/|^(CHANGELOG\.md|embed\.html|logarium\.html)$|\.(d\.ts|schema\.json)$/;

/** @typedef {import("./copy_folder.js").Hashes} Hashes */
/** @typedef {import("./copy_folder.js").Sources} Sources */

/** @type {import("./main.js").Command} */
export const copy = {
  usage: "DIR [--widgets | --for FILE...] [--prune]",
  summary: "Copy the static files into a course site.",
  details: `Run the command again to update the files. If it would overwrite one of your files, it changes nothing.

  --widgets      Copy only what figures, widgets and frame.html need, and the pages that they link to.
  --for FILE...  Copy only what the widgets and figures in these pages need. FILE may be an HTML, Markdown or
                 reStructuredText page, a notebook, a figure, a lesson, a folder or a glob.
  --prune        Remove the unchanged files of earlier copies that this copy does not need, and list them.`,
  operands: { name: "DIR", min: 1, max: Infinity },
  options: { widgets: { type: "boolean" }, for: { type: "string", multiple: true }, prune: { type: "boolean" } },
  async run([folder, ...others], { widgets, for: pages, prune = false }) {
    if (!pages && others.length > 0) throw new UsageError(`Expected one DIR, but also got "${others[0]}".`);
    if (pages && widgets) throw new UsageError("Use either --widgets or --for.");
    let count;
    try {
      const all = await siteFiles();
      const selected = pages ? await filesForPages(folder, [...pages, ...others], all) : unchanged(widgets ? all.filter(isForWidgets) : all);
      const earlier = await readManifest(folder);
      const sources = prune ? selected : await withEarlierPages(selected, earlier, all);
      const unneeded = await update(folder, sources, { earlier, prune });
      reportUnneeded(folder, unneeded, prune);
      count = sources.size;
    } catch (error) {
      throw error instanceof Failure ? error : new Failure(`Cannot copy to ${folder}: ${explain(error)}.`);
    }
    if (pages) return console.log(`Copied ${count} files to ${folder}. Run this command again when you add or change a widget or figure.`);
    const address = encodeURIComponent(basename(resolve(folder)));
    console.log(`Copied ${count} files to ${folder}. Paste this into a page next to that folder:

  <script type="module" src="${address}/logarium.js"></script>
  <logarium-widget view="keys" keys="alice,bob,carol" partitions="3"></logarium-widget>

For a page elsewhere, change src to the address of logarium.js. Open the page through a web server, not as a file.`);
  },
};

/** @param {string} file */
const isForWidgets = (file) => !NOT_FOR_WIDGETS.test(file);

/** @type {(files: string[]) => Sources} */
const unchanged = (files) => new Map(files.map((file) => [file, file]));

/**
 * Selects the files that the pages need. If that is unknown for any page, it says so and selects those of `--widgets`.
 * @param {string} folder
 * @param {string[]} operands
 * @param {string[]} all
 * @returns {Promise<Sources>}
 */
async function filesForPages(folder, operands, all) {
  const { listed, skipped } = await listPages(operands, all);
  const pages = new PageReader(resolve(folder), listed);
  await pages.readAll();
  const { widgets, scriptTags, doubts, hasFrames } = pages;
  for (const file of skipped.filter((file) => !pages.hasRead(file))) {
    doubts.add(skippedWarning(file, "Add the file's name to --for."));
  }
  const links = pages.links.filter(({ path }) => all.includes(path));
  if (widgets.length + links.length + doubts.size === 0) throw new Failure(`Nothing was copied, because no widget or figure was found in ${operands.join(", ")}.`);

  const needs = new Needs(all);
  for (const widget of widgets) {
    const doubt = needs.addWidget(widget);
    if (doubt) doubts.add(`${widget.page}: warning: ${doubt}`);
  }
  for (const { page } of links.filter(({ path }) => path === "index.html")) doubts.add(`${page}: warning: A link leads to Logarium's own site.`);
  const linked = links.map(({ path }) => path);
  if (doubts.size > 0) {
    for (const doubt of doubts) console.error(printable(doubt));
    console.error("Copying the files of all widgets, as --widgets does, because the pages may need any of them.");
    return unchanged([...all.filter(isForWidgets), ...linked]);
  }

  for (const tag of scriptTags) needs.addLanguage(tag);
  const isLanguageKnown = scriptTags.length > 0 ? scriptTags.every(({ language = "" }) => /^[\w\s@-]*$/.test(language)) : hasFrames;
  if (!isLanguageKnown && needs.addAllLanguages()) {
    console.log("Copying every language, because the script tag can set one. To avoid this, add the file with that tag to --for.");
  }
  if (hasFrames) needs.addFrame();
  const entryPoints = ["logarium.js", "index.html", ...(hasFrames ? ["frame.html", "frame.js"] : [])];
  return new Map([...unchanged([...needs.files(), ...linked]), ...entryPoints.map((file) => /** @type {const} */ ([file, `partial/${file}`]))]);
}

/**
 * The files that the operands name, and the other files in their folders that mention a widget. A folder may contain a
 * copy of Logarium, whose own pages and lessons are in neither list.
 * @param {string[]} operands
 * @param {string[]} all
 */
async function listPages(operands, all) {
  /** @type {string[]} */
  const others = [];
  const isWanted = (/** @type {string} */ path) => {
    if (copyOf(path, all)) return false;
    if (isPage(path) || isCheckable(path)) return true;
    others.push(path);
    return false;
  };
  const listed = filesOf(await expand(operands), isWanted).filter((file) => !file.endsWith("/"));
  return { listed, skipped: others.filter(mayShowWidget) };
}

/**
 * Extends a selection so that the pages of earlier copies keep working.
 * @param {Sources} sources
 * @param {Hashes} earlier
 * @param {string[]} all
 * @returns {Promise<Sources>}
 */
async function withEarlierPages(sources, earlier, all) {
  if (earlier.size === 0) return sources;
  const isUpgrade = buildsOf(earlier.keys())[0] !== buildsOf(all)[0];
  if (isUpgrade) {
    // The earlier pages will load the new logarium.js, and their old files do not show which new ones they need.
    const hadWholeSite = all.some((file) => earlier.has(file) && !isForWidgets(file));
    const files = hadWholeSite ? all : all.filter(isForWidgets);
    if (files.some((file) => !sources.has(file))) {
      console.log("Copying more than you asked for, because pages of the earlier version may need it. To avoid this, add --prune.");
    }
    return unchanged([...sources.keys(), ...files]);
  }
  // The entry points of a partial copy would cut the links of earlier pages to the rest of the site.
  const ofSite = await hashes(siteFolder(), ["index.html"]);
  const hasSite = earlier.get("index.html") === ofSite.get("index.html");
  return hasSite ? unchanged([...sources.keys()]) : sources;
}

/**
 * @param {string} folder
 * @param {string[]} unneeded The files of earlier copies that this one does not need.
 * @param {boolean} isPruned
 */
function reportUnneeded(folder, unneeded, isPruned) {
  if (unneeded.length === 0) return;
  const files = counted(unneeded.length, "file");
  if (!isPruned) return console.log(`Kept ${files} from earlier copies, which other pages may need. To remove such files, add --prune.`);
  const paths = unneeded.map((file) => `  ${join(folder, file)}`);
  console.log(printable([`Removed ${files} from earlier copies:`, ...paths].join("\n")));
}
