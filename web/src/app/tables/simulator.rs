//! The table of [`crate::parts::Part::Simulator`].

use std::collections::BTreeMap;

use yew::{Html, html};

use crate::app::glossary::TermDialog;
use crate::app::home::cards::{self, Chapter, Completion};
use crate::app::home::run_tab::{Clip, RunTab};
use crate::app::overlay::Overlay;
use crate::app::router::Location;
use crate::app::share;
use crate::parts::Task;

/// The ways into the simulator.
pub struct Simulator {
    /// A tab of the home page that plays a lesson.
    pub run_tab: fn(&'static Clip) -> Html,
    /// The dialog that explains a term, and the debugging counters.
    pub overlays: fn(&Location) -> Html,
    /// How far the user has got in each lesson.
    pub completions: fn(Vec<Chapter>) -> Task<BTreeMap<String, Completion>>,
    /// Removes secrets from old links in the storage and in the address.
    pub scrub_links: fn(),
}

pub(crate) static SIMULATOR: Simulator = Simulator {
    run_tab: |clip| html! { <RunTab key={clip.lesson} {clip} /> },
    overlays: |location| html! { <><TermDialog /><Overlay is_asked={location.option("debug").is_some()} /></> },
    completions: |chapters| Box::pin(async move { cards::completions(&chapters).await }),
    scrub_links: share::scrub_links,
};
