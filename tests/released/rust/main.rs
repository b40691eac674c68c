//! A program written against the released crates. It compiles only while every released path exists, and while no
//! released struct or enum has gained, lost or changed a field or a variant.

/// Takes a struct apart and builds it again from fields of the released types.
macro_rules! released_struct {
    ($($path:ident)::+ { $($field:tt: $type:ty),* $(,)? }) => {
        const _: fn($($path)::+) -> $($path)::+ = |value| {
            let $($path)::+ { $($field: _),* } = value;
            $($path)::+ { $($field: { let field: $type = value.$field; field }),* }
        };
    };
}

/// Matches every variant of an enum without a wildcard, and builds each from fields of the released types.
macro_rules! released_enum {
    ($($path:ident)::+ { $($variant:ident { $($field:tt: $type:ty),* $(,)? }),* $(,)? }) => {
        const _: () = {
            use $($path)::+ as Released;
            let _: fn(&Released) = |value| match *value {
                $(Released::$variant { $($field: _),* } => {})*
            };
            $(let _: fn() -> Released = || Released::$variant { $($field: crate::any::<$type>()),* };)*
        };
    };
}

mod additions;
mod additions_8eb71eb;
mod assignor_types;
mod dependents;
mod engine_types;
mod partitioner_types;
mod paths;

use engine::scenario::Scenario;
use engine::{Command, Simulation, Time};

/// A value for code that is compiled and never run.
fn any<T>() -> T {
    unreachable!()
}

#[test]
fn a_command_built_from_its_released_fields_runs() {
    let scenario: Scenario = serde_json::from_str(r#"{ "name": "empty", "cluster": { "brokers": 1 } }"#).unwrap();
    let mut simulation = Simulation::new(&scenario).unwrap();
    let create = Command::CreateTopic {
        topic: "orders".to_owned(),
        partitions: Some(3),
        replication_factor: Some(1),
        assignment: None,
        configs: Default::default(),
    };
    simulation.act(0, &create, &mut Vec::new()).unwrap();
    simulation.run_until(Time::from_millis(1_000), &mut Vec::new());
    assert_eq!(simulation.snapshot(0).topics[0].partitions.len(), 3);
}
