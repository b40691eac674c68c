// The examples of docs/reference/scenarios.md do what the page says.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

import { parse } from "smol-toml";

export const name = "examples";

const PAGE = readFileSync(new URL("../../../docs/reference/scenarios.md", import.meta.url), "utf8");
const EXAMPLES = [...PAGE.matchAll(/^```toml\n(.*?)^```/gms)].map(([, text]) => text);

export async function run({ dist, test }) {
  const api = await import(pathToFileURL(`${dist}/logarium.js`));
  await api.default();
  const scenarios = EXAMPLES.map((text) => parse(text));
  const [group, transaction] = ["leaving", "checkout"].map((name) => scenarios.find((scenario) => scenario.name === name));

  await test("the scenarios pass the check", () => {
    assert.deepEqual(EXAMPLES.flatMap((text) => api.checkLesson(text).problems), []);
  });

  await test("A gets its partitions back soon after a close, and late after a crash", () => {
    for (const [exit, expected] of [["close", [6, 3, 6, 6]], ["crash", [6, 3, 3, 6]]]) {
      const simulation = new api.Simulation({ ...group, choices: { exit } });
      const owned = [7, 19, 25, 80].map((seconds) => {
        simulation.seek(seconds * 1000);
        return simulation.snapshot().consumers[0].membership.owned.length;
      });
      assert.deepEqual(owned, expected, exit);
    }
  });

  await test("one transaction commits and one aborts", () => {
    const simulation = new api.Simulation(transaction);
    const states = [4000, 8000].map((time) => {
      simulation.seek(time);
      const [{ producer_id, state }] = simulation.snapshot().transactions;
      return [producer_id, state];
    });
    assert.deepEqual(states, [[700, "CompleteCommit"], [700, "CompleteAbort"]]);
    const end = (topic) => simulation.snapshot().topics.find(({ name }) => name === topic).partitions[0].high_watermark;
    assert.deepEqual([end("orders"), end("payments")], [4, 2]);
  });
}
