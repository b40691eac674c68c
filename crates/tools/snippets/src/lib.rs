//! Short client programs in five languages, with the current line highlighted.
//!
//! The programs are only displayed. They follow each library's documentation.

mod consumer;
mod go;
mod java;
mod javascript;
mod language;
mod plain;
mod program;
mod python;
mod rust;
mod transactions;

use engine::Scenario;
use engine::client::libraries::{DELIVERY_CONFIGS, Library, caveat};
use engine::snapshot::ProducerSnapshot;
use engine::transaction::Call;

pub use consumer::{consumer_code, consumer_languages};
pub use language::Language;
pub use program::CodeLine;
use program::{Facts, Program, running};
use transactions::Calls;

/// A method's name in a client library: librdkafka's name for its bindings, otherwise Java's.
///
/// ```
/// use engine::transaction::Call;
/// assert_eq!(snippets::method("java", Call::CommitTransaction), "commitTransaction");
/// assert_eq!(snippets::method("librdkafka", Call::CommitTransaction), "commit_transaction");
/// ```
pub fn method(client: &str, call: Call) -> &'static str {
    if !Library::of(client).is_librdkafka() {
        return call.method();
    }
    match call {
        Call::Send => "produce",
        Call::PartitionsFor => "metadata",
        Call::Flush | Call::Close => call.method(),
        Call::InitTransactions => "init_transactions",
        Call::BeginTransaction => "begin_transaction",
        Call::CommitTransaction => "commit_transaction",
        Call::AbortTransaction => "abort_transaction",
        Call::SendOffsetsToTransaction => "send_offsets_to_transaction",
    }
}

/// The languages in which a client (an id of the catalogue) can be shown, the usual one first. Empty for a client in
/// any other language, whose configs are shown instead.
///
/// ```
/// use snippets::{Language, languages};
/// assert_eq!(languages("java"), [Language::Java]);
/// assert_eq!(languages("sarama"), [Language::Go]);
/// assert_eq!(languages("librdkafka").len(), 4);
/// ```
pub fn languages(client: &str) -> Vec<Language> {
    let Some(client) = partitioner::client(client) else { return Vec::new() };
    match client.family {
        "librdkafka" => vec![Language::Python, Language::Go, Language::JavaScript, Language::Rust],
        "java" => vec![Language::Java],
        "confluent-kafka-python" | "kafka-python" | "aiokafka" | "pykafka" => vec![Language::Python],
        "confluent-kafka-go" | "sarama" | "franz-go" | "kafka-go" => vec![Language::Go],
        "confluent-kafka-javascript" | "node-rdkafka" | "kafkajs" | "kafka-node" | "platformatic" => {
            vec![Language::JavaScript]
        }
        "rust-rdkafka" | "kafka-rust" => vec![Language::Rust],
        _ => Vec::new(),
    }
}

/// The program of a producer. A language that its client has no library for is replaced by the usual one.
pub fn code(language: Option<Language>, producer: &ProducerSnapshot, scenario: &Scenario) -> Vec<CodeLine> {
    let facts = Facts::of(producer, Some(scenario));
    let mut program = match chosen(language, &producer.client) {
        Some(Language::Java) => java::program(&facts),
        Some(Language::Python) => python::program(&facts),
        Some(Language::Go) => go::program(&facts),
        Some(Language::JavaScript) => javascript::program(&facts),
        Some(Language::Rust) => rust::program(&facts),
        None => plain::program(&facts),
    };
    if let Some(calls) = calls(language, producer, &facts) {
        program.transact(calls);
    }
    add_delivery(&mut program, comment_sign(chosen(language, &producer.client)), &facts);
    program.highlighted(running(producer))
}

fn comment_sign(language: Option<Language>) -> &'static str {
    if matches!(language, None | Some(Language::Python)) { "#" } else { "//" }
}

/// Lists the values that decide delivery, which a program that relies on defaults does not show.
fn add_delivery(program: &mut Program, sign: &str, facts: &Facts) {
    let library = Library::of(facts.id());
    let heading = match caveat(facts.id()) {
        Some(_) => format!("Only this library's partitioner is modelled.\n{sign} The simulation assumes:"),
        None => format!("In effect with {}:", library.title()),
    };
    program.lines(&format!("\n{sign} {heading}"));
    let mut given = std::collections::BTreeMap::new();
    given.extend(facts.configs.iter().cloned());
    for (name, value) in DELIVERY_CONFIGS.into_iter().zip(library.delivery(&given).values()) {
        program.lines(&format!("{sign}   {name}={value}"));
    }
}

/// The calls of a transaction, for a producer with a `transactional.id`.
fn calls(language: Option<Language>, producer: &ProducerSnapshot, facts: &Facts) -> Option<&'static Calls> {
    producer.transactional_id.as_ref()?;
    Calls::of(chosen(language, &producer.client)?, facts.family())
}

fn chosen(language: Option<Language>, client: &str) -> Option<Language> {
    let possible = languages(client);
    language.filter(|language| possible.contains(language)).or_else(|| possible.first().copied())
}

#[cfg(test)]
mod tests {
    use super::*;
    use engine::snapshot::CallSnapshot;
    use engine::transaction::{ClientState, WaitReason};
    use engine::{Time, Timeline};

