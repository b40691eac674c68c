//! Describes each broker as a frame around its replica's lane.

use analysis::replication::leader_after;
use messages::{grouped, tr, trn};
use moves::actions;
use parts::frame::{self, Frame};
use parts::{Status, lane, row, tag};
use picture::{Icon, Item, ItemId, Tone};
use viewkit::layout::Attention;
use viewkit::{Offers, logs, names};
use world::{Lane, Limit, Topic};

use super::actions::pause_choices;
use super::model::{Model, Replica};
use super::{marks, status, waits};
use crate::buttons::{self, KILL};

/// From this width on, the buttons of a broker have words and not icons.
const WORDS_FROM: f32 = 760.0;

pub fn all(model: &Model<'_>) -> Vec<Topic> {
    let attention = Attention::new(model.input);
    let describe = |(place, replica): (usize, &Replica<'_>)| {
        let usual = if replica.is_leader { 256 } else { 257 };
        let rank = attention.rank(&ItemId::Broker(replica.id)).map_or(usual, u16::from);
        Topic { lanes: vec![log(model, replica, place, rank)], ..broker(model, replica) }
    };
    model.replicas.iter().enumerate().map(describe).collect()
}

fn broker(model: &Model<'_>, replica: &Replica<'_>) -> Topic {
    let input = model.input;
    let id = ItemId::Broker(replica.id).to_string();
    let role = status::role(model, replica);
    let own = status::status(model, replica);
    let note = status::note(model, replica, &own);
    let label = tr!(
        "Broker {broker}: {role}. {status}. {detail}",
        broker = replica.id,
        role = role[0],
        status = own.title,
        detail = own.details[0]
    );
    let tone = if note.tone == Tone::Dim { Tone::Ink } else { note.tone };
    let item = Item::new(&id).named(&id, tone).named(format!("status:{}", replica.id), tone).label(label).counting();

    let (state, icon) = match replica.is_down() {
        true => (frame::State::Down, Icon::Bolt),
        false if input.subject.selection.as_ref() == Some(&id) => (frame::State::Selected, Icon::Server),
        false => (frame::State::Plain, Icon::Server),
    };
    let frame = Frame { title: titles(input.subject, replica.id), note: Some(note), icon: Some(icon), state };
    let offers = Offers::of(input, |state| actions::broker(state, replica.id));
    let title = tr!("Broker {broker}", broker = replica.id);
    let choices = [&KILL[..], pause_choices(replica)].into_iter().filter(|choices| buttons::are_listed(input, choices));
    let button = |choices| buttons::first_of(&offers, (&id, &title), choices, input.size.width >= WORDS_FROM);
    Topic {
        controls: choices.filter_map(button).collect(),
        wait: waits::deadline(model, replica).map(|wait| wait.described(input)),
        badge: log_end(model, replica),
        ..Topic::new(offers.attach(item), &id, Some(frame))
    }
}

fn log_end(model: &Model<'_>, replica: &Replica<'_>) -> Option<(Item, Status)> {
    let id = format!("log-end:{}", replica.id);
    let words = format!("{} {}", tr!("Log end"), grouped(replica.log?.log_end_offset));
    model.shows("offsets").then(|| (Item::new(&id).named(&id, Tone::Ink), Status::new(words, Tone::Dim)))
}

fn log(model: &Model<'_>, replica: &Replica<'_>, place: usize, rank: u16) -> Lane {
    let id = format!("log:{}", replica.id);
    let label = replica.log.map_or(tr!("No log").to_owned(), |log| {
        trn!(
            records = model.behind(replica),
            "Log end offset {end}, high watermark {watermark}, {records} record behind",
            "Log end offset {end}, high watermark {watermark}, {records} records behind",
            end = log.log_end_offset,
            watermark = log.high_watermark
        )
    });
    let mut item =
        Item::new(&id).named(&id, Tone::Ink).named(format!("log-end:{}", replica.id), Tone::Ink).label(label);
    if place == model.leader_place() {
        item = item.named(ItemId::Partition(model.survey.partition.to_string()), Tone::Ink);
    }

    let is_assigned = model.state.is_some_and(|state| state.replicas.contains(&replica.id));
    let (state, tag) = match replica.log {
        _ if replica.is_down() => (lane::State::Offline, tag::State::Unowned),
        None if !replica.is_in_sync => (lane::State::Offline, tag::State::Unowned),
        _ if replica.is_leader => (lane::State::Plain, tag::State::Leader),
        _ if replica.is_in_sync || model.is_copying(replica) => (lane::State::Follower, tag::State::Follower),
        _ => (lane::State::Follower, tag::State::Harmed),
    };
    let name = format!("{}@{}", model.survey.partition, replica.id);
    Lane {
        state: Some(state),
        exists: true,
        tag: Some((
            model.input.run().brief_partition(model.survey.partition.partition),
            if is_assigned { tag } else { tag::State::Left },
        )),
        start: model.start(),
        has_note: replica.log.is_none(),
        foot: marks::foot_height(model),
        limits: limits(model, replica),
        ..Lane::new(item.inside(ItemId::Broker(replica.id)), (place, 0), &name, Some(rank), row::Content::default())
    }
}

