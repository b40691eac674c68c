// The playground's first screen: its controls, cards, dock and keyboard path, and the widget with the overview.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, PHONE } from "../lesson_page.mjs";
import { ORDERS, SCRIPTED, card, clickItem, enterItem, moreTools, node, openPlayground, openTerminal, rest, status, tool, useTool } from "../playground_page.mjs";
import { copyLink } from "../share_dialog.mjs";

test.use({ viewport: LAPTOP });

/** The site's header has 10, the toolbar 6, the picture 13 and the time bar 3. */
const CONTROLS_MAX = 32;
const KEY_PRESSES_MAX = 15;
const WORKBENCH = { tag: "@workbench" };

const control = (page, id) => page.locator(`[data-control="${id}"] button`);
const box = (page, selector) => page.locator(selector).boundingBox();
const overflow = (page) => page.evaluate(() => document.documentElement.scrollHeight - innerHeight + document.documentElement.scrollWidth - innerWidth);

test("an example opens on a running overview with few controls", WORKBENCH, async ({ page, axe }) => {
  await openPlayground(page, SCRIPTED);
  await expect(page.locator(".play .figure")).toHaveAttribute("data-view", "overview");
  await expect(node(page, "consumer:B")).toHaveAttribute("aria-label", /of group/, { timeout: 60_000 });
  await rest(page);
  const names = await page.locator("a, button, select, input, summary, [role=slider]").evaluateAll((all) =>
    all.filter((one) => one.checkVisibility() && one.getBoundingClientRect().right > 0).map((one) => one.ariaLabel ?? one.textContent));
  expect(names.length, names.join(", ")).toBeLessThanOrEqual(CONTROLS_MAX);
  expect(await overflow(page)).toBe(0);
  await axe();
});

test("the library is switched with few key presses from the top of the page", WORKBENCH, async ({ page }) => {
  await openPlayground(page);
  const library = control(page, "producer:shop/library");
  await expect(library).toHaveText("Java");
  let presses = 0;
  const press = async (key) => {
    expect((presses += 1)).toBeLessThanOrEqual(KEY_PRESSES_MAX);
    await page.keyboard.press(key);
  };
  for (const target of [page.getByText("Skip to the content"), page.getByText("Skip to the picture"), library]) {
    while (!(await target.evaluate((own) => own === document.activeElement))) await press("Tab");
    await press("Enter");
  }
  await expect(page.getByRole("menuitem", { name: "Java" })).toBeFocused();
  await press("ArrowDown");
  await press("Enter");
  await expect(library).toHaveText("librdkafka");
  await expect(library).toBeFocused();
});

for (const viewport of [LAPTOP, PHONE]) {
  test(`at ${viewport.width} px a card stays below the headline, and leads to another view`, WORKBENCH, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPlayground(page, ORDERS);
    await rest(page);
    const headline = await box(page, '.picture-svg [data-id="outcome"]');
    for (const id of ["producer:checkout", "topic:orders", "topic:payments"]) {
      await enterItem(page, id);
      await expect(card(page)).toBeInViewport({ ratio: 1 });
      expect((await card(page).boundingBox()).y, id).toBeGreaterThanOrEqual(headline.y + headline.height);
      await page.keyboard.press("Escape");
      await expect(page.getByRole("tree")).toBeFocused();
    }
    await clickItem(page, "partition:payments-1");
    await card(page).getByRole("button", { name: "Segments" }).click();
    await expect(page.locator("[data-view=storage] .picture-svg")).toHaveAttribute("aria-label", /payments-1/);
  });
}

test("a producer's card sends to another topic", WORKBENCH, async ({ page }) => {
  await openPlayground(page, ORDERS);
  await clickItem(page, "producer:mobile-app");
  await expect(card(page).getByLabel("Send to")).toHaveValue("orders");
  await card(page).getByLabel("Send to").selectOption("payments");
  await card(page).getByLabel("Key", { exact: true }).press("Enter");
  await expect(status(page)).toContainText("payments");
});

