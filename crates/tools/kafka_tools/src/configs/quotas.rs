//! kafka-configs.sh for users, clients and IP addresses: their quotas, described and altered.
//!
//! Follows `ConfigCommand` of 4.3.1. The tool checks names; the controller checks values.
//! Simplified: kafka-configs.sh accepts SCRAM credentials but does not store or describe them.

use engine::quota::{Entity, EntityType, Quotas, is_number};
use engine::{Observer, Timeline};

use super::arguments::{Arguments, wrong};
use super::submit;
use crate::Printed;
use crate::client::{SHORT_TIMEOUT, read};
use crate::exception::Exception;
use crate::java_order::{hash_order, sized_hash_order, string_hash};
use crate::stop::Stop;

const SCRAM: [&str; 2] = ["SCRAM-SHA-256", "SCRAM-SHA-512"];

/// Prints one line for each entity that has exactly these types and matches the names that were given.
pub(super) fn describe<O: Observer>(
    timeline: &mut Timeline<O>,
    types: &[EntityType],
    names: &[String],
    printed: &mut Printed,
) -> Result<(), Stop> {
    if names.len() > types.len() {
        return Err(wrong("More entity names specified than entity types"));
    }
    for Quotas { entity, values } in sized_hash_order(matching(timeline, types, names)?, |it| entity_hash(&it.entity)) {
        // The broker's map and then the client's decide the order.
        let name_hash = |(name, _): &(String, String)| string_hash(name);
        let values = sized_hash_order(hash_order(values, name_hash), name_hash);
        let values: Vec<String> = values.iter().map(|(name, value)| format!("{name}={value}")).collect();
        printed.out(&format!("Quota configs for {entity} are {}\n", values.join(", ")));
    }
    Ok(())
}

/// Sets and deletes quotas of one entity.
pub(super) fn alter<O: Observer>(
    timeline: &mut Timeline<O>,
    types: &[EntityType],
    arguments: &Arguments,
    printed: &mut Printed,
) -> Result<(), Stop> {
    let Arguments { names, set, typed, delete, .. } = arguments;
    let added: Vec<&str> = hash_order(typed.iter().map(String::as_str).collect(), |name| string_hash(name));
    let deleted: Vec<&str> = delete.iter().map(String::as_str).collect();
    check_names(types, &added, &deleted)?;
    let existing = matching(timeline, types, names)?;
    let changed = [&added[..], &deleted[..]].concat();
    if changed.iter().any(|name| SCRAM.contains(name)) {
        check_scram(&names[0], &changed)?;
    } else if !changed.is_empty() {
        let is_set = |name: &str| existing.iter().flat_map(|it| &it.values).any(|(other, _)| other == name);
        let unset: Vec<&str> = deleted.into_iter().filter(|name| !is_set(name)).collect();
        if !unset.is_empty() {
            let class = "org.apache.kafka.common.errors.InvalidConfigurationException";
            return Err(Stop::Failed(Exception::new(class, format!("Invalid config(s): {}", unset.join(",")))));
        }
        if let Some((name, value)) = set.iter().find(|(_, value)| !is_number(value)) {
            return Err(wrong(format!("Cannot parse quota configuration value for {name}: {value}")));
        }
        let parts = types.iter().zip(names).map(|(kind, name)| (*kind, named(name).map(str::to_string)));
        let entity = Entity::new(parts).expect("the combination of types was checked");
        submit(timeline, entity.alter(set, delete))?;
    }
    let plural = types[0].plural();
    printed.out(&match named(&names[0]) {
        Some(name) => format!("Completed updating config for {} {name}.\n", plural.trim_end_matches('s')),
        None => format!("Completed updating default config for {plural} in the cluster.\n"),
    });
    Ok(())
}

/// An empty name is the default entity.
fn named(name: &str) -> Option<&str> {
    Some(name).filter(|name| !name.is_empty())
}

/// A type without a name matches every entity of that type, the default included.
fn matching<O: Observer>(
    timeline: &mut Timeline<O>,
    types: &[EntityType],
    names: &[String],
) -> Result<Vec<Quotas>, Stop> {
    read(timeline, "describeClientQuotas", SHORT_TIMEOUT).map_err(|error| Stop::Failed(error.in_future()))?;
    let is_wanted = |(kind, name): &(EntityType, Option<String>)| {
        let index = types.iter().position(|wanted| wanted == kind);
        index.is_some_and(|index| names.get(index).is_none_or(|wanted| named(wanted) == name.as_deref()))
    };
    let mut quotas = timeline.quotas();
    quotas.retain(|it| it.entity.parts().len() == types.len() && it.entity.parts().iter().all(is_wanted));
    Ok(quotas)
}

/// `ClientQuotaEntity.hashCode`.
fn entity_hash(entity: &Entity) -> i32 {
    entity.parts().iter().fold(31_i32, |hash, (kind, name)| {
        let kind = match kind {
            EntityType::User => "user",
            EntityType::Client => "client-id",
            EntityType::Ip => "ip",
        };
        hash.wrapping_add(string_hash(kind) ^ name.as_deref().map_or(0, string_hash))
    })
}

