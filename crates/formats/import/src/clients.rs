//! Turns the configs of a Java, librdkafka, Spring or Quarkus client into a producer, a consumer, or both.

use std::collections::BTreeMap;

use engine::application::{COMMIT, OFFSET_STORE};
use engine::client::configs::{ConfigLibrary, consumer_definitions, definitions};
use engine::limits::{CONSUMERS_MAX, PRODUCERS_MAX};
use engine::scenario::{ConsumerSpec, ProducerSpec, Workload};

use crate::Report;
use crate::draft::{Draft, check_topic_name};
use crate::names::{self, Config, Role, is_in};

pub(crate) const JAVA_SOURCE: &str = "A Java client config";
pub(crate) const AUTO_COMMIT: &str = "enable.auto.commit";
pub(crate) const SUBSCRIPTION_IS_GUESSED: &str = "A config does not say what a consumer reads, so it subscribes to";
/// The auto-commit interval that stands in for a commit after each poll. A shorter one would fill the run with commits
/// of an idle consumer.
pub(crate) const AFTER_POLL_MS: u64 = 200;
/// The group of a consumer that has no `group.id`.
const GUESSED_GROUP: &str = "group";

/// Beginnings of names about addresses, authentication, encryption and schema registries.
const ABOUT_CONNECTIONS: [&str; 11] = [
    "bootstrap.servers",
    "metadata.broker.list",
    "security.",
    "sasl.",
    "ssl.",
    "enable.ssl.",
    "api.version.",
    "broker.version.",
    "schema.registry.",
    "basic.auth.",
    "bearer.auth.",
];

/// Beginnings of librdkafka's own names for producer configs.
const LIBRDKAFKA_PRODUCER: [&str; 11] = [
    "batch.",
    "compression.",
    "delivery.",
    "enable.gapless.",
    "message.send.",
    "message.timeout.",
    "partitioner",
    "queue.buffering.",
    "queuing.",
    "request.required.",
    "sticky.",
];

/// Beginnings of names that the Java client has and librdkafka does not.
const JAVA_ONLY: [&str; 14] = [
    "buffer.memory",
    "default.api.",
    "exclude.internal.",
    "fetch.max.wait.",
    "interceptor.",
    "key.",
    "max.block.",
    "max.poll.records",
    "max.request.",
    "partitioner.",
    "sasl.jaas.",
    "ssl.truststore.",
    "ssl.keystore.type",
    "value.",
];

/// What a framework adds to the configs of its clients.
#[derive(Debug, Default)]
pub(crate) struct Application {
    /// The source in the report, if the format implies the Java client.
    pub java_source: Option<&'static str>,
    /// A producer writes to the first.
    pub topics: Vec<String>,
    pub pattern: Option<String>,
    /// The name of a Quarkus channel, after which its clients are named.
    pub channel: Option<String>,
    /// The client to build if the configs fit both.
    pub role: Option<Role>,
    /// The number of consumers, if it is not 1.
    pub concurrency: Option<u32>,
    /// How the framework commits unless `enable.auto.commit` is true.
    pub commits: Option<Commits>,
    /// Configs that simulate what the framework does around the client of `role`. They override the given ones.
    pub behavior: Vec<(String, String)>,
}

/// Commits by a framework, as the auto-commit that comes closest.
#[derive(Debug)]
pub(crate) struct Commits {
    pub interval_ms: u64,
    /// Tells the user what really happens.
    pub note: String,
}

