// A visitor's first minute in the playground, the start from an empty cluster, and what the page says meanwhile.
import MarkdownIt from "markdown-it";

import { expect, test } from "../fixtures.mjs";
import { LAPTOP, PHONE } from "../lesson_page.mjs";
import { ORDERS, card, chooseView, clickItem, node, openPanel, openPlayground, openScript, rest, status, tool, unfoldTimeBar, useTool } from "../playground_page.mjs";
import { snippet } from "../share_dialog.mjs";
import { published } from "../snippets.mjs";

test.use({ viewport: LAPTOP, reducedMotion: "reduce" });

const WORKBENCH = { tag: "@workbench" };

const control = (page, id) => page.locator(`.play [data-control="${id}"] button`);
const box = (page, selector) => page.locator(selector).boundingBox();
const millis = async (root) => Number(await root.getByRole("slider").getAttribute("aria-valuenow"));
const outlined = (page) =>
  page.locator(".play .picture-control").evaluateAll((all) =>
    all.filter((one) => one.firstElementChild.matches("button") && getComputedStyle(one.firstElementChild).boxShadow !== "none").map((one) => one.dataset.control));

for (const viewport of [LAPTOP, PHONE]) {
  test(`at ${viewport.width} px the hints lead through the first minute`, WORKBENCH, async ({ page, axe }) => {
    await page.setViewportSize(viewport);
    await openPlayground(page);
    const steps = [
      ["group:billing/add-consumer", /Add a consumer/, "You added B to group billing."],
      ["producer:shop/begin", /Begin a transaction/, "transaction"],
      ["producer:shop/commit", /Commit it/, "You asked shop to commit."],
      ["producer:shop/library", /Switch to librdkafka/, "You switched shop from Java to librdkafka."],
      ["topic:orders/add-partition", /Add a partition/, "You asked to grow orders to 4 partitions."],
    ];
    await axe();
    for (const [id, hint, result] of steps) {
      await expect(status(page)).toContainText(hint);
      await expect.poll(() => outlined(page)).toEqual([id]);
      if (viewport === LAPTOP) await expect(page.locator(".play-hint")).toContainText(hint);
      await expect.poll(() => status(page).evaluate((line) => line.scrollHeight - line.clientHeight + line.scrollWidth - line.clientWidth)).toBeLessThan(2);
      await control(page, id).click();
      if (id.endsWith("library")) await page.getByRole("menuitem", { name: "librdkafka" }).click();
      await expect(status(page)).toContainText(result);
    }
    await expect.poll(() => outlined(page)).toEqual([]);
  });
}

test("closing a hint ends the tour", WORKBENCH, async ({ page }) => {
  await openPlayground(page);
  await page.getByRole("button", { name: "End the tour" }).click();
  await expect(page.locator(".play-hint")).toHaveCount(0);
  await expect.poll(() => outlined(page)).toEqual([]);
});

test("Present keeps the run and its buttons", WORKBENCH, async ({ page, axe }) => {
  await openPlayground(page);
  await tool(page, "Present").click();
  await expect(page.locator(".play-bar")).toBeHidden();
  await expect(page.locator(".play-hint")).toBeHidden();
  await control(page, "group:billing/add-consumer").click();
  await expect(node(page, "consumer:B")).toBeAttached();
  await axe();
  await page.keyboard.press("Escape");
  await expect(tool(page, "Present")).toBeFocused();
  await expect(node(page, "consumer:B")).toBeAttached();
});

test("the time bar has play and the track, until it is unfolded", WORKBENCH, async ({ page }) => {
  await openPlayground(page);
  const bar = page.locator(".play .time");
  await expect(bar.getByRole("button")).toHaveCount(2);
  await expect(bar.locator(".readout")).toBeHidden();
  await unfoldTimeBar(page);
  for (const part of [bar.locator(".readout"), bar.getByLabel("Speed"), bar.getByLabel("Next key moment")]) await expect(part).toBeVisible();
});

test("an empty cluster is built from its placeholders", WORKBENCH, async ({ page, axe }) => {
  await openPlayground(page);
  await useTool(page, "Examples");
  const examples = page.getByRole("dialog", { name: "Examples" });
  for (const name of [/^Start empty/, "Open the lesson's scenario"]) await expect(examples.getByRole("button", { name })).toBeInViewport({ ratio: 1 });
  await page.keyboard.press("Escape");
  await tool(page, /^Add$/).click();
  await tool(page, /^Start empty/).click();
  await expect(status(page)).toHaveText(/^Add a topic/);

  const menu = page.locator(".play-add");
  await control(page, "blank:topic/add").click();
  await menu.getByRole("button", { name: "Create" }).click();
  await expect(node(page, "topic:orders")).toBeAttached();
  await axe();
  await control(page, "blank:consumer/add").click();
  await menu.getByLabel("Isolation").selectOption("read_committed");
  await menu.getByRole("button", { name: "Create" }).click();
  await expect(control(page, "blank:consumer/add")).toHaveCount(0);
  await control(page, "blank:producer/add").click();
  const hiddenPixels = (list) => {
    const natural = list.parentElement.appendChild(list.cloneNode(true));
    natural.style.cssText = "position: absolute; width: auto; max-width: none";
    const missing = natural.offsetWidth - list.offsetWidth;
    natural.remove();
    return missing;
  };
  expect(await menu.getByLabel("Sends").evaluate(hiddenPixels)).toBeLessThanOrEqual(0);
  await menu.getByRole("button", { name: "Create" }).click();
  await expect(status(page)).toHaveText(/^You added producer web-shop\./);
  await expect(page.locator('[data-control^="blank:"]')).toHaveCount(0);
});

