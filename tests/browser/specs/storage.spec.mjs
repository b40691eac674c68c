// Local storage: tabs that share it, saves that fail, and data that this release cannot read.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, advanceTo, openLesson, settled, speedUp } from "../lesson_page.mjs";
import { card, clickItem, fromScenarios, node, openPlayground, rest, status, tool, useTool } from "../playground_page.mjs";

const stored = (page, name) => page.evaluate((name) => JSON.parse(localStorage.getItem(`logarium.${name}`)), name);
const button = (page, name) => page.getByRole("button", { name, exact: true });
const heading = (page) => page.getByRole("form", { name: "New step" }).getByLabel("Heading");
const banner = (page) => page.locator("#app > .notices");
const headings = async (page) => (await stored(page, "recording")).steps.map((step) => step.caption.heading);

/** Another tab of the same browser. */
const newTab = async (page, stage) => (await stage.watch(await page.context().newPage())).page;

async function addStep(page, text) {
  await useTool(page, /^(Record|Caption)/);
  await heading(page).fill(text);
  await button(page, "Add step").click();
}

async function kill(page, broker) {
  await clickItem(page, `broker:${broker}`);
  await card(page).getByRole("button", { name: "Kill" }).click();
  await rest(page);
}

/** Leaves no room for one more character. */
function fillStorage(page) {
  return page.evaluate(() => {
    // Every write copies the whole value, so most of the room is taken by an item that is written once.
    localStorage.setItem("ballast", "x".repeat(5_000_000));
    let text = "";
    for (let size = 1 << 23; size >= 1; size >>= 1) {
      try {
        localStorage.setItem("filler", text + "x".repeat(size));
        text += "x".repeat(size);
      } catch {
        // The next size is smaller.
      }
    }
  });
}

async function finishPractice(scope) {
  await scope.getByRole("textbox", { name: "Partitions" }).fill("6");
  await scope.getByRole("textbox", { name: "Partitions" }).press("Enter");
  await expect(scope.locator(".practice-verdict")).toHaveText("Correct: 6");
}

async function openPractice(page) {
  await page.goto("#/practice");
  await page.getByRole("link", { name: "A consumer joins an eager group" }).click();
}

test("a second tab goes on with the recording of the first", async ({ page, stage }) => {
  const second = await newTab(page, stage);
  await openPlayground(second);
  await openPlayground(page);
  await addStep(page, "One");
  await addStep(page, "Two");
  await expect(tool(second, "Caption")).toBeVisible();
  await tool(second, "Caption").click();
  await heading(second).press("x");
  expect(await headings(second)).toEqual(["One", "Two"]);
  await button(second, "Add step").click();
  await tool(page, "Caption").click();
  await expect(page.locator(".record-steps summary")).toHaveCount(3);
});

test("a tab with a different run cannot replace the recorded one", async ({ page, stage }) => {
  const second = await newTab(page, stage);
  for (const tab of [second, page]) await openPlayground(tab);
  await addStep(page, "One");
  await kill(page, 1);
  await addStep(page, "Two");
  const { link } = await stored(page, "recording");
  await page.close();

  await tool(second, "Caption").click();
  await heading(second).fill("Three");
  await expect(second.getByRole("dialog")).toContainText("recorded in another tab");
  await expect(button(second, "Add step")).toBeDisabled();
  await expect(button(second, "Save lesson file")).toBeDisabled();
  await heading(second).press("Enter");
  expect((await stored(second, "recording")).link).toBe(link);

  await button(second, "Return to the recorded run").click();
  await button(second, "Add step").click();
  expect(await headings(second)).toEqual(["One", "Two", "Three"]);
  await tool(second, "Caption").click();
  await expect(second.locator(".record-steps summary")).toHaveCount(3);
  await expect(second.locator(".record-steps .record-warning")).toHaveCount(0);
});

test("each of two tabs keeps its run, and can open the other's", { tag: "@workbench" }, async ({ page, stage }) => {
  const second = await newTab(page, stage);
  const link = (tab) => tab.evaluate(() => localStorage.getItem("logarium.play"));
  const label = (tab, broker) => node(tab, `broker:${broker}`).getAttribute("aria-label");
  for (const tab of [page, second]) await openPlayground(tab, "#/play");
  await kill(page, 1);
  await expect.poll(() => link(page)).not.toBeNull();
  await kill(second, 2);
  await expect.poll(() => second.evaluate(() => localStorage.getItem("logarium.earlier-runs"))).not.toBeNull();
  // A paused picture may still be blending into the kill.
  for (const [tab, broker] of [[page, 1], [second, 2]]) await expect.poll(() => label(tab, broker)).toMatch(/down/i);
  const [first, other] = [await label(page, 1), await label(second, 2)];
  await second.close();
  await page.reload();
  await expect(node(page, "broker:1")).toHaveAttribute("aria-label", first);
  await kill(page, 3);
  await expect.poll(() => page.evaluate(() => localStorage.getItem("logarium.play") === sessionStorage.getItem("logarium.own-run"))).toBe(true);
  await fromScenarios(page, /1 command$/);
  await expect(node(page, "broker:2")).toHaveAttribute("aria-label", other);
});

