// The playground's script: a click writes a line, typing changes the picture, and the text always comes back.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP } from "../lesson_page.mjs";
import { unpack } from "../links.mjs";
import { card, clickItem, fromScenarios, node, openFile, openPlayground, openScript, rest, script, tool } from "../playground_page.mjs";

test.use({ viewport: LAPTOP, reducedMotion: "reduce" });

const WORKBENCH = { tag: "@workbench" };
const TEXT = "overview\n# mine\ntopic fares partitions=2";

const openText = (page, text) => openPlayground(page, `#/play?figure=${encodeURIComponent(text)}&v=2`);
const stored = (page) => page.evaluate(() => localStorage.getItem("logarium.play"));

async function typeAtEnd(page, text) {
  await script(page).press("Control+End");
  await page.keyboard.type(text);
}

async function kill(page, broker) {
  await clickItem(page, `broker:${broker}`);
  await card(page).getByRole("button", { name: "Kill" }).click();
  await rest(page);
}

test("clicks and typing write one script, and share one undo history", WORKBENCH, async ({ page, axe }) => {
  const first = `${TEXT}${"\n# filler".repeat(40)}\ntopic last\n10min fares grow 3`;
  await openText(page, first);
  await page.getByRole("slider").press("Home");
  await kill(page, 2);
  await expect(page.locator(".script .written")).toContainText(/broker-2.*Now, /);
  await expect(page.locator(".script .written")).toBeInViewport();
  await expect(page.locator(".script .later")).toHaveText("10min fares grow 3");
  await axe();
  const clicked = await script(page).inputValue();
  await script(page).fill(clicked.replace("# mine", "topic tips"));
  await expect(node(page, "topic:tips")).toBeAttached();
  for (const [key, text] of [["Control+z", clicked], ["Control+z", first], ["Control+Shift+z", clicked]]) {
    await page.keyboard.press(key);
    await expect(script(page)).toHaveValue(text);
  }
  await expect(node(page, "topic:tips")).toHaveCount(0);
  await expect(script(page)).toBeFocused();
});

test("an error keeps the last run, and a reload or a link brings back the text without its secret", WORKBENCH, async ({ page }) => {
  const added = "\nproducer p ssl.key.password=hunter2\ntopic tips partitons=3";
  await openText(page, TEXT);
  await script(page).fill(TEXT + added);
  await expect(page.locator(".script-lines [data-problem=error]")).toContainText("partitons");
  await expect(node(page, "topic:fares")).toBeAttached();
  await typeAtEnd(page, "0");
  await page.reload();
  const kept = `${TEXT}${added.replace("hunter2", "***")}0`;
  await expect(script(page)).toHaveValue(kept);
  await expect(node(page, "topic:fares")).toBeAttached();
  const link = await stored(page);
  expect(unpack(link)).not.toContain("hunter2");
  await fromScenarios(page, /^One hot key/);
  await page.goto(`#/s/${link}`);
  await expect(script(page)).toHaveValue(kept);
});

test("valid text that is reloaded right after a key is run", WORKBENCH, async ({ page }) => {
  await openText(page, TEXT);
  await script(page).fill(`${TEXT}\ntopic tips`);
  await page.reload();
  await expect(node(page, "topic:tips")).toBeAttached();
});

test("typing goes on while a long run is compiled", WORKBENCH, async ({ page }) => {
  const heavy = `${TEXT}\np send fares a,b rate=1000/s\n25min p crash\n#`;
  await openText(page, TEXT);
  await script(page).fill(heavy);
  // Each pause is long enough for the work to start.
  await page.keyboard.type(" slow", { delay: 500 });
  await expect(script(page)).toHaveValue(`${heavy} slow`);
  await expect(page.getByRole("dialog")).toHaveCount(0);
});

test("a script opens from a file, the paste dialog and a paste on the page", WORKBENCH, async ({ page }) => {
  await openPlayground(page);
  await openFile(page, { name: "mine.txt", mimeType: "text/plain", buffer: Buffer.from(TEXT) });
  await expect(await openScript(page)).toHaveValue(TEXT);
  await fromScenarios(page, /^Paste/);
  await page.getByRole("dialog").getByRole("textbox").fill("overview\ntopic tips");
  await page.getByRole("button", { name: "Open this script" }).click();
  await expect(node(page, "topic:tips")).toBeAttached();
  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", "sketch\nrow Shop, Warehouse");
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  });
  await expect(page.locator("logarium-widget .picture-svg")).toContainText("Warehouse");
  await tool(page, "Undo").click();
  await expect(page.locator("logarium-widget")).toHaveCount(0);
});

test("the Embed page edits its own draft by clicking", WORKBENCH, async ({ page }) => {
  await page.goto("#/embed");
  await script(page).fill(TEXT);
  await tool(page, "Edit by clicking").click();
  await expect(node(page, "topic:fares")).toBeAttached();
  await kill(page, 2);
  await tool(page, "Preview").click();
  await expect(page.locator("logarium-widget")).toHaveAttribute("figure", /broker-2/);
  await page.reload();
  await expect(script(page)).toHaveValue(/# mine.*broker-2/s);
  expect(await stored(page)).toBeNull();
});

test("a figure and a lesson on another origin open in the playground", WORKBENCH, async ({ page, context, host, baseURL, log }) => {
  await page.goto(host(`<!doctype html><html lang="en"><title>Course</title><script type="module" src="${baseURL}logarium.js"></script>
    <logarium-widget figure="${TEXT}\nproducer p acks=all | 1 ssl.key.password=hunter2"></logarium-widget><logarium-widget lesson="grow-the-topic"></logarium-widget>`));
  const opened = async (widget) => (await Promise.all([context.waitForEvent("page"), widget.getByRole("button", { name: "Open in playground" }).click()]))[0];
  await page.locator("[figure]").getByRole("radio", { name: "1", exact: true }).click();
  await page.getByLabel("Save the picture").click();
  const figure = await opened(page.locator("[figure]"));
  await expect(script(figure)).toHaveValue(`${TEXT.replace("# mine\n", "")}\nproducer p acks=1 | all ssl.key.password=***`);
  expect(figure.url()).not.toContain("hunter2");
  await figure.close();
  await page.setViewportSize({ width: 375, height: 700 });
  await expect((await opened(page.locator("[lesson]"))).locator(".play .picture-svg")).toBeVisible();
  await log.hear(/^console warning: .*The secret in ssl\.key\.password was dropped/);
});
