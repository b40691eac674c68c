//! What the rows amount to: the outcome of the transaction, what is left out, the summary and the facts.

use std::collections::BTreeMap;

use engine::transaction::{MarkerKind, TransactionEvent, TransactionState};
use engine::{Event, EventKind, NodeId};
use picture::{Area, Dash, Face, Item, Picture, Swatch, Tone, font, point, text};
use viewkit::{Input, font_size};

use super::scope::{Scope, clock};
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
        let future = run.future.iter().filter(|_| input.shows_future).filter_map(logged);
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
    let Some(first) = excerpt.rows.get(placement.first) else { return 0 };
    let is_from_start = placement.first == 0
        && !excerpt.is_cut.0
        && followers::visible(input.run().past, input.subject).count() < 2 * super::scope::NEARBY;
    if is_from_start {
        return 0;
    }
    let is_request = |event: &&Event| matches!(&event.kind, EventKind::MessageSent { message } if !message.is_response);
    let earlier = followers::visible(input.run().past, input.subject).take_while(|event| event.moment < first.moment);
    let earlier = earlier.skip_while(|event| event.moment.time.0 < super::scope::start(input.subject, input.now));
    earlier.filter(is_request).filter(|event| scope.holds(event) && participants.lane_of(event).is_some()).count()
        as u64
}

pub fn footer(picture: &mut Picture, diagram: &Diagram<'_>, scope: &Scope) {
    let Diagram { input, excerpt, placement, participants, .. } = diagram;
    let mut rest = diagram.frame.footer.inset(6.0, 1.0);
    if let Some((countdown, broker)) = timeouts::next(input, scope) {
        let (lane, width) =
            (broker.and_then(|id| participants.place(&NodeId::Broker { id })), (rest.width - 110.0).min(340.0));
        let x = lane.map_or(rest.right(), |lane| diagram.frame.x(lane, participants.lanes.len()) - 9.0);
        let area = Area { x: x.max(rest.x + 110.0).min(rest.right() - width), width, ..rest };
        countdown.draw(picture, input, area);
        rest.width = area.x - rest.x - 4.0;
    }
    let earlier = earlier_requests(diagram, scope);
    let has_later = placement.first + placement.spots.len() < excerpt.rows.len() || excerpt.is_cut.1;
    let requests = (earlier > 0).then(|| units::count(earlier, "earlier request"));
    let later = has_later.then(|| if earlier > 0 { "later ones" } else { "later requests" }.to_owned());
    let others = (participants.left_out > 0).then(|| units::count(participants.left_out, "participant"));
    let mut down = controls::processes(input);
    down.retain(|(node, is_down)| *is_down && participants.place(node).is_none());
    let down = (!down.is_empty()).then(|| match &down[..] {
        _ if !input.subject.is_figure() => format!("{} crashed", down.len()),
        [(node, _)] => format!("{} (down)", name(input, node)),
        _ => format!("{} that are down", down.len()),
    });
    let setup = participants.digest.as_ref().filter(|it| it.omits_setup).map(|_| "routine requests".to_owned());
    let missing: Vec<&str> =
        [&down, &others, &requests, &later, &setup].into_iter().flatten().map(String::as_str).collect();
    let said =
        if missing.is_empty() { "Not to scale".to_owned() } else { format!("Not shown: {}", missing.join(", ")) };
    let short = missing.first().map_or(said.clone(), |first| format!("+ {first}"));
    let shown = font::first_that_fits(&[said.as_str(), &short, ""], font_size::SMALL, Face::Sans, rest.width - 6.0);
    let line = text(point(rest.x + 6.0, rest.center().y), shown).size(font_size::SMALL).tone(Tone::Faint);
    let note = Item::new("left-out").with(line).label(said);
    picture.add(
        note.omitting(participants.left_out as u64, "participant")
            .omitting(earlier.max(u64::from(diagram.frame.is_level && placement.first > 0)), "request"),
    );
    picture.explain(Swatch::Arrow(Dash::Solid), Tone::Ink, "Request");
    picture.explain(Swatch::Arrow(Dash::Dashed), Tone::Dim, "Response");
    if !diagram.is_finished() {
        picture.explain(Swatch::Outline, Tone::Dim, "Still to come");
    }
}

pub fn facts(picture: &mut Picture, input: &Input<'_>, scope: &Scope) {
    let mut requests = BTreeMap::new();
    for event in input.run().past {
        if let EventKind::MessageSent { message } = &event.kind
            && !followers::is_fetch(message)
        {
            *requests.entry(message.api).or_insert(0) += usize::from(!message.is_response);
        }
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

pub fn summary(input: &Input<'_>, scope: &Scope, past: &[&Event]) -> String {
    let crash = past.iter().rev().find_map(|event| match &event.kind {
        EventKind::Transaction(TransactionEvent::ClientCrashed { client }) => Some((client.clone(), event)),
        EventKind::BrokerStopped { broker, is_clean: false } => Some((NodeId::Broker { id: *broker }, event)),
        _ => None,
    });
    let request = past.iter().rev().find_map(|event| match &event.kind {
        EventKind::MessageSent { message } if !message.is_response => Some(message),
        _ => None,
    });
    let crash = crash.map(|(node, event)| format!("{} crashed at {}.", name(input, &node), clock(event.moment.time)));
    let request = request.map_or("No request has been sent yet.".to_owned(), |message| {
        let (from, to) = (name(input, &message.from), name(input, &message.to));
        format!("The latest request is {}, from {from} to {to} at {}.", message.api, clock(message.sent.time))
    });
    let outcome = Ending::of(input, scope).map(|outcome| format!("The transaction {}.", outcome.words().2));
    [crash, Some(request), outcome].into_iter().flatten().collect::<Vec<_>>().join(" ")
}
