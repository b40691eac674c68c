// Converts a gettext catalog to UTF-8. The wasm module has no tables of other charsets, but browsers and Node do.
// @ts-check
import { decodeRare } from "./rare_charsets.js";

/** The charset in the header, outside comments. Tools that wrap long lines may break the line before or inside it. */
const CHARSET = /^([^#\n\r]*?Content-Type:[^\\]{0,100}?charset=)((?:[\w.:-]|"\s*")+)/im;
const NAME_SIGNS = /[^"\s]/g;
/** The names that gettext uses and `TextDecoder` does not know. */
const LABELS = new Map([["CP874", "windows-874"], ["CP932", "shift_jis"], ["CP936", "gbk"], ["CP950", "big5"]]);
/** `TextDecoder` does not know these charsets, or in Node garbles some of their characters. */
const REFUSED = /^((cp|windows-)949|big5-hkscs|euc-tw|johab)$/i;
const HAN_OR_HANGUL = /[\u4e00-\u9fff\uac00-\ud7a3]/;
/** One byte of a run: in octal, in hexadecimal, or as itself. The gap between two strings has no byte. */
const BYTE = /"\s*"|\\([0-7]{3}|x..)|\\?(.)/g;
/**
 * An escaped backslash, or a run of escaped bytes outside ASCII, which may continue in the next string. In charsets such
 * as Shift JIS, the second byte of a character may be in ASCII.
 */
const ESCAPES = /\\\\|(?:\\(?:[23][0-7]{2}|x[89a-fA-F][\da-fA-F])(?:"\s*")?(?:\\\\|[0-[\]-~])?)+/g;

/**
 * Returns a catalog in UTF-8, without escapes such as `\303\251`. If the file does not have its declared charset, or
 * that charset is unknown or refused, the bytes are returned as they are. The catalog's parser then names the charset.
 * @param {Uint8Array} bytes
 */
export function inUtf8(bytes) {
  const declared = CHARSET.exec(new TextDecoder().decode(bytes))?.[2].match(NAME_SIGNS)?.join("") ?? "utf-8";
  const label = LABELS.get(declared.toUpperCase()) ?? declared;
  // An editor may have saved the file as UTF-8 and left the header as it was.
  const asUtf8 = decode(bytes, "utf-8");
  // A short text in a refused charset can be valid UTF-8 by accident, but then it reads as neither Chinese nor Korean.
  if (REFUSED.test(declared) && !HAN_OR_HANGUL.test(asUtf8 ?? "")) return bytes;
  const text = asUtf8 ?? decode(bytes, label);
  if (text === undefined || text.includes("\0")) return bytes;
  const unescaped = text.replace(ESCAPES, (run) => (run === "\\\\" ? run : decodeEscapes(run, label)));
  const relabeled = unescaped.replace(CHARSET, (_, start, name) => `${start}UTF-8${name.replace(NAME_SIGNS, "")}`);
  return new TextEncoder().encode(relabeled);
}

/**
 * Keeps the line breaks inside the run, so that problems are reported with the right line.
 * @param {string} run
 * @param {string} label
 */
function decodeEscapes(run, label) {
  /** @type {number[]} */
  const numbers = [];
  const gaps = run.replace(BYTE, (gap, code, sign) => {
    if (!code && !sign) return gap;
    numbers.push(sign ? sign.charCodeAt(0) : Number(code[0] === "x" ? `0${code}` : `0o${code}`));
    return "";
  });
  const bytes = Uint8Array.from(numbers);
  const text = decode(bytes, /ascii$/i.test(label) ? "utf-8" : label) ?? decode(bytes, "utf-8");
  return text === undefined ? run : text.replaceAll("\\", "\\\\") + gaps;
}

/**
 * Returns undefined if the charset is unknown, or if the bytes are not valid in it.
 * @param {Uint8Array} bytes
 * @param {string} label
 */
function decode(bytes, label) {
  try {
    const decoder = new TextDecoder(label, { fatal: true });
    // Without `stream`, some versions of Node decode Windows-1252 as Latin-1.
    return decoder.decode(bytes, { stream: true }) + decoder.decode();
  } catch {
    return decodeRare(bytes, label);
  }
}
