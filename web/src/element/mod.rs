//! The inside of `<logarium-widget>`: what `element.js` mounts in an open shadow root.
//!
//! The life cycle, error messages and the crash card are in `element.js`. Start reading at [`handle`].

mod answers;
pub(crate) mod content;
pub(crate) mod figure_widget;
pub mod handle;
mod host;
pub(crate) mod key_widget;
mod language;
mod load;
pub(crate) mod model;
mod playback;
pub(crate) mod practice_widget;
mod reports;
mod running;
mod scores;
pub(crate) mod simulation_widget;
pub(crate) mod tables;
pub(crate) mod view;
