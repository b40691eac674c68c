// A lesson of the published site is live without the terminal, and a step that runs a command waits for it.
import { hold, saveData } from "../downloads.mjs";
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, nextButton, openLesson, settled, step } from "../lesson_page.mjs";

// The part `tools` includes the terminal.
const TERMINAL = /\/(console|tools)\.wasm$/;
const waiting = (page) => page.getByRole("status").filter({ hasText: "Loading the terminal" });

test.use({ downloads: true, viewport: LAPTOP });

test("a lesson is live without the terminal, and its command runs when that arrives", async ({ page, axe }) => {
  const release = await hold(page, TERMINAL);
  await openLesson(page, "move-replicas?act=big");
  await expect(step(page)).toHaveAttribute("data-state", "resting");
  await nextButton(page).click();
  await expect(waiting(page)).toBeVisible();
  await nextButton(page).click();
  await expect(step(page)).toContainText("Step 1 of");
  await axe();
  release();
  await expect(step(page)).toContainText("Step 2 of");
  await settled(page);
  await expect(step(page)).toContainText("Step 2 of");
  await expect(waiting(page)).toHaveCount(0);
  await expect(nextButton(page)).toBeFocused();
});

test("the terminal is requested without a click", async ({ page }) => {
  const requested = page.waitForRequest(TERMINAL);
  await openLesson(page, "move-replicas?act=big");
  await requested;
});

test("a failed download of the terminal offers a retry, on the site and in a widget", async ({ page, log }) => {
  await saveData(page);
  for (const address of ["#/learn/move-replicas?act=big", "frame.html?lesson=move-replicas&lesson-act=big"]) {
    await page.route(TERMINAL, (route) => route.abort());
    await page.goto(address);
    await page.locator(".step[data-step] .step-next").click();
    const alert = page.getByRole("alert").filter({ hasText: "This step needs the terminal" });
    await alert.waitFor();
    await page.unrouteAll();
    await alert.getByRole("button", { name: "Try again" }).click();
    await expect(page.locator(".step")).toContainText("Step 2 of");
    await expect(alert).toHaveCount(0);
    await log.hear(/ERR_FAILED/);
  }
});

test("an address after a command opens once the terminal is there", async ({ page }) => {
  const release = await hold(page, TERMINAL);
  const requested = page.waitForRequest(TERMINAL);
  await page.goto("#/learn/create-and-describe?act=names");
  await requested;
  await expect(page.locator(".step[data-step]")).toHaveCount(0);
  release();
  await expect(step(page)).toHaveAttribute("data-act", "names");
});
