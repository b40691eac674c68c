//! An avatar for each producer and consumer, with what it does or why it does not.

use engine::group::ClientMemberState;
use engine::snapshot::{ClientProcess, ConsumerSnapshot, ProducerSnapshot, ProducerState};
use engine::transaction::ClientState as TransactionState;
use messages::{tr, trn};
use moves::actions;
use moves::variation::acks_of;
use parts::Face;
use parts::client::State;
use picture::{Area, Item, Part, Picture, Tone};
use viewkit::{Font, Offers, role};
use world::{Group, World};

use super::brokers::rack_id;
use super::layout::Layout;
use super::model::{Client, ClientState, Model};
use super::traffic::{self, Flow, Traffic};

/// More partitions than this are counted instead of listed.
const LISTED_MAX: usize = 4;

type Status = Option<(&'static str, Tone)>;

/// Returns for each seat the place at which its wires end.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, traffic: &Traffic) -> Vec<Area> {
    let subject = model.input.subject;
    let faces = Face::of_all(model.clients.iter().map(|client| subject.label(client.name)));
    let mut ends = Vec::new();
    for seat in &layout.seats {
        let present: Vec<usize> = seat.clients.iter().copied().filter(|index| model.clients[*index].exists).collect();
        let parent = seat.rack.map(|rack| rack_id(model.racks[rack].0));
        let mut end = seat.area;
        match present[..] {
            [] => {}
            [index] => {
                let mut client = one(model, &model.clients[index], &traffic.flows[index], faces[index].clone());
                client.item.parent = parent;
                end = draw_one(picture, client, seat.area);
            }
            _ => {
                let note = several(model, &present, parent.as_deref().unwrap_or_default(), seat.area);
                picture.add(Item { parent, ..note });
            }
        }
        ends.push(end);
    }
    ends
}

/// Returns the place of its avatar.
fn draw_one(picture: &mut Picture, client: world::Client, seat: Area) -> Area {
    let id = client.item.id.clone();
    let widest_status = tr!("Waiting for a leader").to_owned();
    let group = Group { members: vec![client], widest_status, ..Group::default() };
    World { groups: vec![group], ..World::default() }.draw_clients(picture, seat);
    picture.item(&id).and_then(|item| item.parts.get(1)).map_or(seat, |disc| disc.bounds().inset(-2.0, -2.0))
}

fn state(model: &Model<'_>, client: &Client<'_>) -> State {
    match client.state {
        ClientState::Consumer(now) => viewkit::status::look(model.input, now),
        ClientState::Producer(now) if now.client_state == Some(TransactionState::FatalError) => State::Fenced,
        ClientState::Producer(now) => crate::clients::producer_state(now),
    }
}

/// Why a client no longer sends or fetches.
fn ending(client: &Client<'_>) -> Status {
    let (process, is_closed, has_failed) = match client.state {
        ClientState::Producer(state) => (
            state.process,
            state.state == ProducerState::Closed,
            state.client_state == Some(TransactionState::FatalError),
        ),
        ClientState::Consumer(state) => {
            (state.process, state.membership.as_ref().is_some_and(|member| member.is_closed), state.error.is_some())
        }
    };
    match process {
        ClientProcess::Crashed => Some((tr!("Crashed"), Tone::Bad)),
        _ if has_failed => Some((tr!("Fatal error"), Tone::Bad)),
        _ => is_closed.then_some((tr!("Closed"), Tone::Dim)),
    }
}

pub fn has_ended(client: &Client<'_>) -> bool {
    ending(client).is_some()
}

fn producer_status(state: &ProducerSnapshot) -> Status {
    Some(match state.client_state {
        _ if state.process == ClientProcess::Frozen => (tr!("Frozen"), Tone::Warn),
        _ if state.state == ProducerState::Closing => (tr!("Closing"), Tone::Dim),
        Some(TransactionState::AbortableError) => (tr!("Must abort"), Tone::Bad),
        Some(TransactionState::CommittingTransaction) => (tr!("Committing"), Tone::Dim),
        Some(TransactionState::AbortingTransaction) => (tr!("Aborting"), Tone::Warn),
        Some(TransactionState::Initializing) => (tr!("Initializing"), Tone::Dim),
        _ if !state.calls.is_empty() => (tr!("Blocked"), Tone::Warn),
        Some(TransactionState::InTransaction) => (tr!("In transaction"), Tone::Dim),
        _ => return None,
    })
}

