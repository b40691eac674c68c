//! Looks up a consumer's client library, and rejects features that the library does not support.

use config::definitions::libraries::{Feature, LIBRARIES, Library, Prefetch, is_partitioner_only};
use config::input::unknown_client;
use protocol::error::InputError;
use protocol::spec::ConsumerSpec;

use crate::consumer::settings::{ConsumerConfig, MemberConfig, QueueLimits};

pub(super) fn find(spec: &ConsumerSpec, path: &str) -> Result<&'static Library, InputError> {
    let error = match spec.client.as_deref() {
        Some(id) if partitioner::client(id).is_none() => unknown_client(id),
        Some(id) if is_partitioner_only(id) => {
            let text = format!("Only the partitioner of \"{id}\" is modelled, so it runs only as a producer.");
            let ids = Vec::from_iter(LIBRARIES.iter().map(|library| library.id)).join(", ");
            InputError::new("scenario.unknown_client", text).hint(format!("A consumer can be one of {ids}."))
        }
        client => return Ok(Library::of_consumer(client)),
    };
    Err(error.at(format!("{path}.client")))
}

/// Sets the poll and rebalance timeouts. Java uses `max.poll.interval.ms` for both, but some libraries do not.
pub(super) fn set_timeouts(library: &Library, member: &mut MemberConfig) {
    member.has_poll_timeout = library.has(Feature::PollTimeout);
    if library.rebalance_timeout_config == "session.timeout.ms" {
        member.rebalance_timeout = member.session_timeout;
    }
}

/// Applies the library's prefetch queue size, for which the Java client has no equivalent config.
pub(super) fn set_queue_limits(library: &Library, settings: &mut ConsumerConfig) {
    if let Prefetch::Records(records) = library.consumer.prefetch {
        settings.queue_limits = Some(QueueLimits { records: records.into(), bytes: u64::MAX });
    }
}

/// Returns a warning if the library accepts `read_committed` but still returns aborted records.
pub(super) fn isolation_warning(library: &Library, settings: &ConsumerConfig) -> Option<String> {
    let lack = library.require(Feature::ReadCommitted).err().filter(|_| settings.is_committed_only)?;
    Some(format!("{lack} With read_committed, it only waits until a transaction has ended."))
}

pub(super) fn check_features(
    library: &Library,
    spec: &ConsumerSpec,
    settings: &ConsumerConfig,
    path: &str,
) -> Result<(), InputError> {
    let is_used = |feature: &&Feature| match feature {
        Feature::ConsumerProtocol => settings.member.is_consumer_protocol(),
        Feature::StaticMembership => settings.member.instance.is_some(),
        Feature::ManualAssignment => !spec.assign.is_empty(),
        Feature::Transactions => spec.application.is_transactional(),
        Feature::Assignor(assignor) => settings.member.assignors.contains(assignor),
        _ => false,
    };
    let Some(feature) = library.lacks.iter().find(is_used) else { return Ok(()) };
    library.require(*feature).map_err(|text| {
        let error = InputError::new("scenario.consumer", text).at(format!("{path}.client"));
        error.hint("Turn this feature off, or choose another client library.")
    })
}

#[cfg(test)]
mod tests {
    use config::reset::Reset;
    use protocol::time::Duration;

    use super::*;
    use crate::consumer::plan::ConsumerPlan;

    fn plan(client: &str, configs: &[(&str, &str)]) -> Result<ConsumerPlan, InputError> {
        let configs = configs.iter().chain(&[("group.id", "g")]).map(|it| (it.0.into(), it.1.into())).collect();
        let (name, client, subscribe) = ("c".into(), Some(client.into()), vec!["t".into()]);
        ConsumerPlan::new(&ConsumerSpec { name, client, subscribe, configs, ..ConsumerSpec::default() }, "", 1)
    }

    #[test]
    fn every_consumer_runs_with_the_defaults_that_are_reported() {
        for client in partitioner::clients() {
            let (library, planned) = (Library::of(client.id), plan(client.id, &[]));
            assert_eq!(planned.is_err(), is_partitioner_only(client.id), "{}", client.id);
            let Ok(ConsumerPlan { settings, warnings, .. }) = planned else { continue };
            let reported = |name| library.consumer_default(name).unwrap();
            let millis = |name| Duration::from_millis(reported(name).parse().unwrap());
            assert_eq!(settings.reset, Reset::named(&reported("auto.offset.reset")));
            assert_eq!(settings.is_committed_only, reported("isolation.level") == "read_committed");
            assert_eq!(settings.member.assignors, library.assignors);
            assert_eq!(settings.member.session_timeout, millis("session.timeout.ms"));
            assert_eq!(settings.member.poll_interval_max, millis("max.poll.interval.ms"));
            assert_eq!(settings.member.rebalance_timeout, millis(library.rebalance_timeout_config));
            assert!(warnings.is_empty(), "{}: {warnings:?}", client.id);
        }
    }

    #[test]
    fn what_a_library_lacks_is_refused_by_name() {
        for library in LIBRARIES {
            for (feature, config) in [
                (Feature::ConsumerProtocol, ("group.protocol", "consumer")),
                (Feature::StaticMembership, ("group.instance.id", "a")),
            ] {
                assert_eq!(plan(library.id, &[config]).map(drop).map_err(|it| it.message), library.require(feature));
            }
        }
        let error = plan("kafkajs", &[("partition.assignment.strategy", "RangeAssignor")]).unwrap_err();
        assert_eq!(error.message, "KafkaJS 2.2.4 does not support the range assignor.");
    }
}
