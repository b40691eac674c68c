//! The [`moves::actions`] on one thing, as buttons and as its menu.

use messages::tr;
use moves::actions::{Offer, State, Verb};
use picture::{Action, Area, ButtonStyle, ButtonVariant, Control, ControlKind, Icon, Item, ItemId, Picture, Segment};

use crate::{Input, Press, click, gap};

/// Entries of an item's menu.
pub type Menu = Vec<Segment>;

#[derive(Clone, Debug, Default)]
pub struct Offers {
    offers: Vec<Offer>,
    target: Option<String>,
}

/// A menu entry with the usual label and name of a verb.
pub fn verb_entry(verb: Verb, action: Action) -> Segment {
    Press::of(verb).entry(verb.label(), action)
}

/// An offer as an entry of a menu or a card.
pub fn offer_entry(offer: &Offer) -> Segment {
    verb_entry(offer.verb, action(offer))
}

fn action(offer: &Offer) -> Action {
    offer.commands.as_ref().map_or_else(|reason| Action::Refuse((*reason).to_owned()), |commands| click::run(commands))
}

impl Offers {
    /// For example, `Offers::of(input, |state| actions::broker(state, 2))`. Empty where the user may not act.
    pub fn of(input: &Input<'_>, list: impl FnOnce(State<'_>) -> Vec<Offer>) -> Offers {
        Offers::always(if input.subject.may_adjust("commands") { list(input.run().state()) } else { Vec::new() })
    }

    /// Actions that a view offers even in a lesson that allows no other commands.
    pub fn always(offers: Vec<Offer>) -> Offers {
        Offers { offers, target: None }
    }

    /// Names the thing that the buttons act on, where they are drawn on another item.
    #[must_use]
    pub fn on(self, target: ItemId) -> Offers {
        Offers { target: Some(target.into()), ..self }
    }

    pub fn action(&self, verb: Verb) -> Option<Action> {
        self.offers.iter().find(|offer| offer.verb == verb).map(action)
    }

    /// Whether a verb is offered and would not be refused.
    pub fn is_possible(&self, verb: Verb) -> bool {
        self.offers.iter().any(|offer| offer.verb == verb && offer.commands.is_ok())
    }

    /// A button for the first of these verbs that is offered, such as Crash or else Restart. Its id is `ITEM/VERB`
    /// with the first verb, so it keeps the keyboard focus when it turns into another. `title` names the thing.
    pub fn button(&self, item: &str, title: &str, verbs: &[Verb]) -> Option<Control> {
        let (verb, action) = verbs.iter().find_map(|verb| Some((*verb, self.action(*verb)?)))?;
        let variant = if verb == Verb::Commit { ButtonVariant::Primary } else { ButtonVariant::Plain };
        let kind = ControlKind::Button(action, ButtonStyle::text(verb.label(), variant));
        let id = format!("{item}/{}", verbs[0].id());
        let name = Press::of(verb).on(self.target.as_deref().unwrap_or(item));
        Some(Control::new(id, tr!("{label}: {value}", label = verb.label(), value = title), kind).named(name))
    }

    /// Puts a [button](Offers::button) for each list of verbs at the right end of `row`, the first one rightmost, for
    /// as long as `keep` of its width is left. Crash, Kill and their opposites shrink to icons. Returns what is left.
    pub fn place(
        &self,
        picture: &mut Picture,
        (item, title): (&str, &str),
        buttons: &[&[Verb]],
        mut row: Area,
        keep: f32,
    ) -> Area {
        let first = picture.controls.len();
        for verbs in buttons {
            let Some(mut button) = self.button(item, title, verbs) else { continue };
            let icon = verbs.iter().copied().find(|verb| self.action(*verb).is_some()).and_then(icon);
            let fits = |button: &Control| button.natural_width() + 4.0 + keep <= row.width;
            if let (false, Some(icon), ControlKind::Button(_, style)) = (fits(&button), icon, &mut button.kind) {
                *style = ButtonStyle::icon(icon);
            }
            if fits(&button) {
                (button.area, row) = row.split_right(button.natural_width(), gap::SMALL);
                picture.controls.insert(first, button);
            }
        }
        row
    }

    /// Everything that can be done now.
    pub fn menu(&self) -> Menu {
        let possible = self.offers.iter().filter(|offer| offer.commands.is_ok());
        possible.map(offer_entry).collect()
    }

    /// The item with that menu.
    pub fn attach(&self, item: Item) -> Item {
        self.menu().into_iter().fold(item, Item::offers)
    }
}

fn icon(verb: Verb) -> Option<Icon> {
    match verb {
        Verb::Crash | Verb::Kill => Some(Icon::Bolt),
        Verb::Restart | Verb::Start => Some(Icon::Restart),
        _ => None,
    }
}
