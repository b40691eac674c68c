//! Generates the commands for editing a card's field and for pressing its Remove button.

use engine::snapshot::{BrokerState, ClientProcess, ConsumerSnapshot, ProducerSnapshot};
use engine::{Command, InputError, Snapshot, pipeline};
use moves::actions::{self, State, removal};
use player::Player;

use super::{gone, members, placement, producers, starts, workload};
use crate::configs::{self, Edit, Owner, When};
use crate::fields::{self, Property, invalid};
use crate::{Change, Entity, commands};

fn producer<'a>(snapshot: &'a Snapshot, name: &str) -> Result<&'a ProducerSnapshot, InputError> {
    snapshot.producers.iter().rfind(|producer| *producer.name == *name).ok_or_else(gone)
}

fn consumer<'a>(snapshot: &'a Snapshot, name: &str) -> Result<&'a ConsumerSnapshot, InputError> {
    snapshot.consumers.iter().rfind(|consumer| *consumer.name == *name).ok_or_else(gone)
}

/// Returns the change that sets a field on an entity's card.
///
/// # Errors
///
/// Fails if the text is invalid or Kafka would reject the change.
pub fn configure(player: &Player, entity: &Entity, property: Property, text: &str) -> Result<Change, InputError> {
    let (run, text) = (player.timeline(0), text.trim());
    let has_unit = !text.is_empty() && text.parse::<i64>().is_err();
    let (name, value, when) = match property {
        Property::TimeConfig(name) if has_unit => (name, fields::duration(text)?.millis().to_string(), When::Now),
        Property::SizeConfig(name) if has_unit => (name, fields::size(text)?.to_string(), When::Now),
        Property::Config(name) | Property::TimeConfig(name) | Property::SizeConfig(name) => {
            (name, text.to_owned(), When::Now)
        }
        Property::StaticConfig(name) => (name, text.to_owned(), When::FromStart),
        _ => return commands_for(player, entity, property, text).map(Change::Commands),
    };
    let owner = Owner::all(&run.snapshot(0)).into_iter().find(|owner| owner.is(entity)).ok_or_else(gone)?;
    configs::change(run, &owner, when, &[Edit { name: name.to_owned(), value }])
}

/// Returns the commands that apply a field's new value. This handles only fields that are not Kafka configs.
fn commands_for(player: &Player, entity: &Entity, property: Property, text: &str) -> Result<Vec<Command>, InputError> {
    let (run, snapshot) = (player.timeline(0), &player.snapshot(0, 0));
    let state = State { snapshot, last: snapshot, starts: &starts(player) };
    let checked = |command: Command| commands::check(run, &command).map(|()| placement::by_partition(command));
    match entity {
        Entity::Producer(name) => {
            let spec = state.starts.producer(name, snapshot.moment).ok_or_else(gone)?;
            // A running workload keeps the topic that the card shows, even while that topic is still being created.
            let own_topic = spec.workload.as_ref().map(|workload| workload.topic.clone());
            let usual_topic = producers::usual_topic(state, producer(snapshot, name)?);
            let topic = own_topic.or(usual_topic).ok_or_else(|| invalid("Add a topic first."))?;
            let change = workload::change(state, &spec, &topic, property, text)?;
            let drain = workload::keep_drain(player, state, &spec, &change);
            Ok([change].into_iter().chain(drain).collect())
        }
        Entity::Consumer(name) => members::change_consumer(state, consumer(snapshot, name)?, property, text),
        Entity::Group(name) => members::change_group(state, name, property, text),
        Entity::Topic(name) => {
            let topic = snapshot.topics.iter().find(|topic| *topic.name == **name).ok_or_else(gone)?;
            checked(placement::change_topic(snapshot, topic, property, text)?)
        }
        Entity::Partition(topic, number) => checked(placement::move_partition(snapshot, topic, *number, text)?),
        Entity::Broker(_) | Entity::Link(..) => Err(gone()),
    }
}

/// Returns the commands that close a client or a group's members, delete a topic, or shut down an empty broker.
///
/// # Errors
///
/// Fails if the entity is already removed or something still depends on it.
pub fn remove(player: &Player, entity: &Entity) -> Result<Vec<Command>, InputError> {
    let snapshot = &player.snapshot(0, 0);
    let state = State { snapshot, last: snapshot, starts: &starts(player) };
    let commands = match entity {
        Entity::Producer(name) => {
            let own = producer(snapshot, name)?;
            match pipeline::consumer_of(own) {
                Some(name) => removal::consumer(state, consumer(snapshot, name)?),
                None => removal::producer(state, own),
            }
        }
        Entity::Consumer(name) => removal::consumer(state, consumer(snapshot, name)?),
        Entity::Group(name) => members::of(state, name).flat_map(|member| removal::consumer(state, member)).collect(),
        Entity::Topic(name) => refuse_shared(snapshot, name).map(|()| removal::topic(state, name))?,
        Entity::Broker(id) => Vec::from_iter(retire(snapshot, *id)?),
        Entity::Partition(..) | Entity::Link(..) => Vec::new(),
    };
    if commands.is_empty() { Err(invalid("The selected item has already shut down.")) } else { Ok(commands) }
}

/// Fails if a share consumer reads the topic. Such a consumer keeps fetching while it unsubscribes, which would create
/// the deleted topic again.
fn refuse_shared(snapshot: &Snapshot, topic: &str) -> Result<(), InputError> {
    let mut members =
        snapshot.share_consumers.iter().filter(|it| !it.is_closed && it.process != ClientProcess::Crashed);
    let Some(member) = members.find(|member| member.topics.iter().any(|own| **own == *topic)) else { return Ok(()) };
    Err(invalid(format!(
        "Share group {} still reads this topic. Remove the group, or change its topics.",
        member.group
    )))
}

fn retire(snapshot: &Snapshot, broker: u32) -> Result<Option<Command>, InputError> {
    let topics = units::list_at_most(actions::hosted_topics(snapshot, broker), 3);
    if !topics.is_empty() {
        let error = invalid(format!("Broker {broker} still has replicas of {topics}."));
        return Err(error.hint("Move the replicas first: select the topic and edit \"On brokers\"."));
    }
    Ok(match snapshot.brokers.iter().find(|own| own.id == broker).ok_or_else(gone)?.state {
        BrokerState::Running => Some(Command::StopBroker { broker }),
        BrokerState::Paused | BrokerState::ShuttingDown => Some(Command::KillBroker { broker }),
        BrokerState::Stopped => None,
    })
}
