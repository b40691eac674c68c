//! Encodes a setup's values in a share link. The format is described in `docs/contributing/stored-formats.md`.

use course::link::{pack, unpack};
use engine::scenario::{ConsumerSpec, ProducerSpec, TopicSpec};
use engine::{InputError, Scenario};
use import::origins::{Entry, Gap, Origin, Origins, Owner, Side};
use serde::{Deserialize, Serialize};

use crate::edit::{self, Configs, Edit, Sourced};
use crate::names::*;
use crate::rows;
use crate::table::{self, Value};

const VERSION: u8 = 1;
const VALUES_MAX: usize = 5_000;

#[derive(Serialize, Deserialize)]
struct Content {
    /// The setup's values. Kafka's and the libraries' defaults are omitted, because they can be derived.
    values: Vec<Value>,
    /// The parts of the setup (producer, cluster or consumer) in which something could not be read.
    gaps: Vec<Side>,
}

pub fn producer(name: &str) -> ProducerSpec {
    ProducerSpec { name: name.to_owned(), ..ProducerSpec::default() }
}

/// Creates a consumer that subscribes to all topics and has its own group.
pub fn consumer(name: &str, scenario: &Scenario) -> ConsumerSpec {
    ConsumerSpec {
        name: name.to_owned(),
        subscribe: scenario.topics.iter().map(|topic| topic.name.clone()).collect(),
        configs: Configs::from([(GROUP_ID.to_owned(), name.to_owned())]),
        ..ConsumerSpec::default()
    }
}

pub fn encode(setup: &Sourced, has_stale_answers: bool) -> Result<String, InputError> {
    let Scenario { consumers, share_consumers, .. } = &setup.scenario;
    if !share_consumers.is_empty() || consumers.iter().any(|spec| spec.copy_to.is_some()) {
        let message = "A setup link cannot contain share consumers, or consumers that copy records.";
        return Err(InputError::new("setup.link", message).hint("Share the scenario from the playground."));
    }
    let mut values = table::values(setup)?;
    values.retain(|value| is_needed(value, setup));
    if values.len() > VALUES_MAX {
        return Err(InputError::new("setup.link", format!("A setup link is limited to {VALUES_MAX} values.")));
    }
    for Value { origin, .. } in &mut values {
        match origin {
            Origin::Read(_) | Origin::Set => *origin = Origin::Read(None),
            Origin::Unknown { .. } => {
                *origin = Origin::Unknown { cause: "the sender had no value".to_owned(), place: None }
            }
            Origin::Default(_) | Origin::Assumed => {}
        }
    }
    let has_gap = |side: &Side| has_stale_answers || setup.origins.gaps.iter().any(|gap| gap.sides.contains(side));
    let gaps = [Side::Producer, Side::Cluster, Side::Consumer].into_iter().filter(has_gap).collect();
    Ok(pack(VERSION, &serde_json::to_vec(&Content { values, gaps }).expect("a table is made of text")))
}

fn is_needed(Value { owner, name, origin, .. }: &Value, setup: &Sourced) -> bool {
    let configs = edit::configs(&setup.scenario, owner);
    match (owner, name.as_str(), origin) {
        // Skip a placeholder producer that the search added. Opening the link would turn it into a real producer.
        (Owner::Producer(_), ..) if configs.is_none() => false,
        (_, COMMIT_STYLE, _) | (_, LIBRARY_VERSION, Origin::Assumed) => false,
        (Owner::Producer(_), TOPIC, Origin::Assumed) => false,
        (Owner::Topic(_), _, Origin::Default(whose)) => whose != "Kafka" || name == REPLICATION_FACTOR,
        (.., Origin::Default(_)) => setup.origins.entry(owner, name).is_some(),
        _ => true,
    }
}

pub fn decode(link: &str) -> Result<Sourced, InputError> {
    let is_row = |it: &Value| rows::find(&it.owner, &it.name).is_some() || table::is_of_pipeline(&it.name);
    let is_valid = |content: &Content| content.values.len() <= VALUES_MAX && content.values.iter().all(is_row);
    let (_, json) = unpack(link, VERSION)?;
    let content = serde_json::from_slice(&json).ok().filter(is_valid);
    let Content { values, gaps } =
        content.ok_or_else(|| InputError::new("link.broken", "This is not a setup link."))?;
    let scenario = Scenario { name: "setup".to_owned(), ..Scenario::empty(3) };
    let mut setup = Sourced { scenario, origins: Origins::default() };
    for Value { owner, name, value, origin } in values {
        add_owner(&mut setup.scenario, &owner);
        // Do not apply a host or a version again, because the link already contains the values that they set.
        let is_only_noted = [HOST, LIBRARY_VERSION, PRODUCTION].contains(&name.as_str());
        if let Some(value) = value.as_ref().filter(|_| !is_only_noted) {
            setup.apply(&Edit::new(&owner, &name, value))?;
        }
        let value = value.filter(|_| edit::NOTED.contains(&name.as_str()));
        setup.origins.entries.push(Entry { owner, name, origin, value });
    }
    if !gaps.is_empty() {
        let reason = "This link was created from an incomplete setup: a file was not read, an answer was stale, or a client \
             could not start.";
        let id = "incomplete-link".to_owned();
        setup.origins.gaps.push(Gap { id, sides: gaps, reason: reason.to_owned(), cannot_start: None, file: None });
    }
    Ok(setup)
}

fn add_owner(scenario: &mut Scenario, owner: &Owner) {
    match owner {
        _ if edit::configs(scenario, owner).is_some() => {}
        Owner::Producer(name) => scenario.producers.push(producer(name)),
        Owner::Topic(name) => scenario.topics.push(TopicSpec { name: name.clone(), ..TopicSpec::default() }),
        Owner::Consumer(name) => scenario.consumers.push(consumer(name, scenario)),
        Owner::Cluster => {}
    }
}
