//! Kafka's configs: their definitions, how values are parsed and resolved, and the validated cluster of a scenario.

pub mod commit_style;
pub mod definitions;
pub mod ignored;
pub mod input;
pub mod internal_topics;
pub mod kafka_3;
pub mod pipeline;
pub mod plan;
pub mod reset;
pub mod view;
