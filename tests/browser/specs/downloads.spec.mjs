// The published site's real requests: the files and rounds until each milestone, and what loads in the background.
import { setTimeout as delay } from "node:timers/promises";

import { firstStepOf, hold, LESSONS, PACKS, pathOf, saveData, siteFile, VISITS } from "../downloads.mjs";
import { DIST, expect, test } from "../fixtures.mjs";
import { serveSite } from "../server.mjs";

test.use({ downloads: true });

const ROUNDS_MAX = 4;
// The budgets count these, although a page may do without them.
const OPTIONAL = /\.woff2$|^icons\//;
const [POSTER, LIVE] = [".poster-figure svg", ".figure svg text"];
const PLACES = [["page", (slug) => `#/learn/${slug}`, "assets/posters/page"], ["frame", (slug) => `frame.html?lesson=${slug}`, "assets/posters"]];
const TABS = [["Transactions", "transaction"], ["Rebalances", "group"]];

// A frame links some stylesheets that its widget also reads. Only the tests, which have no cache, download them twice.
const isRepeatedStyle = (path, index, paths) => path.endsWith(".css") && paths.indexOf(path) < index;
const needed = (paths) => paths.filter((path, index) => !OPTIONAL.test(path) && !isRepeatedStyle(path, index, paths)).sort();
const shows = (page, selector) => page.locator(selector).first().waitFor({ state: "attached" });
const requested = (log, site) => log.requests.filter((url) => url.startsWith(site)).map((url) => pathOf(url, site));

/** Holds every request until its path has been passed to the returned function. */
async function holdAll(page, site) {
  const [allowed, held] = [new Set(), []];
  const answer = (route) => (allowed.has(pathOf(route.request().url(), site)) ? route.fallback() : held.push(route));
  await page.route(`${site}**`, answer);
  return (paths) => {
    paths.forEach((path) => allowed.add(path));
    return Promise.all(held.splice(0).map(answer));
  };
}

for (const [address, paths] of Object.entries(VISITS["key map"])) {
  test(`the key map in ${address} reacts after exactly the files that its budget counts`, async ({ page, baseURL, log }) => {
    await saveData(page);
    await page.goto(address);
    const picture = page.locator(".picture-svg");
    await expect(picture).toHaveAttribute("aria-label", /partition/);
    const before = await picture.getAttribute("aria-label");
    await page.getByRole("button", { name: "Increase Partitions" }).click();
    await expect(picture).not.toHaveAttribute("aria-label", before);
    expect(needed(requested(log, baseURL))).toEqual(needed(paths));
  });
}

for (const [place, addressOf, posters] of PLACES) {
  // Lessons share a page if their budgets and their posters list the same files, apart from those named after the lesson.
  // That saves most of the loading and hides no missing file.
  const filesOf = (slug) => {
    const lists = [VISITS.poster[addressOf(slug)], VISITS.live[addressOf(slug)], JSON.parse(siteFile(`${posters}/${slug}.json`)).acts[0].files];
    return JSON.stringify(lists.map((paths) => paths.map((path) => path.replace(`/${slug}.json`, "/")).sort()));
  };
  const files = LESSONS.map(filesOf);
  const switchTo = (page, slug) =>
    place === "page" ? page.goto(addressOf(firstStepOf(slug))) : page.locator("logarium-widget").evaluate((widget, slug) => widget.setAttribute("lesson", slug), slug);

  for (const shared of new Set(files)) {
    const slugs = LESSONS.filter((_, index) => files[index] === shared);
    test(`the ${place} shows its poster and is live after the files that its budgets count: ${slugs.join(", ")}`, async ({ page, baseURL, log }) => {
      await saveData(page);
      const allow = await holdAll(page, baseURL);
      const live = new Set();
      for (const slug of slugs) {
        await allow(VISITS.poster[addressOf(slug)]);
        await (slug === slugs[0] && place === "frame" ? page.goto(addressOf(slug)) : switchTo(page, slug));
        VISITS.live[addressOf(slug)].forEach((path) => live.add(path));
        // The rest is requested at once, before any of it has arrived. By then, the last lesson's poster is gone.
        await expect.poll(() => needed(requested(log, baseURL)), slug).toEqual(needed([...live]));
        await shows(page, POSTER);
        await expect(page.locator(".caption")).not.toBeEmpty();
      }

      await allow(live);
      for (const slug of slugs.toReversed()) {
        if (slug !== slugs.at(-1)) await switchTo(page, slug);
        if (place === "frame") await page.locator("logarium-widget").evaluate((widget) => widget.ready.then(() => null));
        else await expect(page).toHaveTitle(`${titleOf(slug)} · Logarium`);
        await shows(page, LIVE);
      }
      const counted = requested(log, baseURL).filter((path) => live.has(path));
      expect(needed(counted), "each is downloaded once").toEqual(needed([...live]));
    });
  }
}

