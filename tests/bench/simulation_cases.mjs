// The simulations that `simulation.mjs` measures. Each timed run takes less than a second.
import assert from "node:assert/strict";

const TOPIC = "events";
const CLIENTS = ["java", "librdkafka", "sarama", "java"];
const COOPERATIVE = { "partition.assignment.strategy": "org.apache.kafka.clients.consumer.CooperativeStickyAssignor" };
const FRAME_MS = 16;
const SEEK_RANGE_MS = 300_000;
const SEEKS = 100;

const numbered = (count, make) => Array.from({ length: count }, (_, number) => make(number));
const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

function producer(number, workload, configs = {}) {
  const keys = { prefix: "user-", first: 1, count: 1_000 };
  return { name: `producer-${number}`, configs, workload: { topic: TOPIC, key_pattern: keys, value: "login", ...workload } };
}

const mixedProducers = (workload) => CLIENTS.map((client, number) => ({ ...producer(number, workload), client }));

function consumer(number, configs = {}) {
  return { name: `consumer-${number}`, subscribe: [TOPIC], configs: { "group.id": "analytics", "auto.offset.reset": "earliest", ...configs } };
}

function cluster({ brokers = 3, partitions, producers = [], consumers = [] }) {
  const topic = { name: TOPIC, partitions, replication_factor: 3, configs: { "min.insync.replicas": "2" } };
  return { name: "benchmark", cluster: { brokers }, topic: [topic], producer: producers, consumer: consumers };
}

export const recordsStored = (snapshot) => sum(snapshot.topics.find(({ name }) => name === TOPIC).partitions.map((partition) => partition.record_count));
const recordsRead = (snapshot) => sum(snapshot.consumers.map((reader) => reader.read_count));

function assertAtLeast(least, count, what) {
  assert.ok(count >= least, `expected at least ${least} ${what}, but there are ${count}`);
}

/** Four producers send 20,000 records a second in total. */
export const LOADED = cluster({ partitions: 36, producers: mixedProducers({ every: "2 ms", burst: 10 }) });

/** Only `run` is timed. `check` receives the last snapshot, and fails if the simulation did not do the work. */
export const CASES = {
  throughput: {
    what: "4 s at 20,000 records a second",
    scenario: LOADED,
    run: (simulation) => simulation.advance(4_000),
    check: (snapshot) => assertAtLeast(75_000, recordsStored(snapshot), "records"),
  },
  playback: {
    what: "30 s at 1,000 records a second with a group, in steps of 16 ms",
    scenario: cluster({ partitions: 24, producers: [producer(0, { every: "1 ms" })], consumers: numbered(3, consumer) }),
    run(simulation) {
      while (simulation.now < 30_000) simulation.advance(FRAME_MS);
    },
    check: (snapshot) => assertAtLeast(29_000, recordsRead(snapshot), "records read"),
  },
  partitions: {
    what: "30 s of 2,000 partitions with a broker failure",
    scenario: cluster({ brokers: 6, partitions: 2_000, producers: mixedProducers({ every: "100 ms", burst: 5 }), consumers: numbered(4, consumer) }),
    run(simulation) {
      simulation.advance(5_000);
      simulation.act({ do: "kill_broker", broker: 2 });
      simulation.advance(15_000);
      simulation.act({ do: "start_broker", broker: 2 });
      simulation.advance(10_000);
    },
    check: (snapshot) => assertAtLeast(5_000, recordsRead(snapshot), "records read"),
  },
  rebalance: {
    what: "10 members to join a cooperative group of 200",
    scenario: cluster({ partitions: 1_000, consumers: numbered(200, (number) => consumer(number, COOPERATIVE)) }),
    prepare: (simulation) => simulation.advance(20_000),
    run(simulation) {
      for (let number = 200; number < 210; number += 1) {
        simulation.act({ do: "consumer", ...consumer(number, COOPERATIVE) });
        simulation.advance(10_000);
      }
    },
    check(snapshot) {
      const owners = snapshot.consumers.filter(({ membership }) => membership.owned.length > 0);
      assertAtLeast(210, owners.length, "members with partitions");
    },
  },
  transactions: {
    what: "30 s at 80 transactions a second, with read_committed consumers",
    scenario: cluster({
      partitions: 12,
      producers: numbered(4, (number) => producer(number, { every: "10 ms", records_per_transaction: 5 }, { "transactional.id": `shop-${number}` })),
      consumers: numbered(2, (number) => consumer(number, { "isolation.level": "read_committed" })),
    }),
    run: (simulation) => simulation.advance(30_000),
    check: (snapshot) => assertAtLeast(11_000, recordsRead(snapshot), "committed records read"),
  },
  seeking: {
    what: `${SEEKS} seeks in a run of 5 minutes`,
    scenario: cluster({ partitions: 36, producers: mixedProducers({ every: "44 ms" }) }),
    prepare: (simulation) => simulation.advance(SEEK_RANGE_MS),
    run(simulation) {
      // Multiples of a large prime jump back and forth, and land at all distances from the checkpoints.
      for (let number = 1; number <= SEEKS; number += 1) simulation.seek((number * 185_401) % SEEK_RANGE_MS);
    },
    check: (snapshot) => assertAtLeast(20_000, recordsStored(snapshot), "records"),
  },
};
