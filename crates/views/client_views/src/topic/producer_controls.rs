//! The controls of a producer in the overview.

use engine::snapshot::ProducerSnapshot;
use flow::Model;
use flow::process::is_running;
use flow::producer_status::{self, family};
use messages::tr;
use moves::actions::{Offer, Verb, streams};
use picture::{Action, ButtonStyle, ButtonVariant, Control, ControlKind, Segment};
use viewkit::{Offers, Press, libraries};

/// What a producer's main button does. It is the first of these that is possible.
const MAIN_VERBS: [Verb; 5] = [Verb::Restart, Verb::Unfreeze, Verb::Send, Verb::Abort, Verb::Crash];

/// The entries of the menu that selects a producer's client library.
fn library_entries(model: &Model<'_>, producer: &str) -> Vec<Segment> {
    if !model.may_command() {
        return Vec::new();
    }
    let mut entries = libraries::producer_entries(model.run.state(), producer);
    if !entries.is_empty() {
        entries.push(libraries::search_entry(producer));
    }
    entries
}

fn stopped() -> &'static str {
    tr!("The producer is not running. Restart it first.")
}

/// The menu of libraries. That of a producer that has stopped keeps its place, and says why it cannot switch.
fn library_menu(
    model: &Model<'_>,
    (id, name): (&str, &str),
    now: &ProducerSnapshot,
    mut entries: Vec<Segment>,
) -> Option<Control> {
    let chosen = entries.iter().find(|entry| entry.is_on);
    let current = chosen.map_or(producer_status::library_name(&now.client), |entry| &entry.label).to_owned();
    if model.may_command() && !is_running(now) {
        let refusal = Action::Refuse(stopped().to_owned());
        entries = vec![Press::MENU.entry(&current, refusal)];
    }
    if entries.is_empty() {
        return None;
    }
    let kind = ControlKind::Menu(entries, ButtonStyle::text(family(&current), ButtonVariant::Plain));
    Some(Control::new(format!("{id}/library"), tr!("Library: {name}"), kind).named(Press::MENU.on(id)))
}

/// Send, the buttons that begin or end a transaction, and the library menu.
pub fn all(model: &Model<'_>, (id, name): (&str, &str), now: &ProducerSnapshot, offers: &Offers) -> Vec<Control> {
    let button = |verbs: &[Verb]| offers.button(id, name, verbs).filter(|_| model.may_command());

    // A producer that cannot send offers the way out instead.
    let main = match MAIN_VERBS.into_iter().find(|verb| offers.is_possible(*verb)) {
        Some(Verb::Restart | Verb::Unfreeze) => button(&[Verb::Restart, Verb::Unfreeze]),
        Some(Verb::Abort) | None => button(&[Verb::Send]),
        Some(verb) => button(&[verb]),
    };

    // A crash disables the buttons of a transaction, and leaves them in their places.
    let ending = |verb: Verb| {
        let disabled = || Offers::always(vec![Offer { verb, commands: Err(stopped()) }]).button(id, name, &[verb]);
        let is_transactional = model.may_command() && now.transactional_id.is_some();
        button(&[verb]).or_else(|| if is_transactional { disabled() } else { None })
    };
    let menu = library_menu(model, (id, name), now, library_entries(model, &now.name));

    // A stream commits by itself, until the user begins a transaction. Only a lone producer has room to offer that.
    let spec = model.run.starts.producer(&now.name, model.run.snapshot.moment);
    let begin = spec.as_ref().and_then(streams::begin);
    let calls = match begin {
        Some(_) if model.producers.len() == 1 => [button(&[Verb::Begin]).map(|button| spelled_out(button, name)), None],
        Some(_) => [None, None],
        None => [ending(Verb::Commit), ending(Verb::Abort)],
    };
    [main].into_iter().chain(calls).chain([menu]).flatten().collect()
}

fn spelled_out(mut button: Control, producer: &str) -> Control {
    let words = tr!("Begin transaction");
    button.label = tr!("{label}: {value}", label = words, value = producer);
    if let ControlKind::Button(_, style) = &mut button.kind {
        *style = ButtonStyle::text(words, style.variant);
    }
    button
}
