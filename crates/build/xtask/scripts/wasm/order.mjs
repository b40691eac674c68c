// Puts similar functions side by side, where a compressor refers to their common code most cheaply.
// @ts-check

/** @typedef {import("./part.mjs").Func} Func */

const SNIPPET_BYTES = 6;
/** A snippet that more functions contain says little about them. */
const SHARERS_MAX = 200;
/** How much a placed function counts, compared with the one after it. */
const DECAY = 0.7;

/**
 * Repeatedly places the function that, for its size, shares the most snippets with the last few.
 * @param {Func[]} functions
 */
export function bySimilarity(functions) {
  const snippets = functions.map(({ body }) => snippetsOf(body));
  /** @type {Map<number, number[]>} */
  const sharers = new Map();
  snippets.forEach((own, index) => own.forEach((snippet) => sharers.get(snippet)?.push(index) ?? sharers.set(snippet, [index])));
  const weights = snippets.map(({ size }) => 1 / Math.sqrt(size + 4));
  const scores = new Float64Array(functions.length);
  const left = [...functions.keys()];
  return functions.map(() => {
    const next = left.reduce((best, index) => (scores[index] > scores[best] ? index : best));
    left.splice(left.indexOf(next), 1);
    // Arithmetic on numbers that are almost zero is very slow.
    for (const index of left) scores[index] = scores[index] < 1e-9 ? 0 : scores[index] * DECAY;
    for (const snippet of snippets[next]) {
      const others = sharers.get(snippet) ?? [];
      if (others.length <= SHARERS_MAX) for (const index of others) scores[index] += weights[index] / Math.sqrt(others.length);
    }
    return functions[next];
  });
}

/**
 * The hashes of all runs of `SNIPPET_BYTES` bytes.
 * @param {Uint8Array} body
 */
function snippetsOf(body) {
  /** @type {Set<number>} */
  const hashes = new Set();
  for (let end = SNIPPET_BYTES; end <= body.length; end += 1) {
    let hash = 1;
    for (let index = end - SNIPPET_BYTES; index < end; index += 1) hash = Math.imul(hash ^ body[index], 0x9e3779b1);
    hashes.add(hash >>> 2);
  }
  return hashes;
}
