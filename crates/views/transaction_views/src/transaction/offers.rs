//! What a user can do in the picture: the buttons and the menu of a producer, and the Transactions switch.

use analysis::noun::translated_noun;
use engine::Command;
use engine::scenario::ProducerSpec;
use engine::snapshot::ProducerSnapshot;
use engine::transaction::ClientState;
use messages::{Message, msg, tr};
use moves::actions;
use moves::actions::Verb;
use moves::variation;
use picture::{Action, ButtonStyle, ButtonVariant, Control, ControlKind, ItemId, MoveId, Segment};
use viewkit::buttons::is_listed;
use viewkit::{Find, Input, Menu, Offers, Press, click, live, switches};

use super::application::{Cursor, Output, first_key};
use super::model::Model;

const NO_TRANSACTION: Message = msg!("Without transactions, each record is final as soon as it is written.");
/// With more topics, and on a phone, one Send button writes to them in turn.
const SEND_BUTTONS_MAX: usize = 2;
/// A wider button does not name its topic.
const SEND_WIDTH_MAX: f32 = 136.0;

/// Transactions off or on, where the run can be replayed either way. The playground has Compare for that.
pub fn switch(input: &Input<'_>) -> Option<Control> {
    let current = variation::current(input.run().scenario, "transactions")?;
    switches::choice(input, "transactions", tr!("Transactions"), &[("off", tr!("Off")), ("on", tr!("On"))], &current)
}

/// The size of a workload's transactions.
pub fn size_switch(input: &Input<'_>) -> Option<Control> {
    const SETTING: &str = "records_per_transaction";
    let current = variation::current(input.run().scenario, SETTING)?;
    let has_size = |spec: &&ProducerSpec| spec.workload.as_ref().is_some_and(|it| it.records_per_transaction.is_some());
    let producer = input.run().scenario.producers.iter().find(has_size).map_or("", |spec| &spec.name);
    switches::choice(
        input,
        &live::setting(input, SETTING, &ItemId::producer(producer)),
        tr!("Records per transaction"),
        &["1", "10", "100", "500"].map(|it| (it, it)),
        &current,
    )
}

/// Adds a transactional producer, and a topic if there is none. If the page limits the controls, it commits a record.
pub fn add_producer(input: &Input<'_>) -> Option<Segment> {
    if !input.subject.may_adjust("commands") {
        return None;
    }

    // Pick an unused name, and create a topic if the cluster has none.
    let names = std::iter::once("writer".to_owned()).chain((2..).map(|number: u32| format!("writer-{number}")));
    let name = input.run().state().unused_name(names);
    let existing = input.run().snapshot.user_topics().next();
    let topic = existing.map_or("orders", |topic| &topic.name);
    let mut commands = Vec::from_iter(existing.is_none().then(|| actions::new_topic(input.run().snapshot, topic, 2)));

    // The producer's name is also its transactional ID.
    commands.extend(actions::restart_producer(ProducerSpec {
        name: name.clone(),
        client: "java".to_owned(),
        configs: ordering::map([("transactional.id".to_owned(), name.clone())]),
        ..Default::default()
    }));

    // Run one transaction, unless the user has all the moves to do so.
    if input.subject.adjustable.is_some() {
        commands.push(Command::BeginTransaction { producer: name.clone() });
        commands.push(actions::record(&name, topic, Some(&first_key(topic)), Some(&name), Some(0)));
        commands.push(Command::CommitTransaction { producer: name, timeout_ms: None });
    }
    Some(Press::ADD_TRANSACTIONAL_PRODUCER.entry(tr!("Add a transactional producer"), click::run(&commands)))
}

fn offers(model: &Model<'_>, producer: &ProducerSnapshot, cursor: &Cursor, send: Option<Command>) -> Offers {
    Offers::of(&model.input, |state| {
        let mut offers = actions::producer(state, &producer.name, send);
        offers.retain(|offer| !matches!(offer.verb, Verb::DropResponse | Verb::StopSending | Verb::ResumeSending));
        // After a timeout, the client must abort too before it can begin again.
        if cursor.has_timed_out
            && producer.client_state == Some(ClientState::InTransaction)
            && let Some(Ok(commands)) = offers.iter_mut().find(|it| it.verb == Verb::Send).map(|it| &mut it.commands)
        {
            commands.insert(0, Command::AbortTransaction { producer: producer.name.to_string(), timeout_ms: None });
            commands.insert(1, Command::BeginTransaction { producer: producer.name.to_string() });
        }
        offers
    })
}

