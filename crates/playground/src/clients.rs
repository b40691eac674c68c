//! How the running clients were started, and the commands that start them again with a change.

use std::collections::BTreeMap;

use engine::scenario::{ConsumerSpec, ProducerSpec, ShareConsumerSpec, Workload};
use engine::snapshot::{ClientProcess, ConsumerSnapshot};
use engine::timeline::Observer;
use engine::{Command, Timeline};

/// The commands up to the playhead that started a client or changed a workload, latest first.
fn given<O: Observer>(timeline: &Timeline<O>) -> Vec<Command> {
    let scenario = timeline.scenario().chosen();
    let starts = scenario.producers.into_iter().map(Command::Producer);
    let starts = starts.chain(scenario.consumers.into_iter().map(Command::Consumer));
    let starts = starts.chain(scenario.share_consumers.into_iter().map(Command::ShareConsumer));
    let is_about_a_start = |command: &Command| {
        use Command::{Consumer, Producer, SetWorkload, ShareConsumer};
        matches!(command, Producer(_) | Consumer(_) | ShareConsumer(_) | SetWorkload { .. })
    };
    let scripted = scenario.script.iter().map(|scripted| (scripted.at.0, &scripted.command));
    let own = timeline.commands().iter().filter(|timed| timed.moment <= timeline.moment());
    let mut later: Vec<_> = scripted.chain(own.map(|timed| (timed.moment.time.0, &*timed.command))).collect();
    later.retain(|(time, command)| *time <= timeline.now().0 && is_about_a_start(command));
    later.sort_by_key(|(time, _)| *time);
    starts.chain(later.into_iter().map(|(_, command)| command.clone())).rev().collect()
}

/// How a producer was last started, with the workload that it has now.
pub fn producer<O: Observer>(timeline: &Timeline<O>, name: &str) -> Option<ProducerSpec> {
    let mut changed = None;
    given(timeline).into_iter().find_map(|command| match command {
        Command::SetWorkload { producer, workload } if producer == name => {
            changed.get_or_insert(workload);
            None
        }
        Command::Producer(spec) if spec.name == name => {
            let mut workload = changed.take().unwrap_or(spec.workload);
            workload.iter_mut().for_each(|workload| workload.start = None);
            Some(ProducerSpec { workload, metadata_age: None, only: Vec::new(), ..spec })
        }
        _ => None,
    })
}

/// The last workload that a producer had, even if it has been stopped since.
pub fn last_workload<O: Observer>(timeline: &Timeline<O>, name: &str) -> Option<Workload> {
    let workload = given(timeline).into_iter().find_map(|command| match command {
        Command::SetWorkload { producer, workload } if producer == name => workload,
        Command::Producer(spec) if spec.name == name => spec.workload,
        _ => None,
    })?;
    Some(Workload { start: None, ..workload })
}

/// How each consumer was last started, by its name.
pub fn consumers<O: Observer>(timeline: &Timeline<O>) -> BTreeMap<String, ConsumerSpec> {
    let specs = given(timeline).into_iter().rev().filter_map(|command| match command {
        Command::Consumer(spec) => Some(ConsumerSpec { start: None, member_id: None, only: Vec::new(), ..spec }),
        _ => None,
    });
    specs.map(|spec| (spec.name.clone(), spec)).collect()
}

/// How a consumer was last started.
pub fn consumer<O: Observer>(timeline: &Timeline<O>, name: &str) -> Option<ConsumerSpec> {
    consumers(timeline).remove(name)
}

/// How a share consumer was last started.
pub fn share_consumer<O: Observer>(timeline: &Timeline<O>, name: &str) -> Option<ShareConsumerSpec> {
    given(timeline).into_iter().find_map(|command| match command {
        Command::ShareConsumer(spec) if spec.name == name => {
            Some(ShareConsumerSpec { start: None, member_id: None, only: Vec::new(), ..spec })
        }
        _ => None,
    })
}

/// Replaces the producer of that name. A transactional one is initialized, unless its workload does that.
pub fn restart_producer(spec: ProducerSpec) -> Vec<Command> {
    let runs_transactions = spec.workload.as_ref().is_some_and(|workload| workload.records_per_transaction.is_some());
    let init = (spec.configs.contains_key("transactional.id") && !runs_transactions)
        .then(|| Command::InitTransactions { producer: spec.name.clone(), timeout_ms: None });
    [Command::Producer(spec)].into_iter().chain(init).collect()
}

/// Whether a consumer's name is free for a new instance.
pub fn has_ended(consumer: &ConsumerSnapshot) -> bool {
    consumer.process == ClientProcess::Crashed
        || consumer.error.is_some()
        || consumer.membership.as_ref().is_some_and(|membership| membership.is_closed)
}

/// The command that ends a consumer so that it can start again; `None` if it has ended. A frozen process cannot close,
/// and a consumer without a group has nothing to leave, so these are killed. A [`crate::Change`] waits for `close()` to
/// return before it starts a consumer.
pub fn stop_consumer(consumer: &ConsumerSnapshot) -> Option<Command> {
    let name = consumer.name.to_string();
    match () {
        () if has_ended(consumer) => None,
        () if consumer.process == ClientProcess::Frozen || consumer.membership.is_none() => {
            Some(Command::Crash { client: name })
        }
        () => Some(Command::CloseConsumer { consumer: name, operation: None }),
    }
}
