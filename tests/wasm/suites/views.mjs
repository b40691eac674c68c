// `views()` and `Simulation.svg({ view })`. What the pictures show is tested natively, in the player crate.
import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";

export const name = "views";

export async function run(t) {
  const { default: init, scenarios, Simulation, views } = await import(pathToFileURL(`${t.dist}/logarium.js`).href);
  await init();
  const sizeOf = (svg) => svg.match(/^<svg [^>]*?width="([\d.]+)" height="([\d.]+)"/).slice(1).map(Number);

  await t.test("every view draws every scenario within its size, and leaves the run alone", () => {
    assert.deepEqual(views().map(({ id }) => id), ["keys", "producer", "topic", "transaction", "group", "timeline", "sequence", "replication", "storage", "buffer", "cluster", "pipeline", "sizing", "consumer", "overview"]);
    for (const [index, { name }] of scenarios().entries()) {
      const simulation = new Simulation(name);
      simulation.advance(index % 4 === 0 ? 0 : 1500);
      const before = [simulation.traceHash(), simulation.now];
      const [width, height] = index % 2 ? [375, 392] : [1012, 480];
      for (const { id } of views()) {
        const svg = simulation.svg({ view: id, width, height });
        const drawn = sizeOf(svg);
        assert.ok(drawn[0] <= width && drawn[1] <= height, `${name} ${id}: ${drawn}`);
        assert.doesNotMatch(svg, /var\(|href|<script|<style|NaN/, `${name} ${id}`);
      }
      assert.deepEqual([simulation.traceHash(), simulation.now], before);
      simulation.free();
    }
  });

  await t.test("theme and focus change the picture", () => {
    const simulation = new Simulation("one-key-two-libraries-both");
    simulation.advance(5000);
    assert.equal(simulation.svg(), simulation.svg({ view: "cluster" }));
    assert.notEqual(simulation.svg({ view: "topic" }), simulation.svg({ view: "topic", theme: "dark" }));
    assert.match(simulation.svg({ view: "producer", focus: "billing-job" }), /CRC32/);
    assert.match(simulation.svg({ view: "producer", focus: "orders-service" }), /murmur2/);
  });

  await t.test("a wrong option is named", () => {
    const simulation = new Simulation("one-key-two-libraries");
    const wrong = { view: "kyes", theme: "sepia", focus: "nobody", width: 5, height: "tall" };
    for (const [option, value] of Object.entries(wrong)) {
      assert.throws(() => simulation.svg({ [option]: value }), { name: "LogariumError", path: `options.${option}` });
    }
    assert.throws(() => simulation.svg({ veiw: "keys" }), { code: "options.unknown_field" });
  });
}
