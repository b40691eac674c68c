// Turns the bytes of a user's file into text, with the platform's `TextDecoder`. No encoding is ever guessed.
// @ts-check

/** The charset in a catalog's header, outside comments. Tools that wrap long lines may break the line before or inside it. */
const CHARSET = /^[^#\n\r]*?Content-Type:[^\\]{0,100}?charset=((?:[\w.:-]|"\s*")+)/im;
/**
 * The labels for names in gettext's headers. Templates say CHARSET and `msginit` may say ASCII, which `TextDecoder` takes
 * for Windows-1252. An empty label refuses a charset, because Node garbles some of its characters.
 * @type {Record<string, string | undefined>}
 */
const LABELS = {
  CHARSET: "utf-8", ASCII: "utf-8", "US-ASCII": "utf-8", "ANSI_X3.4-1968": "utf-8",
  CP874: "windows-874", CP932: "shift_jis", CP936: "gbk", CP950: "big5",
  "WINDOWS-949": "", "BIG5-HKSCS": "",
};

/**
 * Returns the encoding that a file's byte order mark names.
 * @param {Uint8Array} bytes
 */
export function markedEncoding([first, second, third]) {
  if (first === 0xff && second === 0xfe) return "UTF-16LE";
  if (first === 0xfe && second === 0xff) return "UTF-16BE";
  return first === 0xef && second === 0xbb && third === 0xbf ? "UTF-8" : undefined;
}

/**
 * Decodes a file. It throws an error that names the cause.
 * @param {Uint8Array} bytes
 */
export function decodeFile(bytes) {
  const encoding = markedEncoding(bytes) ?? "UTF-8";
  const text = decode(bytes, encoding);
  if (text === undefined) throw new Error(`The file is not valid ${encoding}. Save it as UTF-8 text.`);
  if (text.includes("\0")) throw new Error("This is a binary file, or UTF-16 without a byte order mark. Save it as UTF-8 text.");
  return text;
}

/**
 * Like {@link decodeFile}, but without a byte order mark, the catalog's header names the charset.
 * @param {Uint8Array} bytes
 */
export function decodeCatalog(bytes) {
  const lossy = new TextDecoder().decode(bytes);
  const declared = CHARSET.exec(lossy)?.[1].replace(/["\s]/g, "") ?? "UTF-8";
  const label = LABELS[declared.toUpperCase()] ?? declared;
  if (lossy.includes("\0") && !markedEncoding(bytes)) {
    throw new Error("This is a binary file, or UTF-16 without a byte order mark. Use the .po file in UTF-8, not the .mo file.");
  }
  if (markedEncoding(bytes) || /^utf-?8$/i.test(label)) return decodeFile(bytes);

  const text = decode(bytes, label);
  // Most charsets accept any bytes, so a header that an editor has left behind would garble the text without an error.
  if (text !== lossy && !lossy.includes("\ufffd")) throw new Error(`The header says charset=${declared}, but the file is UTF-8. Write charset=UTF-8.`);
  if (text === undefined) throw new Error(`The file cannot be read as ${declared}. Convert it with msgconv -t UTF-8.`);
  return text;
}

/**
 * Returns undefined if the label is unknown, or if the bytes are not valid in that encoding.
 * @param {Uint8Array} bytes
 * @param {string} label
 */
function decode(bytes, label) {
  try {
    const decoder = new TextDecoder(label, { fatal: true });
    // Without `stream`, some versions of Node decode Windows-1252 as Latin-1.
    return decoder.decode(bytes, { stream: true }) + decoder.decode();
  } catch {
    return undefined;
  }
}
