// reveal.js: a widget fits its slide at any scale, and shares the keyboard with the deck.
import { FIGURES, expect, expectFigure, expectPicture, test } from "./example.mjs";

const slide = (page) => page.evaluate(() => globalThis.Reveal.getIndices().h);

async function expectToFit(page, widget) {
  await expectPicture(widget);
  await expect(async () => {
    const [inner, outer] = [await widget.locator(".widget-body").boundingBox(), await page.locator(".slides").boundingBox()];
    const margins = [inner.x - outer.x, inner.y - outer.y, outer.x + outer.width - inner.x - inner.width, outer.y + outer.height - inner.y - inner.height];
    expect(Math.min(...margins)).toBeGreaterThan(-1);
    expect(inner.height / outer.height).toBeGreaterThan(0.8);
  }).toPass({ timeout: 20_000 });
}

test("reveal", async ({ example }) => {
  const deck = await example("reveal");
  await deck.npm(["install"]);
  await deck.addSite("logarium");

  for (const viewport of [{ width: 800, height: 500 }, { width: 1920, height: 1080 }]) {
    const page = await deck.open(".", "", { viewport });
    const [keys, lesson] = await page.locator("logarium-widget").all();

    await test.step(`at ${viewport.width} px the widget fits, and a click lands on the key under the pointer`, async () => {
      await expectToFit(page, keys);
      const box = await keys.locator('[data-id="key:bob"]').boundingBox();
      await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
      await expect(keys.locator("[role=treeitem][aria-selected=true]")).toHaveAttribute("data-node", "key:bob");
    });

    await test.step("Space belongs to the widget that has the focus", async () => {
      await page.keyboard.press("Space");
      await keys.getByRole("button", { name: "Java", exact: true }).press("Space");
      expect(await slide(page)).toBe(0);
    });

    await test.step("Page Down turns the slide and gives the keyboard back", async () => {
      await page.keyboard.press("PageDown");
      expect(await slide(page)).toBe(1);
      await expect(keys).not.toBeFocused();
      await expectToFit(page, lesson);
      await lesson.locator(".step-text h2").click();
      await page.keyboard.press("Space");
      await expect(lesson.getByText(/^Step 2 of/)).toBeVisible();
      expect(await slide(page)).toBe(1);
      await page.getByRole("heading", { name: "Zombie fencing", exact: true }).click();
      await page.keyboard.press("Space");
      expect(await slide(page)).toBe(2);
    });

    await test.step("a fence in a Markdown slide is a figure, and all of it is on the screen", async () => {
      await expectFigure(page, FIGURES.group);
      await expect(page.locator("logarium-widget[figure]")).toBeInViewport({ ratio: 0.99 });
    });

    await test.step("a tall figure folds to its slide, and keeps its caption and Play button", async () => {
      const tall = "topic\ntopic orders partitions=24\np send orders k1..48\ncaption Many partitions.";
      await page.locator("code.logarium").evaluate((code, text) => (code.textContent = text), tall);
      const figure = page.locator("logarium-widget[figure]");
      await expect(figure.getByText("Many partitions.")).toBeInViewport({ ratio: 0.99 });
      await expect(figure.getByRole("button", { name: "Play", exact: true })).toBeInViewport({ ratio: 0.99 });
      await expect(page.getByRole("heading", { name: "Consumer groups" })).toBeInViewport({ ratio: 0.99 });
    });
  }
});
