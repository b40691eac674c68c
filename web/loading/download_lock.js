// Tells the service worker that a page is waiting for downloads. While it installs, it cannot see their requests.
// @ts-check

const NAME = "logarium downloads";

let isHeld = false;

/**
 * For a page: holds the lock until `whenDone` resolves.
 * @param {() => Promise<void>} whenDone
 */
export function holdDownloadLock(whenDone) {
  if (isHeld || !navigator.locks) return;
  isHeld = true;
  // A sandboxed frame may not take a lock, but it has no service worker either.
  navigator.locks.request(NAME, { mode: "shared" }, () => whenDone().then(() => (isHeld = false))).catch(() => {});
}

/** For the service worker: resolves when no page holds the lock. */
export async function afterPageDownloads() {
  await navigator.locks?.request(NAME, () => {});
}
