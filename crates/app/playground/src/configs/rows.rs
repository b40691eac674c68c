//! One owner's configs as rows, generated from the engine's definitions.

use std::collections::BTreeMap;

use config_keys::names::AUTO_COMMIT;
use engine::client::configs::{self, Definition, Kind, Valid, Warning};
use engine::client::libraries::Library;
use engine::spelling::{self, PRODUCER_PREFIX};
use engine::{InputError, Observer, Timeline};

use super::values::{Inherited, current, initially_inherited};
use super::{Configs, Owner, When};
use crate::commands::{has_words, settled};

const JAVA_ASSIGNORS: [&str; 4] = [
    "org.apache.kafka.clients.consumer.RangeAssignor",
    "org.apache.kafka.clients.consumer.RoundRobinAssignor",
    "org.apache.kafka.clients.consumer.StickyAssignor",
    "org.apache.kafka.clients.consumer.CooperativeStickyAssignor",
];

/// One config.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    /// In the owner's library.
    pub name: String,
    /// The value that the owner has set itself.
    pub own: Option<String>,
    /// The value without one of its own: an inherited one, or else the default.
    pub fallback: String,
    /// Where the effective value comes from, and the default.
    pub origin: String,
    /// Whether neither the owner nor anything that it inherits from sets a value.
    pub is_default: bool,
    /// What the config is for; may be empty.
    pub summary: &'static str,
    /// All values, if there are only a few.
    pub choices: Vec<String>,
    /// Common values, where others are valid too.
    pub suggestions: &'static [&'static str],
    /// Whether the simulation validates the config and otherwise ignores it.
    pub is_inert: bool,
    /// Whether it can only be set from the start.
    pub is_read_only: bool,
    /// What the client or the broker says about it, such as the name that was probably meant.
    pub warning: Option<String>,
}

impl Row {
    /// Whether every word of a search occurs in its name or its summary.
    pub fn matches(&self, search: &str) -> bool {
        has_words(&[&self.name, self.summary], search)
    }
}

/// The configs of one owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sheet {
    owner: Owner,
    library: &'static Library,
    /// Those that are set come first, then those that are inherited, each in name order.
    pub rows: Vec<Row>,
}

impl Sheet {
    /// The configs at the playhead, or in the initial state.
    pub fn new<O: Observer>(timeline: &Timeline<O>, owner: &Owner, when: When) -> Result<Sheet, InputError> {
        let scenario = timeline.scenario();
        let (own, library, inherited) = match when {
            When::Now => current(&settled(timeline), owner)?,
            When::FromStart => {
                let (own, library) = owner.initial(scenario)?;
                (own, library, initially_inherited(scenario, owner)?)
            }
        };
        let mut sheet = Sheet { owner: owner.clone(), library, rows: Vec::new() };
        let mut listed = sheet.filled(when, &own, &inherited);
        if matches!(owner, Owner::Consumer(_)) && own.contains_key(spelling::OUTPUT_TOPIC) {
            let strip = |(name, value): (&String, &String)| {
                Some((name.strip_prefix(PRODUCER_PREFIX)?.to_string(), value.clone()))
            };
            let rows =
                sheet.of_producer().filled(when, &BTreeMap::from_iter(own.iter().filter_map(strip)), &Vec::new());
            listed.extend(rows.into_iter().map(|row| Row { name: format!("{PRODUCER_PREFIX}{}", row.name), ..row }));
        }
        let unlisted = own.keys().filter(|name| listed.iter().all(|row| row.name != **name));
        let unlisted: Vec<Row> =
            unlisted.map(|name| Row { own: own.get(name).cloned(), ..sheet.unlisted(name) }).collect();
        let rank = |row: &Row| (row.own.is_none(), row.is_default, row.name.clone());
        let rows = BTreeMap::from_iter(unlisted.into_iter().chain(listed).map(|row| (rank(&row), row)));
        sheet.rows = rows.into_values().collect();
        Ok(sheet)
    }

