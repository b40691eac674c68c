// Every lesson in the browser. The native tests check each step's display list; these check what is rendered.
import { readFileSync } from "node:fs";


import { LESSONS } from "../../bench/frames.mjs";
import { expect, test } from "../course_page.mjs";
import { firstStepOf } from "../downloads.mjs";
import { IS_PUBLISHED } from "../fixtures.mjs";
import { LAPTOP, PHONE, expectNoFlaws, layoutFlaws, nextButton, openLesson, painted, pictureFlaws, settled, speedUp, step } from "../lesson_page.mjs";
import { openThroughPoster } from "../posters.mjs";

const read = (file) => readFileSync(new URL(`../../../static/lessons/${file}`, import.meta.url), "utf8");
const GROUPS = JSON.parse(read("index.json")).groups.map((group) => ({ ...group, lessons: group.lessons.filter((lesson) => lesson.scenarios) }));
// These are played to their end. The others skip the playback of their steps, to keep the suite short.
const isPlayed = ({ slug }) => process.env.LOGARIUM_LESSONS === "all" || LESSONS.includes(slug);
const PLAYED = GROUPS.flatMap((group) => group.lessons).filter(isPlayed);
const PRESSES_MAX = 60;
const TAGS = {
  "key-to-partition laptop": "@smoke",
  "grow-the-topic phone": "@client-views",
  "commit-in-two-phases phone": ["@transaction-views", "@steps"],
  "eager-rebalance phone": "@group-views",
};

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: "reduce" } });

/** Waits until the step of this button has played and is painted, and describes it, all in one call to the page. */
function stepAtRest(button) {
  return button.evaluate(async (button) => {
    // Two in which a press takes effect, and two in which its result is painted.
    const RESTING_FRAMES = 4;
    const { dataset } = button.closest(".step");
    for (let frames = 0; frames < RESTING_FRAMES; frames = dataset.state === "running" ? 0 : frames + 1) await new Promise(requestAnimationFrame);
    return { ...dataset, hasFocus: button === document.activeElement && !button.disabled, hasDiverged: document.querySelector(".step-reset") !== null };
  });
}

/** Does `work` while the page is transparent. It is laid out and takes input as usual, but no pixel is drawn. */
async function withoutPixels(page, work) {
  const sheet = await page.evaluateHandle(() => new CSSStyleSheet().replace("body { opacity: 0 }"));
  await sheet.evaluate((sheet) => void document.adoptedStyleSheets.push(sheet));
  try {
    await work();
  } finally {
    await sheet.evaluate((sheet) => sheet.replaceSync(""));
  }
}

const fastTest = test.extend({ frames: "fast" });

for (const { slug, title } of PLAYED) {
  for (const [name, viewport, colorScheme] of [["laptop", LAPTOP, "light"], ["phone", PHONE, "dark"]]) {
    const tag = TAGS[`${slug} ${name}`] ?? [];
    fastTest(`${slug} is finished by keyboard and fits a ${name} at every step`, { tag }, async ({ page, axe }) => {
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme });
      await openLesson(page, firstStepOf(slug));
      await expect(page.getByRole("heading", { level: 1 })).toHaveText(title);
      await speedUp(page);
      const button = await nextButton(page).elementHandle();
      const hasFocus = () => button.evaluate((element) => element === document.activeElement && !element.disabled);
      for (let press = 0; press < PRESSES_MAX && !(await hasFocus()); press += 1) await page.keyboard.press("Tab");

      async function walkToTheEnd() {
        for (let press = 0; press < PRESSES_MAX; press += 1) {
          const card = await stepAtRest(button);
          const message = `at step ${card.step} (${card.state})`;
          expect(card, `the same button has the focus, and the lesson's own path tells its story ${message}`).toMatchObject({ hasFocus: true, hasDiverged: false });
          await expectNoFlaws(page, { message, textMayScroll: viewport === PHONE && card.state === "end" });
          if (card.state === "end") break;
          await page.keyboard.press("Enter");
        }
        await expect(step(page).getByRole("heading", { name: "Takeaway" })).toBeVisible();
      }

      await axe();
      await withoutPixels(page, walkToTheEnd);
      await axe();
      for (const deeper of await step(page).getByRole("list").getByRole("button").all()) {
        await deeper.press("Enter");
        await expect(step(page)).not.toHaveAttribute("data-state", "end");
        await withoutPixels(page, walkToTheEnd);
      }
    });
  }
}

