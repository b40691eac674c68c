// A grade ends up in the right attempt, despite failed saves, other tabs and devices, uploads and changed lessons.
import assert from "node:assert/strict";

import { IDLE_MS, PRESENT_MS } from "../../../web/article/freshness.js";
import { shortHash } from "../../../web/article/hash.js";
import { RELEASED_POINTS } from "../../../web/article/released_points.js";
import { moodleApi } from "../../node/moodle.mjs";
import { TestBrowser, clock } from "../scorm_browser.mjs";

export const name = "scorm_grades";

const addressOf = (revision, context = 7) => `/pluginfile.php/${context}/mod_scorm/content/${revision}/index.html`;
const gradeIn = (attempt) => [attempt["cmi.core.score.raw"], attempt["cmi.core.lesson_status"]];
const marksIn = (attempt) => attempt["cmi.suspend_data"].replace(/;@\w+/, "");
const resultsIn = (attempt) => Object.entries(attempt).filter(([name]) => /^cmi\.interactions\.\d+\.(id|result)$/.test(name)).map(([, value]) => value);

/**
 * Moodle's window for one attempt, which is what the server holds. `network.status` answers each request, where 0 is a
 * dropped connection. `network.usesBeacons` switches to beacons, whose responses arrive with `respond()`.
 */
function playerOf(attempt, network, stored) {
  const [responses, observers] = [[], []];
  const deliver = (changes) => network.status === 200 && Boolean(Object.assign(attempt, changes));
  const sendBeacon = (name, changes) => {
    deliver(changes);
    const responseStatus = network.hidesStatus ? undefined : network.status;
    responses.push({ name, initiatorType: "beacon", startTime: clock.now(), responseStatus, responseStart: network.status });
    return true;
  };
  class PerformanceObserver {
    constructor(callback) {
      observers.push(callback);
    }
    observe() {}
    takeRecords = () => responses.splice(0);
  }
  const window = { origin: "https://moodle.example", navigator: { sendBeacon }, performance: { now: clock.now }, PerformanceObserver };
  const isBeacon = () => network.usesBeacons || network.status === 0;
  window.API = moodleApi(stored, (changes) => (isBeacon() ? window.navigator.sendBeacon(`${window.origin}/save`, changes) : deliver(changes)));
  return { window, respond: () => observers.forEach((callback) => callback({ getEntries: () => responses.splice(0) })) };
}

/** Opens an attempt in a tab. `answer(...marks)` stands for the learner's input and the events of the widgets. */
async function open(browser, attempt, options = {}) {
  const { learner = "ann", mode = "normal", shown = attempt, contents = ["a"], address = addressOf(1), ...rest } = options;
  const network = { status: 200, ...options.network };
  const { window, respond } = playerOf(attempt, network, { ...shown, "cmi.core.student_id": learner, "cmi.core.lesson_mode": mode });
  const { progress, reporter } = await browser.open(window, { contents, address, ...rest });
  respond();
  const report = (result, marks, details = {}) => Object.assign(result, { isLoaded: true }).update({ marks, done: false, ...details });
  const answer = (...all) => {
    reporter.noteInput();
    all.forEach((marks, index) => report(progress.results[index], marks));
    reporter.sync();
    respond();
  };
  const [result] = progress.results;
  return { network, reporter, result, answer, respond, report: (marks, details) => (report(result, marks, details), reporter.sync()) };
}

