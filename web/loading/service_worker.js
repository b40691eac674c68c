// The service worker, `sw.js`: keeps one complete build, so that the site works offline. Only index.html registers it.
// @ts-check
import { afterPageDownloads } from "./download_lock.js";

/**
 * @typedef {Event & { waitUntil(work: Promise<unknown>): void }} LifeEvent
 * @typedef {Event & { request: Request, respondWith(response: Promise<Response>): void }} FetchEvent
 */

// After this long without a whole response, the offline copy is used.
const NETWORK_WAIT_MS = 3000;
// A few downloads at a time leave the connection usable.
const DOWNLOADS = 4;
// A host may leave the documents out, as a site generator does with Markdown files.
const OPTIONAL = /^docs\/|\.md(\?|$)/;

const folder = new URL("./", location.href).href;
// Several copies of the site may share an origin.
const prefix = `logarium ${folder} `;

/**
 * @param {string} version
 * @param {string[]} paths The files as the site requests them.
 */
export function serve(version, paths) {
  const urls = paths.map((path) => new URL(path, folder).href);
  const hash = `\\w{${version.length}}`;
  // Of any build: after an update, this worker goes on serving the new page until all tabs have closed.
  const hashed = new RegExp(`^assets/${hash}/|\\?v=${hash}$`);

  addEventListener("install", (event) => /** @type {LifeEvent} */ (event).waitUntil(install(version, urls)));
  addEventListener("activate", (event) => /** @type {LifeEvent} */ (event).waitUntil(activate(version)));
  addEventListener("fetch", (plain) => {
    const event = /** @type {FetchEvent} */ (plain);
    const { request } = event;
    // Some hosts redirect `frame.html` to `frame`.
    const page = request.url.replace(/[?#].*/, "").replace(/index\.html$/, "").replace(/\/frame$/, "/frame.html");
    const url = request.mode === "navigate" ? page : request.url;
    if (request.method !== "GET" || !url.startsWith(folder)) return;
    if (hashed.test(url.slice(folder.length))) event.respondWith(fromCacheFirst(request, url));
    else if (urls.includes(url)) event.respondWith(fromNetworkFirst(request, url));
  });
}

/**
 * The home page is stored last, so a cache that has it is complete.
 * @param {string} version
 * @param {string[]} urls
 */
async function install(version, urls) {
  await deleteIncomplete();
  // After a rollback, the build may be there already.
  if (await caches.has(prefix + version)) return;
  const cache = await caches.open(prefix + version);
  try {
    await keepAll(cache, version, urls.filter((url) => url !== folder));
    const home = await download(folder, version);
    if (!(await home.clone().text()).includes(version)) throw new Error("The site was updated during the download.");
    await cache.put(folder, home);
  } catch (error) {
    // The browser discards the worker, but not its cache.
    await caches.delete(prefix + version);
    throw error;
  }
}

/** Removes what installations have left that the browser stopped. */
async function deleteIncomplete() {
  for (const name of await ourCaches()) {
    if (!(await isComplete(name))) await caches.delete(name);
  }
}

/**
 * @param {Cache} cache
 * @param {string} version
 * @param {string[]} urls
 */
async function keepAll(cache, version, urls) {
  const queue = [...urls];
  const keepNext = async () => {
    for (let url; (url = queue.shift()); ) {
      try {
        await cache.put(url, await download(url, version));
      } catch (error) {
        if (OPTIONAL.test(url.slice(folder.length))) continue;
        queue.length = 0;
        throw error;
      }
    }
  };
  await Promise.all(Array.from({ length: DOWNLOADS }, keepNext));
}

/**
 * @param {string} url
 * @param {string} version
 */
async function download(url, version) {
  await afterPageDownloads();
  const response = await fetch(url, { cache: url.includes(version) ? "default" : "no-cache", priority: "low" });
  // An unread body would keep its connection busy.
  const body = await response.arrayBuffer();
  if (!response.ok) throw new Error(`Cannot load ${url}.`);
  // A redirected response cannot answer a navigation.
  return new Response(body, { headers: { "Content-Type": response.headers.get("Content-Type") ?? "" } });
}

/**
 * A new worker waits until no page uses the old build.
 * @param {string} version
 */
async function activate(version) {
  const { installing, waiting } = /** @type {ServiceWorkerRegistration} */ (Reflect.get(globalThis, "registration"));
  const others = await ourCaches();
  const own = others.indexOf(prefix + version);
  // A cache that is newer than ours belongs to the next worker, if there is one.
  const unused = others.filter((_, index) => index > own || (index < own && !installing && !waiting));
  await Promise.all(unused.map((name) => caches.delete(name)));
  await /** @type {{ claim(): Promise<void> }} */ (Reflect.get(globalThis, "clients")).claim();
}

/**
 * Files with a hash never change.
 * @param {Request} request
 * @param {string} url
 */
async function fromCacheFirst(request, url) {
  return (await find(url, await ourCaches())) ?? fetch(request);
}

/**
 * The other files come from the network while it works, so updates show at once.
 * @param {Request} request
 * @param {string} url
 */
async function fromNetworkFirst(request, url) {
  const network = fetch(request);
  const whole = network.then(async (response) => {
    await response.clone().arrayBuffer();
    return response.status < 500 ? response : null;
  });
  const response = await Promise.race([whole.catch(() => null), new Promise((wake) => setTimeout(wake, NETWORK_WAIT_MS))]);
  if (response) return response;
  const complete = [];
  for (const name of await ourCaches()) if (await isComplete(name)) complete.push(name);
  return (await find(url, complete)) ?? network;
}

/** The names of this folder's caches, the newest first. */
async function ourCaches() {
  return (await caches.keys()).filter((name) => name.startsWith(prefix)).reverse();
}

/** @param {string} name */
async function isComplete(name) {
  return Boolean(await find(folder, [name]));
}

/**
 * @param {string} url
 * @param {string[]} names
 */
async function find(url, names) {
  for (const cacheName of names) {
    const response = await caches.match(url, { cacheName });
    if (response) return response;
  }
  return undefined;
}
