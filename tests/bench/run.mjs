// Measures the app in Chromium on software raster: renders of Yew while nothing changes, and main-thread time per frame
// in lessons, with 300 and 1,000 moving records, and while a group of 200 members and 1,000 partitions rebalances.
// Started by `cargo xtask bench`. Prints one line for each target, and exits with 1 if one is missed.
// Arguments select what to measure: lessons, `idle`, `tabs`, `crowds`, `long` or `overview`.
import { readFileSync } from "node:fs";

import { launch } from "../browser/chromium.mjs";
import { compare, median } from "./compare.mjs";
import { LESSONS, MORE_LESSONS, frameTimes, lessonTimes, tabTime } from "./frames.mjs";
import { serveSites } from "./sites.mjs";
import { VIEW_LIST } from "./uses.mjs";

const sites = await serveSites();
const [ownBase] = sites.bases;
const browser = await launch();
let failed = 0;

function judge(what, value, most) {
  const holds = value <= most;
  failed += holds ? 0 : 1;
  console.log(`${holds ? "met   " : "MISSED"} ${what.padEnd(72)} ${value.toFixed(2).padStart(8)}  (at most ${most})`);
}

// A cluster in which so many records are on their way at any time: each burst travels for a second.
function crowd(records) {
  const workload = { topic: "events", key_pattern: { prefix: "user-", count: records }, every: "1 s", burst: records, value: "x" };
  return {
    name: "crowd",
    topic: [{ name: "events", partitions: 12 }],
    producer: [{ name: "orders", client: "java", workload }],
    network: { delay: "1 s" },
    duration: "10 min",
  };
}

// One record that travels for so long that nothing changes while it is watched.
const quiet = {
  name: "quiet",
  topic: [{ name: "events", partitions: 3 }],
  producer: [{ name: "orders", client: "java", workload: { topic: "events", keys: ["user-1"], every: "1 s" } }],
  network: { delay: "1 h" },
  duration: "10 h",
};

// A group that rebalances all the time: of 200 members one joins every 100 ms.
const group = {
  name: "group",
  cluster: { brokers: 3 },
  topic: [{ name: "events", partitions: 1000, replication_factor: 1 }],
  consumer: Array.from({ length: 200 }, (_, number) => ({
    name: `member-${number}`,
    subscribe: ["events"],
    start: `${number * 100} ms`,
    configs: { "group.id": "g", "group.protocol": "consumer" },
  })),
  duration: "10 min",
};

const system = JSON.parse(readFileSync(new URL("overview.json", import.meta.url), "utf8"));

// `start` is the simulated time at which the page opens, in milliseconds.
async function play(base, scenario, view, { speed, start = 0 } = {}) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  const page = await context.newPage();
  await page.goto(base);
  const link = await page.evaluate(async ([scenario, start]) => {
    const api = await import(new URL("logarium.js", document.baseURI).href);
    await api.default();
    const simulation = new api.Simulation(scenario);
    simulation.seek(start);
    return simulation.link();
  }, [scenario, start]);
  await page.goto(`${base}#/s/${encodeURIComponent(link)}?debug`);
  await page.reload();
  await page.locator("#loading").waitFor({ state: "detached" });
  const tab = page.locator(`.view-tabs [data-tab=${view.toLowerCase()}]`);
  const more = page.locator(VIEW_LIST);
  await more.waitFor();
  await ((await tab.isVisible()) ? tab.click() : more.selectOption(view.toLowerCase()));
  // The reference has tabs for some views, and a time bar that does not fold.
  for (const unfold of await page.locator(".time-more").all()) await unfold.click();
  if (speed) await page.getByRole("combobox", { name: /speed/i }).selectOption({ label: speed });
  await page.getByRole("button", { name: /^play/i }).first().click();
  return { context, page };
}

async function frameTime(base, scenario, view, start) {
  const { context, page } = await play(base, scenario, view, { start });
  // The button is below a tall stage.
  await page.evaluate(() => scrollTo(0, 0));
  await page.waitForTimeout(4_000);
  const { ms, count } = await frameTimes(page, 6_000);
  await context.close();
  return ms / count;
}

// A frame of 6 topics, 60 partitions, 8 producers and 4 groups may cost as much as one of the slowest other case.
async function judgeOverview() {
  const [times, ratios] = [[], []];
  for (let round = 0; round < 3; round++) {
    const inGroup = await frameTime(ownBase, group, "Group");
    const time = await frameTime(ownBase, system, "Overview");
    const inTimeline = await frameTime(ownBase, group, "Timeline");
    times.push(time);
    ratios.push(time / Math.max(inGroup, inTimeline));
  }
  judge(`Overview frame of 60 partitions (${median(times).toFixed(2)} ms) / frame of 200 members`, median(ratios), 1);
}

async function renders(page) {
  const text = await page.locator(".overlay .total").textContent();
  return Number(text.split(" ")[0]);
}

async function judgeIdle() {
  for (const view of ["Topic", "Cluster"]) {
    const still = await play(ownBase, quiet, view, { speed: "0.1×" });
    // The start of the cluster is over by then; one request is on its way.
    await still.page.waitForTimeout(3_000);
    await still.page.getByRole("button", { name: /^pause/i }).first().click();
    await still.page.waitForTimeout(1_000);
    const before = await renders(still.page);
    await still.page.waitForTimeout(2_000);
    judge(`Yew renders in 2 s without a change, ${view} view`, (await renders(still.page)) - before, 0);
    await still.context.close();
  }
}

async function judgeLesson(slug) {
  let ownIdleRenders = 0;
  await compare(`main-thread ms a frame, ${slug}`, sites.bases, async (base) => {
    const { worst, idleRenders } = await lessonTimes(browser, base, slug);
    if (base === ownBase) ownIdleRenders += idleRenders;
    return { time: worst.ms, note: `step ${worst.number}` };
  });
  judge(`Yew renders at rest, ${slug}`, ownIdleRenders, 0);
}

async function judgeTabs() {
  for (const [tab, button] of [["Transactions", "Commit: Producer"], ["Rebalances", "Add a consumer"]]) {
    await compare(`main-thread ms a frame, ${tab} tab`, sites.bases, async (base) => ({ time: await tabTime(browser, base, tab, button) }));
  }
}

async function frames(what, scenario, view, start) {
  await compare(`main-thread ms a frame, ${what}, ${view} view`, sites.bases, async (base) => ({ time: await frameTime(base, scenario, view, start) }));
}

async function judgeCrowds() {
  for (const view of ["Topic", "Producer", "Keys"]) await frames("1000 moving records", crowd(1000), view);
  for (const view of ["Group", "Timeline", "Overview"]) await frames("200 members rebalance", group, view);
  for (const records of [300, 1000]) await frames(`${records} moving records`, crowd(records), "Cluster");
  await frames("200 members rebalance", group, "Cluster");
}

// Explanations search the past, which must not make a frame dearer as a run grows.
async function judgeLongRun() {
  const scenario = { ...system, duration: "40 min" };
  for (const view of ["Overview", "Group"]) await frames("after 30 simulated minutes", scenario, view, 30 * 60_000);
}

const PARTS = { idle: judgeIdle, tabs: judgeTabs, crowds: judgeCrowds, long: judgeLongRun, overview: judgeOverview };
const named = process.argv.slice(2);
for (const name of named.length > 0 ? named : [...LESSONS, ...MORE_LESSONS, ...Object.keys(PARTS)]) {
  await (PARTS[name] ?? judgeLesson)(name);
}
await browser.close();
await sites.close();
process.exit(failed === 0 ? process.exitCode : 1);
