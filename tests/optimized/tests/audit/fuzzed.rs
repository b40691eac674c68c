//! The audit on the fuzzer's runs. `SEEDS=2000` tries more of them.

use std::collections::BTreeMap;
use std::rc::Rc;

use audit::{Audit, Harm};
use engine::event::{Name, TopicPartition};
use engine::scenario::ConsumerSpec;
use engine::simulation::evidence::{Evidence, Note};
use engine::{Command, Duration, Event, Observer, Simulation, Time, Timeline};
use fuzz::Recording;

use crate::recount::History;

/// A simulation with its audit, and everything that the recount needs.
struct Replay {
    simulation: Simulation,
    audit: Audit,
    events: Vec<Event>,
    positions: BTreeMap<(Name, TopicPartition), Vec<u64>>,
}

impl Replay {
    fn observe(&mut self, first: usize) {
        self.audit.inspect(&self.simulation, &self.events[first..]);
        for note in Evidence(&self.simulation).notes() {
            if let Note::Positioned { group, partition, offset, .. } = note {
                self.positions.entry((Rc::clone(group), partition.clone())).or_default().push(*offset);
            }
        }
    }

    /// Leaves the clock at the last entry.
    fn step_until(&mut self, time: Time) {
        while self.simulation.next_time().is_some_and(|next| next <= time) {
            let first = self.events.len();
            self.simulation.step(&mut self.events);
            self.observe(first);
        }
    }

    fn run_until(&mut self, time: Time) {
        self.step_until(time);
        self.simulation.wait_until(time);
    }

    fn act(&mut self, command: &Command) {
        let first = self.events.len();
        if self.simulation.act(first as u64, command, &mut self.events).is_ok() {
            self.observe(first);
        }
    }

    /// Stops the workloads, repairs every fault, and waits.
    fn settle(&mut self) {
        let snapshot = self.simulation.snapshot(0);
        for producer in &snapshot.producers {
            self.act(&Command::SetWorkload { producer: producer.name.to_string(), workload: None });
        }
        for consumer in &snapshot.consumers {
            self.act(&Command::Thaw { client: consumer.name.to_string() });
        }
        for link in &snapshot.links {
            self.act(&Command::HealLink { from: link.from.in_commands(), to: link.to.in_commands() });
        }
        for broker in snapshot.brokers.iter().map(|broker| broker.id) {
            self.act(&Command::ResumeBroker { broker });
            self.act(&Command::StartBroker { broker });
            self.act(&Command::ReleaseFetches { broker });
            self.act(&Command::SlowDisk { broker, time: Duration::ZERO });
        }
        // The audit counts up to the last entry, and a member may still be at work then.
        self.step_until(self.simulation.now() + Duration::from_secs(40));
    }
}

/// The recount reads the final logs and knows no deliberate moves, so it needs a run without these commands.
fn is_beyond_recount(command: &Command) -> bool {
    use Command::*;
    matches!(command, DeleteTopic { .. } | DeleteRecords { .. } | CleanLog { .. } | SetProcessing { .. })
        || matches!(command, Seek { .. } | SeekToBeginning { .. } | SeekToEnd { .. } | DeleteConsumerGroup { .. })
        || matches!(command, AlterConsumerGroupOffsets { .. } | DeleteConsumerGroupOffsets { .. })
}

/// The audit's counts and the recount's, unless the final logs are offline or incomplete.
fn both_counts(Recording { mut scenario, commands, end }: Recording) -> Option<[[u64; 5]; 2]> {
    for topic in &mut scenario.topics {
        topic.configs.retain(|name, _| name != "cleanup.policy" && name != "retention.ms");
    }
    let (audit, events, positions) = Default::default();
    let mut replay = Replay { simulation: Simulation::new(&scenario).expect("it is valid"), audit, events, positions };
    for timed in commands.iter().filter(|timed| !is_beyond_recount(&timed.command)) {
        replay.run_until(timed.moment.time);
        replay.act(&timed.command);
    }
    replay.run_until(end);
    replay.settle();
    fuzz::trace::print(&replay.events);
    let snapshot = &replay.simulation.snapshot(engine::limits::SNAPSHOT_RECORDS_MAX);
    let mut logs = snapshot.topics.iter().filter(|topic| !topic.is_internal).flat_map(|topic| &topic.partitions);
    let history = History { scenario: &scenario, events: &replay.events, positions: &replay.positions, snapshot };
    logs.all(|log| log.leader.is_some() && log.records.len() as u64 == log.log_end_offset)
        .then(|| [Harm::ALL.map(|harm| replay.audit.count(harm)), history.counts()])
}

/// `expected` are the harms that must occur in some run, so that the comparison means something.
fn compare(seed_count: u64, record: fn(u64) -> Recording, expected: &[Harm]) {
    let seeds = seeds::up_to(seed_count);
    let runs: Vec<_> = seeds.clone().filter_map(|seed| Some((seed, both_counts(record(seed))?))).collect();
    let differing: Vec<_> = runs.iter().filter(|(_, [audited, recounted])| audited != recounted).collect();
    assert!(differing.is_empty(), "seeds with the audit's counts and the recount: {differing:?}");
    if !seeds::are_complete(seed_count) {
        return;
    }
    assert!(runs.len() * 4 >= seeds.count() * 3, "only {} runs can be recounted", runs.len());
    for harm in expected {
        assert!(runs.iter().any(|(_, [audited, _])| audited[*harm as usize] > 0), "no run has {harm:?}");
    }
}