fn consumer_status(model: &Model<'_>, state: &ConsumerSnapshot) -> Status {
    use ClientMemberState as Member;
    Some(match state.membership.as_ref().map(|member| member.state) {
        _ if state.process == ClientProcess::Frozen => (tr!("Frozen"), Tone::Warn),
        _ if state.is_paused && !model.input.run().is_resting(state) => (tr!("Not polling"), Tone::Warn),
        None | Some(Member::Stable | Member::Unsubscribed) => return None,
        Some(Member::Fenced | Member::Stale | Member::Fatal) => (tr!("Out of group"), Tone::Bad),
        Some(Member::PrepareLeaving | Member::Leaving) => (tr!("Leaving"), Tone::Dim),
        Some(_) => (tr!("Rebalancing"), Tone::Accent),
    })
}

/// What a client has done so far, the longest wording first.
fn activity(model: &Model<'_>, client: &Client<'_>, flows: &[Flow]) -> Vec<String> {
    // A producer reports its sends. A consumer's wording also depends on its partitions.
    let read = match client.state {
        _ if flows.iter().any(|flow| flow.is_refused(model, client)) => return vec!["acks=all".to_owned()],
        ClientState::Producer(state) => {
            let records = state.sent_count;
            let sends = state.failed_count;
            let sent = trn!(records, "{records} sent", "{records} sent");
            if sends == 0 {
                return vec![trn!(records, "Sent {records} record", "Sent {records} records"), sent];
            }
            let failed = trn!(sends, "{sends} failed", "{sends} failed");
            return vec![format!("{sent} · {failed}"), failed];
        }
        ClientState::Consumer(state) => trn!(records = state.read_count, "{records} read", "{records} read"),
    };

    // A few partitions are listed by name, and their count is the fallback.
    let sources = sources(model, flows);

    // The number of records read belongs to the `offsets` layer.
    if model.shows("offsets") {
        return sources.iter().map(|source| format!("{read} · {source}")).chain([read.clone()]).collect();
    }
    if flows.is_empty() {
        return vec![tr!("Reads nothing").to_owned(), tr!("Idle").to_owned()];
    }
    sources.into_iter().flat_map(|partitions| [tr!("Reads {partitions}"), partitions]).collect()
}

/// Names or counts the partitions that a consumer reads, longest wording first.
fn sources(model: &Model<'_>, flows: &[Flow]) -> Vec<String> {
    let mut sources = Vec::new();
    let listed_max = if model.topics.len() > 1 { 1 } else { LISTED_MAX };
    if (1..=listed_max).contains(&flows.len()) {
        let names: Vec<String> = flows.iter().map(|flow| model.title(flow.key)).collect();
        sources.extend([messages::list(&names), names.join(tr!(", " as "list separator"))]);
    }
    sources.push(trn!(partitions = flows.len(), "{partitions} partition", "{partitions} partitions"));
    sources
}

/// The line under a working client's name. It leaves out a kind that the name says, and has `acks` if that is set.
fn introduction(model: &Model<'_>, client: &Client<'_>, flows: &[Flow], mut activity: Vec<String>) -> Vec<String> {
    let (role, kind) = if client.is_producer() { ("producer", tr!("Producer")) } else { ("consumer", tr!("Consumer")) };
    let is_named = role::is_in_label(model.input.subject, client.name, role);
    let ClientState::Producer(state) = client.state else {
        if !is_named && client.group().is_none() && !model.shows("offsets") {
            let whole = match flows {
                [] => tr!("Consumer · reads nothing").to_owned(),
                _ => tr!("Consumer · reads {partitions}", partitions = sources(model, flows)[0]),
            };
            return vec![whole, activity[0].clone(), kind.to_owned()];
        }
        return activity;
    };
    if !model.shows("offsets") && state.failed_count == 0 && state.configs.contains_key("acks") {
        activity = vec![format!("acks={}", acks_of(state))];
    } else if model.is_placeholder(client) {
        return Vec::from_iter((!is_named).then(|| kind.to_owned()));
    }
    if !is_named {
        activity.insert(0, format!("{kind} · {}", activity[activity.len() - 1]));
    }
    activity
}

