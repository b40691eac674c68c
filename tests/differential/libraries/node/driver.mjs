// The drivers of KafkaJS, node-rdkafka and both APIs of confluent-kafka-javascript. The protocol is in ../README.md.
import { Console } from "node:console";
import { once } from "node:events";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";

const [library, role, address, name] = process.argv.slice(2);
const require = createRequire(import.meta.url);
const input = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const print = (line) => process.stdout.write(`${line}\n`);
const rdkafkaConfigs = { "bootstrap.servers": address, "client.id": name };
// The libraries log to the console, and standard output belongs to the protocol.
globalThis.console = new Console(process.stderr);

async function work(message) {
  print(message.value);
  if ((await input.next()).done) process.exit(1);
}

async function sendEachLine(send) {
  for await (const value of input) {
    print(await send(value).then(() => "ok", (error) => `failed ${error.name}`));
  }
}

function promiseApi(kafka, consumerConfigs) {
  return {
    async produce() {
      const producer = kafka.producer();
      await producer.connect();
      await sendEachLine((value) => producer.send({ topic: name, messages: [{ value }] }));
    },
    async consume() {
      const consumer = kafka.consumer(consumerConfigs);
      await consumer.connect();
      await consumer.subscribe({ topics: [name] });
      await consumer.run({ eachMessage: ({ message }) => work(message) });
    },
  };
}

function callbackApi({ Producer, KafkaConsumer }) {
  return {
    async produce() {
      const producer = new Producer({ ...rdkafkaConfigs, dr_cb: true });
      await once(producer.connect(), "ready");
      producer.setPollInterval(100);
      await sendEachLine(async (value) => {
        producer.produce(name, null, Buffer.from(value));
        const [error] = await once(producer, "delivery-report");
        if (error) throw error;
      });
    },
    async consume() {
      const consumer = new KafkaConsumer({ ...rdkafkaConfigs, "group.id": name }, {});
      await once(consumer.connect(), "ready");
      // Flowing mode does not wait for the listener, so the messages queue up behind the one in work.
      let queue = Promise.resolve();
      consumer.on("data", (message) => (queue = queue.then(() => work(message))));
      consumer.subscribe([name]);
      consumer.consume();
    },
  };
}

const DRIVERS = {
  kafkajs() {
    const { Kafka } = require("kafkajs");
    return promiseApi(new Kafka({ clientId: name, brokers: [address] }), { groupId: name });
  },
  "confluent-kafka-javascript"() {
    const { Kafka } = require("@confluentinc/kafka-javascript").KafkaJS;
    return promiseApi(new Kafka({ kafkaJS: { clientId: name, brokers: [address] } }), { kafkaJS: { groupId: name } });
  },
  "confluent-kafka-javascript-rdkafka": () => callbackApi(require("@confluentinc/kafka-javascript")),
  "node-rdkafka": () => callbackApi(require("node-rdkafka")),
};

await DRIVERS[library]()[role]();
