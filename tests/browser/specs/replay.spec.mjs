// A setting replays the run beside its previous result.
import { expect, test } from "../course_page.mjs";
import { LAPTOP, PHONE, openLesson, step } from "../lesson_page.mjs";

const previous = (page) => page.getByRole("group", { name: "Previous result" });
const skip = (page) => page.getByRole("button", { name: "Skip the replay" });
const choice = (page, setting, value) => step(page).getByRole("group", { name: setting }).getByRole("radio", { name: value, exact: true });
const fix = (page) => page.locator('.figure [data-control="producer.acks"]').getByRole("button", { name: /all$/ });

test.use({ viewport: LAPTOP, reducedMotion: "no-preference" });

test("a setting moves the clock back and plays, and then the goal is judged", { tag: "@player" }, async ({ page, axe }) => {
  await openLesson(page, "leader-epochs?step=harmless");
  await expect(page.locator(".site-poster")).toHaveCount(0);
  // The page itself reads the clock in every frame, until the goal is met.
  const times = await fix(page).evaluate(async (button) => {
    const clock = () => Number(document.querySelector(".readout").textContent.match(/[\d.]+/)[0]);
    const seen = [clock()];
    button.click();
    while (!document.querySelector(".goal-task.met")) {
      await new Promise(requestAnimationFrame);
      seen.push(clock());
    }
    return seen;
  });
  const played = times.slice(times.indexOf(Math.min(...times)));
  expect(played[0]).toBeLessThan(times[0]);
  expect(played).toEqual(played.toSorted((one, other) => one - other));
  expect(new Set(played).size).toBeGreaterThan(3);
  await expect(page.locator(".readout")).toContainText(String(times[0]));
  await expect(previous(page)).toContainText(/Before: acks=1.*lost.*Now: acks=all/);
  await axe();
});

test("a replay can be skipped, and on a phone the previous result is one line", async ({ page }) => {
  await openLesson(page, "leader-epochs?step=harmless");
  await page.getByLabel("Speed").selectOption("0.1×");
  await fix(page).click();
  await expect(step(page)).toContainText("Your turn");
  await page.setViewportSize(PHONE);
  await expect(previous(page)).toHaveCSS("height", "24px");
  await skip(page).click();
  await expect(step(page)).toContainText("Goal met");
});

test("Kafka's error refuses a conflict, and with reduced motion the fix shows both results at once", { tag: "@steps" }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openLesson(page, "idempotent-producer?step=once");
  const idempotence = choice(page, "Idempotence", "On");
  await choice(page, "acks", "all").check();
  await idempotence.click();
  await expect(page.locator(".lesson")).toContainText("Must set retries to non-zero");
  await choice(page, "Retries", "On").check();
  await idempotence.click();
  await expect(previous(page)).toBeVisible();
  expect(await skip(page).count()).toBe(0);
  await expect(step(page)).toContainText("Goal met");
  await expect(choice(page, "Retries", "On"), "the card keeps its settings").toBeChecked();
});
