// The building blocks of wasm's binary format.
// @ts-check
import { Buffer } from "node:buffer";

export const HEADER = Buffer.from("\0asm\x01\0\0\0");
export const SECTION = { custom: 0, types: 1, imports: 2, functions: 3, elements: 9, code: 10, data: 11, dataCount: 12 };
export const OP = { end: 0x0b, call: 0x10, callIndirect: 0x11, localGet: 0x20, i32Const: 0x41, refFunc: 0xd2 };

export class Reader {
  position = 0;

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.bytes = bytes;
  }

  get isDone() {
    return this.position >= this.bytes.length;
  }

  byte() {
    if (this.isDone) throw new Error("the module ends too early");
    return this.bytes[this.position++];
  }

  /** An unsigned LEB128 number. A signed one is skipped correctly, and has the right value unless it is negative. */
  number() {
    for (let value = 0, weight = 1; ; weight *= 128) {
      const byte = this.byte();
      value += (byte & 0x7f) * weight;
      if (byte < 0x80) return value;
    }
  }

  /** Bytes that follow their length. */
  sized() {
    const length = this.number();
    return this.bytes.subarray(this.position, (this.position += length));
  }

  /**
   * @template T
   * @param {(reader: Reader) => T} readItem
   */
  list(readItem) {
    return Array.from({ length: this.number() }, () => readItem(this));
  }

  /**
   * Skips the immediates of an instruction. It knows the features that `optimize.mjs` enables.
   * @param {number} op
   */
  skipImmediates(op) {
    const isIn = (/** @type {number} */ first, /** @type {number} */ last) => op >= first && op <= last;
    // Blocks, branches, calls, variables and tables, the memory's size and integers, references.
    if (isIn(0x02, 0x04) || isIn(0x0c, 0x0d) || op === OP.call || isIn(0x20, 0x26) || isIn(0x3f, 0x42) || op === 0xd0 || op === OP.refFunc) this.number();
    else if (op === OP.callIndirect || isIn(0x28, 0x3e)) this.#skipNumbers(2); // Loads and stores
    else if (op === 0x0e) this.#skipNumbers(this.number() + 1); // br_table
    else if (op === 0x1c) this.sized(); // select with types
    else if (op === 0x43) this.position += 4; // f32.const
    else if (op === 0x44) this.position += 8; // f64.const
    else if (op === 0xfc) this.#skipBulk(this.number());
    else if (op === 0xfd) this.#skipSimd(this.number());
    else if (!isIn(0x45, 0xc4) && ![0x00, 0x01, 0x05, OP.end, 0x0f, 0x1a, 0x1b, 0xd1].includes(op)) throw new Error(`unknown opcode 0x${op.toString(16)}`);
  }

  /** @param {number} op */
  #skipBulk(op) {
    if (op === 10) this.#skipNumbers(2); // memory.copy
    else if (op === 11) this.number(); // memory.fill
    // The conversions have no immediates. The others refer to segments and tables, which are not renumbered.
    else if (op > 7) throw new Error(`unknown opcode 0xfc ${op}`);
  }

  /** @param {number} op */
  #skipSimd(op) {
    if (op <= 11 || (op >= 84 && op <= 93)) this.#skipNumbers(2); // Loads and stores
    if (op === 12 || op === 13) this.position += 16; // v128.const, i8x16.shuffle
    if ((op >= 21 && op <= 34) || (op >= 84 && op <= 91)) this.position += 1; // A lane
  }

  /** @param {number} count */
  #skipNumbers(count) {
    for (let left = count; left > 0; left -= 1) this.number();
  }
}

/**
 * The content of each section by its id.
 * @param {Uint8Array} module
 */
export function readSections(module) {
  /** @type {Map<number, Uint8Array>} */
  const sections = new Map();
  const reader = new Reader(module.subarray(HEADER.length));
  while (!reader.isDone) sections.set(reader.byte(), reader.sized());
  return sections;
}

/**
 * Unsigned LEB128.
 * @param {number} value
 */
export function number(value) {
  const bytes = [];
  for (; value >= 0x80; value >>>= 7) bytes.push((value & 0x7f) | 0x80);
  return Buffer.from([...bytes, value]);
}

/** @param {Uint8Array} bytes */
export const sized = (bytes) => Buffer.concat([number(bytes.length), bytes]);

/** @param {Uint8Array[]} items */
export const list = (items) => Buffer.concat([number(items.length), ...items]);

/**
 * @param {number} id
 * @param {Uint8Array} content
 */
export const section = (id, content) => Buffer.concat([number(id), sized(content)]);
