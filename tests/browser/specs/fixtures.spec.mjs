// The fixtures serve the site as a real host would, and fail a test whose page misbehaves.
import { expect, test } from "../fixtures.mjs";

const BLANK = '<!doctype html><html lang="en"><link rel="icon" href="data:,"><title>Host</title><main><h1>Host</h1></main>';

test("the site is served under a sub-path with its content security policy", { tag: "@downloads" }, async ({ page, log, baseURL }) => {
  const response = await page.goto("#/glossary");
  expect(new URL(page.url()).pathname).toBe("/sub/path/");
  expect(await response.text()).toMatch(/<meta http-equiv="Content-Security-Policy" content="default-src 'none'/);
  await expect(page.getByRole("heading", { level: 1, name: "Glossary" })).toBeVisible();
  expect(log.requests.filter((url) => !url.startsWith(baseURL))).toEqual([]);
});

test("axe accepts a sound page and rejects an image without a text alternative", async ({ page, host, axe }) => {
  await page.goto(host(BLANK));
  await axe();
  await page.locator("main").evaluate((main) => main.append(document.createElement("img")));
  await expect(axe()).rejects.toThrow("image-alt");
});

test("a request to another origin is blocked and recorded", async ({ page, host, log }) => {
  await page.goto(host(BLANK));
  // Under this name, the same server would answer if the request were let through.
  await page.evaluate((url) => fetch(url).catch(() => {}), page.url().replace("127.0.0.1", "localhost"));
  await log.hear(/^outside request: http:\/\/localhost/, /ERR_NAME_NOT_RESOLVED/);
});

test("a console error fails the test", async ({ page, host }) => {
  await page.goto(host(BLANK));
  await Promise.all([page.waitForEvent("console"), page.evaluate(() => console.error("Something broke"))]);
  // Set last, so that only the check at the end of the test can be the expected failure.
  test.fail();
});

test("the next page in the kept profile has no storage, route or permission of the last", async ({ profiles, pageOptions, host }) => {
  const contexts = new Set();
  for (const round of [1, 2]) {
    const { page, close } = await profiles.open({ ...pageOptions, ownProfile: false });
    for (const address of ["package.json", host(BLANK)]) {
      await page.goto(address);
      const found = await page.evaluate(async () => {
        addEventListener("pagehide", () => (localStorage.left = sessionStorage.left = "behind"));
        return [localStorage.length, sessionStorage.length, (await navigator.permissions.query({ name: "clipboard-read" })).state];
      });
      expect(found, `${address} in round ${round}`).toEqual([0, 0, expect.not.stringMatching("granted")]);
    }
    await page.context().grantPermissions(["clipboard-read"]);
    await page.context().route("**/*", (route) => route.abort());
    contexts.add(page.context());
    await close();
  }
  expect(contexts.size).toBe(1);
});

test("a profile whose clock was set is not used again", async ({ profiles, pageOptions }) => {
  const first = await profiles.open(pageOptions);
  await first.page.clock.setFixedTime(0);
  await first.close();
  const second = await profiles.open(pageOptions);
  expect(await second.page.evaluate(() => Date.now())).toBeGreaterThan(0);
  await second.close();
});

test("a page borrows its modules, on the site and on a host, and so cannot count its requests", async ({ stage, host, baseURL }) => {
  const opened = await stage.blank({ ownProfile: false });
  const urls = [];
  opened.page.on("request", (request) => urls.push(request.url()));
  for (const address of ["#/", host(`${BLANK}<script type="module" src="${baseURL}logarium.js"></script><logarium-widget view="keys"></logarium-widget>`)]) {
    await opened.page.goto(address);
    await expect(opened.page.locator(".picture-svg text").first()).toBeVisible();
  }
  expect(urls.filter((url) => url.endsWith(".wasm"))).toEqual([]);
  expect(() => opened.requests).toThrow("@downloads");
});

test("a page in the kept profile has a touch screen only if it asks for one", async ({ profiles, pageOptions, host }) => {
  for (const hasTouch of [true, false]) {
    const { page, close } = await profiles.open({ ...pageOptions, ownProfile: false, hasTouch });
    await page.goto(host(BLANK));
    expect(await page.evaluate(() => [matchMedia("(pointer: coarse)").matches, navigator.maxTouchPoints > 0])).toEqual([hasTouch, hasTouch]);
    await close();
  }
});
