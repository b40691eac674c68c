// The build's steps that rewrite wasm, on small modules. Every other suite runs their real output.
import assert from "node:assert/strict";

import { list, sized } from "../../../crates/build/xtask/scripts/wasm/binary.mjs";
import { merge } from "../../../crates/build/xtask/scripts/wasm/merge.mjs";
import { bySimilarity } from "../../../crates/build/xtask/scripts/wasm/order.mjs";
import { readPart, writePart } from "../../../crates/build/xtask/scripts/wasm/part.mjs";

export const name = "packs";

const plus = (amount) => [0x20, 0, 0x41, amount, 0x6a];
const stub = (slot) => [0x20, 0, 0x41, slot, 0x11, 0, 0];

/** A module of functions from i32 to i32. It puts the first into a slot of the table. */
function moduleAt(slot, ...codes) {
  const functions = codes.map((code) => ({ type: 0, body: Uint8Array.of(0, ...code, 0x0b), calls: [] }));
  return writePart({
    types: list([Uint8Array.of(0x60, 1, 0x7f, 1, 0x7f)]),
    imports: list([Buffer.concat([sized(Buffer.from("main")), sized(Buffer.from("table")), Uint8Array.of(1, 0x70, 0, 0)])]),
    functions,
    elements: [{ header: Uint8Array.of(0, 0x41, slot, 0x0b), offset: slot, functions: [functions[0]] }],
    data: [],
  });
}

export async function run(t) {
  await t.test("linked modules call each other directly, and other packs through the table", async () => {
    // The constant 16 is also the opcode of a call.
    const caller = moduleAt(1, [...plus(16), 0x10, 1, 0x10, 2], stub(2), stub(3));
    const pack = merge([moduleAt(2, plus(2)), caller].map(readPart));
    pack.functions.reverse();
    const table = new WebAssembly.Table({ element: "anyfunc", initial: 4 });
    for (const module of [writePart(pack), moduleAt(3, plus(40))]) await WebAssembly.instantiate(module, { main: { table } });
    assert.equal(table.get(2)(100), 102);
    table.set(2, null);
    assert.equal(table.get(1)(100), 158);
  });

  await t.test("an unknown instruction stops the build", () => {
    assert.throws(() => readPart(moduleAt(1, [0x20, 0, 0x12, 0])), /unknown opcode 0x12/);
  });

  await t.test("similar functions end up side by side", () => {
    const functions = ["insert a key", "format a number", "insert a value", "format a date"].map((text) => ({ body: Buffer.from(text) }));
    assert.deepEqual(bySimilarity(functions).map((func) => functions.indexOf(func)), [0, 2, 1, 3]);
  });
}
