// A saved picture has the switches, the moment and the moved keys that are on screen, wherever it is saved from.
import { readFile } from "node:fs/promises";

import { expect, test } from "../course_page.mjs";
import { openLesson } from "../lesson_page.mjs";
import { closeShare, openShare, previewWidget, saveFrom, share } from "../share_dialog.mjs";

const KEYS = "keys alice,bob,carol,dave,erin,frank,grace,heidi client=java | librdkafka";
const RUN = "topic\ntopic orders partitions=3\nproducer shop client=java | librdkafka\nshop send orders alice,bob,carol,dave,erin,frank";
const TIMED = "topic\n1s p send orders early\n5s p send orders late";
const EXERCISE = 'topic\nstep "Start"\np send orders early\nask "How many are stored?" records=1 | 2\np send orders late';
const MOVED = /\d of \d+ keys/;

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: "reduce" });

/** The words of an SVG file. */
const wordsOf = (svg) => [...String(svg).matchAll(/<text.*?<\/text>/gs)].map(([text]) => text.replace(/<.*?>/g, "")).join(" ");

async function fromButton(page) {
  await page.locator(".export summary").first().click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Save as SVG" }).click()]);
  return readFile(await download.path());
}

const fromShare = (page) => saveFrom(page, "slides", "Save as SVG");

/** Switches a picture to librdkafka, and returns the count of moved keys that it then shows. */
async function moveKeys(within) {
  await within.getByRole("radio", { name: "librdkafka" }).or(within.getByRole("button", { name: "librdkafka", exact: true })).first().click();
  const outcome = within.locator('.picture-svg [data-id="outcome"]').first();
  await expect(outcome).toContainText(MOVED);
  return MOVED.exec(await outcome.textContent())[0];
}

async function openEditor(page, text) {
  await page.goto(`#/embed?figure=${encodeURIComponent(text)}&v=2`);
  const widget = page.locator("#maker-widget");
  await expect(widget.locator(".picture-svg")).toBeVisible();
  return widget;
}

for (const [kind, text] of [["key map", KEYS], ["run", RUN]]) {
  test(`a ${kind} keeps its moved keys, from its button and from Share`, async ({ page }) => {
    const moved = await moveKeys(await openEditor(page, text));
    expect(wordsOf(await fromButton(page))).toContain(moved);
    expect(wordsOf(await fromShare(page))).toContain(moved);
    await share(page).getByRole("checkbox", { name: "Large text for slides" }).check();
    expect(wordsOf(await fromShare(page))).toMatch(/\d of \d/);
  });

  test(`a ${kind} keeps what was tried in Share's preview, also in another language`, async ({ page }) => {
    await openEditor(page, text);
    await openShare(page, "person");
    const moved = await moveKeys(previewWidget(page));
    expect(wordsOf(await fromShare(page))).toContain(moved);
    await share(page).getByRole("combobox", { name: "Language" }).selectOption("de");
    expect(wordsOf(await fromShare(page))).toContain(moved.replace("of", "von").replace(" keys", ""));
  });
}

test("a figure keeps its moment", async ({ page }) => {
  const widget = await openEditor(page, TIMED);
  await widget.evaluate((element) => element.seek(3));
  for (const save of [fromButton, fromShare]) {
    const words = wordsOf(await save(page));
    expect([words.includes("early"), words.includes("late")]).toEqual([true, false]);
  }
});

test("an exercise keeps its step, and has an answer only once that is on screen", async ({ page }) => {
  const widget = await openEditor(page, EXERCISE);
  const saved = async (save) => (await save(page).then(wordsOf)).match(/Start|How many|late/g);
  await widget.evaluate((element) => element.seek(60));
  expect(await saved(fromButton)).toEqual(["Start"]);
  await widget.getByRole("button", { name: "Next", exact: true }).click();
  await expect(widget.getByText("Choose an answer.")).toBeVisible();
  expect(await saved(fromButton)).toEqual(["How many"]);
  await widget.getByRole("button", { name: "2", exact: true }).click();
  await expect(widget.getByText("Right.")).toBeVisible();
  for (const save of [fromButton, fromShare]) expect(await saved(save)).toEqual(expect.arrayContaining(["How many", "late"]));
});

test("the home page's key map is saved with its moved keys while they are still on their way", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.goto("#/");
  await page.locator(".showcase").getByRole("button", { name: "librdkafka", exact: true }).click();
  expect(wordsOf(await fromButton(page))).toMatch(/\d+ of \d+ keys moved/);
});

test("a lesson is saved as it is on the page, or as it was tried in Share's preview", async ({ page }) => {
  await openLesson(page, "one-key-two-libraries");
  await openShare(page, "person");
  const moved = await moveKeys(previewWidget(page));
  expect(wordsOf(await fromShare(page))).toContain(moved);
  await closeShare(page);
  expect(wordsOf(await fromShare(page))).not.toContain(moved);
  await closeShare(page);
  await moveKeys(page.locator(".figure"));
  expect(wordsOf(await fromShare(page))).toContain(moved);
});

test("the playground is saved as it was tried in Share's preview, and otherwise as it is on the page", async ({ page }) => {
  await page.goto(`#/play?figure=${encodeURIComponent(RUN)}&v=2`);
  await openShare(page, "person");
  const moved = await moveKeys(previewWidget(page));
  expect(wordsOf(await fromShare(page))).toContain(moved);
  await closeShare(page);
  expect(wordsOf(await fromShare(page))).not.toContain(moved);
});

test("fonts are embedded whatever type their host sends, and a failure names its cause", async ({ page, course, log }) => {
  let isRefused = false;
  await page.route("**/*.woff2*", async (route) => {
    if (isRefused) return route.abort();
    const headers = { "content-type": "text/plain; charset=utf-8", "access-control-allow-origin": "*", "cache-control": "no-store" };
    return route.fulfill({ response: await route.fetch(), headers });
  });
  await course(`<logarium-widget figure="${KEYS}"></logarium-widget>`);
  const sources = String(await fromButton(page)).match(/src:url\(.*?,/g);
  expect(new Set(sources)).toEqual(new Set(["src:url(data:font/woff2;base64,"]));

  isRefused = true;
  await page.locator(".export summary").click();
  await page.getByRole("button", { name: "Save as PNG" }).click();
  await expect(page.locator(".download").getByRole("alert")).toHaveText(/its fonts could not be loaded/);
  await log.hear(/ERR_FAILED/);
});
