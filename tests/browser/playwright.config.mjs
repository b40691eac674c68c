// Playwright's settings. `cargo xtask test browser` starts it and names the site and the browser in the environment.
import { existsSync, statfsSync } from "node:fs";

import { defineConfig } from "@playwright/test";

import { setting } from "../node/setting.mjs";
import { FLAGS } from "./chromium.mjs";
import { ONE_PROCESS } from "./profiles.mjs";

const V8_FLAGS = [
  // Optimizing a wasm function pays only if it runs for long. This is twenty times V8's budget.
  "--wasm-tiering-budget=260000000",
  // The same goes for scripts, whose optimized code ends with their page. Long loops are still optimized while they run.
  "--invocation-count-for-maglev=10000",
  "--invocation-count-for-turbofan=60000",
  // The next page runs the same scripts.
  "--no-flush-bytecode",
  "--min-semi-space-size=16",
];

// No request leaves the machine. Routing each one through Playwright to that end would double its cost.
const NO_OTHER_HOSTS = ["--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"];

// Every message between two processes costs system calls in both. This list of features replaces Playwright's.
const FEWER_PROCESSES = [ONE_PROCESS, "--in-process-gpu", "--enable-features=NetworkServiceInProcess2,CDPScreenshotNewSurface"];

// Playwright puts shared memory into files on disk, because a container's /dev/shm can be too small.
const SHARED_BYTES_MIN = 2 ** 31;
const shared = existsSync("/dev/shm") && statfsSync("/dev/shm");
const hasSharedMemory = shared && shared.bavail * shared.bsize >= SHARED_BYTES_MIN;

// The workers inherit this, and collect garbage less often.
process.env.NODE_OPTIONS ??= "--max-semi-space-size=64";

export default defineConfig({
  testDir: ".",
  testMatch: ["specs/**/*.spec.mjs", "suites/*.mjs"],
  // The development build is one module, without posters or a service worker.
  testIgnore: existsSync(`${setting("LOGARIUM_DIST")}/sw.js`) ? [] : ["specs/deploys.spec.mjs", "specs/downloads.spec.mjs", "specs/early_drop.spec.mjs", "specs/late_terminal.spec.mjs", "specs/loading.spec.mjs", "specs/posters.spec.mjs"],
  outputDir: "artifacts/results",
  // These need no Babel, and without its source maps each step finds its place in the code sooner.
  build: { external: ["**/*.mjs"] },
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
    launchOptions: {
      executablePath: setting("LOGARIUM_CHROMIUM"),
      args: [...FLAGS, ...NO_OTHER_HOSTS, ...FEWER_PROCESSES, `--js-flags=${V8_FLAGS.join(" ")}`],
      ignoreDefaultArgs: hasSharedMemory ? ["--disable-dev-shm-usage"] : [],
    },
  },
});
