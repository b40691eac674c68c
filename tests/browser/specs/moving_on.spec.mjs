// Work survives opened links, a visit to another page, and a reload in the middle of a click.
// @ts-check
import { fileURLToPath } from "node:url";

import { expect, test } from "../fixtures.mjs";
import { LAPTOP, advanceTo, openLesson, pressNext, settled, speedUp, step } from "../lesson_page.mjs";
import { card, clickItem, fromScenarios, node, openPlayground, script, tool, useTool } from "../playground_page.mjs";

/** @import { Page } from "@playwright/test" */

test.use({ viewport: LAPTOP, reducedMotion: "reduce" });

/** @type {(page: Page, name: string | RegExp) => import("@playwright/test").Locator} */
const button = (page, name) => page.getByRole("button", { name, exact: true }).first();
/** @param {Page} page */
const drafts = (page) => page.locator(".draft-text");
/** @type {(route: string, text: string) => string} */
const figureLink = (route, text) => `#/${route}?figure=${encodeURIComponent(text)}&v=2`;

/** @type {(page: Page, id: number) => Promise<void>} */
async function kill(page, id) {
  await clickItem(page, `broker:${id}`);
  await card(page).getByRole("button", { name: "Kill" }).click();
  await expectDown(page, id);
}

/** @type {(page: Page, id: number) => Promise<void>} */
const expectDown = (page, id) => expect(node(page, `broker:${id}`)).toHaveAttribute("aria-label", /down/i);

/** @param {Page} page */
async function leaveAndReturn(page) {
  await page.goto("#/practice");
  await expect(page.getByRole("heading", { level: 1 })).toContainText("Practice");
  await page.goBack();
}

test("drafts survive opened links, and each can be opened or deleted", async ({ page, axe }) => {
  await page.goto("#/embed");
  await script(page).fill("keys first");
  for (const key of ["a", "b", "c"]) {
    await page.goto(figureLink("embed", `keys ${key}`));
    await expect(script(page)).toHaveValue(`keys ${key}`);
    if (key === "a") await script(page).fill("keys second");
  }
  await page.reload();
  await expect(script(page)).toHaveValue("keys c");
  await expect(drafts(page)).toHaveText(["keys second", "keys first"]);
  await axe();

  await button(page, "keys first").click();
  await expect(script(page)).toHaveValue("keys first");
  await script(page).fill("keys third");
  await tool(page, "Undo").click();
  await tool(page, "Undo").click();
  await expect(script(page)).toHaveValue("keys c");
  await expect(drafts(page)).toHaveText(["keys first", "keys second"]);

  page.once("dialog", (dialog) => dialog.accept());
  await button(page, "Delete the draft: keys second").click();
  await expect(drafts(page)).toHaveText(["keys first"]);
});

test("the drafts of earlier releases are converted once", async ({ page }) => {
  await page.goto("#/nowhere");
  await page.evaluate(() => {
    Object.assign(localStorage, { "logarium.figure": "keys shared", "logarium.earlier-figure": "keys oldest" });
    Object.assign(sessionStorage, { "logarium.figure": "keys mine", "logarium.earlier-figure": "keys oldest" });
  });
  await page.goto("#/embed");
  await expect(script(page)).toHaveValue("keys mine");
  await expect(drafts(page)).toHaveText(["keys shared", "keys oldest"]);
  expect(await page.evaluate(() => Object.keys({ ...localStorage, ...sessionStorage }).sort())).toEqual(["logarium.draft", "logarium.drafts"]);
});

