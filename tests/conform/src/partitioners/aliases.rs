//! What recordings call libraries and partitioners where the catalogue uses other words.

pub(super) struct Library {
    /// Parts of its name. The first library that matches wins, so bindings of librdkafka come before the libraries
    /// whose names they contain.
    pub names: &'static [&'static str],
    pub partitioners: &'static [Row],
}

pub(super) struct Row {
    /// The word that names the partitioner.
    pub head: &'static str,
    /// Words that must also occur.
    pub words: &'static [&'static str],
    /// The entry of the catalogue.
    pub id: &'static str,
    /// Whether the hash function is an argument of the partitioner.
    pub takes_any_hash: bool,
}

impl Row {
    const fn with_any_hash(self) -> Row {
        Row { takes_any_hash: true, ..self }
    }
}

const fn row(head: &'static str, id: &'static str) -> Row {
    with(head, &[], id)
}

const fn with(head: &'static str, words: &'static [&'static str], id: &'static str) -> Row {
    Row { head, words, id, takes_any_hash: false }
}

const LIBRDKAFKA: &[Row] = &[
    row("partition_key", "karafka-partition_key"),
    row("consistent_random", "librdkafka"),
    row("consistent", "librdkafka-consistent"),
    row("murmur2_random", "librdkafka-murmur2_random"),
    row("murmur2", "librdkafka-murmur2"),
    row("fnv1a_random", "librdkafka-fnv1a_random"),
    row("fnv1a", "librdkafka-fnv1a"),
    row("random", "librdkafka-random"),
    row("default", "librdkafka"),
    row("rd_murmur2", "librdkafka-murmur2"),
    row("rd_fnv1a", "librdkafka-fnv1a"),
    row("rd_crc32", "librdkafka-consistent"),
    row("crc32", "librdkafka-consistent"),
];

const JAVA: &[Row] = &[
    row("builtinpartitioner", "java"),
    row("built", "java"),
    row("default", "java"),
    row("defaultpartitioner", "java"),
    row("defaultstreampartitioner", "kafka-streams"),
    row("murmur2", "java"),
    with("utils", &["murmur2"], "java"),
    row("roundrobinpartitioner", "java-round-robin"),
    row("uniformstickypartitioner", "java-2.4-uniform-sticky"),
];

const KAFKAJS: &[Row] = &[
    row("defaultpartitioner", "kafkajs"),
    row("default", "kafkajs"),
    row("javacompatiblepartitioner", "kafkajs-1-java-compatible"),
    row("legacypartitioner", "kafkajs-legacy"),
    row("legacy", "kafkajs-legacy"),
    row("murmur2", "kafkajs"),
];

const SARAMA: &[Row] = &[
    row("newhashpartitioner", "sarama"),
    row("newreferencehashpartitioner", "sarama-reference"),
    row("newconsistentcrchashpartitioner", "sarama-crc32"),
    row("newmurmur2partitioner", "sarama-murmur2"),
    row("newcustomhashpartitioner", "sarama-custom-crc32").with_any_hash(),
    with("newcustompartitioner", &["withabsfirst", "murmur2"], "sarama-murmur2"),
    with("newcustompartitioner", &["withhashunsigned", "crc32"], "sarama-crc32"),
    row("newrandompartitioner", "sarama-random"),
    row("newroundrobinpartitioner", "sarama-round-robin"),
    row("newmanualpartitioner", "sarama-manual"),
    row("murmur2", "sarama-murmur2"),
    row("crc32", "sarama-crc32"),
    row("fnv32a", "sarama"),
    row("fnv1a", "sarama"),
    row("default", "sarama"),
];

const FRANZ_GO: &[Row] = &[
    with("stickykeypartitioner", &["kafkahasher"], "franz-go-kafka-fnv1a").with_any_hash(),
    with("stickykeypartitioner", &["saramacompathasher"], "franz-go-sarama-compat").with_any_hash(),
    with("stickykeypartitioner", &["saramahasher"], "franz-go-sarama-hasher").with_any_hash(),
    row("stickykeypartitioner", "franz-go-sticky-key"),
    row("kafkahasher", "franz-go-kafka-fnv1a").with_any_hash(),
    row("saramacompathasher", "franz-go-sarama-compat").with_any_hash(),
    row("saramahasher", "franz-go-sarama-hasher").with_any_hash(),
    row("uniformbytespartitioner", "franz-go"),
    row("default", "franz-go"),
    row("murmur2", "franz-go"),
];

const KAFKA_GO: &[Row] = &[
    row("hash", "kafka-go-hash").with_any_hash(),
    row("referencehash", "kafka-go-reference").with_any_hash(),
    with("crc32balancer", &["consistent", "true"], "kafka-go-crc32-consistent"),
    row("crc32balancer", "kafka-go-crc32"),
    with("murmur2balancer", &["consistent", "true"], "kafka-go-murmur2-consistent"),
    row("murmur2balancer", "kafka-go-murmur2"),
    row("roundrobin", "kafka-go"),
    row("default", "kafka-go"),
    row("leastbytes", "kafka-go-least-bytes"),
];

const KAFKA_NODE: &[Row] = &[
    row("keyedpartitioner", "kafka-node-keyed"),
    row("defaultpartitioner", "kafka-node"),
    row("cyclicpartitioner", "kafka-node-high-level"),
    row("randompartitioner", "kafka-node-random"),
];

const PLATFORMATIC: &[Row] = &[
    row("defaultpartitioner", "platformatic"),
    row("default", "platformatic"),
    row("compatibilitypartitioner", "platformatic-compatibility"),
    row("murmur2", "platformatic"),
];

const KAFKA_EX: &[Row] = &[
    row("default", "kafka-ex"),
    row("legacy", "kafka-ex-0.10"),
    row("umurmur2", "kafka-ex"),
    row("umurmur2_legacy", "kafka-ex-0.10"),
];

pub(super) const LIBRARIES: &[Library] = &[
    library(&["karafka", "waterdrop", "rdkafka-ruby"], LIBRDKAFKA),
    library(&["confluent-kafka-javascript"], LIBRDKAFKA),
    library(&["quix"], LIBRDKAFKA),
    library(
        &["rdkafka", "confluent-kafka", "kcat", "kafkacat", "fluent bit", "fluent-bit", "hw-kafka", "swift-kafka"],
        LIBRDKAFKA,
    ),
    library(&["kafkajs"], KAFKAJS),
    library(&["kafka-node"], KAFKA_NODE),
    library(&["platformatic"], PLATFORMATIC),
    library(&["goka"], &[row("newcustomhashpartitioner", "goka"), row("default", "goka")]),
    library(&["telegraf"], SARAMA),
    library(&["beats"], &[row("hash", "beats"), row("partition", "beats"), row("default", "beats")]),
    library(&["sarama"], SARAMA),
    library(&["franz-go", "franz", "rpk"], FRANZ_GO),
    library(&["kafka-go"], KAFKA_GO),
    library(&["pykafka"], &[row("hashingpartitioner", "pykafka-hashing"), row("randompartitioner", "pykafka")]),
    library(&["aiokafka"], &[row("defaultpartitioner", "aiokafka"), row("murmur2", "aiokafka")]),
    library(&["faust"], &[row("defaultpartitioner", "faust")]),
    library(&["kafka-python"], &[row("defaultpartitioner", "kafka-python"), row("murmur2", "kafka-python")]),
    library(&["wolff"], &[row("first_key_dispatch", "wolff-first_key_dispatch"), row("random", "wolff")]),
    library(
        &["brod", "erlang"],
        &[
            row("hash", "brod-hash"),
            row("phash2", "brod-hash"),
            row("erlang", "brod-hash"),
            row("random", "brod-random"),
        ],
    ),
    library(&["kafka_ex", "kafka-ex", "kafkaex"], KAFKA_EX),
    library(
        &["ruby-kafka", "fluent-plugin-kafka", "racecar"],
        &[
            with("partitioner", &["crc32"], "ruby-kafka"),
            with("partitioner", &["murmur2"], "ruby-kafka-murmur2"),
            row("crc32", "ruby-kafka"),
            row("murmur2", "ruby-kafka-murmur2"),
            row("partitioner", "ruby-kafka"),
            row("default", "ruby-kafka"),
        ],
    ),
    library(&["kafka-rust", "crate kafka", "kafka 0.10"], &[row("defaultpartitioner", "kafka-rust")]),
    library(&["kafka-net"], &[row("defaultpartitionselector", "kafka-net")]),
    library(&["kafka-sharp"], &[row("messagekey", "kafka-sharp")]),
    library(&["phpkafka"], &[row("defaultpartitioner", "longlang-phpkafka")]),
    library(&["kafka-php"], &[row("default", "kafka-php")]),
    library(
        &["redpanda"],
        &[
            row("murmur2_key_partitioner", "redpanda-http-proxy"),
            row("murmur2", "redpanda-http-proxy"),
            row("default", "redpanda-http-proxy"),
        ],
    ),
    library(
        &["eventhub-python", "event hubs python", "azure-eventhub 5"],
        &[row("partitionresolver", "event-hubs-python")],
    ),
    library(&["event hubs", "eventhub", "eventhubs"], &[row("partitionresolver", "event-hubs")]),
    library(
        &["flink"],
        &[row("flinkfixedpartitioner", "flink-fixed"), row("fixed", "flink-fixed"), row("default", "flink")],
    ),
    library(&["spring"], &[row("defaultpartitionselector", "spring-cloud-stream")]),
    library(&["scala"], &[row("bytearraypartitioner", "scala-byte-array"), row("defaultpartitioner", "scala-0.8.2")]),
    library(&["streams"], JAVA),
    library(&["java", "apache kafka"], JAVA),
];

const fn library(names: &'static [&'static str], partitioners: &'static [Row]) -> Library {
    Library { names, partitioners }
}
