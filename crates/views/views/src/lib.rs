//! One view per question. A view is a pure function from runs and a size to a [`picture::Picture`].
//!
//! Views draw resting states only. Each names the [`Beat`]s worth seeing; the player draws a picture at every beat and
//! moves the items between them. To add a view, write a module with a `DEFINITION` and list it in `registry.rs`.

mod cards;
mod faults;
mod no_coordinator;
mod registry;

pub use broker_views::storage::parse_query;
pub use cards::has_card;
pub use faults::with_fault_beats;
pub use group_views::group::assignments;
pub use registry::View;
pub use viewkit::header::DEADLINE;
pub use viewkit::layout::{Attention, Leeway, Probe, Room, Stage, item_of};
pub use viewkit::logs::key_label;
pub use viewkit::options::{EXPLANATION, Options, SHOWN_RUN};
pub use viewkit::terms::Term;
pub use viewkit::titles::run_titles;
pub use viewkit::why::{MORE, Question, WHY};
pub use viewkit::{
    Archive, BOARD_ERROR, Baseline, Beat, BoardState, Changes, Countdown, Cue, DETAILS, Definition, Fault, Find, Input,
    KeyStyles, Milestone, Press, Run, SIZE_MIN, Sample, Scope, Subject, Symptom, Trace, as_sentence, causes, click,
    harm, header, labels, libraries, live, moved, offer_entry, path, split_keys, touched, withhold_approval,
};
