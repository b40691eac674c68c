//! The lesson runner, which the app, the widget and the tests share.
//!
//! A step's commands reach the real timelines only when its button is pressed. Later steps are rehearsed on copies,
//! which lets views reserve room for them and binds a caption to the end of its step. Going back or changing a setting
//! replays the act up to the step.
//!
//! [`LessonRunner`] moves between steps, and routes the user's actions to parts that have their own state:
//! * `Stage`: the open step and its run. Its `Detour` tracks how the learner has changed that run.
//! * `OpenGoal`: the learner's turns, their judging, the hint and "Show me".
//! * `Questions`: which predictions are still to be asked.
//! * `StepText`: the step's text, bound to a run.

mod acting;
mod answers;
mod asking;
mod binding;
mod board;
mod by_hand;
mod check;
mod detour;
mod director;
mod embedded;
mod figure_text;
mod focus;
mod formats;
mod goal;
mod home_tab;
mod journal;
mod layers;
mod needs;
mod opening;
mod own;
mod own_run;
mod page;
mod path;
mod poster;
mod preview;
mod review;
mod runner;
mod sandbox;
mod score;
mod script;
mod shown_config;
mod sliding;
mod stage;
mod subject;
mod switching;
mod text;
mod verdicts;

pub use answers::Answers;
pub use binding::{Bindings, Prose, shown_names};
pub use check::{check_lesson, check_opened};
pub use director::{Director, Played, Playing};
pub use figure_text::{figure_scenario, read_own};
pub use formats::{FORMATS, Format};
pub use goal::{Census, CheckResult, GoalButton, GoalButtons, GoalPage, GoalState, Odds, SliderPage, Try, census};
pub use home_tab::HomeTab;
pub use journal::Journal;
pub use opening::Opening;
pub use own::Shipped;
pub(crate) use own::check_length;
pub use page::Page;
pub use poster::Poster;
pub use preview::Preview;
pub use review::{ReviewedStep, course_flaws, review};
pub use runner::{LessonEvent, LessonRunner};
pub use sandbox::Sandbox;
pub use score::{Marks, Scorecard};
pub use verdicts::{Verdict, Verdicts};
