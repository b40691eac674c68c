// The longest main-thread task in many lessons, with and without pauses. Arguments name lessons; without any, it
// measures the benchmark's own. `smoothness.mjs` measures a few of them, and the other pages.
import { launch } from "../browser/chromium.mjs";
import { LESSONS, MORE_LESSONS } from "./frames.mjs";
import { judgeTasks } from "./long_tasks.mjs";
import { serveSites } from "./sites.mjs";
import { hurriedLesson, readLesson } from "./uses.mjs";

/** Lessons whose steps simulate the most, beside those in the other lists. */
const HEAVY_LESSONS = ["one-dead-leader", "move-replicas"];

const [sites, browser] = [await serveSites(), await launch()];
const named = process.argv.slice(2);
for (const slug of named.length > 0 ? named : new Set([...LESSONS, ...MORE_LESSONS, ...HEAVY_LESSONS])) {
  await judgeTasks(`${slug}, without a pause`, browser, sites.bases, hurriedLesson(slug));
  await judgeTasks(`${slug}, with time to read`, browser, sites.bases, readLesson(slug));
}
await browser.close();
await sites.close();
