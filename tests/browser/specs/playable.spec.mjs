// What makes every figure playable: buttons and switches in the picture, "More", Details, and room on a large screen.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP } from "../lesson_page.mjs";
import { SHOP, chooseView, node, openPlayground, rest, tool, viewList } from "../playground_page.mjs";

test.use({ viewport: LAPTOP });

const button = (page, name) => page.locator(".picture-box").getByRole("button", { name });

test("the playground has a list of views and a closed drawer, and a change of view keeps the time", { tag: "@picture" }, async ({ page }) => {
  await openPlayground(page);
  const views = await viewList(page).locator("option").allTextContents();
  expect(views.slice(0, 5)).toEqual(["Overview", "Keys", "Transactions", "Groups", "Brokers"]);
  await expect(page.locator(".drawer.open")).toHaveCount(0);
  await rest(page);
  const clock = page.getByText(/^t = /);
  const time = await clock.textContent();
  for (const [title, view] of Object.entries({ Keys: "keys", Transactions: "transaction", Groups: "group", Brokers: "cluster" })) {
    await chooseView(page, title);
    await expect(page.locator(`[data-view=${view}] [role=treeitem]`).first()).toBeAttached();
    await expect(clock).toHaveText(time);
  }
  await viewList(page).selectOption("pipeline");
  await page.locator("[data-view=pipeline] [data-control=offer] button").click();
  await expect(node(page, "outcome")).toBeAttached();
});

test("the playground's views have their switches, and a switch can be undone", { tag: "@moves" }, async ({ page, axe }) => {
  await openPlayground(page, SHOP);
  await rest(page);
  await chooseView(page, "Groups");
  await button(page, "Cooperative").click();
  await expect(button(page, "Cooperative")).toHaveAttribute("aria-pressed", "true");
  await tool(page, "Undo").click();
  await expect(button(page, "Cooperative")).toHaveAttribute("aria-pressed", "false");
  await chooseView(page, "Keys");
  await button(page, "Sarama").click();
  await expect(button(page, "Sarama")).toHaveAttribute("aria-pressed", "true");
  await chooseView(page, "Transactions");
  await expect(button(page, /^Commit/)).toBeVisible();
  await button(page, "Details").click();
  await expect(page.locator(".picture-svg")).toContainText(/epoch/i);
  await axe();
});

test("the Keys view adds partitions now, and offers another run for fewer", { tag: "@workbench" }, async ({ page, axe }) => {
  await openPlayground(page);
  await rest(page);
  await chooseView(page, "Keys");
  await button(page, "Increase Partitions").click();
  await expect(page.locator("[data-control=partitions] output")).toHaveText("4");
  await tool(page, "Undo").click();
  await expect(page.locator("[data-control=partitions] output")).toHaveText("3");
  await button(page, "Decrease Partitions").click();
  const problems = page.locator(".play-problems");
  await expect(problems).toContainText("Kafka cannot remove partitions");
  await axe();
  await problems.getByRole("button", { name: "Compare with another run that has 2 partitions" }).click();
  await expect(page.getByRole("img", { name: /Compared with 2 partitions/ })).toBeVisible();
});

test("More finds a library by its language, by keyboard", async ({ page, axe }) => {
  await page.goto("#/");
  const more = button(page, "More client libraries");
  await more.press("Enter");
  const dialog = page.getByRole("dialog", { name: "Client libraries" });
  await expect(dialog.getByRole("textbox")).toBeFocused();
  await page.keyboard.type("python");
  await expect(dialog.getByRole("button", { name: /^kafka-python/ })).toBeVisible();
  await expect(dialog.getByRole("button", { name: /KafkaJS/ })).toHaveCount(0);
  await axe();
  await dialog.getByRole("textbox").fill("cobol");
  await expect(dialog.getByRole("status")).toContainText("No library matches");
  await dialog.getByRole("textbox").fill("kafkajs");
  await page.keyboard.press("Enter");
  await expect(button(page, /KafkaJS/)).toHaveAttribute("aria-pressed", "true");
  await expect(more).toBeFocused();
});

test("at 1920 x 1080 no label of the home page or a lesson is under 15 px", async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  const smallest = () =>
    page.locator(".picture-svg").evaluate((svg) => {
      const sizes = [...svg.querySelectorAll("tspan, text:not(:has(tspan))")].map((text) => parseFloat(getComputedStyle(text).fontSize));
      return sizes.length && (Math.min(...sizes) * svg.getBoundingClientRect().width) / svg.viewBox.baseVal.width;
    });
  for (const [address, root] of [["#/", ".showcase"], ["#/learn/zombie-fencing", ".lesson"]]) {
    await page.goto(address);
    await expect(page.locator(`${root} [role=treeitem]`).first()).toBeAttached();
    await expect.poll(smallest, address).toBeGreaterThanOrEqual(15);
  }
});
