//! A small pill for each producer and consumer, with what it does or why it does not.

use engine::group::ClientMemberState;
use engine::snapshot::{ClientProcess, ConsumerSnapshot, ProducerSnapshot, ProducerState};
use engine::transaction::ClientState as TransactionState;
use messages::{tr, trn};
use moves::actions;
use moves::variation::acks_of;
use picture::{Area, Dash, Item, Part, Picture, Point, Shade, Tone};
use viewkit::{Font, Offers, role};

use super::brokers::rack_id;
use super::layout::Layout;
use super::model::{Client, ClientState, Model};
use super::traffic::{self, Flow, Traffic};

/// More partitions than this are counted instead of listed.
const LISTED_MAX: usize = 4;
/// Half the width of a group's badge.
const BADGE: f32 = 11.0;
/// Groups that get a badge: one for each color.
const BADGES_MAX: usize = 8;

type Status = Option<(&'static str, Tone)>;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, traffic: &Traffic) {
    for place in &layout.seats {
        let present: Vec<usize> = place.clients.iter().copied().filter(|index| model.clients[*index].exists).collect();
        let parent = place.rack.map(|rack| rack_id(model.racks[rack].0));
        let item = match present[..] {
            [] => continue,
            [index] => one(model, &model.clients[index], &traffic.flows[index], place.area),
            _ => several(model, &present, parent.as_deref().unwrap_or_default(), place.area),
        };
        picture.add(Item { parent, ..item });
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
        Some(_) => (tr!("Rebalancing"), Tone::Warn),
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

fn one(model: &Model<'_>, client: &Client<'_>, flows: &[Flow], area: Area) -> Item {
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

    // The accessible label uses the longest wording, whatever the size of the pill.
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
    let parts = pill(area, name, &wordings, status.map_or(Tone::Dim, |(_, tone)| tone), has_ended(client));
    let mut item = Item::new(&client.id).with_all(parts).named(&client.id, Tone::Ink).selectable().label(label);

    // The group badge is drawn only if it stays clear of the text.
    let badge_at = area.at(0.0, 0.5).offset(BADGE + 6.0, 0.0);
    let has_room = item.parts[1..].iter().all(|text| text.bounds().x > badge_at.x + BADGE + 6.0);
    if let Some(index) = groups(model).position(|name| has_room && Some(name) == client.group()) {
        item = item.with_all(group_badge(badge_at, index));
    }

    // The menu offers the commands for this kind of client.
    let offers = Offers::of(model.input, |state| match client.state {
        ClientState::Producer(_) => actions::producer(state, client.name, None),
        ClientState::Consumer(_) => actions::consumer(state, client.name),
    });
    offers.attach(item)
}

/// The groups of the run, in the order of their colors.
pub fn groups<'a>(model: &Model<'a>) -> impl Iterator<Item = &'a str> + use<'a> {
    let count = if model.shows("coordinators") && !model.has_group_boxes { BADGES_MAX } else { 0 };
    model.run.last.groups.iter().take(count).map(|group| &*group.group)
}

/// Marks the members of a group: "G1" for the first. A lone letter or number would be read as a rack or a broker.
pub fn group_badge(at: Point, index: usize) -> [Part; 2] {
    let name = Font::SMALL.text(at, format!("G{}", index + 1)).middle().tone(Tone::OnMember);
    [Part::rect(Area::around(at, 2.0 * BADGE, 16.0), 5.0).fill(Tone::Member(index as u8)), name.into()]
}

/// Stands for the clients that do not fit. A click selects the next of them, which then gets a place of its own.
fn several(model: &Model<'_>, indexes: &[usize], rack: &str, area: Area) -> Item {
    let clients = || indexes.iter().map(|index| &model.clients[*index]);
    let count = indexes.len();
    let (noun, label) = match clients().filter(|client| client.is_producer()).count() {
        0 => (tr!("consumers"), tr!("{count} more consumers")),
        producers if producers == count => (tr!("producers"), tr!("{count} more producers")),
        _ => (tr!("clients"), tr!("{count} more clients")),
    };
    let title = trn!(more = count, "{more} more", "{more} more");
    let selected = model.clients.iter().position(|client| Some(&client.id) == model.input.subject.selection.as_ref());
    let next = indexes.iter().filter(|index| Some(**index) > selected).min().unwrap_or(&indexes[0]);
    let mut item =
        Item::new(format!("clients:{rack}")).with_all(pill(area, &title, &[noun.to_owned()], Tone::Dim, false));
    item.names = clients().map(|client| (client.id.clone(), Tone::Ink)).collect();
    let item = item.omitting(indexes.len() as u64, "client");
    item.on_click(picture::Action::View(picture::ViewChange::Select(model.clients[*next].id.clone()))).label(label)
}

fn pill(area: Area, name: &str, wordings: &[String], tone: Tone, has_ended: bool) -> Vec<Part> {
    let body = Part::rect(area, if area.width >= 140.0 { area.height / 2.0 } else { 12.0 });
    let body = match tone {
        Tone::Dim => body.fill(Tone::Panel).stroke(Tone::Wire, 1.0),
        _ => body.fill(tone.shade(Shade::Wash)).stroke(tone.shade(Shade::Strong), 1.0),
    };
    let room = area.width - 6.0;
    let rise = if wordings.is_empty() { 0.0 } else { 7.5 };
    let is_roomy = area.height >= 40.0 && Font::BODY_BOLD.width(name) <= room;
    let font = if is_roomy { Font::BODY_BOLD } else { Font::SMALL_BOLD };
    let name = font.fit(area.center().offset(0.0, -rise), &[name], room).middle();
    let detail = Font::SMALL.whole(area.center().offset(0.0, 7.5), wordings, room).map(|it| it.middle().tone(tone));
    let body = body.dash(if has_ended { Dash::Dashed } else { Dash::Solid });
    [body, name.into()].into_iter().chain(detail.map(Part::from)).collect()
}
