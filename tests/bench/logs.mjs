// Checks that explaining 200 MB of logs takes about ten times as long as 20 MB, in the shipped module.
// Started by `cargo xtask bench`. Prints one line for each case, and exits with 1 if one misses the target.
import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";

import { setting } from "../node/setting.mjs";
import { threadMs } from "./clock.mjs";
import { median, print } from "./compare.mjs";

/** Linear time gives 10. */
const RATIO_MAX = 13;
const START_MS = Date.UTC(2026, 0, 1);
const CONTEXT = "[Consumer clientId=billing-1, groupId=billing]";

const { default: init, LogReader } = await import(pathToFileURL(`${setting("LOGARIUM_DIST")}/logarium.js`).href);

const text = (time, message) => `${time}  INFO 1 --- [billing] [           main] com.example.Billing : ${message}\n`;
const json = (time, message) => `${JSON.stringify({ "@timestamp": time, message, logger_name: "com.example.Billing", level: "INFO" })}\n`;

// A name, a layout, and the application's lines between two rebalances.
const CASES = [
  ["text", text, 2000],
  ["JSON lines", json, 2000],
  ["a rebalance every 50 lines", text, 46],
];

function round(generation, layout, otherLines) {
  const time = (seconds) => new Date(START_MS + (generation * 60 + seconds) * 1000).toISOString();
  const joined = `Generation{generationId=${generation}, memberId='billing-1-${generation}', protocol='range'}`;
  return [
    layout(time(0), `${CONTEXT} Successfully joined group with generation ${joined}`),
    layout(time(1), `${CONTEXT} Adding newly assigned partitions: [orders-0, orders-1]`),
    layout(time(2), `Charged order ${generation} to the customer's account in 12 ms`).repeat(otherLines),
    layout(time(50), `${CONTEXT} consumer poll timeout has expired.`),
    layout(time(59), `${CONTEXT} Lost previously assigned partitions [orders-0, orders-1]`),
  ].join("");
}

function secondsFor(megabytes, layout, otherLines) {
  const start = threadMs();
  const reader = new LogReader();
  reader.beginFile("billing.log");
  for (let generation = 1, bytes = 0; bytes < megabytes * 1e6; generation++) {
    const chunk = round(generation, layout, otherLines);
    reader.push(chunk);
    bytes += chunk.length;
  }
  assert.equal(reader.finish().incidents[0].main, "poll-timeout");
  reader.free();
  return (threadMs() - start) / 1000;
}

await init();
for (const [name, ...log] of CASES) {
  const small = median([20, 20, 20].map((megabytes) => secondsFor(megabytes, ...log)));
  const time = secondsFor(200, ...log);
  const isMet = time / small <= RATIO_MAX;
  if (!isMet) process.exitCode = 1;
  const details = `${(time / small).toFixed(1)} times 20 MB, at most ${RATIO_MAX}`;
  print(isMet ? "met" : "MISSED", `CPU seconds to explain 200 MB of logs, ${name}`, { time }, details);
}
