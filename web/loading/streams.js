// Separates wasm code into streams of opcodes, locals, offsets and constants, and joins them again. Each stream repeats
// itself far more than their mix does, so the code compresses a tenth better.
//
// The bytes so far decide which stream the next one belongs to. Both directions follow the same table, so any bytes
// survive the trip: an instruction that the table misreads only compresses worse.
// @ts-check

const [OPCODE, LOCAL, BRANCH, OFFSET, I32, I64] = [0, 1, 2, 3, 4, 5];
// A state is a stream, or one of these immediates, which compress best beside their opcodes.
const [ALIGNMENT, OTHER] = [6, 7];
const STREAM_OF = Uint8Array.of(OPCODE, LOCAL, BRANCH, OFFSET, I32, I64, OPCODE, OPCODE);

/** Ranges of opcodes, and the immediate that follows them. */
const IMMEDIATES = [
  [0x02, 0x04, OTHER], // block, loop, if
  [0x0c, 0x0d, BRANCH],
  [0x10, 0x11, OTHER], // Calls
  [0x20, 0x22, LOCAL],
  [0x28, 0x3e, ALIGNMENT], // Loads and stores
  [0x41, 0x41, I32],
  [0x42, 0x42, I64],
  [0xfc, 0xfd, OTHER], // Prefixes
];

/** The next state, at `state * 256 + byte`. An immediate ends with a byte below 128. */
const NEXT = new Uint8Array(STREAM_OF.length * 256).map((_, index) => {
  const [state, byte] = [index >> 8, index & 255];
  if (state === OPCODE) return IMMEDIATES.find(([first, last]) => byte >= first && byte <= last)?.[2] ?? OPCODE;
  if (byte >= 128) return state;
  return state === ALIGNMENT ? OFFSET : OPCODE;
});

/**
 * The pieces of a module: what precedes its code, the streams, and what follows.
 * @param {Uint8Array} module
 * @param {number} codeStart
 * @param {number} codeEnd
 */
export function separate(module, codeStart, codeEnd) {
  /** @type {number[][]} */
  const streams = Array.from(new Set(STREAM_OF), () => []);
  let state = OPCODE;
  for (const byte of module.subarray(codeStart, codeEnd)) {
    streams[STREAM_OF[state]].push(byte);
    state = NEXT[state * 256 + byte];
  }
  return [module.subarray(0, codeStart), ...streams.map((stream) => Uint8Array.from(stream)), module.subarray(codeEnd)];
}

/**
 * The module that `separate` made these pieces of.
 * @param {Uint8Array[]} pieces
 */
export function rejoin(pieces) {
  let length = 0;
  const ends = Int32Array.from(pieces, (piece) => (length += piece.length));
  const source = new Uint8Array(length);
  pieces.forEach((piece, index) => source.set(piece, ends[index] - piece.length));
  const module = source.slice();
  // Each stream starts where the piece before it ends.
  interleave(source, ends, module.subarray(ends[0], ends.at(-2)));
  return module;
}

/**
 * @param {Uint8Array} source
 * @param {Int32Array} positions Where each stream continues in `source`.
 * @param {Uint8Array} code
 */
function interleave(source, positions, code) {
  const [streamOf, next] = [STREAM_OF, NEXT];
  for (let index = 0, state = OPCODE; index < code.length; index += 1) {
    const byte = source[positions[streamOf[state]]++];
    code[index] = byte;
    state = next[state * 256 + byte];
  }
}
