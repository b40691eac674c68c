// Serves the two sites that the browser benchmarks compare.
import { existsSync } from "node:fs";
import { join } from "node:path";

import { serveSite } from "../browser/server.mjs";
import { siteFolders } from "./compare.mjs";

/** `bases` has the address of this checkout's site, and then the reference's. */
export async function serveSites(options) {
  const [own, reference] = siteFolders();
  const servers = [await serveSite(own, options), await serveSite(reference, options)];
  const bases = servers.map(({ base }) => base);
  return {
    bases,
    withLesson: (slug) => (existsSync(join(reference, `lessons/${slug}.toml`)) ? bases : bases.slice(0, 1)),
    close: () => Promise.all(servers.map((server) => server.close())),
  };
}
