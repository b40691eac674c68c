//! Simulates each recreated incident, and checks that the simulator's events show the expected cause.

use std::collections::{BTreeMap, BTreeSet};

use client_logs::incident::{Cause, Config, Incident, Library, Protocol};
use engine::group::{Callback, ClientMemberState, GroupEvent, RemovalReason};
use engine::transaction::TransactionEvent;
use engine::{EventKind, Simulation, Time};
use log_report::recreate;

use crate::incidents::{made_up, partial, recorded};

const CAUSES: [Cause; 9] = [
    Cause::Joined,
    Cause::Left,
    Cause::SessionTimeout,
    Cause::PollTimeout,
    Cause::PartitionsAdded,
    Cause::CoordinatorMoved,
    Cause::InstanceFenced,
    Cause::ProducerFenced,
    Cause::TransactionTimeout,
];

/// The events observed in a simulation, from the figure's start time onward.
#[derive(Debug, Default)]
struct Run {
    /// Each cause with its time and, if known, its client.
    causes: Vec<(Cause, Time, String)>,
    members: BTreeSet<String>,
    clients_by_member_id: BTreeMap<String, String>,
    partitions: usize,
    revoked: usize,
}

impl Run {
    fn of(text: &str, choice: usize) -> Run {
        let compiled = figure::parse(text).and_then(|figure| {
            assert_eq!(figure.switches().len(), 1, "{text}");
            figure.compile(&[choice])
        });
        let compiled = compiled.unwrap_or_else(|errors| panic!("{text}\n{errors:?}"));
        let mut simulation = Simulation::new(&compiled.runs[0].scenario).expect("it has compiled");
        let (mut run, mut trace) = (Run::default(), Vec::new());
        simulation.run_until(Time(compiled.until.0), &mut trace);
        // A member that polls too late sends the same LeaveGroup as one that closes.
        let closes =
            trace.iter().any(|event| matches!(event.kind, EventKind::Group(GroupEvent::ConsumerClosed { .. })));
        for event in &trace {
            let found = match &event.kind {
                EventKind::Group(event) => run.observe(event, closes),
                EventKind::Transaction(event) => transaction_cause(event),
                _ => None,
            };
            let found = found.filter(|_| event.moment.time.0 >= compiled.from.0);
            let client = |id: &str| run.clients_by_member_id.get(id).map_or(id, String::as_str).to_owned();
            run.causes.extend(found.map(|(cause, member)| (cause, event.moment.time, client(member))));
        }
        run
    }

    fn observe<'a>(&mut self, event: &'a GroupEvent, closes: bool) -> Option<(Cause, &'a str)> {
        match event {
            GroupEvent::MemberJoined { client, member, .. } => {
                self.clients_by_member_id.insert(member.to_string(), client.to_string());
                Some((Cause::Joined, client))
            }
            GroupEvent::MemberRemoved { member, reason: RemovalReason::Left, .. } => {
                Some((if closes { Cause::Left } else { Cause::PollTimeout }, member))
            }
            GroupEvent::MemberRemoved { member, reason: RemovalReason::SessionExpired, .. } => {
                Some((Cause::SessionTimeout, member))
            }
            GroupEvent::PollFailed { consumer, error, .. } => {
                format!("{error:?}").to_lowercase().contains("instance").then_some((Cause::InstanceFenced, consumer))
            }
            GroupEvent::ClientMemberStateChanged { consumer, state: ClientMemberState::Fatal, .. } => {
                Some((Cause::InstanceFenced, consumer))
            }
            GroupEvent::GroupsLoaded { groups: 1.., .. } => Some((Cause::CoordinatorMoved, "")),
            GroupEvent::AssignmentChanged { consumer, owned } => {
                self.members.insert(consumer.to_string());
                let before = self.partitions;
                self.partitions = owned.iter().map(|it| it.partition as usize + 1).fold(before, usize::max);
                (self.partitions > before).then_some((Cause::PartitionsAdded, ""))
            }
            GroupEvent::CallbackStarted { callback: Callback::Revoked, partitions, .. } => {
                self.revoked += partitions.len();
                None
            }
            _ => None,
        }
    }

    /// Returns the first cause that is not a join. If there are only joins, returns the first join.
    fn main(&self) -> Option<&(Cause, Time, String)> {
        self.causes.iter().find(|(cause, ..)| *cause != Cause::Joined).or(self.causes.first())
    }

    fn time_of(&self, wanted: Cause) -> Option<Time> {
        self.causes.iter().find(|(cause, ..)| *cause == wanted).map(|(_, time, _)| *time)
    }

    fn improves_on(&self, broken: &Run, cause: Cause) -> bool {
        match cause {
            Cause::Joined => self.revoked < broken.revoked,
            Cause::PartitionsAdded | Cause::CoordinatorMoved => {
                self.time_of(cause).is_some() && self.time_of(cause) < broken.time_of(cause)
            }
            _ => self.time_of(cause).is_none(),
        }
    }
}

