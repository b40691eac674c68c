//! Translates the names and values of Spring Boot and of environment variables to Kafka's own, and knows which
//! component has which config.

use engine::client::configs::{
    ConfigLibrary, Definition, broker_definitions, consumer_definitions, definitions, topic_definitions,
};

use crate::Report;
use crate::configs::Setting;
use crate::reading::pause;

/// Consumer configs that librdkafka has and the Java client does not.
const LIBRDKAFKA_CONSUMER: [&str; 10] = [
    "coordinator.query.interval.ms",
    "enable.auto.offset.store",
    "enable.partition.eof",
    "fetch.error.backoff.ms",
    "fetch.message.max.bytes",
    "fetch.queue.backoff.ms",
    "fetch.wait.max.ms",
    "group.protocol.type",
    "queued.max.messages.kbytes",
    "queued.min.messages",
];

/// Beginnings of names that only librdkafka has, for features that are not simulated.
const LIBRDKAFKA_CONNECTION: [&str; 11] = [
    "sasl.mechanisms",
    "sasl.username",
    "sasl.password",
    "sasl.kerberos.keytab",
    "sasl.oauthbearer.method",
    "ssl.ca.",
    "ssl.certificate.",
    "ssl.key.location",
    "enable.ssl.",
    "api.version.",
    "broker.version.",
];

/// Spring's names that are more than another spelling of Kafka's. The last two are not configs of Kafka.
const SPRING: [(&str, &str); 4] = [
    ("fetch-min-size", "fetch.min.bytes"),
    ("transaction-id-prefix", "transactional.id"),
    ("template.default-topic", DEFAULT_TOPIC),
    ("listener.concurrency", CONCURRENCY),
];
pub(crate) const DEFAULT_TOPIC: &str = "template.default-topic";
pub(crate) const CONCURRENCY: &str = "listener.concurrency";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    Producer,
    Consumer,
}

/// A setting under Kafka's name.
#[derive(Clone, Debug)]
pub(crate) struct Config {
    pub line: usize,
    pub name: String,
    /// `None` for a secret, whose name still helps to recognize the file.
    pub value: Option<String>,
    /// The role that its prefix names.
    pub role: Option<Role>,
    pub is_spring: bool,
    /// Whether it is in Spring's `properties`, which override Spring's own names.
    pub is_raw: bool,
}

impl Config {
    pub fn is_client_only(&self) -> bool {
        self.is_spring || self.role.is_some() || is_client(&self.name) && !is_server(&self.name)
    }

    pub fn is_broker_only(&self) -> bool {
        !self.is_spring && is_server(&self.name) && !is_client(&self.name)
    }

    /// Reports the line as skipped. A secret has been reported already.
    pub fn skip(&self, reason: impl AsRef<str>, report: &mut Report) {
        if let Some(value) = &self.value {
            // The value of an unknown config may be a secret that is not recognized as one.
            let is_known = is_client(&self.name) || is_server(&self.name);
            report.skip(self.line, &format!("{}={}", self.name, if is_known { value } else { "…" }), reason);
        }
    }
}

pub(crate) fn is_in(table: &[Definition], name: &str) -> bool {
    table.iter().any(|definition| definition.name == name)
}

pub(crate) fn is_java(name: &str) -> bool {
    is_in(definitions(ConfigLibrary::Java), name) || is_in(consumer_definitions(), name)
}

pub(crate) fn is_librdkafka_consumer(name: &str) -> bool {
    LIBRDKAFKA_CONSUMER.contains(&name)
}

pub(crate) fn is_librdkafka_only(name: &str) -> bool {
    is_in(definitions(ConfigLibrary::Librdkafka), name) && !is_java(name)
        || is_librdkafka_consumer(name)
        || LIBRDKAFKA_CONNECTION.iter().any(|start| name.starts_with(start))
}

pub(crate) fn is_client(name: &str) -> bool {
    is_java(name) || is_librdkafka_only(name)
}

fn is_server(name: &str) -> bool {
    is_in(broker_definitions(), name) || is_in(topic_definitions(), name) || crate::brokers::is_about_host(name)
}

/// Whether a name is that of an environment variable, such as `KAFKA_NUM_PARTITIONS`.
pub(crate) fn is_variable(name: &str) -> bool {
    name.contains('_') && name.chars().all(|letter| matches!(letter, 'A'..='Z' | '0'..='9' | '_'))
}

/// Drops secrets, expands placeholders and translates names.
pub(crate) async fn resolve(settings: Vec<Setting>, report: &mut Report) -> Vec<Config> {
    let (secret, plain): (Vec<Setting>, Vec<Setting>) = settings
        .into_iter()
        .map(|setting| Setting { name: setting.name.replace(".[", ".").replace('[', ".").replace(']', ""), ..setting })
        .partition(|setting| report.dropped.catches(&setting.name, &setting.value));
    let mut configs = Vec::new();
    for setting in &plain {
        pause().await;
        let mut config = translate(setting);
        // Any id will do, but without one a producer would not be transactional, or a member not static.
        let stand_in = || {
            let id = setting.value.replace("${", "").replace('}', "");
            report.note(format!("{} needs a variable that is not set, so {id} is used.", config.name));
            id
        };
        let is_id = is_client(&config.name) && config.name.ends_with(".id");
        match expand(&setting.value, &plain).or_else(|| is_id.then(stand_in)) {
            Some(value) if report.dropped.catches(&setting.name, &value) => {}
            Some(value) if config.is_spring && !config.is_raw => {
                config.value = Some(spring_value(&config.name, &value))
            }
            Some(value) => config.value = Some(value),
            None => {
                report.skip(setting.line, &setting.name, format!("{} needs a variable that is not set.", config.name))
            }
        }
        configs.push(config);
    }
    configs.extend(secret.iter().map(translate));
    configs
}

