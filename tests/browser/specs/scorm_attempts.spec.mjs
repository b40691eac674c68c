// A package keeps the grade in the right attempt, with real tabs, storage and requests. See also wasm/suites/scorm_grades.mjs.
import { strFromU8, unzipSync } from "fflate";

import { test as base, expect } from "../fixtures.mjs";
import { serveMoodle } from "../moodle_server.mjs";
import { saveFrom } from "../share_dialog.mjs";

const FIGURE = 'topic\ntopic orders partitions=1 records=3\nask "Q1?"\nright "one-right"\nwrong "one-wrong"\nask "Q2?"\nwrong "two-wrong"\nright "two-right"';
const DONE = ["100", "completed"];

/** The package's page. The editor makes it once. */
let packaged;

const test = base.extend({
  moodle: async ({ page }, use) => {
    if (!packaged) {
      await page.goto("#/embed");
      await page.getByLabel("Figure text").fill(FIGURE);
      packaged = strFromU8(unzipSync(await saveFrom(page, "platform", "SCORM"))["index.html"]);
    }
    const moodle = await serveMoodle(packaged);
    await use(moodle);
    moodle.close();
  },
  /** Makes another device's browser. */
  newDevice: async ({ browser }, use) => {
    const devices = [];
    await use(async () => {
      devices.push(await browser.newContext({ reducedMotion: "reduce" }));
      return devices.at(-1);
    });
    await Promise.all(devices.map((device) => device.close()));
  },
});

test.beforeEach(() => test.slow());

async function open(device, address) {
  const tab = await device.newPage();
  tab.on("dialog", (dialog) => dialog.accept());
  await tab.goto(address);
  const frame = tab.frameLocator("iframe");
  const score = frame.getByRole("region", { name: "Score" });
  await expect(score).toContainText("of 2 right");
  const press = async (...names) => {
    for (const name of names) {
      await expect(frame.locator(".exercise")).toHaveAttribute("data-state", name === "Next" ? "resting" : /./);
      await frame.getByRole("button", { name, exact: true }).click();
    }
  };
  return { tab, score, press, finish: () => press("one-right", "Next", "two-right"), leave: () => tab.goto("about:blank") };
}

function expectGrade(moodle, grade, attempt) {
  return expect.poll(() => ["score.raw", "lesson_status"].map((name) => moodle.held(attempt)[`cmi.core.${name}`])).toEqual(grade);
}

test("a new attempt does not mix with one that is still open", async ({ moodle, newDevice }) => {
  const device = await newDevice();
  const first = await open(device, moodle.address);
  await first.press("one-wrong", "Next", "two-wrong");
  const second = await open(device, `${moodle.address}?attempt=2`);
  await second.finish();
  await expectGrade(moodle, DONE, "2");
  await first.leave();
  await expect.poll(() => moodle.held()).toHaveProperty(["cmi.core.total_time"]);
  await expectGrade(moodle, ["0", "completed"]);
});

test("answers outlast an expired session, an upload and the sign-in, even if nothing was ever saved", async ({ moodle, newDevice }) => {
  const device = await newDevice();
  moodle.fault = "expired";
  const expired = await open(device, moodle.address);
  await expired.finish();
  await expect(expired.score).toContainText(/2 of 2 right.*which has kept your answers/);
  await expired.tab.goto(`${moodle.address}login`);
  await expired.tab.close();
  Object.assign(moodle, { fault: undefined, revision: 2, saves: [] });
  await open(device, moodle.address);
  await expectGrade(moodle, DONE);
});

test("a tab from before an upload keeps the newer tab's score, also if the browser refuses storage", async ({ moodle, newDevice }) => {
  const device = await newDevice();
  await device.addInitScript(() => {
    const refuse = () => {
      throw new DOMException("Refused", "SecurityError");
    };
    for (const name of ["localStorage", "indexedDB"]) Object.defineProperty(window, name, { get: refuse });
  });
  const older = await open(device, moodle.address);
  moodle.revision = 2;
  await (await open(device, moodle.address)).finish();
  await older.press("one-wrong");
  await expect(older.score).toContainText("2 of 2 right");
  await older.leave();
  await expect.poll(() => moodle.held()).toHaveProperty(["cmi.core.total_time"]);
  await expectGrade(moodle, DONE);
});

test("an idle page asks to be opened again instead of lowering another device's score", async ({ moodle, newDevice }) => {
  const idle = await open(await newDevice(), moodle.address);
  await (await open(await newDevice(), moodle.address)).finish();
  await expectGrade(moodle, DONE);
  await idle.tab.frames()[1].evaluate(() => {
    const now = Date.now;
    Date.now = () => now() + 600_000;
  });
  await idle.press("one-right");
  await expect(idle.score.getByRole("alert")).toContainText(/stopped saving.*Open the activity again in this browser/);
  await idle.leave();
  await expect.poll(() => moodle.held()).toHaveProperty(["cmi.core.total_time"]);
  await expectGrade(moodle, DONE);
});

test("a refused beacon is a failure, and the next visit saves its answers", async ({ moodle, newDevice }) => {
  const device = await newDevice();
  const limited = await open(device, moodle.address);
  // A click on a download link raises this event, although the page stays.
  await limited.tab.evaluate(() => dispatchEvent(new Event("beforeunload")));
  moodle.fault = 429;
  await limited.finish();
  await expect(limited.score).toContainText(/2 of 2 right.*could not be saved/);
  await limited.tab.close();
  Object.assign(moodle, { fault: undefined, saves: moodle.saves.slice(0, 1) });
  await expect((await open(device, moodle.address)).score.getByRole("alert")).toBeEmpty();
  await expectGrade(moodle, DONE);
});

test("two tabs that open together report one interaction each", async ({ moodle, newDevice }) => {
  const device = await newDevice();
  const [one, other] = await Promise.all([open(device, moodle.address), open(device, moodle.address)]);
  await one.press("one-right");
  await expect(other.score).toContainText("1 of 2 right, 1 to go");
  await other.press("one-wrong", "Next", "two-right");
  await expectGrade(moodle, DONE);
  const reported = [0, 1, 2].map((index) => ["id", "result"].map((name) => moodle.held()[`cmi.interactions.${index}.${name}`]?.slice(0, 14)));
  expect(reported).toEqual([["widget1-point1", "correct"], ["widget1-point2", "correct"], [undefined, undefined]]);
});
