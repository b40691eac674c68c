// Figure text in the API. The language and its pictures are tested natively.
import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";

export const name = "figures";

const GROUP = "group\ntopic orders partitions=3 | 4\ngroup c1,c2 assignor=range vs roundrobin";
const KEYS = "keys cust-1..6\ntopic orders partitions=6 vs 8\nexpect moved=5";
const BAD = "group\ntopic orders partitons=3\ngroup c1 assignor=rnage";
const places = ({ problems }) => problems.map(({ line, column }) => `${line}:${column}`).join();

export async function run(t) {
  const { default: init, checkLesson, compileFigure, renderLesson, Simulation } = await import(pathToFileURL(`${t.dist}/logarium.js`).href);
  await init();

  await t.test("a simulation's script compiles to a run with the same end state, or names what it cannot say", () => {
    const simulation = new Simulation({ name: "built", cluster: { brokers: 3 } });
    simulation.act({ do: "create_topic", topic: "orders", partitions: 3, replication_factor: 3 });
    simulation.act({ do: "producer", name: "p", workload: { topic: "orders", keys: ["a", "b"], value: "v", every: "1 s", count: 9 } });
    simulation.advance(2500);
    simulation.act({ do: "start_broker", broker: 4 });
    simulation.advance(2000);
    assert.match(simulation.script(), /^2\.5s broker 4$/m);
    const { runs, at } = compileFigure(simulation.script());
    const compiled = new Simulation(runs[0]);
    compiled.seek(at);
    const logs = (run) => run.snapshot().topics[0].partitions.map(({ replicas, records }) => [replicas, records.map(({ key }) => key)]);
    assert.deepEqual(logs(compiled), logs(simulation));
    const slow = new Simulation({ name: "slow", cluster: { controller_failover: "1 s" } });
    assert.throws(() => slow.script(), { code: "script.unsupported", message: /cluster\.controller_failover/ });
  });

  await t.test("a figure compiles to scenarios that a simulation runs", () => {
    const { view, runs, at, switches } = compileFigure(GROUP, { choices: [1] });
    assert.deepEqual([view, switches.map(({ values }) => values)], ["group", [["3", "4"]]]);
    const results = runs.map((scenario) => {
      const simulation = new Simulation(scenario);
      simulation.seek(at);
      const { groups, topics } = simulation.snapshot();
      return [groups[0].assignor, topics.find(({ name }) => name === "orders").partitions.length];
    });
    assert.deepEqual(results, [["range", 4], ["roundrobin", 4]]);
    for (const choices of [[2], [0, 0], [-1], "1"]) assert.throws(() => compileFigure(GROUP, { choices }), { code: "options.choices" });
  });

  await t.test("every mistake is reported with its place", () => {
    assert.equal(places(checkLesson(BAD)), "2:14,3:19");
    for (const read of [compileFigure, renderLesson]) assert.throws(() => read(BAD), (error) => error.code === "figure.invalid" && places(error) === "2:14,3:19");
    assert.match(checkLesson("gruop", { name: "a.logarium" }).problems[0].hint, /group/);
  });

  await t.test("checking and drawing both hold a figure to its expectations", () => {
    assert.deepEqual(checkLesson(Buffer.from(`\ufeff${KEYS}`, "utf16le")).problems, []);
    assert.match(renderLesson(KEYS, { width: 700 }), /^<svg [^>]*width="700".*cust-6/s);
    assert.deepEqual(checkLesson(`${KEYS}0`).problems.map(({ severity, line }) => [severity, line]), [["error", 3]]);
    assert.throws(() => renderLesson(`${KEYS}0`), { code: "figure.invalid" });
  });
}