/// A random cluster whose producers have no idempotence, with unclean elections.
fn careless(seed: u64) -> Recording {
    let mut recording = fuzz::transactions::record(seed);
    for (number, producer) in (seed..).zip(&mut recording.scenario.producers) {
        let configs = [("acks", ["0", "1", "all"][number as usize % 3]), ("enable.idempotence", "false")];
        producer.configs = configs.map(|(name, value)| (name.to_string(), value.to_string())).into();
        let workload =
            format!("topic = '{}'\nkeys = ['a', 'b', 'c']\nevery = '40 ms'", recording.scenario.topics[0].name);
        producer.workload = Some(toml::from_str(&workload).expect("it is a workload"));
    }
    for topic in &mut recording.scenario.topics {
        topic.configs.insert("unclean.leader.election.enable".to_string(), "true".to_string());
    }
    recording.commands.retain(|timed| !matches!(*timed.command, Command::Producer(_)));
    recording
}

/// A random cluster, with a group in some runs, whose brokers come back empty.
fn ephemeral(seed: u64) -> Recording {
    let kinds = [careless, fuzz::record, fuzz::record, fuzz::groups::record];
    on_ephemeral_storage(kinds[seed as usize % kinds.len()](seed))
}

fn on_ephemeral_storage(mut recording: Recording) -> Recording {
    recording.scenario.cluster.storage = Some(engine::scenario::Storage::Ephemeral);
    recording
}

/// A random group whose first members do not commit on their own, and start at the end.
fn forgetful(seed: u64) -> Recording {
    let mut recording = fuzz::groups::record(seed);
    for consumer in &mut recording.scenario.consumers {
        let configs = [("enable.auto.commit", "false"), ("auto.offset.reset", "latest")];
        consumer.configs.extend(configs.map(|(name, value)| (name.to_string(), value.to_string())));
    }
    recording
}

/// A random group whose first members poll ahead of slow applications.
fn polling_ahead(seed: u64) -> Recording {
    let mut recording = fuzz::groups::record(seed);
    for consumer in &mut recording.scenario.consumers {
        consumer.application.poll_ahead = Some(5);
        consumer.processing = Some(Duration::from_millis(700));
    }
    recording
}

/// Careless producers that soon give up on a record, which a framework then sends again.
fn resending(seed: u64) -> Recording {
    let mut recording = careless(seed);
    for producer in recording.scenario.producers.iter_mut().filter(|it| it.client == "java") {
        producer.application.resend = Some(true);
        producer.configs.insert("retries".into(), "1".into());
    }
    recording
}

/// A random group whose members write what they read to another topic.
fn applications(seed: u64) -> Recording {
    let convert = |spec: &mut ConsumerSpec| {
        spec.application.output_topic = Some("output".to_string());
        (spec.subscribe, spec.pattern, spec.re2j) = (vec!["orders".to_string()], None, None);
        spec.processing = Some(Duration::from_millis(30));
    };
    let mut recording = fuzz::groups::record(seed);
    recording.scenario.consumers.iter_mut().for_each(convert);
    recording.commands.retain(|timed| !matches!(*timed.command, Command::Subscribe { .. }));
    for timed in &mut recording.commands {
        if let Command::Consumer(spec) = Rc::make_mut(&mut timed.command) {
            convert(spec);
        }
    }
    recording
}

#[test]
fn clusters_match_the_recount() {
    compare(40, fuzz::record, &[Harm::Reordered]);
}

#[test]
fn careless_producers_match_the_recount() {
    compare(20, careless, &[Harm::Lost, Harm::Duplicated]);
}

#[test]
fn lost_disks_match_the_recount() {
    compare(12, ephemeral, &[Harm::Lost]);
}

#[test]
fn a_run_that_ends_in_the_middle_of_a_poll_matches_the_recount() {
    let [audited, recounted] = both_counts(fuzz::groups::record(231)).expect("its logs are complete");
    assert_eq!(audited, recounted);
}

#[test]
fn transactions_on_ephemeral_storage_match_the_recount() {
    compare(8, |seed| on_ephemeral_storage(fuzz::transactions::record(seed)), &[]);
}

#[test]
fn transactions_match_the_recount() {
    compare(8, fuzz::transactions::record, &[]);
}

#[test]
fn groups_match_the_recount() {
    compare(12, fuzz::groups::record, &[Harm::Reprocessed]);
    compare(5, forgetful, &[Harm::Skipped]);
}

#[test]
fn groups_that_poll_ahead_match_the_recount() {
    compare(5, polling_ahead, &[Harm::Skipped]);
}

#[test]
fn resends_match_the_recount() {
    compare(8, resending, &[Harm::Duplicated]);
}

#[test]
fn applications_match_the_recount() {
    compare(5, applications, &[Harm::Duplicated, Harm::Reprocessed]);
}

#[test]
fn seeking_gives_the_audit_of_playing() {
    for seed in seeds::up_to(10) {
        let kinds = [fuzz::record, careless, fuzz::transactions::record, fuzz::groups::record, applications];
        let Recording { scenario, commands, end } = kinds[seed as usize % kinds.len()](seed);
        let commands = engine::timeline::by_time(&commands);
        let mut timeline = Timeline::with_commands(scenario, commands, Audit::default()).expect("it is valid");
        let played = [1, 2, 3, 4].map(|quarter| {
            timeline.advance_to(Time(end.0 * quarter / 4));
            (timeline.now(), timeline.observer().clone())
        });
        for (time, audit) in [1, 3, 0, 2].map(|place| &played[place]) {
            timeline.seek(*time);
            assert!(timeline.observer() == audit, "seed {seed} at {time}");
        }
    }
}
