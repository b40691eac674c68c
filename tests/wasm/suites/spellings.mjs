// @ts-check
// The API accepts fields and their config spellings, and returns the spellings. The conversion is tested natively.
import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";

export const name = "spellings";

/** @param {{ dist: string, test: (name: string, body: () => void) => Promise<void> }} t */
export async function run(t) {
  /** @type {typeof import("../../../web/logarium.js")} */
  const { default: init, compileFigure, importScenario, Simulation } = await import(pathToFileURL(`${t.dist}/logarium.js`).href);
  await init();

  await t.test("a returned scenario has its application among the configs", () => {
    const [compiled] = compileFigure("consumer\nconsumer A commit=before").runs;
    assert.equal(compiled.consumer?.[0].configs?.["app.commit"], "before");
    const imported = importScenario("spring.kafka.consumer.group-id=g").scenario;
    assert.equal(imported.consumer?.[0].configs?.["app.commit"], "after");
  });

  await t.test("both forms of a command give the same event", () => {
    /** @type {import("../../../web/logarium.js").Command[]} */
    const [spelled, typed] = [
      { do: "alter_configs", set: { "simulator.network.drop.response": "shop" } },
      { do: "drop_response", producer: "shop" },
    ];
    for (const command of [spelled, typed]) {
      const simulation = new Simulation({ name: "test", producer: [{ name: "shop" }] });
      simulation.act(command);
      const [event] = simulation.events({ kinds: ["command_applied"] });
      assert.deepEqual("command" in event && event.command, spelled);
      assert.match(event.description, /drop the next response to shop/);
      simulation.free();
    }
  });
}
