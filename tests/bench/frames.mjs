// Main-thread time per frame in Chromium: script, style, layout and paint, as CPU time of the page's thread.
// The worker that draws a moving picture has a thread of its own, which is not counted.
import { readFileSync } from "node:fs";

export const LESSONS = [
  "key-to-partition", "one-key-two-libraries", "grow-the-topic", "log-not-queue", "commit-in-two-phases",
  "zombie-fencing", "eager-rebalance", "consumer-protocol-rebalance", "protocol-race",
];

const INDEX = JSON.parse(readFileSync(new URL("../../static/lessons/index.json", import.meta.url), "utf8"));

/** One lesson for each view that those leave out. With LOGARIUM_LESSONS=all, every other lesson. */
export const MORE_LESSONS = process.env.LOGARIUM_LESSONS === "all"
  ? INDEX.groups.flatMap(({ lessons }) => lessons.filter(({ incident }) => !incident).map(({ slug }) => slug)).filter((slug) => !LESSONS.includes(slug))
  : ["crash-anywhere", "high-watermark", "segments-and-index", "fill-the-buffer"];

/** Milliseconds of work and the number of frames, for `limit` ms or for as long as `selector` matches. */
export async function frameTimes(page, limit, selector = "body") {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  const busy = async () => (await devtools.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration").value;
  const start = await busy();
  const count = await page.evaluate(([limit, selector]) => new Promise((resolve) => {
    let count = 0;
    const end = performance.now() + limit;
    const next = (now) => (now < end && document.querySelector(selector) ? (count++, requestAnimationFrame(next)) : resolve(count));
    requestAnimationFrame(next);
  }), [limit, selector]);
  const ms = ((await busy()) - start) * 1000;
  await devtools.detach();
  return { ms, count };
}

/** The mean frame time of a home tab in the four seconds after a press, which also ends the tab's opening. */
export async function tabTime(browser, base, tab, button) {
  const context = await browser.newContext({ viewport: { width: 1366, height: 680 } });
  const page = await context.newPage();
  // Keeps background downloads out of the measurement.
  await page.addInitScript(() => Object.defineProperty(navigator, "connection", { value: { saveData: true } }));
  await page.goto(base);
  await page.getByRole("tab", { name: tab }).click();
  await page.locator(".figure").getByRole("button", { name: button }).click();
  const { ms, count } = await frameTimes(page, 4_000, '.showcase-play[aria-label="Pause"]');
  await context.close();
  return ms / count;
}

/** Plays a lesson's main path: the step with the highest mean frame time, and Yew's renders in 2 s at its end. */
export async function lessonTimes(browser, base, slug) {
  const context = await browser.newContext({ viewport: { width: 1366, height: 680 } });
  const page = await context.newPage();
  await page.goto(`${base}#/learn/${slug}`);
  const step = page.getByRole("region", { name: "Lesson step" });
  let worst = { number: 0, ms: 0 };
  while ((await step.getAttribute("data-state")) !== "end") {
    await page.locator(".step-next").click();
    // Preparing the step is no frame; `tasks.mjs` measures it.
    await page.locator(".step-next:not([aria-busy])").waitFor();
    const { ms, count } = await frameTimes(page, 10_000, '.step[data-state="running"]');
    const number = (await step.textContent()).match(/Step (\d+)/)?.[1];
    if (count > 10 && ms / count > worst.ms) worst = { number, ms: ms / count };
  }
  if (worst.ms === 0) throw new Error(`no step of ${slug} played`);
  await page.keyboard.press("d");
  const renders = async (wait) => {
    await page.waitForTimeout(wait);
    return parseInt(await page.locator(".overlay .total").textContent());
  };
  const idleRenders = -(await renders(2_000)) + (await renders(2_000));
  await context.close();
  return { worst, idleRenders };
}
