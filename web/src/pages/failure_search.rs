//! A setup's values and verdicts, for "Check your setup" and for the playground's "Find a failure".

mod card;
mod detail;
pub mod imports;
mod job;
mod marks;
mod panel;
mod questions;
mod results;
mod strip;
mod value;
mod workspace;

pub use marks::marks;
pub use panel::{Panel, PanelProps, Variation};
pub use questions::Answering;
pub use results::focus_inside;
pub use workspace::{Workspace, use_styles};
