// A file that is dropped while the playground is loading waits for it.
import { hold } from "../downloads.mjs";
import { expect, test } from "../fixtures.mjs";

test.use({ downloads: true });

test("a scenario that is dropped early opens in the playground, and is stored", async ({ page }) => {
  const release = await hold(page, /\/tools\.wasm$/);
  await page.goto("./#/");
  await expect(page.locator(".picture-svg").first()).toBeVisible();
  await page.evaluate(async () => {
    await new Promise((resolve) => {
      addEventListener("hashchange", () => setTimeout(resolve), { once: true });
      location.hash = "#/play";
    });
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['name = "early"\n[[topic]]\nname = "parcels"\npartitions = 2\n'], "early.toml"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  });
  release();
  await expect(page.locator("article.play")).toContainText("parcels");
  await expect.poll(() => page.evaluate(() => localStorage.getItem("logarium.play"))).not.toBeNull();
});
