// The lesson page does not rely on the build's `Date.now()` patch: here Yew's clock races, so it pauses whenever it can.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, advanceTo, openLesson, speedUp, step } from "../lesson_page.mjs";

const STOPPED_CLOCK = /(__wbg_now_\w+: function\(\) \{\s*const ret = )0;/;

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: "reduce" } });

test("one-key-two-libraries loses no click when Yew pauses between renders", async ({ page }) => {
  let isPatchUndone = false;
  await page.route("**/logarium_wasm.js", async (route) => {
    const response = await route.fetch();
    const script = await response.text();
    isPatchUndone = STOPPED_CLOCK.test(script);
    await route.fulfill({ response, body: script.replace(STOPPED_CLOCK, "$1(globalThis.clock = (globalThis.clock ?? 0) + 1000);") });
  });
  await openLesson(page, "one-key-two-libraries?step=java");
  expect(isPatchUndone).toBe(true);
  await speedUp(page);
  // Three clicks in one task: no render comes between them.
  await page.locator(".figure").getByRole("button", { name: "librdkafka", exact: true }).evaluate((client) => {
    client.click();
    document.querySelector(".step-next").click();
    document.querySelector(".step-next").click();
  });
  await expect(step(page)).toHaveAttribute("data-step", "librdkafka");
  await advanceTo(page, "end");
  await expect(step(page).getByRole("heading", { name: "Takeaway" })).toBeVisible();
});
