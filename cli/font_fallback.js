// Replaces the characters of a picture that our fonts lack with outlines from other fonts.
// resvg's own fallback needs every font for every frame, and does not report what it leaves blank.
// @ts-check
import { EM, Font, escaped, rightEdge } from "./font.js";
import { readSystemFont, systemFontFiles } from "./font_files.js";

/** Visible characters that the subsets in `static/fonts` do not cover. */
const OUTSIDE_FONTS = /[^\s\p{Default_Ignorable_Code_Point} -\xffıŒœ–—‘’‚“”„•…′″‹›€™↑↓−]/gu;
const VISIBLE = /[^\s\p{Default_Ignorable_Code_Point}]/gu;
/** A syllable of several glyphs, as in Hindi. resvg gives it the width of only one, so it is placed by itself. */
const SYLLABLE = /\p{Mc}|[\u0900-\u0dff]\p{M}|[\u0e33\u0eb3]/u;
const TEXT_ELEMENT = /<text( [^>]*)>(.*?)<\/text>/gs;

/**
 * @typedef {Record<string, string | undefined>} Attributes
 * @typedef {{ text: string, style: Attributes, font: Font | undefined }} Piece Without a font, ours draws it.
 */

export class FontFallback {
  /** @type {Set<string>} The characters that no font has drawn. */
  missing = new Set();
  #Resvg;
  #bidi;
  #ours;
  #given;
  /** @type {Map<boolean, Font[]>} For regular and for bold text. */
  #candidates = new Map();
  /** @type {Map<string, Font>} */
  #installed = new Map();
  /** @type {string[]} What our fonts lack in the present picture. */
  #needed = [];

  /**
   * @param {typeof import("@resvg/resvg-wasm").Resvg} Resvg
   * @param {import("bidi-js").Bidi} bidi
   * @param {import("./font_files.js").Face[]} ours
   * @param {Uint8Array[]} given Fonts to try before those of the system.
   */
  constructor(Resvg, bidi, ours, given) {
    this.#Resvg = Resvg;
    this.#bidi = bidi;
    this.#ours = ours.map((face) => ({ ...face, font: new Font(Resvg, () => face.bytes) }));
    this.#given = given.map((bytes) => new Font(Resvg, () => bytes));
  }

  /** @param {string} svg One of our pictures. */
  apply(svg) {
    this.#needed = [...new Set(svg.normalize().match(OUTSIDE_FONTS))];
    return svg.replace(TEXT_ELEMENT, (element, tag, content) => (content.match(OUTSIDE_FONTS) ? this.#line(attributesOf(tag), content) : element));
  }

  /**
   * @param {Attributes} attributes
   * @param {string} content
   */
  #line({ x, y = "0", "text-anchor": anchor = "start", ...style }, content) {
    const spans = [...content.matchAll(/<tspan([^>]*)>([^<]*)<\/tspan>|[^<]+/g)];
    const pieces = spans.flatMap(([plain, tag = "", text = plain]) => this.#pieces(unescaped(text).normalize(), { ...style, ...attributesOf(tag) }));
    const shapes = runsOf(pieces, this.#bidi).map((run) => this.#shape({ ...run, text: displayed(run, this.#bidi) }));
    const total = shapes.reduce((sum, { width }) => sum + width, 0);
    let right = Number(x ?? 0) - (total * ["start", "middle", "end"].indexOf(anchor)) / 2;
    const placed = shapes.map(({ markup, width }) => {
      right += width;
      return `<g transform="translate(${right - width} ${y})">${markup}</g>`;
    });
    return placed.join("");
  }

  /**
   * One piece for each grapheme. A word stays in one font if it can, so that its letters join.
   * @param {string} text
   * @param {Attributes} style
   * @returns {Piece[]}
   */
  #pieces(text, style) {
    return segments(text, "word").flatMap((word) =>
      segments(word, "grapheme").map((grapheme) => {
        const lacking = grapheme.match(OUTSIDE_FONTS);
        if (!lacking) return { text: grapheme, style, font: undefined };
        const own = grapheme.match(VISIBLE) ?? [];
        const font = this.#find([...own, ...(word.match(OUTSIDE_FONTS) ?? [])], style) ?? this.#find(own, style);
        if (!font) lacking.forEach((character) => this.missing.add(character));
        return { text: grapheme, style, font };
      }),
    );
  }

  /**
   * @param {string[]} characters
   * @param {Attributes} style
   */
  #find(characters, style) {
    const isBold = "font-weight" in style;
    const candidates = this.#candidates.get(isBold) ?? [...this.#given, ...systemFontFiles(isBold).map((file) => this.#open(file))];
    this.#candidates.set(isBold, candidates);
    let expected = this.#needed;
    for (const font of candidates) {
      if (font.draws(characters, expected)) return font;
      expected = expected.filter((character) => !font.draws([character], expected));
    }
    return undefined;
  }

  /** @param {string} file */
  #open(file) {
    const font = this.#installed.get(file) ?? new Font(this.#Resvg, () => readSystemFont(file));
    this.#installed.set(file, font);
    return font;
  }

