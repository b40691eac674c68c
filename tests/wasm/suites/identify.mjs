// `identifyClients` on recordings of real clients, on mixtures, and on data that must not convince it.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { pathToFileURL } from "node:url";

export const name = "identify";

const RECORDING = new URL("../../data/recordings/partitioners/keyed.json", import.meta.url);
const RECORDED_IDS = {
  "java/BuiltInPartitioner": "java",
  "librdkafka/consistent_random": "librdkafka",
  "sarama/NewHashPartitioner": "sarama",
  "sarama/NewCustomHashPartitioner(crc32.NewIEEE)": "sarama-custom-crc32",
  "kafka-go/ReferenceHash": "kafka-go-reference",
  "franz-go/StickyKeyPartitioner(SaramaHasher(fnv32a))": "franz-go-sarama-hasher",
  "kafkajs2/LegacyPartitioner": "kafkajs-legacy",
  "kafka-node/KeyedPartitioner": "kafka-node-keyed",
  "platformatic/defaultPartitioner": "platformatic",
  "pykafka/HashingPartitioner": "pykafka-hashing",
  "brod/hash (erlang:phash2)": "brod-hash",
  "kafka-rust/DefaultPartitioner (XxHash32)": "kafka-rust",
  "azure-eventhub-python/PartitionResolver": "event-hubs-python",
};

const range = (length, from = 0) => Array.from({ length }, (_, index) => from + index);
const users = (length, from) => range(length, from).map((index) => `user-${index}`);
const random = (seed) => createHash("md5").update(`${seed}`).digest().readUInt32BE();

function assertWriter(found, client, partitions, encoding = "text") {
  assert.ok(found?.clients.includes(client), `${client} is not in ${JSON.stringify(found)}`);
  assert.deepEqual([found.partitions, found.encoding], [partitions, encoding], client);
}

