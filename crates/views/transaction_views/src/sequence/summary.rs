//! What the rows amount to: the outcome of the transaction, what is left out, the summary and the facts.

use std::collections::BTreeMap;

use engine::transaction::{MarkerKind, TransactionEvent, TransactionState};
use engine::{Event, EventKind, NodeId};
use picture::{Area, Dash, Item, Picture, Swatch, Tone};
use viewkit::{Font, Input};

use super::scope::{Scope, clock, sent};
use super::{Diagram, controls, followers, timeouts};
use crate::transaction::marker_of;

pub fn name(input: &Input<'_>, node: &NodeId) -> String {
    match node {
        NodeId::Producer { name } | NodeId::Consumer { name } => {
            crate::owner::of(input, name).unwrap_or(input.subject.label(name)).to_owned()
        }
        _ if *node == super::participants::ANY_BROKER => "Any broker".to_owned(),
        _ if *node == super::participants::TRANSACTION_LOG => "Transaction log".to_owned(),
        NodeId::Broker { id } => input.subject.broker_label(*id).map_or_else(|| format!("Broker {id}"), str::to_owned),
        NodeId::Controller => "Controller".to_owned(),
        NodeId::Admin => "Admin client".to_owned(),
    }
}

/// How the latest transaction ends.
#[derive(Clone, Copy, PartialEq)]
pub enum Ending {
    /// None has begun.
    Nothing,
    /// It does not end within sight.
    Open,
    /// It ends like this; whether it has by now.
    Ends(MarkerKind, bool),
}

impl Ending {
    pub fn of<'a>(input: &Input<'a>, scope: &Scope) -> Option<Ending> {
        let Scope::Records(focus) = scope else { return None };
        let logged = |event: &'a Event| match &event.kind {
            EventKind::Transaction(TransactionEvent::TransactionStateLogged { transactional_id, state, .. }) => {
                Some((transactional_id, *state)).filter(|(id, _)| focus.as_ref().is_none_or(|focus| focus == *id))
            }
            _ => None,
        };
        let run = input.run();
        let mut past = run.past.iter().rev().filter_map(logged).peekable();
        let id = past.peek()?.0;
        // A new producer's `Empty` does not take back how its predecessor's transaction ended.
        let state =
            past.find(|(other, state)| *other == id && *state != TransactionState::Empty).map(|(_, state)| state);
        if let Some(marker) = state.filter(|state| state.is_over()).and_then(marker_of) {
            return Some(Ending::Ends(marker, true));
        }
        let visible_future: &[Event] = if input.shows_future { run.future } else { &[] };
        let future = visible_future.iter().filter_map(logged);
        let mut states = future.filter(|(other, _)| *other == id).map(|(_, state)| state);
        // A decision that was written but not replicated can be lost, so the final state counts if it is in sight.
        let last = states.clone().filter(|state| state.is_over()).find_map(marker_of);
        Some(match last.or(state.and_then(marker_of)).or_else(|| states.find_map(marker_of)) {
            Some(marker) => Ending::Ends(marker, false),
            None if state.is_some() => Ending::Open,
            None => Ending::Nothing,
        })
    }

    /// Its fact, a short headline, and the end of a sentence about the transaction.
    pub fn words(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Ending::Nothing => ("none", "Nothing to decide", "has written nothing"),
            Ending::Open => ("open", "Still open", "is still open"),
            Ending::Ends(MarkerKind::Commit, true) => ("commit", "Committed", "is committed"),
            Ending::Ends(MarkerKind::Commit, false) => ("commit", "Will commit", "will commit"),
            Ending::Ends(MarkerKind::Abort, true) => ("abort", "Aborted", "is aborted"),
            Ending::Ends(MarkerKind::Abort, false) => ("abort", "Will abort", "will abort"),
        }
    }
}

/// How many requests were sent before the first row that is drawn.
fn earlier_requests(diagram: &Diagram<'_>, scope: &Scope) -> u64 {
    let Diagram { input, excerpt, placement, participants, .. } = diagram;
    let Some(first) = excerpt.rows.first() else { return 0 };
    let is_request = |event: &&Event| sent(event).is_some_and(|it| !it.is_response) && scope.holds(event);
    let earlier = followers::visible(input.run().past, input.subject).take_while(|event| event.moment < first.moment);
    let earlier = earlier.skip_while(|event| event.moment.time < participants.digest.interests.from).filter(is_request);
    let cut = earlier.filter(|event| participants.digest.shows(event) && participants.lane_of(event).is_some());
    let above =
        excerpt.messages.iter().filter(|it| it.sent.is_some() && it.row.is_some_and(|row| row < placement.first));
    (cut.count() + above.filter(|it| !it.is_response()).count()) as u64
}

