// The editor downloads a SCORM package, which keeps a grade through failing requests. See also package/suites/homework.mjs.
import { strFromU8, unzipSync } from "fflate";

import { expect, test } from "../fixtures.mjs";
import { serveMoodle } from "../moodle_server.mjs";
import { closeShare, saveFrom } from "../share_dialog.mjs";

async function downloadedPage(page) {
  const files = unzipSync(await saveFrom(page, "platform", "SCORM"));
  expect(Object.keys(files)).toEqual(["imsmanifest.xml", "index.html"]);
  return strFromU8(files["index.html"]);
}

test("the editor packages a figure or a shipped lesson, which plays without a platform", async ({ page, host }) => {
  await page.goto("#/embed");
  await page.getByLabel("Figure text").fill("keys alice,bob\nheading Two keys\n# for the teacher");
  const packaged = await downloadedPage(page);
  expect(/<logarium-widget.*?>/s.exec(packaged)[0]).toContain('figure="keys alice,bob\nheading Two keys"');
  expect(/<title>(.*?)</.exec(packaged)[1]).toBe("Two keys");
  await closeShare(page);
  await page.getByRole("link", { name: "Embed a lesson" }).click();
  await expect(page.getByRole("combobox", { name: "Lesson" })).toBeVisible();
  await page.goto(host(await downloadedPage(page)));
  await expect(page.getByRole("region", { name: "Score" })).toContainText(/0 of \d right.*No learning platform was found/);
});

const OUTAGES = [{ fault: 503, retries: true }, { fault: "dropped" }, { fault: 503, query: "?beacons" }, { query: "?beacons" }, {}];

test("a platform that sends only changes gets the grade after an outage, and a new attempt starts clean", async ({ page, browser }) => {
  test.slow();
  await page.goto("#/embed");
  await page.getByLabel("Figure text").fill('group\ntopic orders partitions=1\ngroup A\nask "B joins. How many are idle?" idle=0 | 1\nB join');
  const moodle = await serveMoodle(await downloadedPage(page));
  const held = () => moodle.held();
  const grade = { "cmi.core.score.raw": "100", "cmi.core.lesson_status": "completed", "cmi.suspend_data": expect.stringMatching(/^L1;\w{5}1[^;]*;@\w+$/), "cmi.core.lesson_location": expect.stringMatching(/^\w{5}$/) };
  // One tab makes all attempts, so answers in its session storage would show.
  const tab = await browser.newPage({ reducedMotion: "reduce" });
  const frame = tab.frameLocator("iframe");
  const [score, retry] = [frame.getByRole("region", { name: "Score" }), frame.getByRole("button", { name: "Save again" })];
  try {
    for (const { fault, retries, query = "" } of OUTAGES) {
      moodle.saves = [];
      await tab.goto(moodle.address + query);
      await expect(score).toContainText("0 of 1 right, 1 to go");
      moodle.fault = fault;
      await frame.getByRole("button", { name: "1", exact: true }).click();
      await expect(frame.locator(".exercise-score")).toHaveText("1 of 1 right");
      await expect(retry).toBeVisible({ visible: Boolean(fault) });
      await expect.poll(() => tab.evaluate(() => performance.now() - performance.getEntriesByType("resource").at(-1).responseEnd), "the requests have ended").toBeGreaterThan(500);
      moodle.fault = undefined;
      if (retries) {
        await retry.click();
        await expect(retry).toBeHidden();
        expect(held()).toMatchObject(grade);
      }
      await tab.goto("about:blank");
      await expect.poll(held).toMatchObject({ ...grade, "cmi.core.total_time": expect.any(String) });
      expect(moodle.saves.flatMap(({ changes }) => changes["cmi.core.lesson_status"] ?? [])).toEqual(["incomplete", "completed"]);
    }
  } finally {
    await tab.close();
    moodle.close();
  }
});

test("a lesson keeps the marks of an earlier release, and an expired session keeps its warning until the next visit", async ({ page, browser }) => {
  test.slow();
  await page.goto("#/embed");
  await page.getByRole("link", { name: "Embed a lesson" }).click();
  await page.getByRole("combobox", { name: "Lesson" }).selectOption("poll-timeout");
  const moodle = await serveMoodle(await downloadedPage(page));
  const held = () => moodle.held();
  const tab = await browser.newPage({ reducedMotion: "reduce" });
  const frame = tab.frameLocator("iframe");
  const score = frame.getByRole("region", { name: "Score" });
  const visit = async () => {
    await tab.goto("about:blank");
    await tab.goto(moodle.address);
  };
  try {
    // The first visit tells the widget's id. Release ba7065d gave this lesson four points.
    await visit();
    await expect(score).toContainText("0 of 5 right");
    await frame.locator("logarium-widget").dispatchEvent("pointerdown");
    await tab.goto("about:blank");
    await expect.poll(() => held()["cmi.core.lesson_location"]).toMatch(/^\w{5}$/);
    await expect.poll(held).toHaveProperty(["cmi.core.total_time"]);
    moodle.saves = [{ attempt: "1", changes: { "cmi.suspend_data": `L1;${held()["cmi.core.lesson_location"]}-11-` } }];
    await visit();
    await expect(score).toContainText("2 of 5 right, 3 to go");
    await expect(frame.locator(".earlier-result")).toContainText("2 of 2 right");

    // Moodle switches to beacons when the learner has tried to leave, and then reports success for everything.
    moodle.fault = 403;
    await frame.locator("logarium-widget").evaluate((widget) => {
      const points = ["ask:dropped", "goal:calm", "ask:slow-day", "goal:relapse", "goal:hang"];
      widget.dispatchEvent(new CustomEvent("logarium-score", { detail: { marks: "1----", points, done: false } }));
    });
    await expect(score.getByRole("alert")).toContainText("open the activity again in this browser");
    await tab.evaluate(() => dispatchEvent(new Event("beforeunload")));
    const sent = tab.waitForResponse("**/save?*");
    await frame.getByRole("button", { name: "Save again" }).click();
    await sent;
    await expect(score.getByRole("alert")).toContainText("could not be saved");

    tab.on("dialog", (dialog) => dialog.accept());
    await tab.goto("about:blank");
    moodle.fault = undefined;
    await visit();
    await expect(score).toContainText("3 of 5 right, 2 to go");
    await expect.poll(() => held()["cmi.core.score.raw"]).toBe("60");
  } finally {
    await tab.close();
    moodle.close();
  }
});
