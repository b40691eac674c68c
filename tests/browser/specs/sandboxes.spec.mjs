// The two runs to play with: as tabs of the home page, and as widgets that name only their view.
import { expect, heard, test, timeOf } from "../course_page.mjs";
import { LAPTOP, PHONE } from "../lesson_page.mjs";
import { published } from "../snippets.mjs";
import { openShare, snippet, textToCopy } from "../share_dialog.mjs";

const [OPEN, UNREAD, READ] = [/^Trip 3 is written but not committed/, /^P2 and P3 are not being read/, /^All 6 partitions are being read/];

const tab = (page, name) => page.getByRole("tab", { name });
const button = (page, name) => page.locator(".figure").getByRole("button", { name });
const transport = (page, name) => page.getByRole("button", { name, exact: true });
const row = (page, name) => page.getByRole("treeitem", { name });
const says = (page, words) => expect(page.locator('[data-node="outcome"]')).toHaveAttribute("aria-label", words);
const stateOf = (widget) => widget.evaluate((element) => element.snapshot());

async function openTab(page, name, press = (target) => target.click()) {
  await page.goto("#/");
  await press(tab(page, name));
  await button(page, "Reset").waitFor();
  await expect(page.locator(".site-poster")).toHaveCount(0);
}

/** Reaches a tab with the arrow keys, or a button with Tab, and presses Enter. */
async function pressByKeyboard(target) {
  const page = target.page();
  const isTab = (await target.getAttribute("role")) === "tab";
  if (isTab) await page.getByRole("tab", { selected: true }).focus();
  const side = (element) => element.compareDocumentPosition(document.activeElement);
  for (let count = 0, position; (position = await target.evaluate(side)) !== 0; count += 1) {
    expect(count, "the keyboard reaches it").toBeLessThan(40);
    const isFocusAfter = position & 4;
    await page.keyboard.press(isTab ? "ArrowRight" : isFocusAfter ? "Shift+Tab" : "Tab");
  }
  await page.keyboard.press("Enter");
}

/** How many frames the page asks for while ten go by. */
const framesAskedFor = (page) =>
  page.evaluate(async () => {
    const plain = requestAnimationFrame;
    let count = 0;
    window.requestAnimationFrame = (callback) => ((count += 1), plain(callback));
    for (let frame = 0; frame < 10; frame += 1) await new Promise((next) => plain(next));
    window.requestAnimationFrame = plain;
    return count;
  });

for (const [input, options, activate] of [
  ["mouse", { viewport: LAPTOP }, (target) => target.click()],
  ["keyboard", { viewport: LAPTOP, contextOptions: { reducedMotion: "reduce" } }, pressByKeyboard],
  ["touch", { viewport: PHONE, hasTouch: true, isMobile: true }, (target) => target.tap()],
]) {
  test.describe(`by ${input}`, () => {
    test.use(options);

    async function press(page, name) {
      await expect(button(page, name)).toBeInViewport({ ratio: 0.99 });
      await expect(button(page, name)).toBeEnabled();
      await activate(button(page, name));
      expect(await page.evaluate(() => scrollY), "the page stays where it is").toBe(0);
    }

    test("a transaction commits, times out and aborts, and Reset brings it back", { tag: input === "keyboard" ? ["@transaction-views", "@engine", "@moves"] : [] }, async ({ page }) => {
      const received = async (committed, uncommitted) => {
        await row(page, `read_committed: ${committed} record`).waitFor({ state: "attached" });
        await row(page, `read_uncommitted: ${uncommitted} record`).waitFor({ state: "attached" });
      };
      await openTab(page, "Transactions", activate);
      await says(page, OPEN);
      await expect(transport(page, "Play"), "it rests after its opening").toBeVisible();
      await press(page, "Commit: Producer");
      await says(page, /^Trip 3 is committed/);
      await received(4, 5);
      await press(page, "Reset");
      await says(page, OPEN);
      await received(2, 5);
      await press(page, "Crash: Producer");
      await says(page, /^Trip 3 is stuck/);
      await press(page, "Skip ahead");
      await says(page, /^Trip 3 timed out/);
      await press(page, "Restart: Producer");
      await press(page, /^Send( fare)?:/);
      await received(2, 6);
      await press(page, "Abort: Producer");
      await says(page, /was aborted/);
      await press(page, /^Off$/);
      await received(6, 6);
      await press(page, "Reset");
      await says(page, OPEN);
    });

    test("a group recovers from a crash and from losing every member, and Reset brings it back", { tag: input === "keyboard" ? ["@group-views", "@engine", "@moves"] : [] }, async ({ page }) => {
      const owns = (name, count) => expect(row(page, new RegExp(`^orders-\\d, (owned by|moved to) Consumer ${name}`))).toHaveCount(count);
      await openTab(page, "Rebalances", activate);
      await expect(transport(page, options.contextOptions ? "Play" : "Pause"), "it runs unless motion is reduced").toBeVisible();
      await says(page, READ);
      await owns("A", 3);
      await press(page, "Leave: Consumer A");
      await press(page, "Leave: Consumer C");
      await says(page, /^analytics has no running consumer/);
      await press(page, "Restart: Consumer B");
      await owns("B", 6);
      await press(page, "Eager");
      await expect(page.getByRole("group", { name: "Previous result" })).toBeVisible();
      await expect(button(page, "Eager")).toHaveAttribute("aria-pressed", "true");
      await expect(button(page, "Crash: Consumer B"), "the switch keeps what the user did").toBeVisible();
      await press(page, "Reset");
      await says(page, READ);
      await expect(button(page, "KIP-848")).toHaveAttribute("aria-pressed", "true");
      await owns("A", 3);
    });
  });
}

