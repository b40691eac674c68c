//! What is downloaded on demand: the parts of the module, and lessons, scenarios and other data files.

pub mod data;
pub mod languages;
pub mod opening;
pub mod parsers;
pub mod parts;
pub mod prefetch;
pub mod rendered;
pub mod shipped;
pub mod task_worker;
pub mod widget;
