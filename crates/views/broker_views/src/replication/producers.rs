//! Describes the producers: what they know about their records, and their wires to the leader.

use analysis::replication::writes;
use audit::Harm;
use engine::Command;
use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState};
use messages::{grouped, tr, trn};
use moves::actions::Verb;
use moves::variation::acks_of;
use parts::client::State;
use parts::wire::Look;
use parts::{Status, record};
use picture::{Icon, Item, ItemId, Part, Picture, Tone};
use viewkit::layout::Attention;
use viewkit::logs::RecordIds;
use viewkit::{Find, Offers, events, harm};
use world::{Client, Copy, Group, Plan, Sending, Topic};

use super::model::Model;
use super::sends::{self, Fate, Sent};
use super::wording::{record_name, seconds};
use super::{actions, records};
use crate::{buttons, clients};

/// In a steady stream, a wait shorter than this many microseconds is not worth a mention.
const WAIT_MIN: u64 = 500_000;
/// For how many microseconds a status confirms a press.
const CONFIRMED: u64 = 1_000_000;
/// How many of its latest records a producer shows.
const HELD_MAX: usize = 4;
/// The most producers in one picture.
const DRAWN_MAX: usize = 8;

/// Those that write to the partition, or else one that could.
pub fn names<'a>(model: &Model<'a>) -> Vec<&'a str> {
    let mut names: Vec<&str> = model.survey.producers.iter().copied().collect();
    if names.is_empty() {
        let may_send = model.has_buttons();
        let idle =
            model.input.run().last.producers.iter().find(|producer| may_send || producer.acknowledged_count == 0);
        names.extend(idle.map(|producer| &*producer.name));
    }
    names
}

pub fn all(model: &Model<'_>, topics: &mut [Topic]) -> Vec<Group> {
    let attention = Attention::new(model.input);
    let names = names(model);
    let sent = if model.survey.is_bulk { Vec::new() } else { sends::sent(model) };
    let widest_status = widest_status(model);
    let mut groups = Vec::from_iter(names.is_empty().then(|| placeholder(model)).flatten());
    for mut client in clients::reserved(model.input, &attention, &names, ItemId::producer, DRAWN_MAX) {
        if let Some(now) = model.snapshot.producer(&client.key).filter(|_| client.rank.is_some()) {
            let own = Vec::from_iter(sent.iter().filter(|sent| *sent.record.producer == *now.name));
            describe(model, now, &mut client);
            add_records(model, &own, &mut client, topics);
        }
        let held_count = if model.survey.is_bulk { 0 } else { HELD_MAX };
        let widest_status = widest_status.clone();
        groups.push(Group { members: vec![client], writes: vec![0], held_count, widest_status, ..Group::default() });
    }
    groups
}

/// An error keeps its whole name.
fn widest_status(model: &Model<'_>) -> String {
    let errors = model.survey.events.iter().filter_map(|event| match &event.kind {
        engine::EventKind::BatchRetried { error, .. } | engine::EventKind::SendFailed { error, .. } => {
            Some(events::exception(error))
        }
        _ => None,
    });
    let refusal = errors.filter(|name| name.starts_with("NotEnough")).min_by_key(|name| name.len());
    refusal.map_or(tr!("Waiting for a leader"), |name| name.trim_end_matches("Exception")).to_owned()
}

/// The button that adds a producer, in a run that has none.
fn placeholder(model: &Model<'_>) -> Option<Group> {
    let topic = &model.survey.partition.topic;
    let offers = Offers::of(model.input, |state| moves::actions::topic(state, topic)).on(ItemId::topic(topic));
    let button = offers.button("producers", topic, &[Verb::AddProducer]);
    let button = button.filter(|_| viewkit::buttons::is_listed(model.input.subject, Verb::AddProducer))?;
    let client = Client::new(Item::new("producers"), "", "", parts::Face::default(), Some(0));
    let members = vec![Client { state: Some(State::Absent), buttons: vec![button], ..client }];
    Some(Group { members, writes: vec![0], ..Group::default() })
}

fn describe(model: &Model<'_>, now: &ProducerSnapshot, client: &mut Client) {
    client.has_started = true;
    client.state = Some(clients::producer_state(now));

    // A producer says only what it knows, and it never learns that a record was lost.
    let (mut status, detail) = progress(model, now);
    let acks = format!("acks={}", acks_of(now));
    let heading = tr!(
        "{label}: {first}, {second}",
        label = tr!("Producer {name}", name = client.name),
        first = acks,
        second = status.wordings[0]
    );
    client.item.label = Some(tr!("{heading}. {detail}"));
    if now.configs.contains_key("acks") && !status.is_alarming() {
        let both = Vec::from_iter(status.wordings.iter().map(|words| format!("{acks} · {words}")));
        status.wordings.splice(..0, both);
    }
    if status.is_alarming() {
        client.item.names.iter_mut().for_each(|(_, tone)| *tone = status.tone);
    }
    client.status = Some(status);

    let offers = actions::of_producer(model, &now.name);
    let is_listed = buttons::are_listed(model.input, &actions::SEND);
    client
        .buttons
        .extend(buttons::first_of(&offers, (&client.item.id, &now.name), &actions::SEND, true).filter(|_| is_listed));
    client.item = offers.attach(client.item.clone()).counting();
    client.item.menu.extend(actions::other_acks(model, now));
    let look = if client.state == Some(State::Running) && model.is_served() { Look::Resting } else { Look::Unused };
    client.connections.push(clients::connection(&client.item.id, (model.leader_place(), 0), true, look));
}

