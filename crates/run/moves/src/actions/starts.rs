//! How each client was started, so that it can be started again or copied.

use std::collections::BTreeSet;

use engine::scenario::{ConsumerSpec, ProducerSpec, ShareConsumerSpec, Workload};
use engine::timeline::TimedCommand;
use engine::{Command, Duration, Moment, Scenario, Time};
use ordering::Order;

/// The commands of a run that start a client or change its pace or the brokers', oldest first. The scenario's have
/// sequence 0.
#[derive(Clone, Debug, Default)]
pub struct Starts(Vec<(Moment, Command)>);

fn client_of(command: &Command) -> Option<&str> {
    match command {
        Command::Producer(ProducerSpec { name, .. })
        | Command::Consumer(ConsumerSpec { name, .. })
        | Command::ShareConsumer(ShareConsumerSpec { name, .. })
        | Command::SetWorkload { producer: name, .. }
        | Command::ResumeWorkload { producer: name }
        | Command::SetProcessing { consumer: name, .. } => Some(name),
        _ => None,
    }
}

/// The workload with which a command replaces a producer's, if it does.
fn workload_set_by(command: &Command) -> Option<&Option<Workload>> {
    match command {
        Command::SetWorkload { workload, .. } | Command::Producer(ProducerSpec { workload, .. }) => Some(workload),
        _ => None,
    }
}

fn is_kept(command: &Command) -> bool {
    client_of(command).is_some() || matches!(command, Command::SetBatchTime { .. })
}

impl Starts {
    pub fn new(scenario: &Scenario, commands: &[TimedCommand]) -> Starts {
        let scenario = scenario.chosen();
        let declared = (scenario.producers.into_iter().map(Command::Producer))
            .chain(scenario.consumers.into_iter().map(Command::Consumer))
            .chain(scenario.share_consumers.into_iter().map(Command::ShareConsumer));
        let mut all: Vec<_> = declared.map(|command| (Moment::default(), command)).collect();
        let scripted = scenario.script.iter().map(|it| (Moment { time: Time(it.at.0), sequence: 0 }, &it.command));
        let later = scripted.chain(commands.iter().map(|timed| (timed.moment, &*timed.command)));
        all.extend(later.filter(|(_, command)| is_kept(command)).map(|(at, command)| (at, command.clone())));
        all.order_by_key(|(moment, _)| *moment);
        Starts(all)
    }

    /// Adds a command that has just been applied.
    pub fn note(&mut self, moment: Moment, command: &Command) {
        if is_kept(command) {
            let index = self.0.partition_point(|(earlier, _)| *earlier <= moment);
            self.0.insert(index, (moment, command.clone()));
        }
    }

    /// The group of each consumer that has been started, latest first.
    pub fn groups(&self, now: Moment) -> impl Iterator<Item = &str> {
        self.until(now).filter_map(|command| match command {
            Command::Consumer(ConsumerSpec { configs, .. })
            | Command::ShareConsumer(ShareConsumerSpec { configs, .. }) => configs.get("group.id").map(String::as_str),
            _ => None,
        })
    }

    /// Those up to `now`, latest first.
    fn until(&self, now: Moment) -> impl Iterator<Item = &Command> {
        self.0.iter().rev().filter(move |(moment, _)| *moment <= now).map(|(_, command)| command)
    }

    fn of(&self, name: &str, now: Moment) -> impl Iterator<Item = &Command> {
        self.until(now).filter(move |command| client_of(command) == Some(name))
    }

    /// The consumers that have been started more than once.
    pub fn restarted_consumers(&self, now: Moment) -> Vec<&str> {
        let specs = self.until(now).filter_map(|it| if let Command::Consumer(spec) = it { Some(spec) } else { None });
        let mut seen = BTreeSet::new();
        specs.map(|spec| &*spec.name).filter(|name| !seen.insert(*name)).collect()
    }

    /// Whether the scenario itself has a client with this name.
    pub fn is_scripted(&self, name: &str) -> bool {
        self.0.iter().any(|(moment, command)| moment.sequence == 0 && client_of(command) == Some(name))
    }

