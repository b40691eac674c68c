// The text of a valid lesson file as it may be published: decoded, and without the values of unknown configs.
// @ts-check
import { isUtf8 } from "node:buffer";

// Strings are matched so that entries inside them are passed over. One pattern serves TOML and JSON.
const STRINGS = [/"""(?:\\.|[^\\])*?"{3,5}/, /'''.*?'{3,5}/, /"[^"\\]*(?:\\.[^"\\]*)*"/, /'[^']*'/];
const STRING = STRINGS.map(({ source }) => source).join("|");
const KEY = /"[\w.-]+"|'[\w.-]+'|(?<![\w.-])[\w.-]+/;
const ENTRY_OR_STRING = new RegExp(`(${KEY.source})(\\s*[=:]\\s*)(?:${STRING}|[\\w.+-]+)|${STRING}`, "gs");

/**
 * Replaces the values of the configs with these names, in a text without comments. A name without a dot is left alone,
 * because it may also be a field of the lesson.
 * @param {string} text
 * @param {string[]} names
 */
export function withoutValues(text, names) {
  return text.replace(ENTRY_OR_STRING, (whole, /** @type {string | undefined} */ key, separator) => {
    const bare = key?.replace(/^["']|["']$/g, "") ?? "";
    const isListed = names.some((name) => name.includes(".") && (bare === name || bare.endsWith(`.${name}`)));
    return isListed ? `${key}${separator}"(not stored)"` : whole;
  });
}

/**
 * Follows the `decode` crate, so that the page shows the text that was checked.
 * @param {Buffer} bytes
 */
export function decode(bytes) {
  const start = bytes.toString("hex", 0, 2);
  if (start === "fffe" || bytes[1] === 0) return new TextDecoder("utf-16le").decode(bytes);
  if (start === "feff" || bytes[0] === 0) return new TextDecoder("utf-16be").decode(bytes);
  if (isUtf8(bytes)) return bytes.toString().replace(/^\uFEFF/gm, "");
  const lines = bytes.toString("latin1").split(/(?<=[\r\n])/);
  return lines.map((line) => decodeLine(Buffer.from(line, "latin1"))).join("");
}

/** @param {Buffer} line */
function decodeLine(line) {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(line);
  } catch {
    // Without `stream`, some versions of Node decode this as Latin-1, which has no euro sign or curly quotes.
    return new TextDecoder("windows-1252").decode(line, { stream: true });
  }
}
