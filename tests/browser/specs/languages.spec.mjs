// Widgets in other languages. The pseudo-language en-XA accents every vowel, so a plain vowel is untranslated text.
import { readFileSync } from "node:fs";

import { expect, heard, test } from "../course_page.mjs";

test.use({ downloads: true });

const KAFKA_WORDS = readFileSync(new URL("../../../crates/app/player/tests/views/kafka_words.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => !line.startsWith("#"))
  .flatMap((line) => line.split(/\s+/));
// A file format, and the topics of the figures below.
const NAMES = ["GIF", "orders", "events"];
// Kafka's configs and errors have dots or underscores, and names such as group-1 and murmur2 end in a digit.
const IDENTIFIER = /\b\w+([._]\w+)+|\b[a-z]+-?\d+/g;

// The author's own text has no vowels, so that only Logarium's is left to find.
const GROUP = "group\ntopic orders partitions=2 | 3\ngroup c1,c2\n8s c3 join";
const EXERCISE = `group
topic orders partitions=2 | 3
group c1,c2
step "1st"
ask "2nd?" idle=0 | 1 | 2
c3 join
goal "3rd"
hint "Hm"
expect idle=0`;
const LESSON = `title = "Ttl"
scenario.topic = [{ name = "orders", partitions = 2 }]
step = [{ caption = "1st", view = "topic" }, { caption = "2nd", view = "topic" }]`;

const figure = (text, attributes = "") => `<logarium-widget figure='${text}' ${attributes}></logarium-widget>`;
const lesson = (attributes) => `<logarium-widget ${attributes}><script type="application/toml">${LESSON}</script></logarium-widget>`;
const catalog = (tag, entries) => `data:,${encodeURIComponent(`msgid ""\nmsgstr "Language: ${tag}\\n"\n\n${entries}\n`)}`;
const play = (text) => `msgctxt "playback"\nmsgid "Play"\nmsgstr "${text}"`;
const root = (widget) => widget.locator(".widget:not(.widget-poster)");
const setLanguage = (widget, tag) => widget.evaluate((element, value) => (element.language = value), tag);

/** The words with a plain vowel that a reader can see or hear, outside the elements that are marked as English. */
async function englishIn(widget) {
  const texts = await root(widget).evaluate((top) =>
    [...top.querySelectorAll("*")].filter((element) => element.closest("[lang]").getAttribute("lang") !== "en").flatMap((element) => [
      ...[...element.childNodes].filter((node) => node instanceof Text).map((node) => node.data),
      ...["aria-label", "aria-valuetext", "title", "placeholder"].map((name) => element.getAttribute(name) ?? ""),
    ]));
  const isEnglish = (word) => /^[a-z]+$/i.test(word) && /[aeiouy]/i.test(word) && !KAFKA_WORDS.includes(word) && !NAMES.includes(word);
  return [...new Set(texts.filter((text) => text.replace(IDENTIFIER, "").match(/\p{L}+/gu)?.some(isEnglish)))];
}

/** The classes of the visible elements that stick out of the widget, or whose text does not fit them. */
function overflowing(widget) {
  return root(widget).evaluate((top) => {
    const { left, right } = top.getBoundingClientRect();
    const scrolls = (element) => element !== top && (getComputedStyle(element).overflowX === "auto" || scrolls(element.parentElement));
    const shown = [...top.querySelectorAll(":not(svg *, .hidden-visually, .hidden-visually *)")].filter((element) => element.checkVisibility());
    return shown.filter((element) => {
      const box = element.getBoundingClientRect();
      const isCut = element.matches("button, .time, .step-buttons, .step-meter") && element.scrollWidth > element.clientWidth + 1;
      return isCut || (box.width > 0 && !scrolls(element) && (box.left < left - 1 || box.right > right + 1));
    }).map((element) => `${element.localName}.${element.getAttribute("class")}`);
  });
}

async function expectTranslated(widget) {
  await expect(root(widget)).toHaveAttribute("lang", "en-XA");
  await expect(widget.locator(".picture-box")).toHaveAttribute("lang", "en-XA");
  await expect.poll(() => englishIn(widget)).toEqual([]);
  await expect.poll(() => overflowing(widget)).toEqual([]);
}

test.describe("in the pseudo-language on a phone", () => {
  const open = async ({ page, course }, html) => {
    await page.setViewportSize({ width: 375, height: 800 });
    return course(html, { width: 375 });
  };

  test("a key map has no English", async ({ page, course, log }) => {
    const widget = await open({ page, course }, '<logarium-widget view="keys" keys="k1,k2,k3" language="en-XA"></logarium-widget>');
    await expectTranslated(widget);
    await widget.evaluate((element) => (element.partitions = 5));
    await expectTranslated(widget);
    expect(["simulator", "tools"].flatMap((part) => log.requestsFor(`/${part}.wasm`))).toEqual([]);
  });

  test("a figure, its replay and its menu have no English", async ({ page, course, axe }) => {
    const widget = await open({ page, course }, figure(GROUP, 'language="en-XA" speed="0.1"'));
    await expectTranslated(widget);
    await widget.getByRole("radio", { name: "3" }).check();
    await expect(widget.locator(".time .replaying")).toBeVisible();
    await expectTranslated(widget);
    await widget.locator(".time .replaying button").click();
    await widget.locator(".export summary").click();
    await expectTranslated(widget);
    await axe();
  });

  test("an exercise has no English from its first step to its score", async ({ page, course }) => {
    const widget = await open({ page, course }, figure(EXERCISE, 'language="en-XA" speed="100"'));
    await expectTranslated(widget);
    await widget.evaluate((element) => element.next());
    await widget.locator(".exercise-choices button").first().click();
    await expect(widget.locator(".exercise-feedback .is-wrong")).toBeVisible();
    await expectTranslated(widget);
    await widget.locator(".exercise-next").click();
    await widget.locator(".step-hint").click();
    await expectTranslated(widget);
    await widget.locator(".exercise-show").click();
    await expect(widget.locator(".goal.over")).toBeVisible();
    await expectTranslated(widget);
  });

  test("a teacher's lesson has no English up to its end", async ({ page, course }) => {
    const widget = await open({ page, course }, lesson('language="en-XA" view="topic" controls="play speed reset undo link"'));
    await expectTranslated(widget);
    await expect(async () => {
      await widget.locator(".step-next").click();
      await expect(widget.locator(".step")).toHaveAttribute("data-state", "end", { timeout: 500 });
    }).toPass();
    await expectTranslated(widget);
  });
});

test("widgets on one page have their own languages, and what stays English says so", async ({ page, course }) => {
  await course(`<div lang="fr">${figure(`${GROUP}\ncaption "Trois membres"`)}</div>${figure(GROUP, 'language="en-XA"')}
    ${figure(GROUP.replace("group", "sequence"), 'language="en-XA"')}
    <logarium-widget lesson="zombie-fencing" language="en-XA"></logarium-widget>`);
  const [english, pseudo, sequence, shipped] = await page.locator("logarium-widget").all();
  for (const widget of [pseudo, sequence, shipped]) await widget.evaluate((element) => element.ready.then(() => null));
  await expect(root(english)).toHaveAttribute("lang", "en");
  await expect(english.locator("figcaption")).toHaveAttribute("lang", "fr");
  await english.getByRole("radio", { name: "3" }).check();
  await expect(english.locator(".previous")).toHaveAttribute("aria-label", "Previous result");
  await pseudo.scrollIntoViewIfNeeded();
  await expectTranslated(pseudo);
  await sequence.scrollIntoViewIfNeeded();
  await expect(sequence.locator(".picture-box")).toHaveAttribute("lang", "en");
  await expect.poll(() => englishIn(sequence)).toEqual([]);
  await expect(root(shipped)).toHaveAttribute("lang", "en");
  await expect(shipped.getByRole("button", { name: "Previous step" })).toBeVisible();
});

test("Kafka's names in a translated label are marked as English, and the label stays whole", async ({ course }) => {
  const widget = await course('<logarium-widget view="transaction" language="de"></logarium-widget>');
  const row = widget.getByRole("treeitem", { name: /read_committed/ }).first();
  await expect(row.locator('[lang="en"]').first()).toHaveText("read_committed");
  expect((await row.textContent()).replace("read_committed", "")).toMatch(/[a-zäöü]{4}/i);
  await expect(widget.locator('[role=treeitem][aria-label*="read_committed"]')).toHaveCount(0);
  await expect(widget.getByRole("tree")).toHaveAccessibleName("Transaktion");
});

test("a translated widget without steps keeps the teacher's title as its name", async ({ course }) => {
  const widget = await course(lesson('language="de" steps="none"'));
  await expect(widget.getByRole("tree")).toHaveAccessibleName("Ttl");
});

// The key map translates its refusal. The producer view passes the same input to the simulator, whose errors are English.
for (const [attributes, language, message] of [
  ['view="keys"', "de", "Eine Liste fasst höchstens"],
  ['view="producer" scenario="grow-the-topic"', "en", "A list takes at most"],
]) {
  test(`a refused input is marked with the language of its message, which is ${language}`, async ({ course }) => {
    const widget = await course(`<logarium-widget ${attributes} language="de"></logarium-widget>`, { width: 1000 });
    await expect(widget.locator(".picture-box")).toHaveAttribute("lang", "de");
    await widget.getByRole("textbox").fill("k-1..99999999");
    await widget.getByRole("textbox").press("Enter");
    await expect(widget.locator(".picture-problem")).toContainText(message);
    await expect(widget.locator(".picture-problem")).toHaveAttribute("lang", language);
  });
}

test("the reason why a button is disabled is in the picture's language", async ({ page, course }) => {
  // The switch then shows its result at once, so the buttons do not move during a replay.
  await page.emulateMedia({ reducedMotion: "reduce" });
  const widget = await course('<logarium-widget view="transaction" language="zh"></logarium-widget>', { width: 1000 });
  await widget.getByRole("button", { name: "关", exact: true }).click();
  await widget.locator('.picture-control[data-control$="/commit"] [aria-disabled="true"]').press("Enter");
  await expect(widget.locator(".picture-problem")).toContainText("没有事务时");
  await expect(widget.locator(".picture-problem")).toHaveAttribute("lang", "zh");
});

for (const attribute of ["language", "data-language"]) {
  test(`${attribute} on the script tag applies to fences, unless their first line has another`, async ({ page, host, baseURL }) => {
    const fence = (text) => `<pre><code class="language-logarium">${text}</code></pre>`;
    await page.goto(host(`<!doctype html><html lang="en"><title>Course</title>
      <script type="module" src="${baseURL}logarium.js" ${attribute}="en-XA"></script>
      ${fence("keys k1,k2")}${fence("keys k1,k2 language=en")}`));
    await expect(page.locator("logarium-widget")).toHaveCount(2);
    const [first, second] = await page.locator("logarium-widget").all();
    await expectTranslated(first);
    await expect(second.getByRole("tree", { name: "Keys and their partitions" })).toBeAttached();
  });
}

test("a frame takes its language from its address, and Present follows it", async ({ page }) => {
  await page.goto(`frame.html?language=en-XA&figure=${encodeURIComponent(GROUP)}`);
  const widget = page.locator("logarium-widget");
  await expectTranslated(widget);
  await widget.evaluate((element) => element.present());
  await expect(widget.locator(".present-exit")).toHaveText(/^É+xí+t$/);
});

for (const [tag, shipped] of [["de-AT", "de"], ["ES", "es"], ["zh-Hans", "zh"]]) {
  test(`${tag} uses the shipped catalog`, async ({ course, log }) => {
    const widget = await course(figure(GROUP.replace("group", `group language=${tag}`)));
    await expect(root(widget)).toHaveAttribute("lang", shipped);
    await expect(widget.locator(".time-play")).not.toHaveAttribute("aria-label", "Play");
    expect(log.requests.filter((url) => url.includes("/languages/"))).toHaveLength(1);
  });
}

test("a teacher's catalog adds a language, and its markup stays text", async ({ course }) => {
  const messages = catalog("fr", `${play("<b>Lire</b>")}\n\nmsgid "Save as {format}"\nmsgstr "<img src=x> **{format}**"`);
  const widget = await course(figure(GROUP, `messages="${messages}"`));
  await expect(root(widget)).toHaveAttribute("lang", "fr");
  await expect(widget.locator(".time-play")).toHaveAttribute("aria-label", "<b>Lire</b>");
  await expect(widget.locator(".export button").first()).toHaveText("<img src=x> **SVG**");
  await expect(widget.locator("img")).toHaveCount(0);
  await expect(widget.getByRole("slider", { name: "Simulated time" })).toBeVisible();
});

test("a teacher's catalog corrects a language, and leaves its other messages", async ({ course }) => {
  const widget = await course(figure(GROUP, `language="en-XA" messages="${catalog("en-XA", play("Ls"))}"`));
  await expect(widget.locator(".time-play")).toHaveAttribute("aria-label", "Ls");
  await expectTranslated(widget);
});

test("a catalog's bad message is reported once, and only in the console", async ({ page, course, log }) => {
  const warnings = [];
  page.on("console", (message) => warnings.push(message.text()));
  const messages = catalog("fr", `msgid "Hint"\nmsgstr "{indice}"\n\n${play("Lire")}`);
  await course(figure(GROUP, `messages="${messages}"`).repeat(2));
  for (const widget of await page.locator("logarium-widget").all()) {
    await widget.scrollIntoViewIfNeeded();
    await expect(widget.locator(".time-play")).toHaveAttribute("aria-label", "Lire");
  }
  await log.hear(/^console warning: .*Line 5: .*not used/);
  await expect(page.locator(".widget-message")).toHaveCount(0);
  expect([warnings.length, await heard(page)]).toEqual([1, []]);
});

for (const [file, attributes, language, text] of [["iso-8859-2.po", "", "pl", "każdego"], ["serbian-latin.po", 'language="sr@latin"', "sr-Latn", "hešira"]]) {
  test(`a widget reads ${file}`, async ({ course }) => {
    const bytes = readFileSync(new URL(`../../data/catalogs/${file}`, import.meta.url));
    const widget = await course(figure("keys k1,k2", `${attributes} messages="data:;base64,${bytes.toString("base64")}"`));
    await expect(root(widget)).toHaveAttribute("lang", language);
    await expect(widget.locator(".picture-svg")).toContainText(text);
  });
}

for (const [name, attributes, message, code, fallback] of [
  ["a broken catalog", `language="en-XA" messages="data:,Not%20found"`, /Line 1/, "language.catalog", "en-XA"],
  ["a catalog in an undeclared charset", `language="en-XA" messages="data:,%E9"`, /messages: The file is not valid UTF-8/, "language.catalog", "en-XA"],
  ["a missing catalog", 'language="en-XA" messages="missing.po"', /missing\.po.*404/, "file.unreachable", "en-XA"],
  ["Traditional Chinese without a catalog", 'language="zh-TW"', /no translation for "zh-TW"/, "language.unknown", "en"],
]) {
  test(`${name} is reported, and the widget works`, async ({ page, course, log }) => {
    const widget = await course(figure(GROUP, attributes));
    await expect(widget.locator(".widget-message")).toHaveText([message]);
    await log.hear(message, ...(code === "file.unreachable" ? [/404/] : []));
    expect(await heard(page)).toMatchObject([{ kind: "error", code }]);
    await expect(root(widget)).toHaveAttribute("lang", fallback);
    await expect(widget.locator(".picture-svg")).toContainText("c3");
  });
}

test("an exercise keeps its step and its score when the language changes", async ({ course }) => {
  const widget = await course(figure(EXERCISE, 'speed="100"'));
  await widget.evaluate((element) => element.addEventListener("logarium-score", ({ detail }) => (window.marks = detail.marks)));
  await widget.evaluate((element) => element.next());
  await widget.locator(".exercise-choices button").nth(1).click();
  await expect(widget.locator(".exercise-feedback .is-right")).toBeVisible();
  await setLanguage(widget, "en-XA");
  await expectTranslated(widget);
  await expect(widget.locator(".exercise-text")).toHaveText("2nd?");
  await expect(widget.locator(".exercise-feedback .is-right")).toBeVisible();
  expect(await widget.evaluate(() => window.marks)).toBe("1-");
});

test("a figure and a lesson keep their place when the language changes", async ({ page, course }) => {
  const run = await course(figure(GROUP, 'speed="100"') + lesson('view="topic"'));
  const steps = page.locator("logarium-widget").last();
  await run.getByRole("radio", { name: "3" }).check();
  await steps.evaluate(async (element) => (await element.ready).next());
  await steps.evaluate((element) => element.next());
  await expect(steps.locator(".step-text")).toContainText("2nd");
  for (const widget of [run, steps]) {
    await setLanguage(widget, "en-XA");
    await widget.scrollIntoViewIfNeeded();
    await expectTranslated(widget);
  }
  await expect(run.getByRole("radio", { name: "3" })).toBeChecked();
  await expect(steps.locator(".step-text")).toContainText("2nd");
  await setLanguage(steps, null);
  await expect(steps.locator(".step-meter")).toHaveText("Step 2 of 2");
});

test("an English page requests neither a catalog nor its parser, whatever its lang is", async ({ page, course, log }) => {
  await course(`<div lang="de">${figure(GROUP)}<logarium-widget view="keys" language="en-GB"></logarium-widget></div>`);
  await page.locator("logarium-widget").last().evaluate((element) => element.ready.then(() => null));
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  expect(log.requests.filter((url) => /\/languages\/|\/catalogs\.wasm/.test(url))).toEqual([]);
});
