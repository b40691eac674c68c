// Serves a SCORM package below a stand-in for Moodle's player.
// @ts-check
import { once } from "node:events";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";

import { moodleApi, moodleRequests } from "../node/moodle.mjs";

/**
 * The player is at `address`, with `?attempt=2` for another attempt, and `?beacons` to use only beacons. `/login`
 * clears local storage, as Moodle does after each sign-in.
 * @param {string} html The package's page.
 */
export async function serveMoodle(html) {
  const moodle = {
    address: "",
    /** Each upload raises it. */
    revision: 1,
    /** What happens to a save instead. @type {number | "dropped" | "expired" | undefined} */
    fault: undefined,
    /** The saves that have arrived. @type {{ attempt: string, changes: object }[]} */
    saves: [],
    /** @returns {Record<string, string>} */
    held: (attempt = "1") => Object.assign({}, ...moodle.saves.filter((save) => save.attempt === attempt).map(({ changes }) => changes)),
    close: () => server.close(),
  };
  const player = (/** @type {string} */ attempt, /** @type {boolean} */ usesBeacons) => {
    const stored = JSON.stringify({ ...moodle.held(attempt), "cmi.core.student_id": "ann" });
    const send = `(${moodleRequests})("/save?attempt=${attempt}", ${usesBeacons})`;
    const content = `/pluginfile.php/7/mod_scorm/content/${moodle.revision}/index.html`;
    return `<!doctype html><script>API = (${moodleApi})(${stored}, ${send})</script><iframe width="900" height="700" src="${content}"></iframe>`;
  };
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", moodle.address);
    const attempt = searchParams.get("attempt") ?? "1";
    const show = (/** @type {string} */ page) => response.writeHead(200, { "content-type": "text/html" }).end(page);
    if (pathname === "/") return show(player(attempt, searchParams.has("beacons")));
    if (pathname === "/login") return show("<script>localStorage.clear()</script>");
    if (pathname.endsWith("/index.html")) return show(html);
    if (pathname !== "/save") return response.writeHead(404).end();
    const changes = /** @type {object} */ (await json(request));
    if (moodle.fault === "dropped") return request.socket.destroy();
    if (moodle.fault === "expired") return response.writeHead(303, { location: "/login" }).end();
    if (moodle.fault) return response.writeHead(moodle.fault).end();
    moodle.saves.push({ attempt, changes });
    return show("true");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  moodle.address = `http://127.0.0.1:${port}/`;
  return moodle;
}