fn transaction_cause(event: &TransactionEvent) -> Option<(Cause, &str)> {
    match event {
        TransactionEvent::TransactionTimedOut { .. } => Some((Cause::TransactionTimeout, "")),
        TransactionEvent::ProducerFenced { .. } => Some((Cause::ProducerFenced, "")),
        _ => None,
    }
}

/// Simulates the incident without and with the fix, and asserts that the first run has the incident's cause.
fn runs(incident: &Incident) -> (String, [Run; 2]) {
    let text = recreate(incident, incident.main).expect("the cause is known").text;
    let runs = [0, 1].map(|choice| Run::of(&text, choice));
    assert_eq!(runs[0].main().map(|main| main.0), Some(incident.main), "{text}\n{runs:?}");
    (text, runs)
}

#[test]
fn each_recorded_incident_happens_again_and_its_fix_helps() {
    for (name, incident) in recorded() {
        let (text, [broken, fixed]) = runs(&incident);
        println!("{name}\n```logarium\n{text}```\n{broken:?}");
        assert!(fixed.improves_on(&broken, incident.main), "{fixed:?}");
        assert!(incident.events.iter().flat_map(|event| &event.evidence).all(|line| !text.contains(&line.text)));
        if incident.group.is_none() {
            continue;
        }
        assert_eq!(broken.members, incident.members.iter().map(|member| member.name.clone()).collect());
        assert!(incident.topics.iter().all(|topic| [0, broken.partitions].contains(&(topic.partitions as usize))));
        assert!(incident.member.iter().all(|member| broken.main().unwrap().2 == *member));
        assert_eq!(text.contains("max.poll.interval.ms=15000 |"), name.starts_with("slow-"));
    }
}

#[test]
fn every_candidate_of_a_single_log_can_be_recreated() {
    for (name, incident) in partial() {
        let causes: BTreeSet<Cause> = incident.candidates.iter().copied().chain([incident.main]).collect();
        for recreation in causes.into_iter().filter_map(|cause| recreate(&incident, cause)) {
            let errors = figure::parse(&recreation.text).and_then(|figure| figure.compile(&[])).err();
            assert!(errors.is_none(), "{name}\n{}\n{errors:?}", recreation.text);
        }
    }
}

#[test]
fn every_cause_is_recreated_with_every_library_and_protocol() {
    let config = |(name, value): (&str, &str)| Config {
        name: name.to_owned(),
        value: value.to_owned(),
        file: String::new(),
        line: 1,
        deciding: true,
    };
    let short = ["max.poll.interval.ms", "metadata.max.age.ms", "topic.metadata.refresh.interval.ms"];
    let configs = short.map(|name| config((name, "30000")));
    for cause in CAUSES {
        for library in [Library::Java, Library::Librdkafka].map(Some) {
            for protocol in [Protocol::Eager, Protocol::Cooperative, Protocol::Consumer].map(Some) {
                let return_matters = matches!(cause, Cause::Left | Cause::SessionTimeout);
                for events in 1..=1 + usize::from(return_matters) {
                    runs(&Incident { library, protocol, configs: configs.to_vec(), ..made_up(cause, 4, events) });
                }
            }
        }
    }
}

#[test]
fn a_large_group_is_scaled_down_and_says_so() {
    let mut incident = made_up(Cause::Joined, 5_000, 1);
    incident.members.resize(300, incident.members[1].clone());
    let recreation = recreate(&incident, Cause::Joined).unwrap();
    assert_eq!(Run::of(&recreation.text, 0).members.len(), 40);
    let listed = recreation.assumptions.join(" ");
    assert!(listed.contains("Only 40 of the members") && listed.contains("600 partitions"), "{listed}");
}

#[test]
fn any_name_is_safe() {
    let long = "x".repeat(30_000);
    for name in [
        "",
        "broker-1",
        "cluster",
        "crash",
        "vs",
        "5s",
        "a..z",
        "a\" | b\nexpect #",
        "__consumer_offsets",
        "日本",
        &long,
    ] {
        for cause in [Cause::Left, Cause::InstanceFenced, Cause::ProducerFenced] {
            let mut incident = made_up(cause, 2, 1);
            (incident.group, incident.transactional_id) = (Some(name.to_owned()), Some(name.to_owned()));
            name.clone_into(&mut incident.topics[0].name);
            runs(&incident);
            for member in &mut incident.members {
                (member.name, member.instance_id) = (name.to_owned(), Some(name.to_owned()));
            }
            runs(&incident);
        }
    }
}

#[test]
fn whatever_the_logs_do_not_say_is_listed() {
    for main in CAUSES {
        runs(&Incident { main, ..Incident::default() });
    }
    let listed = recreate(&Incident::default(), Cause::SessionTimeout).unwrap().assumptions.join(" ");
    for expected in ["do not confirm", "session.timeout.ms is 45000", "eager", "Java", "4 partitions", "unknown-1"] {
        assert!(listed.contains(expected), "{expected} in {listed}");
    }
    assert_eq!(recreate(&Incident::default(), Cause::Unknown), None);
}
