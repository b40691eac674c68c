// Notices that the site was deployed again while the browser still had this script in its cache.
//
// `logarium.js` keeps its name but requests `assets/HASH/`, which a deploy may remove. Reloading the page does not help,
// because a browser does not revalidate a script that is still fresh.
// @ts-check

const TIMEOUT_MS = 5000;
// In the query of a script that an outdated one has imported.
const SUCCESSOR = "successor";

/**
 * Nothing in Node and in a development build, where this file is not part of a bundle.
 * @param {URL} folder
 * @param {string} version
 * @returns {import("../build.js").Updates | undefined}
 */
export function watchUpdates(folder, version) {
  const script = new URL(import.meta.url);
  if (!script.protocol.startsWith("http") || script.pathname.endsWith("/updates.js")) return undefined;
  // The scripts of our own pages have the hash in their address, so `logarium.js` stands in for them.
  const entry = script.pathname.includes(version) ? new URL("logarium.js", folder) : script;
  const ownId = script.searchParams.get(SUCCESSOR)?.match(/^\d+$/)?.[0];
  const id = String(Date.now());
  /** @type {Promise<boolean> | null} */
  let checking = null;

  async function check() {
    const response = await fetch(entry, { cache: "reload", signal: AbortSignal.timeout(TIMEOUT_MS) });
    return response.ok && !(await response.text()).includes(version);
  }

  function refresh() {
    checking ??= check().catch(() => false).then((isOutdated) => {
      if (!isOutdated) checking = null;
      return isOutdated;
    });
    return checking;
  }

  async function loadSuccessor() {
    // A successor has none of its own, so servers that disagree about the build cannot cause a loop.
    if (ownId || !(await refresh())) return null;
    const url = new URL(`logarium.js?${SUCCESSOR}=${id}`, folder);
    await import(/* @vite-ignore */ /* webpackIgnore: true */ url.href).catch(() => {});
    return customElements.get(tagOf(id)) ? tagOf(id) : null;
  }

  return { refresh, loadSuccessor, tag: ownId && tagOf(ownId) };
}

/**
 * Outdated scripts rely on this name, and on `SUCCESSOR`.
 * @param {string} id
 */
function tagOf(id) {
  return `logarium-widget-${id}`;
}
