//! The picture of the assignment lab: the group view's cards and tiles, with a lane for each assignor and no clock.
//!
//! Items have the ids of the group view after `runN/`, where N is the assignor's place in [`Assignor::ALL`] plus one,
//! so tiles travel from one step of a history to the next.

use assignlab::{Assignor, Outcome, Settings, Step, TopicPartition};
use ordering::Order;
use picture::{Area, Item, ItemId, Part, Picture, Size, Tone, marks};
use viewkit::{Font, gap};

use super::arrangement::{Demand, Frame, Grid, TILE};
use super::cards::{self, Card};
use super::status::Status;
use super::tiles::{self, Look, TileLabel};
use super::{lanes, rows, tally};
use crate::ownership::{Roster, topics};

/// The assignors that one picture compares.
pub const LANES_MAX: usize = 4;
/// The least height of a lane: its title and one row of cards.
const LANE_HEIGHT_MIN: f32 = 56.0;
/// Up to this many consumers keep their card through the whole history, so that the layout does not shift.
const RESERVED_MAX: usize = 5;
/// Partitions, or consumers' counts, that are listed before they are summed up.
const LISTED_MAX: usize = 4;

/// The place of a card, which is the same in every lane.
struct CardPosition<'a> {
    label: &'a str,
    /// `None` if the consumer is not in the group at this step.
    member: Option<usize>,
    /// The card holds the partitions that no consumer subscribes to.
    is_unassigned: bool,
    tone: Tone,
}

/// One assignor's result at the current step.
struct Lane<'a> {
    settings: &'a Settings,
    step: &'a Step,
    assignor: Assignor,
    outcome: &'a Outcome,
    /// What stands for each topic on a small tile.
    prefixes: &'a [String],
}

/// Draws the current step for the first [`LANES_MAX`] of `assignors`.
pub fn draw(settings: &Settings, assignors: &[Assignor], size: Size) -> Picture {
    if assignors.is_empty() {
        return marks::notice(size, "No assignor is selected", "Choose one in the comparison below.", None);
    }

    // Collect each assignor's result at the current step.
    let step = settings.history.step();
    let topics: Vec<&str> = step.plan.topics.iter().map(|topic| &*topic.name).collect();
    let prefixes = topics::prefixes(&topics);
    let lane = |&assignor| Lane { settings, step, assignor, outcome: step.outcome(assignor), prefixes: &prefixes };
    let lanes: Vec<Lane<'_>> = assignors.iter().take(LANES_MAX).map(lane).collect();
    let sentence = |lane: &Lane<'_>| format!("{}: {}.", lane.assignor.title(), lane.results()[0]);
    let summary = lanes.iter().map(sentence).collect::<Vec<_>>().join(" ");

    // Show a notice instead if there are no cards, or no room for them.
    let positions = positions(settings, &lanes);
    let (footer, all) = rows::within_margins(size).split_bottom(21.0, 3.0);
    if positions.is_empty() {
        return marks::notice(size, "The group is empty", "Add a consumer and a topic.", None);
    }
    if size.width < 280.0 || all.height < LANE_HEIGHT_MIN * lanes.len() as f32 {
        return marks::notice(size, "Partition assignments", &summary, None);
    }

    // Arrange the cards once for all lanes, so that a consumer has the same place in each.
    let counts = lanes.iter().flat_map(|lane| positions.iter().map(|position| lane.held(position).len()));
    let count = positions.len();
    let capacity = counts.clone().fold(1, usize::max);
    let item_count = counts.sum::<usize>() + count * lanes.len();
    let name_width = Font::BODY_BOLD.widest(positions.iter().map(|position| position.label));
    let demand =
        Demand { count, capacity, reserved: capacity, item_count, tile: TILE, name_width, ..Demand::default() };
    let title = if size.is_narrow() { 24.0 } else { 29.0 };
    let zone = |index: usize| all.row(index, lanes.len(), gap::SMALL).split_top(title, 0.0).1;
    let arranged = demand.arrange(zone(0));

    // Draw each lane separately, and merge it under a prefix that identifies its assignor.
    let mut picture = Picture { summary, ..Picture::new(size) };
    for (index, lane) in lanes.iter().enumerate() {
        let frame = |card: usize| demand.frame(arranged.style, arranged.cards.place(zone(index), card));
        let mut drawn = Picture::new(size);
        lane.add_title(&mut drawn, Area { y: frame(0).card.y - title, height: title, ..all });
        for (card, position) in positions.iter().enumerate() {
            lane.add_card(&mut drawn, position, frame(card), arranged.slots);
        }
        let place = Assignor::ALL.iter().position(|assignor| *assignor == lane.assignor).unwrap_or(index);
        lanes::merge(&mut picture, drawn, place + 1);
    }

    // The footer explains the topic abbreviations and the outline of moved tiles.
    let has_moves = arranged.slots.is_some() && lanes.iter().any(|lane| !lane.outcome.moves.is_empty());
    picture.add(tally::key(footer, &topics::keyed(&topics, &picture), has_moves));
    picture
}