async function testWarnings(test) {
  await test("a beacon never clears the warning, and a confirmed save does", async () => {
    const attempt = {};
    const { network, reporter, answer, respond } = await open(new TestBrowser(), attempt);
    network.status = 403;
    answer("1");
    Object.assign(network, { usesBeacons: true, hidesStatus: true });
    for (let press = 0; press < 3; press += 1) {
      reporter.sync();
      respond();
      assert.ok(reporter.hasFailed);
    }
    assert.deepEqual(gradeIn(attempt), [undefined, "incomplete"]);

    Object.assign(network, { usesBeacons: false, status: 200 });
    reporter.sync();
    assert.deepEqual([reporter.hasFailed, reporter.isUnconfirmed, gradeIn(attempt), marksIn(attempt)], [false, false, ["100", "completed"], "L1;9wi7g1"]);
  });

  await test("a beacon that seems to arrive raises no warning, but stays unconfirmed until the next visit", async () => {
    const [browser, attempt] = [new TestBrowser(), {}];
    const first = await open(browser, attempt, { network: { usesBeacons: true } });
    assert.ok(!first.reporter.isUnconfirmed);
    first.answer("1");
    assert.deepEqual([first.reporter.hasFailed, first.reporter.isUnconfirmed], [false, true]);
    const second = await open(browser, attempt, { network: { usesBeacons: true } });
    second.answer("-");
    assert.ok(!second.reporter.isUnconfirmed);
  });

  await test("the next visit saves what beacons lost, whether or not the browser shows their status", async () => {
    for (const [status, hidesStatus, warns] of [[429, false, true], [404, false, true], [0, true, true], [429, true, false]]) {
      const [browser, attempt] = [new TestBrowser(), {}];
      const { network, reporter, answer } = await open(browser, attempt);
      Object.assign(network, { usesBeacons: true, status, hidesStatus });
      answer("11");
      assert.ok(warns ? reporter.hasFailed : reporter.isUnconfirmed);
      reporter.finish();
      (await open(browser, attempt)).answer("--");
      assert.deepEqual([gradeIn(attempt), resultsIn(attempt).length], [["100", "completed"], 4]);
    }
  });

  await test("without storage, the page saves as usual and promises no copy", async () => {
    const attempt = {};
    const { answer, reporter } = await open(new TestBrowser({ hasStorage: false }), attempt);
    answer("1");
    assert.deepEqual([gradeIn(attempt), reporter.hasFailed, reporter.hasCopy], [["100", "completed"], false, false]);
  });
}

/** Answers while the session has expired. With `isEarly`, not even the attempt's id is saved. */
async function answerUnsaved(browser, attempt, isEarly, ...marks) {
  const tab = await open(browser, attempt, { contents: ["a", "b"], network: { status: isEarly ? 403 : 200 } });
  tab.network.status = 403;
  tab.answer(...marks);
  assert.ok(tab.reporter.hasFailed && tab.reporter.hasCopy);
  tab.network.usesBeacons = true;
  tab.reporter.finish();
}

async function testAttempts(test) {
  await test("answers that an expired session refused are saved after an upload, also before the id was saved", async () => {
    for (const isEarly of [false, true]) {
      for (const contents of [["a", "b"], ["a", "b corrected"]]) {
        const [browser, attempt] = [new TestBrowser(), {}];
        await answerUnsaved(browser, attempt, isEarly, "1", "1");
        (await open(browser, attempt, { contents, address: addressOf(12) })).answer("-", "-");
        assert.deepEqual([gradeIn(attempt), resultsIn(attempt).length], [["100", "completed"], 4]);
      }
    }
  });

  await test("unsaved answers reach neither another learner, another activity nor a new attempt", async () => {
    const others = [[true, { learner: "bob" }], [true, { address: addressOf(1, 8) }], [true, { contents: ["c", "d"] }], [false, {}]];
    for (const [isEarly, options] of others) {
      const [browser, attempt, other] = [new TestBrowser(), {}, {}];
      await answerUnsaved(browser, attempt, isEarly, "1", "1");
      (await open(browser, other, { contents: ["a", "b"], ...options })).answer("-", "-");
      assert.deepEqual(gradeIn(other), [undefined, "incomplete"]);
      await open(browser, attempt, { contents: ["a", "b"] });
      assert.deepEqual(gradeIn(attempt), ["100", "completed"]);
    }
  });

  await test("unsaved answers fill the points that another device left open after it named the attempt", async () => {
    const [laptop, attempt] = [new TestBrowser(), {}];
    await answerUnsaved(laptop, attempt, true, "1", "1");
    (await open(new TestBrowser(), attempt, { contents: ["a", "b"] })).answer("0", "-");
    (await open(laptop, attempt, { contents: ["a", "b"] })).answer("-", "-");
    assert.deepEqual([gradeIn(attempt), resultsIn(attempt).slice(1, 4)], [["50", "completed"], ["wrong", `widget2-point1-${shortHash("b")}`, "correct"]]);
    assert.equal((await open(laptop, {}, { contents: ["a", "b"] })).result.marks, null, "they count only once");
  });

  await test("two attempts that are open in one browser keep their own scores", async () => {
    for (const usesBeacons of [false, true]) {
      for (const before of ["00", "--"]) {
        const [browser, first, second] = [new TestBrowser(), {}, {}];
        const older = await open(browser, first, { network: { usesBeacons } });
        older.answer(before);
        const newer = await open(browser, second, { network: { usesBeacons } });
        newer.answer("11");
        older.answer("00");
        for (const tab of [older, newer]) tab.reporter.finish();
        assert.deepEqual([gradeIn(first), gradeIn(second)], [["0", "completed"], ["100", "completed"]]);
      }
    }
  });

  await test("a platform that starts a new attempt from the same page gets a clean one", async () => {
    const [browser, openedAt] = [new TestBrowser(), clock.now()];
    (await open(browser, {}, { openedAt })).answer("11");
    assert.equal((await open(browser, {}, { openedAt })).result.marks, null);
  });

  await test("a preview saves no answer, and does not complete the attempt", async () => {
    const [browser, attempt] = [new TestBrowser(), {}];
    const preview = await open(browser, attempt, { mode: "browse" });
    preview.answer("00");
    assert.deepEqual([preview.reporter.isPreview, gradeIn(attempt)], [true, [undefined, "browsed"]]);
    (await open(browser, attempt)).answer("11");
    preview.reporter.finish();
    assert.deepEqual(gradeIn(attempt), ["100", "completed"]);
  });
}

