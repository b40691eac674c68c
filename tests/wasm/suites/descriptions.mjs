// The `description` and the `sentence` of events. The wording of every kind is tested natively, in the engine.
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
    ],
  });
  simulation.advance(2000);

  await t.test("an event's description is its sentence", () => {
    const [paused] = simulation.events({ kinds: ["broker_paused"] });
    assert.deepEqual([paused.description, paused.sentence], ["Broker 2 is paused.", "Broker 2 is paused."]);
  });

  await t.test("every method that returns events describes them", () => {
    for (const event of [...simulation.events(), simulation.stepBack(), simulation.step()]) {
      assert.ok(event?.description, JSON.stringify(event));
      assert.equal(event.sentence, event.description);
    }
  });
  simulation.free();
}
