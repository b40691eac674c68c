// `findFailures`. What the search must and must not find is tested natively, in the failures crate.
import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";

export const name = "failures";

const CONFIG = "bootstrap.servers=localhost:9092\nacks=1\nssl.key.password=PLACEHOLDER";

export async function run(t) {
  const { default: init, FailureSearch, findFailures, importScenario, scenarios, Simulation } = await import(pathToFileURL(`${t.dist}/logarium.js`).href);
  await init();
  const { scenario } = importScenario(CONFIG);

  await t.test("a finding's link opens a run in which the harm is done", () => {
    const report = findFailures(CONFIG, { onProgress: (_, findings) => findings[0]?.kind !== "lost" });
    assert.equal(report.findings[0].kind, "lost");
    assert.match(report.findings[0].faults[0], /broker|leader/i);
    assert.doesNotMatch(JSON.stringify(report), /PLACEHOLDER/);
    for (const { kind, link } of report.findings) {
      const replay = Simulation.fromLink(link);
      assert.ok(kind === "unavailable" || replay.audit()[kind] > 0, kind);
      replay.free();
    }
  });

  await t.test("a seed repeats its result, and a name is a built-in scenario", () => {
    assert.deepEqual(findFailures(scenario, { runs: 6, seed: 7 }), findFailures(scenario, { runs: 6, seed: 7 }));
    assert.equal(findFailures(scenarios()[0].name, { runs: 2 }).runs, 2);
  });

  await t.test("onProgress counts the runs, cancels with false, and may throw", () => {
    const counts = [];
    assert.equal(findFailures(scenario, { onProgress: (runs) => (counts.push(runs) < 3 ? undefined : false) }).runs, 3);
    assert.deepEqual(counts, [1, 2, 3]);
    assert.throws(() => findFailures(scenario, { onProgress: () => JSON.parse("{") }), SyntaxError);
  });

  await t.test("profiles and set decide the values that run", () => {
    const files = "==> application-dev.properties <==\nspring.kafka.producer.acks=0\n==> application-prod.properties <==\nspring.kafka.producer.acks=1\n";
    const acks = (options) => findFailures(files, { runs: 1, profiles: ["prod"], ...options }).setup.find((row) => row.name === "acks");
    const { owner, value, origin, file, line } = acks({});
    assert.deepEqual([value, origin, file, line], ["1", "read", "application-prod.properties", 1]);
    assert.equal(acks({ profiles: ["dev"] }).value, "0");
    for (const key of ["acks", `${owner}/acks`]) {
      const row = acks({ set: { [key]: "all" } });
      assert.deepEqual([row.value, row.origin], ["all", "set"]);
    }
    assert.throws(() => acks({ set: { "nobody/acks": "all" } }), /nobody/);
    assert.throws(() => acks({ set: { acks: "several" } }), /acks/);
  });

  await t.test("tasks in reverse order give the same report, also with an unknown value", () => {
    const request = ["spring.kafka.producer.acks=${ACKS}", { runs: 8, remedies: true }];
    const search = new FailureSearch(...request);
    while (!search.isDone) {
      const tasks = Array.from({ length: 5 }, () => search.nextTask()).filter(Boolean);
      assert.notEqual(tasks.length, 0);
      assert.throws(() => search.finish(tasks[0]), { code: "input.invalid" });
      for (const task of tasks.reverse()) search.finish(FailureSearch.run(task));
    }
    assert.deepEqual(search.report(), findFailures(...request));
    search.free();
    assert.throws(() => search.report(), { code: "search.freed" });
  });

  await t.test("bad input is named", () => {
    const cases = [
      ["no-such-scenario", {}, "scenario.unknown"],
      [null, {}, "scenario.invalid"],
      [scenario, { runs: 1.5 }, "options.runs"],
      [scenario, { runs: 0 }, "options.runs"],
      [scenario, { runs: 100_001 }, "options.runs"],
      [scenario, { seed: -1 }, "options.seed"],
      [scenario, { onProgress: true }, "options.invalid"],
      [scenario, { profiles: "prod" }, "options.profiles"],
      [scenario, { profiles: [""] }, "options.profiles"],
      [scenario, { set: ["acks=1"] }, "options.set"],
      [scenario, { set: new Map([["acks", "1"]]) }, "options.set"],
      [scenario, { set: { acks: null } }, "options.set"],
      [scenario, { rounds: 1 }, "options.unknown_field"],
    ];
    for (const [input, options, code] of cases) assert.throws(() => findFailures(input, options), { code });
    assert.doesNotThrow(() => new FailureSearch(scenario, { runs: 100_000 }).free());
  });
}