test("a tab keeps its run, and asks for no frames while it is hidden, off screen or paused", async ({ page }) => {
  await openTab(page, "Rebalances");
  await button(page, "Crash: Consumer A").click();
  for (const [leave, comeBack] of [
    [() => tab(page, "Keys").click(), () => tab(page, "Rebalances").click()],
    [() => page.evaluate(() => scrollTo(0, 1000)), () => page.evaluate(() => scrollTo(0, 0))],
    [() => transport(page, "Pause").click(), () => transport(page, "Play").click()],
  ]) {
    await leave();
    await expect.poll(() => framesAskedFor(page)).toBe(0);
    await comeBack();
    await expect.poll(() => framesAskedFor(page)).toBeGreaterThan(5);
    await expect(button(page, "Restart: Consumer A")).toBeVisible();
  }
});

test("a tab whose scenario did not arrive can try again", async ({ page, log }) => {
  await page.route(/try-transactions\./, (route) => route.fulfill({ status: 503 }));
  await page.goto("#/");
  await tab(page, "Transactions").click();
  await expect(page.getByRole("alert")).toContainText("could not be loaded");
  await page.unrouteAll();
  await log.hear(/503/);
  await page.getByRole("button", { name: "Try again" }).click();
  await says(page, OPEN);
});

test("the transaction view by itself is the Transactions tab", async ({ page, course, axe }) => {
  const widget = await course('<logarium-widget view="transaction"></logarium-widget>');
  await says(page, OPEN);
  expect((await widget.boundingBox()).height).toBe(532);
  await axe();
  const first = await stateOf(widget);
  await button(page, "Commit: Producer").click();
  await expect.poll(() => stateOf(widget)).toMatchObject({ transactions: [{ state: "CompleteCommit" }], consumers: [{ read_count: 4 }, { read_count: 5 }] });
  await widget.evaluate((element) => (element.layers = "all"));
  await expect(button(page, "Details")).toHaveCount(0);
  await says(page, /^Trip 3 is committed/);
  await widget.evaluate((element) => element.reset());
  expect(await stateOf(widget)).toEqual(first);
  await widget.evaluate((element) => (element.view = "group"));
  await says(page, UNREAD);
  expect(await heard(page)).toEqual([]);
});

test("the group view by itself follows its attributes, also after Reset and outside the document", async ({ page, course }) => {
  const widget = await course('<logarium-widget view="group" partitions="3"></logarium-widget>');
  const counts = () => stateOf(widget).then(({ topics, groups }) => [topics.find(({ name }) => name === "orders").partitions.length, groups[0].members.length]);
  await expect.poll(() => timeOf(widget)).toBeGreaterThan(await timeOf(widget));
  await button(page, "Add a consumer").click();
  await expect.poll(counts).toEqual([3, 4]);
  await widget.evaluate((element) => (element.partitions = 4));
  await widget.evaluate(async (element) => {
    element.remove();
    await new Promise(requestAnimationFrame);
    await document.querySelector("main").appendChild(element).ready;
  });
  expect(await counts()).toEqual([4, 4]);
  await button(page, "Reset").click();
  await expect.poll(counts).toEqual([4, 3]);
  await widget.evaluate((element) => (element.lock = "all"));
  await expect(button(page, /Crash|Add a consumer|Eager|Reset/)).toHaveCount(0);
  expect(await heard(page)).toEqual([]);
});

test("the embed page offers a sandbox, and its frame opens it", async ({ page }) => {
  await page.goto("#/embed?view=group");
  await says(page, UNREAD);
  await page.getByRole("combobox", { name: "Lesson" }).selectOption("transaction");
  await openShare(page, "page");
  await expect(textToCopy(page)).toContainText('<logarium-widget view="transaction">');
  await page.goto(/"(http[^"]*)"/.exec(published(await snippet(page, "Jupyter"), page))[1]);
  await says(page, OPEN);
});