    /// How a producer was last started, with the workload that it has now.
    pub fn producer(&self, name: &str, now: Moment) -> Option<ProducerSpec> {
        let spec =
            self.of(name, now).find_map(|it| if let Command::Producer(spec) = it { Some(spec) } else { None })?;
        let is_sending = self.of(name, now).find_map(|command| match command {
            Command::ResumeWorkload { .. } => Some(true),
            other => workload_set_by(other).map(Option::is_some),
        });
        let workload = if is_sending? { self.last_workload(name, now) } else { None };
        Some(ProducerSpec { workload, metadata_age: None, only: Vec::new(), ..spec.clone() })
    }

    /// The last workload that a producer had, even if it has been stopped since.
    pub fn last_workload(&self, name: &str, now: Moment) -> Option<Workload> {
        let workload = self.of(name, now).find_map(|command| workload_set_by(command)?.clone())?;
        Some(Workload { start: None, ..workload })
    }

    /// When a producer's process was started and with which workload, unless that has been replaced since.
    pub fn first_workload(&self, name: &str, now: Moment) -> Option<(Time, &Workload)> {
        match self.0.iter().rfind(|(moment, command)| *moment <= now && client_of(command) == Some(name))? {
            (moment, Command::Producer(spec)) => Some((moment.time, spec.workload.as_ref()?)),
            _ => None,
        }
    }

    /// How a consumer was last started. A consumer that starts like this again is no longer established.
    pub fn consumer(&self, name: &str, now: Moment) -> Option<ConsumerSpec> {
        let spec =
            self.of(name, now).find_map(|it| if let Command::Consumer(spec) = it { Some(spec) } else { None })?;
        let mut again =
            ConsumerSpec { start: None, member_id: None, established: false, only: Vec::new(), ..spec.clone() };
        if spec.established {
            crate::variation::pin_default_reset(&mut again);
        }
        Some(again)
    }

    /// Whether a consumer's latest instance has been there since its topics were empty.
    pub fn is_established(&self, name: &str, now: Moment) -> bool {
        let spec = self.of(name, now).find_map(|it| if let Command::Consumer(spec) = it { Some(spec) } else { None });
        spec.is_some_and(|spec| spec.established && !spec.configs.contains_key(crate::variation::OFFSET_RESET))
    }

    /// How a share consumer was last started.
    pub fn share_consumer(&self, name: &str, now: Moment) -> Option<ShareConsumerSpec> {
        let spec =
            self.of(name, now).find_map(|it| if let Command::ShareConsumer(spec) = it { Some(spec) } else { None })?;
        Some(ShareConsumerSpec { start: None, member_id: None, only: Vec::new(), ..spec.clone() })
    }

    /// The time per record with which a consumer started, and the one that it has now.
    pub fn processing(&self, name: &str, now: Moment) -> (Duration, Duration) {
        let mut changed = None;
        let first = self.of(name, now).find_map(|command| match command {
            Command::SetProcessing { time, .. } => {
                changed.get_or_insert(*time);
                None
            }
            Command::Consumer(ConsumerSpec { processing, .. })
            | Command::ShareConsumer(ShareConsumerSpec { processing, .. }) => Some(*processing),
            _ => None,
        });
        let first = first.flatten().unwrap_or_default();
        (first, changed.unwrap_or(first))
    }

    /// The time that the cluster takes for a batch, if a command has set it. Zero means no limit.
    pub fn batch_time(&self, now: Moment) -> Option<Duration> {
        self.until(now).find_map(|command| match command {
            Command::SetBatchTime { time, .. } => Some(time.unwrap_or_default()),
            _ => None,
        })
    }

    /// The member of a group that was started last.
    pub fn latest_member(&self, group: &str, now: Moment) -> Option<&str> {
        self.until(now).find_map(|command| match command {
            Command::Consumer(ConsumerSpec { name, configs, .. })
            | Command::ShareConsumer(ShareConsumerSpec { name, configs, .. }) => {
                (configs.get("group.id")? == group).then_some(name.as_str())
            }
            _ => None,
        })
    }
}
