//! How a group's coordinator is found: its id hashes to a partition of `__consumer_offsets`, whose leader it is.
//!
//! Names: `id`, `hash`, `modulo`, `offsets` (the topic), `slot` (the group's partition), `broker:N`, `coordinator`,
//! and `consumer:NAME` or, for several, `consumers`. The layer `offsets` adds `committed` and `committed:TOPIC-N`.

mod brokers;
mod committed;
mod members;
mod strip;

use std::ops::Deref;

use analysis::groups::{Home, hash_text};
use engine::group::GroupEvent;
use engine::snapshot::PartitionSnapshot;
use engine::{Event, EventKind, Scenario};
use messages::tr;
use picture::{Area, Control, ControlKind, Face, Icon, Item, Part, Picture, Tone, font, text};
use viewkit::{Beat, Font, Input, Press, Trace, gap};

use super::rows;
use crate::ownership::{self, Aspect, OFFSETS, Roster};

const GROUP_ID: &str = "consumer.group.id";
/// In less height, the line with the consumers and the clock gives way to the lookup itself.
const HEADER_FROM: f32 = 224.0;
/// In less height, the brokers give way to the list of committed offsets.
const BROKERS_FROM: f32 = 200.0;

/// How far the lookup has got. These are the phases of the beat at which the group's first member starts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum LookupPhase {
    Id,
    Hash,
    Modulo,
    Partition,
    Leader,
}

const PHASES: [LookupPhase; 4] = [LookupPhase::Hash, LookupPhase::Modulo, LookupPhase::Partition, LookupPhase::Leader];

/// One group's way to its coordinator, now.
struct Lookup<'a> {
    input: &'a Input<'a>,
    home: Home<'a>,
    phase: LookupPhase,
}

impl<'a> Deref for Lookup<'a> {
    type Target = Home<'a>;

    fn deref(&self) -> &Home<'a> {
        &self.home
    }
}

impl Lookup<'_> {
    /// The name of the group's partition.
    fn name(&self) -> String {
        parts::tag::short_name(self.number as u32)
    }

    fn partition(&self) -> Option<&PartitionSnapshot> {
        self.partitions.get(self.number)
    }
}

pub fn keeps(event: &Event) -> bool {
    match &event.kind {
        EventKind::LeaderElected { partition, leader_epoch, .. } => *leader_epoch > 0 && &*partition.topic == OFFSETS,
        EventKind::BrokerStopped { .. }
        | EventKind::BrokerStarted { .. }
        | EventKind::BrokerPaused { .. }
        | EventKind::BrokerResumed { .. } => true,
        _ => false,
    }
}

/// The first event of any of the group's members.
fn beginning<'a>(
    events: impl Iterator<Item = &'a Event>,
    roster: &Roster<'_>,
    scenario: &Scenario,
) -> Option<&'a Event> {
    let activities = ownership::activities(events, roster, scenario);
    activities.iter().find(|activity| activity.member.is_some()).map(|activity| activity.event)
}

pub fn beats(trace: &Trace<'_>) -> Vec<Beat> {
    let Some(group) = ownership::group_of(trace.scenario, trace.last, trace.subject) else { return Vec::new() };
    let roster = Roster::new(group, [(trace.scenario, trace.last)], trace.subject);
    let first = beginning(trace.events.iter(), &roster, trace.scenario).map(|event| event.index);
    let number = Home::new(group, trace.last, trace.last).number as u32;

    // The group's first event plays the phases of the lookup. The other beats show elections, brokers that stop or
    // return, and changes of the group's state.
    let mut beats = Vec::new();
    for event in trace.events {
        let moment = |millis, sentence: String, tone| Beat::at(event, millis).key_moment(sentence, tone);
        match &event.kind {
            _ if Some(event.index) == first => {
                beats.extend((0..PHASES.len() as u8).map(|phase| Beat::at(event, 1_000).phase(phase)));
            }
            EventKind::LeaderElected { partition, leader, .. } if partition.partition == number => {
                let sentence = tr!("Broker {broker} becomes the coordinator", broker = leader);
                beats.push(moment(1_400, sentence, Tone::Good).short(tr!("New coordinator")));
            }
            EventKind::BrokerStopped { broker, .. } | EventKind::BrokerPaused { broker } => {
                beats.push(moment(700, tr!("Broker {broker} stops"), Tone::Bad));
            }
            EventKind::BrokerStarted { broker } | EventKind::BrokerResumed { broker } => {
                beats.push(moment(700, tr!("Broker {broker} is back"), Tone::Good));
            }
            EventKind::Group(GroupEvent::GroupStateChanged { group: own, .. }) if &**own == group => {
                beats.push(Beat::at(event, 200));
            }
            _ => {}
        }
    }
    beats
}

