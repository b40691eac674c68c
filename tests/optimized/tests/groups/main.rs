//! Tests of every assignor: lesson examples, edge cases and properties.
//!
//! Recordings of Kafka's own classes are replayed elsewhere, by the workspace's conformance runner.

mod corners;
mod lessons;
mod librdkafka;
mod properties;
mod support;
