// Reads and writes a module of the splitter other than the main one. Such a module imports no function and exports
// nothing: it puts its functions into the main module's table, and its data into the main module's memory.
// @ts-check
import { Buffer } from "node:buffer";

import { HEADER, list, number, OP, Reader, readSections, SECTION, section, sized } from "./binary.mjs";

/**
 * Functions refer to each other as objects, so they can be removed and reordered.
 * @typedef {{ type: number, body: Uint8Array, calls: { start: number, end: number, callee: Func }[] }} Func
 * @typedef {{ header: Uint8Array, offset: number }} Segment
 * @typedef {object} Part
 * @property {Uint8Array} types
 * @property {Uint8Array} imports
 * @property {Func[]} functions
 * @property {(Segment & { functions: Func[] })[]} elements
 * @property {(Segment & { bytes: Uint8Array })[]} data
 */

/**
 * @param {Uint8Array} bytes
 * @returns {Part}
 */
export function readPart(bytes) {
  const sections = readSections(bytes);
  for (const [id, content] of sections) {
    if (!Object.values(SECTION).includes(id) && !list([]).equals(content)) throw new Error(`a part has the unexpected section ${id}`);
  }
  const open = (/** @type {number} */ id) => new Reader(sections.get(id) ?? list([]));
  const bodies = open(SECTION.code).list((reader) => reader.sized());
  const types = open(SECTION.functions).list((reader) => reader.number());
  /** @type {Func[]} */
  const functions = bodies.map((body, index) => ({ type: types[index], body, calls: [] }));
  for (const func of functions) func.calls = readCalls(func.body, functions);
  return {
    types: open(SECTION.types).bytes,
    imports: open(SECTION.imports).bytes,
    functions,
    elements: open(SECTION.elements).list((reader) => ({ ...readSegment(reader), functions: reader.list(() => functions[reader.number()]) })),
    data: open(SECTION.data).list((reader) => ({ ...readSegment(reader), bytes: reader.sized() })),
  };
}

/**
 * @param {Uint8Array} body
 * @param {Func[]} functions
 */
function readCalls(body, functions) {
  const reader = new Reader(body);
  const calls = [];
  reader.list(() => [reader.number(), reader.byte()]); // The locals
  while (!reader.isDone) {
    const op = reader.byte();
    if (op === OP.call || op === OP.refFunc) calls.push({ start: reader.position, callee: functions[reader.number()], end: reader.position });
    else reader.skipImmediates(op);
  }
  return calls;
}

/**
 * The start of an active segment. Elements may name their table, and then their kind follows the offset.
 * @param {Reader} reader
 */
function readSegment(reader) {
  const [start, flags] = [reader.position, reader.number()];
  const namesTable = flags === 2;
  if (namesTable) reader.number();
  const [op, offset, end] = [reader.byte(), reader.number(), reader.byte()];
  if ((flags !== 0 && !namesTable) || op !== OP.i32Const || end !== OP.end) throw new Error("a segment has no constant offset");
  if (namesTable) reader.byte();
  return { header: reader.bytes.subarray(start, reader.position), offset };
}

/** @param {Part} part */
export function writePart({ types, imports, functions, elements, data }) {
  const indices = new Map(functions.map((func, index) => [func, number(index)]));
  /** @param {Func} func */
  const indexOf = (func) => {
    const index = indices.get(func);
    if (!index) throw new Error("a part refers to a function that it lacks");
    return index;
  };
  /** @param {Func} func */
  const code = ({ body, calls }) => {
    const pieces = calls.flatMap(({ start, callee }, index) => [body.subarray(calls[index - 1]?.end, start), indexOf(callee)]);
    return sized(Buffer.concat([...pieces, body.subarray(calls.at(-1)?.end)]));
  };
  return Buffer.concat([
    HEADER,
    section(SECTION.types, types),
    section(SECTION.imports, imports),
    section(SECTION.functions, list(functions.map(({ type }) => number(type)))),
    section(SECTION.elements, list(elements.map(({ header, functions }) => Buffer.concat([header, list(functions.map(indexOf))])))),
    section(SECTION.code, list(functions.map(code))),
    section(SECTION.data, list(data.map(({ header, bytes }) => Buffer.concat([header, sized(bytes)])))),
  ]);
}
