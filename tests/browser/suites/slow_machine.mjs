// A machine on which every render is too long: what one event changes is drawn, with its effects, before the next one.
// No time is measured here; the page's clock is made to run away.
import assert from "node:assert/strict";

import { test } from "../fixtures.mjs";

test.describe("slow machine", () => {
  let t;
  test.beforeEach(({ stage }) => (t = stage));

  async function open(address, shown) {
    const { page } = await t.open(address);
    await page.locator(shown).first().waitFor();
    await page.evaluate(() => {
      let now = Date.now();
      Date.now = () => (now += 1000);
      // Browsers take input before timers.
      const set = globalThis.setTimeout;
      globalThis.setTimeout = (handler, delay, ...rest) => set(handler, delay || 300, ...rest);
    });
    return page;
  }

  test("the time bar never stands without its value", async () => {
    const page = await open("#/embed", ".embed-form");
    const first = await page.evaluate(() => new Promise((seen) => {
      new MutationObserver(() => {
        const bar = document.querySelector(".track");
        if (bar) seen(bar.ariaValueNow);
      }).observe(document.body, { childList: true, subtree: true });
      location.hash = "#/learn/min-isr";
    }));
    assert.equal(first, "2000");
  });

  test("a choice does not undo the one before it", async () => {
    const page = await open("#/embed?lesson=grow-the-topic", ".embed-form");
    await page.getByRole("combobox", { name: "Lesson" }).selectOption("one-key-two-libraries");
    await page.getByRole("group", { name: "Locked" }).getByLabel("cluster").check();
    await page.locator(".snippet pre", { hasText: 'lesson="one-key-two-libraries" lock="cluster"' }).waitFor();
  });
});
