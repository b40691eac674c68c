// Goals, detours and the tour, as a learner meets them.
import { readFileSync } from "node:fs";

import { expect, test } from "../course_page.mjs";
import { LAPTOP, PHONE, advanceTo, expectNoFlaws, layoutFlaws, nextButton, openLesson, pressNext, settled, speedUp, step } from "../lesson_page.mjs";

const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
const button = (root, name) => root.getByRole("button", { name });

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: "reduce" } });

for (const [name, viewport, colorScheme] of [["laptop", LAPTOP, "light"], ["phone", PHONE, "dark"]]) {
  test(`a goal is met by keyboard on a ${name}, with a hint, a reply and another try`, { tag: name === "laptop" ? ["@player", "@steps"] : "@steps" }, async ({ page, axe }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    await openLesson(page, "share-the-work?step=too-many");
    await speedUp(page);
    const add = async (members) => {
      await button(page, "Add a consumer").press("Enter");
      await expect(page.locator(`.picture-svg [data-names~="consumer:${"ABCDE"[members - 1]}"]`).first()).toBeAttached();
      await settled(page);
      await expectNoFlaws(page);
    };
    await expect(button(page, "Try again")).toHaveCount(0);
    await button(page, "Hint").press("Enter");
    await expect(page.locator(".goal-hint")).toContainText("never split");
    await add(3);
    await button(page, "Try again").press("Enter");
    await expect(nextButton(page)).toBeFocused();
    await add(3);
    await add(4);
    await expect(page.locator(".goal-reply")).toContainText("has only one partition");
    await axe();
    await add(5);
    await expect(page.locator(".goal-reply")).toContainText("no partition is left");
    // A low picture has no room for its stepper, and leaves the count to the card.
    const stepper = button(page, "Increase Partitions");
    await ((await stepper.isVisible()) ? stepper.focus() : step(page).getByLabel("Partitions").fill("5"));
    await page.keyboard.press("Enter");
    await expect(step(page)).toContainText(/Goal met.*5 consumers/);
    await axe();
    const stored = (key) => page.evaluate((key) => JSON.parse(localStorage.getItem(key)).lessons["share-the-work"], key);
    await expect(async () => expect((await stored("logarium.goals")).steps).toEqual(["too-many"])).toPass();
    expect(Object.keys(await stored("logarium.progress")).sort()).toEqual(["answers", "steps"]);
  });

  test(`a detour on a ${name} keeps the text, and the next step returns and says so`, { tag: name === "laptop" ? "@player" : "@steps" }, async ({ page, axe }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    await openLesson(page, "share-the-work?step=helped");
    const text = await page.locator(".caption").textContent();
    await button(page, "Crash: Consumer A").click();
    await expect(step(page)).toContainText("This text describes the lesson's run.");
    await expect(page.locator(".caption")).toHaveText(text);
    await expect.poll(() => layoutFlaws(page)).toEqual([]);
    await axe();
    await pressNext(page);
    await expect(step(page)).toContainText("The lesson's own run is restored.");
    await expect(button(page, "Crash: Consumer A")).toBeVisible();
  });
}

test("doing the next step by hand counts as its button", { tag: ["@moves", "@player"] }, async ({ page }) => {
  await openLesson(page, "share-the-work");
  await button(page, "Add a consumer").click();
  await expect(step(page)).toHaveAttribute("data-step", "helped");
  await expect(page.locator(".step-detour")).toHaveCount(0);
});

test("a step asks its question, says what to watch, and then replies", { tag: "@steps" }, async ({ page }) => {
  await openLesson(page, "share-the-work");
  await pressNext(page);
  await button(page, "A copy of every record").click();
  await expect(nextButton(page)).toHaveText("Check my answer");
  // The step plays only for a moment, so the page itself looks at every frame.
  const earlyResults = await step(page).evaluate(async (card) => {
    card.querySelector(".step-next").click();
    while (!card.querySelector(".step-watch")?.checkVisibility()) await new Promise(requestAnimationFrame);
    return card.querySelectorAll(".verdict, .step-result").length;
  });
  expect(earlyResults).toBe(0);
  await expect(step(page).locator(".verdict")).toContainText("Not quite. That requires a different group.id");
});

test("on a phone, a goal's card has the switch that the picture has no room for", async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openLesson(page, "two-sends-one-crash?step=harmless");
  await button(page, "Hint").click();
  await expect(step(page).locator(".hinted")).toContainText("Transactions");
  await step(page).getByRole("radio", { name: "On", exact: true }).press("Space");
  await expect(button(page, "Try again")).toBeVisible();
  await expect.poll(() => layoutFlaws(page)).toEqual([]);
});

