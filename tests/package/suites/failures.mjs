// `logarium failures`.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { inflateRawSync } from "node:zlib";

export const name = "failures";

const LINK_HEADER_BYTES = 5;

export async function run({ logarium, write, read, test }) {
  write("producer.properties", Buffer.from("\ufeffacks=1\r\nssl.key.password=PLACEHOLDER\r\n", "utf16le"));
  write("topic.txt", `Topic: payments\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2
\tTopic: payments\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n`);
  const search = (...args) => logarium("failures", "producer.properties", "topic.txt", "--runs", "20", ...args);

  await test("files make one setup, without their secrets, and --fail-on sets the exit code", () => {
    const { status, stdout, stderr } = search("--json", "--fail-on", "lost,skipped");
    assert.match(stderr, /--fail-on lists: lost/);
    const { runs, findings } = JSON.parse(stdout);
    assert.deepEqual([status, runs, findings[0].kind], [1, 20, "lost"]);
    const linked = String(inflateRawSync(Buffer.from(findings[0].link, "base64url").subarray(LINK_HEADER_BYTES)));
    assert.match(linked, /payments/);
    assert.doesNotMatch(stdout + linked, /PLACEHOLDER/);
  });

  await test("the verbose report has the faults, a remedy, a link and its limits", () => {
    const { status, stdout } = search("--remedies", "--verbose");
    assert.match(stdout, /^Verdicts after 20 .*lost: found with \d fault.*\n {2}1\. .*With acks=all.*#\/s\/.*Setup:.*Files read:.*Assumptions:.*not a proof/s);
    assert.match(stdout, /producer\.properties:1\n +- acks=1\n +\+ acks=all/);
    assert.match(stdout, /acks +1 +producer\.properties:1/);
    assert.equal(status, 0);
  });

  await test("five clients fit on one screen, each with its place and a fix", () => {
    const producer = (acks) => `key.serializer=org.apache.kafka.common.serialization.StringSerializer\nacks=${acks}\n`;
    write("five/build.gradle", 'dependencies { implementation "org.apache.kafka:kafka-clients:4.1.0" }\n');
    write("five/orders/producer.properties", producer(1));
    write("five/refunds/producer.properties", producer(1));
    write("five/clicks/producer.properties", producer(0));
    write("five/audit/producer.properties", producer("all"));
    write("five/mail/read.py", 'from confluent_kafka import Consumer\nc = Consumer({"group.id": "mail"})\nwhile True:\n  show(c.poll(1))\n');
    const { status, stdout, stderr } = logarium("failures", "five", "--runs", "90", "--fail-on", "lost");
    const lines = (stdout + stderr).trimEnd().split("\n");
    assert.ok(lines.length <= 30, stdout);
    assert.match(lines.filter((line) => line.length > 100).join("\n"), /^ +http:\S+#\/s\/\S+$/);
    const section = (kind) => new RegExp(`^${kind}: .*(\\n .*)+`, "m").exec(stdout)[0];
    assert.deepEqual(section("lost").match(/\w+(?=\/producer\.properties:2)/g).sort(), ["clicks", "orders", "refunds"]);
    assert.match(section("lost"), /Fix: .*acks=all/);
    for (const part of ["mail/read.py:2", "auto.offset.reset=earliest", "enable.auto.offset.store=false"]) assert.ok(section("skipped").includes(part), stdout);
    assert.match(stdout, /^Normal for Kafka: reprocessed.*fixes are untested/ms);
    assert.equal(status, 1);
  });

  await test("the report is the same for any number of workers", () => {
    // Enough runs that the threads are ready long before the end.
    const [one, three] = ["1", "3"].map((count) => logarium("failures", "producer.properties", "--runs", "150", "--remedies", "--json", "--workers", count));
    assert.deepEqual([three.status, three.stderr], [0, ""]);
    assert.deepEqual(JSON.parse(three.stdout), JSON.parse(one.stdout));
  });

  await test("harm that follows a bug in Kafka fails the command, until the answer that --init offers accepts it", () => {
    write("bug/pipeline.toml", readFileSync(new URL("../../data/failures/skipped-marker.toml", import.meta.url)));
    const check = (...args) => logarium("failures", "bug", "bug/pipeline.toml", "--runs", "70", "--fail-on", "duplicated", ...args);
    const found = check();
    assert.match(found.stdout, /^duplicated: .*\n {2}This is caused by a bug in Kafka.*answer "accept".*#\/s\//ms);
    assert.equal(found.status, 1);

    check("--init");
    write("bug/logarium.toml", read("bug/logarium.toml").replace('about = "KAFKA-20734"\nvalue = ""', 'about = "KAFKA-20734"\nvalue = "accept"'));
    const { status, stdout } = check("--verbose");
    assert.match(stdout, /duplicated: found only through a Kafka bug, with 1 fault.*KAFKA-20734.*that logarium\.toml accepts: duplicated/s);
    assert.equal(status, 0);
  });

  await test("a client that was not found gives exit code 3, until the answer that --init offers says that there is none", () => {
    write("lone/producer.properties", "acks=all\n");
    const check = (...args) => logarium("failures", "lone", "--runs", "3", "--workers", "1", "--fail-on", "skipped", ...args);
    const open = check();
    assert.match(open.stdout, /If your setup has no consumers, answer "no"/);
    assert.deepEqual([open.status, check("--strict").status], [3, 3]);

    check("--init");
    write("lone/logarium.toml", read("lone/logarium.toml").replace('about = "consumers"\nvalue = ""', 'about = "consumers"\nvalue = "no"'));
    assert.equal(check().status, 0);
  });

  await test("a file that is no setup is an error", () => {
    write("letter.txt", "Dear team, all is well");
    const { status, stdout, stderr } = logarium("failures", "letter.txt");
    assert.match(stderr, /^logarium: Cannot search letter\.txt: /);
    assert.deepEqual([status, stdout], [1, ""]);
    const refused = logarium("failures", "letter.txt", "--json");
    assert.deepEqual([refused.status, JSON.parse(refused.stdout).error.code], [1, "import.unreadable"]);
  });
}
