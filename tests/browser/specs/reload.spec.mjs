// A reload keeps the user's commands and pasted records, or the page warns first.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, openLesson, settled, speedUp, step } from "../lesson_page.mjs";
import { seal } from "../links.mjs";
import { card, clickItem, expectOpen, fromScenarios, node, openPlayground, openTerminal } from "../playground_page.mjs";

test.use({ viewport: LAPTOP });

const RECORDS = "key,partition\nalice,1\nbob,2";

const warnsBeforeUnload = (page) => page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
const earlierRuns = (page) => page.evaluate(() => localStorage.getItem("logarium.earlier-runs"));
const broker = (page, id) => node(page, `broker:${id}`);

async function kill(page, id) {
  await clickItem(page, `broker:${id}`);
  await card(page).getByRole("button", { name: "Kill" }).click();
  await expect(broker(page, id)).toHaveAttribute("aria-label", /down/i);
}

test("commands survive a reload of an example and of a link", { tag: "@workbench" }, async ({ page }) => {
  await openPlayground(page, "#/play?scenario=shop");
  await kill(page, 1);
  await expect(page).toHaveURL(/#\/play$/);
  expect(await warnsBeforeUnload(page)).toBe(false);
  const link = await page.evaluate(() => localStorage.getItem("logarium.play"));

  // The first address still opens the example, and the replaced run is kept.
  await page.goto("#/play?scenario=shop");
  await expect(broker(page, 1)).not.toHaveAttribute("aria-label", /down/i);
  await expect.poll(() => earlierRuns(page)).not.toBeNull();

  await page.goto(`#/s/${link}`);
  await expect(broker(page, 1)).toHaveAttribute("aria-label", /down/i);
  await kill(page, 2);
  await page.reload();
  for (const id of [1, 2]) await expect(broker(page, id)).toHaveAttribute("aria-label", /down/i);
});

test("moves toward a lesson's goal survive a reload, and typing in its terminal causes a warning", async ({ page }) => {
  const button = (name) => page.getByRole("button", { name }).first();
  await openLesson(page, "commit-in-two-phases?step=lone-abort");
  await speedUp(page);
  await button(/^Crash/).click();
  await expect(step(page)).toContainText("the coordinator does not know");
  await page.reload();
  await expect(step(page)).toContainText("the coordinator does not know");
  await speedUp(page);
  await button(/^Restart: Producer/).click();
  await settled(page);
  await expect(step(page)).toContainText("Goal met");
  expect(await warnsBeforeUnload(page)).toBe(false);

  await button("Terminal").click();
  await page.getByLabel("Command line").fill("echo hunter2");
  await page.getByLabel("Command line").press("Enter");
  await expect.poll(() => warnsBeforeUnload(page)).toBe(true);
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain("hunter2");
});

test("a stored run survives when its opening is cancelled", async ({ page }) => {
  const producer = [{ name: "busy", workload: { topic: "events", value: "x", every: "100 ms" } }];
  const link = seal(2, { scenario: { full: { name: "month", topic: [{ name: "events" }], producer } }, moment: { time: 30 * 86_400_000 } });
  await page.goto("#/nowhere");
  await page.evaluate((link) => localStorage.setItem("logarium.play", link), link);
  await page.goto("#/play");
  await page.getByRole("dialog", { name: /^Simulating/ }).getByRole("button", { name: "Cancel" }).click();
  await expectOpen(page, "A first system");
  await kill(page, 1);
  await expect.poll(() => earlierRuns(page)).toBe(link);
});

test("the playground stores a move in the past, and warns about an unused paste and the terminal's history", async ({ page }) => {
  await openPlayground(page);
  await kill(page, 1);
  await page.getByRole("slider").first().press("Home");
  await kill(page, 2);
  await expect.poll(() => warnsBeforeUnload(page)).toBe(false);

  await fromScenarios(page, /^Paste/);
  await page.getByRole("dialog").getByRole("textbox").fill("bootstrap.servers=localhost:9092\nacks=1");
  await expect.poll(() => warnsBeforeUnload(page)).toBe(true);
  await page.getByRole("button", { name: "Build this cluster" }).click();
  await expect.poll(() => warnsBeforeUnload(page)).toBe(false);

  await openTerminal(page);
  const terminal = page.getByRole("region", { name: "Terminal", exact: true });
  await terminal.getByLabel("Command line").fill("echo hunter2 $((6 * 7))");
  await terminal.getByLabel("Command line").press("Enter");
  await expect(terminal.getByRole("log")).toContainText("hunter2 42");
  await expect.poll(() => warnsBeforeUnload(page)).toBe(true);
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain("hunter2");
});

test("a pasted cluster without commands is kept when an example replaces it", async ({ page }) => {
  await openPlayground(page);
  await fromScenarios(page, /^Paste/);
  await page.getByRole("dialog").getByRole("textbox").fill("bootstrap.servers=localhost:9092\nacks=1");
  await page.getByRole("button", { name: "Build this cluster" }).click();
  await expect.poll(() => page.evaluate(() => localStorage.getItem("logarium.play"))).not.toBeNull();
  expect(await earlierRuns(page)).toBeNull();
  await page.goto("#/play?scenario=shop");
  await expect.poll(() => earlierRuns(page)).not.toBeNull();
});

test("a link with keys does not displace the user's own, and an opened file causes a warning", async ({ page }) => {
  const keys = page.getByRole("textbox", { name: /^Your keys/ });
  await page.goto("#/keys");
  await keys.fill("user-1");
  await expect.poll(() => page.evaluate(() => sessionStorage.getItem("logarium.keys"))).toBe("user-1");
  await page.goto("#/keys?v=1&clients=java&counts=12&format=comma&header=no&encoding=int32&key=1&count=none&keys=da327303NDIKLTcK");
  await expect(keys).toHaveValue(/42/);
  await page.goBack();
  await page.reload();
  await expect(keys).toHaveValue("user-1");
  expect(await warnsBeforeUnload(page)).toBe(false);

  await page.getByLabel("A file with keys").setInputFiles({ name: "keys.csv", mimeType: "text/csv", buffer: Buffer.from(RECORDS) });
  await expect.poll(() => warnsBeforeUnload(page)).toBe(true);
});

test("the key lab keeps keys, settings and records, but no text with a secret", async ({ page }) => {
  const keys = page.getByRole("textbox", { name: /^Your keys/ });
  const records = page.getByLabel("Keys with their partitions");
  await page.goto("#/keys?clients=java,sarama&counts=8");
  await keys.fill("user-1\nuser-2");
  await expect(page).toHaveURL(/#\/keys$/);
  await page.getByRole("link", { name: "Which client wrote this?" }).click();
  await records.fill(RECORDS);
  await page.getByLabel("Partition count").fill("6");
  await expect(page.getByRole("status").filter({ hasText: "too small to tell" })).toBeVisible();
  await page.reload();
  await expect(records).toHaveValue(RECORDS);
  await expect(page.getByLabel("Partition count")).toHaveValue("6");
  expect(await warnsBeforeUnload(page)).toBe(false);

  await records.fill(`$ kcat -C -X sasl.password=hunter2\n${RECORDS}`);
  await expect(page.getByText("it may contain a secret")).toBeVisible();
  expect(await warnsBeforeUnload(page)).toBe(true);
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, location.href]))).not.toMatch(/hunter2|alice/);

  await page.getByRole("main").getByRole("link", { name: "Key lab" }).click();
  await expect(keys).toHaveValue("user-1\nuser-2");
  await expect(page.locator(".keys-answer").first()).toContainText(/Java and Sarama.* 8 partitions/);
});
