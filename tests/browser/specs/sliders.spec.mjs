// A goal's slider and the list of its tries.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, PHONE, layoutFlaws, openLesson, step } from "../lesson_page.mjs";

test.use({ contextOptions: { reducedMotion: "reduce" } });

for (const [name, viewport, colorScheme] of [["laptop", LAPTOP, "light"], ["phone", PHONE, "dark"]]) {
  test(`on a ${name}, each try of a slider is listed with both costs, which a reload keeps`, { tag: "@steps" }, async ({ page, axe }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    await openLesson(page, "segments-and-index?step=sparser");
    const slider = page.getByRole("slider", { name: "index.interval.bytes" });
    const tries = page.locator(".goal-fold li");
    await slider.press("End");
    await expect(tries).toHaveText([/256 KiB.*: \d.*: \d/s]);
    await expect(slider).toBeFocused();
    await expect.poll(() => layoutFlaws(page)).toEqual([]);
    await axe();

    await page.reload();
    await expect(slider).toHaveAttribute("aria-valuetext", "256 KiB");
    const { width, height } = await slider.boundingBox();
    await slider.click({ position: { x: width * 0.64, y: height / 2 } });
    await expect(step(page)).toContainText("Goal met");
    await expect(tries).toHaveCount(2);
    await expect(tries.first()).toHaveClass("met");
  });
}
