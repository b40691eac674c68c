// "Explain a rebalance": adding and removing logs, evidence, the simulation, and where log lines must not go.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

import { expect, test } from "../fixtures.mjs";
import { fromScenarios, openFile, script } from "../playground_page.mjs";

test.use({ reducedMotion: "reduce" });

const file = (name) => fileURLToPath(new URL(`../../../static/examples/logs/${name}.txt`, import.meta.url));
const button = (page, name) => page.getByRole("button", { name, exact: true });
const headline = (page) => page.locator(".logs-headline > h2");

test("the example leads to its evidence and a simulation, and survives a cancelled read", async ({ page, axe }) => {
  await page.goto("#/logs");
  await button(page, "Try an example").click();
  await expect(headline(page)).toContainText("invoicing-2 polled too late");
  await expect(page.locator(".logs-evidence")).toContainText("poll timeout has expired");
  await expect(page.locator(".logs-timeline")).toContainText("Logs end");
  await expect(page.getByRole("link", { name: /^Lesson: / })).toHaveAttribute("href", /^#\/learn\//);
  await axe();

  await button(page, "Recreate as a simulation").click();
  await expect(page.getByRole("dialog")).toContainText("What it assumes");
  await expect(page.locator("logarium-widget").getByRole("radio")).toHaveCount(2);
  await button(page.locator(".play-dialog-head"), "Close").click();

  await button(page, "Drop or paste logs").click();
  // A disk that never answers.
  await page.evaluate(() => void (Blob.prototype.arrayBuffer = () => new Promise(() => {})));
  await page.getByLabel("Choose files").setInputFiles(file("broker"));
  await expect(page.getByRole("progressbar", { name: "Reading" })).toBeVisible();
  await button(page, "Cancel").click();
  await expect(headline(page)).toContainText("invoicing-2 polled too late");
  await expect(button(page, "invoicing-2.log")).toBeVisible();

  await button(page, "Recreate as a simulation").click();
  await page.getByRole("link", { name: "Open in playground" }).click();
  await expect(script(page)).toHaveValue(/invoicing/);
});

test("logs lead here from the playground, and reach neither the address nor storage", async ({ page }) => {
  await page.goto("#/play");
  await fromScenarios(page, /^Paste/);
  await page.getByRole("dialog", { name: /^Paste/ }).getByRole("textbox").fill(readFileSync(file("invoicing-1"), "utf8"));
  await button(page, "Explain a rebalance").click();
  await expect(page.locator(".logs-doubt")).toContainText("Not certain");

  await button(page, "Drop or paste logs").click();
  const text = readFileSync(file("invoicing-2"), "utf8").replaceAll("has expired. ", "has expired. <i>markup</i> ");
  await page.getByLabel("Paste log lines").fill(text);
  await button(page, "Read this text").click();
  await expect(page.locator(".logs-evidence")).toContainText("<i>markup</i>");
  await button(page, "Drop or paste logs").click();
  await button(page, "Remove Pasted text (2)").click();
  await expect(page.locator(".logs-doubt")).toContainText("Not certain");

  await page.goto("#/play");
  await openFile(page, file("invoicing-2"));
  await expect(headline(page)).toContainText("polled too late");
  await expect(page).toHaveURL(/#\/logs$/);
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]))).not.toContain("invoicing");
});
