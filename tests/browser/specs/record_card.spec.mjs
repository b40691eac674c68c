// A record's card: opening it by mouse, keyboard and touch, its rows, and its replay.
import { expect, test, timeOf } from "../course_page.mjs";
import { card, clickItem, openPlayground, openScript, rest } from "../playground_page.mjs";

test.use({ reducedMotion: "reduce" });

const SHOP = `overview until=14s
cluster delay=2ms
topic orders partitions=3 min-isr=2
topic payments partitions=2 min-isr=2
producer mobile-app
producer checkout transactional coordinator=2
group A name=shipping topics=orders coordinator=3
group C name=billing topics=orders,payments read_committed coordinator=1
group D name=audit topics=orders coordinator=1
0.2s mobile-app send orders alice "created"
2.2s mobile-app send orders mia "created"
4.2s mobile-app send orders kai "created"
5s checkout begin; send orders alice "paid"; send payments alice "$25"
5.5s checkout commit
6.2s mobile-app send orders dave "created"
7.2s mobile-app send orders erin "created"
8.2s mobile-app send orders ivan "created"
9s D stop-polling
10.2s mobile-app send orders alice "shipped"
11s checkout begin; send orders dave "paid"; send payments dave "$18"
12.2s mobile-app send orders mia "cancelled"
12.7s checkout commit`;

const panel = (root) => root.locator(".journey");
const readout = (root) => root.locator(".readout");
const drawn = (root, id) => root.locator(`.picture-svg [data-id="${id}"]`);
/** The item of the record that checkout wrote to offset 2 of orders-1. */
const PAID = "record:1.2";

async function openShop(page, viewport = { width: 1366, height: 680 }) {
  await page.setViewportSize(viewport);
  await openPlayground(page, `#/play?figure=${encodeURIComponent(SHOP)}&v=2`);
  await page.locator(".drawer").getByRole("button", { name: "Close" }).click();
  await rest(page);
  await page.locator(".track").press("End");
  await expect(readout(page)).toHaveText("t = 14.0 s");
}

async function centerOf(locator) {
  await locator.scrollIntoViewIfNeeded();
  const box = await locator.boundingBox();
  return [box.x + box.width / 2, box.y + box.height / 2];
}

const clickOn = async (page, locator) => page.mouse.click(...(await centerOf(locator)));

test("a click opens the card beside the picture, and its rows seek", async ({ page, axe }) => {
  await openShop(page);
  await clickOn(page, drawn(page, PAID));
  await expect(panel(page)).toHaveAccessibleName("Offset 2 of orders-1");
  await expect(panel(page)).toContainText("D stopped polling");
  await expect(drawn(page, "consumer:D")).toContainText("Has not read it yet");
  const [picture, beside] = await Promise.all([page.locator(".picture-box").boundingBox(), panel(page).boundingBox()]);
  expect(beside.x).toBeGreaterThanOrEqual(picture.x + picture.width);
  await axe();

  const stored = panel(page).getByRole("button", { name: /Stored at offset 2/ });
  await stored.click();
  await expect(readout(page)).toHaveText("t = 11.111 s");
  await expect(stored).toHaveAttribute("aria-current", "step");
  await expect(panel(page).getByRole("button", { name: /Read by Consumer C/ })).toHaveClass(/hollow/);
  await expect(drawn(page, "consumer:C")).toContainText("Has not read it yet");
});

test("All fields opens the Inspector on the same record", async ({ page }) => {
  await openShop(page);
  await clickOn(page, drawn(page, PAID));
  await panel(page).getByRole("button", { name: "All fields" }).click();
  const field = (name) => page.locator(".inspector .facts > div", { has: page.getByText(name, { exact: true }) }).locator("dd");
  await expect(field("partition")).toHaveText("orders-1");
  await expect(field("offset")).toHaveText("2");
  await expect(field("value")).toHaveText("paid");
});

test("the replay visits each step, returns, and leaves the script alone", async ({ page }) => {
  await openShop(page);
  const text = await (await openScript(page)).inputValue();
  await clickOn(page, drawn(page, PAID));
  await panel(page).getByRole("button", { name: "Replay its journey" }).click();
  for (const title of ["Sent by", "Its key chose", "Stored at", "Read by Consumer A", "Committed by", "Read by Consumer C"]) {
    await page.waitForFunction((title) => document.querySelector(".journey [aria-current]")?.textContent.includes(title), title);
  }
  await expect(panel(page).getByRole("button", { name: "Replay its journey" })).toBeVisible();
  await expect(readout(page)).toHaveText("t = 14.0 s");
  await expect(page.getByLabel("Figure text")).toHaveValue(text);
});

