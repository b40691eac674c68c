// WebKitGTK for the smoke suite, driven over classic WebDriver. It has no headless mode, so it gets a virtual display.
// It starts the installed driver itself. Selenium's `Builder` could run Selenium Manager, which downloads drivers and
// sends statistics.
import { spawn } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { Capabilities, WebDriver } from "selenium-webdriver";
import { Executor, HttpClient } from "selenium-webdriver/http/index.js";
import { findFreePort } from "selenium-webdriver/net/portprober.js";
import { DriverService } from "selenium-webdriver/remote/index.js";

import { until } from "./until.mjs";

const LOOPBACK = "127.0.0.1";

// Classic WebDriver has no console events, so the page collects its errors. It misses those before its load event.
function collectErrors() {
  const errors = (window.smokeErrors = []);
  addEventListener("error", (event) => errors.push(event.message));
  addEventListener("unhandledrejection", (event) => errors.push(String(event.reason)));
  addEventListener("securitypolicyviolation", (event) => errors.push(`${event.violatedDirective} ${event.blockedURI}`));
  // For a script of another origin, the event only says "Script error." The app's asynchronous work runs in microtasks.
  const enqueue = queueMicrotask;
  window.queueMicrotask = (task) => enqueue(() => {
    try {
      task();
    } catch (error) {
      errors.push(`${error}\n${error.stack}`);
      throw error;
    }
  });
  console.error = (...parts) => errors.push(parts.join(" "));
}

export async function launch(program, viewport) {
  const home = await mkdtemp(join(tmpdir(), "logarium-webkit-"));

  // Xvfb picks a free display, and writes its number once it accepts connections.
  const xvfb = spawn("Xvfb", ["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1600x1000x24"], { stdio: ["ignore", "pipe", "ignore"] });
  process.on("exit", () => xvfb.kill());
  let display = "";
  xvfb.stdout.on("data", (chunk) => (display += chunk));
  await until("a display from Xvfb", () => display.endsWith("\n"));

  const folders = { XDG_CACHE_HOME: home, XDG_CONFIG_HOME: home, XDG_DATA_HOME: home };
  // Without a GPU, compositing runs on a software renderer that takes most of the processor.
  const env = { ...process.env, ...folders, DISPLAY: `:${display.trim()}`, GDK_BACKEND: "x11", WEBKIT_DISABLE_COMPOSITING_MODE: "1" };
  const port = await findFreePort(LOOPBACK);
  const service = new DriverService.Builder(program).setHostname(LOOPBACK).setPort(port).setEnvironment(env).build();
  const executor = new Executor(new HttpClient(await service.start()));
  const driver = WebDriver.createSession(executor, new Capabilities(), () => service.kill());
  // The window's toolbar takes some of its height.
  await driver.manage().window().setRect({ width: viewport.width, height: viewport.height + 40 });

  const evaluate = (expression) => driver.executeScript(`return ${expression}`);
  const page = {
    async goto(url) {
      await driver.get(url);
      await evaluate(`(${collectErrors})()`);
    },
    evaluate,
    click: (x, y) => driver.actions({ async: true }).move({ x, y, duration: 0 }).click().perform(),
    takeErrors: () => evaluate("window.smokeErrors?.splice(0)"),
    screenshot: async (path) => writeFile(path, await driver.takeScreenshot(), "base64"),
    // All cases share one window. This makes the next one load its page even if only the fragment differs.
    close: () => driver.get("about:blank"),
  };
  return {
    newPage: async () => page,
    async close() {
      await driver.quit().finally(() => xvfb.kill());
      await rm(home, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
