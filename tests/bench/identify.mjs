// Times `identifyClients` on 10,000 samples with an unknown partition count, in the shipped module.
// Started by `cargo xtask bench`. Prints one line for each case, and exits with 1 if one misses the target.
// `identify.mjs SITE CASE` times the first call in its process, which is the slowest.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { pathToFileURL } from "node:url";

import { threadMs } from "./clock.mjs";
import { compare, inNewProcess, siteFolders } from "./compare.mjs";

const SAMPLES = 10_000;

const [site, caseName] = process.argv.slice(2);
const { default: init, identifyClients, partition } = site ? await import(pathToFileURL(`${site}/logarium.js`).href) : {};

const digest = (text) => createHash("md5").update(`${text}`).digest("hex");
const user = (index) => `user-${index}`;
// Eight digits are also valid hex and Base64, so these keys have the most encodings.
const number = (index) => `${10_000_000 + index * 7}`;
const uuid = (index) => digest(index).toUpperCase().replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
const random = (count) => (key) => parseInt(digest(key).slice(0, 8), 16) % count;
const mixed = (count, client, otherCount, every) => (key, index) =>
  index % every ? partition("java", key, count) : partition(client, key, otherCount);

// A name, the keys, their partitions, and the counts that must be found. Few partitions leave the most counts to try.
const CASES = [
  ["one writer, 997 partitions", user, (key) => partition("sarama", key, 997), [997]],
  ["two writers, UUID keys", uuid, mixed(1000, "librdkafka", 1000, 2), [1000, 1000]],
  ["a 1% second writer, numeric keys", number, mixed(3, "librdkafka", 3, 100), [3, 3]],
  ["a grown topic", user, mixed(1000, "java", 500, 2), [1000, 500]],
  ["2 of 60 partitions seen", number, (key) => [0, 1][partition("java", key, 60)], [60]],
  ["nothing fits, numeric keys", number, random(2), []],
  ["nothing fits, UUID keys", uuid, random(1000), []],
  ["nothing fits, 128-byte keys", (index) => digest(index).repeat(4), random(3), []],
];

function measure([name, keyAt, place, counts]) {
  const samples = [];
  for (let index = 0; samples.length < SAMPLES; index++) {
    const sample = { key: keyAt(index), partition: place(keyAt(index), index) };
    if (sample.partition !== undefined) samples.push(sample);
  }
  const start = threadMs();
  const [best] = identifyClients(samples);
  const time = (threadMs() - start) / 1000;
  assert.deepEqual(best.certain ? [best, best.rest].filter(Boolean).map((it) => it.partitions) : [], counts, name);
  return { time };
}

if (site) {
  await init();
  console.log(JSON.stringify(measure(CASES.find(([name]) => name === caseName))));
} else {
  for (const [name] of CASES) {
    await compare(`CPU seconds to identify 10,000 samples, ${name}`, siteFolders(), (folder) => inNewProcess(import.meta.url, folder, name));
  }
}