test("closing the card during a replay returns to the present", async ({ page }) => {
  await openShop(page);
  await clickOn(page, drawn(page, PAID));
  await panel(page).getByRole("button", { name: "Replay its journey" }).click();
  await expect(readout(page)).toHaveText(/^t = 11\.1/);
  await page.keyboard.press("Escape");
  await expect(panel(page)).toHaveCount(0);
  await expect(readout(page)).toHaveText("t = 14.0 s");
});

test("the keyboard opens the card, walks to a marker and returns to the picture", async ({ page }) => {
  await openShop(page);
  const tree = page.getByRole("tree");
  await tree.focus();
  const active = () => tree.evaluate((tree) => tree.querySelector("[id]").dataset.node);
  for (let row = 0; row < 200 && (await active()) !== PAID; row += 1) await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await expect(panel(page)).toHaveAccessibleName("Offset 2 of orders-1");
  await expect(panel(page)).toBeFocused();

  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  await expect(panel(page)).toContainText("This marker committed the transaction");
  await page.keyboard.press("ArrowUp");
  await expect(panel(page)).toHaveAccessibleName("Offset 4 of orders-0");
  await expect(readout(page)).toHaveText("t = 14.0 s");

  await page.keyboard.press("Escape");
  await expect(panel(page)).toHaveCount(0);
  await expect(tree).toBeFocused();
});

test("the card, Why? and a card of actions replace each other", async ({ page }) => {
  await openShop(page);
  await clickOn(page, drawn(page, PAID));
  await expect(panel(page)).toBeVisible();
  await page.getByRole("button", { name: "Why?" }).click();
  await expect(page.locator(".why-panel")).toHaveAccessibleName(/^(Why|What)/);
  await expect(drawn(page, "path-wires")).toHaveCount(0);
  await clickOn(page, drawn(page, PAID));
  await expect(panel(page)).toHaveAccessibleName("Offset 2 of orders-1");
  await clickItem(page, "producer:mobile-app");
  await expect(card(page)).toBeVisible();
  await expect(page.locator(".why-panel")).toHaveCount(0);
});

test("the card follows the run when it plays on", async ({ page }) => {
  await openShop(page);
  await clickOn(page, drawn(page, PAID));
  await panel(page).getByRole("button", { name: /Stored at offset 2/ }).click();
  await expect(readout(page)).toHaveText("t = 11.111 s");
  await page.keyboard.press("Escape");
  await expect(panel(page)).toHaveCount(0);
  await rest(page);
  await clickOn(page, drawn(page, PAID));
  await expect(panel(page)).toContainText("Its transaction is open");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect(panel(page)).toContainText("Committed by the marker at offset 4");
});

test.describe("by touch", () => {
  test.use({ ownProfile: true, hasTouch: true });

  test("a phone's sheet leaves the record's lane in view", async ({ page, axe }) => {
    await openShop(page, { width: 375, height: 700 });
    await page.touchscreen.tap(...(await centerOf(drawn(page, PAID))));
    await expect(panel(page)).toHaveAccessibleName("Offset 2 of orders-1");
    await expect.poll(async () => {
      const [lane, sheet] = await Promise.all([drawn(page, "partition:orders-1").boundingBox(), panel(page).boundingBox()]);
      return sheet.y >= lane.y + lane.height || sheet.y + sheet.height <= lane.y;
    }).toBe(true);
    await axe();
  });

  test("a phone's sheet leads to the consumers that it has no room for", async ({ page }) => {
    await openShop(page, { width: 375, height: 700 });
    await page.touchscreen.tap(...(await centerOf(drawn(page, PAID))));
    const unread = panel(page).getByText("Not read by Consumer D");
    await expect(unread).toBeAttached();
    await expect(unread).not.toBeInViewport();
    // `tap()` and `centerOf` would first scroll to the button's place at the end of the list.
    const way = panel(page).getByText("Who has read it");
    await expect(async () => {
      const { x, y, width, height } = await way.boundingBox();
      await page.touchscreen.tap(x + width / 2, y + height / 2);
      await expect(way).toHaveCount(0, { timeout: 2000 });
    }).toPass();
    await expect(unread).toBeInViewport({ ratio: 1 });
  });
});

test("a widget has the card in its language, and a switch closes it", async ({ page, course }) => {
  const figure = "topic\ntopic orders partitions=3 | 4\nshop send orders alice,bob";
  const widget = await course(`<logarium-widget language="de" figure="${figure}"></logarium-widget>`);
  await drawn(widget, "record:0.0").waitFor();
  await clickOn(page, drawn(widget, "record:0.0"));
  await expect(panel(widget)).toContainText("Gesendet von shop");
  await expect(panel(widget).locator(".journey-buttons button")).toHaveCount(1);
  const before = await timeOf(widget);
  await panel(widget).locator("li button").first().click();
  await expect.poll(() => timeOf(widget)).toBeLessThan(before);

  await widget.getByRole("radio", { name: "4" }).press("Space");
  await expect(panel(widget)).toHaveCount(0);
});
