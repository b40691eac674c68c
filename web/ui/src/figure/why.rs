//! Opens the "Why?" panel of a figure. The panel itself is a part that loads on demand.

pub mod panel;
mod sections;

use picture::Action;
use player::Player;
use presentation::why::DecidingConfig;
use yew::{AttrValue, Callback, Html, NodeRef, Properties, html};

use super::OnAction;
use crate::loading::parts::{Part, lazy, tables};
use crate::session::Session;

/// Renders the control that changes a config, or returns `None` if that config cannot be changed.
pub type ConfigEditor = Callback<DecidingConfig, Option<Html>>;

#[derive(Clone, PartialEq, Properties)]
pub struct WhyProps {
    pub session: Session,
    /// What the button was pressed for, as [`views::Question::parse`] reads it.
    pub question: AttrValue,
    /// The figure that the panel lies in.
    pub figure: NodeRef,
    /// Carries out "Skip ahead".
    pub on_action: OnAction,
    /// Without it, the config is read-only.
    pub config_editor: Option<ConfigEditor>,
    pub onclose: Callback<()>,
}

pub type WhyPanel = fn(WhyProps) -> Html;

tables! {
    why_panel, WHY_PANEL: WhyPanel;
}

/// Pauses the run and closes the open card, which would share the panel's place.
pub(super) fn prepare(player: &mut Player) {
    // A picture that stops in mid-motion is only a blend, whose countdown could differ from that of the panel.
    let is_moving = player.is_playing() && !player.is_replaying();
    let shown_time = player.shown_time();
    player.pause();
    if is_moving {
        player.seek(shown_time);
    }
    let subject = player.subject();
    if let Some(id) = subject.selection.clone().filter(|id| subject.options.opens_cards && views::has_card(id)) {
        // Selecting it again clears the selection, which cannot fail.
        drop(player.perform(&Action::Select(id)));
    }
}

pub(super) fn render(props: WhyProps) -> Html {
    html! { <div class="why">{ lazy(Part::Why, move || why_panel()(props.clone())) }</div> }
}
