// What a visitor feels once a page is live: its long tasks, and its frame rate on a slow processor.
// Arguments name pages or lessons; without any, it measures the benchmark's own.
import { launch } from "../browser/chromium.mjs";
import { print } from "./compare.mjs";
import { judgeTasks } from "./long_tasks.mjs";
import { serveSites } from "./sites.mjs";
import { firstVisit } from "./trace.mjs";
import { PAGES, readLesson } from "./uses.mjs";

/** A lesson for each of the three main animations. */
const LESSONS = ["grow-the-topic", "zombie-fencing", "eager-rebalance"];
/** These pages keep moving, so every frame that they skip is one that a visitor misses. */
const MOVING_PAGES = ["playground", "rebalances-tab"];
const SLOWDOWN = 4;
const FRAME_RATE_MIN = 50;

const [sites, browser] = [await serveSites(), await launch()];

/** Runs in the page. */
function countFrames() {
  const start = performance.now();
  let frames = 0;
  const next = () => {
    frames += 1;
    requestAnimationFrame(next);
  };
  requestAnimationFrame(next);
  window.frameRate = () => frames / ((performance.now() - start) / 1_000);
}

/** The frames a second of the page's thread during a visit, with that thread slowed down. */
async function frameRate(base, visit) {
  const page = await firstVisit(browser, base, visit);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
  await page.evaluate(countFrames);
  await visit.use(page, () => {});
  const rate = await page.evaluate(() => window.frameRate());
  await page.context().close();
  return rate;
}

async function judgeFrameRate(name) {
  const [ownBase, referenceBase] = sites.bases;
  const own = await frameRate(ownBase, PAGES[name]);
  const reference = await frameRate(referenceBase, PAGES[name]);
  const isMet = own >= FRAME_RATE_MIN;
  if (!isMet) process.exitCode = 1;
  const details = `reference ${reference.toFixed(2)}; ratio ${(own / reference).toFixed(2)}; at least ${FRAME_RATE_MIN}`;
  print(isMet ? "met" : "MISSED", `frames a second with the CPU slowed ${SLOWDOWN} times, ${name}`, { time: own }, details);
}

const named = process.argv.slice(2);
for (const name of named.length > 0 ? named : [...Object.keys(PAGES), ...LESSONS]) {
  if (Object.hasOwn(PAGES, name)) await judgeTasks(name, browser, sites.bases, PAGES[name]);
  else await judgeTasks(name, browser, sites.bases, readLesson(name));
  if (MOVING_PAGES.includes(name)) await judgeFrameRate(name);
}
await browser.close();
await sites.close();
