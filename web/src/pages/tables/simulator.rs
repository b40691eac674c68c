//! The table of [`crate::loading::parts::Part::Simulator`].

use yew::{Html, html};

use crate::pages::home::run_tab::{Clip, RunTab};
use crate::ui::glossary::TermDialog;
use crate::ui::overlay::Overlay;
use crate::ui::router::Location;

/// Entry points to the simulator.
pub struct Simulator {
    /// A tab of the home page that plays a lesson.
    pub run_tab: fn(&'static Clip) -> Html,
    /// The dialog that explains a term, and the debugging counters.
    pub overlays: fn(&Location) -> Html,
}

pub(crate) static SIMULATOR: Simulator = Simulator {
    run_tab: |clip| html! { <RunTab key={clip.lesson} {clip} /> },
    overlays: |location| html! { <><TermDialog /><Overlay is_asked={location.option("debug").is_some()} /></> },
};
