// The time bar's labels, and the break before a distant deadline.
import { expect, test } from "../course_page.mjs";
import { openPlayground } from "../playground_page.mjs";

test.use({ reducedMotion: "reduce" });

const STUCK = `overview until=330s
topic orders partitions=3
producer checkout transactional
group A name=shipping topics=orders protocol=consumer
5s checkout begin; send orders alice
5.5s checkout commit
16s A stop-polling
20s B join shipping`;

const openStuck = (page) => openPlayground(page, `#/play?figure=${encodeURIComponent(STUCK)}&v=2`);

// Returns the labels and dots that overlap their neighbor or leave the bar.
function misplaced(root) {
  return root.locator(".time").evaluate((bar) => {
    const outer = bar.getBoundingClientRect();
    return ["text", "circle"].flatMap((tag) => {
      let taken = outer.left;
      return [...bar.querySelectorAll(`.track-dots ${tag}`)].flatMap((node) => {
        const { left, right, top, width } = node.getBoundingClientRect();
        if (width === 0) return [];
        const fits = left >= taken && right <= outer.right && top >= outer.top;
        taken = right;
        return fits ? [] : [node.textContent];
      });
    });
  });
}

test.describe("time bar", () => {
  test("key moments are labelled, and a distant deadline comes after a break", async ({ page, axe }) => {
    await page.setViewportSize({ width: 1366, height: 680 });
    await openStuck(page);
    const label = (text) => page.locator(".track-dots text").getByText(text, { exact: true });
    await label("B joins").click();
    await expect(page.locator(".readout")).toHaveText(/^t = 20\.0/);

    const order = [label("Commit"), label("A stops polling"), page.locator(".track-break"), label("A times out")];
    const lefts = await Promise.all(order.map((part) => part.evaluate((node) => node.getBoundingClientRect().left)));
    expect(lefts).toEqual(lefts.toSorted((one, other) => one - other));
    const track = await page.locator(".track").boundingBox();
    expect(lefts[2] - track.x).toBeGreaterThan(track.width / 2);
    await expect(page.locator(".track-dots g", { hasText: "A times out" }).locator("circle")).toHaveClass(/ahead/);
    expect(await misplaced(page)).toEqual([]);
    await axe();

    await page.setViewportSize({ width: 375, height: 700 });
    await expect.poll(() => misplaced(page)).toEqual([]);
  });

  test("a widget's labels fit at any width", async ({ course }) => {
    const widget = await course('<logarium-widget scenario="zombie-fencing"></logarium-widget>');
    await widget.locator(".track").press("End");
    for (const width of [640, 480, 360]) {
      await widget.evaluate((element, pixels) => element.style.setProperty("width", `${pixels}px`), width);
      await expect(widget.locator(".track-dots text").first()).toBeVisible();
      await expect.poll(() => misplaced(widget)).toEqual([]);
    }
  });
});