fn one(model: &Model<'_>, client: &Client<'_>, flows: &[Flow], face: Face) -> world::Client {
    // A crash, a fatal error or a close takes precedence over any other status.
    let is_refused = !flows.is_empty() && flows.iter().all(|flow| flow.is_refused(model, client));
    let status = match client.state {
        ClientState::Producer(_) if is_refused => Some((tr!("Cannot write"), Tone::Bad)),
        ClientState::Producer(state) => producer_status(state),
        ClientState::Consumer(state) => consumer_status(model, state),
    };
    let status = ending(client).or(status);
    let mut wordings = activity(model, client, flows);
    if let Some((word, _)) = status {
        wordings = wordings.iter().map(|activity| format!("{word} · {activity}")).chain([word.to_owned()]).collect();
    }

    // The accessible label uses the longest wording, whatever room there is.
    let name = model.input.subject.label(client.name);
    let title = match (client.is_producer(), client.rack) {
        (true, Some(rack)) => tr!("Producer {name} in rack {rack}"),
        (true, None) => tr!("Producer {name}"),
        (false, Some(rack)) => tr!("Consumer {name} in rack {rack}"),
        (false, None) => tr!("Consumer {name}"),
    };
    let state = super::footer::spoken(&wordings[0]);
    let label = match traffic::total(flows, Some(true)) {
        0 => tr!("{label}: {value}", label = title, value = state),
        rate => tr!("{title}: {state}, {rate} across racks", rate = messages::byte_rate(rate)),
    };

    // A client without a status has room to say what kind of client it is.
    if status.is_none() {
        wordings = introduction(model, client, flows, wordings);
    }
    let item = Item::new(&client.id).named(&client.id, Tone::Ink).selectable().label(label);

    // The menu offers the commands for this kind of client.
    let offers = Offers::of(model.input, |state| match client.state {
        ClientState::Producer(_) => actions::producer(state, client.name, None),
        ClientState::Consumer(_) => actions::consumer(state, client.name),
    });
    let icon = model.input.subject.icons.get(client.name).and_then(|icon| parts::icon(icon));
    let tone = status.map_or(Tone::Dim, |(_, tone)| tone);
    world::Client {
        state: Some(self::state(model, client)),
        has_started: true,
        is_selected: model.input.subject.selection.as_ref() == Some(&client.id),
        status: (!wordings.is_empty()).then_some(parts::Status { wordings, tone, icon: None }),
        ..world::Client::new(offers.attach(item), client.name, name, Face { icon, ..face }, Some(0))
    }
}

/// Stands for the clients that do not fit. A click selects the next of them, which then gets a place of its own.
fn several(model: &Model<'_>, indexes: &[usize], rack: &str, area: Area) -> Item {
    let clients = || indexes.iter().map(|index| &model.clients[*index]);
    let count = indexes.len();
    let label = match clients().filter(|client| client.is_producer()).count() {
        0 => tr!("{count} more consumers"),
        producers if producers == count => tr!("{count} more producers"),
        _ => tr!("{count} more clients"),
    };
    let title = trn!(more = count, "{more} more", "{more} more");
    let selected = model.clients.iter().position(|client| Some(&client.id) == model.input.subject.selection.as_ref());
    let next = indexes.iter().filter(|index| Some(**index) > selected).min().unwrap_or(&indexes[0]);
    let words = Font::SMALL.centered(area, &[&label, &title, &format!("+{count}")]).dim();
    let mut item = Item::new(format!("clients:{rack}")).with(Part::rect(area, 12.0)).with(words);
    item.names = clients().map(|client| (client.id.clone(), Tone::Ink)).collect();
    let item = item.omitting(indexes.len() as u64, "client");
    item.on_click(picture::Action::View(picture::ViewChange::Select(model.clients[*next].id.clone()))).label(label)
}
