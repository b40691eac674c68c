// A script that cannot be downloaded gets a message and "Try again", as a failed module does.
// @ts-check
import { hold } from "../downloads.mjs";
import { expect, test } from "../fixtures.mjs";

test.use({ downloads: true });

/** @typedef {import("@playwright/test").Route} Route */

/** @type {Record<string, (route: Route) => Promise<void>>} */
const FAULTS = {
  404: (route) => route.fulfill({ status: 404 }),
  500: (route) => route.fulfill({ status: 500 }),
  "a dropped connection": (route) => route.abort("connectionreset"),
  "a cut-off response": (route) => route.fulfill({ contentType: "text/javascript", body: "function start(" }),
};
const MAIN = /\/main\.js$/;
// The development build is not bundled, so its scripts have their own names.
const IMPORTED = /\/(chunk-\w+|instance)\.js$/;
const ELEMENT = /\/element(-\w+)?\.js$/;
const KEY_MAP = ".picture-svg text";
const ANY_MESSAGE = /./;

/** @type {[string, RegExp, string, string][]} */
const CASES = [
  ["the first script", MAIN, "404", ""],
  ["the first script", MAIN, "a dropped connection", ""],
  ["the first script", MAIN, "a cut-off response", ""],
  ["a chunk", IMPORTED, "500", ""],
  ["a frame's script", /\/embed\.js$/, "404", "frame.html?view=keys"],
];

for (const [what, pattern, fault, address] of CASES) {
  test(`${what} that fails with ${fault} offers a retry`, async ({ page, log, axe }) => {
    await page.route(pattern, FAULTS[fault]);
    await page.goto(address);
    await expect(page.getByRole("alert")).toContainText("Logarium could not start");
    await expect(page.getByRole("progressbar")).toHaveCount(0);
    await axe();
    await log.hear(ANY_MESSAGE);

    await page.unrouteAll();
    await page.getByRole("button", { name: "Try again" }).press("Enter");
    await expect(page.locator(KEY_MAP).first()).toBeVisible();
  });
}

test("a frame tells its page that its script has failed", async ({ page, host, baseURL, log }) => {
  await page.addInitScript(() => addEventListener("message", ({ data }) => (document.title = `${data.type} ${data.detail?.code}`)));
  await page.route(/\/embed\.js$/, FAULTS[500]);
  await page.goto(host(`<!doctype html><iframe sandbox="allow-scripts" src="${baseURL}frame.html?view=keys"></iframe>`));
  await expect(page).toHaveTitle("logarium-error file.unreachable");
  await log.hear(/500/);
});

test("a link for readers offers a retry, and keeps its address", async ({ page, log }) => {
  await page.route(/\/reader(-\w+)?\.js$/, FAULTS[500]);
  await page.goto("#/read/1.cut");
  await expect(page.getByRole("alert")).toContainText("Logarium could not start");
  await log.hear(/500/);

  await page.unrouteAll();
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(page.getByRole("heading", { name: "This link cannot be opened" })).toBeVisible();
});

test("a script that fails on demand is reported, and the page stays usable", async ({ page, log, axe }) => {
  await page.route(ELEMENT, FAULTS[500]);
  await page.goto("#/docs/first-figure");
  const dialog = page.getByRole("dialog", { name: "A part of Logarium could not be loaded" });
  await expect(dialog.getByRole("button", { name: "Try again" })).toBeFocused();
  await axe();
  await dialog.getByRole("button", { name: "Close" }).click();
  await expect(page.getByRole("heading", { name: "Your first figure", level: 1 })).toBeVisible();
  await expect(dialog).toHaveCount(0);
  await log.hear(/500/);
});

test("a page does not wait for the check of its script", async ({ page, log }) => {
  const release = await hold(page, /\/start_check\.js/);
  await page.goto("", { waitUntil: "commit" });
  await expect(page.locator(KEY_MAP).first()).toBeVisible();
  release();
  await page.waitForLoadState("load");
  await expect(page.getByRole("heading", { name: "Logarium could not start" })).toHaveCount(0);
  expect(log.requestsFor("/main.js")).toHaveLength(1);
});