fn phase(input: &Input<'_>, group: &str) -> LookupPhase {
    let run = input.run();
    let roster = Roster::new(group, [(run.scenario, run.last)], input.subject);
    match (beginning(run.past.iter(), &roster, run.scenario), input.cue) {
        (Some(first), Some(cue)) if cue.event == first.index => PHASES[usize::from(cue.phase) % PHASES.len()],
        (None, _) if run.snapshot.groups.iter().all(|known| &*known.group != group) => LookupPhase::Id,
        _ => LookupPhase::Leader,
    }
}

/// The height at which the picture has all of its labels.
pub fn height(input: &Input<'_>, group: &str) -> f32 {
    let lookup_height = if input.size.is_narrow() { 280.0 } else { 350.0 };
    let list_height = committed::height(input, group);
    if list_height > 0.0 { lookup_height + gap::SMALL + list_height } else { lookup_height }
}

pub fn draw(input: &Input<'_>, group: &str) -> Picture {
    let run = input.run();
    let size = input.size;
    let lookup = Lookup { input, home: Home::new(group, run.snapshot, run.last), phase: phase(input, group) };

    // Divide the height among the header, the formula, the topic and the brokers.
    let all = rows::within_margins(size);
    let all = all.inset(0.0, (all.height - 560.0).max(0.0) / 2.0);
    let (list, all) = split_off_list(input, group, all);
    let has_brokers = list.is_none() || all.height >= BROKERS_FROM;
    let has_header = all.height >= HEADER_FROM;
    let (header, below) = all.split_top(28.0, gap::SMALL);
    let rest = if has_header { below } else { all };
    let (formula, rest) = rest.split_top((rest.height * 0.2).max(52.0), 0.0);
    let topic_height = if has_brokers { (rest.height * 0.48).max(84.0) } else { rest.height };
    let (topic, cluster) = rest.split_top(topic_height, 0.0);

    // Each part points to the next one.
    let mut picture = Picture::new(size);
    if has_header {
        add_header(&mut picture, &lookup, header);
    }
    let result = add_formula(&mut picture, &lookup, formula);
    let slot = strip::draw(&mut picture, &lookup, topic, result);
    if has_brokers {
        brokers::draw(&mut picture, &lookup, cluster, slot);
    }
    picture.summary = summary(&lookup);
    if let Some(list) = list {
        committed::draw(&mut picture, &lookup, list);
    }
    picture
}

/// Returns the place of the committed offsets if they are listed, and the room above it.
fn split_off_list(input: &Input<'_>, group: &str, all: Area) -> (Option<Area>, Area) {
    let wanted_height = committed::height(input, group);
    if wanted_height <= 0.0 {
        return (None, all);
    }
    let spare_height = (all.height - BROKERS_FROM - gap::SMALL).max(committed::HEIGHT_MIN);
    let (list, above) = all.split_bottom(wanted_height.min(spare_height), gap::SMALL);
    (Some(list), above)
}

