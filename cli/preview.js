// The preview of `logarium serve FILE`: an article, or frame.html with a lesson or figure, reloaded whenever the file changes.
// @ts-check
import { randomUUID } from "node:crypto";
import { watchFile } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";

import { isArticle } from "./article.js";
import { fileLanguages } from "./article_languages.js";
import { articlePage } from "./article_page.js";
import { checkAndReport } from "./check.js";
import { explain } from "./errors.js";
import { readInput } from "./files.js";
import { siteFolder } from "./site.js";

/** @typedef {import("node:http").ServerResponse} Response */

/** The preview has its own copy of the site under this path, where the service worker has cached nothing. */
export const PREVIEW_PATH = "preview/";

const POLL_MS = 200;

/**
 * Sends a response that is not a file of the site.
 * @param {Response} response
 * @param {number} status
 * @param {string | Uint8Array} body
 */
export function send(response, status, body, type = "text/plain") {
  const headers = { "Content-Type": `${type}; charset=utf-8`, "Cache-Control": "no-store", "X-Content-Type-Options": "nosniff" };
  response.writeHead(status, headers).end(body);
}

export class Preview {
  #file;
  #sendSiteFile;
  /** Changes with the file, and differs between runs of the server. */
  #revision = randomUUID();
  /** @type {Set<Response>} */
  #listeners = new Set();

  /**
   * @param {string} file
   * @param {(path: string, response: Response) => void} sendSiteFile
   */
  constructor(file, sendSiteFile) {
    this.#file = file;
    this.#sendSiteFile = sendSiteFile;
  }

  /** The address of the preview page, relative to the server. */
  get address() {
    if (isArticle(this.#file)) return `${PREVIEW_PATH}article.html`;
    const source = `file/${encodeURIComponent(basename(this.#file))}`;
    return `${PREVIEW_PATH}frame.html?src=${encodeURI(source)}`;
  }

  /** Checks the file now and after every change. */
  async watch() {
    // Polling follows the path, so it survives editors that save by renaming, and works on network drives.
    watchFile(this.#file, { interval: POLL_MS }, () => {
      this.#revision = randomUUID();
      this.#listeners.forEach((listener) => this.#announce(listener));
      checkAndReport(this.#file);
    });
    await checkAndReport(this.#file);
  }

  /**
   * @param {string} path Decoded, relative to the preview's path.
   * @param {Response} response
   */
  async respond(path, response) {
    switch (path) {
      case "frame.html":
        return this.#sendPage(response, () => readFile(join(siteFolder(), "frame.html"), "utf8"));
      case "article.html":
        // A page that says why the file cannot be read still reloads when it changes.
        return this.#sendPage(response, () => this.#article().catch((error) => articlePage(this.#file, Buffer.from(explain(error)))));
      case "reload.js":
        return send(response, 200, await readFile(new URL("reload.js", import.meta.url)), "text/javascript");
      case "changes":
        return this.#listen(response);
      case `file/${basename(this.#file)}`:
        return readInput(this.#file).then(
          (bytes) => send(response, 200, bytes),
          (error) => send(response, 404, explain(error)),
        );
      default: {
        const catalog = path.endsWith(".po") && (await this.#catalogAt(path));
        return catalog ? send(response, 200, catalog) : this.#sendSiteFile(path, response);
      }
    }
  }

  async #article() {
    return articlePage(this.#file, await readInput(this.#file));
  }

  /**
   * The content of the catalog at this address, if the article names it. No other file of its folder is served.
   * @param {string} path
   */
  async #catalogAt(path) {
    const { page, widgets } = await fileLanguages(this.#file, await readInput(this.#file).catch(() => Buffer.of()), {});
    const file = join(dirname(this.#file), path);
    return [page, ...widgets].some(({ messages }) => messages === file) ? readInput(file).catch(() => null) : null;
  }

  /**
   * @param {Response} response
   * @param {() => Promise<string>} read Called after the revision is noted, so that no save is missed.
   */
  async #sendPage(response, read) {
    const script = `<script type="module" src="reload.js?revision=${this.#revision}"></script>`;
    send(response, 200, (await read()).replace("</head>", `${script}\n</head>`), "text/html");
  }

  /** @param {Response} response */
  #listen(response) {
    response.writeHead(200, { "Content-Type": "text/event-stream", "Cache-Control": "no-store" });
    this.#listeners.add(response);
    response.on("close", () => this.#listeners.delete(response));
    // The file may have changed since the page was sent.
    this.#announce(response);
  }

  /** @param {Response} listener */
  #announce(listener) {
    listener.write(`data: ${this.#revision}\n\n`);
  }
}
