// A goal's slider and the chart of its tries.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, PHONE, layoutFlaws, openLesson, step } from "../lesson_page.mjs";

test.use({ contextOptions: { reducedMotion: "reduce" } });

for (const [name, viewport, colorScheme] of [["laptop", LAPTOP, "light"], ["phone", PHONE, "dark"]]) {
  test(`on a ${name}, each try of a slider adds a point, which a reload keeps`, { tag: "@steps" }, async ({ page, axe }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    await openLesson(page, "segments-and-index?step=sparser");
    const slider = page.getByRole("slider", { name: "index.interval.bytes" });
    const points = page.getByRole("list", { name: "Points in the chart" }).getByRole("listitem");
    await slider.press("End");
    await expect(points).toHaveText([/^4 KiB.*Outside/, /^256 KiB.*Outside/]);
    await expect(slider).toBeFocused();
    await expect.poll(() => layoutFlaws(page)).toEqual([]);
    await axe();

    await page.reload();
    await expect(slider).toHaveAttribute("aria-valuetext", "256 KiB");
    const { width, height } = await slider.boundingBox();
    await slider.click({ position: { x: width * 0.64, y: height / 2 } });
    await expect(step(page)).toContainText("Goal met");
    await expect(page.locator(".slider-try")).toHaveCount(3);
    await expect(points.last()).toContainText("Inside the goal");
  });
}
