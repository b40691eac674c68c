// "Find a failure" in the playground.
import { expect, test } from "../fixtures.mjs";
import { fromScenarios, openPlayground, rest, tool } from "../playground_page.mjs";

const panelOf = (page) => page.getByRole("region", { name: "Find a failure" });
const button = (scope, name) => scope.getByRole("button", { name, exact: true });
const SEARCHING = { timeout: 120_000 };

test("pasted configs lead to a loss that plays, and to a change that prevents it", async ({ page, axe }) => {
  await openPlayground(page);
  await rest(page);
  await fromScenarios(page, /^Paste/);
  await page.getByRole("dialog").getByRole("textbox").fill("bootstrap.servers=localhost:9092\nacks=1");
  await button(page.getByRole("dialog"), "Find a failure").click();
  const panel = panelOf(page);
  const [lost, configs] = [panel.locator("[data-kind=lost]"), panel.locator(".finder-configs")];
  await panel.getByLabel("Fault schedules").selectOption("100");
  await expect(lost).toContainText(/With acks=all.*not found in 100 runs/, SEARCHING);
  await expect(panel).toContainText(/not a proof.*Assumptions/);

  // After a paste, the worst finding plays by itself.
  await expect(page.locator(".fault-marks")).toContainText("Leader cut off");
  await tool(page, "Back to your run").click();
  await expect(page.locator(".fault-marks")).toHaveCount(0);

  await button(lost, "Watch").click();
  await expect(page.locator(".fault-marks text").first()).toContainText("1");
  await expect(page.locator(".play .figure")).toHaveAttribute("data-view", "replication");
  await page.getByLabel("Speed").selectOption("10×");
  await expect(page.locator(".time-play")).toHaveAccessibleName("Play", SEARCHING);
  await expect(page.locator(".picture-svg")).toContainText("lost");
  await expect(page.locator(".picture-svg")).toContainText("Stale leader");
  await axe();
  await tool(page, "Back to your run").click();
  await expect(page.locator(".fault-marks")).toHaveCount(0);
  await expect(page.locator(".readout")).toHaveText("t = 0.0 s");

  await button(lost, "Apply").click();
  await expect(configs).toContainText("acks=all");
  await expect(page.locator(".readout")).not.toHaveText("t = 0.0 s");
  await expect(lost).toContainText("Not found in 100 runs", SEARCHING);
  await expect(panel.locator(".finder-progress").getByText("not a proof")).toBeInViewport(SEARCHING);
  await tool(page, "Undo").click();
  await expect(configs).toContainText("acks=1");
  await button(panel, "Use my configs").click();
  await expect(button(page.getByRole("dialog"), "Find a failure")).toBeVisible();
});

test("on a phone, the search loads when it is used, and the keyboard cancels and closes it", async ({ page, log }) => {
  await page.setViewportSize({ width: 375, height: 700 });
  await openPlayground(page);
  await rest(page);
  expect(log.requestsFor("/failures.wasm")).toEqual([]);
  await tool(page, "Find a failure").press("Enter");
  const panel = panelOf(page);
  await expect(panel.getByRole("heading", { name: "Find a failure" })).toBeFocused();
  await expect(panel.locator(".finder-progress")).toBeInViewport();
  await panel.getByLabel("Fault schedules").selectOption("10000");
  await button(panel, "Cancel").press("Enter");
  await expect(panel).toContainText(/Cancelled after [\d,]+ fault schedule/);
  await expect(button(panel, "Continue")).toBeFocused();
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
  await page.keyboard.press("Escape");
  await expect(panel).toHaveCount(0);
  await expect(tool(page, "Find a failure")).toBeFocused();
});
