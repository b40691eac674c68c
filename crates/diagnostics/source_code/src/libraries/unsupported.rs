//! Kafka libraries and frameworks that are recognized but not modelled. Each use is reported as unreadable code.

use super::entries::{JVM_LANGUAGES, NODE_LANGUAGES, library, unreadable};
use crate::language::Language;
use crate::reading::Role;
use crate::table::Library;

const PRODUCER: Option<Role> = Some(Role::Producer);
const CONSUMER: Option<Role> = Some(Role::Consumer);
const BOTH: Option<Role> = None;

/// Lists the client constructors of unsupported products, each with a message that names the product.
macro_rules! products {
    ($($product:literal: $($role:ident $name:literal),+;)+) => {
        &[$($(unreadable($name, $role, concat!("it uses ", $product, ", which is not modelled"))),+),+]
    };
}

pub(super) const JVM: Library = Library {
    id: None,
    imports: &[
        "org.apache.kafka.streams",
        "org.apache.flink.connector.kafka",
        "org.apache.flink.streaming.connectors.kafka",
        "org.apache.spark.streaming.kafka010",
        "org.apache.beam.sdk.io.kafka",
        "org.apache.storm.kafka",
        "reactor.kafka",
        "akka.kafka",
        "org.apache.pekko.kafka",
        "io.vertx.kafka",
        "io.confluent.parallelconsumer",
    ],
    marks: &[
        "StreamsConfig",
        "StreamsBuilder",
        "EnableKafkaStreams",
        "FlinkKafkaConsumer",
        "FlinkKafkaProducer",
        "KafkaSource",
        "KafkaSink",
        "SenderOptions",
        "ReceiverOptions",
    ],
    constructors: products! {
        "Kafka Streams": BOTH "KafkaStreams", BOTH "KafkaStreamsConfiguration", BOTH "StreamsBuilder",
            BOTH "@EnableKafkaStreams";
        "Flink": CONSUMER "KafkaSource.builder", PRODUCER "KafkaSink.builder", CONSUMER "FlinkKafkaConsumer",
            PRODUCER "FlinkKafkaProducer";
        "Spark": CONSUMER "KafkaUtils.createDirectStream";
        "Beam": CONSUMER "KafkaIO.read", PRODUCER "KafkaIO.write";
        "Storm": CONSUMER "KafkaSpout", PRODUCER "KafkaBolt";
        "Reactor Kafka": PRODUCER "SenderOptions.create", CONSUMER "ReceiverOptions.create";
        "Alpakka": PRODUCER "ProducerSettings.create", CONSUMER "ConsumerSettings.create";
        "Vert.x": PRODUCER "KafkaProducer.create", CONSUMER "KafkaConsumer.create";
        "Parallel Consumer": CONSUMER "ParallelConsumerOptions.builder";
    },
    ..library("other-jvm", JVM_LANGUAGES)
};

pub(super) const SPARK: Library = Library {
    id: None,
    marks: &["readStream", "writeStream"],
    constructors: products! {
        "Spark": BOTH "option", BOTH "options";
    },
    ..library("other-spark", &[Language::Java, Language::Kotlin, Language::Python])
};

pub(super) const MICRONAUT: Library = Library {
    id: None,
    imports: &["io.micronaut.configuration.kafka"],
    constructors: products! {
        "Micronaut": PRODUCER "@KafkaClient", CONSUMER "@KafkaListener";
    },
    ..library("other-micronaut", JVM_LANGUAGES)
};

pub(super) const SCALA_CLIENTS: Library = Library {
    id: None,
    imports: &["kafka.javaapi", "kafka.producer", "kafka.consumer"],
    marks: &["KeyedMessage", "ConsumerConnector"],
    constructors: products! {
        "the old Scala client": PRODUCER "ProducerConfig", CONSUMER "ConsumerConfig";
    },
    ..library("other-scala-clients", JVM_LANGUAGES)
};

pub(super) const EARLY_ACKNOWLEDGMENT: Library = Library {
    id: None,
    marks: &["PRE_PROCESSING"],
    constructors: products! {
        "acknowledgment before processing": CONSUMER "@Acknowledgment";
    },
    ..library("other-early-acknowledgment", JVM_LANGUAGES)
};

