// "Find a failure" in the playground.
import { readFileSync } from "node:fs";

import { expect, test } from "../fixtures.mjs";
import { fromScenarios, moreTools, openPlayground, openScript, rest, tool, useTool } from "../playground_page.mjs";

const panelOf = (page) => page.getByRole("region", { name: "Find a failure" });
const button = (scope, name) => scope.getByRole("button", { name, exact: true });
const SEARCHING = { timeout: 120_000 };
const ACKS_1 = "bootstrap.servers=localhost:9092\nacks=1";

async function paste(page, text) {
  await page.getByRole("dialog").getByRole("textbox").fill(text);
  await button(page.getByRole("dialog"), "Find a failure").click();
}

async function setRuns(page, runs) {
  await panelOf(page).getByText("Notes and assumptions").click();
  await panelOf(page).getByLabel("Fault schedules").selectOption(runs);
}

/** Starts a search of 100 schedules. */
async function search(page, text) {
  await openPlayground(page);
  await rest(page);
  await fromScenarios(page, /^Paste/);
  await paste(page, text);
  await setRuns(page, "100");
  return panelOf(page);
}

test("an address opens the search, which can be closed", { tag: "@failures" }, async ({ page }) => {
  await page.goto("#/play?mode=failures");
  await expect(button(panelOf(page), "Use my configs")).toBeVisible();
  await button(panelOf(page), "Close").click();
  await expect(panelOf(page)).toHaveCount(0);
  await expect(page).toHaveURL(/#\/play$/);
  await page.goto("#/play?mode=failures");
  await expect(panelOf(page)).toBeVisible();
});

test("a finding opens as the playground's own run", { tag: "@failures" }, async ({ page }) => {
  const panel = await search(page, ACKS_1);
  await tool(page, "Open in playground").click(SEARCHING);
  await expect(panel).toHaveCount(0);
  await expect(await openScript(page)).toHaveValue(/^[\d.]+m?s\b.*broker/m);
});

test("pasted configs lead to a loss that plays, and to a change that prevents it", { tag: "@failures" }, async ({ page, axe }) => {
  const panel = await search(page, ACKS_1);
  const [lost, acks] = [panel.locator("[data-kind=lost]"), panel.locator("[data-name=acks] :checked")];
  await expect(lost).toContainText(/Fix: .*100 runs.*acks=all/, SEARCHING);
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
  await expect(page.locator(".picture-svg")).toContainText("Still accepts writes");
  await axe();
  await tool(page, "Back to your run").click();
  await expect(page.locator(".fault-marks")).toHaveCount(0);
  await expect(page.locator(".readout")).toHaveText("t = 0.0 s");

  await button(lost, "Apply").click();
  await expect(acks).toHaveValue("all");
  await expect(page.locator(".readout")).not.toHaveText("t = 0.0 s");
  await expect(lost).toContainText("Not found in 100 runs", SEARCHING);
  await expect(panel.getByText("not a proof").first()).toBeVisible();
  await tool(page, "Undo").click();
  await expect(acks).toHaveValue("1");
  await button(panel, "Use my configs").click();
  await expect(button(page.getByRole("dialog"), "Find a failure")).toBeVisible();
});

test("on a phone, the finding of each paste plays in view", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 700 });
  const panel = await search(page, ACKS_1);
  const marks = page.locator(".fault-marks");
  await expect(marks).toHaveCount(1, SEARCHING);
  await expect(page.locator(".play .figure")).toBeInViewport({ ratio: 0.9 });
  await panel.locator("[data-kind=unavailable]").getByRole("button", { name: /Found/ }).click();
  await expect(panel.locator("[data-kind=unavailable]")).toContainText(/Fix: |To survive more faults|No config change was found/, SEARCHING);
  await button(panel, "Use my configs").click();
  await expect(marks).toHaveCount(0);
  await paste(page, ACKS_1);
  await expect(marks).toHaveCount(1, SEARCHING);
});

test("an unknown value of a paste is still unknown after a reload", { tag: "@failures" }, async ({ page }) => {
  const panel = await search(page, "spring.kafka.producer.acks=${ACKS}");
  await expect.poll(() => page.evaluate(() => localStorage.getItem("logarium.play"))).not.toBeNull();
  await page.reload();
  await useTool(page, "Find a failure");
  await panel.getByText(/^Your setup \(\d+ unknown\)/).click();
  await expect(panel.locator("[data-name=acks]")).toContainText(/Unknown: .*ACKS/);
  await panel.getByRole("radio", { name: "all" }).check();
  await expect(panel.locator("[data-name=acks]")).toContainText("set by you");
});

test("harm that follows a bug in Kafka is named as such", async ({ page }) => {
  const panel = await search(page, readFileSync(new URL("../../data/failures/skipped-marker.toml", import.meta.url), "utf8"));
  const row = panel.locator("[data-kind=duplicated]");
  await row.getByRole("button", { name: /Found, through a bug in Kafka/ }).click(SEARCHING);
  await expect(row).toContainText(/KAFKA-20734.*does not look for a fix, because the cause is a bug in Kafka/);
  await button(row, "Watch").click();
  // The fault hits a broker, and the pipeline view draws none.
  await expect(page.locator(".play .figure")).toHaveAttribute("data-view", "topic");
});

test("on a phone, the search loads when it is used, and the keyboard cancels and closes it", { tag: ["@failures", "@downloads"] }, async ({ page, log }) => {
  await page.setViewportSize({ width: 375, height: 700 });
  await openPlayground(page);
  await rest(page);
  expect(log.requestsFor("/failures.wasm")).toEqual([]);
  await moreTools(page).press("Enter");
  await tool(page, "Find a failure").press("Enter");
  const panel = panelOf(page);
  await expect(panel.getByRole("heading", { name: "Find a failure" })).toBeFocused();
  await expect(panel.locator(".setup-progress")).toBeInViewport();
  await setRuns(page, "10000");
  await button(panel, "Cancel").press("Enter");
  await expect(panel).toContainText(/Cancelled after [\d,]+ run/);
  await expect(button(panel, "Continue")).toBeFocused();
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
  await page.keyboard.press("Escape");
  await expect(panel).toHaveCount(0);
  await expect(moreTools(page)).toBeFocused();
});
