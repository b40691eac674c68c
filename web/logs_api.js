// `explainLogs` and `LogReader`: checks their arguments, and passes logs to the module in pieces.
// @ts-check
import { LogariumError } from "./error.js";

/** The module's memory never shrinks, so it gets this much at a time. */
const PIECE_BYTES = 256 * 1024;
/** No reader has this index. */
const NO_READER = 2 ** 32 - 1;

/** @typedef {(method: string, index: number, bytes: Uint8Array) => string} Call See `diagnostics/src/api/explain_logs.rs`. */

/**
 * @param {object} host
 * @param {() => Call} host.connect Gives calls into the current instance, which fail once it has crashed.
 * @param {(value: unknown, what: string) => string} host.json
 * @param {(length: unknown, path: string) => number | undefined} host.pixels
 * @param {(path: string, others: object, known: string[]) => void} host.refuseOthers
 */
export function logsApi({ connect, json, pixels, refuseOthers }) {
  class LogReader {
    #call = connect();
    #index = NO_READER;
    #hasFile = false;

    /** @param {{ files?: number, bytes?: number }} [options] */
    constructor(options) {
      const { files = 0, bytes = 0, ...others } = options ?? {};
      refuseOthers("options", others, ["files", "bytes"]);
      if (![files, bytes].every((count) => Number.isInteger(count) && count >= 0)) {
        throw new LogariumError("options.invalid", "`files` and `bytes` are whole numbers, 0 or more.", { path: "options" });
      }
      this.#index = Number(this.#send("start", `${files} ${bytes}`));
    }

    /** @param {string} name */
    beginFile(name) {
      this.#send("beginFile", String(name));
      this.#hasFile = true;
    }

    /** @param {string | Uint8Array} chunk */
    push(chunk) {
      if (!isContent(chunk)) throw new LogariumError("input.invalid", "A chunk must be a string or a Uint8Array.", { path: "chunk" });
      if (!this.#hasFile) throw new LogariumError("logs.order", "Call beginFile() first.");
      for (const piece of pieces(chunk)) this.#call("push", this.#index, piece);
    }

    finish() {
      return JSON.parse(this.#send("finish"));
    }

    /** @param {{ incident?: number, width?: number, theme?: string }} [options] */
    svg(options) {
      const { incident = 0, width, theme, ...others } = options ?? {};
      refuseOthers("options", others, ["incident", "width", "theme"]);
      return this.#send("svg", `${Number(incident)} ${json({ width: pixels(width, "options.width"), theme }, "options")}`);
    }

    free() {
      try {
        if (this.#index !== NO_READER) this.#send("free");
      } catch (error) {
        // The memory of a crashed instance went with it.
        if (!(error instanceof LogariumError && error.code === "logarium.crashed")) throw error;
      }
      this.#index = NO_READER;
    }

    /** @param {string} method */
    #send(method, text = "") {
      return this.#call(method, this.#index, new TextEncoder().encode(text));
    }
  }

  /** @param {{ name: string, text: string | Uint8Array }[]} files */
  function explainLogs(files) {
    refuseBadFiles(files);
    const reader = new LogReader({ files: files.length, bytes: files.reduce((sum, { text }) => sum + text.length, 0) });
    try {
      for (const { name, text } of files) {
        reader.beginFile(name);
        reader.push(text);
      }
      return reader.finish();
    } finally {
      reader.free();
    }
  }

  return { LogReader, explainLogs };
}

/** @param {unknown} files */
function refuseBadFiles(files) {
  const hint = 'Pass [{ name: "consumer.log", text }].';
  if (!Array.isArray(files)) throw new LogariumError("input.invalid", "The files must be an array.", { path: "files", hint });
  const index = files.findIndex((file) => typeof file?.name !== "string" || !isContent(file.text));
  if (index >= 0) throw new LogariumError("input.invalid", "A file needs a name and a text.", { path: `files[${index}]`, hint });
}

/**
 * Unlike `instanceof`, this accepts an array from another frame.
 * @param {unknown} value
 */
function isContent(value) {
  return typeof value === "string" || Object.prototype.toString.call(value) === "[object Uint8Array]";
}

/**
 * A piece is valid only until the next one is taken.
 * @param {string | Uint8Array} content
 */
function* pieces(content) {
  if (typeof content !== "string") {
    for (let start = 0; start < content.length; start += PIECE_BYTES) yield content.subarray(start, start + PIECE_BYTES);
    return;
  }
  const [encoder, buffer] = [new TextEncoder(), new Uint8Array(Math.min(PIECE_BYTES, 3 * content.length))];
  for (let start = 0; start < content.length; ) {
    // The buffer is full before the slice ends, so a character that the slice cuts in half is left for the next piece.
    const { read, written } = encoder.encodeInto(content.slice(start, start + PIECE_BYTES), buffer);
    start += read;
    yield buffer.subarray(0, written);
  }
}
