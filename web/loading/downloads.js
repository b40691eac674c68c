// The order of downloads: a poster comes first, then what something on screen waits for, and background work last.
// @ts-check
import { isPublishedSite } from "../build.js";
import { holdDownloadLock } from "./download_lock.js";

// The network is quiet when nothing has been downloaded for this long.
const QUIET_MS = 1500;
// A poster that takes longer than this no longer holds up the module.
const POSTER_WAIT_MS = 5000;

let running = 0;
let lastEnd = 0;
/** @type {Promise<unknown>} */
let poster = Promise.resolve();

/**
 * Marks a download that something on screen waits for.
 * @template T
 * @param {Promise<T>} download
 */
export function counted(download) {
  running += 1;
  if (isPublishedSite) holdDownloadLock(whenQuiet);
  return download.finally(() => {
    running -= 1;
    lastEnd = performance.now();
  });
}

/**
 * Gives a poster's downloads the connection to themselves.
 * @param {Promise<unknown>} downloads
 */
export function posterFirst(downloads) {
  poster = Promise.race([downloads.catch(() => {}), sleep(POSTER_WAIT_MS)]);
}

/** Resolves when large downloads may start. */
export const afterPoster = () => poster;

/** Whether the user has asked the browser to download as little as possible. */
export const savesData = () => Boolean(Reflect.get(navigator, "connection")?.saveData);

/** Resolves when the network has been quiet for a moment. */
export async function whenQuiet() {
  while (running > 0 || performance.now() - lastEnd < QUIET_MS) await sleep(QUIET_MS / 5);
}

/** Resolves when the user has scrolled, or when the network is quiet and need not be spared. */
export function firstScreenDone() {
  const scrolled = new Promise((resolve) => (scrollY > 0 ? resolve(null) : addEventListener("scroll", resolve, { once: true })));
  return savesData() ? scrolled : Promise.race([whenQuiet(), scrolled]);
}

/**
 * Remembers a result, but not a failure.
 * @template T
 * @param {Map<string, Promise<T>>} known
 * @param {string} key
 * @param {(key: string) => Promise<T>} make
 */
export function once(known, key, make) {
  let result = known.get(key);
  if (!result) {
    result = make(key);
    known.set(key, result);
    result.catch(() => known.delete(key));
  }
  return result;
}

/** @param {number} milliseconds */
const sleep = (milliseconds) => new Promise((wake) => setTimeout(wake, milliseconds));
