//! The group leader's work: computing the assignment and watching the group's topics.
//!
//! Follows `ConsumerCoordinator.onLeaderElected` and `MetadataSnapshot` of Kafka 4.3.1; the assignors are in the crate
//! `assignor`.

use std::collections::BTreeSet;
use std::rc::Rc;

use assignor::client::{Assignor, Group, Library, Member, Topic};
use assignor::java::hash_map_order;
use config::definitions::libraries::{AssignorVariant, MissingTopic, NewPartitions};
use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::WarningReason;
use protocol::ids::{Name, TopicPartition};
use protocol::message::group::{Joined, JoinedMember};
use runtime::outbox::Outbox;

use super::{Classic, Join, Snapshot, variants};
use crate::consumer::coordinator::ConsumerCoordinator;
use crate::consumer::coordinator::commits::Failure;
use crate::consumer::network_client::NetworkClient;
use crate::consumer::subscriptions::SubscriptionState;

impl Classic {
    /// Computes the assignment once there is metadata for all of the group's topics. Returns false while it waits.
    pub(super) fn assign_group(
        &mut self,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        coordinator: &ConsumerCoordinator,
        outbox: &mut Outbox,
    ) -> bool {
        let Join::Leading(joined) = &self.join else { return true };
        let joined = Rc::clone(joined);
        let behavior = self.plan.behavior;
        let topics = match behavior.assignor_variant {
            AssignorVariant::LeaderTopics => subscriptions.topics.clone(),
            _ => ordering::set(joined.members.iter().flat_map(|member| member.subscription.topics.iter().cloned())),
        };
        let needs_all_topics = behavior.missing_topic == MissingTopic::AssignNothing;
        if behavior.new_partitions != NewPartitions::AtRefresh && self.awaited_version.is_none() {
            self.awaited_version = Some(client.metadata_version);
            topics.iter().for_each(|topic| client.metadata.want_known(topic, outbox.now()));
            let may_create = needs_all_topics && self.plan.settings.member.allows_auto_create;
            let creates = if may_create { topics.iter().cloned().collect() } else { Vec::new() };
            client.request_metadata_from(coordinator.broker(), creates, outbox);
        }
        if !self.knows_topics(&topics, client, subscriptions, outbox) {
            return false;
        }
        let is_fresh = topics.iter().any(|topic| !subscriptions.topics.contains(topic));
        self.is_leader = true;
        self.awaited_version = None;
        self.group_topics = topics;
        if is_fresh && !self.plan.is_librdkafka() {
            // Include the topics that only other members subscribe to.
            self.metadata_snapshot = self.watched_topics(client, subscriptions);
        }
        if !self.plan.is_librdkafka() {
            self.check_metadata(client, subscriptions);
        }
        let missing = self.group_topics.iter().find(|topic| needs_all_topics && client.metadata.is_missing(topic));
        if let Some(topic) = missing {
            let text = format!("The topic {topic} does not exist, so nothing is assigned until the next rebalance.");
            outbox.warn(self.plan.node(), WarningReason::MissingTopic, &text);
        }
        let is_skipped = joined.skip_assignment || missing.is_some();
        let assigned = if is_skipped { Ok(Vec::new()) } else { self.assign(&joined, client, subscriptions) };
        match assigned {
            Ok(assignments) => {
                let watches = behavior.new_partitions != NewPartitions::AtRebalance;
                self.assignment_snapshot = watches.then(|| self.metadata_snapshot.clone());
                self.send_sync(assignments, client, coordinator, outbox);
            }
            Err(error) => self.join = Join::Failed(Failure { error, is_retriable: false }),
        }
        true
    }

    /// `updateGroupSubscription`: topics that only others subscribe to need fresh metadata. Java waits for the next
    /// Metadata response, even if its request was already in flight and does not name those topics. It then assigns
    /// without them, and rebalances again when their metadata arrives.
    fn knows_topics(
        &mut self,
        topics: &BTreeSet<Name>,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        outbox: &mut Outbox,
    ) -> bool {
        let version = client.metadata_version;
        let has_response = self.awaited_version.is_some_and(|awaited| version > awaited);
        let metadata = &mut client.metadata;
        if self.awaited_version.is_some() && !self.awaits_stale_metadata {
            let is_known = |topic: &Name| metadata.topics.get(topic).is_some() || metadata.is_missing(topic);
            return has_response && topics.iter().all(is_known);
        }
        let strange: Vec<&Name> = topics.iter().filter(|topic| metadata.topics.get(topic).is_none()).collect();
        let is_new = strange.iter().any(|topic| !subscriptions.topics.contains(*topic));
        if is_new && self.awaited_version.is_none() {
            self.awaited_version = Some(version);
            self.awaits_stale_metadata = metadata.pending().is_some();
        }
        if is_new && self.awaits_stale_metadata && !has_response {
            return false;
        }
        for topic in strange {
            metadata.want(topic, outbox.now());
        }
        !is_new || has_response
    }

