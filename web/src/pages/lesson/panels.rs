//! Maps a panel's name in a lesson file to its component.

use course::{Panel, Settings};
use ui::panels::counter::Counter;
use ui::panels::hash_steps::HashSteps;
use ui::panels::key_bytes::KeyBytes;
use ui::panels::residue_wheel::ResidueWheel;
use ui::panels::sign_rules::SignRules;
use ui::panels::terminal::Terminal;
use ui::session::Session;
use yew::{Html, html};

use crate::pages::assign::AssignorBench;

/// The panel that a lesson opens; `None` for a name that stands for a view.
pub fn lesson_panel(panel: Panel, session: &Session, settings: &Settings) -> Option<Html> {
    let session = session.clone();
    Some(match panel {
        Panel::HashSteps => html! { <HashSteps {session} /> },
        Panel::SignRules => html! { <SignRules {session} /> },
        Panel::KeyBytes => html! { <KeyBytes {session} /> },
        Panel::ResidueWheel => html! { <ResidueWheel {session} grow={settings.grow} /> },
        Panel::Terminal => html! { <Terminal {session} /> },
        Panel::Counter => html! { <Counter {session} /> },
        Panel::AssignorBench => html! { <AssignorBench /> },
        _ => return None,
    })
}
