//! What a view is given, the layout kit, and the shared marks: the outcome line, switches, buttons and countdowns.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

mod beat;
mod board;
pub mod buttons;
pub mod click;
pub mod corner;
mod countdown;
mod definition;
mod disks;
pub mod font_size;
pub mod gap;
pub mod header;
mod input;
mod key_styles;
pub mod labels;
pub mod layout;
pub mod libraries;
pub mod logs;
mod offers;
pub mod options;
mod outcome;
pub mod poll_timeouts;
mod press;
pub mod role;
pub mod sample;
pub mod side_by_side;
pub mod split_keys;
pub mod switches;
pub mod titles;
pub mod touched;

pub use beat::{Beat, Trace};
pub use board::{BOARD_ERROR, BoardState};
pub use countdown::Countdown;
pub use definition::{Definition, SIZE_MIN};
pub use disks::Disks;
pub use input::{Archive, Baseline, Cue, Fault, Input, Run, Subject, Symptom};
pub use key_styles::KeyStyles;
pub use offers::{Menu, Offers, offer_entry, verb_entry};
pub use options::{DETAILS, Options};
pub use outcome::{Claim, Context, Outcome, Severity, harm, withhold_approval};
pub use press::Press;
pub use sample::Sample;