    /// Runs the assignor and returns each member's partitions.
    fn assign(
        &self,
        joined: &Joined,
        client: &NetworkClient,
        subscriptions: &SubscriptionState,
    ) -> Result<Vec<(Name, Vec<TopicPartition>)>, KafkaError> {
        let (behavior, variant) = (self.plan.behavior, self.plan.behavior.assignor_variant);
        let assignor = behavior.assignor(&joined.protocol).ok_or_else(|| {
            let text = format!("Coordinator selected invalid assignment protocol: {}", joined.protocol);
            KafkaError::new("", "IllegalStateException", text)
        })?;
        let ids: Vec<&str> = joined.members.iter().map(|member| &*member.member).collect();
        // kafka-python's result depends on the order of the JoinGroup response.
        let order =
            if variant == AssignorVariant::LastRuns { (0..ids.len() as u32).collect() } else { hash_map_order(&ids) };
        let members: Vec<&JoinedMember> = order.into_iter().map(|place| &joined.members[place as usize]).collect();
        let input = Input::new(client, assignor, &members);
        let racks: Vec<Vec<Vec<&str>>> = input.topics.iter().map(|topic| racks_of(&topic.racks)).collect();
        let topics: Vec<Topic<'_>> = input
            .topics
            .iter()
            .zip(&racks)
            .map(|(topic, racks)| Topic { name: &topic.name, partitions: topic.partitions, racks })
            .collect();
        let described: Vec<Member<'_>> = members
            .iter()
            .zip(&input.members)
            .map(|(member, of)| Member {
                id: &member.member,
                instance_id: member.instance.as_deref().filter(|_| variants::reads_instance_ids(variant)),
                rack: member.subscription.rack.as_deref().filter(|_| behavior.assigns_by_rack),
                topics: &of.topics,
                owned: &of.owned,
                generation: of.generation,
                user_data_generation: of.user_data_generation,
            })
            .collect();
        let group = Group { topics: &topics, members: &described };
        let assignment = variants::assign(assignor, variant, self.library, &group, &input.own_topics(subscriptions))
            .map_err(|error| thrown(&error))?;
        let own = |own: &assignor::TopicPartition| TopicPartition {
            topic: Rc::clone(&input.topics[own.topic as usize].name),
            partition: own.partition,
        };
        let by_member = (0..members.len())
            .map(|place| (Rc::clone(&members[place].member), assignment[place].iter().map(own).collect::<Vec<_>>()));
        Ok(by_member.collect())
    }

    /// `maybeUpdateSubscriptionMetadata`: the snapshot only changes with new metadata. A topic that has lost its last
    /// subscriber therefore stays in the next assignment's snapshot. It disappears at the next refresh, and the leader
    /// triggers one more rebalance.
    pub(super) fn check_metadata(&mut self, client: &NetworkClient, subscriptions: &SubscriptionState) {
        let version = client.metadata_version;
        if self.checked_version != version {
            self.metadata_snapshot = self.watched_topics(client, subscriptions);
            self.checked_version = version;
        }
    }

    /// A snapshot of the metadata of the watched topics.
    pub(super) fn watched_topics(&self, client: &NetworkClient, subscriptions: &SubscriptionState) -> Snapshot {
        let has_rack = self.plan.settings.rack.is_some() && self.plan.behavior.assigns_by_rack;
        let racks = |topic: &Name| -> Vec<BTreeSet<Name>> {
            // librdkafka finds its topics in the last response, even one that it has only just subscribed to.
            let count = match self.plan.is_librdkafka() {
                false => client.partition_count(topic).unwrap_or(0),
                true => client.image.topics.get(topic).map_or(0, |topic| topic.partitions.len() as u32),
            };
            (0..count)
                .map(|partition| match has_rack {
                    true => ordering::set(client.replica_racks(topic, partition)),
                    false => BTreeSet::new(),
                })
                .collect()
        };
        // A librdkafka member watches only its own subscription, even as the leader.
        let is_watched = |_: &&Name| self.library == Library::Java;
        let topics = subscriptions.topics.iter().chain(self.group_topics.iter().filter(is_watched));
        let mut watched = LiteMap::new_vec();
        for topic in topics {
            let racks = racks(topic);
            if !racks.is_empty() {
                watched.insert(Rc::clone(topic), racks);
            }
        }
        // Every poll compares two snapshots, which is quick if they are the same allocation.
        if watched == *self.metadata_snapshot { Rc::clone(&self.metadata_snapshot) } else { Rc::new(watched) }
    }

