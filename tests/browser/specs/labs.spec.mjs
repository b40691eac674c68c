// What the three labs have in common: the first screen shows the picture and the main inputs.
import { expect, test } from "../fixtures.mjs";

const LABS = [
  ["#/keys", "Your keys: one per line, or CSV"],
  ["#/assign", "Change the group"],
  ["#/size", "Rate per consumer"],
];

for (const viewport of [{ width: 1366, height: 680 }, { width: 375, height: 700 }]) {
  test.describe(`labs at ${viewport.width} px`, () => {
    test.use({ viewport, hasTouch: viewport.width < 500 });

    test("the picture and the main inputs are on the first screen", async ({ page, axe }) => {
      for (const [address, input] of LABS) {
        await page.goto(address);
        await expect(page.getByLabel(input)).toBeInViewport({ ratio: 1 });
        await expect(page.locator(".picture-svg:has(g)")).toBeInViewport({ ratio: 1 });
      }
      // The other two labs have suites of their own that do this.
      await axe();
    });
  });
}
