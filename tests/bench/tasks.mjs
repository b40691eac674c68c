// The longest main-thread task after each press of a step's button and each change of view, as CPU time of the page's
// thread in Chromium's trace. Arguments name lessons or `playground`; without any, it measures the benchmark's own.
import { launch } from "../browser/chromium.mjs";
import { compare } from "./compare.mjs";
import { LESSONS, MORE_LESSONS } from "./frames.mjs";
import { serveSites } from "./sites.mjs";

/** Long enough for a lesson to prepare its next step. */
const READING_MS = 1_500;
/** Lessons whose steps simulate the most, beside those in the other lists. */
const HEAVY_LESSONS = ["one-dead-leader", "move-replicas"];
const CATEGORIES = ["disabled-by-default-devtools.timeline", "blink.user_timing"];
/** Lessons play in real time and leave the processor mostly idle. A browser records one trace at a time. */
const BROWSERS = 3;
const MARK = "input: ";

const sites = await serveSites();

/** Each input with the longest task that ends between it and the next, longest first. */
function longestTasks(events) {
  const marks = events.filter(({ name }) => name.startsWith(MARK)).sort((one, other) => one.ts - other.ts);
  const tasks = events.filter(({ name, pid, tid, tdur }) => name === "RunTask" && tdur && pid === marks[0]?.pid && tid === marks[0].tid);
  if (tasks.length === 0) throw new Error("the trace has no tasks with CPU times");
  const longest = marks.map((mark, index) => {
    const own = tasks.filter(({ ts, dur }) => ts + dur >= mark.ts && ts + dur < (marks[index + 1]?.ts ?? Infinity));
    return { input: mark.name.slice(MARK.length), ms: own.reduce((most, { tdur }) => Math.max(most, tdur), 0) / 1_000 };
  });
  return longest.sort((one, other) => other.ms - one.ms);
}

/** The longest task of `use` on a first visit, in which the browser has compiled nothing yet. */
async function traced(browser, address, use) {
  const context = await browser.newContext({ viewport: { width: 1366, height: 680 }, serviceWorkers: "block" });
  const page = await context.newPage();
  page.setDefaultTimeout(120_000);
  await page.goto(address);
  await page.locator(".figure[data-view] [role=treeitem]").first().waitFor({ state: "attached" });
  await browser.startTracing(page, { categories: CATEGORIES });
  await use(page, (input) => page.evaluate((name) => void performance.mark(name), MARK + input));
  const { traceEvents } = JSON.parse(await browser.stopTracing());
  await context.close();
  const [{ input, ms }] = longestTasks(traceEvents);
  return { time: ms, note: `after ${input}` };
}

/** Goes to every view that is offered. */
async function changeViews(page, mark) {
  const show = async (title, choose) => {
    await mark(`${title} view`);
    await choose();
    await page.locator(`.figure[data-view=${title.toLowerCase()}] .picture-svg text`).first().waitFor({ state: "attached" });
    await page.waitForTimeout(500);
  };
  const more = page.locator(".more-views select");
  for (const label of await more.locator("option:not([value=''])").allTextContents()) {
    await show(label.replace(/ view$/, ""), () => more.selectOption({ label }));
  }
  for (const tab of await page.locator(".view-tabs button").all()) {
    // Earlier releases name a tab like its view.
    await show((await tab.getAttribute("data-tab")) ?? (await tab.textContent()), () => tab.click());
  }
}

/** Presses the button through a lesson's main path, with a pause before each press. */
async function takeSteps(page, mark, pauseMs) {
  // At a higher speed, a frame has more to do.
  for (let press = 0; press < 3; press += 1) await page.keyboard.press("]");
  const button = page.locator(".step-next");
  for (let label = await button.textContent(); !label.startsWith("Wrap up"); label = await button.textContent()) {
    await page.waitForTimeout(pauseMs);
    await mark(`"${label}"`);
    await button.click();
    await page.locator('.step:not([data-state="running"])').waitFor();
  }
}

async function measure(browser, name) {
  const judge = (what, bases, route, use) => compare(`longest task in ms, ${what}`, bases, (base) => traced(browser, base + route, use));
  if (name === "playground") return judge(name, sites.bases, "#/play?scenario=shop", changeViews);
  const bases = sites.withLesson(name);
  await judge(`${name}, without a pause`, bases, `#/learn/${name}`, (page, mark) => takeSteps(page, mark, 0));
  await judge(`${name}, with time to read`, bases, `#/learn/${name}`, async (page, mark) => {
    await takeSteps(page, mark, READING_MS);
    await changeViews(page, mark);
  });
}

const named = process.argv.slice(2);
const left = named.length > 0 ? named : [...new Set([...LESSONS, ...MORE_LESSONS, ...HEAVY_LESSONS, "playground"])];
await Promise.all(Array.from({ length: BROWSERS }, async () => {
  const browser = await launch();
  while (left.length > 0) await measure(browser, left.shift());
  await browser.close();
}));
await sites.close();
