//! Amazon MSK's defaults for creating topics and for durability.

use super::value::Value;
use crate::draft::Draft;
use crate::hosts::{self, DEFAULT_FACTOR, MIN_ISR, UNCLEAN};
use crate::origins::{Origin, Owner, Syntax};

/// Applies MSK's defaults to the configs that are not set. `cluster` contains the arguments of an `aws_msk_cluster`.
pub(super) fn add_defaults(cluster: &Value, line: usize, has_configuration: bool, draft: &mut Draft) {
    let of_nodes = |name: &str| cluster.get("broker_node_group_info")?.ok()?.get(name);
    let (instance, storage) = (of_nodes("instance_type"), cluster.get("storage_mode"));
    if matches!(instance, Some(Err(_))) || matches!(storage, Some(Err(_))) {
        draft.report.note(
            "An unknown MSK broker type is assumed to be Standard, and an unknown storage mode is assumed to be \
             local.",
        );
    }
    let is_express = instance.and_then(|it| it.ok()?.text().ok()).is_some_and(|it| it.starts_with("express."));
    let is_local = !is_express && storage != Some(Ok(Value::of("TIERED")));
    let subnets = of_nodes("client_subnets").and_then(Result::ok).map(|subnets| subnets.items().len());
    let zones = subnets.filter(|count| *count > 0).unwrap_or_else(|| {
        // Each zone has the same number of brokers.
        let zones = if draft.brokers.len().is_multiple_of(3) { 3 } else { 2 };
        draft.report.note(format!("The subnets of the MSK cluster are not known, so {zones} zones are assumed."));
        zones
    });
    let host = match (is_local, zones >= 3) {
        (true, true) => hosts::MSK,
        (true, false) => hosts::MSK_TWO_ZONES,
        (false, true) => hosts::MSK_TIERED,
        (false, false) => hosts::MSK_TIERED_TWO_ZONES,
    };
    draft.set_host(host, Origin::read(line));
    check_attachment(cluster, line, has_configuration, draft);
    let (origins, mut used) = (&mut draft.report.origins, Vec::new());
    let default = origins.unseen(&Owner::Cluster).cloned().unwrap_or(Origin::Default(hosts::MSK.name.to_string()));
    for &(name, value) in host.defaults {
        if origins.entry(&Owner::Cluster, name).is_none() {
            // A multiple of six brokers could be spread over either two or three zones.
            let is_open =
                subnets.is_none() && draft.brokers.len().is_multiple_of(6) && [DEFAULT_FACTOR, MIN_ISR].contains(&name);
            let origin = if is_open { Origin::unknown(line, "the number of zones") } else { default.clone() };
            origins.record(&Owner::Cluster, name, origin);
            draft.configs.insert(name.to_string(), value.to_string());
            used.push(format!("{name}={value}"));
        }
    }
    draft.report.note_list("The text does not set these configs, so Amazon MSK's defaults are used", &used);
}

/// Marks configs as unknown if the cluster's MSK configuration is missing from the input, or is not attached.
fn check_attachment(cluster: &Value, line: usize, has_configuration: bool, draft: &mut Draft) {
    let origins = &mut draft.report.origins;
    let is_attached = cluster.get("configuration_info").is_some_and(|info| info != Ok(Value::Null));
    if !has_configuration {
        let unseen = is_attached.then(|| Origin::unknown(line, "an MSK configuration that is not in the text"));
        return origins.declare(&Owner::Cluster, line, Syntax::Terraform, unseen);
    }
    for name in [DEFAULT_FACTOR, MIN_ISR, UNCLEAN] {
        if !is_attached && origins.entry(&Owner::Cluster, name).is_some() {
            origins.record(&Owner::Cluster, name, Origin::unknown(line, "the cluster has no configuration_info"));
        }
    }
}