/** Clicks a button, waits for the text that it leads to, and skips the playback. Returns the step card's data. */
function skipWith(page, selector) {
  return page.evaluate(async (selector) => {
    const card = document.querySelector(".lesson .step");
    const next = card.querySelector(".step-next");
    for (let button = card.querySelector(selector); button; button = next.textContent.startsWith("Skip to the result") && next) {
      const before = card.textContent;
      button.click();
      do await new Promise(requestAnimationFrame);
      while (card.textContent === before || next.hasAttribute("aria-busy"));
    }
    return { ...card.dataset };
  }, selector);
}

/**
 * Painting takes time and does not affect the text, and after a resize the picture keeps its old width for a frame.
 * A stylesheet also hides the picture that replaces a poster. The rest is laid out as usual, but transparent.
 * Returns a function that shows everything again.
 */
async function hidePicture(page) {
  await page.evaluate(async () => void document.adoptedStyleSheets.push(await new CSSStyleSheet().replace(".lesson .figure > * { display: none } body { opacity: 0 }")));
  return () => page.evaluate(() => void document.adoptedStyleSheets.pop());
}

/** Returns a function that changes the size for which the page is laid out. That costs less than resizing its window. */
async function resizerOf(page) {
  const session = await page.context().newCDPSession(page);
  return (size) => session.send("Emulation.setDeviceMetricsOverride", { ...size, deviceScaleFactor: 1, mobile: false, dontSetVisibleSize: true });
}

/** Checks the layout of every page from here to the closing one. Returns the ids of the steps on the way. */
async function expectPathToFit(page, slug, resize) {
  const ids = [];
  const sizes = [LAPTOP, PHONE];
  await resize(LAPTOP);
  let card = await step(page).evaluate(({ dataset }) => ({ ...dataset }));
  for (let isAnswer = false; ; ) {
    ids.push(card.step);
    // The tests that play a lesson measure these pages at both sizes, but they answer no question.
    const isMeasured = isPlayed({ slug }) && !isAnswer && ["resting", "question"].includes(card.state);
    if (!isMeasured) {
      // Resizing costs a third of what taking the step again in a second visit would.
      for (const size of sizes) {
        if (size === sizes[1]) await resize(size);
        const flaws = () => layoutFlaws(page, { size, textMayScroll: card.state === "end" && size === PHONE });
        await expect.poll(flaws, `${slug}, act ${card.act}, step ${card.step} (${card.state}), ${size.width} px`).toEqual([]);
      }
      sizes.reverse();
    }
    if (card.state === "end") return ids.filter(Boolean);
    const isQuestion = card.state === "question";
    if (isQuestion) {
      await page.locator(".question-choices button").first().dispatchEvent("click");
      await expect(nextButton(page)).toHaveText("Check my answer");
    }
    card = await skipWith(page, ".step-next");
    if (isQuestion) await expect(step(page).locator(".verdict")).toHaveText(/^(You were right|Not quite)\. \S/);
    isAnswer = isQuestion;
  }
}

// A chapter shares a page. In the development build, where one edited lesson is tested, each has a test of its own.
const WALKS = GROUPS.flatMap(({ lessons }) => (IS_PUBLISHED ? [lessons] : lessons.map((lesson) => [lesson])));
// The quick test walks this lesson after an edit to the layout. It has goals, questions and a long list of deeper acts.
const FULLEST = "share-the-work";

for (const lessons of WALKS) {
  const tag = lessons.some(({ slug }) => slug === FULLEST) ? "@fit" : [];
  test(`every step, goal, question, answer and closing page fits a laptop and a phone: ${lessons.map(({ slug }) => slug).join(", ")}`, { tag }, async ({ page, axe }) => {
    test.slow();
    const resize = await resizerOf(page);
    for (const { slug, title } of lessons) {
      await resize(LAPTOP);
      await (IS_PUBLISHED ? openThroughPoster(page, slug) : page.goto(`#/learn/${firstStepOf(slug)}`));
      await expect(page.locator("#app").getByRole("heading", { level: 1 })).toHaveText(title);
      await expect(page.locator(".lesson .picture-svg g").first()).toBeAttached();
      if (slug === lessons.at(-1).slug) await axe();

      const showPicture = await hidePicture(page);
      const ids = await expectPathToFit(page, slug, resize);
      const deeperActs = await page.locator(".closing .acts li").count();
      for (let act = 1; act <= deeperActs; act += 1) {
        await skipWith(page, `.acts li:nth-child(${act}) button`);
        ids.push(...(await expectPathToFit(page, slug, resize)));
      }
      expect(new Set(ids).size, `steps of ${slug}`).toBe(read(`${slug}.toml`).match(/^\[\[act\.step\]\]/gm).length);
      await showPicture();
    }
  });
}

