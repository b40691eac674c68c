// The sequence view under a real pointer, and the causes in the Events tab.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, openLesson, painted } from "../lesson_page.mjs";

test.use({ viewport: LAPTOP, reducedMotion: "reduce" });

const item = (page, id) => page.locator(`.picture-svg [data-id="${id}"]`);

async function drag(page, id, by) {
  await item(page, id).hover();
  const box = await item(page, id).boundingBox();
  await page.mouse.down();
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2 + by, { steps: 3 });
  await page.mouse.up();
  await painted(page);
}

test("a crash that is dragged across the commit flips the outcome, and an event says why", { tag: "@transaction-views" }, async ({ page }) => {
  await openLesson(page, "crash-anywhere?step=try");
  await drag(page, "grip:playhead", -125);
  await item(page, "bolt:fare-writer-7").click();
  await expect(item(page, "outcome")).toContainText("will abort");
  await drag(page, "grip:crash", 120);
  await expect(item(page, "outcome")).toContainText("will commit");

  await page.getByRole("button", { name: "Events", exact: true }).click();
  await page.locator(".log li", { hasText: "PrepareCommit" }).first().getByRole("button", { name: "Why did this happen?" }).click();
  await expect(page.getByRole("group", { name: "Causes" })).toContainText("EndTxn request");
});
