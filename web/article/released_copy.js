// Takes over the unsaved answers that packages of release 2e62fb3 left in local storage.
// @ts-check
import { isMigrated, splitAtRevision } from "./attempt.js";
import { shortHash } from "./hash.js";

/**
 * `isUnsaved` says that the platform may lack these results. `hadSaved` says that it had accepted earlier ones.
 * @typedef {{ data: string, responses?: Record<string, import("./progress.js").Response[]>, isUnsaved: boolean, hadSaved: boolean, time: number }} ReleasedCopy
 */

/** So many earlier uploads are searched. */
const REVISIONS_MAX = 1000;

/**
 * The keys have a hash of the page's address, and this package came with a later upload than the one that wrote them.
 * @param {string} address
 * @param {string} learner
 */
function possibleKeys(address, learner) {
  const { before, revision, after } = splitAtRevision(address);
  const latest = revision ?? 0;
  const earlier = Array.from({ length: Math.min(latest, REVISIONS_MAX) }, (_, age) => `${before}${latest - age - 1}${after}`);
  return [address, ...earlier].map((path) => `logarium.scorm.${shortHash(path)}${shortHash(learner)}`);
}

/**
 * Returns the latest copy if it has unsaved answers of this attempt. Removes the copies if their content is kept
 * elsewhere from now on, so that no later attempt gets it.
 * @param {import("./reporter.js").Browser} browser
 * @param {import("./attempt.js").Copy} attempt
 */
export function takeReleasedCopy({ localStorage, address, copies }, { id, learner }) {
  try {
    const storage = localStorage();
    const keys = possibleKeys(address, learner).filter((key) => storage.getItem(key) !== null);
    /** @type {ReleasedCopy[]} */
    const found = keys.map((key) => JSON.parse(storage.getItem(key) ?? ""));
    const [latest] = found.sort((one, other) => other.time - one.time);
    if (copies.isKept) keys.forEach((key) => storage.removeItem(key));
    // A platform that has dropped the data which it once accepted has started a new attempt.
    const isSameAttempt = isMigrated(id) || !latest?.hadSaved;
    return latest?.isUnsaved && isSameAttempt && typeof latest.data === "string" ? latest : null;
  } catch {
    // A browser may refuse storage to a frame, and damaged data is worth nothing.
    return null;
  }
}
