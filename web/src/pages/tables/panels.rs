//! The table of [`Part::Panels`], which maps a panel's name in a lesson or a figure to its component.

use course::{Panel, Settings};
use ui::loading::parts::{Part, lazy};
use ui::panels::code::Code;
use ui::panels::counter::Counter;
use ui::panels::describe::Describe;
use ui::panels::differences::Differences;
use ui::panels::hash_steps::HashSteps;
use ui::panels::key_bytes::KeyBytes;
use ui::panels::log::Log;
use ui::panels::residue_wheel::ResidueWheel;
use ui::panels::sign_rules::SignRules;
use ui::panels::strip::HashStrip;
use ui::panels::terminal::Terminal;
use ui::session::Session;
use ui::tables::Panels;
use yew::{Html, html};

pub(crate) static PANELS: Panels = Panels {
    differences: |session| html! { <Differences session={session.clone()} /> },
    lesson_panel,
    named: named_panels,
};

/// The panel that a lesson opens.
fn lesson_panel(panel: Panel, session: &Session, settings: &Settings) -> Html {
    let session = session.clone();
    match panel {
        Panel::HashSteps => html! { <HashSteps {session} /> },
        Panel::SignRules => html! { <SignRules {session} /> },
        Panel::KeyBytes => html! { <KeyBytes {session} /> },
        Panel::ResidueWheel => html! { <ResidueWheel {session} grow={settings.grow} /> },
        Panel::Terminal => lazy(Part::Console, move || html! { <Terminal session={session.clone()} /> }),
        Panel::Counter => html! { <Counter {session} /> },
        Panel::AssignorBench => lazy(Part::Tools, || (super::tools().assignor_bench)()),
    }
}

/// The panels with these names, one below the other.
fn named_panels(session: &Session, settings: &Settings, named: &[String], generation: u32) -> Html {
    let of_lessons = Panel::ALL.into_iter().map(|panel| (panel.name(), lesson_panel(panel, session, settings)));
    let strip = [("strip", html! { <HashStrip session={session.clone()} /> })];
    let last = [
        ("code", html! { <Code session={session.clone()} /> }),
        ("describe", html! { <Describe session={session.clone()} /> }),
        ("log", html! { <Log session={session.clone()} filters=false /> }),
    ];
    let shown = strip.into_iter().chain(of_lessons).chain(last).filter(|(name, _)| named.iter().any(|it| it == name));
    shown
        .map(|(name, panel)| html! { <div key={format!("{name}-{generation}")} class="widget-panel">{ panel }</div> })
        .collect()
}
