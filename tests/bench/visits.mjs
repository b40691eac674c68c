// Times first visits over an ordinary connection, from the request for the page until the picture is live.
// Arguments name the visits to measure; without any, it measures all.
import { launch } from "../browser/chromium.mjs";
import { serveHosts } from "../browser/server.mjs";
import { print } from "./compare.mjs";
import { serveSites } from "./sites.mjs";

const RATIO_MAX = 1.1;
/** Other work on the machine can only slow a visit down, so the fastest of these counts. */
const ROUNDS = 3;
/** 9 Mbit/s, in bytes a second. */
const CONNECTION = { offline: false, latency: 60, downloadThroughput: 9_000_000 / 8, uploadThroughput: -1 };
const FIGURE = "topic; topic orders partitions=3; shop send orders alice,bob,carol";

const [sites, hosts, browser] = await Promise.all([serveSites({ gzip: true }), serveHosts(), launch()]);

const coursePage = (attributes) => (base) => hosts.show(`<!doctype html><html lang="en"><title>Course</title>
  <script type="module" src="${base}logarium.js"></script><logarium-widget ${attributes}></logarium-widget></html>`);

/** The address of each visit on a site. */
const VISITS = {
  "key map": (base) => base,
  "lesson page": (base) => `${base}#/learn/zombie-fencing`,
  "lesson widget": coursePage('lesson="zombie-fencing"'),
  figure: coursePage(`figure="${FIGURE}"`),
  playground: (base) => `${base}#/play`,
};

/** Runs in the page. A poster has no tree for the keyboard, so the first row of one shows that the picture is live. */
function whenLive() {
  return new Promise((resolve) => {
    const look = () => {
      const root = document.querySelector("logarium-widget")?.shadowRoot ?? document;
      if (root.querySelector("[role=treeitem]")) resolve(performance.now());
      else setTimeout(look, 10);
    };
    look();
  });
}

/** The seconds that a visit takes with empty caches, and the kilobytes that it has transferred by then. */
async function visit(address) {
  const context = await browser.newContext({ viewport: { width: 1366, height: 680 }, serviceWorkers: "block" });
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  let bytes = 0;
  devtools.on("Network.loadingFinished", ({ encodedDataLength }) => (bytes += encodedDataLength));
  await devtools.send("Network.enable");
  await devtools.send("Network.emulateNetworkConditions", CONNECTION);
  await page.goto(address, { waitUntil: "commit" });
  const ms = await page.evaluate(whenLive);
  const kilobytes = Math.round(bytes / 1_000);
  await context.close();
  return { time: ms / 1_000, kilobytes };
}

const fastest = (visits) => visits.reduce((best, other) => (other.time < best.time ? other : best));

async function measure(name) {
  const addresses = sites.bases.map(VISITS[name]);
  const results = addresses.map(() => []);
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const [side, address] of addresses.entries()) results[side].push(await visit(address));
  }
  const [own, reference] = results.map(fastest);
  const ratio = own.time / reference.time;
  const isMet = ratio <= RATIO_MAX;
  if (!isMet) process.exitCode = 1;
  const details = `${own.kilobytes} KB; reference ${reference.time.toFixed(2)} and ${reference.kilobytes} KB; ratio ${ratio.toFixed(2)}, at most ${RATIO_MAX}`;
  print(isMet ? "met" : "MISSED", `seconds until live on a first visit, ${name}`, own, details);
}

const named = process.argv.slice(2);
const unknown = named.find((name) => !Object.hasOwn(VISITS, name));
try {
  if (unknown) throw new Error(`There is no visit "${unknown}". Choose from: ${Object.keys(VISITS).join(", ")}.`);
  for (const name of named.length > 0 ? named : Object.keys(VISITS)) await measure(name);
} finally {
  await Promise.all([browser.close(), sites.close(), hosts.close()]);
}
