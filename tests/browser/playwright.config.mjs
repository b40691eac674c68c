// Playwright's settings. `cargo xtask test browser` starts it and names the site and the browser in the environment.
import { existsSync } from "node:fs";

import { defineConfig } from "@playwright/test";

import { setting } from "../node/report.mjs";
import { FLAGS } from "./chromium.mjs";

// Most pages close within seconds, so optimizing their warm wasm functions would waste a fifth of the tests' CPU time.
// With twenty times V8's budget, only those that run for long are optimized.
const LATE_OPTIMIZATION = "--js-flags=--wasm-tiering-budget=260000000";

export default defineConfig({
  testDir: ".",
  testMatch: ["specs/**/*.spec.{mjs,ts}", "suites/*.mjs"],
  // The development build is one module, without posters or a service worker.
  testIgnore: existsSync(`${setting("LOGARIUM_DIST")}/sw.js`) ? [] : ["specs/deploys.spec.mjs", "specs/downloads.spec.mjs", "specs/early_drop.spec.mjs", "specs/late_terminal.spec.mjs", "specs/loading.spec.mjs", "specs/posters.spec.mjs"],
  outputDir: "artifacts/results",
  fullyParallel: true,
  workers: 2,
  // A test that passes only on a second try has found a bug.
  retries: 0,
  forbidOnly: Boolean(process.env.CI),
  timeout: 180_000,
  expect: { timeout: 20_000 },
  reportSlowTests: null,
  use: {
    viewport: { width: 1280, height: 900 },
    screenshot: "only-on-failure",
    launchOptions: { executablePath: setting("LOGARIUM_CHROMIUM"), args: [...FLAGS, LATE_OPTIMIZATION] },
  },
});
