// The page that `cargo xtask serve` shows during its first build. xtask's own tests cover the server's side.
import { readFileSync } from "node:fs";

import { expect, test } from "../fixtures.mjs";

const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
const FOLDER = "crates/build/xtask/src/serve";
const SCRIPT = '<script type="module" src="/__serve/reload.js?version=1"></script>';
const title = "Compile the app";

test.use({ downloads: true, ownProfile: true });

test("the waiting page shows progress and a failure, and then opens the site at the same address", async ({ page, axe }) => {
  let html = read(`${FOLDER}/waiting.html`).replace("</head>", `${SCRIPT}</head>`);
  await page.route("**/served.html", (route) => route.fulfill({ contentType: "text/html", body: html }));
  await page.route("**/__serve/reload.js?*", (route) => route.fulfill({ contentType: "text/javascript", body: read(`${FOLDER}/reload.js`) }));
  await page.route("**/__serve/tokens.css", (route) => route.fulfill({ contentType: "text/css", body: read("web/styles/tokens.css") }));
  // A channel has the same events as the server's stream, which a route cannot keep open.
  await page.addInitScript(() => void (globalThis.EventSource = BroadcastChannel));
  const send = (status) =>
    page.evaluate((text) => new BroadcastChannel(`${location.origin}/__serve/events`).postMessage(text), JSON.stringify(status));
  await page.goto("served.html#/play");

  await send({ version: "1", error: null, steps: [{ title, state: "running", fraction: 0.25, detail: "50 of 200 crates" }] });
  await expect(page.getByRole("progressbar", { name: title })).toHaveAttribute("value", "0.25");
  await expect(page.getByRole("listitem")).toContainText("50 of 200 crates");

  await send({ version: "1", error: "expected `;`", steps: [{ title, state: "failed", fraction: 0, detail: "failed" }] });
  await expect(page.getByRole("alert")).toHaveText("expected `;`");
  await expect(page.getByRole("status")).toContainText("The build failed");
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    await axe();
  }

  html = "<!doctype html><title>The site</title>";
  await send({ version: "2", error: null, steps: [] });
  await expect(page).toHaveTitle("The site");
  await expect(page).toHaveURL(/#\/play$/);
});