/// The high watermark runs through the in-sync replicas. A follower that fetches on request learns it late, and so
/// has its own.
fn limits(model: &Model<'_>, replica: &Replica<'_>) -> Vec<Limit> {
    if model.state.is_none() || !model.shows("watermark") {
        return Vec::new();
    }
    let id = format!("watermark:{}", replica.id);
    let item = Item::new(&id).named(&id, Tone::Accent).floating();
    let caption = Status { wordings: Vec::new(), tone: Tone::Accent, icon: None };
    if replica.is_held() && model.survey.has_single_fetches {
        let own = replica.log.map_or(0, |log| log.high_watermark);
        let item = item.label(tr!("The high watermark on broker {broker} is {own}", broker = replica.id));
        return vec![Limit { item, offset: own, caption }];
    }
    let item = item.named("high-watermark", Tone::Accent);
    Vec::from_iter(replica.is_in_sync.then_some(Limit { item, offset: model.high_watermark, caption }))
}

/// Gives all lanes the same offsets, so that they fold alike. What the picture is about stays in sight.
pub fn share_columns(model: &Model<'_>, topics: &mut [Topic]) {
    let subject = model.input.subject;
    let end = model.replicas.iter().map(Replica::end).max().unwrap_or(0);
    let followed = subject.followed_offset(&model.survey.partition.to_string());
    let divergent = model.replicas.iter().filter_map(|replica| replica.diverges).min();
    let first = followed.or(divergent).or(model.loss.as_ref().and_then(|loss| loss.offset)).filter(|it| *it < end);

    let stored = model.replicas.iter().flat_map(|replica| replica.records);
    let is_named = |key: &str| subject.named.iter().any(|name| ItemId::key_in(name) == Some(key));
    let named = stored.filter(|entry| logs::key_of(&entry.record).is_some_and(is_named)).map(|entry| entry.offset);
    let lanes = || topics.iter().flat_map(|topic| &topic.lanes);
    let marks = lanes().flat_map(|lane| &lane.marks).map(|mark| mark.offset);
    let ends = model.replicas.iter().filter_map(|replica| replica.end().checked_sub(1));
    let anchors = first.into_iter().chain(named).chain([model.high_watermark]).chain(marks).chain(ends);
    let content = row::Content {
        end,
        final_end: model.survey.final_end.max(end),
        is_awaiting: lanes().any(|lane| lane.awaited.is_some()),
        anchors: names::distinct(anchors.filter(|offset| (model.start()..end).contains(offset))),
        needs_first_anchor: first.is_some_and(|first| first >= model.start()),
        first: model.start(),
        ..row::Content::default()
    };
    for (topic, replica) in topics.iter_mut().zip(&model.replicas) {
        topic.lanes[0].content = content.clone();
        topic.lanes[0].behind = end - replica.end();
    }
}

/// Whether a broker leads at any time of the run.
pub fn ever_leads(model: &Model<'_>, replica: &Replica<'_>) -> bool {
    replica.is_leader || model.survey.events.iter().any(|event| leader_after(event) == Some(Some(replica.id)))
}

/// A bare number in a title would be mistaken for an offset.
fn titles(subject: &viewkit::Subject, broker: u32) -> Vec<String> {
    let [long, short] = subject.broker_titles(broker);
    vec![long, if subject.broker_label(broker).is_some() { short } else { format!("B{broker}") }]
}
