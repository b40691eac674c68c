//! Turns the configs of a Java, librdkafka, Spring or Quarkus client into a producer, a consumer, or both.

mod commits;
mod specs;

use std::collections::BTreeMap;

use config_keys::names::POLL_RECORDS;
use engine::client::configs::{ConfigLibrary, consumer_definitions, definitions};
use engine::spelling::{CONSUMER_SPELLINGS, PRODUCER_SPELLINGS};

use crate::draft::{Draft, check_topic_name};
use crate::names::{self, Config, Role, is_about_connections, is_in};
use crate::origins::{Origin, Owner, REPUBLISHES, Syntax};
use crate::{Report, deciding};
pub(crate) use commits::{AUTO_COMMIT, Commits};
use specs::Client;

pub(crate) const JAVA_SOURCE: &str = "A Java client config";
const LIBRDKAFKA_SOURCE: &str = "A librdkafka client config";
pub(crate) const SUBSCRIPTION_IS_GUESSED: &str =
    "The configs do not say which topics a consumer reads, so the simulated consumer subscribes to";
/// The placeholder for `producer` or `consumer` in a property prefix.
pub(crate) const ROLE_IN_PREFIX: &str = "{role}";

/// The prefixes of producer configs that are specific to librdkafka.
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

/// The prefixes of configs that exist in the Java client but not in librdkafka.
const JAVA_ONLY: [&str; 14] = [
    "buffer.memory",
    "default.api.",
    "exclude.internal.",
    "fetch.max.wait.",
    "interceptor.",
    "key.",
    "max.block.",
    POLL_RECORDS,
    "max.request.",
    "partitioner.",
    "sasl.jaas.",
    "ssl.truststore.",
    "ssl.keystore.type",
    "value.",
];

/// Information about a client that comes from its application or framework, and not from its configs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Application {
    /// The name of the input format for the report, if that format implies the Java client.
    pub java_source: Option<&'static str>,
    /// The id of the client library. If `None`, it is inferred from the format or the config names.
    pub library: Option<(&'static str, Origin)>,
    /// Whether the file's name says that it is for librdkafka. This counts if the config names fit both libraries.
    pub is_named_after_librdkafka: bool,
    /// The line that declares the clients. Defaults to the line of each client's first config.
    pub line: Option<usize>,
    /// The syntax of the configs. `None` if they use Kafka's own names.
    pub syntax: Option<Syntax>,
    /// The reason why unlisted configs have unknown values. If this is `None`, they have their default values.
    pub unseen: Option<Origin>,
    /// The client's topics. A producer writes to the first topic.
    pub topics: Vec<String>,
    /// The line that lists the topics. Defaults to `line`.
    pub topic_line: Option<usize>,
    pub pattern: Option<String>,
    /// The channel, binding or file that the clients are named after.
    pub channel: Option<String>,
    /// The kind of client to build if the configs are valid for both a producer and a consumer.
    pub role: Option<Role>,
    /// The number of consumers, if it is not 1.
    pub concurrency: Option<u32>,
    /// How the framework commits offsets when `enable.auto.commit` is not true.
    pub commits: Option<Commits>,
    /// Whether the framework's default `acks=1` was replaced with `acks=all`, which an idempotent producer requires.
    pub has_refused_acks: bool,
    /// Whether the consumer is known to have no group.
    pub is_standalone: bool,
    /// Set if the consumer produces, or may produce, output records for the records that it reads.
    pub republishes: Option<Origin>,
}

/// Adds the clients that `configs` describe. A producer-specific or consumer-specific config overrides a shared config.
/// Otherwise, the later config applies.
pub(crate) fn add(configs: Vec<Config>, mut application: Application, draft: &mut Draft) -> Vec<Owner> {
    let report = &mut draft.report;
    let library = application.library.clone().unwrap_or_else(|| library(&configs, &application, report));
    let roles = match application.role.filter(|_| application.library.is_some()) {
        Some(role) => vec![role],
        None => roles(&configs, application.role, report),
    };
    let mut refuse = |reason| report.note(format!("A topic that a client uses was left out. {reason}"));
    application.topics.retain(|name| check_topic_name(name).map_err(&mut refuse).is_ok());
    let lines: Vec<usize> =
        roles.iter().map(|it| application.line.unwrap_or_else(|| first_line(&configs, *it))).collect();
    let used = usable(configs, &roles, report);
    let mut owners = Vec::new();
    for (role, line) in roles.into_iter().zip(lines) {
        let mut configs = values(&used, role, &mut draft.report);
        if role == Role::Consumer {
            commits::set(&mut configs, application.commits.as_ref(), line, &mut draft.report);
            if application.channel.is_none() {
                draft.report.note_list(SUBSCRIPTION_IS_GUESSED, &application.topics);
            }
        }
        owners.extend(Client { role, line, library: library.clone(), configs, application: &application }.add(draft));
    }
    owners
}

/// Records that an application's consumers may produce output records. Config files cannot show whether they do. The
/// tuple contains the indexes of the application's first producer and first consumer.
pub(crate) fn mark_sends_unknown((producers, consumers): (usize, usize), draft: &mut Draft) {
    let written = draft.producers[producers..].iter().filter_map(|it| it.workload.as_ref());
    for consumer in &draft.consumers[consumers..] {
        if written.clone().any(|workload| !consumer.subscribe.contains(&workload.topic)) {
            let (owner, origins) = (Owner::Consumer(consumer.name.clone()), &mut draft.report.origins);
            let place = origins.declaration(&owner).map(|it| it.place.clone());
            origins.record(
                &owner,
                REPUBLISHES,
                Origin::Unknown { cause: "its application also produces records".into(), place },
            );
        }
    }
}

