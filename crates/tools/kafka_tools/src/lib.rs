//! Kafka's command-line tools over a simulated cluster: arguments in, exactly what the tool prints out.
//!
//! [`invoke`] runs a tool to its end, and a [`Task`] runs one in steps. The cluster belongs to the timeline, and a tool
//! changes it through [`engine::Command`]. The `shell` crate parses command lines.

mod client;
mod client_options;
mod complete;
mod configs;
mod console_consumer;
mod console_producer;
mod consumer_groups;
mod delete_records;
mod describe;
mod disk;
mod dispatch;
mod dump_log;
mod exception;
mod features;
mod get_offsets;
mod groups;
#[cfg(test)]
mod harness;
mod input;
mod java_order;
mod json;
mod kcat;
mod leader_election;
mod log_dirs;
mod options;
mod pattern;
mod perf_test;
pub mod place;
mod printed;
mod process;
mod producer;
mod progress;
pub mod properties;
mod reassign;
#[cfg(test)]
mod recorded;
mod scrub;
mod settings;
mod share_groups;
mod stop;
mod storage;
mod task;
mod tool;
mod topics;
mod transactions;

pub use client::advance_toward;
pub use complete::complete;
pub use describe::{describe_partition_line, describe_topic};
pub use dispatch::{invoke, start, waits_for_lines};
pub use input::Input;
pub use printed::Printed;
pub use process::Process;
pub use progress::{Activity, Progress};
pub use scrub::scrub_arguments;
pub use task::Task;
pub use tool::{Invocation, Tool};