    /// Whether the leader must reassign. After a topic deletion the group may appear not to react, because the
    /// auto-commit before the join includes the topic and is retried for up to `max.poll.interval.ms`.
    pub(super) fn has_metadata_changed(&self) -> bool {
        self.assignment_snapshot.as_ref().is_some_and(|before| *before != self.metadata_snapshot)
    }
}

fn thrown(error: &assignor::AssignorError) -> KafkaError {
    let text = error.java().unwrap_or_else(|| format!("IllegalStateException: {error}"));
    let (class, message) = text.split_once(": ").unwrap_or((&text, ""));
    KafkaError::new("", class.rsplit('.').next().unwrap_or(class), message)
}

fn racks_of(racks: &[Vec<Name>]) -> Vec<Vec<&str>> {
    racks.iter().map(|partition| partition.iter().map(|rack| &**rack).collect()).collect()
}

/// The input of an assignor, with topics by number.
struct Input {
    topics: Vec<KnownTopic>,
    members: Vec<KnownMember>,
}

struct KnownTopic {
    name: Name,
    partitions: u32,
    racks: Vec<Vec<Name>>,
}

struct KnownMember {
    topics: Vec<u32>,
    owned: Vec<assignor::TopicPartition>,
    generation: i32,
    user_data_generation: i32,
}

impl Input {
    /// The numbers of the leader's topics, in the order of its subscription.
    fn own_topics(&self, subscriptions: &SubscriptionState) -> Vec<u32> {
        let mut seen = BTreeSet::new();
        let names =
            subscriptions.named_topics().chain(&subscriptions.topics).filter(|name| seen.insert(Rc::clone(name)));
        names.filter_map(|name| Some(self.topics.binary_search_by(|topic| topic.name.cmp(name)).ok()? as u32)).collect()
    }

    fn new(client: &NetworkClient, assignor: Assignor, members: &[&JoinedMember]) -> Input {
        let owned = |member: &JoinedMember| -> Vec<TopicPartition> {
            let subscription = &member.subscription;
            match (assignor, &subscription.user_data) {
                (Assignor::Sticky, Some((partitions, _))) => partitions.clone(),
                (Assignor::Sticky, None) => Vec::new(),
                _ => subscription.owned.clone(),
            }
        };
        let owned: Vec<Vec<TopicPartition>> = members.iter().map(|member| owned(member)).collect();
        let subscribed = members.iter().flat_map(|member| member.subscription.topics.iter());
        let named = owned.iter().flatten().map(|partition| &partition.topic);
        let names = ordering::set(subscribed.chain(named).cloned());
        let places: LiteMap<_, _> = LiteMap::from_iter(names.iter().cloned().zip(0..));
        let has_racks = client.image.brokers.values().any(|broker| broker.rack.is_some());
        let topic = |name: &Name| {
            let partitions = client.partition_count(name).unwrap_or(0);
            let racks = (0..partitions).map(|partition| client.replica_racks(name, partition));
            let racks = if has_racks { racks.collect() } else { Vec::new() };
            KnownTopic { name: Rc::clone(name), partitions, racks }
        };
        let member = |(member, owned): (&&JoinedMember, &Vec<TopicPartition>)| {
            let subscription = &member.subscription;
            let own = |partition: &TopicPartition| assignor::TopicPartition {
                topic: places[&partition.topic],
                partition: partition.partition,
            };
            let user_data = subscription.user_data.as_ref().and_then(|(_, generation)| *generation);
            KnownMember {
                topics: subscription.topics.iter().map(|topic| places[topic]).collect(),
                owned: owned.iter().map(own).collect(),
                generation: subscription.generation,
                user_data_generation: user_data.unwrap_or(super::NO_GENERATION),
            }
        };
        Input { topics: names.iter().map(topic).collect(), members: members.iter().zip(&owned).map(member).collect() }
    }
}