/// A config with a role overrides one without. Otherwise the later one applies.
pub(crate) fn add(configs: Vec<Config>, application: Application, draft: &mut Draft) {
    let votes = if application.java_source.is_some() { -1 } else { configs.iter().map(librdkafka_vote).sum() };
    if votes == 0 {
        draft.report.note("The configs fit both the Java client and librdkafka. The Java client is used.");
    }
    let (client, source) = if votes > 0 { ("librdkafka", "A librdkafka client config") } else { ("java", JAVA_SOURCE) };
    draft.report.found(application.java_source.unwrap_or(source));
    let roles = roles(&configs, application.role, &mut draft.report);
    let (mut topics, channel) = (application.topics, application.channel.as_deref());
    let mut refuse = |reason| draft.report.note(format!("A topic of a client was left out. {reason}"));
    topics.retain(|name| check_topic_name(name).map_err(&mut refuse).is_ok());
    let used = usable(configs, &roles, &mut draft.report);
    if roles.contains(&Role::Producer) {
        let mut configs = values(&used, Role::Producer, &mut draft.report);
        configs.extend(application.behavior.clone());
        add_producer(client.to_string(), configs, channel.unwrap_or("producer"), topics.first(), draft);
    }
    if roles.contains(&Role::Consumer) {
        let mut configs = values(&used, Role::Consumer, &mut draft.report);
        configs.extend(application.behavior);
        set_commits(&mut configs, application.commits, &mut draft.report);
        let client = Some(client.to_string());
        if channel.is_none() {
            draft.report.note_list(SUBSCRIPTION_IS_GUESSED, &topics);
        }
        let (name, pattern) = (channel.unwrap_or("consumer").to_string(), application.pattern);
        let consumer = ConsumerSpec { name, pattern, client, subscribe: topics, configs, ..ConsumerSpec::default() };
        add_consumers(consumer, application.concurrency.unwrap_or(1).max(1), draft);
    }
}

fn set_commits(configs: &mut BTreeMap<String, String>, commits: Option<Commits>, report: &mut Report) {
    let is_automatic = configs.get(AUTO_COMMIT).map(|value| value.eq_ignore_ascii_case("true"));
    let stores_none = configs.get("enable.auto.offset.store").is_some_and(|value| value.eq_ignore_ascii_case("false"));
    match (is_automatic, commits) {
        _ if configs.contains_key(COMMIT) => {}
        (Some(true) | None, None) if stores_none => {
            configs.insert(OFFSET_STORE.to_string(), "after".to_string());
            report.note(
                "With enable.auto.offset.store=false the application stores offsets. It is assumed to store each one \
                 after processing its record.",
            );
        }
        (Some(true), _) | (None, None) => {}
        (_, Some(Commits { interval_ms, note })) => {
            configs.insert(AUTO_COMMIT.to_string(), "true".to_string());
            configs.insert("auto.commit.interval.ms".to_string(), interval_ms.to_string());
            report.note(format!("{note} Auto-commit every {interval_ms} ms stands in for that."));
        }
        (Some(false), None) => report.note(
            "With enable.auto.commit=false the application commits. The simulated consumer commits only when told to.",
        ),
    }
}

/// 1 for a name or value that only librdkafka has, and -1 for one that only the Java client has.
fn librdkafka_vote(config: &Config) -> i32 {
    match (config.name.as_str(), config.value.as_deref().unwrap_or_default()) {
        ("auto.offset.reset", "smallest" | "beginning" | "largest" | "end" | "error") => 1,
        ("partition.assignment.strategy", value) if value.contains("Assignor") => -1,
        ("partition.assignment.strategy", _) => 1,
        // A broker config of the same name is often put into Java clients by mistake.
        ("message.max.bytes", _) => 0,
        (name, _) if names::is_librdkafka_only(name) => 1,
        (name, _) if JAVA_ONLY.iter().any(|start| name.starts_with(start)) => -1,
        _ => 0,
    }
}

/// The role that a config is for; `None` if it is for both or unknown.
pub(crate) fn role(config: &Config) -> Option<Role> {
    let name = config.name.as_str();
    let is_producer = is_in(definitions(ConfigLibrary::Java), name)
        || names::is_librdkafka_only(name) && LIBRDKAFKA_PRODUCER.iter().any(|start| name.starts_with(start));
    let is_consumer = is_in(consumer_definitions(), name) || names::is_librdkafka_consumer(name);
    config.role.or(match (is_producer, is_consumer) {
        (true, false) => Some(Role::Producer),
        (false, true) => Some(Role::Consumer),
        _ => None,
    })
}