async function testTabs(test) {
  await test("an older tab keeps the other tab's score, status and first answers, also without storage", async () => {
    for (const hasStorage of [true, false]) {
      for (const marks of ["1-", "0-", "-0"]) {
        const [browser, attempt] = [new TestBrowser({ hasStorage }), {}];
        const [older, newer] = [await open(browser, attempt), await open(browser, attempt)];
        newer.answer("11");
        newer.reporter.finish();
        older.answer(marks);
        older.reporter.finish();
        assert.deepEqual([gradeIn(attempt), marksIn(attempt)], [["100", "completed"], "L1;9wi7g11"]);
      }
    }
  });

  await test("a tab from before an upload keeps the results of the corrected article", async () => {
    const [browser, attempt] = [new TestBrowser(), {}];
    const older = await open(browser, attempt, { contents: ["a", "b"] });
    const corrected = { contents: ["a", "b corrected"], address: addressOf(2) };
    (await open(browser, attempt, corrected)).answer("1", "1");
    older.answer("-", "0");
    older.reporter.finish();
    assert.deepEqual(gradeIn(attempt), ["100", "completed"]);
    assert.match(marksIn(attempt), new RegExp(`${shortHash("b corrected")}1`));
  });

  await test("answers and interactions from two tabs add up, also if both opened before the id was saved", async () => {
    for (const isTogether of [false, true]) {
      const [browser, attempt, openedAt] = [new TestBrowser(), {}, clock.now()];
      const one = await open(browser, attempt);
      const other = await open(browser, attempt, isTogether ? { shown: {}, openedAt } : {});
      one.answer("1-");
      other.answer("-1");
      for (const tab of [other, one]) tab.reporter.finish();
      const results = ["widget1-point1-9wi7g", "correct", "widget1-point2-9wi7g", "correct"];
      assert.deepEqual([gradeIn(attempt), resultsIn(attempt), one.result.marks], [["100", "completed"], results, "11"]);
    }
  });
}