test("opened links do not enter the earlier runs", { tag: "@workbench" }, async ({ page }) => {
  await openPlayground(page);
  await kill(page, 1);
  for (const topic of ["one", "two", "three"]) {
    await page.goto(figureLink("play", `overview\ntopic ${topic}`));
    await expect(node(page, `topic:${topic}`)).toBeAttached();
    await expect(page).toHaveURL(/#\/play$/);
  }
  await page.reload();
  await expect(node(page, "topic:three")).toBeAttached();
  expect(await page.evaluate(() => localStorage.getItem("logarium.earlier-runs")?.split("\n").length)).toBe(1);
  await fromScenarios(page, /1 command$/);
  await expectDown(page, 1);
});

test("a link in a new tab offers the user's own run", { tag: "@workbench" }, async ({ page, context }) => {
  await openPlayground(page);
  await kill(page, 1);
  const other = await context.newPage();
  await openPlayground(other, figureLink("play", "overview\ntopic one"));
  await fromScenarios(other, /1 command$/);
  await expectDown(other, 1);
});

test("a setup survives a link, even if that is edited", { tag: "@failures" }, async ({ page }) => {
  /** @param {string} name */
  const acks = (name) => page.locator('[data-name="acks"]').getByRole("radio", { name, exact: true }).first();
  await page.goto("#/check");
  await acks("1").check();
  await button(page, "Share").click();
  const link = await page.getByRole("dialog").getByRole("textbox").inputValue();
  await page.keyboard.press("Escape");
  await acks("0").check();
  await page.goto(link);
  await expect(acks("1")).toBeChecked();
  await acks("all").check();
  for (const name of ["0", "all"]) {
    await button(page, "Restore your earlier setup").click();
    await expect(acks(name)).toBeChecked();
  }
});

test("undo and redo survive a visit to another page", { tag: "@workbench" }, async ({ page }) => {
  await openPlayground(page, "#/play?scenario=shop");
  await kill(page, 1);
  await kill(page, 2);
  await tool(page, "Undo").click();
  await expect(page.locator(".play-more").getByLabel("Redo")).toHaveAttribute("aria-disabled", "false");

  await page.goto("#/embed");
  await script(page).fill("keys one");
  await script(page).fill("keys one\ncaption Two");
  await leaveAndReturn(page);
  await tool(page, "Undo").click();
  await expect(script(page)).toHaveValue("keys one");

  await page.goBack();
  await expectDown(page, 1);
  await useTool(page, "Redo");
  await expectDown(page, 2);
  await tool(page, "Undo").click();
  await tool(page, "Undo").click();
  await expect(node(page, "broker:1")).not.toHaveAttribute("aria-label", /down/i);
});

for (const address of ["#/play", "#/play?scenario=shop"]) {
  test(`the first click at ${address} survives a reload before the next frame`, { tag: "@workbench" }, async ({ page }) => {
    await openPlayground(page, address);
    await clickItem(page, "broker:1");
    const reloaded = page.waitForEvent("load");
    await card(page).getByRole("button", { name: "Kill" }).evaluate((/** @type {HTMLElement} */ kill) => {
      window.requestAnimationFrame = () => 0;
      kill.click();
      location.reload();
    });
    await reloaded;
    await expectDown(page, 1);
  });
}

test("each lesson keeps its tries and its run across other pages and steps", async ({ page }) => {
  const text = "the coordinator does not know";
  await openLesson(page, "commit-in-two-phases?step=lone-abort");
  await speedUp(page);
  await button(page, /^Crash/).click();
  await expect(step(page)).toContainText(text);

  await openLesson(page, "what-is-kafka?step=charged");
  await expect(page.getByRole("heading", { level: 1 })).toContainText("Kafka");
  const reloaded = page.waitForEvent("load");
  await button(page, /^Resume/).evaluate((/** @type {HTMLElement} */ resume) => {
    resume.click();
    location.reload();
  });
  await reloaded;
  await expect(step(page)).toContainText("Goal met");
  await pressNext(page);
  await settled(page);
  await leaveAndReturn(page);
  await expect(step(page)).toContainText("Goal met");
  await button(page, "Previous step").click();
  await expect(step(page)).toHaveAttribute("data-step", "written");
  await pressNext(page);
  await expect(step(page)).toContainText("Goal met");

  await page.goBack();
  await expect(step(page)).toContainText(text);
  await page.goto("#/learn/commit-in-two-phases?act=&step=lone-abort");
  await expect(step(page)).toContainText(text);
});

test("a lesson file continues where it was left", async ({ page }) => {
  await page.goto("#/open");
  await page.locator("input[type=file]").setInputFiles(fileURLToPath(new URL("../../../static/examples/my-lesson.toml", import.meta.url)));
  await advanceTo(page, "question");
  await button(page, "They stay where they are").click();
  await button(page, "Check my answer").click();
  await expect(step(page).locator(".verdict")).toContainText("You were right");
  await leaveAndReturn(page);
  await expect(step(page).locator(".verdict")).toContainText("You were right");
});