for (const address of Object.keys(VISITS.live).filter((address) => address.endsWith("?seed=0"))) {
  test(`the incident ${address} shows its poster and is live after the files that its budgets count`, async ({ page, baseURL }) => {
    await saveData(page);
    const allow = await holdAll(page, baseURL);
    // The page draws a random seed, which selects one of these posters.
    const causes = Object.keys(VISITS.poster).filter((other) => other.startsWith(address.replace(/0$/, "")));
    await allow(causes.flatMap((cause) => VISITS.poster[cause]));
    await page.goto(address.replace("?seed=0", ""));
    await shows(page, POSTER);
    const [seed, task] = [await page.locator("html").getAttribute("data-seed"), await page.locator(".goal-task").textContent()];
    await allow(VISITS.live[address]);
    await shows(page, LIVE);
    await expect(page.locator(".goal-task")).toHaveText(task);
    await expect(page.locator(".part-waiting")).toHaveCount(0);
    await expect(page, "the app plays the cause that the poster showed").toHaveURL(new RegExp(`seed=${seed}$`));

    await page.getByRole("button", { name: "Show me" }).click();
    await expect(page.getByText("Loading the terminal")).toBeVisible();
    await allow(PACKS);
    await expect(page.locator(".goal-task")).toContainText("Solution shown");
  });
}

function titleOf(slug) {
  return JSON.parse(siteFile(`assets/posters/${slug}.json`)).title;
}

for (const [title, view] of TABS) {
  test(`the ${title} tab is live after exactly the files that its budget counts`, async ({ page, baseURL, log }) => {
    await saveData(page);
    await page.goto("");
    await page.getByRole("tab", { name: title }).click();
    await shows(page, `[data-sandbox] ${LIVE}`);
    expect(needed(requested(log, baseURL))).toEqual(needed(VISITS.live[`#/ with the ${view} tab`]));
  });

  test(`a frame with only the ${view} view shows a poster, and is live after exactly the files that its budget counts`, async ({ page, baseURL, log }) => {
    await saveData(page);
    const release = await hold(page, /\/simulator\.wasm$/);
    await page.goto(`frame.html?view=${view}`);
    await shows(page, POSTER);
    release();
    await shows(page, LIVE);
    expect(needed(requested(log, baseURL))).toEqual(needed(VISITS.live[`frame.html?view=${view}`]));
  });
}

for (const text of ["topic", "overview", "cluster", "group; group A,B", "transaction; p begin; send orders alice; commit"]) {
  const [view] = text.split(";");
  test(`a figure of the ${view} view is live after exactly the files that its budget counts, without the lesson runner`, async ({ page, baseURL, log }) => {
    await saveData(page);
    await page.goto(`frame.html?figure=${encodeURIComponent(text)}`);
    await shows(page, LIVE);
    expect(needed(requested(log, baseURL))).toEqual(needed(VISITS.figure[`frame.html?figure=${view}`]));
    expect(PACKS).toContain("assets/runner.wasm");
    expect(log.requestsFor("/runner.wasm")).toEqual([]);
  });
}

/**
 * Opens a page whose responses are held and then released in batches, and counts the batches until `isDone`.
 * A batch is complete when nothing has been requested for a while, so a slow machine could only count more of them.
 */
async function countRounds(page, address, isDone) {
  const held = [];
  await saveData(page);
  await page.route("**/*", (route) => (OPTIONAL.test(route.request().url()) || route.request().url().endsWith(".svg") ? route.fallback() : held.push(route)));
  const opening = page.goto(address, { waitUntil: "commit" });
  for (let rounds = 0; ; rounds += 1) {
    for (let count = 0; held.length === 0 || held.length > count; await delay(500)) {
      if (rounds > 0 && (await isDone())) return rounds;
      count = held.length;
    }
    await Promise.all(held.splice(0).map((route) => route.fallback()));
    await opening;
  }
}

