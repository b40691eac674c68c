// How the benchmark judges times against the reference release, on given times.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";

import { measurePairs } from "../../bench/compare.mjs";

export const name = "bench";

/** Each side repeats its list of times. */
function judge(...lists) {
  const sides = lists.map((times) => ({ times, taken: 0 }));
  return measurePairs(sides, (side) => ({ time: side.times[side.taken++ % side.times.length] }));
}

const CASES = [
  ["a ratio of 1.15 is met", [115], [100], { isMet: true, count: 3 }],
  ["a ratio of 1.16 is missed", [116], [100], { isMet: false, count: 5 }],
  ["a machine that slows both sides misses nothing", [1, 900, 40_000], [1, 900, 40_000], { isMet: true, count: 3 }],
  ["two slow runs do not miss a target", [9, 9, 1, 1, 1, 1, 1], [1], { isMet: true, count: 7 }],
  ["two slow runs of the reference do not hide a slowdown", [2], [9, 9, 1, 1, 1, 1, 1, 1, 1], { isMet: false, count: 9 }],
  ["the median decides a close case", [120, 110], [100], { isMet: false, count: 15 }],
];

export async function run({ test }) {
  for (const [title, own, reference, expected] of CASES) {
    await test(title, async () => {
      const { isMet, count } = await judge(own, reference);
      assert.deepEqual({ isMet, count }, expected);
    });
  }

  await test("the sides take turns to go first", async () => {
    let order = "";
    await measurePairs(["A", "B"], (side) => {
      order += side;
      return { time: 1 };
    });
    assert.equal(order, "ABBAAB");
  });

  await test("a time that was not measured is an error on either side", async () => {
    for (const time of [0, NaN, Infinity, undefined]) {
      await assert.rejects(judge([time], [1]), /expected a positive time/);
      await assert.rejects(judge([1], [time]), /expected a positive time/);
    }
  });

  await test("absolute times are printed, and only a miss fails the script", () => {
    for (const [times, line, expected] of [
      [[2, 4], /^met +ms +2\.00 +\(reference 4\.00; ratio 0\.50/, 0],
      [[6, 4], /^MISSED ms +6\.00 +\(reference 4\.00; ratio 1\.50/, 1],
    ]) {
      const script = `import { compare } from "${new URL("../../bench/compare.mjs", import.meta.url)}";
        await compare("ms", [${times}], (time) => ({ time }));`;
      const { stdout, status } = spawnSync(process.execPath, ["--input-type=module", "--eval", script], { encoding: "utf8" });
      assert.match(stdout, line);
      assert.equal(status, expected);
    }
  });
}