test.describe("a step shows its command and the output", () => {
  const CASES = [
    ["create-and-describe", "dot", "--create --topic web.clicks", "Created topic web.clicks."],
    ["create-and-describe", "described", "--describe", "Leader:"],
    ["create-and-describe", "alone", "--replication-factor 2", "cannot be reached"],
    ["move-replicas", "generate", "--topics-to-move-json-file topics.json", "Current partition replica assignment"],
    ["change-the-count-safely", "keyless-grow", "--alter", "(no output)"],
  ];

  async function expectCommand(root, command, output) {
    for (const [name, text] of [["Command", command], ["Output", output]]) {
      const box = root.getByRole("group", { name, exact: true });
      await expect(box).toContainText(text);
      await expect(box).toBeInViewport({ ratio: 1 });
      await expect.poll(() => box.evaluate((box) => box.clientHeight >= Math.min(box.scrollHeight, 48)), `${name} has room`).toBe(true);
    }
    await expect.poll(async () => (await root.locator(".figure").boundingBox())?.height).toBeGreaterThanOrEqual(280);
  }

  test("on the lesson page", { tag: "@fit" }, async ({ page, axe }) => {
    for (const [slug, id, command, output] of CASES) {
      await openLesson(page, `${slug}?step=${id}`);
      for (const viewport of [PHONE, LAPTOP]) {
        await page.setViewportSize(viewport);
        await expectCommand(page, command, output);
        await painted(page);
        await expectNoFlaws(page, { message: `at step ${id}` });
      }
    }
    await axe();
  });

  test("even if another panel was open, and until the run changes", async ({ page }) => {
    await openLesson(page, "create-and-describe?step=dot");
    await page.getByRole("button", { name: "Events" }).click();
    await nextButton(page).click();
    await expectCommand(page, "web_clicks", "collides with");
    await openLesson(page, "change-the-count-safely?step=break");
    await expect(page.locator(".step-command")).toHaveCount(0);
  });

  test("in a widget", async ({ course, axe }) => {
    for (const [slug, id, command, output] of CASES) {
      const widget = await course(`<logarium-widget lesson="${slug}" step="${id}"></logarium-widget>`, { width: 640 });
      await widget.evaluate((widget) => widget.scrollIntoView());
      await expectCommand(widget, command, output);
      expect((await widget.boundingBox()).height).toBe(680);
    }
    await axe();
  });
});

test("the checks of layout and picture can fail", async ({ page }) => {
  await openLesson(page, "key-to-partition");
  await settled(page);
  const flaws = async () => [...(await layoutFlaws(page)), ...(await pictureFlaws(page))].join("\n");
  await expectNoFlaws(page);
  const spoilers = [
    [/the page scrolls[^]*\.step-next is not on screen/, ".lesson", "height", "1400px"],
    [/the text scrolls/, ".caption", "height", "900px"],
    [/cuts off its content/, ".lesson h1", "cssText", "height: 20px; overflow: hidden"],
    [/is under 12 px/, ".picture-svg text", "fontSize", "11px"],
    [/is clipped/, ".picture-svg text", "translate", "2000px 0"],
  ];
  for (const [flaw, selector, property, value] of spoilers) {
    const element = page.locator(selector).first();
    await element.evaluate((element, [property, value]) => void (element.style[property] = value), [property, value]);
    expect(await flaws()).toMatch(flaw);
    await element.evaluate((element) => element.removeAttribute("style"));
    await painted(page);
  }
  await page.locator("[data-show]").first().evaluate((words) => void (words.dataset.show = "key:nobody"));
  expect(await flaws()).toBe("key:nobody is not in the picture");
  await page.locator(".picture-svg text").first().evaluate((text) => text.after(text.cloneNode(true)));
  expect(await flaws()).toMatch(/overlaps/);
});
