// Share groups driven by hand in the playground: a share consumer polls, acknowledges record by record, and breaks; what
// the stage, the inspector and the panels say of it. By keyboard too.
// What Kafka does is tested beside the engine.
import assert from "node:assert/strict";

import { test } from "../fixtures.mjs";
import { LOOKS, act, breakAndMend, choose, condition, fill, isFocused, item, processOf, said } from "../playground.mjs";
import { drawn, stepUntil } from "../stage.mjs";

test.describe("share", () => {
  let t;
  test.beforeEach(({ stage }) => (t = stage));

  // Three share consumers of one group; by-hand does what it is told, and the others work by themselves.
  const group = async (options = {}) => {
    const opened = await t.open("#/play", options);
    const { page } = opened;
    await page.getByRole("button", { name: /^A share group/ }).click();
    await item(page, "by-hand").waitFor();
    return opened;
  };
  // The same when by-hand has its partitions and the first tasks are there.
  const running = async (options = {}) => {
    const opened = await group(options);
    await act(opened.page, "Members");
    await call(opened.page, "poll");
    await stepUntil(opened.page, condition(opened.page, /^by-hand does what you call, STABLE at \d+ in share group workers, reads tasks-/));
    return opened;
  };
  // The same when by-hand holds records.
  const holding = async (options = {}) => {
    const opened = await running(options);
    await hold(opened.page);
    return opened;
  };

  for (const [look, options] of LOOKS) {
    test(`is accessible and quiet with records in the hands of a member (${look})`, async () => {
      const opened = await holding(options);
      const { page } = opened;
      await page.getByText("Its subscription, its work, what it says").click();
      await t.assertNoSidewaysScroll(opened);
      await t.assertAccessible(opened);
      await t.screenshot(opened, `holding-${look}`);
      await choose(page, "Member", "worker");
      await page.getByText("Its subscription, its work, what it says").click();
      await page.getByLabel("RENEW after", { exact: true }).waitFor();
      await t.assertNoSidewaysScroll(opened);
      await t.assertAccessible(opened);
    });
  }

  test("accepts, releases, renews and rejects records, one after the other", async () => {
    const { page } = await holding();
    for (const kind of ["RENEW", "RELEASE", "ACCEPT"]) {
      const record = await offered(page);
      await kindOf(page, kind).click();
      await said(page, `You made by-hand acknowledge ${record} with ${kind}.`);
      await call(page, "commitSync");
      await stepUntil(page, page.locator(".said", { hasText: /: done/ }));
      if (kind !== "RENEW") await hold(page);
    }
    const last = await offered(page);
    await kindOf(page, "REJECT").click();
    await said(page, `You made by-hand acknowledge ${last} with REJECT.`);
    await call(page, "commitAsync");
    await said(page, "You asked by-hand to commit asynchronously.");
  });

  test("polls what was said away and gets the next records", async () => {
    const { page } = await holding();
    await call(page, "poll");
    await page.locator(".act-form .field-error", { hasText: "All records must be acknowledged in explicit acknowledgement mode." }).first().waitFor();
    for (let records = await heldCount(page); records > 0; records -= 1) await kindOf(page, "ACCEPT").click();
    await call(page, "poll");
    await said(page, "You called poll() on by-hand.");
  });

  test("an implicit consumer is refused an acknowledgement in the client's words", async () => {
    const { page } = await group();
    await item(page, "by-hand").click();
    await page.getByRole("radio", { name: "implicit" }).check({ force: true });
    await item(page, "by-hand").click();
    await act(page, "Members");
    await call(page, "poll");
    await stepUntil(page, condition(page, /reads tasks-/));
    await hold(page);
    await kindOf(page, "ACCEPT").click();
    const error = page.locator(".act-form .field-error", { hasText: "Implicit acknowledgement of delivery is being used." });
    await error.first().waitFor();
    assert.match(await error.first().textContent(), /^acknowledge\(\) threw IllegalStateException/);
  });

  test("lets a lock run out, and the record goes to somebody else", async () => {
    const { page } = await holding();
    await processOf(page).getByRole("button", { name: "Freeze", exact: true }).click();
    await condition(page, /^by-hand stands still/).waitFor();
    await t.goToEnd(page);
    await page.getByRole("combobox", { name: "Kind of event", exact: true }).selectOption({ label: "Groups" });
    const expired = page.locator(".log li", { hasText: /The lock of by-hand on .* expired/ });
    for (let pages = 0; pages < 20 && (await expired.count()) === 0; pages += 1) {
      await page.getByRole("button", { name: "Earlier events" }).click();
      await drawn(page);
    }
    await expired.first().waitFor();
    await processOf(page).getByRole("button", { name: "Thaw", exact: true }).click();
    await condition(page, /^by-hand does what you call/).waitFor();
  });

  test("stops to poll, polls again, crashes and starts again", async () => {
    const { page } = await running();
    await choose(page, "Member", "worker");
    await breakAndMend(page, "worker");
    await stepUntil(page, condition(page, /^worker runs, STABLE/));
  });

  test("one more joins under a free name, unsubscribes, subscribes and closes", async () => {
    const { page } = await running();
    await choose(page, "Member", "worker");
    await page.getByRole("button", { name: "One more joins" }).click();
    await said(page, "You started worker-3.");
    await choose(page, "Member", "worker-3");
    await stepUntil(page, condition(page, /^worker-3 runs, STABLE at \d+ in share group workers, reads tasks-/));
    await call(page, "unsubscribe");
    await said(page, "You unsubscribed worker-3.");
    await stepUntil(page, condition(page, /^worker-3 runs, UNSUBSCRIBED/));
    await page.getByText("Its subscription, its work, what it says").click();
    await fill(page, "Subscribe to (topics)", "tasks");
    await said(page, "You subscribed worker-3 to tasks.");
    // Keys of the time bar do not act while the focus is in a field.
    await calls(page).getByRole("button", { name: "poll", exact: true }).focus();
    await stepUntil(page, condition(page, /^worker-3 runs, STABLE/));
    await call(page, "close");
    await said(page, "You closed worker-3.");
    await stepUntil(page, condition(page, /^worker-3 is closed\.$/));
  });

  test("changes what an application says of its records, and keeps a rule that is none", async () => {
    const { page } = await running();
    await choose(page, "Member", "worker");
    await page.getByText("Its subscription, its work, what it says").click();
    const release = page.getByLabel("RELEASE of every n-th record", { exact: true });
    for (const text of ["some", "0"]) {
      await release.fill(text);
      await release.press("Enter");
      await page.locator(".act-form .field-error").first().waitFor();
      await t.eventually(async () => assert.equal(await release.inputValue(), text));
    }
    await fill(page, "RELEASE of every n-th record", "1");
    await said(page, "You changed how worker acknowledges records.");
    await fill(page, "Works on each record for", "200 ms");
    await said(page, "worker");
    await t.goToEnd(page);
    await page.locator(".log li", { hasText: /worker acknowledges tasks-\S+ with RELEASE/ }).first().waitFor();
  });

  test("a refused timeout holds poll back, keeps what was typed and gets the focus", async () => {
    const { page } = await running();
    const timeout = page.getByLabel("Timeout of poll, ms", { exact: true });
    await timeout.fill("soon");
    await call(page, "poll");
    await call(page, "poll");
    await t.eventually(async () => assert.equal(await timeout.getAttribute("aria-invalid"), "true"));
    assert.equal(await timeout.inputValue(), "soon");
    assert.ok(await isFocused(timeout));
    await timeout.fill("300");
    await call(page, "poll");
    await said(page, "You called poll() on by-hand.");
  });

  test("is set up: name, group, topics, mode, work and rules, and says what does not fit", async () => {
    const { page } = await group();
    await page.getByRole("button", { name: "Add a share consumer" }).first().click();
    await fill(page, "Name", "auditor");
    await fill(page, "Share group", "audit");
    await item(page, "audit · tasks · explicit").waitFor();
    await page.getByText("What it says of its records").click();
    await fill(page, "REJECT of every n-th record", "0");
    const error = page.locator(".setup .field-error");
    await error.waitFor();
    assert.equal(await page.getByLabel("REJECT of every n-th record", { exact: true }).inputValue(), "0");
    await fill(page, "REJECT of every n-th record", "3");
    await error.waitFor({ state: "detached" });
    await fill(page, "Name", "worker");
    await error.waitFor();
    await fill(page, "Name", "auditor");
    await error.waitFor({ state: "detached" });
    await page.getByText(/^Consumer settings/).click();
    await page.getByLabel("Find a setting of the Java consumer 4.3.1").fill("isolation.level");
    await fill(page, "isolation.level", "read_committed");
    await error.getByText("cannot be set when using a share group").waitFor();
    await page.getByRole("radio", { name: "does what you call" }).check({ force: true });
    await item(page, "audit · tasks · explicit · by hand").waitFor();
    await page.getByRole("button", { name: "Remove auditor" }).click();
    await item(page, "auditor").waitFor({ state: "detached" });
  });

  test("a first share consumer joins a cluster that has none", async () => {
    const { page } = await t.open("#/play?scenario=grow-the-topic");
    await page.locator(".play").waitFor();
    await act(page, "Members");
    await page.locator(".act-form").getByRole("button", { name: "Add a share consumer" }).click();
    await said(page, "You started sharer.");
    await stepUntil(page, condition(page, /^sharer runs, STABLE at \d+ in share group sharers, reads /));
  });

  test("settings of the group are set, and a refusal stands beside the field", async () => {
    const { page } = await running();
    await act(page, "Settings");
    await choose(page, "Settings of", "group workers");
    const lock = page.getByLabel("share.record.lock.duration.ms", { exact: true });
    await lock.fill("5");
    await lock.press("Enter");
    await page.locator(".config-rows .field-error").waitFor();
    assert.equal(await lock.inputValue(), "5");
    for (const [name, value] of [["share.record.lock.duration.ms", "15000"], ["share.delivery.count.limit", "2"]]) {
      await fill(page, name, value);
      await said(page, "workers");
    }
    await page.locator(".config-rows .given", { hasText: "share.delivery.count.limit" }).waitFor();
  });

  test("the inspector tells a member, a share partition, a record and the group", async () => {
    const opened = await holding();
    const { page } = opened;
    const inspector = page.getByRole("region", { name: "Inspector" });
    const inspect = (id) => page.locator(`svg.scene [data-id='${id}'] text`).first().click();
    await inspect("consumer:by-hand");
    await inspector.getByRole("heading", { name: "Share consumer by-hand" }).waitFor();
    const held = await inspector.locator("dd li", { hasText: /^tasks-\d+@\d+, delivery 1, locked until/ }).first().textContent();
    const [, partition] = /^(tasks-\d+)@/.exec(held);
    await inspect(`partition:${partition}`);
    await inspector.getByRole("heading", { name: "In share group workers" }).waitFor();
    await inspector.getByRole("row", { name: /ACQUIRED by-hand 1/ }).first().waitFor();
    await t.assertAccessible(opened);
    await inspect("group:workers");
    await inspector.getByRole("heading", { name: "Share group workers" }).waitFor();
    await inspector.getByText(new RegExp(`^${partition}: start offset \\d+, \\d+ held`)).waitFor();
    await t.assertAccessible(opened);
  });

  test("is used by keyboard alone", async () => {
    const { page } = await running();
    const button = page.locator('[data-act="Members"]');
    await page.keyboard.press("Escape");
    await button.focus();
    await page.keyboard.press("Enter");
    await page.locator(".act-form :focus").waitFor();
    const tabTo = async (element) => {
      for (let presses = 0; presses < 20 && !(await isFocused(element)); presses += 1) await page.keyboard.press("Tab");
    };
    await tabTo(calls(page).getByRole("button", { name: "poll", exact: true }));
    await hold(page, () => page.keyboard.press("Enter"));
    await tabTo(kindOf(page, "ACCEPT"));
    const record = await offered(page);
    await page.keyboard.press("Enter");
    await said(page, `You made by-hand acknowledge ${record} with ACCEPT.`);
    await t.eventually(async () => assert.ok(await isFocused(kindOf(page, "ACCEPT")), "the focus stays"));
    await page.keyboard.press("Escape");
    await t.eventually(async () => assert.ok(await isFocused(button), "Escape gives the focus back"));
  });
});

function calls(page) {
  return page.locator(".act-form").getByRole("group", { name: "Calls of its application" });
}

async function call(page, name) {
  await calls(page).getByRole("button", { name, exact: true }).click();
}

// What can be said of the record that is offered.
function kindOf(page, kind) {
  return page.locator(".act-form").getByRole("button", { name: kind, exact: true });
}

// The record of which something can be said, such as `tasks-0@3`.
function offered(page) {
  return page.locator(".act-form").getByRole("combobox", { name: "acknowledge", exact: true }).inputValue();
}

async function heldCount(page) {
  const words = await condition(page, /holds \d+ records?/).textContent();
  return Number(/holds (\d+)/.exec(words)[1]);
}

// Polls until the member of the open form holds records.
async function hold(page, poll = () => call(page, "poll")) {
  for (let polls = 0; polls < 20; polls += 1) {
    if ((await heldCount(page)) > 0) return;
    await poll();
    await stepUntil(page, page.locator(".said", { hasText: "You called poll()", hasNotText: "on its way" }));
  }
  assert.fail("it gets no record");
}
