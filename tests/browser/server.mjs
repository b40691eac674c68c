// Serves the site as a plain static host would, under a sub-path and the site's policy; and host pages elsewhere.
// It rewrites nothing: what it sends is what lies in dist/.
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

import sirv from "sirv";

// Any sub-path must do; two levels show that no URL is absolute.
export const SUB_PATH = "/sub/path/";

// Starts the server; `base` ends with the sub-path. With `gzip`, it compresses files as GitHub Pages does.
export async function serveSite(dist, { gzip = false } = {}) {
  // Unlike sirv's `no-store`, `no-cache` leaves a page in the back/forward cache.
  const headers = new Map(Object.entries({ "cache-control": "no-cache", ...readHeaders(dist) }));
  const sendFile = sirv(gzip ? compressedCopy(dist) : dist, { dev: true, gzip, setHeaders: (response) => response.setHeaders(headers) });
  const server = await listen((request, response, notFound) => {
    if (!request.url.startsWith(SUB_PATH)) return notFound();
    request.url = request.url.replace(SUB_PATH, "/");
    sendFile(request, response, notFound);
  });
  return { ...server, base: server.origin + SUB_PATH };
}

// A temporary folder with a `.gz` file for each file of the site.
function compressedCopy(dist) {
  const copy = mkdtempSync(join(tmpdir(), "logarium-gzip-"));
  process.on("exit", () => rmSync(copy, { recursive: true }));
  for (const path of readdirSync(dist, { recursive: true })) {
    if (statSync(join(dist, path)).isDirectory()) mkdirSync(join(copy, path), { recursive: true });
    else writeFileSync(join(copy, `${path}.gz`), gzipSync(readFileSync(join(dist, path))));
  }
  return copy;
}

// A second origin for pages that embed the site; `show(html)` gives the URL of a new page.
export async function serveHosts() {
  const pages = [];
  const server = await listen((request, response, notFound) => {
    const html = pages[Number(new URL(request.url, "http://host").pathname.slice(1))];
    if (html === undefined) return notFound();
    response.writeHead(200, { "content-type": "text/html; charset=utf-8" }).end(html);
  });
  return { ...server, show: (html) => `${server.origin}/${pages.push(html) - 1}` };
}

async function listen(answer) {
  const server = createServer((request, response) => {
    if (request.url === "/favicon.ico") return void response.writeHead(204).end();
    answer(request, response, () => response.writeHead(404, { "content-type": "text/plain" }).end("There is no such file.\n"));
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  return {
    origin: `http://127.0.0.1:${server.address().port}`,
    close: () => new Promise((closed) => {
      server.closeAllConnections();
      server.close(closed);
    }),
  };
}

// The headers of every file, from the site's own `_headers`.
function readHeaders(dist) {
  const lines = readFileSync(join(dist, "_headers"), "utf8").split("\n");
  const everywhere = {};
  let path;
  for (const line of lines) {
    if (line.startsWith("/")) path = line.trim();
    const header = line.match(/^ +([\w-]+): (.*)$/);
    if (header && path === "/*") everywhere[header[1]] = header[2];
  }
  return everywhere;
}
