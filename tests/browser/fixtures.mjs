// The fixtures of every browser test. Import `test` and `expect` from here, not from Playwright.
//
// The site is served under a sub-path with the headers of its `_headers` file. A test fails if one of its pages writes
// to the console, throws, gets an error response or makes a request to another host.
import { createRequire } from "node:module";
import { basename, dirname } from "node:path";
import { fileURLToPath } from "node:url";

import { test as base } from "@playwright/test";

import { setting } from "../node/report.mjs";
import { serveHosts, serveSite } from "./server.mjs";
import { Stage } from "./stage.mjs";

export { expect } from "@playwright/test";

/** The folder of the site under test. */
export const DIST = setting("LOGARIUM_DIST");

const ARTIFACTS = fileURLToPath(new URL("artifacts", import.meta.url));
const AXE = dirname(createRequire(import.meta.url).resolve("axe-core"));
// With LOGARIUM_SLOWDOWN=4, pages run at a quarter of their speed.
const SLOWDOWN = Number(process.env.LOGARIUM_SLOWDOWN ?? 1);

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

  // Opens and watches any number of pages; see stage.mjs.
  stage: async ({ browser, servers }, use, info) => {
    const suite = basename(info.file).split(".")[0];
    const stage = new Stage({ suite, browser, ...servers, dist: DIST, artifacts: ARTIFACTS, axe: AXE, slowdown: SLOWDOWN });
    await use(stage);
    await stage.finish(info.errors.length > 0);
  },

  // The record of `page`: `requests`, `requestsFor(suffix)`, and `hear(...patterns)` for messages that a test expects.
  log: async ({ context, stage }, use) => use(await stage.watch(await context.newPage())),

  page: ({ log }, use) => use(log.page),

  // `host(html)` is the URL of a new page on another origin, such as a course page with a widget.
  host: ({ stage }, use) => use((html) => stage.host(html)),

  // `await axe()` fails if `page`, as it is now, breaks one of axe's rules.
  axe: ({ stage, log }, use) => use(() => stage.assertAccessible(log)),
});