/// The messages include the names of the Scala collections that the tool prints.
fn check_names(types: &[EntityType], added: &[&str], deleted: &[&str]) -> Result<(), Stop> {
    let is_known =
        |name: &str| types[0].quotas().contains(&name) || (types == [EntityType::User] && SCRAM.contains(&name));
    let unknown = |names: &[&str]| -> Vec<String> {
        names.iter().filter(|name| !is_known(name)).map(|name| name.to_string()).collect()
    };
    let (added, deleted) = (unknown(added), unknown(deleted));
    let (verb, names) = match (types, added.is_empty(), deleted.is_empty()) {
        (_, true, true) => return Ok(()),
        ([EntityType::Ip], ..) => ("added", [added, deleted].concat().join(",")),
        (_, false, _) => ("added", format!("Set({})", added.join(", "))),
        (_, true, false) => ("deleted", format!("ArrayBuffer({})", deleted.join(", "))),
    };
    let (allowed, plural) = match types {
        [EntityType::Ip] => ("connection quota", "ips"),
        [EntityType::User] => ("quota and SCRAM credential", "users"),
        _ => ("quota", "clients"),
    };
    Err(wrong(format!(
        "Only {allowed} configs can be {verb} for '{plural}' using --bootstrap-server. Unexpected config names: {names}"
    )))
}

fn check_scram(user: &str, changed: &[&str]) -> Result<(), Stop> {
    if user.is_empty() {
        return Err(wrong(
            "The use of --entity-default or --user-defaults is not allowed with User SCRAM Credentials using --bootstrap-server.",
        ));
    }
    if changed.iter().any(|name| !SCRAM.contains(name)) {
        return Err(wrong(
            "Cannot alter both quota and SCRAM credential configs simultaneously for 'users' using --bootstrap-server.",
        ));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use engine::{Scenario, Timeline};

    /// Runs commands on one cluster. Each expects its whole standard output, or the end of its error.
    fn check(lines: &[(&str, Result<&str, &str>)]) {
        let mut timeline = Timeline::new(Scenario::empty(1), ()).expect("an empty scenario is valid");
        timeline.advance_to(engine::Time::ZERO);
        for (line, expected) in lines {
            let printed = crate::harness::run(&mut timeline, &format!("kafka-configs.sh --bootstrap-server b {line}"));
            match expected {
                Ok(stdout) => assert_eq!((printed.exit, printed.stdout.as_str()), (0, *stdout), "{line}: {printed:?}"),
                Err(end) => assert!(printed.exit == 1 && printed.stderr.trim_end().ends_with(end), "{printed:?}"),
            }
        }
    }

    #[test]
    fn quotas_are_set_described_and_deleted() {
        let three = "producer_byte_rate=1024,consumer_byte_rate=10485760,request_percentage=200";
        let described = "Quota configs for user-principal 'ann' are consumer_byte_rate=1.048576E7, \
                         request_percentage=200.0, producer_byte_rate=1024.0\n";
        let pair = "--entity-type users --entity-default --entity-type clients --entity-name app";
        check(&[
            (&format!("--alter --user ann --add-config {three}"), Ok("Completed updating config for user ann.\n")),
            (
                &format!("--alter {pair} --add-config producer_byte_rate=5"),
                Ok("Completed updating default config for users in the cluster.\n"),
            ),
            ("--describe --entity-type users", Ok(described)),
            ("--describe --entity-type clients", Ok("")),
            (
                "--describe --entity-type clients --entity-type users",
                Ok("Quota configs for the default user-principal, client-id 'app' are producer_byte_rate=5.0\n"),
            ),
            (
                "--alter --client app --user-defaults --delete-config producer_byte_rate",
                Ok("Completed updating config for client app.\n"),
            ),
            (&format!("--describe {pair}"), Ok("")),
            (
                "--alter --ip 192.0.2.1 --add-config connection_creation_rate=10",
                Ok("Completed updating config for ip 192.0.2.1.\n"),
            ),
            (
                "--describe --entity-type ips",
                Ok("Quota configs for ip '192.0.2.1' are connection_creation_rate=10.0\n"),
            ),
            ("--describe --ip-defaults", Ok("")),
            (
                "--alter --user ann --add-config SCRAM-SHA-256=[password=x]",
                Ok("Completed updating config for user ann.\n"),
            ),
            ("--describe --user ann", Ok(described)),
        ]);
    }

    #[test]
    fn bad_quotas_are_rejected_and_change_nothing() {
        check(&[
            ("--alter --client a --add-config retention.ms=1", Err("Unexpected config names: Set(retention.ms)")),
            ("--alter --ip ::1 --add-config producer_byte_rate=1", Err("Unexpected config names: producer_byte_rate")),
            ("--alter --client a --delete-config producer_byte_rate", Err("Invalid config(s): producer_byte_rate")),
            ("--alter --client a --add-config producer_byte_rate=1MB", Err("value for producer_byte_rate: 1MB")),
            ("--alter --client a --add-config producer_byte_rate=0.5", Err("cannot be a fractional value.")),
            ("--alter --client a --add-config producer_byte_rate=1,request_percentage=0", Err("greater than 0")),
            ("--alter --ip-defaults --add-config connection_creation_rate=1e10", Err("too large for an INT.")),
            ("--describe --ip nowhere", Err("must be a valid IP or resolvable host, but it is: nowhere")),
            ("--describe --entity-type clients", Ok("")),
        ]);
    }
}
