//! A run in which the members A and B turn orders into invoices, and `audit` reads those with `read_committed`.

use std::collections::BTreeSet;
use std::rc::Rc;

use engine::event::Record;
use engine::scenario::ConsumerSpec;
use engine::snapshot::{ConsumerSnapshot, ProducerSnapshot};
use engine::spelling::Spelled;
use engine::{Command, Event, EventKind, InputError, Scenario, Simulation, Time};

/// How many orders there are.
pub const RECORDS: u64 = 40;
pub const TRANSACTIONS: &str = "\"app.transactional.id.prefix\" = \"billing-\"";

/// The members' library and their configs for the group.
pub type Setup = (&'static str, &'static [(&'static str, &'static str)]);

const SESSION: (&str, &str) = ("session.timeout.ms", "1000");
const HEARTBEAT: (&str, &str) = ("heartbeat.interval.ms", "300");
const STICKY: &str = "org.apache.kafka.clients.consumer.CooperativeStickyAssignor";
pub const EAGER: Setup = ("java", &[SESSION, HEARTBEAT]);
pub const COOPERATIVE: Setup = ("java", &[SESSION, HEARTBEAT, ("partition.assignment.strategy", STICKY)]);
pub const MODERN: Setup = ("java", &[("group.protocol", "consumer")]);
pub const LIBRDKAFKA: Setup = ("librdkafka", &[SESSION, HEARTBEAT]);

const BASE: &str = r#"
name = "pipeline"
network = { delay = "1 ms" }
topic = [
    { name = "orders", partitions = 2, replication_factor = 2 },
    { name = "invoices", partitions = 2, replication_factor = 2 },
]
[cluster]
brokers = 2
[cluster.configs]
"offsets.topic.num.partitions" = "1"
"offsets.topic.replication.factor" = "2"
"transaction.state.log.num.partitions" = "1"
"transaction.state.log.replication.factor" = "2"
"transaction.state.log.min.isr" = "1"
"transaction.abort.timed.out.transaction.cleanup.interval.ms" = "1000"
"group.initial.rebalance.delay.ms" = "100"
"group.min.session.timeout.ms" = "1000"
"group.consumer.min.session.timeout.ms" = "1000"
"group.consumer.session.timeout.ms" = "1000"
"group.consumer.min.heartbeat.interval.ms" = "300"
"group.consumer.heartbeat.interval.ms" = "300"
[[producer]]
name = "shop"
workload = { topic = "orders", keys = ["a", "b", "c", "d"], values = ["1", "2", "3"], partitions = 2, every = "100 ms", start = "1 s", count = 40 }
[[consumer]]
name = "audit"
assign = ["invoices"]
configs = { "isolation.level" = "read_committed" }
"#;

/// The scenario; `configs` are further lines of the members' configs.
pub fn scenario((client, group): Setup, configs: &str) -> Scenario {
    let mut text = BASE.to_string();
    for name in ["A", "B"] {
        text += &format!(
            "[[consumer]]\nname = \"{name}\"\nclient = \"{client}\"\nsubscribe = [\"orders\"]\nprocessing = \"30 ms\"\n\
             [consumer.configs]\n{configs}\n"
        );
    }
    let mut scenario: Scenario = inputs::scenario_from_toml(&text).unwrap();
    let defaults = [
        ("group.id", "billing"),
        ("auto.offset.reset", "earliest"),
        ("app.output.topic", "invoices"),
        ("app.producer.transaction.timeout.ms", "3000"),
    ];
    for member in &mut scenario.consumers[1..] {
        for (name, value) in defaults.iter().chain(group) {
            member.edit_configs(|configs| _ = configs.entry(name.to_string()).or_insert(value.to_string()));
        }
    }
    scenario
}

#[derive(Clone)]
pub struct Run {
    pub simulation: Simulation,
    pub trace: Vec<Event>,
    member: ConsumerSpec,
    commands: u64,
}

impl Run {
    pub fn new(setup: Setup, configs: &str) -> Run {
        let scenario = scenario(setup, configs);
        let member = scenario.consumers[1].clone();
        Run { simulation: Simulation::new(&scenario).unwrap(), trace: Vec::new(), member, commands: 0 }
    }

    pub fn until(&mut self, millis: u64) {
        self.simulation.run_until(Time::from_millis(millis), &mut self.trace);
    }

    /// Runs until every order has had the time to go through.
    pub fn finish(&mut self) {
        self.until(12_000);
    }

    pub fn give(&mut self, command: &Command) -> Result<(), InputError> {
        self.commands += 1;
        self.simulation.act(self.commands, command, &mut self.trace)
    }

    pub fn try_act(&mut self, json: &str) -> Result<(), InputError> {
        self.give(&inputs::command_from_json(json).unwrap())
    }

    pub fn act(&mut self, json: &str) {
        self.try_act(json).unwrap();
    }

    /// The command that starts a member with the configs of A.
    pub fn like_a(&self, name: &str) -> Command {
        Command::Consumer(ConsumerSpec { name: name.to_string(), ..self.member.clone() })
    }

    pub fn start_like_a(&mut self, name: &str) {
        self.give(&self.like_a(name)).unwrap();
    }

    pub fn consumer(&self, name: &str) -> ConsumerSnapshot {
        self.simulation.snapshot(0).consumers.into_iter().find(|consumer| &*consumer.name == name).unwrap()
    }

    pub fn producer(&self, name: &str) -> ProducerSnapshot {
        self.simulation.snapshot(0).producers.into_iter().find(|producer| &*producer.name == name).unwrap()
    }

    pub fn count(&self, is_wanted: impl Fn(&EventKind) -> bool) -> usize {
        self.trace.iter().filter(|event| is_wanted(&event.kind)).count()
    }

    /// What `audit` has read.
    pub fn output(&self) -> Vec<Rc<Record>> {
        let read = |event: &Event| match &event.kind {
            EventKind::RecordsRead { consumer, records, .. } if &**consumer == "audit" => records.clone(),
            _ => Vec::new(),
        };
        self.trace.iter().flat_map(read).collect()
    }

    /// How many invoices `audit` has read more than once, and how many orders have none.
    pub fn tally(&self) -> (u64, u64) {
        let output = self.output();
        let sources: BTreeSet<&str> = output.iter().map(|record| engine::pipeline::source(record).unwrap()).collect();
        ((output.len() - sources.len()) as u64, RECORDS - sources.len() as u64)
    }
}
