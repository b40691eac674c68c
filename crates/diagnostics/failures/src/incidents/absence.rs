//! Incidents in which a consumer group is down until Kafka deletes its unread records or its committed offsets.
//!
//! The group returns just after the deletion. An incident is skipped if it exceeds the allowed downtime.
//! An incident is a scenario that the failure search builds to test one consumer group.

use config_keys::{Key, names};
use engine::client::libraries::Library;
use engine::config_view::{ConfigEntry, ConfigsOf};
use engine::{Duration, Simulation};

use super::incident::{Group, Incident, RECORDS_AFTER_FAULT};
use crate::aim::{Action, Aim, BRIEF};
use crate::placement;
use crate::report::Kind;
use crate::timing::{SEND_INTERVAL, TIMEOUT_MAX};

/// The assumed write rate of a partition, used to compute when `retention.bytes` is reached.
pub const BYTES_PER_SECOND: u64 = 10_000;
/// The approximate number of records used to fill the log. More are used if the records would be too large.
const LARGE_RECORDS: u64 = 100;
const LARGE_RECORDS_MAX: u64 = 20_000;
/// The time from when the group leaves until the last record is written.
const SENDING_MS: u64 = (RECORDS_AFTER_FAULT + 1) * SEND_INTERVAL.millis();

/// The configs in effect for a topic and for the first broker.
struct Limits(Vec<ConfigEntry>);

impl Limits {
    fn of(simulation: &Simulation, topic: &str) -> Limits {
        let broker = simulation.snapshot(0).brokers.first().map(|it| ConfigsOf::Broker(it.id));
        let owners = broker.into_iter().chain([ConfigsOf::Topic(topic.to_owned())]);
        Limits(owners.flat_map(|owner| simulation.configs(&owner).unwrap_or_default()).collect())
    }

    fn text(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|entry| entry.name == name)?.value.as_deref()
    }

    /// Returns a numeric config, or `None` if the value is -1 (no limit).
    fn number(&self, name: &str) -> Option<u64> {
        self.text(name)?.trim().parse().ok()
    }

    fn log_deletion(&self, due_ms: u64) -> Option<Deletion> {
        self.text(names::CLEANUP).filter(|policy| policy.contains("delete"))?;
        // Kafka lists this internal config only if it is set.
        let first_check_ms = self.number(names::INITIAL_TASK_DELAY).unwrap_or(Key::InitialTaskDelay.default_number());
        Some(Deletion { due_ms, first_check_ms, check_ms: self.number(names::RETENTION_CHECK)? })
    }
}

/// The timing of a deletion. Kafka deletes data at the first periodic check after the data expires.
struct Deletion {
    /// The time from when the group leaves until the data expires.
    due_ms: u64,
    first_check_ms: u64,
    check_ms: u64,
}

pub fn incidents(group: &Group, away: Duration) -> Vec<Incident> {
    let Some(simulation) = placement::started(group.small) else { return Vec::new() };
    let limits = Limits::of(&simulation, group.topic);
    let records = past_retention_time(group, &limits, away).or_else(|| past_retention_size(group, &limits, away));
    records.into_iter().chain(past_offset_retention(group, &limits, away)).collect()
}

/// Tests `retention.ms`. The producer stops sending, so the active segment also expires, regardless of `segment.ms`.
fn past_retention_time(group: &Group, limits: &Limits, away: Duration) -> Option<Incident> {
    absence(group, &limits.log_deletion(limits.number(names::RETENTION_TIME)?.saturating_add(SENDING_MS))?, away)
}

/// Tests `retention.bytes`. A segment is deleted once the newer segments contain that many bytes.
fn past_retention_size(group: &Group, limits: &Limits, away: Duration) -> Option<Incident> {
    let filling_ms = |name| Some(limits.number(name)? / (BYTES_PER_SECOND / 1_000));
    let segment_ms = filling_ms(names::SEGMENT_SIZE)?.min(limits.number(names::SEGMENT_TIME)?);
    let full_ms = filling_ms(names::RETENTION_SIZE)? + segment_ms + SENDING_MS;
    // A segment can only end at a record boundary, so a few extra records are needed.
    let deletion = limits.log_deletion(full_ms + RECORDS_AFTER_FAULT * (full_ms / LARGE_RECORDS))?;
    let mut incident = absence(group, &deletion, away)?;

    let producer = &group.small.producers[0];
    let own = |name| Library::of(&producer.client).producer_value(&producer.configs, name)?.trim().parse().ok();
    let sizes = [own("max.request.size"), own("message.max.bytes"), limits.number("max.message.bytes")];
    let size_max = sizes.into_iter().flatten().min()? / 10 * 9;
    let every_ms = (full_ms / LARGE_RECORDS).min(size_max * 1_000 / BYTES_PER_SECOND).max(1);
    let workload = incident.workload();
    workload.values.clear();
    workload.value_size = Some((every_ms * BYTES_PER_SECOND / 1_000) as u32);
    (workload.compressed_percent, workload.partition, workload.partitions) = (Some(100), Some(0), None);
    workload.every = Some(Duration::from_millis(every_ms));
    workload.count = Some(LARGE_RECORDS_MAX.min((group.timing.warm_up.millis() + deletion.due_ms) / every_ms + 1));
    Some(incident)
}

/// Tests offset retention, which starts when the group is empty. Static members leave only after their session timeout.
fn past_offset_retention(group: &Group, limits: &Limits, away: Duration) -> Option<Incident> {
    let due_ms = limits.number(names::OFFSETS_RETENTION)? * 60_000 + group.timing.expiry.millis();
    let check_ms = limits.number("offsets.retention.check.interval.ms")?;
    let incident = absence(group, &Deletion { due_ms, first_check_ms: 0, check_ms }, away)?;
    Some(Incident { kinds: vec![Kind::Duplicated, Kind::Skipped, Kind::Reprocessed], ..incident })
}

/// Builds an incident in which the group returns just after the deletion. If necessary, the group's shutdown is delayed
/// to keep its downtime within `away`.
fn absence(group: &Group, deletion: &Deletion, away: Duration) -> Option<Incident> {
    let (warm_up_ms, margin_ms) = (group.timing.warm_up.millis(), SEND_INTERVAL.millis());
    let spare_ms = away.millis().checked_sub(deletion.due_ms.saturating_add(margin_ms))?;
    let due_at = warm_up_ms + deletion.due_ms;
    let checks = due_at.saturating_sub(deletion.first_check_ms).div_ceil(deletion.check_ms);
    let check_at = checks.checked_mul(deletion.check_ms)?.checked_add(deletion.first_check_ms)?;
    let delay_ms = Some((check_at - due_at).saturating_sub(spare_ms)).filter(|it| *it <= TIMEOUT_MAX.millis())?;

    let leaves_at = warm_up_ms + delay_ms;
    // A member finishes processing its current record before it closes.
    let closing = Duration(group.processing().0.saturating_add(SEND_INTERVAL.0));
    let lasts = Duration::from_millis(check_at + margin_ms - leaves_at).max(closing.min(away));
    let mut incident =
        group.incident(Aim::after(Duration::from_millis(leaves_at), Action::Leave, lasts), &[Kind::Skipped]);
    // A slow member receives only one record. With more records, it would still be busy when it should restart.
    let lead = if group.processing() < SEND_INTERVAL { group.timing.warm_up } else { BRIEF };
    incident.stop_sending_soon_after(lead);
    incident.workload().start = Some(Duration::from_millis(leaves_at - lead.millis()));
    Some(incident)
}
