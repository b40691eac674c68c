// The `types` stage: the generated files are current, and describe real files.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

import Ajv from "ajv";
import { parse } from "smol-toml";

import { generatedFiles } from "./generated.mjs";

const read = (path) => readFileSync(path, "utf8");
const ajv = new Ajv({ allowUnionTypes: true, inlineRefs: false, code: { optimize: false } });
const isLesson = ajv.compile(JSON.parse(read("static/lesson.schema.json")));
const isScenario = ajv.compile(JSON.parse(read("static/scenario.schema.json")));

for (const [path, text] of Object.entries(await generatedFiles())) {
  await test(`${path} is current`, () => {
    assert.ok(read(path) === text, `${path} does not match the Rust types. Run \`cargo xtask types\`.`);
  });
}

for (const [folder, isValid] of [["lessons", isLesson], ["examples", isLesson], ["scenarios", isScenario]]) {
  await test(`the schema accepts static/${folder}`, () => {
    const files = readdirSync(`static/${folder}`).filter((file) => file.endsWith(".toml"));
    assert.notDeepEqual(files, []);
    for (const file of files) {
      assert.ok(isValid(parse(read(`static/${folder}/${file}`))), `${file}: ${ajv.errorsText(isValid.errors)}`);
    }
  });
}

const LESSON = `
title = "Why my keys moved"
view = "keys"
settings = { partitions = 3, "producer.acks" = "all" }
control = [{ setting = "partitions", "label" = "Partitions", choices = [3, { value = 6 }] }]
[scenario]
topic = [{ name = "orders", partitions = 3, configs = { retention.ms = 5000 } }]
producer = [{ name = "shop", workload = { topic = "orders", keys = ["alice", 7], every = "0.5 s" } }]
[[step]]
caption = "Add partitions."
view = "topic"
question = { text = "How many keys move?", choices = [1, 2], answer = 1 }
[step.action]
label = "Grow the topic"
run_to = "5 s"
commands = [
  { do = "create_partitions", topic = "orders", partitions = 6 },
  { do = "consumer", name = "billing", subscribe = ["orders"] },
  { do = "request", request = "init_producer_id", timeout_ms = 100 },
]`;

await test("the schema accepts the short forms of a lesson", () => {
  assert.ok(isLesson(parse(LESSON)), ajv.errorsText(isLesson.errors));
});

await test("the schema rejects mistakes", () => {
  const mistakes = [
    ["title =", "titel ="],
    ["caption =", "captoin ="],
    ["every =", "evry ="],
    ["label =", "lable ="],
    ["subscribe =", "subscribes ="],
    ["timeout_ms =", "timeout ="],
    ["{ partitions = 3", "{ partitons = 3"],
    ['view = "keys"', 'view = "key"'],
    ['view = "topic"', 'view = "topics"'],
    ['"create_partitions"', '"add_partitions"'],
    ["partitions = 6", 'partitions = "six"'],
    ['"5 s"', '"5"'],
    [", answer = 1", ""],
  ];
  for (const [right, wrong] of mistakes) assert.ok(!isLesson(parse(LESSON.replace(right, wrong))), `${right} as ${wrong}`);
  assert.ok(!isScenario({ name: "one", topics: [] }));
});
