// Unpacks the widget in a link for readers or in a frame's address. `embedding::reader_link` packs it. It uses no DOM.
// @ts-check

const PAYLOAD = /^(\d+)\.([\w-]*)/;
const VERSION = "2";
/** The figure in such a link relies on the former defaults of figures. */
const FORMER_VERSION = "1";
/** A small link can unpack to a huge text. */
const CONTENT_BYTES_MAX = 2_000_000;
/** A link must not make this site show a file that it names. */
const FILE_ATTRIBUTES = ["src", "messages"];
const PLACE_ATTRIBUTES = ["lesson", "lesson-act", "step"];

/** Its message is for the reader. */
export class BrokenLink extends Error {}

/**
 * @param {string} payload The format's version, a dot, and the packed widget.
 * @returns {Promise<{ title: string, attributes: string[][], hasFormerDefaults: boolean }>}
 */
export async function unpackWidget(payload) {
  const [, version = VERSION, packed = ""] = PAYLOAD.exec(payload) ?? [];
  if (version !== VERSION && version !== FORMER_VERSION) throw new BrokenLink("The link is from a newer version of Logarium. Open it on the site that made it.");
  try {
    const { title, attributes } = JSON.parse(await unpack(packed));
    /** @type {string[][]} */
    const pairs = attributes.map((/** @type {unknown[]} */ pair) => pair.map(String));
    const allowed = pairs.filter(([name]) => !FILE_ATTRIBUTES.includes(name));
    return { title: String(title), attributes: allowed, hasFormerDefaults: version === FORMER_VERSION };
  } catch (error) {
    throw error instanceof BrokenLink ? error : new BrokenLink("The link is incomplete. Check that all of it was copied.");
  }
}

/**
 * Replaces the name of a removed act, or of one of its steps, by a share link to its run.
 * @param {string[][]} attributes
 * @param {Record<string, string>} links By `LESSON/ACT` and `LESSON/ACT/STEP`.
 */
export function withRemovedAct(attributes, links) {
  const values = Object.fromEntries(attributes);
  const place = PLACE_ATTRIBUTES.map((name) => values[name]).filter(Boolean).join("/");
  if (!Object.hasOwn(links, place)) return attributes;
  // The topic of a share link cannot be renamed.
  const kept = attributes.filter(([name]) => !PLACE_ATTRIBUTES.includes(name) && name !== "topic");
  return [["link", links[place]], ...kept];
}

/** @param {string} packed Base64 for URLs. */
async function unpack(packed) {
  const bytes = Uint8Array.from(atob(packed.replaceAll("-", "+").replaceAll("_", "/")), (character) => character.charCodeAt(0));
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate")).getReader();
  const chunks = [];
  let length = 0;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    length += chunk.value.length;
    if (length > CONTENT_BYTES_MAX) throw new BrokenLink("The link holds more than 2 MB, which is too much for a figure.");
    chunks.push(chunk.value);
  }
  return new Blob(chunks).text();
}
