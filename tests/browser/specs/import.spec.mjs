// "Open a file" in the playground takes client configs and files that are not UTF-8.
import { fileURLToPath } from "node:url";

import { expect, test } from "../fixtures.mjs";
import { openFile, openScript } from "../playground_page.mjs";

// Otherwise the playground plays behind the dialogs.
test.use({ reducedMotion: "reduce" });

/** @param {string} name */
const file = (name) => fileURLToPath(new URL(`../../data/imports/${name}`, import.meta.url));

/** What figure text cannot express is in the script's base. */
const expectInScript = (page, pattern) => expect(async () => {
  const base = page.getByRole("radio", { name: /^Base/ });
  if (await base.count()) await base.check();
  expect(await page.locator(".script textarea").inputValue()).toMatch(pattern);
}).toPass();

test("a config file is previewed before it is built, and a scenario file simply opens", async ({ page }) => {
  await page.goto("#/play");
  await openFile(page, file("spring-application.yml"));
  const dialog = page.getByRole("dialog", { name: /^Paste/ });
  await expect(dialog.getByRole("status")).toContainText("A Spring Boot config: 1 producer, 1 consumer, 1 topic");
  await expect(dialog.getByRole("row", { name: /^2 server\.port/ })).toBeVisible();
  await dialog.getByRole("button", { name: "Build this cluster" }).click();
  await openScript(page);
  await expectInScript(page, /transactional.id"? ?= ?"?shop-0/);

  const scenario = 'name = "Zürich"\n[[topic]]\nname = "towns"';
  await openFile(page, { name: "old.toml", mimeType: "text/plain", buffer: Buffer.from(scenario, "latin1") });
  await expect(page.getByText("old.toml: Line 1 is not valid UTF-8.")).toBeVisible();
  await expectInScript(page, /shop-0/);
  await openFile(page, { name: "marked.toml", mimeType: "text/plain", buffer: Buffer.from(`\ufeff${scenario}`, "utf16le") });
  await expectInScript(page, /towns/);
});

test("files that are opened together or added later combine into one setup", async ({ page }) => {
  await page.goto("#/play");
  await openFile(page, [file("terraform-topics.tf"), file("strimzi-node-pools.yaml")]);
  const dialog = page.getByRole("dialog", { name: /^Paste/ });
  await expect(dialog.getByRole("status")).toContainText("3 topics, 11 partitions, 3 broker configs, brokers 3, 10, 11, 12");
  await dialog.getByLabel("Add files").setInputFiles({ name: "app.jar", mimeType: "application/zip", buffer: Buffer.from([80, 75, 3, 4, 0, 0]) });
  await expect(dialog.getByRole("alert")).toContainText("app.jar");
  await dialog.getByLabel("Add files").setInputFiles(file("quarkus-application.properties"));
  await expect(dialog.getByRole("status")).toContainText("1 producer, 2 consumers, 3 topics");
  await expect(dialog.getByRole("row", { name: /^9 failure-strategy.* quarkus-application\.properties$/ })).toBeVisible();
  await dialog.getByRole("button", { name: "Build this cluster" }).click();
  await expect(page.locator(".play-stage")).toContainText("scans-2");
});
