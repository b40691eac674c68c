// Loading the published site: a widget and its poster, failed downloads, old browsers and offline use.
import { hold, pathOf, saveData, siteFile, VERSION, VISITS } from "../downloads.mjs";
import { DIST, expect, test } from "../fixtures.mjs";
import { serveSite } from "../server.mjs";

test.use({ downloads: true });

const SIMULATOR = /\/simulator\.wasm$/;
const LESSON = '<logarium-widget lesson="zombie-fencing"><p>Fallback</p></logarium-widget>';

const coursePage = (site, body) => `<!doctype html><html lang="en"><title>Course</title>
  <style>logarium-widget:not(:defined) { display: block; min-height: 680px } main { width: 640px }</style>
  <script type="module" src="${site}logarium.js"></script><main><h1>Course</h1>${body}<p id="after">After</p></main></html>`;

/** Answers only the requests for `logarium.js` and for the files that a budget counts for the same widget in a frame. */
function allowOnly(page, site, paths) {
  return page.route(`${site}**`, (route) => ["logarium.js", ...paths].includes(pathOf(route.request().url(), site)) && route.fallback());
}

async function expectKeysToReact(scope) {
  const picture = scope.locator(".picture-svg");
  await expect(picture).toHaveAttribute("aria-label", /partition/);
  const before = await picture.getAttribute("aria-label");
  await scope.getByRole("button", { name: "Increase Partitions" }).click();
  await expect(picture).not.toHaveAttribute("aria-label", before);
}

test("a keys widget reacts with the files of its budget", async ({ page, host, baseURL }) => {
  await allowOnly(page, baseURL, VISITS["key map"]["frame.html?view=keys"]);
  await page.goto(host(coursePage(baseURL, '<logarium-widget view="keys" keys="alice,bob,carol"></logarium-widget>')));
  await expectKeysToReact(page);
});

test("a lesson's poster and first text show with the files of their budget", async ({ page, host, baseURL, axe }) => {
  await allowOnly(page, baseURL, VISITS.poster["frame.html?lesson=zombie-fencing"]);
  await page.goto(host(coursePage(baseURL, LESSON)), { waitUntil: "commit" });
  await expect(page.locator(".widget-poster svg")).toBeVisible();
  await expect(page.locator(".widget-poster .caption")).toContainText("transaction");
  await expect(page.getByText("Fallback")).toBeHidden();
  await axe();
});

test("a widget comes alive in the place of its poster, and remembers a click", async ({ page, host, baseURL, log }) => {
  const release = await hold(page, /\.wasm$/);
  await page.goto(host(coursePage(baseURL, LESSON)));
  const boxes = () => Promise.all(["logarium-widget", "#after", ".step"].map((part) => page.locator(part).boundingBox()));
  const button = page.locator(".step-next");
  await button.click();
  const [before, heading] = [await boxes(), await page.locator(".step h2").textContent()];
  await page.evaluate(() => {
    window.shift = 0;
    new PerformanceObserver((list) => list.getEntries().forEach(({ value }) => (window.shift += value))).observe({ type: "layout-shift" });
  });
  release();
  await expect(page.locator(".widget-poster")).toHaveCount(0);
  await expect(page.locator(".step h2")).not.toHaveText(heading);
  await expect(button).toBeFocused();
  expect(await boxes()).toEqual(before);
  expect(await page.evaluate(() => window.shift)).toBeLessThan(0.01);
  const loaded = log.requests.filter((url) => url.startsWith(baseURL)).map((url) => url.slice(baseURL.length));
  expect(loaded.filter((path) => !path.includes(VERSION))).toEqual(["logarium.js"]);
  expect(loaded.filter((path) => /(tools|console|storage|lesson_page)\.wasm/.test(path))).toEqual([]);
});

for (const [what, pattern] of [["the main module", /main\.wasm$/], ["a part", SIMULATOR], ["a lesson", /lessons\/prepared\/zombie/]]) {
  test(`a failed download of ${what} offers a retry, on the site and in a widget`, async ({ page, host, baseURL, log }) => {
    for (const address of ["#/learn/zombie-fencing", host(coursePage(baseURL, LESSON))]) {
      await page.route(pattern, (route) => route.abort());
      await page.goto(address);
      const again = page.getByRole("button", { name: "Try again" });
      await again.waitFor();
      await page.unrouteAll();
      await again.click();
      await expect(page.locator(".step[data-step]")).toBeVisible();
      await log.hear(/ERR_FAILED/);
    }
  });
}

for (const feature of ["light-dark", ":has"]) {
  test(`a browser without ${feature}() is told that it is too old`, async ({ page, host, baseURL, log }) => {
    await page.addInitScript((feature) => (CSS.supports = (...condition) => !condition.join().includes(feature)), feature);
    await page.goto(host(coursePage(baseURL, LESSON)));
    await expect(page.getByRole("alert")).toContainText("too old");
    await expect(page.getByText("Fallback")).toBeVisible();
    expect(log.requestsFor(".wasm")).toEqual([]);
  });
}

