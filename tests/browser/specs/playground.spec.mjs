// The playground as a whole: opening, sharing, files, comparing and long work.
import { readFile } from "node:fs/promises";

import { expect, test } from "../fixtures.mjs";
import { LAPTOP } from "../lesson_page.mjs";
import { seal } from "../links.mjs";
import { SHOP, card, chooseView, clickItem, expectOpen, fromScenarios, node, openFile, openPanel, openPlayground, openScript, rest, tool, moreTools, useTool, viewList } from "../playground_page.mjs";
import { copyLink } from "../share_dialog.mjs";

test.use({ viewport: LAPTOP });

async function kill(page, broker) {
  await clickItem(page, `broker:${broker}`);
  await card(page).getByRole("button", { name: "Kill" }).click();
  await expect(node(page, `broker:${broker}`)).toHaveAttribute("aria-label", /down/i);
}

test("the playground opens running, comes back as it was left, and shares it @smoke", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openPlayground(page);
  await expect(page.getByRole("button", { name: "Pause" })).toBeVisible();
  await kill(page, 2);
  await page.reload();
  await expect(node(page, "broker:2")).toHaveAttribute("aria-label", /down/i);
  const link = await copyLink(page);
  await fromScenarios(page, /^One hot key/);
  await expectOpen(page, "One hot key");
  await page.goto(link);
  await expect(node(page, "broker:2")).toHaveAttribute("aria-label", /down/i);
  await page.goto("#/play?link=AAAA");
  await expect(page.getByRole("heading", { name: "This cannot be opened" })).toBeVisible();
});

test("a lesson opens in the playground in its own view", async ({ page }) => {
  await page.goto("#/learn/one-key-two-libraries");
  await page.getByRole("button", { name: "More settings" }).click();
  await page.getByRole("link", { name: "Open in playground" }).click();
  await expect(viewList(page)).toHaveValue("keys");
  await expect(node(page, "producer:orders-service")).toBeAttached();
});

test("a link is cut with two clicks, and the cluster view has cards and an inspector", { tag: ["@broker-views", "@panels"] }, async ({ page, axe }) => {
  await openPlayground(page, SHOP);
  await rest(page);
  // At the start, no record travels on the wire and takes the click.
  await page.getByRole("slider").press("Home");
  await expect(page.locator('.play svg [data-id^="record:"]')).toHaveCount(0);
  await rest(page);
  const id = "link::web-shop";
  const { x, y } = await page.locator(`.play svg [data-id="${id}"] :is(path, polyline)`).first().evaluate((wire) => {
    const middle = wire.getPointAtLength(wire.getTotalLength() * 0.6).matrixTransform(wire.getScreenCTM());
    return { x: middle.x, y: middle.y };
  });
  await page.mouse.click(x, y);
  await card(page).getByRole("button", { name: "Cut" }).click();
  await expect(node(page, id)).toHaveAttribute("aria-label", /cut$/);

  await page.getByRole("button", { name: "Pause" }).click();
  await chooseView(page, "Brokers");
  await page.locator("[data-view=cluster] [data-id='partition:orders-0'] text").first().click();
  await card(page).getByRole("button", { name: "Inspect" }).click();
  const inspector = page.getByRole("region", { name: "Inspector" });
  await expect(inspector.getByRole("region", { name: "The log of each replica" })).toBeAttached();
  await axe();
  await inspector.getByRole("button", { name: "Show its files" }).click();
  await expect(page.locator(".figure[data-view=storage] .picture-svg")).toContainText("orders-0");
});

test("two runs are compared, and later moves survive an edit of the initial state", { tag: ["@engine", "@workbench"] }, async ({ page, axe }) => {
  await openPlayground(page, SHOP);
  await kill(page, 1);
  await page.getByRole("button", { name: "Pause" }).click();
  await page.getByRole("slider").press("Home");
  await expect(node(page, "broker:1")).not.toHaveAttribute("aria-label", /down/i);
  await kill(page, 3);

  const text = await openScript(page);
  await text.fill((await text.inputValue()).replaceAll("mobile-app", "kiosk"));
  await expect(node(page, "producer:kiosk")).toBeAttached();
  await expect(text).toHaveValue(/broker-3 .*broker-1 /s);

  await page.getByRole("button", { name: "Close the drawer" }).click();
  await useTool(page, "Compare");
  await page.getByLabel("Partitions of orders").selectOption({ label: "3" });
  await axe();
  await page.keyboard.press("Escape");
  await expect(moreTools(page)).toBeFocused();
  await expect(node(page, "topic:orders")).toHaveAttribute("aria-label", /4 partitions/);
  await expect(node(page, "run-1/topic:orders")).toHaveAttribute("aria-label", /3 partitions/);
});

