// The home page: three live tabs on the first screen, and the course below them.
import { expect, test } from "../fixtures.mjs";

const item = (page, id) => page.locator(`.showcase [data-id="${id}"]`);
const tab = (page, name) => page.getByRole("tab", { name });
const TABS = [
  ["Keys", "key:alice"],
  ["Transactions", "outcome"],
  ["Rebalances", "partition:orders-5"],
];

// Clicks, then lists the distinct places of an item, frame by frame, until there are three.
const travel = (button, id) =>
  button.evaluate(
    (button, id) =>
      new Promise((resolve) => {
        const places = new Set();
        const look = () => {
          const box = document.querySelector(`.showcase [data-id="${id}"]`)?.getBoundingClientRect();
          if (box) places.add(`${Math.round(box.x)},${Math.round(box.y)}`);
          if (places.size > 2) resolve(places.size);
          else requestAnimationFrame(look);
        };
        button.click();
        look();
      }),
    id,
  );

for (const [name, viewport, colorScheme] of [
  ["a laptop", { width: 1366, height: 680 }, "light"],
  ["a phone", { width: 375, height: 700 }, "dark"],
]) {
  test.describe(`on ${name}`, () => {
    test.use({ viewport, colorScheme, contextOptions: { reducedMotion: "reduce" } });

    test("each home tab makes its point on the first screen", { tag: "@theme" }, async ({ page, axe }) => {
      await page.goto("#/");
      await expect(item(page, "outcome")).toHaveText("16 keys in 6 partitions");
      for (const [title, id] of TABS) {
        await tab(page, title).click();
        await expect(item(page, id)).toBeInViewport({ ratio: 0.99 });
        await expect(page.getByRole("tabpanel")).toBeInViewport({ ratio: 1 });
        expect(await page.evaluate(() => [scrollY, document.documentElement.scrollWidth])).toEqual([0, viewport.width]);
        await axe();
      }
    });
  });
}

test("on the home page a key, a marker and a partition travel", async ({ page }) => {
  // As in a browser without OffscreenCanvas, where the SVG shows every frame.
  await page.addInitScript(() => delete HTMLCanvasElement.prototype.transferControlToOffscreen);
  await page.goto("#/");
  await expect(item(page, "outcome")).toHaveText("16 keys in 6 partitions");
  expect(await travel(page.getByRole("button", { name: "librdkafka", exact: true }), "key:alice")).toBeGreaterThan(2);
  for (const [title, name, id] of [["Transactions", "Commit: Producer", "marker:fares-0@5"], ["Rebalances", "Leave: Consumer A", "tile:group:analytics:orders-0"]]) {
    await tab(page, title).click();
    expect(await travel(page.locator(".figure").getByRole("button", { name }), id)).toBeGreaterThan(2);
  }
});

test.describe("frame by frame", () => {
  /** Lets the page draw this many milliseconds of motion. Between calls, the clock of its frames stands still. */
  const play = (page, ms) =>
    page.evaluate(async (ms) => {
      for (const end = window.frameTime + ms; window.frameTime < end; window.frameTime += 50) await window.drawFrame();
    }, ms);

  test.beforeEach(async ({ page }) => {
    await page.addInitScript(() => {
      delete HTMLCanvasElement.prototype.transferControlToOffscreen;
      const [plain, waiting] = [requestAnimationFrame, []];
      window.frameTime = 0;
      window.requestAnimationFrame = (callback) => -waiting.push(callback);
      window.drawFrame = () => new Promise(plain).then(() => waiting.splice(0).forEach((callback) => callback(window.frameTime)));
    });
    await page.goto("#/");
    await expect(item(page, "outcome")).toHaveText("Sending 16 keys");
  });

  test("the keys are sent within three seconds, and again by another library", async ({ page }) => {
    await play(page, 3000);
    await expect(item(page, "remainder:priya")).toBeVisible();
    await page.getByRole("button", { name: "librdkafka" }).click();
    await play(page, 700);
    await expect(item(page, "hash")).toContainText("CRC32");
    await expect(item(page, "remainder:priya")).toHaveCount(0);
    await play(page, 1300);
    await expect(item(page, "remainder:priya")).toBeVisible();
  });

  test("the stepper interrupts the opening, and compares 12 partitions with 6", async ({ page }) => {
    for (let count = 6; count < 12; count += 1) await page.getByRole("button", { name: "Increase Partitions" }).click();
    await play(page, 800);
    await expect(item(page, "subline")).toContainText("From 6 to 12 partitions");
  });

  test("a click beside the controls ends the opening of each tab", async ({ page }) => {
    for (const [title, result] of [["Keys", "16 keys in 6"], ["Transactions", "Trip 3 is written"], ["Rebalances", "All 6 partitions"]]) {
      await tab(page, title).click();
      // A tab prepares its opening over several frames, in which no time passes.
      await expect(async () => {
        await page.evaluate(() => window.drawFrame());
        expect(await page.locator(".figure").isVisible()).toBe(true);
      }).toPass({ intervals: [0] });
      await play(page, 200);
      await expect(item(page, "outcome")).not.toContainText(result);
      await page.locator(".figure").click({ position: { x: 5, y: 5 } });
      await play(page, 700);
      await expect(item(page, "outcome")).toContainText(result);
    }
  });
});

