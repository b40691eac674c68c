// What a SCORM package stores and reports, against scorm-again, and its manifest against the SCORM 1.2 schemas.
import assert from "node:assert/strict";

import { Scorm12API } from "scorm-again/scorm12";
import { validateXML } from "xmllint-wasm";

import { findApi } from "../../../web/article/platform.js";
import { Progress, WIDGETS_MAX } from "../../../web/article/progress.js";
import { manifest } from "../../../web/article/scorm_package.js";
import { withoutLanguage } from "../../../web/article/widget_content.js";
import { moodleApi } from "../../node/moodle.mjs";
import { TestBrowser } from "../scorm_browser.mjs";

export const name = "scorm";

const BOTH_SCHEMAS = `<schema xmlns="http://www.w3.org/2001/XMLSchema">
  <import namespace="http://www.imsproject.org/xsd/imscp_rootv1p1p2" schemaLocation="imscp_rootv1p1p2.xsd"/>
  <import namespace="http://www.adlnet.org/xsd/adlcp_rootv1p2" schemaLocation="adlcp_rootv1p2.xsd"/>
</schema>`;

/** A visit to an article with these widgets. `report(...marks)` stands for their events. */
async function visit(contents, cmi = {}, faults = {}) {
  const API = new Scorm12API({ logLevel: 5 });
  API.loadFromJSON({ cmi });
  const window = { API, ...faults };
  const { progress, reporter } = await new TestBrowser().open(window, { contents });
  const report = (...all) => {
    all.forEach((marks, index) => Object.assign(progress.results[index], { isLoaded: true }).update({ marks, done: false }));
    reporter.sync();
    return [API.cmi.core.lesson_status, API.cmi.core.score.raw];
  };
  return { API, window, progress, reporter, report };
}

/** A visit to Moodle. While `network.fault` is set, requests are lost. A dropped one falls back to a beacon. */
function unreliableVisit(server, network) {
  const navigator = { sendBeacon: () => true };
  const API = moodleApi(server, (changes) => {
    if (!network.fault) Object.assign(server, changes);
    return network.fault === "dropped" ? navigator.sendBeacon() : !network.fault;
  });
  return visit(["a"], {}, { API, navigator });
}

const withoutAttempt = (data) => data?.replace(/;@\w+/, "");
const HELD = ["core.score.raw", "core.score.max", "core.lesson_status", "suspend_data", "core.lesson_location", "core.exit"];
const heldBy = (server) => HELD.map((name) => withoutAttempt(server[`cmi.${name}`]));

async function testLostRequests(test) {
  const results = [["1", "100", "completed"], ["0", "0", "completed"], ["1--", "33.33", "incomplete"]];
  for (const [fault, repair] of [["refused", "sync"], ["refused", "finish"], ["dropped", "finish"], [null, "finish"]]) {
    await test(`a platform that sends only changes gets every value from ${repair}() after ${fault ?? "delivered"} requests`, async () => {
      for (const [marks, score, status] of results) {
        for (const retries of [0, 1, 2]) {
          const [server, network] = [{}, {}];
          const { report, reporter } = await unreliableVisit(server, network);
          [network.fault, reporter.location] = [fault, "9wi7g"];
          for (let count = 0; count <= retries; count += 1) report(marks);
          assert.equal(reporter.hasFailed, fault === "refused");
          network.fault = null;
          reporter[repair]();
          assert.deepEqual([heldBy(server), reporter.hasFailed], [[score, "100", status, `L1;9wi7g${marks}`, "9wi7g", "suspend"], false]);
        }
      }
    });
  }

  await test("a refused first save is delivered too, and a status from an earlier visit is never touched", async () => {
    for (const status of [undefined, "passed", "completed"]) {
      const [server, network] = [{}, { fault: "refused" }];
      if (status) Object.defineProperty(server, "cmi.core.lesson_status", { value: status, enumerable: true, writable: false });
      const { report, reporter } = await unreliableVisit(server, network);
      report("1-");
      network.fault = null;
      reporter.finish();
      assert.deepEqual([heldBy(server), reporter.hasFailed], [["50", "100", status ?? "incomplete", "L1;9wi7g1-", "", "suspend"], false]);
    }
  });

  await test("the next visit repairs substitutes that stayed on the server", async () => {
    const substitutes = ["99.999999", "99.999999", "incomplete", "L1;9wi7g1;", "9wi7g ", ""];
    const server = Object.fromEntries(HELD.map((name, index) => [`cmi.${name}`, substitutes[index]]));
    (await unreliableVisit(server, {})).report("-");
    assert.deepEqual(heldBy(server), ["100", "100", "completed", "L1;9wi7g1", "9wi7g", "suspend"]);
  });
}

const choice = (answer) => ({ answer: answer && [answer], right: ["Bleibt, immer"], choices: ["删除", "Bleibt, immer"] });

/** Stands for the `logarium-score` event of one widget. */
function score({ progress, reporter }, widget, marks, responses) {
  Object.assign(progress.results[widget], { isLoaded: true }).update({ marks, done: false, responses });
  reporter.sync();
}

