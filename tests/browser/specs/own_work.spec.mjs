// Wherever a person types or answers, the work survives a second tab and a reload, or the browser asks first.
import { readFileSync } from "node:fs";

import { offlinePage, readRuntime, widgetArticle } from "../../../web/article/page.js";
import { expect, test } from "../course_page.mjs";
import { DIST } from "../fixtures.mjs";
import { LAPTOP, advanceTo, settled } from "../lesson_page.mjs";
import { card, clickItem, fromScenarios, node, openFile, openTerminal, tool, useTool } from "../playground_page.mjs";

test.use({ viewport: LAPTOP, reducedMotion: "reduce" });

const QUESTION = 'group\ntopic orders partitions=2\ngroup A,B\nask "C joins. How many are idle?" idle=0 | 1 | 2\nC join';
const GOAL = 'group\ntopic orders partitions=2\ngroup A,B,C\ngoal "Keep one member."\nB leave\nC leave\nexpect members=1';
const SECRET = "sasl.password=hunter2";
const BROKEN_SCENARIO = { name: "mine.toml", mimeType: "text/plain", buffer: Buffer.from('name = "mine"\n[[topic]]\nnmae = "t"') };
const OWN_LESSON = readFileSync(new URL("../../../static/examples/my-lesson.toml", import.meta.url));

const widget = (attributes) => `<logarium-widget speed="100" ${attributes}></logarium-widget>`;
const button = (scope, name) => scope.getByRole("button", { name, exact: true }).first();
const textbox = (scope, name) => scope.getByRole("textbox", { name, exact: true }).first();
const asksBeforeLeaving = (tab) => tab.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
const newTab = async (page, stage) => (await stage.watch(await page.context().newPage())).page;

async function press(scope, ...names) {
  for (const name of names) await button(scope, name).click();
}

async function submit(field, text) {
  await field.fill(text);
  await field.press("Enter");
}

// Each kind of input has a value for each of two tabs, a way to enter it, and a check that it is shown.
const area = (name, ...values) => ({ values, enter: (tab, text) => textbox(tab, name).fill(text), shows: (tab, text) => expect(textbox(tab, name)).toHaveValue(text) });
const field = (name, ...values) => ({ ...area(name, ...values), enter: (tab, text) => submit(textbox(tab, name), text) });
const quiz = { ...field("Partitions", "41", "42"), shows: (tab, text) => expect(tab.locator(".practice-verdict")).toContainText(`You said: ${text}`) };
const choice = { values: ["2", "1"], enter: press, shows: (tab, name) => expect(button(tab, name)).toHaveAttribute("aria-pressed", "true") };
const incident = {
  values: ["2", "1"],
  enter: (tab, value) => tab.getByRole("combobox", { name: "min.insync.replicas" }).selectOption({ label: value }),
  shows: (tab, value) => expect(tab.getByRole("combobox", { name: "min.insync.replicas" }).locator(":checked")).toHaveText(value),
};
// The site has one answer to a prediction for all tabs.
const prediction = {
  values: ["Possibly to another partition", "Possibly to another partition"],
  enter: (tab, name) => advanceTo(tab, "question").then(() => press(tab, name, "Check my answer")),
  shows: (tab) => expect(tab.locator(".step .verdict")).toContainText("You were right"),
};
const goal = {
  values: [{ moves: [/^Crash/], text: "the coordinator does not know" }, { moves: [/^Commit/], text: "a commit cannot be undone" }],
  async enter(tab, { moves }) {
    for (const name of moves) await press(tab, name).then(() => settled(tab));
  },
  shows: (tab, { text }) => expect(tab.locator(".step")).toContainText(text),
};
const acks = (tab, name) => tab.locator('[data-name="acks"]').getByRole("radio", { name, exact: true });

