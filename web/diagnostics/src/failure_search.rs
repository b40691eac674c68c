//! Shows a Kafka setup's config values and the failures that can occur with them. Both the "Check your setup" page and
//! the playground's "Find a failure" panel use this module.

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