/// The clients to build. Hosted clusters hand out one template for both roles, and it sets `session.timeout.ms`, so
/// that config alone does not add a consumer to a producer.
fn roles(configs: &[Config], hint: Option<Role>, report: &mut Report) -> Vec<Role> {
    let has = |wanted: Role, except: &str| {
        configs.iter().any(|it| role(it) == Some(wanted) && (it.name != except || it.role.is_some()))
    };
    let is_producer =
        has(Role::Producer, "") || hint == Some(Role::Producer) && !has(Role::Consumer, "session.timeout.ms");
    match (is_producer, has(Role::Consumer, if is_producer { "session.timeout.ms" } else { "" })) {
        (true, true) => vec![Role::Producer, Role::Consumer],
        (true, false) => vec![Role::Producer],
        (false, true) => vec![Role::Consumer],
        (false, false) if hint == Some(Role::Consumer) => vec![Role::Consumer],
        (false, false) => {
            report.note("The configs fit both a producer and a consumer. A producer is built.");
            vec![Role::Producer]
        }
    }
}

pub(crate) fn is_about_connections(name: &str) -> bool {
    ABOUT_CONNECTIONS.iter().any(|start| name.starts_with(start))
}

/// The configs that go to a client. The others are reported.
fn usable(mut configs: Vec<Config>, roles: &[Role], report: &mut Report) -> Vec<Config> {
    let mut connection = Vec::new();
    configs.retain(|config| {
        let name = &config.name;
        if config.value.is_none() {
            return false;
        }
        if is_about_connections(name) {
            connection.extend((!connection.contains(name)).then(|| name.clone()));
        } else if !names::is_client(name) {
            let subject = if name.contains(['.', '-', '_']) { name } else { "This" };
            config.skip(format!("{subject} is not a config of Kafka's producer or consumer."), report);
        } else if role(config).is_some_and(|role| !roles.contains(&role)) {
            config.skip(format!("{name} is a consumer config, and the text has no group.id."), report);
        } else {
            return true;
        }
        false
    });
    report.note_list("Connections and security are not simulated, so these configs are left out", &connection);
    configs
}

/// The configs of one role. Those with its prefix override shared ones.
fn values(configs: &[Config], wanted: Role, report: &mut Report) -> BTreeMap<String, String> {
    let mut values = BTreeMap::new();
    for has_role in [false, true] {
        let mut level = BTreeMap::new();
        let applies = |it: &&Config| it.role.is_some() == has_role && role(it).is_none_or(|it| it == wanted);
        for Config { name, value, .. } in configs.iter().filter(applies) {
            let value = value.clone().unwrap_or_default();
            if level.insert(name.clone(), value.clone()).is_some_and(|before| before != value) {
                report.note(format!("{name} is set more than once, and the last value is used."));
            }
        }
        values.extend(level);
    }
    values
}

fn add_producer(
    client: String,
    configs: BTreeMap<String, String>,
    name: &str,
    topic: Option<&String>,
    draft: &mut Draft,
) {
    if draft.producers.len() >= PRODUCERS_MAX as usize {
        return draft.report.note(format!("Only the first {PRODUCERS_MAX} producers are built."));
    }
    let name = draft.client_name(configs.get("client.id").map_or(name, String::as_str));
    // A workload without records keeps the topic for a failure search.
    let workload = topic.map(|topic| Workload { topic: topic.clone(), count: Some(0), ..Workload::default() });
    let (metadata_age, random_start) = (None, None);
    draft.producers.push(ProducerSpec {
        name,
        client,
        configs,
        workload,
        metadata_age,
        random_start,
        only: Vec::new(),
    });
}

fn add_consumers(mut consumer: ConsumerSpec, count: u32, draft: &mut Draft) {
    if consumer.configs.get("group.id").is_none_or(String::is_empty) {
        consumer.configs.insert("group.id".to_string(), GUESSED_GROUP.to_string());
        draft.report.note(format!("The consumer has no group.id, so its group is called {GUESSED_GROUP}."));
    }
    for number in 0..count {
        if draft.consumers.len() >= CONSUMERS_MAX as usize {
            return draft.report.note(format!("Only the first {CONSUMERS_MAX} consumers are built."));
        }
        let mut consumer = consumer.clone();
        // Spring numbers these ids when a listener has several consumers.
        for name in ["client.id", "group.instance.id"].into_iter().filter(|_| count > 1) {
            consumer.configs.entry(name.to_string()).and_modify(|id| id.push_str(&format!("-{number}")));
        }
        consumer.name = draft.client_name(consumer.configs.get("client.id").unwrap_or(&consumer.name));
        draft.consumers.push(consumer);
    }
}
