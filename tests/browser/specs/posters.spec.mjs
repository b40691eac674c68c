// The posters of the lesson page and the home tabs, and how the app takes over from them.
import { hold, LESSONS, saveData } from "../downloads.mjs";
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, PHONE, step } from "../lesson_page.mjs";
import { LESSON_PIECES, measure, openThroughPoster, picture, poster } from "../posters.mjs";

test.use({ downloads: true });

const SIMULATOR = /\/simulator\.wasm$/;
const TAB_PIECES = [".poster-figure, .figure"];

// lessons.spec.mjs does the same on a laptop, before it walks through each lesson.
test("on a phone, every lesson comes alive exactly in the place of its poster", async ({ page }) => {
  test.slow();
  await page.setViewportSize(PHONE);
  await page.emulateMedia({ colorScheme: "dark" });
  await saveData(page);
  for (const slug of LESSONS) await openThroughPoster(page, slug);
});

for (const [name, viewport, colorScheme] of [["a laptop", LAPTOP, "light"], ["a phone", PHONE, "dark"]]) {
  test.describe(`on ${name}`, () => {
    test.use({ viewport, colorScheme });

    test("a lesson's poster needs no wasm, and stays while the app starts", async ({ page, axe }) => {
      const [releaseSimulator, releaseMain] = [await hold(page, SIMULATOR), await hold(page, /\/main\.wasm$/)];
      await page.goto("#/learn/zombie-fencing");
      await expect(picture(page)).toBeInViewport({ ratio: 1 });
      await expect(page.getByRole("status")).toHaveText("Loading the simulation …");
      await axe();
      await page.evaluate(() => document.fonts.ready.then(() => null));
      const before = await measure(poster(page), LESSON_PIECES);
      await page.locator(".step-next").press("Enter");
      await expect(page.getByRole("status")).toContainText("Starting as soon as");
      releaseMain();
      await expect(page.locator(".site-header nav")).toBeAttached();
      expect(await measure(poster(page), LESSON_PIECES)).toEqual(before);
      await expect(page.locator(".step-next")).toBeFocused();
      releaseSimulator();
      await expect(poster(page)).toHaveCount(0);
      await expect(step(page).locator(".step-text"), "the press counts").not.toContainText(before[".caption"].text);
      await expect(page.locator(".step-next")).toBeFocused();
    });

    for (const [title, thing] of [["Transactions", "Producer"], ["Rebalances", "Consumer A"]]) {
      test(`the ${title} tab comes alive in the place of its poster, and remembers a click`, async ({ page, axe }) => {
        const release = await hold(page, SIMULATOR);
        await page.goto("");
        await page.getByRole("tab", { name: title }).click();
        await expect(picture(page)).toBeInViewport({ ratio: 1 });
        await expect(page.getByRole("tabpanel").getByRole("status")).toContainText("Loading");
        await axe();
        const before = await measure(poster(page), TAB_PIECES);
        await page.getByRole("button", { name: `Crash: ${thing}` }).click();
        release();
        await expect(page.getByRole("button", { name: `Restart: ${thing}` })).toBeFocused();
        expect(await measure(page.getByRole("tabpanel"), TAB_PIECES)).toEqual(before);
      });
    }
  });
}

test("a lesson that is opened from the home page shows its poster before its parts are requested", async ({ page, log }) => {
  await saveData(page);
  const [releasePoster] = [await hold(page, /posters\/page\//), await hold(page, SIMULATOR)];
  await page.goto("");
  await page.getByRole("link", { name: "Start the course" }).click();
  await expect(page.getByRole("main").getByRole("status")).toContainText("Loading");
  expect(log.requestsFor("simulator.wasm")).toEqual([]);
  releasePoster();
  await expect(picture(page)).toBeVisible();
  await page.goBack();
  await expect(poster(page)).toHaveCount(0);
  await expect(page.getByRole("tab", { name: "Keys" })).toBeVisible();
});

test("leaving a tab takes its poster away", async ({ page }) => {
  await hold(page, SIMULATOR);
  await page.goto("");
  await page.getByRole("tab", { name: "Transactions" }).click();
  await expect(poster(page)).toContainText("Trip 1 is written");
  await page.getByRole("tab", { name: "Rebalances" }).click();
  await expect(poster(page)).toContainText("P2 and P3 are not being read");
  await page.getByRole("tab", { name: "Keys" }).click();
  await expect(poster(page)).toHaveCount(0);
});

test("an address with another step shows the lesson's title, but not its first step", async ({ page }) => {
  const release = await hold(page, SIMULATOR);
  await page.goto("#/learn/zombie-fencing?step=only-close");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Fencing a zombie producer");
  await expect(poster(page).locator(".poster-figure svg, .step-meter, h2, button")).toHaveCount(0);
  release();
  await expect(step(page)).toHaveAttribute("data-step", "only-close");
  await expect(poster(page)).toHaveCount(0);
});

test("a poster has the theme that the user chose", async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem("logarium.theme", "dark"));
  await hold(page, /\.wasm$/);
  await page.goto("#/learn/zombie-fencing");
  await expect(picture(page).locator("rect").first()).toHaveCSS("fill", "rgb(23, 27, 30)");
});

test("an error takes the place of a poster", async ({ page }) => {
  for (const [address, words] of [["zombie-fencing?step=nowhere", 'no step "nowhere"'], ["zombie-fence", 'no lesson "zombie-fence"']]) {
    await page.goto(`#/learn/${address}`);
    await expect(page.getByRole("alert")).toContainText(words);
    await expect(poster(page)).toHaveCount(0);
  }
});

test("a lesson opens although its poster cannot be loaded", async ({ page, log }) => {
  await page.route(/posters\/page\//, (route) => route.abort());
  await page.goto("#/learn/zombie-fencing");
  await expect(step(page)).toBeVisible();
  await log.hear(/ERR_FAILED/);
});

test("a poster shows no count of passed checks to a user who has begun that lesson", async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem("logarium.progress", '{"lessons":{"settlement-capstone":{"steps":[]}}}'));
  await hold(page, /\.wasm$/);
  await page.goto("#/learn/settlement-capstone?guided=1");
  await expect(poster(page).locator(".act-counter")).toHaveText(/^\s*$/);
});
