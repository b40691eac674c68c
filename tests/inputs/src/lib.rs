//! Parses the scenarios and commands that are written inline in tests.
//!
//! A program that calls `toml::from_str` or `serde_json::from_value` for these types compiles its own deserializer,
//! which takes about five seconds for each format. The functions in this crate are not generic, so they are compiled
//! once.

pub mod non_ascii;

use protocol::command::Command;
use protocol::scenario::Scenario;
use serde_json::Value;

pub fn scenario_from_toml(text: &str) -> Result<Scenario, toml::de::Error> {
    toml::from_str(text)
}

pub fn scenario_from_value(value: Value) -> serde_json::Result<Scenario> {
    serde_json::from_value(value)
}

pub fn scenario_from_json(text: &str) -> serde_json::Result<Scenario> {
    scenario_from_value(text.parse()?)
}

pub fn command_from_value(value: Value) -> serde_json::Result<Command> {
    serde_json::from_value(value)
}

pub fn command_from_json(text: &str) -> serde_json::Result<Command> {
    command_from_value(text.parse()?)
}

/// A broker's properties file with five secrets, each of which contains `hunter2`.
pub const SECRET_PROPERTIES: &str = include_str!("secrets.properties");
