// The fixtures of every browser test. Import `test` and `expect` from here, not from Playwright.
//
// The site is served under a sub-path with the headers of its `_headers` file. A test fails if one of its pages writes
// to the console, throws, gets an error response or makes a request to another host.
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname } from "node:path";
import { fileURLToPath } from "node:url";

import { test as base } from "@playwright/test";

import { setting } from "../node/setting.mjs";
import { batchDrawing, paceFrames } from "./frames.mjs";
import { Profiles } from "./profiles.mjs";
import { serveHosts, serveSite } from "./server.mjs";
import { Stage } from "./stage.mjs";

export { expect } from "@playwright/test";

/** The folder of the site under test. */
export const DIST = setting("LOGARIUM_DIST");

/** The development build is one module, without posters or a service worker. */
export const IS_PUBLISHED = existsSync(`${DIST}/sw.js`);

const ARTIFACTS = fileURLToPath(new URL("artifacts", import.meta.url));
const AXE = dirname(createRequire(import.meta.url).resolve("axe-core"));
// With LOGARIUM_SLOWDOWN=4, pages run at a quarter of their speed.
const SLOWDOWN = Number(process.env.LOGARIUM_SLOWDOWN ?? 1);

// Playwright takes a stack trace at every step, and would look for a source map of each frame. No test is compiled.
Error.prepareStackTrace = undefined;

export const test = base.extend({
  // The site's server, and a second origin for pages that embed it.
  servers: [
    async ({}, use) => {
      const [site, hosts] = await Promise.all([serveSite(DIST), serveHosts()]);
      await use({ site, hosts });
      await Promise.all([site.close(), hosts.close()]);
    },
    { scope: "worker" },
  ],

  // Makes `page.goto("#/play")` and `page.goto("embed.html")` relative to the site.
  baseURL: ({ servers }, use) => use(servers.site.base),

  profiles: [({ browser, servers }, use) => use(new Profiles(browser, servers, DIST)), { scope: "worker" }],

  // Whether a test gets a new browser profile; see profiles.mjs. With LOGARIUM_OWN_PROFILES=1, every test does.
  ownProfile: [Boolean(process.env.LOGARIUM_OWN_PROFILES), { option: true }],

  // Whether pages download their wasm modules, instead of borrowing them; see modules.mjs. A tag sets it for one test.
  downloads: [({}, use, info) => use(info.tags.includes("@downloads")), { option: true }],

  // "sparse" or "fast", as in frames.mjs, or "real".
  frames: ["sparse", { option: true }],

  // What `test.use` can choose for a page. Playwright's other options go into `contextOptions`.
  pageOptions: ({ ownProfile, contextOptions, viewport, colorScheme, reducedMotion, forcedColors, contrast, permissions, hasTouch, isMobile, deviceScaleFactor, javaScriptEnabled }, use) =>
    use({ ownProfile, ...contextOptions, viewport, colorScheme, reducedMotion, forcedColors, contrast, permissions, hasTouch, isMobile, deviceScaleFactor, javaScriptEnabled }),

  // Opens and watches any number of pages; see stage.mjs.
  stage: async ({ profiles, pageOptions, downloads, frames, servers }, use, info) => {
    const suite = basename(info.file).split(".")[0];
    const newPage = (options) => profiles.open({ ...pageOptions, downloads, ...options });
    const prepare = (page) => frames === "real" || Promise.all([page.addInitScript(paceFrames, frames), page.addInitScript(batchDrawing)]);
    const stage = new Stage({ suite, newPage, prepare, downloads, ...servers, dist: DIST, artifacts: ARTIFACTS, axe: AXE, slowdown: SLOWDOWN });
    await use(stage);
    await stage.finish(info.errors.length > 0);
  },

  // The record of `page`: `hear(...patterns)` for expected messages, and with `downloads`, `requests` and `requestsFor(suffix)`.
  log: async ({ stage }, use) => use(await stage.blank()),

  page: ({ log }, use) => use(log.page),

  context: ({ log }, use) => use(log.context),

  // `host(html)` is the URL of a new page on another origin, such as a course page with a widget.
  host: ({ stage }, use) => use((html) => stage.host(html)),

  // `await axe()` fails if `page`, as it is now, breaks one of axe's rules.
  axe: ({ stage, log }, use) => use(() => stage.assertAccessible(log)),
});
