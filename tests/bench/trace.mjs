// Finds the tasks of a page's thread in Chromium's trace. Their times are CPU times, which other work hardly changes.
const CATEGORIES = ["disabled-by-default-devtools.timeline", "blink.user_timing"];
const MARK = "input: ";

/**
 * Opens a page for a first visit, in which the browser has compiled nothing yet.
 * `visit.open(page, base)` resolves when the page is live.
 */
export async function firstVisit(browser, base, visit) {
  const context = await browser.newContext({ viewport: { width: 1366, height: 680 }, serviceWorkers: "block" });
  const page = await context.newPage();
  page.setDefaultTimeout(120_000);
  await visit.open(page, base);
  return page;
}

/** The tasks during `visit.use(page, mark)`, longest first. Each names the last input before its end. */
export async function tracedTasks(browser, base, visit) {
  const page = await firstVisit(browser, base, visit);
  const mark = (input) => page.evaluate((name) => void performance.mark(name), MARK + input);
  await browser.startTracing(page, { categories: CATEGORIES });
  await mark("the first picture");
  await visit.use(page, mark);
  const { traceEvents } = JSON.parse(await browser.stopTracing());
  await page.context().close();
  return tasksOf(traceEvents);
}

function tasksOf(events) {
  const marks = events.filter(({ name }) => name.startsWith(MARK)).sort((one, other) => one.ts - other.ts);
  const [first] = marks;
  const isOwnTask = ({ name, pid, tid, ts, tdur }) => name === "RunTask" && tdur && pid === first.pid && tid === first.tid && ts >= first.ts;
  const tasks = events.filter(isOwnTask).map(({ ts, dur, tdur }) => {
    const mark = marks.findLast((other) => other.ts <= ts + dur);
    return { input: mark.name.slice(MARK.length), ms: tdur / 1_000 };
  });
  if (tasks.length === 0) throw new Error("the trace has no tasks with CPU times");
  return tasks.sort((one, other) => other.ms - one.ms);
}
