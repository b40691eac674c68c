//! Plays runs: the playhead, look-ahead, pacing and the lesson runner. Nothing here knows a browser or a clock.
//!
//! A [`Player`] owns one to three timelines and turns elapsed real time into pictures. A [`LessonRunner`] drives a
//! player through the steps of a lesson, for the app, the widget and the tests alike.

mod animation;
mod annotations;
mod callout;
pub mod comparison;
mod conflicts;
mod cursor;
mod deadline;
mod drag;
mod drawings;
mod elections;
pub mod event_filter;
pub mod figures;
mod film;
mod focus_names;
pub mod hash_strip;
mod headline;
mod key_moment;
mod lead;
mod lesson;
mod look_ahead;
pub mod metrics;
mod offered;
mod pacing;
mod player;
mod position;
mod replay;
mod runs;
mod sampling;
mod scale;
mod simulated;
pub mod subjects;
mod terminal;
mod tile_drag;
mod transport;
mod viewport;

pub use annotations::without_controls;
pub use conflicts::refuse_conflict;
pub use course::{Diagnostic, Report, Severity};
pub use drag::Drag;
pub use film::Film;
pub use focus_names::focus_names;
pub use key_moment::KeyMoment;
pub use lesson::{
    Answers, Bindings, Census, CheckResult, FORMATS, Format, GoalButton, GoalButtons, GoalPage, GoalState, HomeTab,
    Journal, Judgment, LessonEvent, LessonRunner, Marks, Odds, Opening, Page, Poster, Preview, Prose, Reply, Response,
    ReviewedStep, Sandbox, Scorecard, Shipped, SliderPage, Try, Verdict, Verdicts, census, check_lesson, check_opened,
    course_flaws, figure_scenario, read_own, review, shown_names,
};
pub use offered::{Offered, find_move, keep_buttons, offered};
pub use pacing::PaceMode;
pub use player::{Changed, Player, RunExplanations, Values};
pub use position::Position;
pub use replay::{EarlierRuns, HarmedRecords, PreviousResult};
pub use run_stats::RunStats;
pub use runs::{Runs, memory_error};
pub use simulated::Simulated;
pub use terminal::{AttachedTerminal, ConsoleEntry, Interpreter, Terminal, TerminalScreen, TerminalTab};
pub use tile_drag::TileDrag;
pub use transport::{SPEED_MAX, SPEED_MIN, Transport};
