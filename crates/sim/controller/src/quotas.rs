//! Validates client quotas.
//!
//! Follows `ClientQuotaControlManager` of Kafka 4.3.1. The form of the keys is described in `quota.rs`.

use std::collections::BTreeMap;

use protocol::decimal::Decimal;
use protocol::error::KafkaError;
use protocol::ids::Name;
use protocol::limits::QUOTAS_MAX;
use protocol::quota::{Entity, EntityType, is_address};

/// Checks the changes of one request, and the number of quotas after them.
pub(super) fn check(changes: &[(Name, Option<Name>)], after: &BTreeMap<Name, Name>) -> Result<(), KafkaError> {
    let invalid = |text| KafkaError::new("INVALID_REQUEST", "InvalidRequestException", text);
    if after.len() > QUOTAS_MAX {
        return Err(invalid(format!("The simulation is limited to {QUOTAS_MAX} quotas.")));
    }
    for (key, value) in changes {
        check_change(key, value.as_deref()).map_err(invalid)?;
    }
    Ok(())
}

fn check_change(key: &str, value: Option<&str>) -> Result<(), String> {
    let Some((entity, quota)) = Entity::split_key(key) else {
        return Err(format!("{key} is not a quota key such as users/alice/clients/loader/producer_byte_rate."));
    };
    let (kind, name) = &entity.parts()[0];
    if let Some(name) = name.as_deref().filter(|name| *kind == EntityType::Ip && !is_address(name)) {
        return Err(format!("{name} is not a valid IP or resolvable host."));
    }
    let Some(value) = value else { return Ok(()) };
    if !kind.quotas().contains(&quota) {
        return Err(format!("Invalid configuration key {quota}"));
    }
    let Some(number) = Decimal::parse(value.trim()) else {
        return Err(format!("Cannot parse quota configuration value for {quota}: {value}"));
    };
    if number <= Decimal::whole(0) {
        return Err(format!("Quota {quota} must be greater than 0"));
    }
    let (max, type_name) = match quota {
        "connection_creation_rate" => (i64::from(i32::MAX), "an INT"),
        "producer_byte_rate" | "consumer_byte_rate" => (i64::MAX, "a LONG"),
        _ => return Ok(()),
    };
    if number > Decimal::whole(max) {
        return Err(format!("Proposed value for {quota} is too large for {type_name}."));
    }
    if number.is_whole() { Ok(()) } else { Err(format!("{quota} cannot be a fractional value.")) }
}
