//! The picture of the assignment lab: a frame for each assignor, with the members and their tags, and no clock.
//!
//! Items have the ids of the group view after `runN/`, where N is the assignor's place in [`Assignor::ALL`] plus one,
//! so tags travel from one step of a history to the next.

use assignlab::{Assignor, Outcome, Settings, Step, TopicPartition};
use parts::client::State;
use parts::frame::Frame;
use parts::{Face, Status, tag};
use picture::{Item, ItemId, Picture, Size, Tone, marks};
use viewkit::gap;
use world::{AssignedTopic, Assignment, Client, Group, Tag, World};

use super::{rows, sides};
use crate::ownership::Roster;

/// The assignors that one picture compares.
pub const LANES_MAX: usize = 4;
/// The least height of a frame: its title and one line of members.
const HEIGHT_MIN: f32 = 60.0;
/// Frames stand next to each other if each gets this width.
const BESIDE_FROM: f32 = 400.0;
/// Up to this many consumers keep their row through the whole history, so that the layout does not shift.
const RESERVED_MAX: usize = 5;
/// The most consumers that are drawn. The others are counted.
const DRAWN_MAX: usize = 48;
/// Partitions, or consumers' counts, that are listed before they are summed up.
const LISTED_MAX: usize = 4;

/// One assignor's result at the current step.
struct Side<'a> {
    settings: &'a Settings,
    step: &'a Step,
    assignor: Assignor,
    outcome: &'a Outcome,
}

/// Draws the current step for the first [`LANES_MAX`] of `assignors`.
pub fn draw(settings: &Settings, assignors: &[Assignor], size: Size) -> Picture {
    if assignors.is_empty() {
        return marks::notice(size, "No assignor is selected", "Choose one in the comparison below.", None);
    }
    let step = settings.history.step();
    let side = |&assignor| Side { settings, step, assignor, outcome: step.outcome(assignor) };
    let sides = Vec::from_iter(assignors.iter().take(LANES_MAX).map(side));
    let sentence = |side: &Side<'_>| format!("{}: {}.", side.assignor.title(), side.results()[0]);
    let summary = Vec::from_iter(sides.iter().map(sentence)).join(" ");

    // Show a notice instead if there is nothing to draw, or no room for it.
    let ids = settings.history.ids();
    let labels =
        Vec::from_iter(ids.iter().copied().filter(|id| step.plan.member(id).is_some() || ids.len() <= RESERVED_MAX));
    let all = rows::within_margins(size);
    let columns = if all.width >= 2.0 * BESIDE_FROM { sides.len().min(2) } else { 1 };
    let lines = sides.len().div_ceil(columns);
    if labels.is_empty() && sides[0].outcome.unassigned(&step.plan).is_empty() {
        return marks::notice(size, "The group is empty", "Add a consumer and a topic.", None);
    }
    if size.width < 280.0 || all.height < HEIGHT_MIN * lines as f32 {
        return marks::notice(size, "Partition assignments", &summary, None);
    }

    // Each side is merged under a prefix that identifies its assignor.
    let mut picture = Picture { summary, ..Picture::new(size) };
    for (index, side) in sides.iter().enumerate() {
        let area = all.row(index / columns, lines, gap::LARGE).column(index % columns, columns, gap::LARGE);
        let mut drawn = Picture::new(size);
        side.assignment(&labels).draw(&mut drawn, area);
        let place = Assignor::ALL.iter().position(|assignor| *assignor == side.assignor).unwrap_or(index);
        sides::merge(&mut picture, drawn, place + 1);
    }
    picture
}

