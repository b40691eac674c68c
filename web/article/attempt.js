// Finds the browser's copy of the attempt that a visit belongs to.
//
// SCORM 1.2 has no name for an attempt. The first visit therefore stores a random id in `cmi.suspend_data`.
// @ts-check
import { attemptIdIn } from "./progress.js";

/**
 * @typedef {object} Visit
 * @property {string} learner The platform's id for the learner, because several may use one browser.
 * @property {string} activity The page's address, without what an upload changes.
 * @property {string[]} widgets The ids of the article's widgets.
 * @property {number} openedAt When the platform's page was requested, in milliseconds since 1970.
 */

/**
 * @typedef {object} Results
 * @property {string} data As in `cmi.suspend_data`, but of any length.
 * @property {import("./interactions.js").Interaction[]} interactions Those that the platform lacked when the visit began.
 * @property {number | null} percent The best score that the platform has held or was sent.
 * @property {boolean} isComplete Whether the platform has held or was sent that status.
 */

/**
 * An attempt as its latest visit knew it. `idSentAt` is null while every save of the id has failed.
 * @typedef {{ id: string, idSentAt: number | null } & Visit & Results} Copy
 */

/** The first letter of an id says whether the attempt was begun by a package that stored no ids. */
const KINDS = { new: "n", migrated: "m" };
const ID_BYTES = 6;
/** Moodle's last folder is a revision, which each upload raises. */
const REVISION = /\d+(?=[^/\d]*\/[^/]*$)/;

/**
 * Splits an address at its revision. That is null if the address has none.
 * @param {string} address
 */
export function splitAtRevision(address) {
  const [before, after = ""] = address.split(REVISION);
  const digits = REVISION.exec(address);
  return { before, revision: digits && Number(digits[0]), after };
}

/** @param {string} id */
export const isMigrated = (id) => id.startsWith(KINDS.migrated);

/** @param {string} kind */
function newId(kind) {
  const bytes = crypto.getRandomValues(new Uint8Array(ID_BYTES));
  return kind + Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/**
 * @param {Visit} one
 * @param {Visit} other
 */
function isSameActivity(one, other) {
  const sharesWidget = one.widgets.some((widget) => other.widgets.includes(widget));
  return one.learner === other.learner && one.activity === other.activity && sharesWidget;
}

/**
 * Whether another tab sent its id too late for the platform to show it to this visit.
 * @param {Copy} copy
 * @param {Visit} visit
 */
function hasOpenedAlongside({ idSentAt, openedAt }, visit) {
  // A platform that starts several attempts from one page shows each visit what the last one has stored.
  return openedAt !== visit.openedAt && idSentAt !== null && idSentAt > visit.openedAt;
}

/**
 * Returns the copy that a visit continues, or an empty one. `isFromElsewhere` says that another browser began the
 * attempt, and that this one has nothing to add to it.
 * @param {Copy[]} copies The latest first.
 * @param {Visit} visit
 * @param {string} storedData The platform's `cmi.suspend_data`.
 * @returns {{ copy: Copy, replacedId?: string, isFromElsewhere?: boolean }}
 */
export function chooseCopy(copies, visit, storedData) {
  const storedId = attemptIdIn(storedData);
  const known = copies.find(({ id }) => id === storedId);
  if (known) return { copy: { ...known, ...visit, idSentAt: known.idSentAt ?? 0 } };

  // The platform cannot name an attempt whose id it never received.
  const kind = storedId?.charAt(0) ?? (storedData === "" ? KINDS.new : KINDS.migrated);
  const candidates = copies.filter((copy) => copy.id.startsWith(kind) && isSameActivity(copy, visit));
  const unsent = candidates.find(({ idSentAt }) => idSentAt === null);
  const empty = { ...visit, data: "", interactions: [], percent: null, isComplete: false };

  // Another browser has named the attempt, and its answers come first. So the score has to be counted again.
  if (storedId) {
    const { data, interactions } = unsent ?? empty;
    return { copy: { ...empty, id: storedId, idSentAt: 0, data, interactions }, replacedId: unsent?.id, isFromElsewhere: !unsent };
  }

  // Any other copy belongs to an earlier attempt, because the platform no longer shows the id that it received.
  const continued = unsent ?? candidates.find((copy) => hasOpenedAlongside(copy, visit));
  return { copy: continued ? { ...continued, ...visit } : { ...empty, id: newId(kind), idSentAt: null } };
}
