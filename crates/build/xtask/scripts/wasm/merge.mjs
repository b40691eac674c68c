// Links several of the splitter's modules into one.
// @ts-check
import { Buffer } from "node:buffer";

import { OP, Reader } from "./binary.mjs";

/** @typedef {import("./part.mjs").Func} Func */
/** @typedef {import("./part.mjs").Part} Part */

/**
 * The splitter calls a function of another module through a stub and the table. Calls between these modules become
 * direct, and wasm-opt then removes the stubs that are unused or repeated.
 * @param {Part[]} parts As the splitter wrote them, when they still have the same types.
 * @returns {Part}
 */
export function merge(parts) {
  const { types } = parts[0];
  if (parts.some((part) => Buffer.compare(part.types, types) !== 0)) throw new Error("the modules have different types");
  // All import the memory and the table, and most also the stack pointer.
  const { imports } = parts.reduce((most, part) => (part.imports.length > most.imports.length ? part : most));
  const [functions, elements] = [parts.flatMap((part) => part.functions), parts.flatMap((part) => part.elements)];
  const table = new Map(elements.flatMap(({ offset, functions }) => functions.map((func, index) => [offset + index, func])));
  for (const call of functions.flatMap(({ calls }) => calls)) {
    const slot = slotOfStub(call.callee);
    if (slot !== null) call.callee = table.get(slot) ?? call.callee;
  }
  const data = parts.flatMap((part) => part.data).filter(({ bytes }) => bytes.length > 0);
  return { types, imports, functions, elements, data: data.sort((a, b) => a.offset - b.offset) };
}

/**
 * The slot of the table that a function passes its arguments to, if it does nothing else.
 * @param {Func} func
 */
function slotOfStub({ type, body }) {
  const reader = new Reader(body);
  if (reader.number() !== 0) return null;
  let op = reader.byte();
  for (let argument = 0; op === OP.localGet; argument += 1, op = reader.byte()) {
    if (reader.number() !== argument) return null;
  }
  if (op !== OP.i32Const) return null;
  const slot = reader.number();
  const isCall = reader.byte() === OP.callIndirect && reader.number() === type && reader.number() === 0;
  return isCall && reader.byte() === OP.end ? slot : null;
}