async function testDevices(test) {
  const finishElsewhere = async (attempt) => (await open(new TestBrowser(), attempt)).answer("111");

  await test("an idle page writes nothing, and asks to be opened again", async () => {
    for (const marks of ["1--", "0--", "100"]) {
      const [laptop, attempt] = [new TestBrowser(), {}];
      const idle = await open(laptop, attempt);
      idle.answer("---");
      await finishElsewhere(attempt);
      clock.time += IDLE_MS;
      assert.ok(!idle.reporter.mustReopen, "nothing is unsaved yet");
      idle.answer(marks);
      assert.ok(idle.reporter.mustReopen && idle.reporter.hasUnsavedResults);
      idle.reporter.finish();
      const reopened = await open(laptop, attempt);
      reopened.answer("---");
      assert.deepEqual([gradeIn(attempt), marksIn(attempt), resultsIn(attempt).length], [["100", "completed"], "L1;9wi7g111", 6]);
    }
  });

  await test("the answers of an idle page count when it is opened again, unless another device gave them first", async () => {
    for (const [elsewhere, score] of [["--", "50"], ["0-", "0"]]) {
      const [laptop, attempt] = [new TestBrowser(), {}];
      const idle = await open(laptop, attempt);
      idle.reporter.finish();
      const second = await open(laptop, attempt);
      (await open(new TestBrowser(), attempt)).answer(elsewhere);
      clock.time += IDLE_MS;
      second.answer("10");
      const { answer, reporter } = await open(laptop, attempt);
      answer("--");
      assert.deepEqual([gradeIn(attempt), reporter.mustReopen], [[score, "completed"], false]);
    }
  });

  await test("a long visit with input saves as usual, and an idle one still saves a perfect score", async () => {
    const attempt = {};
    const { answer, reporter } = await open(new TestBrowser(), attempt);
    for (let pause = 0; pause < 10; pause += 1) {
      clock.time += IDLE_MS / 2;
      reporter.noteInput();
    }
    answer("1--");
    clock.time += IDLE_MS;
    answer("11-");
    assert.deepEqual(gradeIn(attempt), ["33.33", "incomplete"]);
    answer("111");
    assert.deepEqual([gradeIn(attempt), resultsIn(attempt).length, reporter.mustReopen], [["100", "completed"], 6, false]);
  });

  await test("without storage, an idle page asks to be opened again before the learner answers", async () => {
    const { answer, reporter } = await open(new TestBrowser({ hasStorage: false }), {});
    answer("--");
    clock.time += IDLE_MS;
    assert.ok(reporter.mustReopen);
  });

  await test("a page that opens while another device has the attempt open writes no partial score", async () => {
    const [phone, attempt] = [new TestBrowser(), {}];
    const first = await open(new TestBrowser(), attempt);
    const second = await open(phone, attempt);
    first.answer("11");
    second.answer("1-");
    second.reporter.finish();
    assert.deepEqual([gradeIn(attempt), second.reporter.mustReopen], [["100", "completed"], true]);
  });

  await test("a learner who moves to another device can save there", async () => {
    for (const [closesFirst, reopens, marks] of [[true, false, "1-"], [false, true, "1-"], [false, false, "10"]]) {
      const [phone, attempt] = [new TestBrowser(), {}];
      const first = await open(new TestBrowser(), attempt);
      if (closesFirst) first.reporter.finish();
      (await open(phone, attempt)).answer(marks);
      if (reopens) (await open(phone, attempt)).answer("--");
      assert.equal(gradeIn(attempt)[0], "50");
    }
  });

  await test("a page that only retries or closes leaves another device's results alone", async () => {
    const cases = [["1--", {}, 0], ["1--", { usesBeacons: true }, 0], ["---", { status: 503 }, 0], ["1--", { status: 503 }, PRESENT_MS], ["1--", { status: 0 }, PRESENT_MS], ["100", { status: 503 }, IDLE_MS]];
    for (const [marks, network, pause] of cases) {
      for (const retries of [true, false]) {
        const attempt = {};
        const tab = await open(new TestBrowser(), attempt, { network });
        tab.answer(marks);
        await finishElsewhere(attempt);
        clock.time += pause;
        tab.network.status = 200;
        if (retries) tab.reporter.sync();
        tab.reporter.finish();
        assert.deepEqual([gradeIn(attempt), marksIn(attempt)], [["100", "completed"], "L1;9wi7g111"]);
      }
    }
  });

  await test("a failed save of an unfinished attempt is repeated when the learner is back", async () => {
    const attempt = {};
    const { answer, network, reporter } = await open(new TestBrowser(), attempt, { network: { status: 503 } });
    answer("1-");
    network.status = 200;
    clock.time += PRESENT_MS;
    reporter.sync();
    assert.deepEqual([attempt, reporter.hasFailed, reporter.mustReopen], [{}, true, false]);
    reporter.noteInput();
    reporter.sync();
    assert.deepEqual([gradeIn(attempt), resultsIn(attempt), reporter.hasFailed], [["50", "incomplete"], ["widget1-point1-9wi7g", "correct"], false]);
  });

  await test("the device that finished restores its score if another one overwrote it unawares", async () => {
    const [phone, attempt] = [new TestBrowser(), {}];
    const unaware = await open(new TestBrowser(), attempt);
    (await open(phone, attempt)).answer("11");
    unaware.answer("0-");
    await open(phone, attempt);
    assert.deepEqual(gradeIn(attempt), ["100", "completed"]);
  });
}

