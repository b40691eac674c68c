// `logarium serve`: serves the site, and optionally the preview of a file, to this machine only.
// @ts-check
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";

import { Failure, UsageError, errorCode, explain } from "./errors.js";
import { readInput } from "./files.js";
import { loadSirv } from "./libraries.js";
import { PREVIEW_PATH, Preview, send } from "./preview.js";
import { siteFolder } from "./site.js";

const HOST = "127.0.0.1";
export const DEFAULT_PORT = 9192;
/** Files that a browser would download or garble if they were not declared as UTF-8 text. */
const PLAIN_TEXT = /\.(md|pot?|toml|txt)$/;

/** @type {import("./main.js").Command} */
export const serve = {
  usage: "[FILE] [--port N]",
  summary: "Serve the playground, or preview a lesson, figure or Markdown file and reload it when it changes.",
  details: `
  --port N    The port. The default is ${DEFAULT_PORT}, or a free port if that is taken. 0 picks a free port.
  --no-open   Do not open a browser. It is only opened when the output is a terminal.`,
  operands: { name: "FILE", min: 0, max: 1 },
  options: { port: { type: "string", short: "p" }, "no-open": { type: "boolean" } },
  async run([file], values) {
    const port = portNumber(values.port);
    // A mistyped name ends the command. Errors inside the file do not, since the preview is there to fix them.
    if (file !== undefined) await readInput(file);
    const sendSiteFile = await siteSender();
    const preview = file === undefined ? null : new Preview(file, sendSiteFile);

    const server = createServer(async (request, response) => {
      const path = requestedPath(request);
      try {
        if (request.method !== "GET" && request.method !== "HEAD") send(response, 405, "Method not allowed");
        else if (path === null) send(response, 400, "Bad request");
        else if (!preview || !path.startsWith(PREVIEW_PATH)) sendSiteFile(path, response);
        else if (isLocal(request)) await preview.respond(path.slice(PREVIEW_PATH.length), response);
        else send(response, 403, `Open the preview at localhost or ${HOST}.`);
      } catch (error) {
        if (response.headersSent) response.destroy();
        else send(response, 500, explain(error));
      }
    });
    const site = `http://${HOST}:${await listen(server, port)}/`;

    await preview?.watch();
    if (preview) console.log(`Preview:    ${site}${preview.address}`);
    console.log(`Playground: ${site}#/play\nCourse:     ${site}\nPress Ctrl+C to stop.`);
    if (process.stdout.isTTY && !values["no-open"]) openBrowser(`${site}${preview?.address ?? "#/play"}`);
  },
};

/** Returns a function that sends a file of the site. */
async function siteSender() {
  const { default: sirv } = await loadSirv();
  const sendFile = sirv(siteFolder(), {
    // This turns caching off, and finds the files of a newer build.
    dev: true,
    setHeaders(response, path) {
      // A course page under development has another origin.
      response.setHeader("Access-Control-Allow-Origin", "*");
      response.setHeader("X-Content-Type-Options", "nosniff");
      if (PLAIN_TEXT.test(path)) response.setHeader("Content-Type", "text/plain; charset=utf-8");
    },
    onNoMatch: (_, response) => send(response, 404, "Not found"),
  });
  /**
   * @param {string} path Decoded, without the leading slash.
   * @param {import("node:http").ServerResponse} response
   */
  return (path, response) => {
    response.req.url = `/${encodeURI(path)}`;
    sendFile(response.req, response);
  };
}

/** @param {string | undefined} text */
function portNumber(text) {
  if (text === undefined) return undefined;
  if (/^\d+$/.test(text) && Number(text) <= 65535) return Number(text);
  throw new UsageError(`--port takes a number from 0 to 65535, but got "${text}".`);
}

/**
 * Returns the port in use. A fixed default keeps the browser's saved progress, which belongs to an origin.
 * @param {import("node:http").Server} server
 * @param {number | undefined} port
 * @returns {Promise<number>}
 */
async function listen(server, port) {
  try {
    await once(server.listen(port ?? DEFAULT_PORT, HOST), "listening");
  } catch (error) {
    if (port === undefined && errorCode(error) === "EADDRINUSE") return listen(server, 0);
    throw new Failure(`Cannot listen on port ${port ?? DEFAULT_PORT}: ${explain(error)}. Choose another with --port.`);
  }
  return /** @type {import("node:net").AddressInfo} */ (server.address()).port;
}

/** @param {import("node:http").IncomingMessage} request */
function requestedPath({ url = "/" }) {
  try {
    return decodeURIComponent(url.split("?")[0]).slice(1);
  } catch {
    return null;
  }
}

/**
 * Keeps the lesson from a web site that points its own domain at this machine (DNS rebinding).
 * @param {import("node:http").IncomingMessage} request
 */
function isLocal({ headers }) {
  return [HOST, "localhost"].includes(headers.host?.replace(/:\d+$/, "") ?? "");
}

/** @param {string} url */
function openBrowser(url) {
  /** @type {Partial<Record<NodeJS.Platform, string[]>>} */
  const openers = { darwin: ["open"], win32: ["rundll32", "url.dll,FileProtocolHandler"] };
  const [program, ...args] = openers[process.platform] ?? ["xdg-open"];
  const opener = spawn(program, [...args, url], { detached: true, stdio: "ignore" });
  opener.on("error", () => console.log("Open the first address in your browser."));
  opener.unref();
}
