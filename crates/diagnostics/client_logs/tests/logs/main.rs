//! Tests of reading and explaining logs.

mod diagnosis;
mod files;
mod fuzz;
mod incidents;
mod layouts;
mod libraries;
mod limits;
mod messages;
mod quotes;
