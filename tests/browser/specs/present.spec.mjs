// In Present, a goal keeps all of its buttons on screen, and Escape closes what is open before it ends the presentation.
// @ts-check
import { readFileSync } from "node:fs";

import { expect, test } from "../course_page.mjs";
import { openLesson } from "../lesson_page.mjs";

const GOAL = `replication
producer p acks=1
p send orders a
goal "Lose an acknowledged record."
hint "Followers copy quickly."
broker-2,broker-3 pause-fetching
p send orders b
broker-1 crash
expect lost>=1
step "It is gone."`;
const LESSON = readFileSync(new URL("../../../examples/my-goal.toml", import.meta.url), "utf8");
const CRASH = "group at=20s\ntopic orders partitions=2\ngroup A,B\n10s B crash";

test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });

/**
 * Lists the buttons that are clipped or covered, or whose label does not fit.
 * @param {import("@playwright/test").Locator} card
 */
const cutButtons = (card) => card.evaluate((card) => {
  const root = /** @type {ShadowRoot} */ (card.getRootNode());
  const isCut = (/** @type {HTMLElement} */ button) => {
    const { left, right, top, bottom, width, height } = button.getBoundingClientRect();
    const edges = [[left + 2, top + height / 2], [right - 2, top + height / 2], [left + width / 2, top + 2], [left + width / 2, bottom - 2]];
    const isSeen = edges.every(([x, y]) => root.elementFromPoint(x, y)?.closest("button") === button);
    return !isSeen || button.scrollWidth > button.clientWidth;
  };
  const buttons = [...card.querySelectorAll("button")].filter((button) => button.checkVisibility() && getComputedStyle(button).pointerEvents !== "none");
  return buttons.filter(isCut).map((button) => button.textContent);
});

for (const language of ["en", "de", "es", "zh"]) {
  test(`a presented goal shows all of its buttons in the language ${language}`, async ({ course }) => {
    const widget = await course(`<logarium-widget language="${language}" figure='${GOAL}'></logarium-widget>`);
    await widget.evaluate((element) => element.present());
    await expect.poll(() => cutButtons(widget.locator(".exercise"))).toEqual([]);
    await widget.locator(".goal-moves button").first().click();
    await widget.locator(".step-hint").click();
    await expect(widget.locator(".step-retry")).toBeVisible();
    await expect.poll(() => cutButtons(widget.locator(".exercise"))).toEqual([]);

    const lesson = await course(`<logarium-widget language="${language}"><script type="application/toml">${LESSON}</script></logarium-widget>`);
    await lesson.evaluate((element) => element.present());
    await lesson.locator(".goal-wait").click();
    await expect(lesson.locator(".step-retry")).toBeVisible();
    await expect.poll(() => cutButtons(lesson.locator(".step"))).toEqual([]);
  });
}

test("Escape closes a panel wherever the focus is, and only then ends the presentation", async ({ page, course }) => {
  const widget = await course(`<logarium-widget figure="${CRASH}"></logarium-widget>`);
  await widget.evaluate((element) => element.present());
  for (const focused of [".why-panel", ".time-play"]) {
    await widget.getByRole("button", { name: "Why?" }).click();
    await expect(widget.locator(".why-panel")).toBeFocused();
    await widget.locator(focused).focus();
    await page.keyboard.press("Escape");
    await expect(widget.locator(".why-panel")).toHaveCount(0);
    await expect(widget).toHaveAttribute("data-presenting");
  }
  await page.keyboard.press("Escape");
  await expect(widget).not.toHaveAttribute("data-presenting");
});

test("if the browser leaves full screen while a record's card is open, only the card closes", async ({ page, course }) => {
  const widget = await course('<logarium-widget figure="topic\np send orders alice"></logarium-widget>');
  await widget.evaluate((element) => element.present());
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
  await widget.locator('.picture-svg [data-id^="record:"]').first().click({ force: true });
  await expect(widget.locator(".journey")).toBeVisible();
  await page.evaluate(() => document.exitFullscreen());
  await expect(widget.locator(".journey")).toHaveCount(0);
  await expect(widget).toHaveAttribute("data-presenting");
  await page.keyboard.press("Escape");
  await expect(widget).not.toHaveAttribute("data-presenting");
});

test("on the lesson page, Escape closes the settings before it ends the presentation", async ({ page }) => {
  await openLesson(page, "zombie-fencing");
  await page.getByRole("button", { name: "Present", exact: true }).click();
  await page.getByRole("button", { name: "More settings" }).click();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: "More settings" })).toBeVisible();
  await expect(page.locator("html")).toHaveAttribute("data-presenting");
  await page.keyboard.press("Escape");
  await expect(page.locator("html")).not.toHaveAttribute("data-presenting");
});
