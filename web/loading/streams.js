// Separates wasm code into streams of opcodes, locals, offsets and constants, and joins them again. Each stream repeats
// itself far more than their mix does, so the code compresses a tenth better.
//
// The bytes so far decide which stream the next one belongs to. Both directions follow the same table, so any bytes
// survive the trip: an instruction that the table misreads only compresses worse.
// @ts-check

// The lengths of a module's header, and of a section's name.
const [HEADER_BYTES, NAME_BYTES] = [8, 6];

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
 * Restores a module from a file of its pieces. It reads them in place, because copying megabytes takes as long as
 * joining them.
 * @param {ArrayBuffer | Uint8Array} file A wasm module that has only a custom section named "piece" for each.
 */
export function rejoin(file) {
  const source = file instanceof Uint8Array ? file : new Uint8Array(file);
  const pieces = [...piecesOf(source)];
  const [head, tail] = [pieces[0], pieces[pieces.length - 1]];
  const module = new Uint8Array(pieces.reduce((sum, piece) => sum + piece.length, 0));
  const codeEnd = module.length - tail.length;
  module.set(head);
  module.set(tail, codeEnd);
  const starts = Int32Array.from(pieces.slice(1), (piece) => piece.byteOffset - source.byteOffset);
  interleave(source, starts, module.subarray(head.length, codeEnd));
  return module;
}

/** @param {Uint8Array} file */
function* piecesOf(file) {
  let position = HEADER_BYTES;
  do {
    const id = file[position++];
    let length = 0;
    for (let weight = 1, byte = 128; byte >= 128; weight *= 128) {
      byte = file[position++];
      length += (byte & 127) * weight;
    }
    if (id !== 0 || position + length > file.length) throw new Error("the file is damaged");
    yield file.subarray(position + NAME_BYTES, (position += length));
  } while (position < file.length);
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