/// Gives a producer the records that it has sent last, and the one that has not reached a log yet.
fn add_records(model: &Model<'_>, sent: &[&Sent<'_>], client: &mut Client, topics: &mut [Topic]) {
    let done = sent.iter().filter(|sent| !matches!(sent.fate, Fate::Waiting));
    client.copies = done.rev().take(HELD_MAX).map(|sent| held(model, sent)).collect();
    client.copies.reverse();

    let mut waiting = sent.iter().filter(|sent| sent.fate == Fate::Waiting && sent.offset.is_none());
    let Some(first) = waiting.next() else { return };
    let place = model.leader_place();
    let mut record = records::tile(model, first.record);
    let is_refused = writes(&model.past, &client.key).error().is_some();
    record.badge = is_refused.then(|| Status::new(tr!("Refused"), Tone::Bad));
    if model.is_served() && !is_refused {
        topics[place].lanes[0].awaited = Some(record.style);
        client.connections[0].lanes[0].1.look = Look::Carrying(record.style.tone);
    }
    let count = 1 + waiting.count();
    let label = trn!(records = count, "{records} record on the way", "{records} records on the way");
    let item = Item::new(records::id(&mut RecordIds::default(), first.record, model.replicas[place].id)).label(label);
    let is_stored = model.replicas[place].records.iter().any(|entry| entry.record.id == first.record.id);
    client.sending = (!is_stored).then(|| Sending { items: vec![item], record });
}

/// A lost record is marked where it is stored. Only if no log has it any more is it marked here.
fn held(model: &Model<'_>, sent: &Sent<'_>) -> Copy {
    let mut record = records::tile(model, sent.record);
    let id = sent.record.id;
    let mut item = Item::new(format!("sent:{}.{}", id.producer, id.number));
    let is_stored = || model.replicas.iter().flat_map(|replica| replica.records).any(|entry| entry.record.id == id);
    let word = match sent.fate {
        Fate::Lost if !is_stored() => {
            record.state = record::State::Lost;
            record.badge = Some(Status::new(harm::word(Harm::Lost), Tone::Bad));
            item = item.named("lost", Tone::Bad);
            if sent.offset.is_none() { tr!("Lost before it reached a broker") } else { tr!("acknowledged, but lost") }
        }
        Fate::Failed => {
            record.state = record::State::Aborted;
            tr!("failed")
        }
        Fate::Unconfirmed => tr!("sent without an acknowledgment"),
        _ => tr!("acknowledged"),
    };
    let item = item.label(tr!("{label}: {value}", label = record_name(sent.record), value = word));
    Copy { item, record, source: ((0, 0), 0), traveling: None }
}

/// An acknowledgment travels from the record in the leader's log to its producer.
pub fn draw_acknowledgments(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    let Some(lane) =
        plan.lane((model.leader_place(), 0)).filter(|_| model.input.cue.is_some() && !model.survey.is_bulk)
    else {
        return;
    };
    let is_due = |event: &engine::Event| model.input.cue.is_some_and(|cue| event.index <= cue.event);
    for event in model.past.iter().rev().take_while(|event| event.moment.time == model.input.now) {
        let engine::EventKind::BatchAcknowledged { producer, base_offset: Some(offset), .. } = &event.kind else {
            continue;
        };
        let avatar = plan.avatar(&ItemId::producer(producer).to_string());
        let Some(avatar) = avatar.filter(|_| is_due(event)) else { continue };
        let disc = Part::circle(avatar.center(), 10.0).fill(Tone::Good);
        let item = Item::new(format!("ack:{}", event.index)).with(disc).with(Part::icon(
            Icon::Check,
            avatar.center(),
            12.0,
            Tone::Panel,
        ));
        let start = lane.row.place(*offset).center();
        picture.add(
            item.enters_from(start)
                .via([lane.tag.center()])
                .awaiting(Some(lane.lane.item.id.clone()))
                .absorbed()
                .floating(),
        );
    }
}

/// Where `acks` is set, it says what the leader waited for, since the logs end up alike.
fn acknowledgment(producer: &ProducerSnapshot) -> &'static str {
    let is_about_acks = producer.configs.contains_key("acks") && producer.acknowledged_count > 0;
    match acks_of(producer) {
        "1" if is_about_acks => tr!("Acknowledged by the leader alone"),
        "all" if is_about_acks => tr!("Acknowledged by all in-sync replicas"),
        _ => tr!("Acknowledged"),
    }
}

