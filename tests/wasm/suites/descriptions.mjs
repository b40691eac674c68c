// The `description` and the stable `sentence` of events. The wording of every kind is tested natively, in the engine.
import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";

export const name = "descriptions";

/** @param {{ dist: string, test: (name: string, body: () => void) => Promise<void> }} t */
export async function run(t) {
  /** @type {typeof import("../../../web/logarium.js")} */
  const { default: init, Simulation } = await import(pathToFileURL(`${t.dist}/logarium.js`).href);
  await init();
  const simulation = new Simulation({
    name: "wording",
    cluster: { brokers: 2 },
    script: [
      { at: "1 s", command: { do: "pause_broker", broker: 2 } },
      { at: "2 s", command: { do: "stop_poll", consumer: "ghost" } },
    ],
  });
  simulation.advance(2000);

  await t.test("an event has a description beside its released sentence", () => {
    const [paused] = simulation.events({ kinds: ["broker_paused"] });
    assert.deepEqual([paused.description, paused.sentence], ["Broker 2 is paused.", "Broker 2 stands still."]);
  });

  await t.test("only the sentence of a skipped command has the released wording", () => {
    const skipped = simulation.events({ kinds: ["command_finished"] }).at(-1);
    assert.ok(skipped?.kind === "command_finished");
    assert.match(skipped.outcome.error?.message ?? "", /^There is no consumer named "ghost"/);
    assert.match(skipped.description ?? "", /^The command was skipped. There is no consumer named "ghost"/);
    assert.match(skipped.sentence, /There is no reader "ghost"/);
  });

  await t.test("every method that returns events describes them", () => {
    for (const event of [...simulation.events(), simulation.stepBack(), simulation.step()]) {
      assert.ok(event?.description, JSON.stringify(event));
    }
  });
  simulation.free();
}