test("Add accepts its defaults with Enter, and Share copies a link", WORKBENCH, async ({ page, context, axe }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openPlayground(page);
  await rest(page);
  await tool(page, /^Add$/).click();
  await axe();
  await tool(page, /^Producer/).click();
  const name = page.locator(".play-add").getByLabel("Name");
  await expect(name).toBeFocused();
  const added = await name.inputValue();
  await page.keyboard.press("Enter");
  await expect(node(page, `producer:${added}`)).toBeAttached();
  expect(await copyLink(page)).toContain("#/s/");
});

test("the terminal docks beside the picture", WORKBENCH, async ({ page }) => {
  await openPlayground(page);
  await rest(page);
  const before = await box(page, ".play-stage");
  await openTerminal(page);
  await expect(page.getByLabel("Command line")).toBeFocused();
  const stage = await box(page, ".play-stage");
  expect(await box(page, ".drawer")).toMatchObject({ x: expect.closeTo(stage.x + stage.width), y: before.y, height: before.height });
  await page.getByRole("button", { name: "Close the drawer" }).click();
  await expect(moreTools(page)).toBeFocused();
});

test("a large window magnifies the picture and the time bar, and a card still opens beside its item", WORKBENCH, async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await openPlayground(page, ORDERS);
  await rest(page);
  const [stage, picture] = [await box(page, ".play-stage"), await box(page, ".picture-svg")];
  const factor = picture.width / (await page.locator(".picture-svg").evaluate((svg) => svg.viewBox.baseVal.width));
  expect(factor).toBeGreaterThan(1.24);
  expect(Math.max(stage.width - picture.width, stage.height - picture.height)).toBeLessThan(2);
  expect(await box(page, ".time")).toMatchObject({ width: expect.closeTo(stage.width, 0), height: 62.5 });

  const item = await box(page, '.picture-svg [data-id="broker:3"]');
  await page.mouse.click(item.x + item.width / 2, item.y + 4);
  await expect(page.getByRole("dialog", { name: "Broker 3" })).toBeVisible();
  const card = await box(page, ".action-card");
  const gap = (start, length) => Math.max(item[start] - card[start] - card[length], card[start] - item[start] - item[length]);
  expect(Math.abs(Math.max(gap("x", "width"), gap("y", "height")) - 6)).toBeLessThan(3);
});

test("a phone has one row of tools, and reaches the rest through its menus", WORKBENCH, async ({ page, axe }) => {
  await page.setViewportSize(PHONE);
  await openPlayground(page);
  await rest(page);
  expect((await box(page, ".play-stage")).y).toBeLessThan(56);
  await axe();
  await useTool(page, "Keyboard shortcuts");
  await page.getByRole("dialog", { name: "Keyboard shortcuts" }).press("Escape");
  await openTerminal(page);
  await tool(page, "Site navigation").click();
  await expect(page.getByRole("link", { name: "Practice" })).toBeVisible();
  expect(await overflow(page)).toBe(0);
});

test("the key lab arrives with the navigation in view", async ({ page }) => {
  await openPlayground(page);
  await page.getByRole("button", { name: "Tools", exact: true }).click();
  await page.getByRole("link", { name: "Key lab" }).click();
  await page.getByRole("textbox", { name: /^Your keys/ }).waitFor();
  await expect(page.locator("main")).toBeFocused();
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

test("a widget with only the overview runs an example, and has menus in place of cards", async ({ page, host, baseURL }) => {
  await page.goto(host(`<!doctype html><html lang="en"><title>Course</title>
    <script type="module" src="${baseURL}logarium.js"></script><logarium-widget view="overview"></logarium-widget>`));
  await expect(page.getByRole("button", { name: "Pause" })).toBeVisible();
  const library = control(page, "producer:mobile-app/library");
  await library.click();
  await page.getByRole("menuitem", { name: "librdkafka" }).click();
  await expect(library).toHaveText("librdkafka");
  await library.press("Enter");
  await expect(page.getByRole("menuitem", { name: "Java" })).toBeFocused();
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog", { name: "Client libraries" }).getByRole("textbox")).toBeFocused();
  await page.keyboard.type("kafkajs");
  await page.keyboard.press("Enter");
  await expect(library).toHaveText("KafkaJS");
  await expect(library).toBeFocused();
  await enterItem(page, "broker:1");
  await page.getByRole("menuitem", { name: "Kill" }).click();
  await expect(node(page, "broker:1")).toHaveAttribute("aria-label", /Down/);
});
