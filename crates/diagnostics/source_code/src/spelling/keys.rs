//! Generates map entries that set a config by its Kafka name.

use crate::language::Language::{CSharp, Go, Java, JavaScript, Kotlin, Python, TypeScript};
use crate::syntax::{Form, Syntax};
use crate::table::{Scope, Setting};

fn quoted(syntax: &Syntax, text: &str) -> String {
    let is_single = syntax.quote == '\'' && matches!(syntax.language, Python | JavaScript | TypeScript);
    if is_single { format!("'{text}'") } else { format!("\"{text}\"") }
}

pub(super) fn literal(syntax: &Syntax, value: &str) -> String {
    match (syntax.language, value) {
        (Python, "true") => "True".to_owned(),
        (Python, "false") => "False".to_owned(),
        (JavaScript | TypeScript, "all") => "-1".to_owned(),
        _ if matches!(value, "true" | "false") || value.parse::<i64>().is_ok() => value.to_owned(),
        _ => quoted(syntax, value),
    }
}

pub(super) fn statement(syntax: &Syntax, code: &str) -> String {
    if matches!(syntax.language, Kotlin | Python | Go) { code.to_owned() } else { format!("{code};") }
}

fn java_constant(setting: &Setting) -> String {
    let class = if setting.scope == Scope::Producer { "ProducerConfig" } else { "ConsumerConfig" };
    match setting.name.to_uppercase().replace('.', "_").as_str() {
        name @ "MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION" => format!("{class}.{name}"),
        "TRANSACTION_TIMEOUT_MS" => format!("{class}.TRANSACTION_TIMEOUT_CONFIG"),
        name => format!("{class}.{name}_CONFIG"),
    }
}

pub(super) fn client_config(syntax: &Syntax, setting: &Setting, value: &str) -> String {
    let is_jvm = matches!(syntax.language, Java | Kotlin);
    let key = if is_jvm && syntax.has_constant_keys { java_constant(setting) } else { quoted(syntax, setting.name) };
    // Use a string value in typed languages, because every config map accepts strings.
    let value = if is_jvm || syntax.language == CSharp { quoted(syntax, value) } else { literal(syntax, value) };
    match (&syntax.form, syntax.variable.as_deref(), syntax.language) {
        (Form::Put(method), Some(map), _) => statement(syntax, &format!("{map}.{method}({key}, {value})")),
        (Form::Put(method), None, _) => statement(syntax, &format!("{method}({key}, {value})")),
        (Form::Index, None, CSharp) | (Form::Entry, _, CSharp) => format!("[{key}] = {value},"),
        (Form::Index | Form::Field, map, _) => {
            statement(syntax, &format!("{}[{key}] = {value}", map.unwrap_or("this")))
        }
        (Form::Pair, _, Java) => format!("{key}, {value},"),
        (Form::Pair, _, Kotlin) => format!("{key} to {value},"),
        (_, map, Java | Kotlin) => statement(syntax, &format!("{}.put({key}, {value})", map.unwrap_or("props"))),
        (_, _, CSharp) => format!("{{ {key}, {value} }},"),
        _ => format!("{key}: {value},{}", placement(syntax, setting.name)),
    }
}

/// If the library accepts several config maps, returns a comment that says which map the config belongs in.
fn placement(syntax: &Syntax, name: &str) -> &'static str {
    match (syntax.library.as_str(), name) {
        ("confluent-kafka-javascript", _) => " // outside the kafkaJS block",
        (
            "node-rdkafka" | "confluent-kafka-javascript-rdkafka",
            "acks" | "auto.offset.reset" | "delivery.timeout.ms",
        ) => " // in the second argument",
        _ => "",
    }
}

pub(super) fn topic_config(syntax: &Syntax, name: &str, value: &str) -> String {
    let (key, value) = (quoted(syntax, name), quoted(syntax, value));
    match syntax.library.as_str() {
        "java" if syntax.constructor != "NewTopic" => format!(".config({key}, {value})"),
        "java" if syntax.language == Kotlin => format!(".configs(mapOf({key} to {value}))"),
        "java" => format!(".configs(Map.of({key}, {value}))"),
        "confluent-kafka-python" => format!("config={{{key}: {value}}},"),
        "kafka-python" | "aiokafka" => format!("topic_configs={{{key}: {value}}},"),
        "confluent-kafka-go" => format!("Config: map[string]string{{{key}: {value}}},"),
        "sarama" => format!("ConfigEntries: map[string]*string{{{key}: &value}}, // value := {value}"),
        "kafka-go" => format!("ConfigEntries: []kafka.ConfigEntry{{{{ConfigName: {key}, ConfigValue: {value}}}}},"),
        "franz-go" => format!("map[string]*string{{{key}: kadm.StringPtr({value})}},"),
        "confluent-kafka-dotnet" => format!("Configs = new Dictionary<string, string> {{ [{key}] = {value} }},"),
        "kafkajs" | "confluent-kafka-javascript" => format!("configEntries: [{{ name: {key}, value: {value} }}],"),
        _ => format!("config: {{ {key}: {value} }},"),
    }
}
