//! Chooses the engine's timer that each client and broker counts down.

use engine::Duration;
use engine::snapshot::{BrokerSnapshot, ConsumerSnapshot, Owner, ProducerSnapshot, TimerKind};
use picture::ItemId;
use viewkit::logs::Topic;
use viewkit::{Input, Run, Wait};

use crate::process;

/// A poll timeout is near within this time.
const NEAR: Duration = Duration::from_secs(60);

/// The refresh that will tell a producer about the new partitions of a topic.
pub fn metadata_refresh(run: &Run<'_>, producer: &ProducerSnapshot, topic: &Topic<'_>) -> Option<Wait> {
    let is_stale = (1..topic.partition_count()).contains(&(*producer.metadata.get(topic.name)? as usize));
    if !is_stale || !process::is_running(producer) {
        return None;
    }
    let timer = run.snapshot.timer(TimerKind::Metadata, &Owner::Producer(producer.name.clone()))?;
    Some(Wait::on_owner(timer, format!("metadata:{}", producer.name)))
}

pub fn of_producer(run: &Run<'_>, topics: &[Topic<'_>], producer: &ProducerSnapshot) -> Option<Wait> {
    let refresh = topics.iter().find_map(|topic| metadata_refresh(run, producer, topic));
    refresh.or_else(|| abandoned_transaction(run, producer))
}

/// The timeout of a transaction whose producer has stopped, and so cannot end it.
fn abandoned_transaction(run: &Run<'_>, producer: &ProducerSnapshot) -> Option<Wait> {
    let id = producer.transactional_id.as_ref()?;
    let mut owners = run.snapshot.producers.iter().filter(|other| other.transactional_id.as_ref() == Some(id));
    if owners.any(process::is_running) {
        return None;
    }
    let timer = run.snapshot.timer(TimerKind::Transaction, &Owner::Transaction(id.clone()))?;
    Some(Wait::on_owner(timer, format!("transaction:{}", producer.name)))
}

pub fn of_consumer(input: &Input<'_>, consumer: &ConsumerSnapshot, is_plain: bool) -> Option<Wait> {
    // The plainest form has not introduced groups, so a pause is only a pause until the timeout is near.
    let is_only_paused = consumer.is_paused && is_plain;
    input.run().snapshot.timers_of_consumer(&consumer.name).find_map(|timer| {
        let subject = match timer.kind {
            TimerKind::PollInterval if is_only_paused && timer.until > input.now + NEAR => return None,
            TimerKind::PollInterval | TimerKind::PollCheck => "poll",
            TimerKind::Session | TimerKind::OldSession => "session",
            TimerKind::RecordLock => "lock",
            TimerKind::Metadata => "metadata",
            _ => return None,
        };
        Some(Wait::on_owner(timer, format!("{subject}:{}", consumer.name)))
    })
}

/// The end of an unreachable broker's session, when its partitions get new leaders.
pub fn of_broker(input: &Input<'_>, broker: &BrokerSnapshot) -> Option<Wait> {
    let timer = input.run().snapshot.timer(TimerKind::BrokerSession, &Owner::Broker(broker.id))?;
    input.shows_future.then(|| Wait::on_owner(timer, format!("session:{}", ItemId::Broker(broker.id))))
}
