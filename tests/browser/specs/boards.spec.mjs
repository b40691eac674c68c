// A goal's board, played by mouse, keyboard and touch.
import { expect, test } from "../course_page.mjs";
import { LAPTOP, PHONE, openLesson, step } from "../lesson_page.mjs";

const LESSON = "sticky-moves-less?step=only-its-share";
const row = (page, name) => page.getByRole("treeitem", { name });

async function center(page, id) {
  const { x, y, width, height } = await page.locator(`.picture-svg [data-id="${id}"]`).boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

async function expectWin(page) {
  await expect(row(page, /^Sticky/)).toHaveCount(0);
  await page.getByRole("button", { name: "Check", exact: true }).click();
  await expect(step(page)).toContainText("Goal met");
  await expect(row(page, /^Sticky.*Consumer C/)).toBeAttached();
}

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: "reduce" } });

test("tiles move by mouse and by keyboard, and stay over a reload", { tag: "@group-views" }, async ({ page, axe }) => {
  await openLesson(page, LESSON);
  const [from, to] = [await center(page, "tile:orders-3"), await center(page, "consumer:C")];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 4 });
  await page.mouse.up();
  await expect(row(page, "P3, Consumer C")).toBeAttached();
  await page.reload();
  await expect(row(page, "P3, Consumer C")).toBeAttached();
  const tree = page.getByRole("tree");
  for (const key of ["ArrowDown", "ArrowDown", "Enter"]) await tree.press(key);
  await expect(row(page, "P0, Consumer A, picked up")).toBeAttached();
  for (const key of ["End", "Enter"]) await tree.press(key);
  await expect(row(page, "P0, Consumer C")).toBeAttached();
  await expectWin(page);
  await axe();
});

test.describe("on a phone", () => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  test("tiles move by two taps and by a finger's drag", { tag: "@group-views" }, async ({ page }) => {
    await openLesson(page, LESSON);
    for (const [id, result] of [["tile:orders-0", "picked up"], ["consumer:C", "P0, Consumer C"]]) {
      const { x, y } = await center(page, id);
      await page.touchscreen.tap(x, y);
      await expect(row(page, result)).toBeAttached();
    }
    const screen = await page.context().newCDPSession(page);
    const touch = (type, touchPoints) => screen.send("Input.dispatchTouchEvent", { type, touchPoints });
    await touch("touchStart", [await center(page, "tile:orders-3")]);
    await touch("touchMove", [await center(page, "consumer:C")]);
    await touch("touchEnd", []);
    await expect(row(page, "P3, Consumer C")).toBeAttached();
    await expectWin(page);
  });
});
