// Input that arrives while a step or a view is being prepared in slices.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, openLesson, settled, speedUp, step } from "../lesson_page.mjs";

test.use({ viewport: LAPTOP });

/** Clicks elements in one task, with a clock that uses up every slice at once. */
const clickInSlices = (page, ...selectors) => page.evaluate(async (selectors) => {
  const root = document.querySelector("logarium-widget")?.shadowRoot ?? document;
  const now = performance.now;
  let calls = 0;
  performance.now = () => now.call(performance) + 1_000 * calls++;
  for (const selector of selectors) {
    root.querySelector(selector).click();
    // Yew renders in microtasks, or in a timer after a pause.
    await new Promise((resolve) => setTimeout(resolve));
  }
  performance.now = now;
}, selectors);

test("further presses skip to the result of the step that is being prepared, and take the next", async ({ page }) => {
  await openLesson(page, "commit-in-two-phases?act=commit");
  await speedUp(page);
  await clickInSlices(page, ".step-next", ".step-next", ".step-next");
  await expect(step(page)).toContainText("Step 3 of");
  await settled(page);
  const text = await page.locator(".step-text").textContent();
  await clickInSlices(page, ".step-back", ".step-next");
  await settled(page);
  await expect(page.locator(".step-text")).toHaveText(text);
});

test("a change of view and the play button wait for the step", async ({ page }) => {
  await openLesson(page, "commit-in-two-phases?act=commit");
  await clickInSlices(page, ".step-next", ".view-tabs button", ".time-play");
  await expect(step(page)).toContainText("Step 2 of");
  await expect(page.locator(".time-play")).toHaveAccessibleName("Play");
  await expect(page.locator(".step-next")).not.toHaveAttribute("aria-busy");
});

test("a widget's methods see the step that is being prepared", async ({ page }) => {
  await page.goto("frame.html?lesson=commit-in-two-phases&lesson-act=commit");
  const widget = page.locator("logarium-widget");
  await widget.evaluate((widget) => widget.ready.then(() => null));
  await page.locator(".step[data-step]").waitFor();
  await clickInSlices(page, ".step-next");
  await widget.evaluate((widget) => {
    widget.pause();
    widget.seek(2);
  });
  await expect(page.locator(".step")).toContainText("Step 2 of");
  await expect(page.locator(".readout")).toHaveText("t = 2.0 s");
});
