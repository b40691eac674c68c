//! The values in a run that the defaults of a form refer to.

use engine::client::configs::ConfigLibrary;
use engine::snapshot::{BrokerSnapshot, BrokerState, ClientProcess};
use engine::{Snapshot, pipeline};

use super::{Entry, Kind, Names, Roster};
use crate::Entity;

/// Placeholders by what they name. Each prefers one in a suitable state; all take a clicked entity.
const OF_BROKERS: [&str; 4] = ["{broker}", "{stopped}", "{paused}", "{held}"];
const OF_PRODUCERS: [&str; 3] = ["{producer}", "{transactional}", "{librdkafka}"];
const OF_CLIENTS: [&str; 2] = ["{client}", "{frozen}"];

/// The defaults for one moment of a run, and for the entity that was clicked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Prefill {
    names: Roster,
    /// Placeholders with their values. The first value of a placeholder counts.
    values: Vec<(&'static str, String)>,
    /// The placeholders that stand for the clicked entity.
    clicked: Vec<&'static str>,
    subject: String,
}

impl Prefill {
    pub fn new(snapshot: &Snapshot, entity: Option<&Entity>) -> Prefill {
        let mut prefill = Prefill { names: Roster::new(snapshot), ..Prefill::default() };
        if let Some(entity) = entity {
            prefill.add_entity(entity);
        }
        prefill.add_by_state(snapshot);
        prefill.add_first_names();
        prefill.add_details(snapshot);
        prefill
    }

    /// The heading of the entries for the clicked entity.
    pub(super) fn subject(&self) -> &str {
        &self.subject
    }

    /// Whether an entry acts on the clicked entity.
    pub(super) fn concerns(&self, entry: &Entry) -> bool {
        let target = entry.fields.iter().find(|field| field.kind != Kind::Fixed);
        target.is_some_and(|field| self.clicked.iter().any(|placeholder| field.default.contains(placeholder)))
    }

    /// A default with its placeholders filled in; blank if the run has nothing for one of them.
    pub(super) fn fill(&self, default: &str) -> String {
        let mut text = String::new();
        let mut rest = default;
        while let Some((start, end)) = rest.find('{').zip(rest.find('}')) {
            let Some(value) = self.value(&rest[start..=end]) else { return String::new() };
            text += &rest[..start];
            text += value;
            rest = &rest[end + 1..];
        }
        text + rest
    }

    fn value(&self, placeholder: &str) -> Option<&str> {
        self.values.iter().find(|(known, _)| *known == placeholder).map(|(_, value)| value.as_str())
    }

