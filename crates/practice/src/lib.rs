//! Questions, challenges and interview prompts: their format, and how the simulation scores them.
//!
//! A [`Quiz`] or an [`Attempt`] decides what is on screen and returns it as a [`Playback`], which the lesson runner plays.
//! Nothing here loads files or knows a browser.
//!
//! A learner's commands become part of the scenario's script, and each check runs a copy of that system through a
//! fault. So checks judge outcomes, not configs.

mod attempt;
mod catalog;
mod item;
mod measure;
mod playback;
mod quiz;
mod run;
mod template;

pub use attempt::{Attempt, Finding};
pub use catalog::{Catalog, Entry, Section, Status};
pub use item::{Action, Challenge, Check, Field, Guard, Item, Link, Prompt, Question, Test};
pub use measure::{Calculation, Measure};
pub use playback::Playback;
pub use quiz::{Quiz, Verdict};
