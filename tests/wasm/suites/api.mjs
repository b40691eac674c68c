// The contract of logarium.d.ts, function by function, in Node and without a page.
// Which partition is right is proved elsewhere; here it is that names, shapes and errors are as promised.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { pathToFileURL } from "node:url";

export const name = "api";

const EVENT_KINDS = ["broker_registered", "topic_created", "leader_elected", "metadata_refreshed", "record_partitioned", "batch_appended"];

export async function run(t) {
  const door = await import(pathToFileURL(`${t.dist}/logarium.js`).href);
  const { assign, clients, explain, lessons, LogariumError, partition, partitionMany, scenarios, Simulation, version } = door;

  // Calls `body` and checks the error that it must throw.
  function refuse(body, code, path, messageStart = "") {
    assert.throws(body, (error) => {
      assert.ok(error instanceof LogariumError, `${error}`);
      assert.equal(error.name, "LogariumError");
      assert.equal(error.code, code, error.message);
      if (path !== undefined) assert.equal(error.path ?? "", path);
      assert.ok(error.message.startsWith(messageStart), error.message);
      assert.ok(error.message.length > 10, "the message is a sentence");
      return true;
    });
  }

  await t.test("nothing can be called before init", () => {
    refuse(() => version(), "logarium.not_ready");
    refuse(() => new Simulation("one-key-two-libraries"), "logarium.not_ready");
  });

  await t.test("init takes bytes and can be called twice", async () => {
    await Promise.all([door.default({ wasm: t.bytes }), door.default()]);
    await door.default();
  });

  await t.test("every function of the contract is there, and no other", async () => {
    const types = await readFile(`${t.dist}/logarium.d.ts`, "utf8");
    const declared = [...types.matchAll(/^export (?:function|class) (\w+)/gm)].map(([, found]) => found);
    assert.deepEqual(Object.keys(door).sort(), ["default", ...declared].sort());
    const simulation = types.slice(types.indexOf("export class Simulation"), types.indexOf("export class LogariumError"));
    const members = [...simulation.matchAll(/^ {2}(?:readonly )?(\w+)[(:]/gm)].map(([, found]) => found);
    for (const member of members) assert.ok(member in Simulation.prototype, member);
    assert.equal(typeof Simulation.fromLink, "function");
  });

  await t.test("version tells three versions", () => {
    assert.deepEqual(Object.keys(version()), ["logarium", "kafka", "link"]);
    assert.equal(version().kafka, "4.3.1");
    assert.equal(typeof version().link, "number");
  });

  await t.test("clients are plain objects with the promised fields", () => {
    const java = clients().find((client) => client.id === "java");
    const fields = ["id", "library", "language", "versions", "partitioner", "default", "keyed", "nullKey", "emptyKey", "note"];
    for (const field of fields) assert.ok(field in java, field);
    assert.equal(Object.getPrototypeOf(java), Object.prototype);
    assert.equal(java.default, true);
  });

  await t.test("keys are text, bytes or null", () => {
    assert.equal(partition("java", "user-1", 12), 8);
    assert.equal(partition("java", new TextEncoder().encode("user-1"), 12), 8);
    assert.equal(partition("java", "", 12), 9);
    assert.equal(partition("java", null, 12), null);
    assert.equal(partition("librdkafka", "", 12), null);
    refuse(() => partition("java", undefined, 12), "key.type", "key");
    refuse(() => partition("java", 42, 12), "key.type", "key");
    refuse(() => partition("jvaa", "user-1", 12), "client.unknown", "client");
    for (const count of [0, -1, 1.5, 2 ** 31, "12", NaN]) {
      refuse(() => partition("java", "user-1", count), "partitions.out_of_range", "partitions");
    }
  });

  await t.test("a client that does not exist is named with the likely one", () => {
    assert.throws(() => partition("librdkafak", "x", 3), (error) => /librdkafka/.test(error.hint));
  });

  await t.test("many keys at once are the same keys one by one", () => {
    const keys = ["user-1", new Uint8Array([0, 255, 7]), "", "größer €uro 😀", "x".repeat(3000)];
    for (const { id } of clients()) {
      const one = keys.map((key) => partition(id, key, 48) ?? -1);
      const many = partitionMany(id, keys, 48);
      assert.ok(many instanceof Int32Array);
      assert.deepEqual([...many], one, id);
    }
    // Enough keys of one length for the vector instructions, and some over.
    for (const length of [3, 4, 8, 13]) {
      const block = Array.from({ length: 150 }, (_, number) => String(number).padStart(length, "k"));
      assert.deepEqual([...partitionMany("java", block, 48)], block.map((key) => partition("java", key, 48)), `${length} bytes`);
    }
    assert.deepEqual([...partitionMany("java", new Set(["a"]), 3)], [partition("java", "a", 3)]);
    assert.equal(partitionMany("java", [], 3).length, 0);
    refuse(() => partitionMany("java", ["a", null], 3), "key.type", "keys[1]");
    refuse(() => partitionMany("java", "abc", 3), "key.type", "keys");
  });

  await t.test("readKeys gives keys, counts and notes, or names the cause", async () => {
    const read = (text) => door.readKeys(new TextEncoder().encode(text));
    assert.deepEqual(read("key,count\nuser-1,5\n"), { keys: [{ key: "user-1", count: 5 }], notes: [] });
    const { keys, notes } = read("null\ta\nuser-1\tb\nProcessed a total of 2 messages\n");
    assert.deepEqual(keys, [{ key: "user-1", count: 1 }, { key: null, count: 1 }]);
    assert.match(notes.at(-1), /line 3: "Processed a total/);
    const workbook = await readFile(new URL("../../../crates/labs/keylab/tests/files/keys.xlsx", import.meta.url));
    assert.deepEqual(door.readKeys(workbook).keys.map(({ key }) => key), ["user-1", "user-2", "user-3"]);
    refuse(() => door.readKeys(workbook.subarray(0, 900)), "keys.unreadable");
    refuse(() => read("key,count\n"), "keys.empty");
    refuse(() => door.readKeys("user-1"), "file.type", "file");
  });

  await t.test("readKeys reads a file that is not UTF-8 only in a named encoding", () => {
    const read = (bytes, encoding) => door.readKeys(Buffer.from(bytes, "latin1"), { encoding }).keys.map(({ key }) => key);
    const ivan = "\xc8\xe2\xe0\xed";
    refuse(() => read(`key,count\n${ivan},5\n`), "keys.encoding", "options.encoding", "Line 2 is not valid UTF-8");
    refuse(() => read("a\n".repeat(100_000) + ivan), "keys.encoding", "options.encoding", "Line 100001 ");
    assert.deepEqual(read(ivan, "windows-1251"), ["Иван"]);
    assert.deepEqual(read("5\x80", "windows-1252"), ["5€"]);
    // With five bytes in a line, the pieces in which the file is read end inside a character.
    assert.deepEqual(read("\x93\x8c\x8b\x9e\n".repeat(40_000), "shift_jis"), ["東京"]);
    assert.deepEqual(read("\xef\xbb\xbfJos\xc3\xa9", "windows-1251"), ["José"]);
    for (const marked of ["\xff\xfeJ\0\xe9\0\r\0\n\0", "\xfe\xff\0J\0\xe9"]) assert.deepEqual(read(marked, "windows-1251"), ["Jé"]);
    assert.deepEqual(read("J\0\xe9\0", "utf-16le"), ["Jé"]);
    refuse(() => read("J\0\xe9\0"), "keys.unreadable");
    refuse(() => read("\x93\x8c\x8b", "shift_jis"), "keys.encoding", "options.encoding", "The file is not valid shift_jis");
    refuse(() => read(ivan, "cyrilic"), "options.encoding");
    refuse(() => read(ivan, 1251), "options.encoding");
  });

  await t.test("an explanation holds the whole arithmetic", () => {
    const { bytes, ...told } = explain("java", "cust-2", 6);
    assert.deepEqual(bytes, new TextEncoder().encode("cust-2"));
    assert.equal(told.function, "murmur2");
    assert.equal(told.rawHash, -1762245835);
    assert.equal(told.sign, "sign bit cleared");
    assert.equal(told.dividend, 385237813);
    assert.equal(told.modulo, 6);
    assert.equal(told.partition, 1);
    assert.match(told.sentence, /^cust-2 hashes to -1762245835/);
    assert.equal(told.steps.at(0).kind, "start");
    assert.equal(explain("java", null, 6).bytes, null);
    assert.equal(explain("java", null, 6).partition, null);
    assert.match(explain("java", null, 6).reason, /no key/);
  });

  await t.test("every assignor answers as it was recorded", async () => {
    const folder = new URL("../../data/recordings/assignors/", import.meta.url);
    for (const kind of ["client-range", "client-roundrobin", "client-sticky", "client-cooperative-sticky", "server-uniform", "server-range", "share-simple"]) {
      const text = await readFile(new URL(`${kind}.jsonl`, folder), "utf8");
      const lines = text.split("\n").filter(Boolean).map((line) => JSON.parse(line)).filter((line) => !line.owned_gone).slice(0, 150);
      assert.ok(lines.length > 50, kind);
      for (const { id, topics, replica_racks, members, assignment, error } of lines) {
        const result = assign(kind, { topics, replica_racks, members });
        assert.equal(result.error, error ?? null, id);
        if (error) continue;
        for (const member of members) {
          const expected = assignment[member.id] ?? [];
          const flat = Array.isArray(expected)
            ? expected
            : Object.entries(expected).flatMap(([topic, list]) => list.map((partition) => `${topic}-${partition}`));
          assert.deepEqual([...result.assignment[member.id]].sort(), [...flat].sort(), `${id}, ${member.id}`);
        }
      }
    }
  });

  await t.test("assign says who runs the assignor", () => {
    const input = { topics: { orders: 6 }, members: ["A", "B"].map((id) => ({ id, topics: ["orders"] })) };
    assert.deepEqual(assign("range", input), {
      assignor: "client-range",
      runs: "member",
      assignment: { A: ["orders-0", "orders-1", "orders-2"], B: ["orders-3", "orders-4", "orders-5"] },
      error: null,
    });
    assert.equal(assign("uniform", input).runs, "broker");
  });

  const subscriber = (id, fields) => ({ id, topics: ["t"], ...fields });

  await t.test("assign reads a group in the format of the recordings", () => {
    const two = { topics: { t: 3 }, members: [subscriber("a"), subscriber("b")] };
    assert.deepEqual(assign("client-range", two).assignment, { a: ["t-0", "t-1"], b: ["t-2"] });
    assert.deepEqual(assign("roundrobin", two).assignment, { a: ["t-0", "t-2"], b: ["t-1"] });
    const kept = {
      topics: { t: { id: "ZrotitD03wn9NXg3C1zgXA", partitions: 2 } },
      members: [subscriber("a", { previous: { t: [1] } }), subscriber("b", { owned: ["t-0"] })],
    };
    assert.deepEqual(assign("uniform", kept).assignment, { a: ["t-1"], b: ["t-0"] });
    assert.deepEqual(assign("sticky", kept).assignment, { a: ["t-1"], b: ["t-0"] });
    assert.equal(assign("sticky", { topics: {}, members: [] }).error, "java.lang.ArithmeticException: / by zero");
    const gone = { topics: {}, members: [subscriber("a")] };
    assert.deepEqual(assign("client-range", gone).assignment, { a: [] });
    assert.match(assign("server-range", gone).error, /^org\.apache\.kafka\.coordinator\.group\.api\.assignor\.PartitionAssignorException: /);
  });

  await t.test("assign names wrong input with its place", () => {
    const input = { topics: {}, members: [] };
    refuse(() => assign("rang", input), "assignor.unknown", "assignor", 'There is no assignor "rang".');
    const unsupported = "ServerAssignor X is not supported. Supported assignors: uniform, range.";
    refuse(() => assign("server-X", input), "assignor.unknown", "assignor", unsupported);
    refuse(() => assign("range", null), "input.invalid", "input", "The input must be an object.");
    refuse(() => assign("range", { ...input, colour: 1 }), "input.unknown_field", "colour");
    refuse(() => assign("range", { topics: {} }), "input.invalid", "", 'The field "members" is missing.');
    const assignTopic = (topic) => assign("range", { topics: { t: topic }, members: [] });
    refuse(() => assignTopic("six"), "input.invalid", "topics.t");
    refuse(() => assignTopic({ count: 6 }), "input.unknown_field", "topics.t.count");
    refuse(() => assignTopic(-2), "input.too_large", "topics.t");
    refuse(() => assignTopic(100_001), "input.too_large", "topics.t");
    refuse(() => assignTopic({ id: "x", partitions: 1 }), "input.invalid", "topics.t.id");
    const owned = { topics: { t: 2 }, members: [subscriber("a", { owned: ["t"] })] };
    refuse(() => assign("sticky", owned), "input.invalid", "members[0].owned[0]", '"t" is not a partition.');
    const idle = subscriber("a", { topics: [] });
    refuse(() => assign("range", { topics: { t: 2 }, members: [idle, idle] }), "input.invalid", "members", "Two members have the id a");
  });

  await t.test("scenarios and lessons are listed", () => {
    assert.ok(scenarios().some(({ name }) => name === "one-key-two-libraries"));
    assert.ok(lessons().some(({ slug, group }) => slug === "grow-the-topic" && group === "keys-and-partitioners"));
    for (const { name, title } of scenarios()) assert.ok(name && title);
  });

  await t.test("every scenario runs, step by step, forward and back", () => {
    for (const { name } of scenarios()) {
      const simulation = new Simulation(name);
      assert.equal(simulation.now, 0);
      const first = simulation.step();
      assert.equal(typeof first.kind, "string", name);
      assert.ok(first.sentence.length > 0);
      const back = simulation.stepBack();
      assert.equal(back.sequence, first.sequence, "both name the same moment");
      assert.equal(simulation.now, 0);
      simulation.free();
      refuse(() => simulation.now, "simulation.freed");
    }
  });

  await t.test("a run tells its events and its state as plain data", () => {
    const simulation = new Simulation("one-key-two-libraries");
    const count = simulation.advance(2000);
    assert.equal(simulation.now, 2000);
    assert.equal(simulation.end, 2000);
    const events = simulation.events();
    assert.equal(events.length, count);
    for (const kind of EVENT_KINDS) assert.ok(events.some((event) => event.kind === kind), kind);
    assert.deepEqual(events.map(({ index }) => index), events.map((_, place) => place));
    assert.deepEqual(simulation.events({ kinds: ["record_partitioned"], limit: 2 }).map(({ kind }) => kind), Array(2).fill("record_partitioned"));
    const late = simulation.events({ from: 500.5, to: 1000 });
    assert.ok(late.length > 0 && late.every(({ time }) => time >= 500.5 && time <= 1000));
    const snapshot = simulation.snapshot();
    assert.equal(snapshot.time, 2000);
    assert.equal(Object.getPrototypeOf(snapshot.topics[0].configs), Object.prototype, "maps are plain objects");
    const records = snapshot.topics[0].partitions.reduce((sum, each) => sum + each.record_count, 0);
    assert.equal(records, snapshot.producers.reduce((sum, each) => sum + each.acknowledged_count, 0));
    assert.deepEqual(JSON.parse(JSON.stringify(snapshot)), snapshot, "nothing is lost in JSON");
  });

  await t.test("queries that cannot be meant are refused", () => {
    const simulation = new Simulation("one-key-two-libraries");
    refuse(() => simulation.events({ kind: "x" }), "query.unknown_field", "query.kind");
    refuse(() => simulation.events({ kinds: ["record_partitoned"] }), "query.kinds", "query.kinds");
    refuse(() => simulation.events({ kinds: "x" }), "query.kinds");
    refuse(() => simulation.events({ limit: -1 }), "query.limit");
    refuse(() => simulation.events({ from: -1 }), "time.out_of_range", "query.from");
    for (const ms of [-1, NaN, Infinity, "5", undefined]) refuse(() => simulation.seek(ms), "time.out_of_range", "ms");
    refuse(() => simulation.advance(1e15), "time.out_of_range", "ms");
  });

  await t.test("acting in the past forks, and the old future can be opened", () => {
    const simulation = new Simulation("one-key-two-libraries");
    simulation.advance(0);
    const [{ name: topic, partitions }] = simulation.snapshot().topics;
    simulation.advance(2000);
    const before = simulation.traceHash();
    simulation.seek(700);
    const grow = { do: "create_partitions", topic, partitions: partitions.length + 3 };
    const outcome = simulation.act(grow);
    assert.equal(outcome.command, 0);
    assert.ok(["pending", "done"].includes(outcome.status), outcome.status);
    simulation.advance(1300);
    assert.notEqual(simulation.traceHash(), before);
    const [branch] = simulation.branches();
    assert.equal(branch.end.time, 2000);
    simulation.openBranch(branch.id);
    simulation.seek(2000);
    assert.equal(simulation.traceHash(), before);
    assert.equal(simulation.undo(), false);
    refuse(() => simulation.openBranch(99), "branch.unknown");
  });

  await t.test("an error of Kafka is a value", () => {
    const simulation = new Simulation("one-key-two-libraries");
    simulation.advance(100);
    const [{ name: topic }] = simulation.snapshot().topics;
    simulation.act({ do: "create_partitions", topic, partitions: 1 });
    simulation.advance(1000);
    const [finished] = simulation.events({ kinds: ["command_finished"] });
    assert.equal(finished.outcome.status, "failed");
    assert.equal(finished.outcome.error.error, "INVALID_PARTITIONS");
    assert.equal(finished.outcome.error.exception, "InvalidPartitionsException");
  });

  await t.test("a wrong command is named with its field", () => {
    const simulation = new Simulation("one-key-two-libraries");
    refuse(() => simulation.act({ do: "explode" }), "command.unknown", "do");
    refuse(() => simulation.act({ do: "flush", producer: "p", colour: 1 }), "command.unknown_field", "colour");
    refuse(() => simulation.act({ do: "flush" }), "command.missing_field", "producer");
    refuse(() => simulation.act({ topic: "events" }), "command.missing_field", "do");
    refuse(() => simulation.act({ do: "create_partitions", topic: "events", partitions: "six" }), "command.invalid", "");
    // This passes for an object in JavaScript, and reaches the module as a number.
    refuse(() => simulation.act({ toJSON: () => 7 }), "command.invalid", "");
    refuse(() => simulation.act({ do: "flush", producer: "nobody" }), "command.unknown_producer");
    refuse(() => simulation.act("flush"), "command.invalid");
    const circle = {};
    circle.self = circle;
    refuse(() => simulation.act(circle), "command.invalid");
  });

  await t.test("a scenario as data runs, and a wrong one is named with its path", () => {
    const data = { name: "mine", topic: [{ name: "t", partitions: 2 }], producer: [{ name: "p", workload: { topic: "t", keys: ["a", "b"], every: "1 ms" } }] };
    const simulation = new Simulation(data, { seed: 3 });
    simulation.advance(1000);
    assert.equal(simulation.snapshot().producers[0].acknowledged_count, 2);
    const broken = structuredClone(data);
    broken.topic[0].partition = 3;
    assert.throws(() => new Simulation(broken), (error) => error instanceof LogariumError && /partition/.test(error.message));
    refuse(() => new Simulation("one-key-two-librarys"), "scenario.unknown", "scenario");
    refuse(() => new Simulation(null), "scenario.invalid");
    const workload = { topic: "t", keys: Array(1_000_001).fill("k") };
    const crowded = { name: "keys", cluster: { brokers: 1 }, topic: [{ name: "t" }], producer: [{ name: "p", client: "java", workload }] };
    refuse(() => new Simulation(crowded), "scenario.workload", undefined, "A workload can list at most 1000000 keys.");
    refuse(() => new Simulation(data, { seeds: 1 }), "options.unknown_field", "options.seeds");
    refuse(() => new Simulation(data, { seed: -1 }), "options.seed", "options.seed");
  });

  await t.test("a link holds a run exactly", () => {
    const simulation = new Simulation("one-key-two-libraries", { seed: 5 });
    simulation.advance(900);
    const [{ name: topic, partitions }] = simulation.snapshot().topics;
    simulation.act({ do: "create_partitions", topic, partitions: partitions.length * 2 });
    simulation.advance(1500);
    const link = simulation.link();
    const copy = Simulation.fromLink(link);
    assert.equal(copy.now, simulation.now);
    assert.equal(copy.traceHash(), simulation.traceHash());
    assert.deepEqual(copy.snapshot(), simulation.snapshot());
    assert.equal(copy.link(), link);
    const middle = Math.floor(link.length / 2);
    const changed = link.slice(0, middle) + (link[middle] === "A" ? "B" : "A") + link.slice(middle + 1);
    assert.throws(() => Simulation.fromLink(changed), (error) => /^link\./.test(error.code));
    assert.throws(() => Simulation.fromLink(link.slice(0, middle)), (error) => /^link\./.test(error.code));
    assert.throws(() => Simulation.fromLink(""), (error) => /^link\./.test(error.code));
  });

  await t.test("explain gives causes and deadlines in milliseconds, and null without a timer", () => {
    const consumer = { name: "A", subscribe: ["orders"], configs: { "group.id": "shipping", "max.poll.interval.ms": "60000" } };
    const simulation = new Simulation({ name: "stuck", topic: [{ name: "orders", partitions: 3 }], consumer: [consumer] });
    simulation.advance(16_000);
    assert.deepEqual(simulation.explain().map(({ kind, until }) => [kind, until]), [["healthy", null]]);

    simulation.act({ do: "stop_poll", consumer: "A" });
    simulation.advance(10_000);
    const [stuck] = simulation.explain();
    assert.deepEqual(Object.keys(stuck).sort(), ["causes", "color", "configs", "detail", "headline", "kind", "subjects", "until"]);
    assert.deepEqual([stuck.kind, stuck.color, stuck.configs[0]], ["not-polling", "amber", "max.poll.interval.ms"]);
    assert.ok(stuck.subjects.includes("A"), `${stuck.subjects}`);
    assert.equal(stuck.causes[0].time, 16_000);
    assert.match(stuck.causes[0].text, /stopped polling/);
    assert.ok(stuck.until > 75_000 && stuck.until <= 76_000, `${stuck.until}`);
    assert.deepEqual(Simulation.fromLink(simulation.link()).explain(), simulation.explain());
    simulation.free();
  });

  await t.test("journey gives the steps of a record, and null for an offset that was never written", () => {
    const member = (name, group) => ({ name, subscribe: ["orders"], configs: { "group.id": group, "auto.offset.reset": "earliest" } });
    const consumer = [member("A", "shipping"), member("B", "audit")];
    const simulation = new Simulation({ name: "follow", topic: [{ name: "orders", partitions: 1 }], producer: [{ name: "shop" }], consumer });
    simulation.advance(16_000);
    simulation.act({ do: "stop_poll", consumer: "B" });
    simulation.act({ do: "send", producer: "shop", topic: "orders", key: "alice" });
    simulation.advance(1_000);

    const before = [simulation.now, simulation.traceHash(), simulation.events().length];
    const { steps } = simulation.journey("orders", 0, 0);
    const leader = `broker-${simulation.snapshot().topics.find(({ name }) => name === "orders").partitions[0].leader}`;
    const expected = [["sent", "shop"], ["partitioned", "shop"], ["stored", leader], ["read", "A"], ["unread", "B"]];
    assert.deepEqual(steps.map(({ kind, by }) => [kind, by]), expected);
    assert.deepEqual(Object.keys(steps[0]).sort(), ["by", "kind", "text", "time"]);
    assert.deepEqual([steps[0].time, steps[4].time], [16_000, null]);
    assert.match(steps[4].text, /stopped polling/);
    assert.deepEqual([simulation.now, simulation.traceHash(), simulation.events().length], before);
    assert.deepEqual(Simulation.fromLink(simulation.link()).journey("orders", 0, 0), { steps });

    for (const place of [["orders", 0, 1], ["orders", 2 ** 32, 0], ["other", 0, 0]]) assert.equal(simulation.journey(...place), null);
    refuse(() => simulation.journey(), "journey.topic", "topic");
    refuse(() => simulation.journey("orders", "0", 0), "journey.partition", "partition");
    for (const offset of [-1, 0.5, NaN, undefined]) refuse(() => simulation.journey("orders", 0, offset), "journey.offset", "offset");
    simulation.free();
  });

  await t.test("audit counts the same after playing, seeking and opening a link", () => {
    const none = { lost: 0, duplicated: 0, reordered: 0, reprocessed: 0, skipped: 0 };
    for (const [acks, lost] of [["1", 1], ["all", 0]]) {
      const simulation = new Simulation({
        name: "failover",
        cluster: { brokers: 3 },
        topic: [{ name: "t", assignment: [[2, 3]] }],
        producer: [{ name: "p", configs: { acks } }],
      });
      simulation.advance(1000);
      simulation.act({ do: "hold_fetches", broker: 3 });
      simulation.act({ do: "send", producer: "p", topic: "t", value: "v" });
      simulation.advance(1000);
      simulation.act({ do: "kill_broker", broker: 2 });
      simulation.advance(18000);
      assert.deepEqual(simulation.audit(), { ...none, lost });
      assert.deepEqual(Simulation.fromLink(simulation.link()).audit(), { ...none, lost });
      simulation.seek(3000);
      assert.deepEqual(simulation.audit(), none);
      simulation.seek(20000);
      assert.deepEqual(simulation.audit(), { ...none, lost });
    }
  });

  await t.test("secrets are dropped with a notice", () => {
    const simulation = new Simulation({ name: "leaky", cluster: { configs: { "ssl.key.password": "hunter2" } } });
    simulation.act({ do: "producer", name: "p", configs: { "sasl.jaas.config": "hunter2" } });
    assert.match(simulation.notices.join(), /dropped: sasl\.jaas\.config, ssl\.key\.password\./);
    assert.doesNotMatch(JSON.stringify([simulation.events(), simulation.snapshot()]), /hunter2/);
    assert.deepEqual(Simulation.fromLink(simulation.link()).notices, []);
  });

  await t.test("a query takes every kind of event", async () => {
    const types = await readFile(`${t.dist}/logarium.d.ts`, "utf8");
    const withoutTimers = types.replace(/export type TimerOwner =.*?\n\n/s, "");
    const kinds = [...withoutTimers.matchAll(/ kind: "(\w+)"(?! \|)/g)].map(([, kind]) => kind);
    const simulation = new Simulation("eager-rebalance");
    simulation.advance(5000);
    assert.deepEqual(simulation.events({ kinds }), simulation.events());
    assert.ok(simulation.events({ kinds: ["member_joined"] }).length > 0);
  });

  await t.test("the picture is a document of its own", () => {
    const simulation = new Simulation("one-key-two-libraries");
    simulation.advance(1500);
    const picture = simulation.svg();
    assert.match(picture, /^<svg [^>]*xmlns="http:\/\/www\.w3\.org\/2000\/svg"/);
    assert.doesNotMatch(picture, /var\(|href|<script|<style/);
  });

  await t.test("the console prints what Kafka prints", () => {
    const simulation = new Simulation("one-key-two-libraries");
    simulation.advance(100);
    const [{ name: topic }] = simulation.snapshot().topics;
    const described = simulation.console(`kafka-topics.sh --bootstrap-server broker1:9092 --describe --topic ${topic}`);
    assert.equal(described.exit, 0, described.stderr);
    assert.match(described.stdout, new RegExp(`^Topic: ${topic}\\tTopicId: `));
    const unknown = simulation.console("kafka-nonsense.sh");
    assert.notEqual(unknown.exit, 0);
  });
}
