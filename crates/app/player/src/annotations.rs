//! What a lesson changes in any view's picture: it hides buttons, points at a control, and adds a callout.

use std::rc::Rc;

use course::Callout;
use picture::{Action, Item, ItemId, Picture, Tone, ViewChange};

use crate::callout;
use crate::offered::{self, keep_buttons};

/// How the ids begin of the items that are only controls.
const DRAWN_BUTTON: &str = "bolt:";
const DRAWN_GRIP: &str = "grip:";
/// Beside a picture up to this wide, a goal's card always shows its settings for phones.
const PHONE_WIDTH_MAX: f32 = 480.0;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Annotations {
    /// The commands that stay, as [`keep_buttons`] takes them. `None` keeps all.
    pub buttons: Option<Vec<String>>,
    /// Nothing in the picture gives a command.
    pub is_read_only: bool,
    /// The control for this action gets a ring.
    pub hinted: Option<Action>,
    pub callout: Option<Callout>,
    /// The learner's moves have not met the goal, so the headline must not look like success, and
    /// "Why?" must not give the solution away.
    pub is_goal_unmet: bool,
    /// A click on a client selects it for the inspector, and opens no menu of faults.
    pub examines_clients: bool,
    /// The settings that a goal's card has, so that the picture has no switch for them.
    pub in_card: Vec<String>,
    /// Those that it has only on a phone.
    pub in_phone_card: Vec<String>,
}

impl Annotations {
    pub fn apply(&self, picture: &mut Picture) {
        // Remove the commands that the learner may not give.
        if let Some(kept) = &self.buttons {
            keep_buttons(picture, kept);
        }
        if self.is_read_only {
            keep_buttons(picture, &[]);
            picture.items.retain(|item| !is_of_kind(item, DRAWN_BUTTON));
        }

        // An unmet goal must neither look like a success nor have its solution explained.
        if self.is_goal_unmet {
            views::withhold_approval(picture);
            crate::headline::remove_controls(picture);
        }

        // A setting in the goal's card needs no second control in the picture.
        offered::remove_switches(picture, &self.in_card);
        if picture.size.width <= PHONE_WIDTH_MAX {
            offered::remove_switches(picture, &self.in_phone_card);
        }

        // A click on a client selects it instead of opening its menu.
        if self.examines_clients {
            let is_client =
                |item: &&mut Rc<Item>| matches!(item.id.parse(), Ok(ItemId::Producer(_) | ItemId::Consumer(_)));
            for client in picture.items.iter_mut().filter(is_client).map(Rc::make_mut) {
                client.menu.clear();
                client.click = Some(Action::View(ViewChange::Select(client.id.clone())));
            }
        }

        // The ring and the callout come last, because their places depend on the controls that are left.
        if let Some(area) = self.hinted.as_ref().and_then(|action| offered::place_of(picture, action)) {
            picture.add(callout::ring("hint", area, picture, Tone::Accent));
        }
        if let Some(item) = self.callout.as_ref().and_then(|written| callout::item(picture, written)) {
            picture.add(item);
        }
    }
}

/// A picture for a file, where nothing can be pressed or dragged.
pub fn without_controls(mut picture: Picture) -> Picture {
    for control in std::mem::take(&mut picture.controls) {
        picture.items.retain(|item| item.id.strip_prefix("caption:") != Some(&control.id));
    }
    picture.items.retain(|item| !is_of_kind(item, DRAWN_BUTTON) && !is_of_kind(item, DRAWN_GRIP));
    picture
}

/// The ids of a compared run have a prefix such as `run-1/`.
fn is_of_kind(item: &Item, kind: &str) -> bool {
    let in_run = item.id.strip_prefix("run-").and_then(|rest| rest.split_once('/'));
    in_run.map_or(&*item.id, |(_, id)| id).starts_with(kind)
}