/// Infers the client library from the format or the config names.
fn library(configs: &[Config], application: &Application, report: &mut Report) -> (&'static str, Origin) {
    let java_source = application.java_source;
    let votes: i32 = if java_source.is_some() { -1 } else { configs.iter().map(librdkafka_vote).sum() };
    if votes == 0 && application.is_named_after_librdkafka {
        report.found(LIBRDKAFKA_SOURCE);
        report.note("The configs are valid for both the Java client and librdkafka. The file's name says librdkafka.");
        return ("librdkafka", configs.first().map_or(Origin::Read(None), |config| Origin::read(config.line)));
    }
    let (id, source) = if votes > 0 { ("librdkafka", LIBRDKAFKA_SOURCE) } else { ("java", JAVA_SOURCE) };
    report.found(java_source.unwrap_or(source));
    if votes == 0 {
        report.note("The configs are valid for both the Java client and librdkafka. The Java client is used.");
        return (id, Origin::Assumed);
    }
    let evidence = configs.iter().filter(|it| java_source.is_some() || librdkafka_vote(it) == votes.signum());
    (id, evidence.map(|config| config.line).min().map_or(Origin::Read(None), Origin::read))
}

fn first_line(configs: &[Config], wanted: Role) -> usize {
    configs.iter().min_by_key(|config| (role(config) != Some(wanted), config.line)).map_or(1, |config| config.line)
}

/// Returns 1 if a name or value is specific to librdkafka, -1 if it is specific to the Java client, and otherwise 0.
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

/// Returns the kind of client that uses a config. Returns `None` if both kinds use it or it is not recognized.
pub(crate) fn role(config: &Config) -> Option<Role> {
    let name = config.name.as_str();
    let is_producer = is_in(definitions(ConfigLibrary::Java), name)
        || is_in(PRODUCER_SPELLINGS, name)
        || names::is_librdkafka_only(name) && LIBRDKAFKA_PRODUCER.iter().any(|start| name.starts_with(start));
    let is_consumer =
        is_in(consumer_definitions(), name) || names::is_librdkafka_consumer(name) || is_in(CONSUMER_SPELLINGS, name);
    config.role.or(match (is_producer, is_consumer) {
        (true, false) => Some(Role::Producer),
        (false, true) => Some(Role::Consumer),
        _ => None,
    })
}

/// Decides whether to build a producer, a consumer or both. `session.timeout.ms` alone does not imply a consumer,
/// because hosted services include it in their config templates for producers too.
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
            report.note("The configs are valid for both a producer and a consumer. A producer is simulated.");
            vec![Role::Producer]
        }
    }
}

/// Returns the configs that apply to a client, and reports the other configs.
fn usable(mut configs: Vec<Config>, roles: &[Role], report: &mut Report) -> Vec<Config> {
    let mut connection = Vec::new();
    configs.retain(|config| {
        let name = &config.name;
        if !config.is_set() {
            return false;
        }
        if is_about_connections(name) {
            connection.extend((config.value.is_some() && !connection.contains(name)).then(|| name.clone()));
        } else if !names::is_client(name) && !is_in(CONSUMER_SPELLINGS, name) && !is_in(PRODUCER_SPELLINGS, name) {
            if let Some(value) = config.value.as_ref().filter(|_| names::is_server(name)) {
                deciding::mention_if_harmful(config.line, name, value, report);
            } else {
                deciding::mention_setting(config.line, name, report);
            }
            let subject = if name.contains(['.', '-', '_']) { name } else { "This" };
            config.skip(format!("{subject} is not a config of Kafka's producer or consumer."), report);
        } else if role(config).is_some_and(|role| !roles.contains(&role)) {
            skip_stray(config, report);
        } else {
            return true;
        }
        false
    });
    report.note_list("Connections and security are not simulated, so these configs are left out", &connection);
    configs
}

/// Reports a config that belongs to a kind of client that the text does not describe.
pub(crate) fn skip_stray(config: &Config, report: &mut Report) {
    let reason = match role(config) {
        Some(Role::Producer) => "is a producer config, and this is a consumer's file.",
        _ => "is a consumer config, and the text has no group.id.",
    };
    config.skip(format!("{} {reason}", config.name), report);
}

/// Returns the configs of the producer or the consumer. Configs with that role's prefix override shared configs.
fn values(configs: &[Config], wanted: Role, report: &mut Report) -> BTreeMap<String, Config> {
    let mut values = BTreeMap::new();
    for has_role in [false, true] {
        let mut level = BTreeMap::new();
        let applies = |it: &&Config| it.role.is_some() == has_role && role(it).is_none_or(|it| it == wanted);
        for config @ Config { name, value, .. } in configs.iter().filter(applies) {
            if level.insert(name.clone(), config.clone()).is_some_and(|before| before.value != *value) {
                report.note(format!("{name} is set more than once, and the last value is used."));
            }
        }
        values.extend(level);
    }
    values
}