const KEPT = {
  "the figure editor": { at: "#/embed", ...area("Figure text", "keys tabone", "keys tabtwo") },
  "the embed page": { at: "#/embed?view=keys", ...field("Your keys", "oslo,lima", "rome") },
  "the key lab": { at: "#/keys", ...area(/^Your keys/, "oslo", "rome") },
  "the key lab's list of records": { at: "#/keys", open: (tab) => tab.getByRole("link", { name: "Which client wrote this?" }).click(), ...area(/^Keys with their partitions/, "oslo,1", "rome,2") },
  "the sizing lab": { at: "#/size", ...field("Peak throughput (MB/s)", "71", "72") },
  "the assignment lab": {
    at: "#/assign",
    values: [3, 1],
    enter: (tab, count) => press(tab, "Add a partition", "Start from here", ...Array(count).fill("Add a consumer")),
    shows: (tab, count) => expect(tab.locator(".assign-step")).toHaveCount(count + 1),
  },
  "the setup check": {
    at: "#/check",
    values: ["oslo", "rome"],
    async enter(tab, group) {
      await press(tab, "Drop or paste files");
      await tab.getByRole("dialog").getByRole("textbox").fill(`group.id=${group}`);
      await press(tab, "Add this text");
    },
    shows: (tab, group) => expect(tab.locator("main")).toContainText(group),
  },
  "the playground": {
    at: "#/play",
    values: ["broker:1", "broker:2"],
    enter: (tab, id) => clickItem(tab, id).then(() => press(card(tab), /^Kill/)),
    shows: (tab, id) => expect(node(tab, id)).toHaveAttribute("aria-label", /down/i),
  },
  "a script with an error": { at: "#/play", open: (tab) => useTool(tab, "Script"), ...area("Figure text", "overview\ntopic one x=", "overview\ntopic two x=") },
  "a recording": {
    at: "#/play",
    values: ["Oslo", "Rome"],
    async enter(tab, heading) {
      await useTool(tab, /^(Record|Caption)/);
      await submit(tab.getByRole("form", { name: "New step" }).getByLabel("Heading"), heading);
    },
    async shows(tab, heading) {
      await tool(tab, "Caption").click();
      await expect(tab.locator(".record-steps")).toContainText(heading);
    },
  },
  "a lesson's prediction": { at: "#/learn/key-bytes", ...prediction },
  "a lesson's goal": { at: "#/learn/commit-in-two-phases?step=lone-abort", ...goal },
  "a practice question": { at: "#/practice/A8", ...quiz },
  "a challenge": { at: "#/practice/C9", ...field("max.block.ms", "2000", "3000") },
  "an incident": { at: "#/learn/operations-drill?seed=0", ...incident },
  "an exercise's question": { html: widget(`figure='${QUESTION}'`), ...choice },
  "an exercise's goal": {
    html: widget(`figure='${GOAL}'`),
    values: ["Consumer A: Leave", "Consumer B: Leave"],
    enter: press,
    shows: (tab, name) => expect(tab.locator(".goal-shown")).toHaveText(name),
  },
  "a bundle": {
    bundle: widgetArticle("Reading", [["figure", QUESTION]]),
    ...choice,
    async shows(tab, name) {
      await choice.shows(tab, name);
      await expect(tab.locator(".score-bar strong")).toHaveText(name === "1" ? "1 of 1 right" : "0 of 1 right");
    },
  },
  "an embedded prediction": { html: widget('lesson="key-bytes"'), ...prediction },
  "an embedded goal": { html: widget('lesson="commit-in-two-phases" step="lone-abort"'), ...goal },
  "an embedded practice question": { html: widget('practice="A8"'), ...quiz },
  "an embedded challenge": { html: widget('practice="C9"'), ...field("max.block.ms", "2000", "3000") },
};

const typeInDialog = (tab) => tab.getByRole("dialog").getByRole("textbox").first().fill(SECRET);

// These may hold a secret, or belong to a file or to a change that has not been applied.
const ASKS_FIRST = {
  "a secret in the embed page": { at: "#/embed?view=keys", steps: [(tab) => submit(textbox(tab, "Your keys"), SECRET)] },
  "a paste in the setup check": { at: "#/check", steps: [(tab) => press(tab, "Drop or paste files"), typeInDialog] },
  "a log that has been read": {
    at: "#/logs",
    steps: [
      (tab) => tab.getByLabel("Paste log lines").fill(`[2026-01-01 10:00:00,000] WARN [Consumer clientId=a, groupId=g] consumer poll timeout has expired.\n${SECRET}`),
      (tab) => press(tab, "Read this text"),
      (tab) => expect(tab.locator(".logs-chip")).toBeVisible(),
    ],
  },
  "a paste in the playground": { at: "#/play", steps: [(tab) => fromScenarios(tab, /^Paste/), typeInDialog] },
  "scenario text": { at: "#/play", steps: [(tab) => openFile(tab, BROKEN_SCENARIO), (tab) => textbox(tab, "Base scenario").fill(SECRET)] },
  "the config editor": { at: "#/play", steps: [(tab) => useTool(tab, "Settings"), typeInDialog] },
  "a command's form": { at: "#/play", steps: [(tab) => useTool(tab, "Commands"), (tab) => press(tab, /^Create a topic/), typeInDialog] },
  "the terminal": { at: "#/play", steps: [openTerminal, (tab) => submit(tab.getByLabel("Command line"), `echo ${SECRET}`)] },
  "a value in the failure search": { at: "#/play", steps: [(tab) => useTool(tab, "Find a failure"), (tab) => tab.getByText(/^Your setup/).click(), (tab) => acks(tab, "1").first().click()] },
  "an answer in a lesson file": {
    at: "#/open",
    steps: [
      (tab) => tab.locator("input[type=file]").setInputFiles({ name: "mine.toml", mimeType: "text/plain", buffer: OWN_LESSON }),
      (tab) => prediction.enter(tab, "They stay where they are"),
    ],
  },
};