test("every page carries its policy", async ({ page, log }) => {
  for (const address of ["", "frame.html?view=keys"]) {
    await page.goto(address);
    await page.evaluate(() => document.head.append(Object.assign(document.createElement("script"), { textContent: "window.ran = true" })));
    await log.hear(/Content Security Policy/);
    expect(await page.evaluate(() => window.ran)).toBeUndefined();
  }
});

test("after one visit the site works offline, unvisited lessons included; a widget installs nothing", async ({ browser }) => {
  // The other tests hide the service worker, so this one has a context and a server of its own.
  const [site, context] = [await serveSite(DIST), await browser.newContext()];
  const page = await context.newPage();
  await page.goto(`${site.base}frame.html?view=keys`);
  await page.evaluate(() => document.querySelector("logarium-widget").ready.then(() => null));
  expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0);
  await page.goto(site.base);
  await page.waitForFunction(() => navigator.serviceWorker.controller, null, { timeout: 120_000, polling: 200 });
  await site.close();
  const offline = await context.newPage();
  await offline.goto(`${site.base}#/learn/compaction`);
  await expect(offline.locator(".step[data-step]")).toBeVisible();
  await offline.goto(`${site.base}index.html#/play`);
  await expect(offline.locator(".play [role=treeitem]").first()).toBeAttached();
  await offline.goto(`${site.base}frame.html?practice=C9`);
  await offline.evaluate(() => document.querySelector("logarium-widget").ready.then(() => null));
  await context.close();
});

test("a lesson opens before the view of a later act has arrived, and its text is right once it has", async ({ page }) => {
  const release = await hold(page, /\/(timeline|tools)\.wasm$/);
  await page.goto("#/learn/cooperative-rebalance");
  const [step, waiting] = [page.getByRole("region", { name: "Lesson step" }), page.locator(".figure .part-waiting")];
  await expect(async () => {
    await step.locator(".step-next").click();
    await expect(waiting).toBeVisible({ timeout: 100 });
  }).toPass({ intervals: [0] });
  release();
  await expect(page.locator('.figure[data-view="timeline"] .picture-svg')).toBeVisible();
  await expect(step.locator(".step-detour")).toHaveCount(0);
  await expect(step).not.toContainText("{");
});

test("the parser of figure text does not pull the engine into a keys figure or a sketch", async ({ page, host, baseURL, log }) => {
  await page.goto(host(coursePage(baseURL, '<logarium-widget figure="keys alice,bob"></logarium-widget><logarium-widget figure="sketch; row app"></logarium-widget>')));
  await expect(page.locator(".picture-svg")).toContainText(["alice", "app"]);
  const paths = log.requests.filter((url) => url.endsWith(".wasm")).map((url) => pathOf(url, baseURL));
  expect(paths).toContain("assets/figure.wasm");
  expect(paths.reduce((sum, path) => sum + siteFile(path).length, 0)).toBeLessThan(siteFile("assets/simulator.wasm").length / 2);
});

for (const [what, widget, parts] of [
  ["a figure", '<logarium-widget figure="group; group A,B"></logarium-widget>', ["figure_player", "group"]],
  ["an exercise", '<logarium-widget><script type="text/logarium">\n# A comment\noverview\nstep One\nshop send orders alice\n</script></logarium-widget>', ["exercise", "topic"]],
]) {
  test(`${what} requests the simulator and its view before any module has arrived`, async ({ page, host, baseURL, log }) => {
    const release = await hold(page, /\.wasm$/);
    await page.goto(host(coursePage(baseURL, widget)));
    const modules = () => log.requests.filter((url) => url.endsWith(".wasm")).map((url) => pathOf(url, baseURL));
    await expect.poll(modules).toEqual(expect.arrayContaining(["simulator", ...parts].map((name) => `assets/${name}.wasm`)));
    const early = modules();
    release();
    await page.locator("logarium-widget").evaluate((element) => element.ready.then(() => null));
    expect(modules()).toEqual(early);
  });
}

for (const [type, streams] of [["application/wasm", true], ["application/octet-stream", false]]) {
  test(`a lesson starts from modules of the type ${type}, which are compiled ${streams ? "while" : "after"} they download`, async ({ page }) => {
    await page.route(/\.wasm$/, async (route) => route.fulfill({ response: await route.fetch(), contentType: type }));
    await page.addInitScript(() => {
      window.compilers = new Set();
      for (const name of ["compile", "compileStreaming"]) {
        const compile = WebAssembly[name];
        WebAssembly[name] = (source) => (window.compilers.add(name), compile(source));
      }
    });
    await saveData(page);
    await page.goto("#/learn/zombie-fencing");
    await expect(page.locator(".step[data-step]")).toBeVisible();
    expect(await page.evaluate(() => [...window.compilers])).toEqual([streams ? "compileStreaming" : "compile"]);
  });
}