export async function run(t) {
  const { default: init, identifyClients, partition } = await import(pathToFileURL(`${t.dist}/logarium.js`).href);
  await init({ wasm: t.bytes });
  const written = (client, count, keys, encode = (key) => key) => keys.map((key) => ({ key, partition: partition(client, encode(key), count) }));
  const isCertain = (...input) => identifyClients(...input).some(({ certain }) => certain);
  function explained(samples, options) {
    const [best] = identifyClients(samples, options);
    assert.deepEqual([best.certain, best.matched + (best.rest?.matched ?? 0)], [true, samples.length], JSON.stringify(best));
    return best;
  }

  await t.test("real clients are recognized, alone and mixed", async () => {
    const { keys, partition_counts: counts, results } = JSON.parse(await readFile(RECORDING, "utf8"));
    const recorded = (name, count) =>
      keys
        .map(({ hex }, index) => ({ key: Buffer.from(hex, "hex"), partition: results[name].partitions[index]?.[counts.indexOf(count)] }))
        .filter((sample) => Number.isInteger(sample.partition));
    for (const [index, [name, id]] of Object.entries(RECORDED_IDS).entries()) {
      const count = [12, 50, 3, 6][index % 4];
      const best = explained(recorded(name, count));
      assertWriter(best, id, count);
      assert.equal(best.rest, undefined);
    }
    const best = explained([...recorded("java/BuiltInPartitioner", 12), ...recorded("librdkafka/consistent_random", 12).slice(0, 20)]);
    assertWriter(best, "kafkajs", 12);
    assertWriter(best.rest, "confluent-kafka-python", 12);
  });

  await t.test("clients share an entry only where they agree", () => {
    assertWriter(explained(written("java", 8, users(30))), "platformatic", 8);
    assert.ok(!explained(written("java", 6, users(30))).clients.includes("platformatic"));
  });

  await t.test("the key encoding is found", () => {
    const numbers = range(30, 500).map(String);
    const integer = (bytes) => (key) => Buffer.from(Number(key).toString(16).padStart(2 * bytes, "0"), "hex");
    for (const [encoding, keys, encode] of [
      ["int32", numbers, integer(4)],
      ["int64", numbers, integer(8)],
      ["json", numbers, JSON.stringify],
      ["avro-217", numbers, (key) => Buffer.from([0, 0, 0, 0, 217, 6, ...Buffer.from(key)])],
      ["uuid", numbers.map((it) => `123e4567-e89b-12d3-a456-426614174${it}`), (key) => Buffer.from(key.replaceAll("-", ""), "hex")],
    ]) {
      assertWriter(explained(written("java", 12, keys, encode)), "java", 12, encoding);
    }
  });

  await t.test("the count is found without the highest partition, and from a single one", () => {
    assertWriter(explained(written("sarama", 1000, users(20))), "sarama", 1000);
    for (const seen of [0, 3]) {
      assertWriter(explained(written("librdkafka", 24, users(600)).filter((it) => it.partition === seen)), "librdkafka", 24);
    }
  });

  await t.test("a grown topic has its current count first, however few records are new", () => {
    for (const [before, now, old, options] of [[6, 12, 90], [12, 18, 50], [1, 3, 50], [12, 16, 10, { partitions: 16 }]]) {
      const best = explained([...written("java", before, users(old)), ...written("java", now, users(100 - old, old))], options);
      assertWriter(best, "java", now);
      assertWriter(best.rest, "java", before);
    }
  });

  await t.test("a small second writer is found, and noise is not one", () => {
    const java = written("java", 12, users(2000));
    assertWriter(explained([...java, ...written("sarama", 12, users(8))], { partitions: 12 }).rest, "sarama", 12);
    const [best] = identifyClients([...java, ...users(900, 2000).map((key, index) => ({ key, partition: index % 12 }))], { partitions: 12 });
    assertWriter(best, "java", 12);
    assert.deepEqual([best.certain, best.rest], [true, undefined]);
  });

  await t.test("repeated, null and scattered empty keys are no evidence", () => {
    const [best] = identifyClients(range(500).flatMap(() => written("java", 12, users(3))));
    assert.deepEqual([best.matched, best.certain], [1500, false]);
    const scattered = (key) => range(6).map((partition) => ({ key, partition }));
    assert.deepEqual(identifyClients(scattered(null)), []);
    assertWriter(identifyClients([...written("librdkafka", 6, users(30)), ...scattered(""), ...scattered(null)])[0], "librdkafka", 6);
  });

  await t.test("writers that ignore keys are never certain", () => {
    // With counting keys, `String.hashCode` modulo 3 is a round robin too.
    for (const partitions of [2, 3, 12]) {
      for (const place of [random, (index) => index, (index) => Math.floor(index / 10), () => 0]) {
        for (const key of [String, (index) => `user-${index % 70}`, (index) => `${"abc"[index % 3]}-${index}`]) {
          const samples = range(200).map((index) => ({ key: key(index), partition: place(index) % partitions }));
          assert.ok(!isCertain(samples, { partitions }), `${place}, ${key}, ${partitions}`);
        }
      }
    }
    assert.ok(!isCertain(users(300).map((key) => ({ key, partition: random(key) % 6 }))));
  });

  await t.test("bad input names its place", () => {
    for (const [code, path, ...input] of [
      ["input.invalid", "samples", "alice,1"],
      ["key.type", "samples[0].key", [{ key: 1, partition: 1 }]],
      ["input.invalid", "samples[0].partition", [{ key: "a", partition: -1 }]],
      ["input.invalid", "samples", [{ key: "a", partition: 10_000 }]],
      ["input.too_large", "samples", [{ key: "a".repeat(70_000), partition: 0 }]],
      ["input.invalid", "options", [], 12],
      ["partitions.out_of_range", "partitions", [], { partitions: 0 }],
      ["partitions.out_of_range", "partitions", [{ key: "a", partition: 6 }], { partitions: 6 }],
    ]) {
      assert.throws(() => identifyClients(...input), { name: "LogariumError", code, path });
    }
  });
}
