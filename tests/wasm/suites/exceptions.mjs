// The exceptions to the released results correct exactly what they name.
import assert from "node:assert/strict";

import { corrected } from "../../released/exceptions.mjs";

export const name = "exceptions";

const file = "e7902a8/figures.json";
const released = () => ({ figures: [{ name: "a", text: "topic\nexpect lost=1", end: { lost: 1 } }, { name: "b", end: { lost: 1 } }] });
const END = { file, case: "a", path: ["end", "lost"], was: 1, now: 2, recording: "tests/data/recordings" };
const EXPECT = { ...END, path: ["text"], was: "expect lost=1", now: "expect lost=2" };

export async function run({ test }) {
  await test("a value and an expect line are corrected in their own case and file only", () => {
    assert.deepEqual(corrected(file, released(), [END, EXPECT]).figures, [{ name: "a", text: "topic\nexpect lost=2", end: { lost: 2 } }, released().figures[1]]);
    assert.deepEqual(corrected("ba7065d/figures.json", released(), [END]), released());
  });

  await test("an exception that has no recording or does not fit is refused", () => {
    const mistakes = [{ recording: "" }, { recording: "none.json" }, { file: "none.json" }, { case: "c" }, { was: 3 }, { path: ["no", "lost"] }, { ...EXPECT, was: "topic" }];
    for (const mistake of mistakes) assert.throws(() => corrected(file, released(), [{ ...END, ...mistake }]), /The exception for/);
  });
}