const storedBy = ({ API }) => JSON.parse(JSON.stringify(API.cmi));
const interactionsOf = (session) =>
  Object.values(storedBy(session).interactions).map((it) => [it.id, it.type, it.student_response, it.correct_responses[0]?.pattern, it.result]);

async function testInteractions(test) {
  await test("every kind of point is an interaction, and the platform accepts every value", async () => {
    const [session, refused] = [await visit(["a"]), []];
    const set = session.API.LMSSetValue.bind(session.API);
    session.API.LMSSetValue = (name, value) => (set(name, value) === "true" ? "true" : refused.push(name));
    const given = (answer, right) => ({ answer, right, choices: [] });
    score(session, 0, "100101x-", [choice("Bleibt, immer"), choice("删除"), choice(null), given(0, 0), given(false, true), null, null, null]);
    score(session, 0, "100101x0", [...Array(7).fill(null), given(["Zoë", "bob"], ["k".repeat(300)])]);
    assert.deepEqual(interactionsOf(session), [
      ["widget1-point1-9wi7g", "choice", "b", "b", "correct"],
      ["widget1-point2-9wi7g", "choice", "a", "b", "wrong"],
      ["widget1-point3-9wi7g", "choice", "", "b", "wrong"],
      ["widget1-point4-9wi7g", "numeric", "0", "0", "correct"],
      ["widget1-point5-9wi7g", "true-false", "f", "t", "wrong"],
      ["widget1-point6-9wi7g", "performance", "", undefined, "correct"],
      ["widget1-point8-9wi7g", "fill-in", "Zo?,bob", "k".repeat(255), "wrong"],
    ]);
    assert.deepEqual([refused, session.reporter.hasFailed], [[], false]);
  });

  await test("only the first answer is an interaction, also after a restart or a later visit", async () => {
    const first = await visit(["a"]);
    score(first, 0, "0-", [choice("删除"), null]);
    score(first, 0, "0-", [choice("Bleibt, immer"), null]);
    first.reporter.finish();
    const second = await visit(["a"], storedBy(first));
    score(second, 0, "1-", [choice("Bleibt, immer"), null]);
    score(second, 0, "11", [choice("Bleibt, immer"), choice("Bleibt, immer")]);
    second.reporter.finish();
    const expected = [["widget1-point1-9wi7g", "choice", "a", "b", "wrong"], ["widget1-point2-9wi7g", "choice", "b", "b", "correct"]];
    assert.deepEqual([interactionsOf(second), withoutAttempt(second.API.cmi.suspend_data)], [expected, "L1;9wi7g01"]);
  });

  await test("stored results that are read late are not reported again", async () => {
    const session = await visit(["a"], { suspend_data: "L1;9wi7g0-" }, { closed: true });
    score(session, 0, "11", [choice("Bleibt, immer"), choice("Bleibt, immer")]);
    await session.reporter.sync();
    session.window.closed = false;
    await session.reporter.sync();
    assert.deepEqual(interactionsOf(session), [["widget1-point2-9wi7g", "choice", "b", "b", "correct"]]);
  });

  await test("a platform without interactions still gets the score, and the learner is not warned", async () => {
    const faults = [["LMSGetValue", () => ""], ["LMSSetValue", () => "false"], ["LMSGetValue", assert.fail], ["LMSSetValue", assert.fail]];
    for (const [method, fault] of faults) {
      const session = await visit(["a"]);
      const working = session.API[method].bind(session.API);
      session.API[method] = (name, value) => (name.startsWith("cmi.interactions.") ? fault() : working(name, value));
      score(session, 0, "1", [choice("Bleibt, immer")]);
      assert.deepEqual([session.report(), session.reporter.hasFailed, interactionsOf(session)], [["completed", "100"], false, []]);
    }
  });

  await test("a platform that sends only changes gets an interaction once after a refused request", async () => {
    const [server, network] = [{}, {}];
    const session = await unreliableVisit(server, network);
    network.fault = "refused";
    score(session, 0, "0", [choice("删除")]);
    network.fault = null;
    session.reporter.finish();
    const values = { id: "widget1-point1-9wi7g", type: "choice", "correct_responses.0.pattern": "b", student_response: "a", weighting: "1", result: "wrong" };
    const held = Object.entries(server).filter(([name]) => name.startsWith("cmi.interactions."));
    assert.deepEqual(held, Object.entries(values).map(([name, value]) => [`cmi.interactions.0.${name}`, value]));
  });

  await test("results that are stored under a widget's former id move to today's", () => {
    const progress = new Progress(["a figure"], ["9tkhy"]);
    progress.restore("L1;9tkhy10-");
    assert.equal(progress.suspendData(), `L1;${progress.results[0].id}10-;@`);
  });

  await test("a figure's id does not depend on its language", () => {
    const figures = ["keys a language=de height=400\nask \"Is language=de set?\"", "keys a height=400\nask \"Is language=de set?\""];
    assert.deepEqual(figures.map(withoutLanguage), [figures[1], figures[1]]);
  });
}

