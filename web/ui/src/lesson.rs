//! The components of a lesson that its page and the widget share.
//!
//! `player::LessonRunner` decides what happens; [`handle`] connects it to a session and to the components.

pub mod caption;
pub mod command;
pub mod drawer;
pub mod frame;
pub mod goal;
pub mod goal_card;
pub mod handle;
mod history;
pub mod latest;
pub mod progress;
pub mod question;
pub mod settings;
pub mod slider;
pub mod step;
pub mod takeaway;
pub mod text;
pub mod waiting;