/// The config without its value.
fn translate(setting: &Setting) -> Config {
    let written = match is_variable(&setting.name) {
        true => setting.name.replace("KAFKA_CFG_", "KAFKA_").to_lowercase().replace('_', "."),
        false => setting.name.clone(),
    };
    let mut config =
        Config { line: setting.line, name: written.clone(), value: None, role: None, is_spring: false, is_raw: false };
    let mut rest = written.as_str();
    let mut strip = |prefix: &str| {
        let stripped = rest.strip_prefix(prefix).filter(|_| !is_in(broker_definitions(), rest));
        stripped.map(|stripped| rest = stripped).is_some()
    };
    config.is_spring = strip("spring.kafka.");
    let _ = strip("kafka.") || strip("spec.kafka.config.");
    config.role = [("producer.", Role::Producer), ("consumer.", Role::Consumer)]
        .into_iter()
        .find_map(|(prefix, role)| strip(prefix).then_some(role));
    config.is_raw = strip("properties.") || strip("override.");
    config.name = rest.to_string();
    if !is_client(rest)
        && !is_server(rest)
        && let Some(name) = relaxed(rest)
    {
        config.name = name.to_string();
        config.is_spring |= rest.contains('-');
    }
    config.role = config.role.filter(|_| config.is_spring || is_client(&config.name));
    config
}

/// Kafka's name for `group-id`, `groupId` or `group_id`. Spring leaves out a final `.ms`.
fn relaxed(written: &str) -> Option<&'static str> {
    fn letters(name: &str) -> impl Iterator<Item = u8> {
        name.bytes().filter(u8::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase())
    }
    let tables = [definitions(ConfigLibrary::Java), consumer_definitions(), definitions(ConfigLibrary::Librdkafka)];
    let names = tables.into_iter().flatten().map(|definition| definition.name).chain(LIBRDKAFKA_CONSUMER);
    let mut spellings = names.flat_map(|name| [(name, name), (name.trim_end_matches(".ms"), name)]).chain(SPRING);
    spellings.find(|(spelling, _)| letters(spelling).eq(letters(written))).map(|(_, name)| name)
}

/// Replaces `${name}`, `${name:default}` and `${name:-default}`. `None` if one has no value.
fn expand(value: &str, settings: &[Setting]) -> Option<String> {
    /// Placeholders of one value.
    const PLACEHOLDERS_MAX: usize = 8;
    /// Bytes of a value that a placeholder stands for.
    const VALUE_BYTES_MAX: usize = 1_024;
    let mut value = value.to_string();
    for _ in 0..PLACEHOLDERS_MAX {
        let Some(start) = value.rfind("${") else { return Some(value) };
        let end = start + value[start..].find('}')?;
        let inside = &value[start + 2..end];
        let (name, default) = inside.split_once(':').map_or((inside, None), |(name, default)| (name, Some(default)));
        let known = settings.iter().rfind(|setting| setting.name == name).map(|setting| setting.value.as_str());
        let default = default.map(|text| text.strip_prefix('-').filter(|rest| *rest != "1").unwrap_or(text));
        let found = known.or(default).filter(|found| found.len() <= VALUE_BYTES_MAX && !secrets::is_secret_name(name));
        value = format!("{}{}{}", &value[..start], found?, &value[end + 1..]);
    }
    None
}

/// Converts Spring's durations, data sizes and enum constants.
fn spring_value(name: &str, value: &str) -> String {
    const TIMES: [(&str, u64); 5] = [("ms", 1), ("s", 1_000), ("m", 60_000), ("h", 3_600_000), ("d", 86_400_000)];
    const SIZES: [(&str, u64); 4] = [("b", 1), ("kb", 1 << 10), ("mb", 1 << 20), ("gb", 1 << 30)];
    let lower = value.to_lowercase();
    let units: &[(&str, u64)] = match name {
        // Spring numbers its transactional producers from 0.
        "transactional.id" => return format!("{value}0"),
        "isolation.level" | "auto.offset.reset" => return lower.replace('-', "_"),
        "batch.size" | "buffer.memory" | "fetch.min.bytes" => &SIZES,
        _ if name.ends_with(".ms") => &TIMES,
        _ => &[],
    };
    let scaled = |(unit, scale): &(&str, u64)| {
        lower.trim_start_matches("pt").strip_suffix(unit)?.trim().parse::<u64>().ok()?.checked_mul(*scale)
    };
    units.iter().find_map(scaled).map_or(value.to_string(), |number| number.to_string())
}