test.describe("on a touch screen", () => {
  test.use({ viewport: PHONE, hasTouch: true });

  test("a full card covers neither a goal's command line nor its output", async ({ page }) => {
    await openLesson(page, "first-offset?step=rewind");
    await button(page, "Hint").click();
    await button(page, /^Run$/).click();
    await page.locator(".step-command").getByText("can only be reset").click();
    await settled(page);
    await expectNoFlaws(page);
    expect((await page.locator(".figure").boundingBox()).height).toBeGreaterThanOrEqual(280);
  });

  test("a goal's card has its moves as large buttons", async ({ page }) => {
    await openLesson(page, "first-offset?step=rewind");
    const leave = page.getByRole("group", { name: "Actions" }).getByRole("button", { name: /^Leave.*B$/ });
    const { width, height } = await leave.boundingBox();
    expect(Math.min(width, height)).toBeGreaterThanOrEqual(44);
    await leave.click();
    await expect(button(page, "Try again")).toBeVisible();
  });
});

test("the address follows the step, and a link to the first address still leads there", async ({ page }) => {
  await openLesson(page, "share-the-work?step=helped");
  await pressNext(page);
  await expect(page).toHaveURL(/share-the-work\?act=scale&step=too-many$/);
  await page.goto("#/learn/share-the-work?step=helped");
  await expect(step(page)).toHaveAttribute("data-step", "helped");
  await pressNext(page);
  await page.reload();
  await expect(step(page)).toHaveAttribute("data-step", "too-many");
});

test("the tour leads through four lessons and back home", async ({ page }) => {
  await page.goto("#/");
  await page.getByRole("link", { name: "20-minute tour" }).click();
  for (const number of [1, 2, 3, 4]) {
    await expect(page.locator(".lesson-crumb")).toHaveText(`20-minute tour · Lesson ${number} of 4`);
    await advanceTo(page, "end");
    await expect(page.getByRole("link", { name: "Practice this" })).toHaveAttribute("href", /^#\/practice\/\w+$/);
    await nextButton(page).click();
  }
  await expect(page.locator(".home-card-done")).toHaveCount(4);
});

test("a lesson that was finished in the last release is still done", async ({ page }) => {
  const steps = JSON.parse(read("static/lessons/former.json"))["share-the-work"].paths.at(-1);
  const progress = JSON.stringify({ lessons: { "share-the-work": { steps, answers: {} } } });
  await page.addInitScript((progress) => localStorage.setItem("logarium.progress", progress), progress);
  await page.goto("#/");
  await expect(page.locator('.lesson-card[href$="share-the-work"]')).toContainText("Done");
});

test("a goal's command line can be edited, and keeps what was typed", { tag: "@steps" }, async ({ page, axe }) => {
  await openLesson(page, "create-and-describe?step=durable");
  await speedUp(page);
  const line = page.getByRole("textbox", { name: "Command" });
  const given = await line.inputValue();
  for (const factor of [9, 3]) {
    const typed = given.replace(/--replication-factor \d+/, `--replication-factor ${factor}`);
    await line.fill(typed);
    await button(page, "Events").click();
    await expect(line).toHaveCount(0);
    await button(page, "Events").click();
    await expect(line).toHaveValue(typed);
    await line.press("Enter");
    if (factor === 9) {
      await expect(page.getByRole("group", { name: "Output" })).toContainText("cannot be reached");
      await expect(line).toHaveValue(typed);
      await axe();
    }
  }
  await expect(step(page)).toContainText("Goal met");
});

for (const width of [640, 343]) {
  test(`the step's button finishes a lesson in a ${width} px widget, and every text fits`, async ({ course }) => {
    const widget = await course('<logarium-widget lesson="two-sends-one-crash" speed="100"></logarium-widget>', { width });
    const card = widget.locator("[part=steps]");
    while ((await card.getAttribute("data-state")) !== "end") {
      const before = await card.textContent();
      await nextButton(card).click();
      await expect(card).not.toHaveText(before);
      await expect(card).not.toHaveAttribute("data-state", "running");
      await expect.poll(() => card.locator(".step-text").evaluate((text) => text.scrollHeight - text.clientHeight)).toBeLessThan(2);
    }
    await expect(card).toContainText("Takeaway");
    await expect(card.getByRole("link", { name: "Practice this" })).toHaveAttribute("href", /^http.*index\.html#\/practice\//);
  });
}

test("a teacher's goal is met in a widget", { tag: ["@moves", "@broker-views"] }, async ({ course }) => {
  const widget = await course(`<logarium-widget speed="100"><script type="application/toml">${read("examples/my-goal.toml")}</script></logarium-widget>`, { width: 640 });
  await button(widget, /^Kill.*1$/).click();
  await expect(widget.locator("[part=steps]")).toContainText(/Goal met.*Broker 2 had every record/);
});

test("a press that follows Try again at once acts on the restarted run", { tag: "@player" }, async ({ page }) => {
  await openLesson(page, "share-the-work?step=too-many");
  await speedUp(page);
  const consumer = (name) => page.locator(`.picture-svg [data-names~="consumer:${name}"]`);
  await button(page, "Add a consumer").press("Enter");
  await expect(consumer("C").first()).toBeAttached();
  await settled(page);
  // The picture on screen still offers to add consumer D.
  const buttons = await Promise.all(["Try again", "Add a consumer"].map((name) => button(page, name).elementHandle()));
  await page.evaluate((buttons) => buttons.forEach((one) => one.click()), buttons);
  await settled(page);
  await expect(consumer("C").first()).toBeAttached();
  await expect(consumer("D")).toHaveCount(0);
});