/// Says how many of a producer's records are done, in three wordings.
fn totals(producer: &ProducerSnapshot) -> [String; 3] {
    let records = producer.acknowledged_count;
    if acks_of(producer) == "0" {
        let sent = trn!(records, "{records} sent", "{records} sent");
        return [trn!(records, "{records} record sent so far", "{records} records sent so far"), sent.clone(), sent];
    }
    [
        trn!(records, "{records} record acknowledged so far", "{records} records acknowledged so far"),
        trn!(records, "{records} acknowledged", "{records} acknowledged"),
        trn!(records, "{records} acked", "{records} acked"),
    ]
}

fn worded(tone: Tone, wordings: &[&str]) -> Status {
    Status { wordings: wordings.iter().map(|words| (*words).to_owned()).collect(), tone, icon: None }
}

/// A producer's status, and a detail for its label.
fn progress(model: &Model<'_>, producer: &ProducerSnapshot) -> (Status, String) {
    let [total, counted, brief] = totals(producer);
    match (producer.process, producer.state) {
        (ClientProcess::Crashed, _) => return (worded(Tone::Bad, &[tr!("Crashed")]), total),
        (ClientProcess::Frozen, _) => return (worded(Tone::Warn, &[tr!("Frozen")]), total),
        (_, ProducerState::Closed) => return (worded(Tone::Dim, &[tr!("Stopped")]), total),
        _ => {}
    }
    if let Some(word) = confirmation(model, &producer.name) {
        return (worded(Tone::Accent, &[word]), total);
    }

    // Count the records for this partition that have not been acknowledged yet.
    let partition = &model.survey.partition;
    let writes = writes(&model.past, &producer.name);
    let batches =
        producer.batches.iter().filter(|it| it.topic == partition.topic && it.partition == partition.partition);
    let pending: u64 = batches.map(|batch| u64::from(batch.record_count)).sum();
    let waiting = trn!(records = pending, "No ack yet for {records} record", "No ack yet for {records} records");

    // A failed send is an error, and so is a retry because too few replicas are in sync.
    if let Some(error) = writes.error().map(events::exception) {
        let names =
            [error, if error == "TimeoutException" { tr!("Timed out") } else { error.trim_end_matches("Exception") }];
        if writes.failed.is_some() {
            let unsent = trn!(
                records = producer.failed_count,
                "Could not send {records} record",
                "Could not send {records} records"
            );
            return (worded(Tone::Bad, &[names[0], names[1], tr!("Send failed"), tr!("Failed")]), unsent);
        }
        let retrying = trn!(records = pending, "Retrying {records} record", "Retrying {records} records");
        return (worded(Tone::Bad, &[names[0], names[1], tr!("Write refused"), tr!("Refused")]), retrying);
    }

    // Without a running leader no write can succeed, and without enough in-sync replicas no `acks=all` write can.
    if pending > 0 && !model.is_served() {
        return (worded(Tone::Warn, &[tr!("Waiting for a leader"), tr!("No leader")]), waiting);
    }
    let lacks_replicas = pending == 0 && !model.has_enough() && acks_of(producer) == "all" && model.input.shows_future;
    if !model.is_served() || lacks_replicas {
        return (worded(Tone::Bad, &[tr!("Cannot write"), tr!("Blocked")]), total);
    }

    // Otherwise it follows the latest write from the send to its acknowledgment. Replication always takes a moment.
    let waited = writes.since.filter(|_| pending > 0).map(|since| model.input.now.since(since).0);
    match waited.filter(|waited| *waited >= WAIT_MIN || (!model.survey.is_bulk && !model.is_flowing())) {
        Some(waited) => {
            let retry = writes.retried.map(|error| tr!("Retrying: {error}", error = events::exception(error)));
            let unanswered = tr!("{records} without ack", records = grouped(pending));
            let long = tr!("Waiting for {duration}", duration = seconds(waited));
            (worded(Tone::Warn, &[&long, &unanswered, tr!("Waiting")]), retry.unwrap_or(waiting))
        }
        None if acks_of(producer) == "0" => (worded(Tone::Dim, &[&counted]), tr!("No ack is requested").to_owned()),
        None => (
            worded(Tone::Dim, &[&counted, &brief]),
            if pending > 0 { waiting } else { acknowledgment(producer).to_owned() },
        ),
    }
}

/// Confirms that the user has just stopped or resumed a producer's stream, which changes nothing else at once.
fn confirmation(model: &Model<'_>, name: &str) -> Option<&'static str> {
    let input = model.input;
    let recent = input.run().past.iter().rev().take_while(|event| input.now.0 < event.moment.time.0 + CONFIRMED);
    let word = recent.filter_map(events::command).find_map(|command| match command {
        Command::SetWorkload { producer, workload: None } if producer == name => Some(tr!("Stopped")),
        Command::ResumeWorkload { producer } if producer == name => Some(tr!("Sending")),
        _ => None,
    });
    word.filter(|_| input.subject.may_adjust("commands"))
}