    /// A producer that has just sent a record.
    fn producer(client: &str) -> ProducerSnapshot {
        let text = r#"
            name = "test"
            topic = [{ name = "events", partitions = 3 }]
            producer = [{ name = "orders", workload = { topic = "events", keys = ["user-2"], every = "500 ms" } }]
        "#;
        let mut run =
            Timeline::new(inputs::scenario_from_toml(text).expect("it is a scenario"), ()).expect("it is valid");
        run.advance_to(Time::from_millis(100));
        ProducerSnapshot { client: client.into(), ..run.snapshot(0).producers.swap_remove(0) }
    }

    /// Programs of every client in every language, with exactly one running line.
    #[test]
    fn one_line_of_every_program_runs() {
        for client in partitioner::clients() {
            let producer = producer(client.id);
            let mut shown: Vec<Option<Language>> = languages(client.id).into_iter().map(Some).collect();
            shown.push(None);
            for language in shown {
                let lines = code(language, &producer, &Scenario::empty(1));
                let running = lines.iter().filter(|line| line.is_running).count();
                assert_eq!(running, 1, "{} {language:?}: {lines:#?}", client.id);
                assert!(
                    lines.iter().all(|line| !line.text.contains('\t')),
                    "{}: lines are indented by spaces",
                    client.id
                );
            }
        }
    }

    /// The line that runs in a program with transactions.
    fn check_transaction(client: &str, state: ClientState, call: Option<Call>, expected: &str) {
        let waiting = |call| CallSnapshot { call, reason: WaitReason::Coordinator, since: Time::ZERO, deadline: None };
        let producer = ProducerSnapshot {
            transactional_id: Some("fares".into()),
            client_state: Some(state),
            calls: call.map(waiting).into_iter().collect(),
            ..producer(client)
        };
        let lines = code(None, &producer, &Scenario::empty(1));
        let running: Vec<&str> = lines.iter().filter(|line| line.is_running).map(|line| line.text.trim()).collect();
        assert_eq!(running, [expected], "{client} {state:?}: {lines:#?}");
    }

    #[test]
    fn a_transactional_program_stands_at_its_call() {
        use ClientState as S;
        check_transaction("java", S::Initializing, None, "producer.initTransactions();");
        check_transaction("java", S::InTransaction, None, "producer.beginTransaction();");
        let commit = Some(Call::CommitTransaction);
        check_transaction("java", S::CommittingTransaction, commit, "producer.commitTransaction();");
        let abort = "// after an error: producer.abortTransaction();";
        check_transaction("java", S::AbortingTransaction, Some(Call::AbortTransaction), abort);
        check_transaction("librdkafka", S::CommittingTransaction, commit, "producer.commit_transaction()");
        check_transaction(
            "confluent-kafka-go",
            S::CommittingTransaction,
            commit,
            "err = producer.CommitTransaction(ctx)",
        );
    }

    fn check(client: &str, language: Language, expected: &str) {
        let mut producer = producer(client);
        producer.configs.insert("linger.ms".into(), "20".into());
        let lines = code(Some(language), &producer, &Scenario::empty(1));
        assert!(lines.iter().all(|line| !line.text.contains("disabled")), "{lines:#?}");
        assert!(lines.iter().any(|line| line.text.contains(expected)), "{expected}: {lines:#?}");
    }

    #[test]
    fn settings_are_written_as_the_library_wants_them() {
        check("java", Language::Java, "config.put(\"linger.ms\", \"20\");");
        check("librdkafka", Language::Python, "\"linger.ms\": \"20\",");
        check("librdkafka", Language::Rust, ".set(\"linger.ms\", \"20\")");
        check("librdkafka", Language::Go, "\"linger.ms\": \"20\",");
        check("kafka-python", Language::Python, "linger_ms=20,");
    }

    #[test]
    fn a_program_ends_with_the_values_in_effect() {
        check("kafkajs", Language::JavaScript, "//   acks=all");
        check("kafka-go", Language::Go, "//   acks=0");
        check("pykafka", Language::Python, "# Only this library's partitioner is modelled.");
    }

    #[test]
    fn every_consumer_polls_and_commits_where_its_application_does() {
        let text = r#"
            name = "test"
            topic = [{ name = "events" }]
            consumer = [{ name = "A", subscribe = ["events"], configs = { "group.id" = "billing" } }]
        "#;
        let mut run = Timeline::new(inputs::scenario_from_toml(text).unwrap(), ()).unwrap();
        run.advance_to(Time::from_millis(1));
        let (mut spec, state) = (run.scenario().consumers[0].clone(), run.snapshot(0).consumers.remove(0));
        for library in engine::client::libraries::LIBRARIES {
            for order in ["before", "after"] {
                spec.client = Some(library.id.into());
                spec.application.commit = engine::scenario::CommitOrder::from_text(order);
                let lines = consumer_code(None, &spec, &state);
                assert_eq!(lines.iter().filter(|line| line.is_running).count(), 1, "{lines:#?}");
                let text: String = lines.iter().map(|line| line.text.to_lowercase()).collect();
                assert!(text.contains("billing") && text.contains("events") && !text.contains(['$', '|']), "{text}");
                if !consumer_languages(&spec).is_empty() {
                    let work = text.find("process").or(text.find("handle(")).unwrap();
                    assert_eq!(text[work..].contains(".commit"), order == "after", "{text}");
                }
            }
        }
    }

    #[test]
    fn variants_of_a_library_name_their_partitioner() {
        check("librdkafka-murmur2_random", Language::Python, "\"partitioner\": \"murmur2_random\",");
        check("kafkajs-legacy", Language::JavaScript, "createPartitioner: Partitioners.LegacyPartitioner");
        check("kafka-go-hash", Language::Go, "Balancer: &kafka.Hash{}");
    }
}