async function testReleasedCopies(test) {
  const withCopy = (fields) => {
    const browser = new TestBrowser();
    const responses = { "9wi7g": [{ answer: 2, right: 2, choices: [] }, null] };
    const copy = { data: "L1;9wi7g10", percent: 50, isComplete: true, isUnsaved: true, hadSaved: true, responses, time: 1, ...fields };
    browser.localStorage.set(`logarium.scorm.${shortHash(addressOf(9))}${shortHash("ann")}`, JSON.stringify(copy));
    return browser;
  };
  const uploaded = { address: addressOf(11) };

  await test("unsaved answers that release 2e62fb3 kept under an earlier upload's address count once", async () => {
    const namedElsewhere = { "cmi.suspend_data": "L1" };
    await open(new TestBrowser(), namedElsewhere);
    for (const [attempt, hadSaved] of [[{ "cmi.suspend_data": "L1" }, true], [{}, false], [namedElsewhere, true]]) {
      const browser = withCopy({ hadSaved });
      (await open(browser, attempt, uploaded)).answer("--");
      assert.deepEqual([gradeIn(attempt), attempt["cmi.interactions.0.student_response"]], [["50", "completed"], "2"]);
      assert.equal((await open(browser, {}, uploaded)).result.marks, null);
    }
  });

  await test("they reach neither a new attempt, another learner nor another activity, and damaged ones are ignored", async () => {
    const begun = () => ({ "cmi.suspend_data": "L1" });
    const cases = [[{}, {}, uploaded], [{}, begun(), { ...uploaded, learner: "bob" }], [{}, begun(), { address: addressOf(11, 8) }], [{ data: 7 }, begun(), uploaded]];
    for (const [fields, attempt, options] of cases) {
      const { result, reporter } = await open(withCopy(fields), attempt, options);
      assert.deepEqual([result.marks, reporter.hasFailed], [null, false]);
    }
  });
}

async function testChangedLessons(test) {
  const openStored = (marks, lesson) => open(new TestBrowser(), { "cmi.suspend_data": `L1;9wi7g${marks}` }, { lesson });

  await test("marks follow their steps when points are added, removed and reordered", async () => {
    const [browser, attempt] = [new TestBrowser(), {}];
    (await open(browser, attempt, { lesson: "any" })).report("10-1", { points: ["ask:a", "goal:a", "goal:b", "goal:c"] });
    const { report, result } = await open(browser, attempt, { lesson: "any" });
    const points = ["goal:c", "ask:new", "goal:a", "goal:b", "goal:last"];
    assert.ok(result.canResume({ marks: "0-0--", points }));
    assert.ok(!result.canResume({ marks: "000--", points }), "the new point would be lost");
    report("-----", { points });
    assert.equal(result.marks, "1-0--");
  });

  await test("marks without ids are matched with the lesson as each release had it", async () => {
    const points = ["ask:new", "ask:dropped", "goal:calm", "ask:slow-day", "goal:relapse", "goal:hang"];
    for (const [stored, expected] of [["110-", "-110--"], ["110-1", "-110-1"]]) {
      const { report, result } = await openStored(stored, "poll-timeout");
      report("------", { points });
      assert.equal(result.marks, expected);
    }
  });

  await test("every released path of every lesson keeps its marks after a point is added in front", async () => {
    for (const [lesson, paths] of Object.entries(RELEASED_POINTS)) {
      for (const points of paths.map((path) => path.split(" "))) {
        const stored = points.map((_, index) => "10"[index % 2]).join("");
        const { report, result } = await openStored(stored, lesson);
        report("-".repeat(points.length + 1), { points: ["ask:added", ...points] });
        assert.equal(result.marks, `-${stored}`, lesson);
      }
    }
  });
}

export async function run({ test }) {
  await testWarnings(test);
  await testAttempts(test);
  await testTabs(test);
  await testDevices(test);
  await testReleasedCopies(test);
  await testChangedLessons(test);
}
