// WebKitGTK for the smoke suite, driven over classic WebDriver. It has no headless mode, so it gets a virtual display.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { until } from "./until.mjs";

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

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
  const children = [];
  process.on("exit", () => children.forEach((child) => child.kill()));

  // Xvfb picks a free display, and writes its number once it accepts connections.
  const xvfb = spawn("Xvfb", ["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1600x1000x24"], { stdio: ["ignore", "pipe", "ignore"] });
  children.push(xvfb);
  let display = "";
  xvfb.stdout.on("data", (chunk) => (display += chunk));
  await until("a display from Xvfb", () => display.endsWith("\n"));

  const port = await freePort();
  const folders = { XDG_CACHE_HOME: home, XDG_CONFIG_HOME: home, XDG_DATA_HOME: home };
  // Without a GPU, compositing runs on a software renderer that takes most of the processor.
  const env = { ...process.env, ...folders, DISPLAY: `:${display.trim()}`, GDK_BACKEND: "x11", WEBKIT_DISABLE_COMPOSITING_MODE: "1" };
  children.push(spawn(program, [`--port=${port}`], { env, stdio: "ignore" }));

  async function request(method, path, body) {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
    return value;
  }
  await until("WebKit's driver", () => request("GET", "/status").catch(() => false));
  const { sessionId } = await request("POST", "/session", { capabilities: {} });
  const send = (method, path, body) => request(method, `/session/${sessionId}${path}`, body);
  // The window's toolbar takes some of its height.
  await send("POST", "/window/rect", { width: viewport.width, height: viewport.height + 40 });

  const evaluate = (expression) => send("POST", "/execute/sync", { script: `return ${expression}`, args: [] });
  const page = {
    async goto(url) {
      await send("POST", "/url", { url });
      await evaluate(`(${collectErrors})()`);
    },
    evaluate,
    click(x, y) {
      const actions = [{ type: "pointerMove", x, y }, { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }];
      return send("POST", "/actions", { actions: [{ type: "pointer", id: "mouse", actions }] });
    },
    takeErrors: () => evaluate("window.smokeErrors?.splice(0)"),
    screenshot: async (path) => writeFile(path, await send("GET", "/screenshot"), "base64"),
    // All cases share one window. This makes the next one load its page even if only the fragment differs.
    close: () => send("POST", "/url", { url: "about:blank" }),
  };
  return {
    newPage: async () => page,
    async close() {
      await send("DELETE", "").finally(() => children.reverse().forEach((child) => child.kill()));
      await rm(home, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
