// Adding, configuring, renaming and removing things, starting from an empty cluster.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP } from "../lesson_page.mjs";
import { card, clickItem, fromScenarios, node, openPlayground, tool } from "../playground_page.mjs";

test.use({ viewport: LAPTOP });

test("a producer is added, configured, renamed and removed", { tag: "@workbench" }, async ({ page, axe }) => {
  const [menu, enter] = [page.locator(".play-add"), (text) => page.keyboard.type(`${text}\n`)];
  const pressOn = (focused, key) => expect(focused).toBeFocused().then(() => page.keyboard.press(key));
  await openPlayground(page);
  await fromScenarios(page, /empty/i);
  await page.getByRole("button", { name: "+ Topic" }).click();
  await expect(menu.getByLabel("Name")).toBeFocused();
  await enter("two words");
  await expect(menu.getByRole("alert")).toContainText("A name must start with a letter");
  await axe();
  await page.keyboard.press("Escape");
  await pressOn(tool(page, /^Add$/), "Enter");
  await pressOn(tool(page, /^Topic/), "Enter");
  await expect(menu.getByLabel("Name")).toBeFocused();
  await expect(menu.getByLabel("Name")).toHaveValue("two words");
  await enter("sales");
  await expect(node(page, "topic:sales")).toBeAttached();
  await pressOn(tool(page, /^Add$/), "Enter");
  await pressOn(tool(page, /^Topic/), "ArrowDown");
  await pressOn(tool(page, /^Producer/), "Enter");
  await pressOn(menu.getByLabel("Name"), "Enter");
  await expect(node(page, "producer:web-shop")).toBeAttached();

  await clickItem(page, "producer:web-shop");
  const rate = card(page).getByLabel("Rate");
  await rate.selectText();
  await enter("fast");
  await expect(card(page).getByRole("alert")).toContainText("not a rate");
  await rate.selectText();
  await enter("30 per minute");
  await expect(rate).toHaveValue("every 2 s");
  await card(page).getByRole("button", { name: "Rename" }).click();
  await expect(card(page).getByLabel("Name", { exact: true })).toBeFocused();
  await enter("till");
  await expect(card(page)).toHaveAccessibleName("till");
  await card(page).getByRole("button", { name: "Remove" }).click();
  await expect(node(page, "producer:till")).toHaveCount(0);
});

test("the transaction coordinator opens the card of its broker", { tag: "@workbench" }, async ({ page }) => {
  await openPlayground(page, "#/play?scenario=shop&view=transaction");
  await page.getByRole("button", { name: "Details" }).click();
  await clickItem(page, "coordinator");
  await expect(card(page)).toHaveAccessibleName(/^Broker \d/);
  await expect(card(page).getByRole("button", { name: "Kill" })).toBeInViewport();
});
