//! Kafka's clients: producers, consumers, share consumers and the Admin client.

pub mod admin;
mod alarm;
mod backoff;
mod bootstrap;
mod connections;
pub mod consumer;
pub mod consumer_call;
mod consumer_protocol;
mod coordinator;
pub mod librdkafka;
mod metadata;
mod named;
pub mod pipeline;
pub mod producer;
pub mod share_consumer;

#[cfg(test)]
mod harness;

pub use bootstrap::Bootstrap;
