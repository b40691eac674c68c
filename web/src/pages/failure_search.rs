//! The components of "Find a failure". The playground gives them a setup, and plays or applies what they find.

mod job;
mod marks;
mod panel;
mod row;

pub use marks::marks;
pub use panel::{Panel, PanelProps};
pub use row::Variation;
