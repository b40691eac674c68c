//! The calls of a transaction in each language, for the libraries that have them.
//!
//! `program.rs` decides where they go in a program.

use super::Language;

/// The calls of a transaction, as lines of a program.
pub(super) struct Calls {
    pub(super) init: &'static str,
    pub(super) begin: &'static str,
    /// What `producer.send` becomes inside a transaction.
    pub(super) send: &'static str,
    pub(super) commit: &'static str,
    pub(super) abort: &'static str,
    pub(super) comment: &'static str,
    pub(super) indent: &'static str,
}

const JAVA: Calls = Calls {
    init: "producer.initTransactions();",
    begin: "producer.beginTransaction();",
    send: "producer.send",
    commit: "producer.commitTransaction();",
    abort: "producer.abortTransaction();",
    comment: "//",
    indent: "    ",
};

const PYTHON: Calls = Calls {
    init: "producer.init_transactions()",
    begin: "producer.begin_transaction()",
    send: "producer.send",
    commit: "producer.commit_transaction()",
    abort: "producer.abort_transaction()",
    comment: "#",
    indent: "    ",
};

const GO: Calls = Calls {
    init: "err = producer.InitTransactions(ctx)",
    begin: "err = producer.BeginTransaction()",
    send: "producer.send",
    commit: "err = producer.CommitTransaction(ctx)",
    abort: "producer.AbortTransaction(ctx)",
    comment: "//",
    indent: "    ",
};

const JAVASCRIPT: Calls = Calls {
    init: "// connect() has called initTransactions",
    begin: "const transaction = await producer.transaction();",
    send: "transaction.send",
    commit: "await transaction.commit();",
    abort: "await transaction.abort();",
    comment: "//",
    indent: "  ",
};

const RUST: Calls = Calls {
    init: "producer.init_transactions(Timeout::Never)?;",
    begin: "producer.begin_transaction()?;",
    send: "producer.send",
    commit: "producer.commit_transaction(Timeout::Never)?;",
    abort: "producer.abort_transaction(Timeout::Never)?;",
    comment: "//",
    indent: "    ",
};

const AIOKAFKA: Calls = Calls {
    init: "# start() has initialized transactions",
    begin: "await producer.begin_transaction()",
    commit: "await producer.commit_transaction()",
    abort: "await producer.abort_transaction()",
    ..PYTHON
};

const SARAMA: Calls = Calls {
    init: "// NewSyncProducer has initialized transactions",
    begin: "err = producer.BeginTxn()",
    commit: "err = producer.CommitTxn()",
    abort: "producer.AbortTxn()",
    ..GO
};

const FRANZ_GO: Calls = Calls {
    init: "// the first transaction gets the producer id",
    begin: "err = client.BeginTransaction()",
    commit: "client.Flush(ctx); err = client.EndTransaction(ctx, kgo.TryCommit)",
    abort: "client.EndTransaction(ctx, kgo.TryAbort)",
    ..GO
};

impl Calls {
    /// The calls of a library; none for one whose transactions are not shown.
    pub(super) fn of(language: Language, family: &str) -> Option<&'static Calls> {
        match (language, family) {
            (Language::Java, "java") => Some(&JAVA),
            (Language::Python, "librdkafka" | "confluent-kafka-python" | "kafka-python") => Some(&PYTHON),
            (Language::Go, "librdkafka" | "confluent-kafka-go") => Some(&GO),
            (Language::JavaScript, "librdkafka" | "confluent-kafka-javascript" | "kafkajs") => Some(&JAVASCRIPT),
            (Language::Rust, "librdkafka" | "rust-rdkafka") => Some(&RUST),
            (_, "aiokafka") => Some(&AIOKAFKA),
            (_, "sarama") => Some(&SARAMA),
            (_, "franz-go") => Some(&FRANZ_GO),
            _ => None,
        }
    }
}
