// What users have stored still opens after an act of a lesson was removed.
// @ts-check
import { readFileSync } from "node:fs";
import { deflateSync } from "node:zlib";

import { expect, test } from "../course_page.mjs";

/** @type {Record<string, string>} */
const LINKS = JSON.parse(readFileSync(new URL("../../../static/lessons/removed-acts.json", import.meta.url), "utf8"));
/** It has commands, and its scenario is in the archive. */
const LINK = LINKS["first-offset/two-groups/new-record"];
const NOTICE = 'This part of the lesson "Where a new consumer starts" was removed';

/** @param {import("@playwright/test").Page} page */
async function expectPlayground(page) {
  await expect(page.locator(".play .readout")).toHaveText("t = 8.0 s");
  await expect(page.getByText(NOTICE).first()).toBeVisible();
}

/** @param {import("@playwright/test").Locator} widget */
async function expectRun(widget) {
  await expect(widget.getByText(NOTICE).first()).toBeVisible();
  const { time, topics } = await widget.evaluate((/** @type {any} */ element) => element.snapshot());
  expect([time, topics[0].partitions[0].log_end_offset]).toEqual([8_000, 7]);
}

test("a share link opens its run in the playground", async ({ page }) => {
  await page.goto(`#/s/${LINK}`);
  await expectPlayground(page);
});

test("a tab that was left in the act opens its run in the playground", async ({ page }) => {
  const address = "#/learn/first-offset?act=two-groups&step=new-record";
  await page.addInitScript((text) => sessionStorage.setItem("logarium.lesson.first-offset", text), `${address}\n${LINK}\n`);
  await page.goto(address);
  await expectPlayground(page);
});

test("a widget opens the run of a share link", async ({ course }) => {
  await expectRun(await course(`<logarium-widget link="${LINK}"></logarium-widget>`));
});

test("a link for readers opens the run of its step", async ({ page }) => {
  const attributes = [["lesson", "first-offset"], ["lesson-act", "two-groups"], ["step", "new-record"]];
  await page.goto(`#/read/1.${deflateSync(JSON.stringify({ title: "Offsets", attributes })).toString("base64url")}`);
  await expectRun(page.locator("logarium-widget"));
});

test("the answer to a question that is no longer asked shows with its step and in the outline", async ({ page }) => {
  await page.addInitScript(() => {
    localStorage.setItem("logarium.progress", '{"lessons":{"transaction-limits":{"steps":[],"answers":{"when":70}}}}');
    localStorage.setItem("logarium.verdicts", '{"transaction-limits":{"when":{"Ok":70}}}');
  });
  await page.goto("#/learn/transaction-limits?step=scan");
  await expect(page.locator(".step-result .verdict.right")).toBeVisible();
  await expect(page.locator(".verdict.right")).toHaveCount(2);
});