test("a recording that does not fit is not reported as added, and is saved once there is room", async ({ page, axe, stage, log }) => {
  await page.setViewportSize(LAPTOP);
  await openPlayground(page);
  await fillStorage(page);
  await useTool(page, "Record");
  await heading(page).fill("One");
  await expect(page.getByRole("dialog")).toContainText("The recording could not be saved, because this browser's storage is full.");
  await stage.screenshot(log, "dialog");
  await button(page, "Add step").click();
  await expect(page.locator(".play-problems")).toContainText("Step 1 is not saved.");
  await expect(status(page)).not.toContainText("added");
  await expect(banner(page)).toContainText("This run could not be saved");
  await stage.screenshot(log, "full");
  await axe();
  await page.evaluate(() => localStorage.removeItem("filler"));
  await addStep(page, "Two");
  await expect(status(page)).toContainText("Step 2 added.");
  await expect(banner(page)).toBeEmpty();
  expect(await headings(page)).toEqual(["One", "Two"]);
});

test("with blocked storage, the theme and a lesson's progress are reported once", async ({ page, stage, log }) => {
  await page.addInitScript(() => Object.defineProperty(window, "localStorage", { get: () => { throw new DOMException("Denied", "SecurityError"); } }));
  await page.goto("#/");
  const theme = page.getByRole("button", { name: /^Theme/ });
  await theme.waitFor();
  await expect(banner(page)).toBeEmpty();
  await theme.click();
  await expect(banner(page)).toContainText("Your theme could not be saved, because this browser blocks storage.");
  await theme.click();
  await page.setViewportSize({ width: 375, height: 700 });
  await openLesson(page, "key-to-partition?act=six-keys");
  await speedUp(page);
  await page.locator(".step-next").click();
  await expect(banner(page)).toContainText("Your progress could not be saved");
  await stage.screenshot(log, "blocked");
  await banner(page).getByRole("button", { name: "Dismiss" }).click();
  await advanceTo(page, "question");
  await expect(banner(page)).toBeEmpty();
});

test("a practice result that does not fit is reported, on its page and in a widget", async ({ page, host, baseURL, stage, log }) => {
  await openPractice(page);
  await fillStorage(page);
  await finishPractice(page);
  await expect(banner(page)).toContainText("Your progress could not be saved");
  const id = page.url().split("/").at(-1);
  await page.goto(host(`<script type="module" src="${baseURL}logarium.js"></script><logarium-widget practice="${id}" style="width: 640px"></logarium-widget>`));
  await fillStorage(page);
  await finishPractice(page);
  await expect(page.locator("logarium-widget .notices")).toContainText("Your progress could not be saved");
  await stage.screenshot(log, "widget");
});

test("a lesson keeps the steps of another tab, and what it cannot read", async ({ page, stage }) => {
  const progress = { streak: 3, lessons: { "key-bytes": { steps: [7], answers: { odd: {} }, seen: 1 }, other: { steps: ["a"], answers: {} }, damaged: 1 } };
  const verdicts = { "key-bytes": { odd: 1 }, other: { q: { Ok: true } } };
  await page.goto("#/glossary");
  await page.evaluate((all) => Object.assign(localStorage, all), { "logarium.progress": JSON.stringify(progress), "logarium.verdicts": JSON.stringify(verdicts) });
  const second = await newTab(page, stage);
  await openLesson(second, "key-bytes");
  await openLesson(page, "key-bytes");
  await speedUp(page);
  await advanceTo(page, "question");
  await button(page, "Possibly to another partition").click();
  await button(page, "Check my answer").click();
  await settled(page);
  const after = [await stored(page, "progress"), await stored(page, "verdicts")];
  const { steps, answers } = after[0].lessons["key-bytes"];
  expect([steps[0], steps.includes("as-string"), Object.keys(answers).length]).toEqual([7, true, 2]);
  expect(after).toMatchObject([{ ...progress, lessons: { ...progress.lessons, "key-bytes": { answers: { odd: {} }, seen: 1 } } }, verdicts]);

  await speedUp(second);
  await advanceTo(second, "question");
  expect([await stored(second, "progress"), await stored(second, "verdicts")]).toEqual(after);
  await openPractice(second);
  await finishPractice(second);
  expect(await stored(second, "progress")).toMatchObject(after[0]);
});