test("the home tabs and the keys figure work by keyboard", { tag: "@smoke" }, async ({ page }) => {
  await page.goto("#/");
  const field = page.getByRole("textbox", { name: "Try your own key" });
  await field.fill('"order-7');
  await field.press("Enter");
  await expect(page.getByRole("alert")).toContainText("unmatched double quote");
  await expect(field).toHaveValue('"order-7');
  await field.fill("<b>7");
  await field.press("Enter");
  await expect(item(page, "key:<b>7")).toHaveText("<b>7");
  await expect(item(page, "outcome")).toContainText("17 keys in 6 partitions");
  await tab(page, "Keys").press("ArrowLeft");
  await expect(tab(page, "Rebalances")).toBeFocused();
  await expect(page.getByRole("tabpanel", { name: "Rebalances" })).toContainText("All 6 partitions are being read");
  await page.keyboard.press("Home");
  await expect(item(page, "key:<b>7"), "the Keys tab keeps its keys").toBeAttached();
});

test("the home page lists every lesson with its duration, thumbnail and progress", async ({ page, request }) => {
  const { groups } = await (await request.get("lessons/index.json")).json();
  const progress = { lessons: { "grow-the-topic": { steps: ["too-small", "one-more", "shrink"] } } };
  await page.addInitScript((text) => localStorage.setItem("logarium.progress", text), JSON.stringify(progress));
  const previews = new Promise((held) => void page.route("**/previews.json?*", held));
  await page.goto("#/");
  await expect(page.getByRole("link", { name: "Continue the course" }), "it does not wait for the thumbnails").toBeVisible();
  await (await previews).continue();
  const course = page.getByRole("region", { name: "The course" });
  const cards = course.getByRole("link");
  await expect(course.getByRole("heading", { level: 3 })).toHaveText(groups.map(({ title }) => title));
  await expect(cards.filter({ hasText: /\d min/ })).toHaveCount(groups.flatMap(({ lessons }) => lessons).length);
  await expect(cards.filter({ hasText: "Adding partitions moves keys" })).toContainText("2 of 6 steps");
  await expect(course.locator("svg.thumbnail")).toHaveCount(await cards.count());
  await page.getByRole("link", { name: "Continue the course" }).click();
  await expect(page.getByRole("region", { name: "Lesson step" })).toHaveAttribute("data-step", "one-more");
});

test("search opens by keyboard and leads from a pasted exception to its step", { tag: "@search" }, async ({ page, axe }) => {
  await page.goto("#/glossary");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Glossary");
  await page.keyboard.press("/");
  const dialog = page.getByRole("dialog", { name: "Search" });
  await page.keyboard.type("qqq");
  await expect(dialog.getByRole("status")).toContainText("Nothing found");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+k");
  await page.keyboard.insertText("org.apache.kafka.common.errors.ProducerFencedException: There is a newer producer");
  await expect(dialog.getByRole("link").first()).toContainText("Fencing a zombie producer");
  await axe();
  await page.keyboard.press("ArrowDown");
  await expect(dialog.getByRole("link").first()).toBeFocused();
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("region", { name: "Lesson step" })).toHaveAttribute("data-step", "only-close");
  await expect(dialog).toBeHidden();
});