pub(super) const PYTHON: Library = Library {
    id: None,
    imports: &[
        "faust",
        "pykafka",
        "quixstreams",
        "faststream.kafka",
        "faststream.confluent",
        "pyflink.datastream.connectors",
        "pyspark.streaming.kafka",
    ],
    marks: &["faust", "pykafka", "get_sync_producer", "get_simple_consumer", "get_balanced_consumer"],
    constructors: products! {
        "Faust": BOTH "faust.App";
        "pykafka": PRODUCER "get_producer", PRODUCER "get_sync_producer", CONSUMER "get_simple_consumer",
            CONSUMER "get_balanced_consumer";
        "Quix Streams": BOTH "Application";
        "FastStream": BOTH "KafkaBroker";
        "Flink": CONSUMER "KafkaSource.builder", PRODUCER "KafkaSink.builder", CONSUMER "FlinkKafkaConsumer",
            PRODUCER "FlinkKafkaProducer";
        "Spark": CONSUMER "KafkaUtils.createDirectStream";
    },
    ..library("other-python", &[Language::Python])
};

pub(super) const GO: Library = Library {
    id: None,
    imports: &[
        "github.com/bsm/sarama-cluster",
        "github.com/lovoo/goka",
        "github.com/ThreeDotsLabs/watermill-kafka",
        "github.com/zeromicro/go-queue/kq",
    ],
    marks: &["goka"],
    constructors: products! {
        "sarama-cluster": CONSUMER "cluster.NewConsumer";
        "Goka": BOTH "goka.NewProcessor", PRODUCER "goka.NewEmitter";
        "Watermill": PRODUCER "kafka.NewPublisher", CONSUMER "kafka.NewSubscriber";
        "go-queue": PRODUCER "kq.NewPusher", CONSUMER "kq.MustNewQueue";
    },
    ..library("other-go", &[Language::Go])
};

pub(super) const KAFKA_GO_CONNECTION: Library = Library {
    id: None,
    marks: &["SetWriteDeadline", "SetReadDeadline", "ReadBatch"],
    constructors: products! {
        "kafka-go's Conn": BOTH "kafka.DialLeader";
    },
    ..library("other-kafka-go-connection", &[Language::Go])
};

pub(super) const NODE: Library = Library {
    id: None,
    imports: &["kafka-node", "no-kafka", "@platformatic/kafka"],
    marks: &["KafkaClient", "kafkaHost"],
    constructors: products! {
        "kafka-node or a similar client": PRODUCER "Producer", PRODUCER "HighLevelProducer",
            PRODUCER "ProducerStream", CONSUMER "Consumer", CONSUMER "ConsumerGroup", CONSUMER "ConsumerGroupStream",
            CONSUMER "SimpleConsumer", CONSUMER "GroupConsumer";
    },
    ..library("other-node", NODE_LANGUAGES)
};

pub(super) const NEST: Library = Library {
    id: None,
    marks: &["KAFKA", "ClientKafka"],
    constructors: products! {
        "NestJS": CONSUMER "createMicroservice", CONSUMER "connectMicroservice", PRODUCER "ClientsModule.register",
            PRODUCER "ClientsModule.registerAsync", PRODUCER "ClientProxyFactory.create", PRODUCER "@Client";
    },
    ..library("other-nest", NODE_LANGUAGES)
};

pub(super) const DOTNET: Library = Library {
    id: None,
    imports: &["KafkaFlow", "KafkaNet", "Streamiz.Kafka.Net"],
    marks: &["UsingKafka", "UseKafka", "AddKafkaProducer", "AddKafkaConsumer"],
    constructors: products! {
        "MassTransit": BOTH "UsingKafka";
        "KafkaFlow": BOTH "AddCluster";
        "a message bus": BOTH "UseKafka";
        "Aspire": PRODUCER "AddKafkaProducer", CONSUMER "AddKafkaConsumer";
        "Streamiz": BOTH "KafkaStream";
        "kafka-net": BOTH "BrokerRouter";
    },
    ..library("other-dotnet", &[Language::CSharp])
};

/// Whether `name` is a method of a known .NET framework. Applications may use the same name for their own methods.
pub(crate) fn is_dotnet_framework_method(name: &str) -> bool {
    DOTNET.constructors.iter().any(|constructor| constructor.name == name)
}
