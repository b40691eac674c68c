// What the app says when an address leads nowhere or the module crashes.
import { expect, test } from "../fixtures.mjs";

test("an unknown address is named, and a damaged link is explained", async ({ page }) => {
  await page.goto("#/nowhere");
  await expect(page.getByRole("heading", { name: "There is no such page" })).toBeVisible();
  await expect(page.getByRole("main")).toContainText("#/nowhere");
  await page.goto("#/s/AQIDBAUGBwgJ");
  await expect(page.getByRole("heading", { name: "This link cannot be opened" })).toBeVisible();
});

test("a crash offers a link to the same place", async ({ page, log, axe }) => {
  await page.goto("#/learn/grow-the-topic?act=to-six");
  await page.locator("#app[data-link]").waitFor();
  await page.evaluate(() => {
    const error = new WebAssembly.RuntimeError("unreachable");
    error.stack = "at main.wasm:wasm-function[1]";
    dispatchEvent(new ErrorEvent("error", { error }));
  });
  await expect(page.getByLabel("Link to where you were")).toHaveValue(/#\/s\/[\w-]+$/);
  await axe();
  await log.hear(/Logarium stopped/);
  await page.getByRole("button", { name: "Start again from here" }).click();
  await expect(page.locator(".readout")).toContainText("3.0 s");
});
