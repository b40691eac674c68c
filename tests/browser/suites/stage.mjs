// The stage by keyboard alone, its log, its inspector, forks and pictures. Lessons and home have suites of their own.
import assert from "node:assert/strict";

import { test } from "../fixtures.mjs";
import { openPanel, useTool } from "../playground_page.mjs";
import { saveFrom } from "../share_dialog.mjs";

const PLAYGROUND = "#/play?scenario=key-to-partition&view=cluster";
const readout = (page) => page.locator(".readout");

async function open(t, options) {
  const opened = await t.open(PLAYGROUND, options);
  await openPanel(opened.page, "Events");
  await opened.page.getByRole("button", { name: "Details", exact: true }).click();
  await opened.page.locator("main").focus();
  await opened.page.getByRole("treeitem").first().waitFor({ state: "attached" });
  return opened;
}

test.describe("stage", () => {
  let t;
  test.beforeEach(({ stage }) => (t = stage));

  test("time is moved by keys alone", { tag: "@player" }, async () => {
    const { page } = await open(t);
    await page.keyboard.press("ArrowRight");
    await page.locator(".log li", { hasText: "cust-1" }).first().waitFor();
    await page.keyboard.press("]");
    // The key is applied with the next frame.
    await page.waitForFunction(() => [...document.querySelectorAll("select")].some((select) => select.value === "2000"));
    await page.keyboard.press(" ");
    await page.getByRole("button", { name: "Pause" }).waitFor();
    await page.locator('[data-id^="replica:orders-1@"]', { hasText: /end (offset )?[1-9]/ }).first().waitFor();
    await page.keyboard.press(" ");
    await page.getByRole("button", { name: "Play", exact: true }).waitFor();
    await page.keyboard.press("Home");
    await page.locator(".readout", { hasText: "t = 0.0 s" }).waitFor({ state: "attached" });
    await page.keyboard.press("?");
    await page.getByRole("dialog", { name: "Keyboard shortcuts" }).waitFor();
  });

  test("a click on the time bar goes there, and what played goes on playing", async () => {
    const { page } = await open(t);
    const bar = page.getByRole("slider");
    const time = async () => Number(await bar.getAttribute("aria-valuenow"));
    const middle = Number(await bar.getAttribute("aria-valuemax")) / 2;
    // So slow that the end is far away, whatever the machine does meanwhile.
    await useTool(page, "Play at constant speed");
    await page.getByRole("combobox", { name: "Speed" }).selectOption({ label: "0.1×" });
    // The button that ends constant speed takes room from the track.
    await page.getByRole("button", { name: "Constant speed", pressed: true }).waitFor();
    const { width, height } = await bar.boundingBox();
    const clickAt = (share) => bar.click({ position: { x: width * share, y: height / 2 } });
    await clickAt(0.25);
    await t.eventually(async () => assert.ok(Math.abs((await time()) - middle / 2) < middle / 20));
    await page.getByRole("button", { name: "Play", exact: true }).click();
    await page.getByRole("button", { name: "Pause" }).waitFor();
    await clickAt(0.5);
    const there = await t.eventually(async () => {
      const now = await time();
      assert.ok(now > middle * 0.95, `${now} of ${middle} ms`);
      return now;
    });
    await page.waitForFunction((there) => document.querySelector("[role=slider]").ariaValueNow > there + 50, there);
    await page.getByRole("button", { name: "Pause" }).waitFor();
    // What stood stays standing.
    await page.getByRole("button", { name: "Pause" }).click();
    await page.getByRole("button", { name: "Play", exact: true }).waitFor();
    await clickAt(0.25);
    await t.eventually(async () => assert.ok((await time()) < middle * 0.55));
    await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  });

  test("the picture is walked as a tree, and Enter opens a card that leads to the inspector", async () => {
    const { page } = await open(t);
    await page.getByRole("tree").focus();
    const focused = (kind) => page.locator(`[data-node^="${kind}:"][id]`).waitFor({ state: "attached" });
    await page.locator("[data-node=outcome][id]").waitFor({ state: "attached" });
    await page.keyboard.press("ArrowDown");
    await focused("broker");
    await page.keyboard.press("ArrowRight");
    await focused("replica");
    await page.keyboard.press("ArrowDown");
    await page.locator('[data-node^="replica:"] + [data-node][id]').waitFor({ state: "attached" });
    await page.keyboard.press("ArrowLeft");
    await focused("broker");
    await page.keyboard.press("Enter");
    await page.getByRole("dialog", { name: /^Broker/ }).getByRole("button", { name: "Inspect" }).click();
    await page.locator(".inspector .noun", { hasText: "Broker" }).waitFor();
    await page.getByRole("tree").press("Home");
    await t.eventually(async () => {
      assert.equal(await page.locator("[role=treeitem][aria-selected=true]").count(), 1);
      assert.equal(await page.locator("[data-id=focus-ring]").count(), 1);
    });
  });

  test("an event of the log is a place to go to", { tag: "@panels" }, async () => {
    const { page } = await open(t);
    await t.goToEnd(page);
    const event = page.locator(".log li", { hasText: "orders-1 at offset 1: cust-2" });
    await event.getByTitle("Go to this moment").click();
    await page.locator(".readout", { hasText: "t = 0.505 s" }).waitFor({ state: "attached" });
    await t.eventually(async () => {
      assert.equal(await page.locator(".log li", { hasText: "0.505 s" }).filter({ hasText: "offset 1: cust-2" }).count(), 1);
      assert.equal(await page.locator(".log li", { hasText: "cust-3" }).count(), 0, "what comes later is not told");
    });
  });

  test("a click on a record shows its bytes", async () => {
    const { page } = await open(t);
    await t.goToEnd(page);
    await page.locator('[data-id="partition:orders-3"] text').first().click();
    await page.getByRole("dialog").getByRole("button", { name: "Inspect" }).click();
    await page.getByRole("group", { name: "Newest records" }).getByRole("button").first().click();
    await page.locator(".inspector", { hasText: "63 75 73 74 2d 36" }).waitFor();
  });

  test("the strip opens to the same key with every other client", { tag: "@panels" }, async () => {
    const opened = await open(t);
    const { page } = opened;
    await t.goToEnd(page);
    await page.getByLabel("More panels").click();
    await page.getByRole("button", { name: "Inspector", exact: true }).click();
    await page.getByRole("button", { name: "Other clients" }).click();
    await page.locator(".clients-table tbody tr").nth(20).waitFor();
    await t.assertAccessible(opened);
  });

  test("a picture is saved as a file that stands alone", async () => {
    const { page } = await open(t);
    const text = (await saveFrom(page, "slides", "Save as SVG")).toString();
    assert.match(text, /^<svg/);
    assert.ok(!text.includes("var(--"), "colors are resolved");
    assert.match(text, /orders-service/);
  });

  test("less motion shows the same states without travel", async () => {
    const opened = await open(t, { reducedMotion: "reduce" });
    const { page } = opened;
    await page.keyboard.press(" ");
    await page.locator('[data-id^="replica:orders-1@"]', { hasText: /end (offset )?[1-9]/ }).first().waitFor();
    await page.keyboard.press(" ");
    await page.getByRole("button", { name: "Play", exact: true }).waitFor();
    await t.screenshot(opened, "reduced-motion");
    await t.assertAccessible(opened);
  });

  test("everything can be told apart with forced colors", async () => {
    const opened = await open(t, { forcedColors: "active" });
    await t.goToEnd(opened.page);
    await t.screenshot(opened, "forced-colors");
    await t.assertAccessible(opened);
  });

  test("on a screen with more pixels what moves is where what stands is", async () => {
    const opened = await t.open("#/learn/key-to-partition?view=cluster", { viewport: { width: 375, height: 800 }, deviceScaleFactor: 2 });
    await opened.page.locator('[data-id="broker:1"]').click({ position: { x: 20, y: 12 } });
    await t.eventually(async () => {
      const [still, moving] = await opened.page.evaluate(() =>
        [".picture-svg", ".picture-canvas"].map((name) => {
          const { x, y, width, height } = document.querySelector(name).getBoundingClientRect();
          return { x, y, width, height };
        }),
      );
      assert.deepEqual(moving, still);
    });
    await opened.page.waitForFunction(() => document.querySelector(".picture-canvas").width / document.querySelector(".picture-svg").width.baseVal.value === 2);
    await t.assertNoSidewaysScroll(opened);
  });
});