fn add_header(picture: &mut Picture, lookup: &Lookup<'_>, line: Area) {
    let mut line = rows::add_clock(picture, lookup.input, line);
    let kind = ControlKind::button(ownership::show(Aspect::Ownership, lookup.group));
    let mut back = Control::new("members", tr!("Show the members"), kind).named(Press::SHOW_OWNERSHIP);
    if let (true, ControlKind::Button(_, style)) = (lookup.input.size.is_narrow(), &mut back.kind) {
        style.text = Some(tr!("Members").to_owned());
    }
    if lookup.input.subject.may_adjust("focus") {
        (back.area, line) = line.split_right(back.natural_width(), gap::LARGE);
        picture.controls.push(back);
    }
    let kind = ControlKind::Field { setting: GROUP_ID.to_owned(), prefix: String::new() };
    let field = Control::new(GROUP_ID, tr!("Your group id"), kind).at(Area { width: line.width.min(220.0), ..line });
    if lookup.input.subject.may_adjust(GROUP_ID) && field.natural_width() <= line.width {
        line = line.split_left(field.area.width, gap::LARGE).1;
        picture.controls.push(field);
    }
    members::draw(picture, lookup, line);
}

/// The id, its hash and the remainder, each value sliding out of the station before it. Returns the last station.
fn add_formula(picture: &mut Picture, lookup: &Lookup<'_>, area: Area) -> Area {
    let stations = [
        ("id", 0.4, LookupPhase::Id, "group.id".to_owned(), lookup.group.to_owned()),
        ("hash", 0.35, LookupPhase::Hash, "hashCode()".to_owned(), hash_text(lookup.group)),
        ("modulo", 0.25, LookupPhase::Modulo, format!("abs % {}", lookup.count), lookup.number.to_string()),
    ];
    let gap = (area.width * 0.045).max(14.0);
    let mut rest = area;
    let mut before = None::<Area>;
    let mut earlier_value = None;
    for (name, share, phase, caption, value) in stations {
        let (card, after) = rest.split_left((area.width - gap * 2.0) * share, gap);
        let heading = Font::SMALL.text(card.at(0.5, 0.27), &caption).mono().dim().middle().fit(card.width - 4.0);
        let arrow = before.map(|_| Part::icon(Icon::Arrow, card.at(0.0, 0.5).offset(-gap / 2.0, 0.0), 13.0, Tone::Dim));
        let item = Item::new(name)
            .with(parts::frame::Frame::default().outline(card))
            .with(heading)
            .with_all(arrow)
            .named(name, Tone::Accent);
        let is_known = lookup.phase >= phase;
        picture.add(item.label(tr!(
            "{label}: {value}",
            label = caption,
            value = if is_known { &value } else { tr!("not computed yet") }
        )));
        if is_known {
            let room = card.width - 6.0;
            let size = [22.0, 17.0, 14.0].into_iter().find(|size| font::width(&value, *size, Face::Bold) <= room);
            let figure = text(card.at(0.5, 0.67), value).size(size.unwrap_or(12.0)).bold().middle().tone(Tone::Accent);
            let item = Item::new(format!("{name}:value")).with(figure.fit(room)).floating();
            // An id that the user has typed shows at once. The values that follow from it take their time.
            let item = if phase == LookupPhase::Id { item.cause() } else { item };
            let awaited = earlier_value.replace(item.id.clone());
            picture.add(item.enters_from(before.unwrap_or(card).at(0.5, 0.67)).awaiting(awaited));
        }
        rest = after;
        before = Some(card);
    }
    before.unwrap_or(area)
}

/// Describes the lookup in words.
fn summary(lookup: &Lookup<'_>) -> String {
    let group = lookup.group;
    let number = lookup.number;
    let hashes = tr!("Group {group} hashes to partition {number} of {topic}.", topic = OFFSETS);
    match lookup.coordinator() {
        _ if lookup.phase == LookupPhase::Id => {
            tr!("No member of group {group} has looked for its coordinator yet.")
        }
        Some(id) => messages::sentences(&hashes, &tr!("Its leader, broker {broker}, is the coordinator.", broker = id)),
        None => {
            messages::sentences(&hashes, &tr!("That partition has no running leader, so the group has no coordinator."))
        }
    }
}
