// Updates the folder of a copy. It replaces or removes only unchanged files that an earlier copy wrote.
// @ts-check
import { createHash } from "node:crypto";
import { copyFile, lstat, mkdir, readFile, readdir, rm, rmdir, writeFile } from "node:fs/promises";
import { dirname, join, resolve, sep } from "node:path";

import { Failure, errorCode } from "./errors.js";
import { siteFolder } from "./site.js";

/** Holds the hash of each file in the folder that any copy wrote, with the files of the latest copy first. */
const MANIFEST = ".logarium-files.json";
const CONFLICTS_LISTED = 5;
/** The folder of one build's scripts, styles and wasm. */
const BUILD_FOLDER = /^assets\/[^/]+\//;

/** @typedef {Map<string, string | null>} Hashes */
/** @typedef {Map<string, string>} Sources For each file of the copy, the path of its source in the site. */

/**
 * Copies the files, and returns those of earlier copies that this one does not need.
 * @param {string} folder
 * @param {Sources} sources
 * @param {{ earlier: Hashes, prune: boolean }} options `earlier` is the folder's manifest. `prune` removes the returned files.
 */
export async function update(folder, sources, { earlier, prune }) {
  const site = siteFolder();
  if (isInside(site, folder)) throw new Failure(`${folder} is inside the package. Choose a folder of your site.`);
  const ofSite = await hashes(site, [...sources.values()]);
  const wanted = new Map([...sources].map(([file, source]) => [file, ofSite.get(source) ?? null]));
  const present = await hashes(folder, [...wanted.keys(), ...earlier.keys()]);
  const isOurs = (/** @type {string} */ file) => earlier.has(file) && present.get(file) === earlier.get(file);

  const outdated = [...wanted.keys()].filter((file) => present.get(file) !== wanted.get(file));
  refuseConflicts(folder, outdated.filter((file) => present.has(file) && !isOurs(file)));
  for (const file of outdated) {
    await mkdir(dirname(join(folder, file)), { recursive: true });
    await copyFile(join(site, sources.get(file) ?? file), join(folder, file));
  }

  const others = [...earlier].filter(([file]) => !wanted.has(file) && isOurs(file));
  const cached = previousAssets(earlier, wanted);
  const unneeded = others.map(([file]) => file).filter((file) => !cached.has(file));
  if (prune) {
    for (const file of unneeded) await remove(folder, file);
  }
  const kept = prune ? others.filter(([file]) => cached.has(file)) : others;
  await writeFile(join(folder, MANIFEST), `${JSON.stringify(Object.fromEntries([...wanted, ...kept]), null, 2)}\n`);
  return unneeded;
}

/**
 * The assets of the build before this one, which cached pages and scripts still request. The manifest lists the newer
 * build first.
 * @param {Hashes} earlier
 * @param {Hashes} wanted
 */
function previousAssets(earlier, wanted) {
  const current = new Set(buildsOf(wanted.keys()));
  const previous = buildsOf(earlier.keys()).find((build) => !current.has(build));
  return new Map([...earlier].filter(([file]) => previous && file.startsWith(previous)));
}

/**
 * The build folder of each file that is in one.
 * @param {Iterable<string>} files
 */
export function buildsOf(files) {
  return [...files].flatMap((file) => file.match(BUILD_FOLDER) ?? []);
}

/**
 * Removes a file, and the folders that this leaves empty.
 * @param {string} folder
 * @param {string} file
 */
async function remove(folder, file) {
  await rm(join(folder, file));
  for (let parent = dirname(file); parent !== "." && (await readdir(join(folder, parent))).length === 0; parent = dirname(parent)) {
    await rmdir(join(folder, parent));
  }
}

/**
 * @param {string} folder
 * @param {string[]} files
 */
function refuseConflicts(folder, files) {
  if (files.length === 0) return;
  const listed = files.slice(0, CONFLICTS_LISTED).map((file) => `  ${join(folder, file)}`);
  if (files.length > listed.length) listed.push(`  and ${files.length - listed.length} more`);
  throw new Failure(`Nothing was copied, because it would overwrite files that you made or changed:
${listed.join("\n")}
Move them, or copy to a new folder such as ${join(folder, "logarium")}.`);
}

/**
 * The hashes of those files that exist. Anything else that is in the way, such as a link or a folder, gets null.
 * @param {string} folder
 * @param {string[]} files
 */
export async function hashes(folder, files) {
  /** @type {Hashes} */
  const found = new Map();
  for (const file of new Set(files)) {
    const path = join(folder, file);
    try {
      const isFile = (await lstat(path)).isFile();
      found.set(file, isFile ? createHash("sha256").update(await readFile(path)).digest("hex") : null);
    } catch (error) {
      if (errorCode(error) !== "ENOENT") throw error;
    }
  }
  return found;
}

/**
 * @param {string} folder
 * @returns {Promise<Hashes>}
 */
export async function readManifest(folder) {
  const path = join(folder, MANIFEST);
  try {
    const entries = Object.entries(JSON.parse(await readFile(path, "utf8")));
    return new Map(entries.filter(([file, hash]) => typeof hash === "string" && isInside(folder, join(folder, file))));
  } catch (error) {
    if (errorCode(error) === "ENOENT") return new Map();
    throw errorCode(error) ? error : new Failure(`${path} is damaged. Delete it and copy again.`);
  }
}

/**
 * @param {string} folder
 * @param {string} path
 */
function isInside(folder, path) {
  return `${resolve(path)}${sep}`.startsWith(`${resolve(folder)}${sep}`);
}