for (const [what, address] of [
  ["a lesson page", () => "#/learn/zombie-fencing"],
  ["a lesson page at a later act", () => `#/learn/cooperative-rebalance?act=${JSON.parse(siteFile("assets/posters/cooperative-rebalance.json")).acts.at(-1).id}`],
  ["a lesson page with a terminal", () => "#/learn/create-and-describe"],
  ["a frame", () => "frame.html?lesson=zombie-fencing"],
  ["a frame with only a view", () => "frame.html?view=group"],
  ["a widget", (host, site) => host(`<!doctype html><link rel="icon" href="data:,"><script type="module" src="${site}logarium.js"></script><logarium-widget lesson="log-not-queue"></logarium-widget>`)],
]) {
  test(`${what} is live after at most ${ROUNDS_MAX} rounds of requests`, async ({ page, host, baseURL }) => {
    expect(await countRounds(page, address(host, baseURL), () => page.locator(LIVE).count())).toBeLessThanOrEqual(ROUNDS_MAX);
  });
}

for (const [title] of TABS) {
  test(`the ${title} tab is live after at most ${ROUNDS_MAX} rounds of requests`, async ({ page }) => {
    const tab = page.getByRole("tab", { name: title, selected: false });
    const isDone = async () => {
      if (await tab.count()) await tab.click();
      return page.locator(`[data-sandbox] ${LIVE}`).count();
    };
    expect(await countRounds(page, "", isDone)).toBeLessThanOrEqual(ROUNDS_MAX);
  });
}

// A clock would end the kept profile, and with it the compiled code.
const clockTest = test.extend({ ownProfile: true });

clockTest("background downloads have a low priority, and stop while a tab waits for its files", async ({ page, log }) => {
  await page.clock.install();
  await page.addInitScript(() => {
    const plain = fetch;
    window.background = [];
    window.fetch = (url, options) => {
      if (options?.priority === "low") window.background.push(String(url));
      return plain(url, options);
    };
  });
  const background = () => page.evaluate(() => window.background);
  const [releaseSimulator, releaseScenario] = [await hold(page, /\/simulator\.wasm$/), await hold(page, /\/scenarios\/prepared\//)];
  await page.goto("");
  await expect.poll(async () => (await background()).at(-1)).toMatch(/simulator\.wasm$/);
  const before = await background();
  await page.getByRole("tab", { name: "Transactions" }).click();
  releaseSimulator();
  await expect(page.locator(".showcase-note")).toBeAttached();
  await page.clock.runFor(10_000);
  expect(await background()).toEqual(before);
  releaseScenario();
  await expect.poll(background).toContainEqual(expect.stringMatching(/tools\.wasm$/));
  expect(log.requestsFor("/simulator.wasm")).toHaveLength(1);
});

clockTest("with saveData, the home page loads nothing until the user scrolls or opens something", async ({ page, baseURL, log }) => {
  await page.clock.install();
  await saveData(page);
  await page.goto("");
  await shows(page, ".picture-svg text");
  await page.clock.runFor(30_000);
  expect(needed(requested(log, baseURL))).toEqual(needed(VISITS["key map"]["#/"]));
  await page.mouse.wheel(0, 600);
  await expect(page.getByRole("region", { name: "The course" })).toBeVisible();
  expect(log.requestsFor("/simulator.wasm")).toEqual([]);
});

test("the service worker stores nothing while a page waits for a download", async ({ browser }) => {
  // The other tests hide the service worker, so this one has a context and a server of its own.
  const [site, context] = [await serveSite(DIST), await browser.newContext()];
  const page = await context.newPage();
  const release = await hold(page, /\/simulator\.wasm$/);
  await page.goto(`${site.base}#/learn/zombie-fencing`);
  await shows(page, POSTER);
  await page.evaluate(() => navigator.serviceWorker.register("./sw.js").then(() => null));
  const stored = () => page.evaluate(async () => (await (await caches.open((await caches.keys())[0])).keys()).length);
  await expect.poll(() => page.evaluate(async () => (await navigator.locks.query()).pending.length)).toBeGreaterThan(0);
  expect(await stored()).toBe(0);
  release();
  await expect.poll(stored).toBeGreaterThan(0);
  await context.close();
  await site.close();
});
