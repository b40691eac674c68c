//! Errors for unknown config names, with spelling suggestions.

use super::{
    ConfigLibrary, ConfigRefusal, Definition, broker_definitions, consumer_definitions, definitions, topic_definitions,
};
use suggest::Tolerance;
use suggest::edit_distance::LEVENSHTEIN;

/// The error for a producer config that the library does not have.
pub(super) fn unknown_producer_config(library: ConfigLibrary, name: &str) -> ConfigRefusal {
    let near = did_you_mean(name, definitions(library));
    let hint = match elsewhere(library, name) {
        _ if near.is_some() => near.unwrap_or_default(),
        Some(place) => format!("It is a setting of {place}."),
        None => String::new(),
    };
    match library {
        ConfigLibrary::Librdkafka => {
            let message = format!("No such configuration property: \"{name}\"");
            ConfigRefusal::new(name, "_INVALID_ARG", "", message).hint(hint)
        }
        // The Java client only warns about such a name when it starts.
        ConfigLibrary::Java => {
            let message = format!("The Java producer has no setting named \"{name}\".");
            ConfigRefusal::new(name, "UNKNOWN_CONFIG", "", message).hint(hint)
        }
        ConfigLibrary::Other => {
            let message = format!("There is no setting named \"{name}\" for this client.");
            ConfigRefusal::new(name, "UNKNOWN_CONFIG", "", message).hint(hint)
        }
    }
}

/// A real consumer only warns about an unknown name.
pub(super) fn unknown_consumer_config(name: &str) -> ConfigRefusal {
    let message = format!("The Java consumer has no setting named \"{name}\".");
    let hint = did_you_mean(name, consumer_definitions()).unwrap_or_default();
    ConfigRefusal::new(name, "UNKNOWN_CONFIG", "", message).hint(hint)
}

/// `LogConfig.validateNames`.
pub(super) fn unknown_topic_config(name: &str) -> ConfigRefusal {
    let message = format!("Unknown topic config name: {name}");
    let hint = did_you_mean(name, topic_definitions()).unwrap_or_default();
    ConfigRefusal::new(name, "INVALID_CONFIG", "InvalidConfigurationException", message).hint(hint)
}

/// A real broker ignores an unknown name, but the simulator rejects it.
pub(super) fn unknown_broker_config(name: &str) -> ConfigRefusal {
    let message = format!("There is no broker setting named \"{name}\".");
    let hint = did_you_mean(name, broker_definitions()).unwrap_or_default();
    ConfigRefusal::new(name, "UNKNOWN_CONFIG", "", message).hint(hint)
}

fn elsewhere(library: ConfigLibrary, name: &str) -> Option<&'static str> {
    let has = |table: &[Definition]| table.iter().any(|definition| definition.name == name);
    if library != ConfigLibrary::Java && has(definitions(ConfigLibrary::Java)) {
        return Some("the Java client");
    }
    if library != ConfigLibrary::Librdkafka && has(definitions(ConfigLibrary::Librdkafka)) {
        return Some("librdkafka");
    }
    if has(topic_definitions()) {
        return Some("topics");
    }
    has(broker_definitions()).then_some("brokers")
}

/// The name that was probably meant, unless this is a real config of another kind of client.
pub(super) fn likely_typo(name: &str, table: &[Definition]) -> Option<String> {
    let is_of_java = super::definition(ConfigLibrary::Java, name).or(super::consumer_definition(name)).is_some();
    if is_of_java { None } else { did_you_mean(name, table) }
}

/// The closest known name, if it is close enough to suggest a typo.
fn did_you_mean(name: &str, table: &[Definition]) -> Option<String> {
    if name.len() > 100 {
        return None;
    }
    let normalize = |text: &str| text.to_ascii_lowercase().replace(['_', '-', ' '], ".");
    let edits_max = (name.len() / 4).clamp(1, 3);
    let names = table.iter().map(|known| known.name);
    let candidates: Vec<&str> = names.filter(|known| known.len().abs_diff(name.len()) <= edits_max).collect();
    let closest = Tolerance { costs: LEVENSHTEIN, edits_max, normalize }.closest(name, &candidates);
    closest.into_iter().min().map(|known| format!("Did you mean {known}?"))
}