impl Side<'_> {
    fn assignment(&self, labels: &[&str]) -> Assignment {
        let plan = &self.step.plan;
        let title = self.assignor.title();
        let item = Item::new("group").label(format!("{title}. {}", self.outcome.sentence(plan)));
        let tone = if self.outcome.moves.is_empty() { Tone::Dim } else { Tone::Accent };
        let frame = Frame::new(title, Some(Status { wordings: self.results(), tone, icon: None }));
        let faces = Face::of_all(labels.iter().copied());
        let members =
            labels.iter().zip(faces).enumerate().map(|(index, (label, face))| self.member(label, face, index));
        let mut group =
            Group { frame: Some((item, frame)), members: members.collect(), is_subject: true, ..Group::default() };
        let names = group.members.iter().flat_map(|member| &member.tags).map(|own| &own.wordings[0]);
        group.widest_tag = names.max_by_key(|name| name.len()).cloned().unwrap_or_default();

        let unassigned = self.outcome.unassigned(plan).into_iter();
        Assignment {
            world: World { groups: vec![group], ..World::default() },
            topics: (0..plan.topics.len()).map(|topic| self.topic(topic)).collect(),
            unassigned: unassigned.map(|own| self.tag(own, tag::State::Unowned, "not assigned")).collect(),
            reserves_unassigned: false,
            has_notes: false,
            is_compared: true,
        }
    }

    fn topic(&self, place: usize) -> AssignedTopic {
        let topic = &self.step.plan.topics[place];
        let count = |held: &Vec<TopicPartition>| held.iter().filter(|own| own.topic as usize == place).count();
        AssignedTopic {
            item: Item::new(ItemId::topic(&topic.name)),
            frame: Frame::new(&topic.name, None),
            partition_count: topic.partitions as usize,
            capacity: self.outcome.assignment.iter().map(count).max().unwrap_or(1),
        }
    }

    fn member(&self, label: &str, face: Face, index: usize) -> Client {
        let place = self.step.plan.member(label);
        let held = place.map_or(&[][..], |place| &self.outcome.assignment[place]);
        let item = Item::new(ItemId::consumer(label)).inside("group");
        let mut client = Client::new(item, label, label, face, (index < DRAWN_MAX).then_some(0));
        client.has_started = true;
        if client.rank.is_none() {
            return client;
        }

        let wordings = self.status(label, held);
        client.item.label = Some(format!("{}: {}. {}", Roster::title_of(label), self.list(held), wordings[0]));
        client.state = Some(if place.is_some() { State::Running } else { State::Absent });
        client.status = Some(Status { wordings, tone: Tone::Dim, icon: None });
        client.tags = held.iter().map(|own| self.owned(label, *own)).collect();
        if !self.settings.has_links {
            let ghost = |own| Tag {
                item: Item::new(format!("left:{}", self.name(own))),
                ..self.tag(own, tag::State::Left, "")
            };
            client.tags.extend(self.lost(label).into_iter().filter(|own| self.giver(*own) == Some(label)).map(ghost));
        }
        client
    }

    /// "orders-3".
    fn name(&self, own: TopicPartition) -> String {
        format!("{}-{}", self.step.plan.topics[own.topic as usize].name, own.partition)
    }

    fn tag(&self, own: TopicPartition, state: tag::State, words: &str) -> Tag {
        let name = self.name(own);
        let item = Item::new(ItemId::partition(&name)).label(format!("{name}, {words}")).floating();
        Tag { key: (own.topic as usize, own.partition), ..Tag::new(item, vec![self.step.plan.label(own)], state) }
    }

    /// A tag stands out if it has just moved or, if the settings ask for that, if it breaks co-partitioning.
    fn owned(&self, label: &str, own: TopicPartition) -> Tag {
        let first_owner = self.outcome.owners(own).next();
        let mut namesakes = (0..own.topic).map(|topic| TopicPartition { topic, ..own });
        let leading = namesakes.find(|other| other.partition < self.step.plan.topics[other.topic as usize].partitions);
        let is_separated = || leading.is_some_and(|other| self.outcome.owners(other).next() != first_owner);
        let mut tag = match self.settings.has_links {
            true if is_separated() => self.tag(own, tag::State::Moved, "separated"),
            false if self.has_arrived(label, own) => Tag {
                source: Some(format!("left:{}", self.name(own))),
                ..self.tag(own, tag::State::Moved, "moved here")
            },
            _ => self.tag(own, tag::State::Plain, "assigned"),
        };

        // In a share group, each consumer of a partition has a tag for it.
        if first_owner != self.step.plan.member(label) {
            tag.item.id = format!("{}@{label}", tag.item.id);
        }
        tag.item.parent = Some(ItemId::consumer(label).into());
        tag
    }

    /// The first consumer that had a partition before it moved in this step.
    fn giver(&self, own: TopicPartition) -> Option<&str> {
        self.outcome.move_of(own)?.from.first().map(String::as_str)
    }

    /// Whether this consumer took the partition over from another one in this step.
    fn has_arrived(&self, label: &str, own: TopicPartition) -> bool {
        self.outcome.move_of(own).is_some_and(|moved| moved.from.iter().all(|id| id != label))
    }

    /// The partitions that a consumer has lost in this step.
    fn lost(&self, label: &str) -> Vec<TopicPartition> {
        let names = |ids: &[String]| ids.iter().any(|id| id == label);
        let lost = self.outcome.moves.iter().filter(|moved| names(&moved.from) && !names(&moved.to));
        lost.map(|moved| moved.partition).collect()
    }

    /// "P2 and P5", "12 partitions".
    fn list(&self, partitions: &[TopicPartition]) -> String {
        match partitions.len() {
            0 => "no partition".to_owned(),
            1..=LISTED_MAX => units::list(partitions.iter().map(|own| self.step.plan.label(*own))),
            count => units::count(count, "partition"),
        }
    }

    /// What came of the step, from the longest wording to the shortest.
    fn results(&self) -> Vec<String> {
        let outcome = self.outcome;
        let moved = self.outcome.moves.len();
        let copartition_owners = outcome.copartition_owners(&self.step.plan);

        if outcome.error.is_some() {
            return vec!["The assignor failed".to_owned(), "Failed".to_owned()];
        }

        // If co-partitioning is shown, count the partition numbers that have one owner across the topics.
        if self.settings.has_links && !copartition_owners.is_empty() {
            let share = format!("{} of {}", copartition_owners.iter().flatten().count(), copartition_owners.len());
            return vec![format!("{share} partition numbers stay together"), format!("{share} together"), share];
        }

        // After a change, report what the rebalance has cost.
        if self.step.change.is_some() {
            let revoked = outcome.revoked;
            let short = format!("{moved} moved");
            let long = format!("{} revoked, {short}", units::count(revoked, "partition"));
            return vec![long, format!("{revoked} revoked, {short}"), short];
        }

        // Otherwise, report how evenly the partitions are spread.
        let counts: Vec<String> = outcome.counts().iter().map(usize::to_string).collect();
        match outcome.spread() {
            None => vec!["Nothing is assigned".to_owned(), "Unassigned".to_owned()],
            Some((least, most)) if least == most => vec![format!("{most} per consumer")],
            Some(_) if counts.len() <= LISTED_MAX => {
                vec![format!("{} partitions", units::list(&counts)), units::list(&counts)]
            }
            Some((least, most)) => vec![format!("{least} to {most} per consumer"), format!("{least} to {most}")],
        }
    }

    /// What the step did to a consumer, from the longest wording to the shortest.
    fn status(&self, label: &str, held: &[TopicPartition]) -> Vec<String> {
        let lost = self.lost(label);
        let is_new = |own: &TopicPartition| self.has_arrived(label, *own) || self.outcome.newly_assigned.contains(own);
        let gained = Vec::from_iter(held.iter().copied().filter(is_new));

        // A consumer that is absent or idle says so. Any other reports its losses and gains.
        let one_way = |verb: &str, list: &[TopicPartition]| {
            vec![format!("{verb} {}", self.list(list)), format!("{verb} {}", list.len())]
        };
        match (self.step.plan.member(label), lost.len(), gained.len()) {
            (None, 0, _) => vec!["Not in the group".to_owned(), "Absent".to_owned()],
            (None, ..) => vec!["Left the group".to_owned(), "Left".to_owned()],
            _ if held.is_empty() => vec!["Idle".to_owned()],
            _ if self.step.change.is_none() => vec![units::count(held.len(), "partition")],
            (_, 0, 0) => vec!["No change".to_owned()],
            (_, 0, _) => one_way("Got", &gained),
            (_, _, 0) => one_way("Lost", &lost),
            (_, lost_count, count) => vec![
                format!("Lost {}, got {}", self.list(&lost), self.list(&gained)),
                format!("Lost {lost_count}, got {count}"),
            ],
        }
    }
}
