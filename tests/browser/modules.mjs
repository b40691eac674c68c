// Lends compiled wasm modules to a test's page, which would otherwise download and validate up to 13 MB.
//
// The app's loader still decides when it needs a part, and instantiates it. Only the way from a URL to a module is short.
import { readdirSync } from "node:fs";
import { join } from "node:path";

/** Compiles the modules of the site at `base` in a frame, for the pages of the same origin that its window opens. */
export function holdModules(frame, base, dist) {
  const [version] = readdirSync(join(dist, "assets"));
  const names = readdirSync(join(dist, "assets", version)).filter((name) => name.endsWith(".wasm"));
  return frame.evaluate(async (urls) => {
    const compile = async (url) => [url, await WebAssembly.compileStreaming(fetch(url))];
    globalThis.modules = new Map(await Promise.all(urls.map(compile)));
  }, names.map((name) => `${base}assets/${version}/${name}`));
}

/** Runs in a page before its scripts. The loader gets an empty response, which compiles to the lent module. */
export function borrowModules(origins) {
  const lender = { [origins.hosts]: top.opener, [origins.site]: top.opener?.frames[0] }[origin];
  if (!lender) return;
  const { modules } = lender;
  const { fetch } = globalThis;
  const { compileStreaming } = WebAssembly;
  const urls = new WeakMap();
  // The clone belongs to this page, and shares the compiled code.
  const borrow = (url) => modules.has(url) && Promise.resolve(structuredClone(modules.get(url)));

  globalThis.fetch = (resource, options) => {
    const url = String(resource);
    if (!modules.has(url)) return fetch(resource, options);
    const response = new Response(null, { headers: { "Content-Type": "application/wasm" } });
    urls.set(response, url);
    // Like a download, it arrives in a later task.
    return new Promise((resolve) => setTimeout(resolve, 0, response));
  };
  WebAssembly.compileStreaming = (response) => borrow(urls.get(response)) || compileStreaming(response);
}