export async function run({ test }) {
  await testLostRequests(test);
  await testInteractions(test);

  await test("the manifest is valid with any title, and the validator refuses a wrong one", async () => {
    const { schemas } = await import("../scorm_schemas.mjs");
    const files = { plain: manifest("Reading"), odd: manifest(`<&"]]>\u0001 東京 ${"😀".repeat(300)}`), wrong: manifest("a").replace('"sco"', '"page"') };
    const xml = Object.entries(files).map(([fileName, contents]) => ({ fileName, contents }));
    const { rawOutput } = await validateXML({ xml, schema: BOTH_SCHEMAS, preload: schemas });
    assert.match(rawOutput, /plain validates.*odd validates.*wrong fails to validate/s);
  });

  await test("there is no score until every widget has told its points", async () => {
    const { report } = await visit(["a", "b"]);
    assert.deepEqual(report("1"), ["incomplete", ""]);
    assert.deepEqual(report("1", "x--"), ["incomplete", "33.33"]);
    assert.deepEqual(report("1", "x01"), ["completed", "66.67"]);
  });

  await test("an article without points is complete when it has been read, and has no score", async () => {
    const { report, progress } = await visit(["a"]);
    progress.hasSeenEnd = true;
    assert.deepEqual(report(""), ["incomplete", ""]);
    progress.results[0].update({ marks: "", done: true });
    assert.deepEqual(report(), ["completed", ""]);
  });

  await test("first results outlast a visit, and follow their widgets through a changed article", async () => {
    const first = await visit(["a", "b", "b", "c", "d"]);
    first.report("0-", "1", "0", "1", "1");
    const { report, progress } = await visit(["new", "b", "b", "a", "c edited", "d"], { suspend_data: first.API.cmi.suspend_data });
    assert.deepEqual(["--", "x-", "xx", "---"].map((marks) => progress.results[3].canResume({ marks })), [true, true, false, false]);
    report("-", "-", "1", "11", "-", "--");
    assert.deepEqual(progress.results.map(({ marks }) => marks), ["-", "1", "0", "01", "-", "--"]);
  });

  await test("version 1 is read, and anything else is ignored", async () => {
    const { progress } = await visit(["a"], { suspend_data: "L1;?;9wi7g10=second" });
    assert.deepEqual([progress.results[0].marks, progress.results[0].step], ["10", "second"]);
    for (const suspend_data of ["null", '{"a":1}', "L2;9wi7g1", "L1;;;9wi7g7", "L1;9wi7g1111", "L1;9wi7g1=<b>"]) {
      assert.deepEqual((await visit(["a"], { suspend_data })).report("-"), ["incomplete", ""], suspend_data);
    }
  });

  await test("the largest article fits, and beyond it the score is saved and the learner is told", async () => {
    const contents = Array.from({ length: WIDGETS_MAX }, (_, index) => `figure ${index}`);
    const { API, progress, report, reporter } = await visit(contents);
    progress.results.forEach((result) => (result.step = "step-2"));
    report(...contents.map(() => "10"));
    assert.ok(!reporter.hasFailed && API.cmi.suspend_data.length <= 4096);
    assert.deepEqual((await visit(contents, { suspend_data: API.cmi.suspend_data })).report(...contents.map(() => "--")), ["completed", "50"]);
    assert.deepEqual([report(...contents.map(() => "111")), reporter.hasFailed], [["completed", "100"], true]);
  });

  await test("a stored score or status is never lowered", async () => {
    for (const [lesson_status, score] of [["completed", { raw: "80" }], ["passed", { raw: "4", max: "5" }]]) {
      const { report, reporter } = await visit(["a"], { core: { lesson_status, score, lesson_mode: "review" } });
      assert.deepEqual([report("1-"), reporter.higherScore], [[lesson_status, score.raw], 80]);
      assert.deepEqual(report("11"), [lesson_status, "100"]);
    }
  });

  await test("every kind of failure is noticed, and the next try saves", async () => {
    for (const method of ["LMSSetValue", "LMSCommit"]) {
      for (const fault of [() => "false", () => assert.fail("offline")]) {
        const { API, report, reporter } = await visit(["a"]);
        const working = API[method];
        API[method] = fault;
        report("1");
        assert.ok(reporter.hasFailed);
        API[method] = working;
        assert.deepEqual([report(), reporter.hasFailed], [["completed", "100"], false]);
      }
    }
  });

  await test("results that could be read only later still come first", async () => {
    const { window, report, reporter } = await visit(["a"], { suspend_data: "L1;9wi7g0-" }, { closed: true });
    assert.deepEqual([report("11"), reporter.hasFailed], [["not attempted", ""], true]);
    await reporter.sync();
    window.closed = false;
    await reporter.sync();
    assert.deepEqual(report(), ["completed", "50"]);
  });

  await test("the search for the API passes windows of another origin, and ends", () => {
    const platform = { API: { LMSInitialize() {} } };
    const foreign = Object.defineProperty({ opener: { parent: platform } }, "API", { get: () => assert.fail("blocked") });
    foreign.parent = foreign;
    assert.equal(findApi({ parent: foreign }), platform);
    foreign.opener = foreign;
    assert.equal(findApi({ parent: foreign }), null);
  });
}
