//! The buttons that send a record with the key that is shown, or without a key.

use engine::Command;
use engine::scenario::ProducerSpec;
use messages::{Message, msg, tr};
use moves::actions;
use moves::actions::Verb;
use partitioner::encoding::Encoding;
use picture::{ButtonStyle, ButtonVariant, Control, ControlKind, Item};
use viewkit::{Offers, Press};

use super::model::Model;

const KEYLESS: Message = msg!("Send without a key");
/// Large enough for a few presses to fill a batch of the default size.
const KEYLESS_VALUE_BYTES: u32 = 4_000;

pub struct Sending {
    keyed: Offers,
    keyless: Offers,
}

/// The producer's actions, with a Send of this key.
pub fn offers(model: &Model<'_>, key: Option<&str>, encoding: Option<Encoding>) -> Offers {
    let name = &*model.source.producer.name;
    let mut send = actions::record(name, model.source.topic, key, key.map(|_| "order"), None);
    if let Command::Send { key_encoding, value_bytes, .. } = &mut send {
        *key_encoding = encoding.filter(|it| *it != Encoding::Utf8).map(|it| it.id());
        *value_bytes = key.is_none().then_some(KEYLESS_VALUE_BYTES);
    }
    flow::producer_status::offers(&model.input, name, Some(send))
}

/// Whether commands have decided what the producer sends, so that the scenario's settings may not reach its record.
/// It is false where the user may not send the record again in another form.
pub fn is_by_hand(model: &Model<'_>) -> bool {
    let declared = if model.input.subject.declares_added { model.source.workload } else { None };
    let is_own = |command: &Command| match command {
        Command::Send { producer: name, .. } | Command::ResumeWorkload { producer: name } => {
            **name == *model.source.producer.name
        }
        Command::SetWorkload { producer: name, workload } | Command::Producer(ProducerSpec { name, workload, .. }) => {
            let is_declared = declared.is_some() && (workload.is_none() || workload.as_ref() == declared);
            **name == *model.source.producer.name && !is_declared
        }
        _ => false,
    };
    let may_send = model.input.subject.may_adjust("commands") && !viewkit::buttons::are_limited(model.input.subject);
    may_send && model.run.past.iter().filter_map(viewkit::events::command).any(is_own)
}

impl Sending {
    pub fn new(model: &Model<'_>) -> Sending {
        let key = model.key.clone().or_else(|| model.source.planned_key(0));
        Sending {
            keyed: offers(model, Some(key.as_deref().unwrap_or("alice")), model.encoding()),
            keyless: offers(model, None, None),
        }
    }

    /// Send, or what brings the producer back, and then the button for a record without a key.
    pub fn buttons(&self, item: &str, title: &str, is_brief: bool) -> Vec<Control> {
        let send = self.keyed.button(item, title, &[Verb::Restart, Verb::Unfreeze, Verb::Send]);
        // Translators: This button sends a record without a key. It has room for about 8 characters.
        let text = if is_brief { tr!("No key" as "button") } else { KEYLESS.text() };
        let style = ButtonStyle::text(text, ButtonVariant::Plain);
        let keyless = self.keyless.action(Verb::Send).map(|action| {
            let id = format!("{item}/send-keyless");
            let label = tr!("{label}: {value}", label = KEYLESS, value = title);
            Control::new(id, label, ControlKind::Button(action, style)).named(Press::SEND_KEYLESS.on(item))
        });
        send.map(|send| Control { id: format!("{item}/send"), ..send }).into_iter().chain(keyless).collect()
    }

    /// The producer's card with its menu.
    pub fn attach(&self, card: Item) -> Item {
        let keyless = self.keyless.action(Verb::Send).into_iter();
        keyless.fold(self.keyed.attach(card), |card, action| {
            card.offers(Press::SEND_KEYLESS.entry(KEYLESS.text(), action))
        })
    }
}