fn send_label(topic: &str) -> String {
    // Translators: {record} is a word from a topic's name, such as "fare". The button is small.
    tr!("Send {record}", record = translated_noun(topic))
}

/// Returns a producer's buttons and its menu. Without `has_all`, its only button crashes it or brings it back.
pub fn of_producer(
    model: &Model<'_>,
    producer: &ProducerSnapshot,
    outputs: &[Output],
    cursor: &Cursor,
    has_all: bool,
) -> (Vec<Control>, Menu) {
    let item = ItemId::producer(&producer.name).to_string();
    let title = model.title(&producer.name);
    let button = |id: &str, name: MoveId, text: &str, action: Action| {
        let label = tr!("{label}: {value}", label = text, value = title);
        let kind = ControlKind::Button(action, ButtonStyle::text(text, ButtonVariant::Plain));
        Control::new(format!("{item}/{id}"), label, kind).named(name.on(&item))
    };

    // Each topic has its own offers, because the record of its next job differs.
    let sending = |index: usize| {
        let send = outputs.get(index).map(|output| output.send(model, &producer.name, cursor.next(index)));
        offers(model, producer, cursor, send)
    };
    let all = sending(cursor.next_output(outputs));
    let mut menu = all.menu();
    let mut buttons = Vec::new();
    for (index, Output { topic, .. }) in outputs.iter().enumerate() {
        let Some(action) = sending(index).action(Verb::Send) else { continue };
        let name = Press::of(Verb::Send).with(topic);
        if outputs.len() > 1 {
            menu.push(Segment::new(send_label(topic), action.clone()).named(name.clone()));
        } else if let Some(entry) = menu.iter_mut().find(|entry| entry.action == action) {
            // A lesson can name the topic in its move, even if the button has no room for that.
            *entry = entry.clone().named(name.clone());
        }
        buttons.push(button(&format!("send:{topic}"), name, &send_label(topic), action));
    }
    let most = if model.input.size.is_narrow() { 1 } else { SEND_BUTTONS_MAX };
    if outputs.len() > most || buttons.iter().any(|button| button.natural_width() > SEND_WIDTH_MAX) {
        buttons = Vec::from_iter(all.button(&item, title, &[Verb::Send]));
    }

    // Commit and Abort stay in place while the producer is down, and while transactions are switched off.
    let subject = model.input.subject;
    let reason = match producer.transactional_id {
        Some(_) => Some(tr!("The producer is not running. Restart it first.")),
        None => switch(&model.input).map(|_| NO_TRANSACTION.text()),
    };
    let reason = reason.filter(|_| !buttons.is_empty());
    buttons.retain(|_| is_listed(subject, Verb::Send));
    for (id, verb) in
        [("commit", Verb::Commit), ("abort", Verb::Abort)].into_iter().filter(|it| is_listed(subject, it.1))
    {
        let refusal =
            |reason: &str| button(id, Press::of(verb).into(), verb.label(), Action::Refuse(reason.to_owned()));
        let offered =
            all.button(&item, title, &[verb]).map(|control| Control { id: format!("{item}/{id}"), ..control });
        buttons.extend(offered.or_else(|| reason.map(refusal)));
    }
    buttons.retain(|_| has_all);

    // Among several producers, not all buttons may fit. For one that has stopped, the way back then matters most.
    let process = [Verb::Crash, Verb::Unfreeze, Verb::Restart];
    let way_back = [Verb::Unfreeze, Verb::Restart].into_iter().find(|verb| all.is_possible(*verb));
    let control = all.button(&item, title, way_back.as_ref().map_or(&process, std::slice::from_ref));
    let control = control.filter(|_| process.iter().any(|verb| is_listed(subject, *verb)));
    let place = if way_back.is_some() && model.flow.producers.len() > 1 { 0 } else { buttons.len() };
    buttons.splice(place..place, control.map(|control| Control { id: format!("{item}/crash"), ..control }));
    (buttons, menu)
}
