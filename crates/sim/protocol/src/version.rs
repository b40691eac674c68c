//! The Kafka version that a scenario may specify.
//!
//! Only one version is supported. Differences between versions belong here, as predicates.

/// The simulated version of Apache Kafka.
pub const KAFKA: &str = "4.3.1";
