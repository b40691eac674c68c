//! The table of [`ui::loading::parts::Part::Simulator`].

use player::Sandbox;
use ui::glossary::TermDialog;
use ui::overlay::Overlay;
use ui::router::Location;
use yew::{Html, html};

use crate::pages::home::sandbox_tab::SandboxTab;

/// Entry points to the simulator.
pub struct Simulator {
    /// A tab of the home page, and whether it is open.
    pub sandbox_tab: fn(&'static Sandbox, bool) -> Html,
    /// The dialog that explains a term, and the debugging counters.
    pub overlays: fn(&Location) -> Html,
}

pub(crate) static SIMULATOR: Simulator = Simulator {
    sandbox_tab: |sandbox, is_open| html! { <SandboxTab {sandbox} {is_open} /> },
    overlays: |location| html! { <><TermDialog /><Overlay is_asked={location.option("debug").is_some()} /></> },
};
