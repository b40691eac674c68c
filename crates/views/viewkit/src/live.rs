//! Live settings, which change a running topic, client or group from now on.
//!
//! A plain setting, such as `protocol`, starts another run. A live setting adds its target, as in
//! `protocol@group:billing`. The page turns it into commands, so the past of the run stays as it is.

use engine::Scenario;
use engine::scenario::TopicSpec;
use engine::snapshot::{ClientProcess, ConsumerSnapshot, ProducerSnapshot, ProducerState};
use moves::actions::{self, State};
use moves::variation;
use picture::{Action, Control, ItemId};

use crate::changes::{Changes, TARGET_SEPARATOR};
pub use crate::input::plain_setting as plain;
use crate::{Find, Input};

/// The producers and the consumers that are read to find the value of a setting. The first suitable one decides it.
const CLIENTS_READ_MAX: usize = 8;

/// Returns the name of a live setting.
pub fn name(setting: &str, target: &ItemId) -> String {
    Changes::FromNow.setting(setting, target)
}

/// Splits a live setting into its plain name and its target. Returns `None` for a plain setting.
pub fn split(setting: &str) -> Option<(&str, ItemId)> {
    let (plain, target) = setting.split_once(TARGET_SEPARATOR)?;
    Some((plain, target.parse().ok()?))
}

/// Returns the setting that a control changes: the live one in the playground, and the plain one elsewhere.
pub fn setting(input: &Input<'_>, plain: &str, target: &ItemId) -> String {
    input.subject.changes.setting(plain, target)
}

/// The same, if that setting is a live one.
pub fn offered(input: &Input<'_>, plain: &str, target: &ItemId) -> Option<String> {
    Some(setting(input, plain, target)).filter(|setting| setting != plain)
}

/// Whether a control changes a live setting.
pub fn is_changed_by(control: &Control) -> bool {
    control
        .actions()
        .iter()
        .any(|action| matches!(action, Action::Set(setting, _) if setting.contains(TARGET_SEPARATOR)))
}

/// Returns the value that a live setting has now, or that a plain setting had at the start of the run.
pub fn current(input: &Input<'_>, setting: &str) -> Option<String> {
    let run = input.run();
    match split(setting) {
        Some((plain, target)) => {
            variation::current(&setup(run.state(), run.scenario, &target, CLIENTS_READ_MAX), plain)
        }
        None => variation::current(run.scenario, setting),
    }
}

/// Returns the action of a partition stepper's minus button in the playground, which explains that Kafka cannot remove
/// partitions and offers another run instead.
pub fn remove_partition(input: &Input<'_>, topic: &str, count: u32) -> Option<Action> {
    let setting = offered(input, "partitions", &ItemId::topic(topic))?;
    (count > 1).then(|| Action::Set(setting, (count - 1).to_string()))
}

/// Describes a target as it is now, in the form of a scenario, so that settings can read and change it.
///
/// A topic includes the producers that write to it. Only running clients count, and at most `clients_max` of each kind.
pub fn setup(state: State<'_>, scenario: &Scenario, target: &ItemId, clients_max: usize) -> Scenario {
    let now = state.snapshot.moment;
    let mut setup = Scenario::empty(1);
    setup.cluster = scenario.cluster.clone();
    setup.cluster.batch_time = state.starts.batch_time(now).or(scenario.cluster.batch_time);

    // A topic has the partition count and the configs that commands have given it.
    if let ItemId::Topic(name) = target
        && let Some(topic) = state.snapshot.topic(name)
    {
        let partitions = Some(topic.partitions.len() as u32);
        let mut spec = TopicSpec { name: name.clone(), partitions, ..TopicSpec::default() };
        for (config, value) in &topic.configs {
            spec.configs.insert(config.to_string(), value.to_string());
        }
        setup.topics.push(spec);
    }

    // A client is described as it was last started. The snapshot may also hold earlier instances with its name.
    let producers = &state.snapshot.producers;
    let is_replaced = |place: usize| producers[place + 1..].iter().any(|later| later.name == producers[place].name);
    for (place, producer) in producers.iter().enumerate() {
        if setup.producers.len() < clients_max && has_producer(target, producer) && !is_replaced(place) {
            setup.producers.extend(state.starts.producer(&producer.name, now));
        }
    }
    for consumer in &state.snapshot.consumers {
        if setup.consumers.len() < clients_max && has_consumer(target, consumer) {
            setup.consumers.extend(state.starts.consumer(&consumer.name, now));
        }
    }
    setup
}

fn has_producer(target: &ItemId, producer: &ProducerSnapshot) -> bool {
    let is_running = producer.process == ClientProcess::Running && producer.state == ProducerState::Ready;
    let is_included = match target {
        ItemId::Producer(name) => *producer.name == **name,
        ItemId::Topic(name) => producer.metadata.contains_key(name.as_str()),
        _ => false,
    };
    is_running && is_included
}

fn has_consumer(target: &ItemId, consumer: &ConsumerSnapshot) -> bool {
    let is_included = match target {
        ItemId::Consumer(name) => *consumer.name == **name,
        ItemId::Group(name) => consumer.membership.as_ref().is_some_and(|own| *own.group == **name),
        _ => false,
    };
    is_included && !actions::has_ended(consumer)
}
