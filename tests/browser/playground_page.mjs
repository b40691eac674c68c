// What the playground's tests share.
import { expect } from "./fixtures.mjs";

/** The row of an item in the picture's accessibility tree. Its label says the item's state. */
export const node = (page, id) => page.locator(`[role=treeitem][data-node="${id}"]`);
export const card = (page) => page.locator(".action-card");
export const tool = (page, name) => page.locator(".play-bar").getByRole("button", { name });
export const status = (page) => page.locator(".play-status");
export const expectOpen = (page, title) => expect(page.locator(".play-examples")).toHaveAttribute("title", `Now open: ${title}`);

/** An example without a script, in the topic view. */
export const SHOP = "#/play?scenario=shop";

/** An example with two producers, two topics, two groups and its brokers. */
export const ORDERS = "#/play?scenario=order-story";

/** The example whose script commits a transaction and starts consumer B. */
export const SCRIPTED = "#/play?scenario=try-overview";

/** Opens the playground and waits for its first picture. */
export async function openPlayground(page, address = "#/play") {
  await page.goto(address);
  await page.locator(".play [role=treeitem]").first().waitFor({ state: "attached" });
}

/** Pauses, and waits until the SVG shows where things are. An action plays on. */
export async function rest(page) {
  await page.evaluate(async () => {
    // After an action, the button still says "Play" until a frame shows the result.
    do await new Promise(requestAnimationFrame);
    while (document.querySelector(".figure[aria-busy]"));
    document.querySelector('.time-play[aria-label="Pause"]')?.click();
  });
  await expect(page.locator(".time-play")).toHaveAccessibleName("Play");
  await expect(page.locator(".picture-canvas[data-shown]")).toHaveCount(0);
}

/** Clicks an item near its left edge, where no record lies over it. */
export async function clickItem(page, id) {
  await rest(page);
  // The overview of the default example has no brokers.
  if (id.startsWith("broker:") && (await node(page, id).count()) === 0) {
    await chooseView(page, "Brokers");
    await node(page, id).waitFor({ state: "attached" });
    await rest(page);
  }
  const box = await page.locator(`.play svg [data-id="${id}"]`).boundingBox();
  const corner = { x: box.x + 14, y: box.y + Math.min(14, box.height / 2) };
  // A pause can stop a record in flight over that corner.
  const spots = [corner, { x: corner.x, y: box.y + box.height - 8 }, { x: box.x + box.width - 14, y: box.y + 3 }];
  const free = await page.locator('.play svg [data-id^="record:"]').evaluateAll((records, spots) => {
    const boxes = records.map((record) => record.getBoundingClientRect());
    return spots.find(({ x, y }) => !boxes.some((it) => it.left <= x && x <= it.right && it.top <= y && y <= it.bottom));
  }, spots);
  const { x, y } = free ?? corner;
  await page.mouse.click(x, y);
}

/** Walks the tree to an item by keyboard and presses Enter. */
export async function enterItem(page, id) {
  const tree = page.getByRole("tree");
  await tree.focus();
  await page.keyboard.press("Home");
  const active = () => tree.evaluate((tree) => tree.querySelector("[id]").dataset.node);
  const walkTo = async (id) => {
    for (let row = 0; row < 40 && (await active()) !== id; row += 1) await page.keyboard.press("PageDown");
  };
  const topic = /^partition:(.*)-\d+$/.exec(id)?.[1];
  if (topic) {
    await walkTo(`topic:${topic}`);
    await page.keyboard.press("ArrowRight");
  }
  await walkTo(id);
  await page.keyboard.press("Enter");
}

/** Moves the focus to a button with Tab or Shift+Tab, and presses Enter. */
export async function enterButton(page, button) {
  await button.waitFor();
  const isBehind = await button.evaluate((own) => own.compareDocumentPosition(document.activeElement) === Node.DOCUMENT_POSITION_FOLLOWING);
  for (let stop = 0; stop < 30 && !(await button.evaluate((own) => own === document.activeElement)); stop += 1) {
    await page.keyboard.press(isBehind ? "Shift+Tab" : "Tab");
  }
  await expect(button).toBeFocused();
  await page.keyboard.press("Enter");
}

/** Opens the scenario dialog and presses one of its buttons. */
export async function fromScenarios(page, name) {
  await useTool(page, "Examples");
  await page.getByRole("dialog", { name: "Examples" }).getByRole("button", { name }).click();
}

/** Opens a file through the scenario dialog. */
export async function openFile(page, file) {
  await useTool(page, "Examples");
  await page.getByLabel("Open a file").setInputFiles(file);
}

export const viewList = (page) => page.locator(".play-views").getByRole("combobox", { name: "View" });
export const chooseView = (page, label) => viewList(page).selectOption({ label });

/** Shows the speed, the simulated time and the buttons for the key moments. */
export const unfoldTimeBar = (root) => root.getByRole("button", { name: "More playback controls" }).click();

export const moreTools = (page) => page.getByLabel("More tools");

/** Presses a button of the toolbar, or of its menu. */
export async function useTool(page, name) {
  await moreTools(page).waitFor();
  if (!(await tool(page, name).isVisible())) await moreTools(page).click();
  await tool(page, name).click();
}

export const openTerminal = (page) => useTool(page, "Terminal");

/** Opens the dock on one of its panels. */
export async function openPanel(page, name) {
  await useTool(page, "Events and metrics");
  if (name === "Events") return;
  await page.getByLabel("More panels").click();
  await page.locator(".dock-more").getByRole("button", { name }).click();
}

export const script = (page) => page.getByLabel("Figure text");

/** Opens the dock on the script, and returns its text area. */
export async function openScript(page) {
  await useTool(page, "Script");
  await expect(script(page)).not.toHaveValue("");
  return script(page);
}
