// Times a click in the playground after 30 simulated minutes and 200 moves, against the first clicks of the same run.
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

import { launch } from "../browser/chromium.mjs";
import { serveSite } from "../browser/server.mjs";
import { VIEW_LIST } from "./uses.mjs";
import { setting } from "../node/setting.mjs";
import { median, print } from "./compare.mjs";

const RATIO_MAX = 2;
const ROUNDS = 3;
/** The median of these leaves out the compilation of wasm functions, which would flatter the ratio. */
const CLICKS = 7;
const EXAMPLE = readFileSync(new URL("../../crates/app/playground/examples/try-overview.txt", import.meta.url), "utf8");

const site = setting("LOGARIUM_DIST");
const { default: init, compileFigure, Simulation } = await import(pathToFileURL(`${site}/logarium.js`).href);
await init();
const [server, browser] = [await serveSite(site), await launch()];

/** The default example after its script, and after so many moves that are 9 s apart. */
function linkAfter(moves) {
  // A view looks ahead to the end of the time bar. With a long one, that would hide every other cost.
  const simulation = new Simulation({ ...compileFigure(EXAMPLE).runs[0], duration: `${30 + 9 * moves} s` });
  simulation.advance(20_000);
  for (let move = 0; move < moves; move++) {
    simulation.act({ do: "send", producer: "mobile-app", topic: "orders", key: `key-${move % 6}`, value: "order" });
    simulation.advance(9_000);
  }
  return simulation.link();
}

/** The main thread's CPU time from a click until the second frame after it, with the script open. */
async function clickTime(link, lastLine) {
  const context = await browser.newContext({ viewport: { width: 1366, height: 680 }, serviceWorkers: "block" });
  const page = await context.newPage();
  page.setDefaultTimeout(180_000);
  await page.goto(`${server.base}#/s/${link}`);
  // The reference has tabs for some views, and the script's button in the bar.
  const [views, tab] = [page.locator(VIEW_LIST), page.locator(".view-tabs [data-tab=overview]")];
  await views.waitFor();
  await ((await tab.isVisible()) ? tab.click() : views.selectOption("overview"));
  await page.getByLabel("More tools").click();
  await page.locator(".play-bar").getByRole("button", { name: "Script" }).click();
  await page.waitForFunction(([field, line]) => field.value.includes(line), [await page.getByLabel("Figure text").elementHandle(), lastLine]);
  const devtools = await context.newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  const busy = async () => (await devtools.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration").value;
  const times = [];
  for (let click = 0; click < CLICKS; click++) {
    await page.waitForTimeout(1_500);
    const button = await page.getByRole("button", { name: "Send: mobile-app" }).elementHandle();
    const start = await busy();
    await button.evaluate(async (button) => {
      button.click();
      await new Promise(requestAnimationFrame);
      await new Promise(requestAnimationFrame);
    });
    times.push(((await busy()) - start) * 1000);
    await page.evaluate(() => document.querySelector('.time-play[aria-label="Pause"]')?.click());
  }
  await context.close();
  return median(times);
}

const [early, late, pairs] = [linkAfter(0), linkAfter(200), []];
for (let round = 0; round < ROUNDS; round++) pairs.push([await clickTime(early, "B join"), await clickTime(late, "1811s ")]);
const ratio = median(pairs.map(([first, last]) => last / first));
const details = `the first clicks ${median(pairs.map(([first]) => first)).toFixed(2)}; ratio ${ratio.toFixed(2)}, at most ${RATIO_MAX}`;
print(ratio <= RATIO_MAX ? "met" : "MISSED", "ms for a click after 30 minutes and 200 moves", { time: median(pairs.map(([, last]) => last)) }, details);
process.exitCode = ratio <= RATIO_MAX ? 0 : 1;
await browser.close();
await server.close();