    /// The row of a name without a definition, with the engine's warning about it.
    pub fn unlisted(&self, name: &str) -> Row {
        let given = Configs::from([(name.to_string(), String::new())]);
        let first = |warnings: Vec<Warning>| warnings.into_iter().next().map(|warning| warning.text);
        // librdkafka has more names than are listed, and refuses an empty value for most of them.
        let is_refused = self.library.is_librdkafka() && !configs::is_librdkafka_config(name);
        let of_name = |refusal: configs::ConfigRefusal| is_refused.then(|| refusal.to_string());
        let warning = match &self.owner {
            Owner::Brokers | Owner::Broker(_) => configs::validate_broker(name, "").err().map(|it| it.to_string()),
            Owner::Topic(_) => configs::validate_topic(name, "").err().map(|refusal| refusal.to_string()),
            Owner::Group(_) => None,
            _ if name.starts_with(spelling::DISABLED_PREFIX) => Some(
                "One of the switches has disabled this config. To restore the config, set that switch to its \
                     previous value."
                    .to_owned(),
            ),
            Owner::Producer(_) => self.library.check_producer(&given).map_or_else(of_name, first),
            Owner::Consumer(_) if name.starts_with(PRODUCER_PREFIX) => {
                self.of_producer().unlisted(&name[PRODUCER_PREFIX.len()..]).warning
            }
            Owner::Consumer(_) | Owner::ShareConsumer(_) => {
                let unknown = first(configs::unknown_consumer_configs(self.library.consumer_names(), &given));
                unknown.or_else(|| configs::validate(self.library.consumer_names(), name, "").err().and_then(of_name))
            }
        };
        Row { name: name.to_string(), warning, ..Row::default() }
    }

    /// An empty sheet for the producer of this consumer's application.
    fn of_producer(&self) -> Sheet {
        Sheet { owner: Owner::Producer(String::new()), library: self.library, rows: Vec::new() }
    }

    /// A row for each definition, with its values.
    fn filled(&self, when: When, own: &Configs, inherited: &Inherited) -> Vec<Row> {
        let definitions = definitions(&self.owner, self.library, when);
        let adjusted = match self.owner {
            Owner::Producer(_) => self.library.check_producer(own).unwrap_or_default(),
            Owner::Consumer(_) if own.contains_key(spelling::OUTPUT_TOPIC) && !own.contains_key(AUTO_COMMIT) => {
                let text = "The application commits its offsets itself.".to_string();
                vec![Warning { name: AUTO_COMMIT.to_string(), value: "false".to_string(), text }]
            }
            _ => Vec::new(),
        };
        let row = |definition: &&'static Definition| {
            let mut row = self.listed(definition, when);
            row.fallback = self.default_of(definition, own);
            fill(&mut row, definition, own, inherited, &definitions, &adjusted);
            row
        };
        definitions.iter().map(row).collect()
    }

    /// A client's defaults come from its library, and idempotence or transactions change some of them.
    fn default_of(&self, definition: &Definition, own: &Configs) -> String {
        let of_library = match self.owner {
            Owner::Producer(_) => {
                let mut others = own.clone();
                others.retain(|name, _| name == "transactional.id" && name != definition.name);
                let is_idempotent = self.library.delivery(own).is_idempotent;
                if definition.name != "enable.idempotence" {
                    others.insert("enable.idempotence".to_owned(), is_idempotent.to_string());
                }
                self.library.producer_value(&others, definition.name)
            }
            Owner::Consumer(_) => self.library.consumer_default(definition.name),
            _ => None,
        };
        of_library.unwrap_or_else(|| definition.default.to_owned())
    }

    /// What the definition alone says.
    fn listed(&self, definition: &'static Definition, when: When) -> Row {
        let name = definition.name;
        let is_librdkafka = self.library.is_librdkafka();
        // The definitions of librdkafka's consumer have no descriptions; most have a namesake in Java.
        let described = match self.owner {
            Owner::Consumer(_) if definition.summary.is_empty() => configs::consumer_definition(name),
            _ => Some(definition),
        };
        let is_of_share_consumer = matches!(self.owner, Owner::ShareConsumer(_)) && name.starts_with("share.");
        let is_of_brokers = matches!(self.owner, Owner::Brokers | Owner::Broker(_));
        let choices = match (definition.kind, definition.valid) {
            (Kind::Boolean, _) => vec!["true".to_string(), "false".to_string()],
            (Kind::List, Valid::OneOf([one, other])) => {
                vec![one.to_string(), other.to_string(), format!("{one},{other}")]
            }
            (Kind::List, _) => Vec::new(),
            (_, Valid::OneOf(words)) => words.iter().map(ToString::to_string).collect(),
            (_, Valid::OneOfIgnoringCase(words)) => words.iter().map(|word| word.to_lowercase()).collect(),
            _ => Vec::new(),
        };
        let suggestions: &[&str] = match (name, definition.valid) {
            (_, Valid::OffsetReset) => &["earliest", "latest", "by_duration:PT1H"],
            (_, Valid::PartitionerClass) => &["org.apache.kafka.clients.producer.RoundRobinPartitioner"],
            ("partition.assignment.strategy", _) if is_librdkafka => &["range", "roundrobin", "cooperative-sticky"],
            ("partition.assignment.strategy", _) => &JAVA_ASSIGNORS,
            ("group.remote.assignor", _) => &["uniform", "range"],
            _ => &[],
        };
        Row {
            name: name.to_string(),
            summary: described.map_or("", |described| described.summary),
            choices,
            suggestions,
            is_inert: described.is_some_and(|described| !described.is_modelled) && !is_of_share_consumer,
            is_read_only: is_of_brokers && when == When::Now && !configs::is_dynamic(name),
            ..Row::default()
        }
    }
}