test("a producer's card sends a value and then a tombstone for the same key", WORKBENCH, async ({ page, axe }) => {
  await openPlayground(page, ORDERS);
  await clickItem(page, "producer:mobile-app");
  const [key, value] = ["Key", "Value"].map((name) => card(page).getByLabel(name, { exact: true }));
  await key.fill("");
  await card(page).getByRole("button", { name: "Send tombstone" }).click();
  await expect(card(page).getByRole("alert")).toContainText("Enter that key first");
  await axe();
  await key.fill("mia");
  await value.fill("cancelled");
  await value.press("Enter");
  await expect(status(page)).toContainText("You sent “cancelled” with key mia from mobile-app to orders. It is in orders-1");
  await clickItem(page, "producer:mobile-app");
  await expect(key).toHaveValue("mia");
  await card(page).getByRole("button", { name: "Send tombstone" }).click();
  await expect(await openScript(page)).toHaveValue(/mobile-app send orders mia value=cancelled\n.* mobile-app tombstone orders mia/);
});

test("a topic's card opens at its title, and a refusal covers nothing", WORKBENCH, async ({ page }) => {
  await openPlayground(page);
  await rest(page);
  await clickItem(page, "topic:orders");
  await expect(card(page)).toBeVisible();
  const title = await page.locator('.picture-svg [data-id="topic:orders"] text').first().boundingBox();
  const opened = await card(page).boundingBox();
  expect(opened.y - title.y - title.height).toBeLessThan(10);
  expect([opened.x < title.x, title.x < opened.x + opened.width]).toEqual([true, true]);
  await page.keyboard.press("Escape");
  await expect(card(page)).toBeHidden();

  await chooseView(page, "Keys");
  await page.getByRole("button", { name: "Decrease Partitions" }).click();
  await expect(page.locator(".play-problems")).toContainText("Kafka cannot remove partitions");
  const stage = await box(page, ".play-stage");
  expect((await box(page, ".play-problems")).y).toBeGreaterThanOrEqual(stage.y + stage.height);
  expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBe(0);
});

test("every view has the same time bar", WORKBENCH, async ({ page }) => {
  await openPlayground(page);
  await rest(page);
  const buttons = page.locator(".play .time > button, .play .time-steps > button");
  const count = await buttons.count();
  await chooseView(page, "Brokers");
  await page.locator("[data-view=cluster] [role=treeitem]").first().waitFor({ state: "attached" });
  await expect(buttons).toHaveCount(count);
  await useTool(page, "Play at constant speed");
  await page.locator(".time").getByRole("button", { name: "Constant speed", pressed: true }).click();
  await expect(buttons).toHaveCount(count);
});

test("the causes of the last event open in view", { tag: "@panels" }, async ({ page }) => {
  await openPlayground(page);
  await rest(page);
  await openPanel(page, "Events");
  await page.getByRole("button", { name: "Why did this happen?" }).last().click();
  await expect(page.getByRole("group", { name: "Causes" }).locator("p")).toBeInViewport({ ratio: 1 });
});

test("the previews stay near the playhead, and the HTML snippet keeps its lines in Markdown", WORKBENCH, async ({ page, host }) => {
  await openPlayground(page, ORDERS);
  await control(page, "producer:mobile-app/send").click();
  await rest(page);
  const now = await millis(page.locator(".play-time"));
  await useTool(page, "Preview");
  const preview = page.locator(".maker-preview");
  await expect.poll(() => millis(preview)).toBeGreaterThanOrEqual(now);
  expect(await millis(preview)).toBeLessThan(now + 12_000);
  await useTool(page, "Edit by clicking");

  const html = published(await snippet(page), page);
  expect(html).toMatch(/figure="overview.*\ntopic orders/);
  const [view, language] = await Promise.all([".share-view select", ".share-preview-head > .field select"].map((list) => box(page, list)));
  expect([view.y, view.height]).toEqual([language.y, language.height]);
  await page.goto(host(new MarkdownIt({ html: true }).render(html)));
  await expect(page.locator("logarium-widget .picture-svg")).toContainText("mobile-app");
});
