//! Titles compared runs by the variation that sets their scenarios apart.

use engine::Scenario;
use engine::scenario::{BrokerSpec, Brokers};
use engine::spelling::Spelled;
use messages::{Message, msg, tr, trn};

use crate::variation::clients::{consumers, producers};
use crate::variation::{Switch, current};

/// The labels that have translations. Any other name is an author's own, or is shown as Kafka spells it.
const LABELS: &[Message] = &[
    msg!("Action" as "setting"),
    msg!("Assignor" as "setting"),
    msg!("Batch time" as "setting"),
    msg!("Broker" as "setting"),
    msg!("Brokers" as "setting"),
    msg!("Choice" as "setting"),
    msg!("Client" as "setting"),
    msg!("Commit" as "setting"),
    msg!("Consumers" as "setting"),
    msg!("Delay" as "setting"),
    msg!("Encoding" as "setting"),
    msg!("Every" as "setting"),
    msg!("Fetch from" as "setting"),
    msg!("Group" as "setting"),
    msg!("Key" as "setting"),
    msg!("Key encoding" as "setting"),
    msg!("Keys" as "setting"),
    msg!("Library" as "setting"),
    msg!("Members" as "setting"),
    msg!("Membership" as "setting"),
    msg!("Offset" as "setting"),
    msg!("Partition" as "setting"),
    msg!("Partitions" as "setting"),
    msg!("Processing" as "setting"),
    msg!("Protocol" as "setting"),
    msg!("Rate" as "setting"),
    msg!("Records" as "setting"),
    msg!("Records per transaction" as "setting"),
    msg!("Replicas" as "setting"),
    msg!("Replication factor" as "setting"),
    msg!("Size" as "setting"),
    msg!("Skew" as "setting"),
    msg!("Time" as "setting"),
    msg!("Topic" as "setting"),
    msg!("Transactions" as "setting"),
    msg!("Value" as "setting"),
    msg!("Value size" as "setting"),
    msg!("Version" as "setting"),
];

/// A title for each scenario, from the first variation in which they all differ. `None` if there is none.
pub fn titles(scenarios: &[&Scenario]) -> Option<Vec<String>> {
    if let Some(titles) = rack_titles(scenarios) {
        return Some(titles);
    }
    scenarios.iter().flat_map(|scenario| names(scenario)).find_map(|name| {
        let values: Vec<Option<String>> = scenarios.iter().map(|scenario| current(scenario, &name)).collect();
        let differ = values.len() > 1 && (1..values.len()).all(|index| !values[..index].contains(&values[index]));
        // A client that only one scenario has does not have another library in the others.
        let is_missing_client = name.starts_with("client.") && values.contains(&None);
        (differ && !is_missing_client).then(|| {
            values.iter().map(|value| title(&name, value.as_deref().unwrap_or(tr!("default" as "value")))).collect()
        })
    })
}

/// The titles of two scenarios in which exactly one broker has another rack.
fn rack_titles(scenarios: &[&Scenario]) -> Option<Vec<String>> {
    let [one, other] = scenarios else { return None };
    let rack = |scenario, id| listed_brokers(scenario).iter().find(|broker| broker.id == id)?.rack.as_deref();
    let ids = listed_brokers(one).iter().chain(listed_brokers(other)).map(|broker| broker.id);
    let mut moved = ids.filter(|id| rack(one, *id) != rack(other, *id));
    let id = moved.next().filter(|first| moved.all(|id| id == *first))?;
    let title = |scenario| match rack(scenario, id) {
        Some(rack) => tr!("Broker {broker} in rack {rack}", broker = id),
        None => tr!("Broker {broker} without a rack", broker = id),
    };
    Some(vec![title(one), title(other)])
}

fn listed_brokers(scenario: &Scenario) -> &[BrokerSpec] {
    if let Brokers::List(brokers) = &scenario.cluster.brokers { brokers } else { &[] }
}

/// A value as a list shows it, such as "Round-robin" or the name of a client library.
pub fn value_label<'a>(name: &str, value: &'a str) -> &'a str {
    let library = partitioner::client(value).filter(|_| name.starts_with("client")).map(|client| client.name);
    library.or_else(|| Switch::find(name)?.title(value)).unwrap_or(value)
}

/// The variations of a scenario, each before those that it implies.
fn names(scenario: &Scenario) -> Vec<String> {
    let plain = |names: &'static str| names.split(' ').map(str::to_owned);
    let mut names: Vec<String> = consumers(scenario).map(|spec| format!("client.{}", spec.name)).collect();
    names.extend(plain("version protocol membership"));
    names.extend(scenario.choices.keys().map(|choice| format!("choice.{choice}")));
    names.extend(producers(scenario).map(|spec| format!("client.{}", spec.name)));
    names.extend(scenario.topics.iter().map(|topic| format!("partitions.{}", topic.name)));
    names.extend(plain("assignor transactions commit fetch_from members replication_factor producer.acks"));
    let owners = (producers(scenario).map(|spec| ("producer", spec.spelled_configs())))
        .chain(consumers(scenario).take(1).map(|spec| ("consumer", spec.spelled_configs())))
        .chain([("cluster", scenario.spelled_configs())])
        .chain(scenario.topics.first().map(|topic| ("topic", topic.configs.clone())));
    for (owner, configs) in owners {
        names.extend(configs.keys().map(|config| format!("{owner}.{config}")));
    }
    names.extend(plain("key key_encoding partition rate every skew value_size records_per_transaction"));
    names.extend(plain("delay batch_time processing reload seed"));
    names
}

/// Returns the label of a setting or of a figure's option, such as "Replication factor" for `replication_factor`.
pub fn label(name: &str) -> String {
    let mut letters = name.chars();
    let english: String = letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect();
    let english = english.replace('_', " ");
    LABELS.iter().find(|label| label.english() == english).map_or(english, Message::to_string)
}

/// The title of a run in which a variation has this value.
pub fn title(name: &str, value: &str) -> String {
    let labeled = |name: &str| tr!("{label}: {value}", label = label(name));
    match (name.split_once('.').unwrap_or((name, "")), value.parse::<u64>()) {
        (("partitions", _), Ok(partitions)) => trn!(partitions, "{partitions} partition", "{partitions} partitions"),
        (("members", _), Ok(consumers)) => trn!(consumers, "{consumers} consumer", "{consumers} consumers"),
        (("seed", _), _) => tr!("Seed {seed}", seed = value),
        (("client", _), _) => value_label(name, value).to_owned(),
        (("choice", choice), _) => labeled(choice),
        ((_, ""), _) => {
            Switch::find(name).and_then(|switch| switch.title(value)).map_or_else(|| labeled(name), str::to_owned)
        }
        ((_, config), _) => format!("{config}={value}"),
    }
}
