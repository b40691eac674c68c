// Serves the two sites that the browser benchmarks compare.
import { serveSite } from "../browser/server.mjs";
import { siteFolders } from "./compare.mjs";

/** `bases` has the address of this checkout's site, and then the reference's. */
export async function serveSites(options) {
  const [own, reference] = siteFolders();
  const servers = [await serveSite(own, options), await serveSite(reference, options)];
  return {
    bases: servers.map(({ base }) => base),
    close: () => Promise.all(servers.map((server) => server.close())),
  };
}