/// Adds the values to a row whose `fallback` is its default.
fn fill(
    row: &mut Row,
    definition: &Definition,
    own: &Configs,
    inherited: &Inherited,
    all: &[&Definition],
    adjusted: &[Warning],
) {
    let canonical = |definition: &Definition| definition.alias_of.unwrap_or(definition.name);
    let aliases = all.iter().filter(|other| other.name != definition.name && canonical(other) == canonical(definition));
    let mut by_alias = aliases.filter_map(|other| Some((format!("Set as {}", other.name), own.get(other.name)?)));
    let adjustment = adjusted.iter().find(|warning| warning.name == row.name);
    let fallback = by_alias
        .next()
        .or_else(|| adjustment.map(|warning| ("Chosen by the client".to_string(), &warning.value)))
        .or_else(|| inherited.iter().find_map(|(source, set)| Some((source.to_string(), set.get(&row.name)?))));
    let default = if row.fallback.is_empty() { "none" } else { row.fallback.as_str() };
    row.own = own.get(&row.name).cloned();
    row.is_default = row.own.is_none() && fallback.is_none();
    row.origin = match &fallback {
        _ if row.own.is_some() => format!("Set here. Default: {default}"),
        Some((source, value)) => format!("{source}: {value}. Default: {default}"),
        None => format!("Default: {default}"),
    };
    if let Some((_, value)) = fallback {
        row.fallback.clone_from(value);
    }
    row.warning = adjustment.map(|warning| warning.text.clone());
}

pub(super) fn definitions(owner: &Owner, library: &'static Library, when: When) -> Vec<&'static Definition> {
    match owner {
        Owner::Brokers | Owner::Broker(_) => {
            let dynamic = configs::dynamic_only_definitions().iter().filter(|_| when == When::Now);
            configs::broker_definitions().iter().chain(spelling::BROKER_SPELLINGS).chain(dynamic).collect()
        }
        Owner::Topic(_) => configs::topic_definitions().iter().collect(),
        Owner::Group(_) => configs::group_definitions().iter().collect(),
        Owner::Producer(_) if library.dialect == configs::Dialect::Java => {
            configs::definitions(library.dialect.configs()).iter().chain(spelling::PRODUCER_SPELLINGS).collect()
        }
        Owner::Producer(_) => configs::definitions(library.dialect.configs())
            .iter()
            .filter(|it| library.why_lacking(it.name).is_none())
            .collect(),
        Owner::Consumer(_) if library.is_librdkafka() => configs::librdkafka_consumer_definitions()
            .chain(spelling::CONSUMER_SPELLINGS)
            .chain(spelling::PIPELINE_SPELLINGS)
            .collect(),
        Owner::Consumer(_) => configs::consumer_definitions()
            .iter()
            .chain(spelling::CONSUMER_SPELLINGS)
            .chain(spelling::PIPELINE_SPELLINGS)
            .collect(),
        Owner::ShareConsumer(_) => configs::consumer_definitions().iter().collect(),
    }
}