    fn add(&mut self, placeholders: &[&'static str], value: Option<impl ToString>) {
        if let Some(value) = value {
            self.values.extend(placeholders.iter().map(|placeholder| (*placeholder, value.to_string())));
        }
    }

    fn add_entity(&mut self, entity: &Entity) {
        self.subject = match entity {
            Entity::Broker(id) => {
                self.add(&OF_BROKERS, Some(id));
                self.add(&["{from}"], Some(format!("broker-{id}")));
                format!("Broker {id}")
            }
            Entity::Topic(name) => {
                self.add(&["{topic}"], Some(name));
                format!("Topic {name}")
            }
            Entity::Partition(topic, partition) => {
                self.add(&["{topic}"], Some(topic));
                self.add(&["{partition}", "{chosen_partition}"], Some(partition));
                format!("Partition {topic}-{partition}")
            }
            Entity::Producer(name) => {
                self.add(&OF_PRODUCERS, self.names.producers.contains(name).then_some(name));
                self.add(&[&OF_CLIENTS[..], &["{from}"]].concat(), Some(name));
                format!("Producer {name}")
            }
            Entity::Consumer(name) => {
                let kind = if self.names.share_consumers.contains(name) { "{share_consumer}" } else { "{consumer}" };
                self.add(&[&OF_CLIENTS[..], &[kind, "{any_consumer}", "{from}"]].concat(), Some(name));
                format!("Consumer {name}")
            }
            Entity::Group(id) => {
                self.add(&["{group}", "{share_group}"], Some(id));
                format!("Group {id}")
            }
            Entity::Link(from, to) => {
                let (from, to) = (from.in_commands(), to.in_commands());
                self.add(&["{from}"], Some(&from));
                self.add(&["{to}"], Some(&to));
                format!("Link between {from} and {to}")
            }
        };
        self.clicked = self.values.iter().map(|(placeholder, _)| *placeholder).collect();
    }

    /// Finds a stopped broker for "Start a broker", and so on.
    fn add_by_state(&mut self, snapshot: &Snapshot) {
        let broker = |fits: fn(&BrokerSnapshot) -> bool| snapshot.brokers.iter().find(|it| fits(it)).map(|it| it.id);
        self.add(&["{broker}"], broker(|broker| broker.state == BrokerState::Running));
        self.add(&["{stopped}"], broker(|broker| broker.state == BrokerState::Stopped));
        self.add(&["{paused}"], broker(|broker| broker.state == BrokerState::Paused));
        self.add(&["{held}"], broker(|broker| broker.fetches_held));
        for producer in snapshot.producers.iter().filter(|producer| pipeline::consumer_of(producer).is_none()) {
            let library = partitioner::client(&producer.client).map(ConfigLibrary::of);
            let is_librdkafka = library == Some(ConfigLibrary::Librdkafka);
            self.add(&["{transactional}"], producer.transactional_id.as_ref().map(|_| &producer.name));
            self.add(&["{librdkafka}"], is_librdkafka.then_some(&producer.name));
            self.add(&["{frozen}"], (producer.process == ClientProcess::Frozen).then_some(&producer.name));
        }
        for consumer in &snapshot.consumers {
            self.add(&["{frozen}"], (consumer.process == ClientProcess::Frozen).then_some(&consumer.name));
            self.add(&["{group}"], consumer.membership.as_ref().map(|membership| &membership.group));
        }
        self.add(&["{share_group}"], snapshot.share_consumers.first().map(|member| &member.group));
    }

    fn add_first_names(&mut self) {
        let firsts: [(&[&str], Names); 9] = [
            (&OF_BROKERS, Names::Brokers),
            (&["{topic}"], Names::Topics),
            (&OF_PRODUCERS, Names::Producers),
            (&["{consumer}"], Names::Consumers),
            (&["{share_consumer}"], Names::ShareConsumers),
            (&["{any_consumer}"], Names::AllConsumers),
            (&OF_CLIENTS, Names::Clients),
            (&["{group}", "{share_group}"], Names::Groups),
            (&["{from}"], Names::Nodes),
        ];
        for (placeholders, names) in firsts {
            self.add(placeholders, self.names.of(names).first());
        }
        let other_end = self.names.of(Names::Nodes).into_iter().find(|node| self.value("{from}") != Some(node));
        self.add(&["{to}"], other_end);
        self.add(&["{partition}"], Some(0));
        let taken = [self.names.of(Names::Clients), self.names.topics.clone(), self.names.groups.clone()].concat();
        let unused = |prefix: &str| (1..).map(|number| format!("{prefix}-{number}")).find(|it| !taken.contains(it));
        self.add(&["{new_topic}"], unused("topic"));
        self.add(&["{new_producer}"], unused("producer"));
        self.add(&["{new_consumer}"], unused("consumer"));
        self.add(&["{new_share_consumer}"], unused("worker"));
        self.add(&["{new_group}"], unused("group"));
        self.add(
            &["{output_topic}"],
            self.names.topics.iter().find(|it| !it.starts_with("__") && self.value("{topic}") != Some(it)).cloned(),
        );
        self.add(&["{output_topic}"], unused("topic"));
        // A new consumer joins an existing group of its kind, if there is one.
        self.add(&["{joined_group}"], self.value("{group}").map(str::to_string).or_else(|| unused("group")));
    }

    /// Values that follow from the names chosen so far.
    fn add_details(&mut self, snapshot: &Snapshot) {
        let running = snapshot.brokers.iter().filter(|broker| !broker.is_fenced).count();
        self.add(&["{replication_factor}"], Some(running.clamp(1, 3)));
        let share_group = snapshot.share_consumers.first().map(|member| &*member.group);
        self.add(&["{joined_share_group}"], share_group.or(Some("workers")));
        if let Some(topic) = snapshot.topics.iter().find(|topic| self.value("{topic}") == Some(&topic.name)) {
            self.add(&["{more_partitions}"], Some(topic.partitions.len() + 1));
            let chosen =
                topic.partitions.iter().find(|it| self.value("{partition}") == Some(&it.partition.to_string()));
            let reversed = chosen.map(|it| it.replicas.iter().rev().map(u32::to_string).collect::<Vec<_>>().join(","));
            self.add(&["{reversed_replicas}"], reversed);
        }
        // Seeking and pausing need a partition that the consumer owns.
        let consumer = snapshot.consumers.iter().find(|consumer| self.value("{consumer}") == Some(&consumer.name));
        if let Some(position) = consumer.and_then(|consumer| consumer.positions.first()) {
            self.add(&["{owned_topic}"], Some(&position.topic));
            self.add(&["{owned_partition}"], Some(position.partition));
        }
        let member = snapshot.share_consumers.iter().find(|it| self.value("{share_consumer}") == Some(&it.name));
        if let Some(held) = member.and_then(|member| member.held.first()) {
            self.add(&["{held_topic}"], Some(&held.partition.topic));
            self.add(&["{held_partition}"], Some(held.partition.partition));
            self.add(&["{held_offset}"], Some(held.offset));
        }
        if let Some(transaction) = snapshot.transactions.first() {
            self.add(&["{transactional_id}"], Some(&transaction.transactional_id));
            self.add(&["{producer_id}"], Some(transaction.producer_id));
            self.add(&["{epoch}"], transaction.epoch);
        }
        self.add(&["{owned_topic}", "{held_topic}"], self.value("{topic}").map(str::to_string));
        self.add(&["{owned_partition}", "{held_partition}", "{held_offset}", "{producer_id}", "{epoch}"], Some(0));
    }
}
