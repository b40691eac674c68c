// node run.mjs firefox|webkit PROGRAM: the smoke suite for the browsers that Playwright cannot drive as they are shipped.
import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath, pathToFileURL } from "node:url";

import { serveHosts, serveSite } from "../server.mjs";
import { setting } from "../../node/setting.mjs";
import { TIME_LIMIT } from "../../node/suites.mjs";
import { until } from "./until.mjs";

const DIST = setting("LOGARIUM_DIST");
const ARTIFACTS = fileURLToPath(new URL("../artifacts", import.meta.url));
const SCREENSHOT_MS = 5_000;
const [engine, program] = process.argv.slice(2);
const { launch } = await import(`./${engine}.mjs`);
const browser = await launch(program, { width: 1366, height: 680 });
const [site, hosts] = await Promise.all([serveSite(DIST), serveHosts()]);

/** Runs in the page: the first visible match of `selector`. `>>>` enters a shadow root. */
function find(selector) {
  const [outer, inner] = selector.split(">>>");
  const matches = inner ? document.querySelector(outer)?.shadowRoot?.querySelectorAll(inner) : document.querySelectorAll(outer);
  return [...(matches ?? [])].find((element) => element.getBoundingClientRect().height > 0);
}

/** Runs in the page: the middle of an element, once it has stopped moving and a click there would reach it. */
async function clickPoint(element) {
  element.scrollIntoView({ block: "nearest", behavior: "instant" });
  const middle = ({ x, y, width, height }) => [Math.round(x + width / 2), Math.round(y + height / 2)];
  const before = middle(element.getBoundingClientRect());
  await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  const point = middle(element.getBoundingClientRect());
  const isReachable = !element.disabled && element.contains(element.getRootNode().elementFromPoint(...point));
  return isReachable && String(point) === String(before) && point;
}

/** Waits until `selector` is shown and `read`, which runs in the page, gives a truthy value for it. Returns that. */
function shown(page, selector, read = () => true, ...args) {
  const expression = `((element) => element ? (${read})(element, ...${JSON.stringify(args)}) : null)((${find})(${JSON.stringify(selector)}))`;
  return until(selector, () => page.evaluate(expression));
}

async function click(page, selector) {
  await page.click(...(await shown(page, selector, clickPoint)));
}

/** Runs one case on a new page. It fails if the page throws or logs an error. */
function smoke(name, url, body) {
  return test(`${engine}: ${name}`, TIME_LIMIT, async () => {
    const page = await browser.newPage();
    try {
      await page.goto(url);
      await body(page);
      assert.deepEqual(await page.takeErrors(), []);
    } catch (error) {
      await mkdir(ARTIFACTS, { recursive: true });
      const errors = JSON.stringify(await page.takeErrors());
      // WebKit may not answer until the page is painted again, and the error must not wait for that.
      const screenshot = page.screenshot(join(ARTIFACTS, `${engine}-${name.replace(/\W+/g, "-")}.png`));
      await Promise.race([screenshot.catch(() => {}), sleep(SCREENSHOT_MS)]);
      throw new Error(`${error.stack}\nThe page's errors: ${errors}`, { cause: error });
    } finally {
      await page.close();
    }
  });
}

/** Clicks another client library in the home page's key map, and waits for the line that names the libraries to change. */
async function switchLibrary(page) {
  const subline = '.showcase [data-id="subline"]';
  const before = await shown(page, subline, (element) => element.textContent);
  await click(page, '.showcase .picture-control button[aria-pressed="false"]');
  await shown(page, subline, (element, before) => element.textContent !== before, before);
}

/** Skips the next question under `scope`, and waits until its step has played. */
async function playStep(page, scope) {
  for (const state of ["question", "running"]) {
    await click(page, `${scope} .step-next`);
    await shown(page, `${scope} .step[data-state="${state}"]`);
  }
  await shown(page, `${scope} .step:not([data-state="running"])`);
  await shown(page, `${scope} .picture-svg text`);
}

try {
  await smoke("the driver notices a page's errors", hosts.show('<!doctype html><link rel="icon" href="data:,"><title>Errors</title><button onclick="console.error(1); missing()">Fail</button>'), async (page) => {
    await click(page, "button");
    const errors = [];
    await until("both errors", async () => errors.push(...(await page.takeErrors())) === 2);
  });

  await smoke("the home page's key map reacts to a click", site.base, switchLibrary);

  await smoke("a lesson plays a step", `${site.base}#/learn/share-the-work?step=behind`, (page) => playStep(page, ".lesson"));

  await smoke("the playground plays and pauses", `${site.base}#/play`, async (page) => {
    const slider = ".play [role=slider]";
    const start = await shown(page, slider, (element) => element.getAttribute("aria-valuenow"));
    await shown(page, slider, (element, start) => element.getAttribute("aria-valuenow") !== start, start);
    await click(page, '.time-play[aria-label="Pause"]');
    await shown(page, '.time-play[aria-label="Play"]');
    await shown(page, '.play svg [data-id^="partition:"]');
  });

  const course = hosts.show(`<!doctype html><title>Course</title><script type="module" src="${site.base}logarium.js"></script>
    <logarium-widget lesson="share-the-work" step="behind" height="600"><p>Fallback</p></logarium-widget>`);
  await smoke("a widget on another origin plays a step", course, async (page) => {
    await shown(page, "logarium-widget", (widget) => widget.ready?.then(() => true));
    await playStep(page, "logarium-widget >>>");
    const state = await shown(page, "logarium-widget", (widget) => [widget.offsetHeight, widget.firstElementChild.offsetHeight, widget.snapshot().time > 0]);
    assert.deepEqual(state, [600, 0, true]);
  });

  await smoke("logarium.html works from a file", pathToFileURL(join(DIST, "logarium.html")).href, switchLibrary);
} finally {
  await Promise.all([browser.close(), site.close(), hosts.close()]);
}