for (const [name, { at, html, bundle, open, values, enter, shows }] of Object.entries(KEPT)) {
  test(`${name} survives a second tab and a reload`, async ({ page, stage, course, host }) => {
    if (html) await course(html);
    else await page.goto(at ?? host(offlinePage(readRuntime(readFileSync(`${DIST}/embed.html`, "utf8")), bundle)));
    const second = await newTab(page, stage);
    await second.goto(at ?? page.url());
    // Both have read the storage before either writes to it.
    await second.locator("main button, main input:not([type=file])").first().waitFor({ state: "attached" });
    for (const [index, tab] of [page, second].entries()) {
      // A tab in the background gets too few frames to play a step.
      await tab.bringToFront();
      await open?.(tab);
      await enter(tab, values[index]);
      await shows(tab, values[index]);
    }
    // This also makes the second tab store what it stores on leaving.
    await expect.poll(() => asksBeforeLeaving(second)).toBe(false);
    await second.close();
    await page.reload();
    await shows(page, values[0]);
  });
}

for (const [name, { at, steps }] of Object.entries(ASKS_FIRST)) {
  test(`${name} stays in its tab, which asks before a reload`, async ({ page, stage }) => {
    await page.goto(at);
    for (const step of steps) await step(page);
    const second = await newTab(page, stage);
    await second.goto(at);
    await second.locator("main button, main input").first().waitFor({ state: "attached" });
    await expect.poll(() => Promise.all([page, second].map(asksBeforeLeaving))).toEqual([true, false]);
    expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, location.href]))).not.toContain("hunter2");
  });
}

test("equal widgets keep their own answers, and a reset keeps only the points", async ({ page, course }) => {
  const head = '<script>addEventListener("logarium-score", ({ target, detail }) => (target.dataset.marks = detail.marks))</script>';
  const first = await course(widget(`figure='${QUESTION}'`).repeat(2), { head });
  const second = page.locator("logarium-widget").last();
  await press(first, "2");
  await press(second, "1");
  await page.reload();
  await choice.shows(first, "2");
  await first.evaluate((element) => element.reset());
  await page.reload();
  await expect(first.locator(".exercise-feedback")).toHaveText("Choose an answer.");
  await expect(second.locator(".exercise-feedback")).toContainText("Right.");
  await expect(first).toHaveAttribute("data-marks", "0");
  await expect(second).toHaveAttribute("data-marks", "1");
});

test("a widget starts afresh after a script's moves or with damaged answers, and asks if it cannot store", async ({ page, course }) => {
  const exercise = await course(widget(`figure='${QUESTION}'`));
  await exercise.evaluate((element) => element.next());
  await page.reload();
  await press(exercise, "2");
  await page.addInitScript(() => Object.keys(sessionStorage).forEach((key) => sessionStorage.setItem(key, '{"marks":')));
  await page.reload();
  await press(exercise, "1");
  await choice.shows(exercise, "1");
  await page.evaluate(() => void (Storage.prototype.setItem = () => { throw new DOMException("Full", "QuotaExceededError"); }));
  expect(await asksBeforeLeaving(page)).toBe(true);
});

test("equal frames keep their own answers, and a sandboxed one works without storage", async ({ page, host, baseURL }) => {
  const frame = (more) => `<iframe width="420" height="600" ${more} src="${baseURL}frame.html?figure=${encodeURIComponent(QUESTION)}"></iframe>`;
  await page.goto(host(["", "", 'sandbox="allow-scripts"'].map(frame).join("")));
  const frames = [0, 1, 2].map((index) => page.frameLocator("iframe").nth(index));
  for (const [index, frame] of frames.entries()) await press(frame, String(index));
  await choice.shows(frames[2], "2");
  await page.reload();
  for (const index of [0, 1]) await choice.shows(frames[index], String(index));
  await expect(frames[2].locator(".exercise-feedback")).toHaveText("Choose an answer.");
});
