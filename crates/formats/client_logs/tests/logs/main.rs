//! Tests of reading and explaining logs.

mod diagnosis;
mod files;
mod fuzz;
mod incidents;
mod layouts;
mod limits;
mod messages;
mod quotes;
