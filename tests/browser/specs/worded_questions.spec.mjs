// Questions that are answered in words, questions about a key's partition, and how a SCORM package reports them.
import { createRequire } from "node:module";

import { strFromU8, unzipSync } from "fflate";

import { expect, test } from "../course_page.mjs";
import { saveFrom } from "../share_dialog.mjs";

const SCORM_RUNTIME = createRequire(import.meta.url).resolve("scorm-again/scorm12");
const LONG_CHOICE = "Er wird gelöscht, sobald alle Consumer der Gruppe ihn gelesen und ihren Offset bestätigt haben";
const QUESTION = `topic
topic orders partitions=1 records=3
ask „Was geschieht mit einem gelesenen Record?“
wrong „${LONG_CHOICE}“ „Lesen <b>löscht</b> nichts.“
right “保留在日志中”“对。”`;

test("a question in words fits a phone, works by keyboard and survives a reload", async ({ page, course, axe }) => {
  const widget = await course(`<logarium-widget figure='${QUESTION}'></logarium-widget>`, { width: 375 });
  const choices = widget.locator(".exercise-choices").getByRole("button");
  await expect(choices).toHaveText([LONG_CHOICE, "保留在日志中"]);
  const [outer, first] = await Promise.all([widget.boundingBox(), choices.first().boundingBox()]);
  expect(first.x + first.width).toBeLessThanOrEqual(outer.x + outer.width);
  expect(await choices.first().evaluate((it) => [it.scrollWidth - it.clientWidth, it.scrollHeight - it.clientHeight])).toEqual([0, 0]);
  await choices.first().press("Enter");
  const expectAnswered = async () => {
    await expect(widget.locator(".exercise-feedback")).toHaveText("Not quite. Lesen <b>löscht</b> nichts.");
    await expect(widget.locator(".exercise-choices .is-right")).toHaveText("保留在日志中");
    await expect(widget.locator(".exercise-score")).toHaveText("0 of 1 right");
  };
  await expectAnswered();
  await axe();
  await page.reload();
  await expectAnswered();
});

test("a question about a key shows its hash, and the picture only after the answer", async ({ course, axe }) => {
  const figure = 'keys alice\ntopic orders partitions=3\nask "Which partition gets alice?" partition=0 | 1 | 2';
  const widget = await course(`<logarium-widget figure='${figure}'></logarium-widget>`);
  const clues = widget.locator(".exercise-clues");
  await expect(clues).toHaveText(/The murmur2 hash of alice is -?\d+\..* mod 3 = \?$/);
  await expect(widget.locator("canvas")).toHaveCount(0);
  await axe();
  const dividend = Number(/(\d+) mod 3/.exec(await clues.locator("p").last().textContent())[1]);
  await widget.getByRole("button", { name: String(dividend % 3), exact: true }).click();
  await expect(widget.locator(".exercise-feedback")).toContainText("Right.");
  await expect(clues).toHaveCount(0);
  await expect(widget.locator("canvas")).toBeVisible();
});

test("a package from the editor reports each question once, over two visits", async ({ page, host }) => {
  test.slow();
  await page.goto("#/embed");
  await page.getByLabel("Figure text").fill(`${QUESTION}\nask "How many are lost?" lost=0 | 1`);
  const address = host(strFromU8(unzipSync(await saveFrom(page, "platform", "SCORM"))["index.html"]));
  const frame = page.frameLocator("iframe");
  const press = (name) => frame.getByRole("button", { name, exact: true }).click();
  const score = frame.getByRole("region", { name: "Score" });
  const visit = async (cmi, work) => {
    await page.goto(host("<!doctype html><title>Platform</title><body>"));
    await page.addScriptTag({ path: SCORM_RUNTIME });
    await page.evaluate((cmi) => (globalThis.API = new globalThis.Scorm12API({ logLevel: 5 })).loadFromJSON({ cmi }), cmi);
    await page.evaluate((address) => (document.body.innerHTML = `<iframe width="900" height="700" src="${address}"></iframe>`), address);
    await work();
    await page.evaluate(() => document.body.replaceChildren());
    return page.evaluate(() => JSON.parse(JSON.stringify(globalThis.API.cmi)));
  };
  const first = await visit({}, async () => {
    await press(LONG_CHOICE);
    await expect(score).toContainText("0 of 2 right, 1 to go");
  });
  const { interactions } = await visit(first, async () => {
    await expect(score).toContainText("0 of 2 right, 1 to go");
    await expect(frame.locator(".exercise")).toHaveAttribute("data-state", "resting");
    await press("Next");
    await press("0");
    await expect(score).toContainText("1 of 2 right");
  });
  expect(Object.values(interactions)).toMatchObject([
    { id: expect.stringMatching(/^widget1-point1-\w{5}$/), type: "choice", student_response: "a", correct_responses: { 0: { pattern: "b" } }, result: "wrong" },
    { id: expect.stringMatching(/^widget1-point2-\w{5}$/), type: "choice", student_response: "a", correct_responses: { 0: { pattern: "a" } }, result: "correct" },
  ]);
});

test("a caption below a question appears with the answer", async ({ course }) => {
  const figure = 'topic\np send orders a\nask "Does it stay?"\nright "Yes"\nwrong "No"\ncaption Reading deletes nothing.';
  const widget = await course(`<logarium-widget figure='${figure}'></logarium-widget>`);
  await expect(widget.locator(".exercise")).toHaveAttribute("data-state", "question");
  await expect(widget.locator("figcaption")).toHaveCount(0);
  await widget.getByRole("button", { name: "No", exact: true }).click();
  await expect(widget.locator("figcaption")).toHaveText("Reading deletes nothing.");
});
