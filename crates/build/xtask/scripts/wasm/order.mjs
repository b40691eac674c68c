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
  const sharers = sharersOf(snippets);
  const weights = snippets.map(({ length }) => 1 / Math.sqrt(length + 4));
  const scores = new Float64Array(functions.length);
  const left = [...functions.keys()];
  return functions.map(() => {
    const next = takeBest(left, scores);
    for (const others of sharers[next]) {
      const divisor = Math.sqrt(others.length);
      for (const index of others) scores[index] += weights[index] / divisor;
    }
    return functions[next];
  });
}

/**
 * Removes the first function with the highest score from `left`, and lets the scores decay.
 * @param {number[]} left
 * @param {Float64Array} scores
 */
function takeBest(left, scores) {
  let bestPlace = 0;
  let bestScore = 0;
  for (let place = 0; place < left.length; place += 1) {
    const score = scores[left[place]];
    if (score > bestScore) {
      bestPlace = place;
      bestScore = score;
    }
    // Arithmetic on numbers that are almost zero is very slow.
    scores[left[place]] = score < 1e-9 ? 0 : score * DECAY;
  }
  return left.splice(bestPlace, 1)[0];
}

/**
 * For each function, and each snippet that it shares with a few others: the functions that contain that snippet.
 * @param {number[][]} snippets
 */
function sharersOf(snippets) {
  /** @type {Map<number, number[]>} */
  const bySnippet = new Map();
  const lists = snippets.map((own, index) => own.map((snippet) => {
    let sharers = bySnippet.get(snippet);
    if (sharers) sharers.push(index);
    else bySnippet.set(snippet, (sharers = [index]));
    return sharers;
  }));
  return lists.map((own) => own.filter(({ length }) => length > 1 && length <= SHARERS_MAX));
}

/**
 * The distinct hashes of all runs of `SNIPPET_BYTES` bytes.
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
  return [...hashes];
}
