//! Runs and draws figures. Key maps and sketches need no simulation. Other figures use a [`FigureRun`] and a
//! [`crate::Player`]. A key map shows the partition of each key. A sketch is a static diagram.

mod alternatives;
mod chart;
mod exercise;
mod keys;
mod lead;
mod left_out;
mod lettering;
mod notes;
mod report;
mod room;
mod run;
mod sketches;
mod still;
mod switching;
mod untranslated;
mod words;

pub use alternatives::Alternatives;
pub use exercise::{AnswerChoice, ExerciseLesson, ExercisePage, Feedback};
pub use keys::{key_map, key_map_height, key_map_picture, notes_left_out_of_key_map, tallest_key_map};
pub use notes::left_out_warning;
pub use report::{FigureError, text_of};
pub use run::FigureRun;
pub use sketches::LetteredSketch;
pub use still::{OnScreen, Still, can_open, check};
pub use switching::Timing;
pub use words::set_words;
