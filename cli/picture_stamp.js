// Marks a picture with a checksum of itself, so that `render` recognizes the files that it wrote and nobody has changed.
// @ts-check
import { createHash } from "node:crypto";
import { lstat, readFile } from "node:fs/promises";
import { crc32 } from "node:zlib";

import { Failure, errorCode, explain } from "./errors.js";

const PNG_END_BYTES = 12;
const GIF_END_BYTES = 1;
const GIF_COMMENT = [0x21, 0xfe];

/**
 * @typedef {object} Format
 * @property {(picture: Buffer) => number} endOf Where the part begins that must stay last.
 * @property {(text: string) => Buffer} comment
 */

/** @type {Record<string, Format>} */
const FORMATS = {
  ".svg": {
    endOf: (picture) => picture.lastIndexOf("</svg>"),
    comment: (text) => Buffer.from(`<!-- ${text} -->`),
  },
  ".png": {
    endOf: (picture) => picture.length - PNG_END_BYTES,
    comment: (text) => pngChunk("tEXt", `Comment\0${text}`),
  },
  ".gif": {
    endOf: (picture) => picture.length - GIF_END_BYTES,
    comment: (text) => Buffer.from([...GIF_COMMENT, text.length, ...Buffer.from(text), 0]),
  },
};

/**
 * Returns a picture with its checksum in a comment near the end.
 * @param {string | Uint8Array} content
 * @param {string} extension
 */
export function stamped(content, extension) {
  const picture = Buffer.from(content);
  const end = FORMATS[extension].endOf(picture);
  return Buffer.concat([picture.subarray(0, end), stampOf(picture, extension), picture.subarray(end)]);
}

/**
 * Throws if anything but an unchanged picture of `render` has one of these names.
 * @param {string[]} files
 * @param {string} extension
 */
export async function refuseForeignFiles(files, extension) {
  const foreign = [];
  for (const file of files) {
    if (!(await isReplaceable(file, extension))) foreign.push(`  ${file}`);
  }
  if (foreign.length === 0) return;
  throw new Failure(`Nothing was written, because it would replace files that you made or changed:
${foreign.join("\n")}
Move or delete them, or choose another name with -o.`);
}

/**
 * @param {string} file
 * @param {string} extension
 */
async function isReplaceable(file, extension) {
  try {
    const entry = await lstat(file);
    return entry.isFile() && isStamped(await readFile(file), extension);
  } catch (error) {
    if (errorCode(error) === "ENOENT") return true;
    throw new Failure(`Cannot write ${file}: ${explain(error)}.`);
  }
}

/**
 * @param {Buffer} bytes
 * @param {string} extension
 */
function isStamped(bytes, extension) {
  // Git may have converted the line ends of an SVG file.
  const picture = extension === ".svg" ? Buffer.from(bytes.toString().replaceAll("\r\n", "\n")) : bytes;
  const end = FORMATS[extension].endOf(picture);
  const start = end - stampOf(Buffer.alloc(0), extension).length;
  if (start < 0) return false;
  const original = Buffer.concat([picture.subarray(0, start), picture.subarray(end)]);
  return stampOf(original, extension).equals(picture.subarray(start, end));
}

/**
 * Every stamp of a format has the same length.
 * @param {Buffer} picture
 * @param {string} extension
 */
function stampOf(picture, extension) {
  const checksum = createHash("sha256").update(picture).digest("hex");
  return FORMATS[extension].comment(`Logarium sha256:${checksum}`);
}

/**
 * @param {string} type
 * @param {string} data In ASCII.
 */
function pngChunk(type, data) {
  const body = Buffer.from(type + data);
  return Buffer.concat([uint32(data.length), body, uint32(crc32(body))]);
}

/** @param {number} number */
function uint32(number) {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(number);
  return bytes;
}