test("the Kafka version is switched, shared and compared", { tag: "@workbench" }, async ({ page, context, axe }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openPlayground(page);
  await rest(page);
  const version = page.locator(".play-bar").getByLabel("Kafka version");
  await moreTools(page).click();
  await expect(version).toHaveValue("4.3");
  await axe();
  await version.selectOption("3.9");
  await expect(page.locator(".play-version")).toHaveText("Kafka 3.9");
  await expect(tool(page, "Undo")).toHaveAttribute("aria-disabled", "false");
  const link = await copyLink(page);
  await tool(page, "Undo").click();
  await expect(version).toHaveValue("4.3");
  await page.goto(link);
  await expect(version).toHaveValue("3.9");

  await useTool(page, "Compare");
  await page.getByRole("dialog").getByLabel("Kafka version").selectOption({ label: "Kafka 4.3" });
  await page.keyboard.press("Escape");
  await expect(node(page, "run:0")).toHaveAttribute("aria-label", /Kafka 3\.9/);
  await expect(node(page, "run:1")).toHaveAttribute("aria-label", /Kafka 4\.3/);
});

test("the version, Compare and the script warn that they start another run", { tag: "@workbench" }, async ({ page }) => {
  await openPlayground(page);
  await rest(page);
  await moreTools(page).click();
  await expect(page.getByText("Another version starts a new run.")).toBeVisible();
  await page.keyboard.press("Escape");
  await useTool(page, "Compare");
  await expect(page.getByRole("dialog")).toContainText("This starts a second run from the beginning");
  await page.keyboard.press("Escape");
  await useTool(page, "Script");
  await expect(page.getByText("Editing an earlier line starts a new run.")).toBeVisible();
});

test("a scenario file is opened, and a broken one is shown with its line and repaired", { tag: "@workbench" }, async ({ page, axe }) => {
  await openPlayground(page);
  const scenario = await readFile(new URL("../../../static/scenarios/grow-the-topic.toml", import.meta.url), "utf8");
  const file = (text) => ({ name: "mine.toml", mimeType: "text/plain", buffer: Buffer.from(text) });
  await openFile(page, file(scenario.replaceAll("orders-service", "my-service")));
  await expect(node(page, "producer:my-service")).toBeAttached();

  await openFile(page, file(scenario.replace("[[producer]]", '[[producer]]\ncleint = "java"')));
  await expect(page.locator(".script").getByRole("alert")).toContainText('Did you mean "client"?');
  await axe();
  await page.getByRole("button", { name: "Close the drawer" }).click();
  await useTool(page, "Script");
  await page.getByRole("button", { name: /^Go to line/ }).click();
  const base = page.getByLabel("Base scenario");
  expect(await base.evaluate((area) => area.value.slice(area.selectionStart, area.selectionEnd))).toMatch(/cleint/);
  await page.keyboard.press("Delete");
  await page.getByRole("button", { name: "Apply" }).click();
  await expect(node(page, "producer:orders-service")).toBeAttached();
});

test("a link to day 30 shows its progress and can be cancelled", { tag: "@workbench" }, async ({ page, axe }) => {
  const producer = [{ name: "busy", workload: { topic: "events", value: "x", every: "100 ms" } }];
  const scenario = { full: { name: "month", topic: [{ name: "events" }], producer } };
  await page.goto(`#/s/${seal(2, { scenario, moment: { time: 30 * 86_400_000 } })}`);
  const dialog = page.getByRole("dialog", { name: "Simulating 30.0 d" });
  await expect(dialog.getByRole("progressbar")).toBeVisible();
  await axe();
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await expectOpen(page, "A first system");
});

test("a link past the memory limit opens at the limit, says so, and can go back", { tag: "@engine" }, async ({ stage }) => {
  // The memory is freed with the profile's process.
  const { page } = await stage.blank({ ownProfile: true });
  // Each record has a large key of its own, so a few simulated seconds fill the memory.
  const workload = { topic: "events", key_pattern: { prefix: "k".repeat(4_000), first: 1, count: 900_000 }, every: "10 ms", burst: 50 };
  const scenario = { full: { name: "heavy", topic: [{ name: "events" }], producer: [{ name: "busy", workload }] } };
  await page.goto(`#/s/${seal(2, { scenario, view: "topic", moment: { time: 3_600_000 } })}`);
  const problem = page.getByText(/reached the memory limit of 768 MiB/);
  await expect(problem).toBeVisible({ timeout: 120_000 });
  await expectOpen(page, "heavy");
  await page.getByRole("slider").first().press("Home");
  await expect(problem).toBeHidden();
});

test("the inspector shows the bytes of a key that is selected in the topic view", { tag: ["@client-views", "@panels"] }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("#/play?scenario=key-to-partition&view=topic");
  await page.locator(".picture-svg text").first().waitFor();
  await page.getByRole("slider").press("End");
  await openPanel(page, "Inspector");
  await page.locator('[data-id^="record:"][data-names~="key:cust-6"]').first().click();
  await expect(page.getByRole("region", { name: "Inspector" })).toContainText("63 75 73 74 2d 36");
});