fn positions<'a>(settings: &'a Settings, lanes: &[Lane<'_>]) -> Vec<CardPosition<'a>> {
    let ids = settings.history.ids();
    let plan = &settings.history.step().plan;
    let position = |(place, &label): (usize, &&'a str)| CardPosition {
        label,
        member: plan.member(label),
        is_unassigned: false,
        tone: marks::member_tone(place),
    };
    let is_shown = |position: &CardPosition<'_>| position.member.is_some() || ids.len() <= RESERVED_MAX;
    let has_unassigned = lanes.iter().any(|lane| !lane.outcome.unassigned(plan).is_empty());
    let unassigned = CardPosition { label: "Not assigned", member: None, is_unassigned: true, tone: Tone::Faint };
    ids.iter().enumerate().map(position).filter(is_shown).chain(has_unassigned.then_some(unassigned)).collect()
}

impl Lane<'_> {
    /// The partitions on a card, in the order of its slots. Those that stayed come first, so they mostly keep their
    /// slot.
    fn held(&self, position: &CardPosition<'_>) -> Vec<TopicPartition> {
        let mut held = match position.member {
            Some(member) => self.outcome.assignment[member].clone(),
            None if position.is_unassigned => self.outcome.unassigned(&self.step.plan),
            None => Vec::new(),
        };
        let rank = |own: TopicPartition| {
            if self.settings.has_links { own.partition } else { u32::from(self.has_arrived(position, own)) }
        };
        held.order_by_key(|&own| (rank(own), own));
        held
    }

    /// Whether this consumer took the partition over from another one in this step.
    fn has_arrived(&self, position: &CardPosition<'_>, own: TopicPartition) -> bool {
        self.outcome.move_of(own).is_some_and(|moved| moved.from.iter().all(|id| id != position.label))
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

    fn add_title(&self, lane: &mut Picture, line: Area) {
        let (title, room) = tally::title(lane.size, line, self.assignor.title());
        lane.add(title.label(format!("{}. {}", self.assignor.title(), self.outcome.sentence(&self.step.plan))));
        let squares = if self.settings.has_links { 0 } else { self.outcome.moves.len() };
        lane.add(tally::tally(room, &self.results(), squares));
    }

    /// What the step did to a consumer, from the longest wording to the shortest.
    fn status(&self, position: &CardPosition<'_>, held: &[TopicPartition]) -> Vec<String> {
        // Find the partitions that the consumer lost and gained in this step.
        let names = |ids: &[String]| ids.iter().any(|id| id == position.label);
        let lost = self.outcome.moves.iter().filter(|moved| names(&moved.from) && !names(&moved.to));
        let lost: Vec<TopicPartition> = lost.map(|moved| moved.partition).collect();
        let is_new =
            |own: &TopicPartition| self.has_arrived(position, *own) || self.outcome.newly_assigned.contains(own);
        let gained: Vec<TopicPartition> = held.iter().copied().filter(is_new).collect();

        // A consumer that is absent or idle says so. Any other reports its losses and gains.
        let one_way = |verb: &str, list: &[TopicPartition]| {
            vec![format!("{verb} {}", self.list(list)), format!("{verb} {}", list.len())]
        };
        match (position.member, lost.len(), gained.len()) {
            (None, ..) if position.is_unassigned => vec!["No subscriber".to_owned()],
            (None, 0, _) => vec!["Not in the group".to_owned(), "Absent".to_owned()],
            (None, ..) => vec!["Left the group".to_owned(), "Left".to_owned()],
            _ if held.is_empty() => vec!["Idle".to_owned()],
            _ if self.step.change.is_none() => vec![units::count(held.len(), "partition")],
            (_, 0, 0) => vec!["No change".to_owned()],
            (_, 0, _) => one_way("Got", &gained),
            (_, _, 0) => one_way("Lost", &lost),
            (_, lost_count, count) => {
                vec![
                    format!("Lost {}, got {}", self.list(&lost), self.list(&gained)),
                    format!("Lost {lost_count}, got {count}"),
                ]
            }
        }
    }

    fn add_card(&self, lane: &mut Picture, position: &CardPosition<'_>, frame: Frame, slots: Option<Grid>) {
        let held = self.held(position);
        let label = position.label;
        let tone = position.member.map(|_| position.tone);
        let status = Status { wordings: self.status(position, &held), ..Status::default() };
        let card = Card { label, status: &status, role: None, frame, tone: tone.unwrap_or(Tone::Faint) };
        let spoken = format!("{}: {}. {}", Roster::title_of(label), self.list(&held), status.wordings[0]);
        let item = Item::new(ItemId::consumer(label)).with(cards::body(frame.card, tone));
        let item = card.fill(item, slots.map(|slots| slots.place(frame.slots, 0)), held.len());
        // A card has to be there before tiles can land on it.
        lane.add(item.label(spoken).inside("coordinator").cause());
        slots.into_iter().for_each(|slots| self.add_tiles(lane, position, frame.slots, slots));
    }

    /// The tiles on a card. If the settings ask for it, a line joins partitions that have the same number.
    fn add_tiles(&self, lane: &mut Picture, position: &CardPosition<'_>, room: Area, slots: Grid) {
        let plan = &self.step.plan;
        let mut previous = None::<(u32, Area)>;
        for (slot, own) in self.held(position).into_iter().enumerate() {
            let area = slots.place(room, slot);
            let topic = own.topic as usize;
            let partition = engine::event::TopicPartition {
                topic: plan.topics[topic].name.as_str().into(),
                partition: own.partition,
            };
            let short = format!("{}{}", self.prefixes[topic], own.partition);

            // The tile's style shows whether the partition has just moved.
            let (look, state) = match position.member {
                None => (Look::Unassigned, "not assigned"),
                Some(_) if self.has_arrived(position, own) => (Look::Moved(position.tone), "moved here"),
                Some(_) => (Look::Owned(position.tone), "assigned"),
            };
            let inscription =
                TileLabel { partition: &partition, name: plan.label(own), short, topic, notes: Vec::new() };
            let mut tile = tiles::inscribed(&inscription, area, look);

            // In a share group, a partition has a tile on the card of each of its consumers.
            if self.outcome.owners(own).next() != position.member {
                tile.id = format!("{}@{}", tile.id, position.label);
            }

            // Add the line before the tile, so that the tile covers its end.
            if let Some((_, other)) = previous.filter(|(number, _)| self.settings.has_links && *number == own.partition)
            {
                let link = Part::line([other.center(), area.center()], Tone::Ink, (area.height / 6.0).min(6.0));
                lane.add(Item::new(format!("link:{}", tile.id)).with(link));
            }
            lane.add(tile.label(format!("{partition}, {state}")).inside(ItemId::consumer(position.label)));
            previous = Some((own.partition, area));
        }
    }
}
