//! Generates code that sets a config by the library's own name, as a keyword argument, a field or an option function.

use super::keys::{literal, statement};
use crate::language::Language::{CSharp, Go, Java, Python};
use crate::syntax::{Form, Syntax};
use crate::table::{Library, Setting};

/// Whether the code uses one of .NET's config classes, rather than a dictionary.
pub(super) fn has_properties(syntax: &Syntax) -> bool {
    syntax.language == CSharp && matches!(syntax.form, Form::Keyword | Form::Field)
}

fn go_duration(millis: i64) -> String {
    match millis {
        _ if millis % 60_000 == 0 => format!("{} * time.Minute", millis / 60_000),
        _ if millis % 1000 == 0 => format!("{} * time.Second", millis / 1000),
        _ => format!("{millis} * time.Millisecond"),
    }
}

fn expression(syntax: &Syntax, library: &Library, setting: &Setting, value: &str) -> String {
    let number = value.parse::<i64>().ok().filter(|_| setting.name != "acks");
    let constant = library.constants.iter().find(|(_, own)| *own == value && number.is_none()).map(|it| it.0);
    let flag = ["true", "false"].into_iter().find(|flag| (setting.convert)(flag).as_deref() == Some(value));
    match (library.key, constant, number) {
        ("sarama", Some(name), _) => format!("sarama.{name}"),
        // Convert the constant, because `WriterConfig.RequiredAcks` is a plain `int`.
        ("kafka-go", Some(name), _) if setting.name == "acks" && syntax.constructor != "kafka.Writer" => {
            format!("int(kafka.{name})")
        }
        ("kafka-go", Some(name), _) => format!("kafka.{name}"),
        ("franz-go", Some(name), _) if setting.name == "auto.offset.reset" => format!("kgo.NewOffset().{name}()"),
        ("franz-go", Some(name), _) => format!("kgo.{name}()"),
        (_, Some(name), _) => name.to_owned(),
        (_, _, Some(retries)) if setting.option == "MaxAttempts" => retries.saturating_add(1).to_string(),
        (_, _, Some(millis)) if syntax.language == Go && setting.name.ends_with(".ms") => go_duration(millis),
        _ => literal(syntax, flag.unwrap_or(value)),
    }
}

fn option_function(option: &str, argument: &str) -> String {
    match (option, argument) {
        (_, "true") => format!("kgo.{option}(),"),
        (_, "false") => format!("// Leave out kgo.{option}()."),
        ("MaxProduceRequestsInflightPerBroker", _) => format!("kgo.{option}({argument}), // only without idempotence"),
        _ => format!("kgo.{option}({argument}),"),
    }
}

/// Formats an option as a constructor argument or as a field of a literal.
fn argument(syntax: &Syntax, option: &str, value: &str) -> String {
    match syntax.language {
        Python => format!("{option}={value},"),
        CSharp => format!("{option} = {value},"),
        _ => format!("{option}: {value},"),
    }
}

pub(super) fn client_option(syntax: &Syntax, library: &Library, setting: &Setting, value: &str) -> String {
    let (option, value) = (setting.option, expression(syntax, library, setting, value));
    let variable = syntax.variable.as_deref().unwrap_or("config");
    match (library.key, option.split_once('.'), &syntax.form) {
        ("franz-go", ..) => option_function(option, &value),
        ("kafkajs", Some(("retry", field)), _) => format!("retry: {{ {field}: {value} }},"),
        ("kafkajs", Some((method, field)), _) => format!("{field}: {value}, // in {method}()"),
        ("kafkajs", ..) if option == "requestTimeout" => format!("{option}: {value}, // in new Kafka()"),
        ("sarama", ..) | (_, _, Form::Field) => statement(syntax, &format!("{variable}.{option} = {value}")),
        (_, _, Form::Index) => statement(syntax, &format!("{variable}[{}] = {value}", literal(syntax, option))),
        (_, _, Form::Entry) if syntax.language == Python => format!("{}: {value},", literal(syntax, option)),
        _ => argument(syntax, option, &value),
    }
}

pub(super) fn topic_option(syntax: &Syntax, setting: &Setting, value: &str) -> String {
    match (syntax.library.as_str(), syntax.constructor.as_str(), setting.option) {
        ("java", "NewTopic", "replicas") if syntax.language == Java => {
            format!("(short) {value} // the replication factor")
        }
        ("java", "NewTopic", _) | ("franz-go", ..) => format!("{value}, // the {}", setting.name.replace('.', " ")),
        ("java", _, method) => format!(".{method}({value})"),
        (_, _, option) => argument(syntax, option, value),
    }
}