  /** @param {Piece} run */
  #shape({ text, style, font }) {
    const scale = Number(style["font-size"]) / EM;
    if (font) {
      const { path, advance } = font.outline(text);
      const width = SYLLABLE.test(text) ? Math.max(advance, rightEdge(path)) : advance;
      return { markup: `<path transform="scale(${scale})" fill="${style.fill}" d="${path}"/>`, width: width * scale };
    }
    const [{ font: ours }] = this.#ours.filter(({ isMono, isBold }) => isMono === "font-family" in style && isBold === "font-weight" in style);
    // Spaces have no outline, so the text is measured between two letters.
    const advance = ours.outline(`l${text}l`).advance - ours.outline("ll").advance;
    const attributes = Object.entries(style).map(([name, value]) => ` ${name}="${value}"`);
    return { markup: `<text${attributes.join("")}>${escaped(text)}</text>`, width: advance * scale };
  }
}

/**
 * Joins neighbors of the same style, font and direction, and orders these runs from left to right.
 * @param {Piece[]} pieces
 * @param {import("bidi-js").Bidi} bidi
 */
export function runsOf(pieces, bidi) {
  const line = pieces.map(({ text }) => text).join("");
  const embedding = bidi.getEmbeddingLevels(line, "ltr");
  const order = bidi.getReorderedIndices(line, embedding);
  /** @type {(Piece & { level: number, place: number })[]} */
  const runs = [];
  let end = 0;
  for (const piece of pieces) {
    const start = end;
    end += piece.text.length;
    if (/\p{Bidi_Control}/u.test(piece.text)) continue;
    const level = embedding.levels[start];
    const last = runs.at(-1);
    if (last?.style === piece.style && last.font === piece.font && last.level === level && !SYLLABLE.test(last.text)) last.text += piece.text;
    else runs.push({ ...piece, level, place: order.indexOf(start) });
  }
  return runs.sort((one, other) => one.place - other.place);
}

/**
 * resvg reverses right-to-left letters by itself, but not the punctuation between them.
 * @param {{ text: string, level: number }} run An odd level runs from right to left.
 * @param {import("bidi-js").Bidi} bidi
 */
export function displayed({ text, level }, bidi) {
  const signs = [...text];
  if (level % 2 === 0 || signs.some((sign) => ["R", "AL"].includes(bidi.getBidiCharTypeName(sign)))) return text;
  return signs.reverse().map((sign) => bidi.getMirroredCharacter(sign) ?? sign).join("");
}

/**
 * @param {string} text
 * @param {"word" | "grapheme"} granularity
 */
function segments(text, granularity) {
  return Array.from(new Intl.Segmenter("en", { granularity }).segment(text), ({ segment }) => segment);
}

/** @param {string} tag */
function attributesOf(tag) {
  return Object.fromEntries(Array.from(tag.matchAll(/([\w:-]+)="([^"]*)"/g), ([, name, value]) => [name, value]));
}

/** @param {string} text */
function unescaped(text) {
  return text.replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&quot;", '"').replaceAll("&amp;", "&");
}