pub fn footer(picture: &mut Picture, diagram: &Diagram<'_>, scope: &Scope) {
    let Diagram { input, excerpt, placement, participants, .. } = diagram;
    let mut rest = diagram.frame.footer.inset(6.0, 1.0);

    // Draw the countdown of the next timeout below its broker's lifeline, or at the right edge.
    if let Some((countdown, broker)) = timeouts::next(input, scope) {
        let lane = broker.and_then(|id| participants.place(&NodeId::Broker { id }));
        let width = (rest.width - 110.0).min(340.0);
        let x = lane.map_or(rest.right(), |lane| diagram.frame.x(lane) - 9.0);
        let area = Area { x: x.max(rest.x + 110.0).min(rest.right() - width), width, ..rest };
        countdown.draw(picture, input, area);
        rest.width = area.x - rest.x - 4.0;
    }

    // Count the requests above the first visible row, or the events if there are no such requests.
    let above = excerpt.rows[..placement.first].iter().filter(|row| !row.is_folded(&diagram.frame));
    let (earlier, noun) = match earlier_requests(diagram, scope) {
        0 => (above.count() as u64, "event"),
        count => (count, "request"),
    };

    // List everything that the diagram leaves out.
    let has_later = placement.first + placement.spots.len() < excerpt.rows.len() || excerpt.is_cut.1;
    let requests = (earlier > 0).then(|| units::count(earlier, &format!("earlier {noun}")));
    let later = has_later.then(|| "later requests".to_owned());
    let others = (participants.left_out > 0).then(|| units::count(participants.left_out, "participant"));
    let mut down = controls::processes(input);
    down.retain(|(node, is_down)| *is_down && participants.place(node).is_none());
    let down = (!down.is_empty()).then(|| match &down[..] {
        [(node, _)] => format!("{} (down)", name(input, node)),
        _ => format!("{} that are down", down.len()),
    });
    let setup = participants.digest.omits_setup.then(|| "routine requests".to_owned());
    let missing: Vec<&str> =
        [&requests, &others, &down, &later, &setup].into_iter().flatten().map(String::as_str).collect();

    // Draw as much of that list as fits beside the countdown.
    let said =
        if missing.is_empty() { "Not to scale".to_owned() } else { format!("Not shown: {}", missing.join(", ")) };
    let mut wordings = vec![said.clone()];
    wordings.extend((1..=missing.len()).rev().map(|count| format!("+ {}", missing[..count].join(", "))));
    wordings.extend((earlier > 0).then(|| format!("+ {earlier} earlier")));
    let line = Font::SMALL.whole(rest.at(0.0, 0.5).offset(6.0, 0.0), &wordings, rest.width - 6.0);
    let note = Item::new("left-out").with_all(line.map(|it| it.tone(Tone::Faint))).label(said);
    picture.add(note.omitting(participants.left_out as u64, "participant").omitting(earlier, noun));

    // Explain the styles in the legend.
    picture.explain(Swatch::Arrow(Dash::Solid), Tone::Ink, "Request");
    picture.explain(Swatch::Arrow(Dash::Dashed), Tone::Dim, "Response");
    if !diagram.is_finished() {
        picture.explain(Swatch::Outline, Tone::Dim, "Still to come");
    }
}

pub fn facts(picture: &mut Picture, input: &Input<'_>, scope: &Scope) {
    let mut requests = BTreeMap::new();
    for message in input.run().past.iter().filter_map(sent).filter(|it| !followers::is_fetch(it)) {
        *requests.entry(message.api).or_insert(0) += usize::from(!message.is_response);
    }
    requests.into_iter().for_each(|(api, count)| picture.fact(format!("requests.{api}"), count));
    let is_marker =
        |event: &&Event| matches!(event.kind, EventKind::Transaction(TransactionEvent::MarkerAppended { .. }));
    picture.fact("markers", input.run().past.iter().filter(is_marker).count());
    picture.fact("state_at_crash", state_at_crash(input).map_or("none", TransactionState::name));
    picture.fact("in_flight", input.run().snapshot.in_flight.len());
    picture.fact("outcome", Ending::of(input, scope).unwrap_or(Ending::Nothing).words().0);
}

fn state_at_crash(input: &Input<'_>) -> Option<TransactionState> {
    let mut latest = None;
    for event in input.run().events() {
        match &event.kind {
            EventKind::Transaction(TransactionEvent::TransactionStateLogged { state, .. }) => latest = Some(*state),
            EventKind::Transaction(TransactionEvent::ClientCrashed { client: NodeId::Producer { .. } }) => {
                return latest;
            }
            _ => {}
        }
    }
    None
}

pub fn summary(Diagram { input, excerpt, .. }: &Diagram<'_>, scope: &Scope) -> String {
    let crash = input.run().past.iter().rev().find_map(|event| match &event.kind {
        EventKind::Transaction(TransactionEvent::ClientCrashed { client }) => Some((client.clone(), event)),
        EventKind::BrokerStopped { broker, is_clean: false } => Some((NodeId::Broker { id: *broker }, event)),
        _ => None,
    });
    let drawn = excerpt.rows[..excerpt.present].iter().filter_map(|row| Some(excerpt.messages[row.message?].view));
    let request = drawn.rev().find(|message| !message.is_response);
    let crash = crash.map(|(node, event)| format!("{} crashed at {}.", name(input, &node), clock(event.moment.time)));
    let request = request.map_or("No request has been sent yet.".to_owned(), |message| {
        let from = name(input, &message.from);
        let to = name(input, &message.to);
        format!("The latest request is {}, from {from} to {to} at {}.", message.api, clock(message.sent.time))
    });
    let outcome = Ending::of(input, scope).map(|outcome| format!("The transaction {}.", outcome.words().2));
    [crash, Some(request), outcome].into_iter().flatten().collect::<Vec<_>>().join(" ")
}
