// The assignment lab: join and leave, every assignor beside the others, links, bad input, the keyboard.
// Numbers here are those of the lessons' tables; how they are computed is tested beside the code.
import assert from "node:assert/strict";

import { test } from "../fixtures.mjs";

const LOOKS = [
  ["light", { viewport: { width: 1440, height: 900 }, colorScheme: "light" }],
  ["768-dark-reduced-motion", { viewport: { width: 768, height: 1024 }, colorScheme: "dark", reducedMotion: "reduce" }],
  ["375", { viewport: { width: 375, height: 812 }, hasTouch: true, isMobile: true }],
  ["320-dark", { viewport: { width: 320, height: 640 }, colorScheme: "dark", hasTouch: true }],
  ["forced-colors", { forcedColors: "active" }],
];

const TWO_TOPICS = "#/assign?topics=orders:3,payments:3&members=c1,c2";

test.describe("assignment lab", () => {
  let t;
  test.beforeEach(({ stage }) => (t = stage));

  const open = async (address = "#/assign", options = {}) => {
    const opened = await t.open(address, options);
    await opened.page.getByRole("heading", { level: 1, name: "Assignment lab" }).waitFor();
    return opened;
  };
  const button = (page, text) => page.getByRole("button", { name: text, exact: true });
  const toggle = (page, title) => page.getByRole("group", { name: "Assignors to compare" }).getByRole("button", { name: title });
  // The rows of a table by their first cell, each by column: { Range: { Moved: "2", … }, … }.
  const rows = (page, name) =>
    page.getByRole("region", { name }).locator("table").evaluate((table) => {
      const [head, ...body] = [...table.rows].map((row) => [...row.cells].map((cell) => cell.textContent));
      return Object.fromEntries(body.map((cells) => [cells[0], Object.fromEntries(head.map((column, place) => [column, cells[place]]))]));
    });
  const counters = async (page, title) => (await rows(page, "Result of each assignor"))[title];
  // The owner of each partition under an assignor: "A, A, C (was A)".
  const owners = async (page, title) => Object.values(await rows(page, "Owners by partition")).map((row) => row[title]).join(", ");
  const drawn = (page, id) => page.locator(`.picture-svg [data-id^="${id}"]`);
  const moved = async (page, expected) => t.eventually(async () => {
    for (const [title, count] of Object.entries(expected)) assert.equal((await counters(page, title)).Moved, count, title);
  });

  for (const [look, options] of LOOKS) {
    test(`is accessible and quiet (${look})`, async () => {
      const opened = await open("#/assign", options);
      await t.assertNoSidewaysScroll(opened);
      await t.screenshot(opened, look);
      await t.assertAccessible(opened);
      await button(opened.page, "Create payments with 6 partitions").click();
      await opened.page.getByLabel("Mark where equal partition numbers are apart").check();
      await opened.page.locator('.picture-svg[aria-label*="of 6 partition numbers stay together"]').waitFor();
      await t.assertNoSidewaysScroll(opened);
      await t.screenshot(opened, `${look}-links`);
      await t.assertAccessible(opened);
    });
  }

  test("the picture and the tables show the same step, for the assignors of either side", async () => {
    const { page } = await open();
    await page.getByRole("img", { name: /Sticky: 6 partitions revoked, 2 moved. CooperativeSticky: 2 partitions revoked/ }).waitFor();
    await moved(page, { Range: "3", RoundRobin: "4", Sticky: "2", CooperativeSticky: "2", "uniform (broker)": "2" });
    assert.equal(await owners(page, "Sticky"), "A, A, C (was A), B, B, C (was B)");
    assert.equal((await counters(page, "Sticky"))["In this step"], "P2 and P5 move to C. 4 partitions stay.");
    await page.getByRole("radio", { name: "Broker-side" }).check();
    await page.getByRole("img", { name: /^uniform \(broker\): 2 partitions revoked/ }).waitFor();
  });

  test("members join and leave, and the counters follow", async () => {
    const { page } = await open();
    await button(page, "Next: B leaves").click();
    await moved(page, { Range: "2", RoundRobin: "4", Sticky: "2", CooperativeSticky: "2" });
    assert.equal(await owners(page, "Sticky"), "A, A, C, A (was B), C (was B), C");
    for (let count = 3; count <= 7; count += 1) await button(page, "Add a consumer").click();
    await t.eventually(async () => assert.equal((await counters(page, "Range")).Idle, "1"));
    await button(page, "Undo").click();
    await t.eventually(async () => assert.equal((await counters(page, "Range")).Idle, "0"));
  });

  test("steps go back and forward, and a change in the past forgets what came later", async () => {
    const { page } = await open();
    await button(page, "Back").click();
    await t.eventually(async () => assert.equal(await owners(page, "Range"), "A, A, A, B (was A), B (was A), B (was A)"));
    await page.getByRole("button", { name: "Start with A" }).click();
    await moved(page, { Range: "–" });
    await button(page, "Remove A").first().click();
    await t.eventually(async () => assert.equal(await page.locator(".assign-step").count(), 2));
    await page.getByRole("cell", { name: "The group is empty, so no assignor runs." }).first().waitFor();
    await button(page, "Undo").click();
    await t.eventually(async () => assert.equal(await page.locator(".assign-step").count(), 4));
  });

  test("Range keeps equal partition numbers together, and RoundRobin splits them", async () => {
    const { page } = await open(TWO_TOPICS);
    await t.eventually(async () => {
      const [range, robin] = [await counters(page, "Range"), await counters(page, "RoundRobin")];
      assert.deepEqual([range["Per consumer"], range.Together, robin["Per consumer"], robin.Together], ["2 to 4", "3 of 3", "3", "0 of 3"]);
    });
  });

  test("topics grow, come and go, and members choose among them", async () => {
    const { page } = await open();
    const topics = page.getByRole("region", { name: "Topics" });
    await topics.getByLabel("Partitions").fill("4");
    await page.keyboard.press("Enter");
    await page.getByText("The topic orders currently has 6 partition(s); 4 would not be an increase.").waitFor();
    assert.equal(await topics.getByLabel("Partitions").inputValue(), "4", "what was typed stays");
    await topics.getByLabel("Partitions").fill("8");
    await page.keyboard.press("Enter");
    await drawn(page, "run1/partition:orders-7").waitFor();
    await topics.getByLabel("Create a topic").fill("payments 3");
    await page.keyboard.press("Enter");
    await page.getByRole("group", { name: "A subscribes to" }).getByRole("button", { name: "payments" }).click();
    await page.getByRole("button", { name: "A subscribes to orders" }).waitFor();
    await t.eventually(async () => assert.match((await rows(page, "Owners by partition"))["payments-0"].Range, /^B/));
    await button(page, "Delete payments").click();
    await page.getByRole("group", { name: "A subscribes to" }).waitFor({ state: "detached" });
  });

  test("racks turn Range, and not the broker's assignors", async () => {
    const { page } = await open("#/assign?topics=orders:3&members=A,B,C");
    await page.getByRole("region", { name: "Topics" }).getByLabel("racks").fill("a b c");
    await page.keyboard.press("Enter");
    for (const [place, rack] of ["c", "a", "b"].entries()) {
      await page.getByRole("region", { name: "Consumers", exact: true }).getByLabel("client.rack").nth(place).fill(rack);
      await page.keyboard.press("Enter");
    }
    await t.eventually(async () => {
      assert.equal(await owners(page, "Range"), "B, C, A");
      assert.equal(await owners(page, "range (broker)"), "A, B, C");
    });
  });

  test("a link brings the same story back", async () => {
    const { page } = await open("#/assign", { permissions: ["clipboard-read", "clipboard-write"] });
    await button(page, "Add a consumer").click();
    await toggle(page, "RoundRobin").click();
    await page.getByRole("rowheader", { name: "RoundRobin" }).waitFor({ state: "detached" });
    await button(page, "Copy link").click();
    await page.getByText("Copied.").waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    assert.match(link, /#\/assign\?v=1&topics=orders:6&members=A&do=join:B,join:C,join:D&show=/);
    assert.equal(page.url(), link, "the address is the link");
    const other = await open(link);
    await t.eventually(async () => {
      assert.equal(await owners(other.page, "Sticky"), await owners(page, "Sticky"));
      assert.equal(await counters(other.page, "RoundRobin"), undefined);
    });
  });

  test("a broken link and a bad id say what is wrong", async () => {
    const { page } = await open("#/assign?topics=orders:0&members=A");
    await page.getByText("The link cannot be opened. The lab supports 1 to 100 partitions per topic, not 0.").waitFor();
    await page.getByLabel("Add a consumer named").fill("my member");
    await page.keyboard.press("Enter");
    await page.getByText("A consumer name must be 1 to 24 letters, digits, dots, dashes or underscores, not \"my member\".").waitFor();
    assert.equal(await page.getByLabel("Add a consumer named").inputValue(), "my member");
    await page.getByLabel("Add a consumer named").fill("A");
    await page.keyboard.press("Enter");
    await page.getByText("The group already has a consumer A. Choose another name.").waitFor();
    const later = await open("#/assign?v=2");
    await later.page.getByText("this page supports only version 1", { exact: false }).waitFor();
  });

  test("a new address on the open page is followed", async () => {
    const { page } = await open();
    await page.evaluate(() => { location.hash = "#/assign?topics=orders:5&members=A,B"; });
    await t.eventually(async () => {
      assert.equal((await counters(page, "uniform (broker)"))["Per consumer"], "2 to 3");
      assert.equal(await owners(page, "uniform (broker)"), "A, A, B, B, B");
    });
  });

  test("touch targets are 44 px high", async () => {
    const { page } = await open("#/assign", { viewport: { width: 375, height: 812 }, hasTouch: true, isMobile: true });
    const low = await page.locator(".assign button:visible, .assign input:visible, .assign select:visible").evaluateAll((targets) =>
      targets.filter((target) => target.getBoundingClientRect().height < 44).map((target) => target.outerHTML.slice(0, 90)));
    assert.deepEqual(low, []);
  });

  test("everything is reached and done with the keyboard alone", async () => {
    const { page } = await open();
    const focus = async (locator) => {
      for (let presses = 0; presses < 90; presses += 1) {
        if (await locator.evaluate((element) => element === document.activeElement)) return;
        await page.keyboard.press("Tab");
      }
      assert.fail(`${locator} was not reached`);
    };
    await focus(button(page, "Next: B leaves"));
    await page.keyboard.press("Enter");
    await moved(page, { Range: "2" });
    await focus(toggle(page, "RoundRobin"));
    await page.keyboard.press("Space");
    await page.getByRole("rowheader", { name: "RoundRobin" }).waitFor({ state: "detached" });
    await focus(page.getByLabel("Add a consumer named"));
    await page.keyboard.type("Z");
    await page.keyboard.press("Enter");
    await drawn(page, "run1/consumer:Z").waitFor();
    await focus(page.getByRole("region", { name: "Owners by partition" }));
  });
});
