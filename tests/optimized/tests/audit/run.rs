//! A run that is written as TOML and driven step by step.

use audit::{Audit, Harm};
use engine::{Command, Duration, EventKind, Scenario, Timeline};

#[derive(Clone)]
pub struct Run(pub Timeline<Audit>);

pub fn command(fields: &str) -> Command {
    let mut table: serde_json::Value = toml::from_str(&format!("command = {{ {fields} }}")).expect("it is TOML");
    inputs::command_from_value(table["command"].take()).unwrap_or_else(|error| panic!("{fields}: {error}"))
}

impl Run {
    /// Four brokers with a delay of 10 ms between them, after a second.
    pub fn new(parts: &str) -> Run {
        let text =
            format!("name = 'audit'\nkafka = '4.3.1'\n{parts}\n[cluster]\nbrokers = 4\n[network]\ndelay = '10 ms'");
        let scenario: Scenario = inputs::scenario_from_toml(&text).unwrap_or_else(|error| panic!("{error}"));
        let mut run = Run(Timeline::new(scenario, Audit::default()).unwrap_or_else(|error| panic!("{error}")));
        run.wait(1_000);
        run
    }

    /// `act("crash", "client = 'A'")`.
    pub fn act(&mut self, verb: &str, fields: &str) -> &mut Run {
        self.0.act(command(&format!("do = '{verb}', {fields}"))).unwrap_or_else(|error| panic!("{verb}: {error}"));
        self
    }

    pub fn wait(&mut self, millis: u64) -> &mut Run {
        self.0.advance_to(self.0.now() + Duration::from_millis(millis));
        self
    }

    /// Runs until just after the next event of a kind.
    pub fn until(&mut self, kind: &str) -> &mut Run {
        let (start, is_wanted) = (self.0.moment(), |event: &EventKind| event.name() == kind);
        while !self.0.recent(1, &|event| is_wanted(&event.kind)).iter().any(|event| event.moment > start) {
            assert!(self.0.step_entry() && self.0.now() < start.time + Duration::from_secs(90), "no {kind}");
        }
        self
    }

    /// The producer `p` sends one record to the topic `t` for each letter, which is its key.
    pub fn send(&mut self, keys: &str) -> &mut Run {
        for key in keys.chars() {
            self.act("send", &format!("producer = 'p', topic = 't', key = '{key}', value = 'v'"));
        }
        self
    }

    pub fn audit(&self) -> &Audit {
        self.0.observer()
    }

    /// Checks all five counts, as in `expect("lost 2, skipped 1")`.
    #[track_caller]
    pub fn expect(&mut self, expected: &str) -> &mut Run {
        let counts = Harm::ALL.map(|harm| (harm.name(), self.audit().count(harm)));
        let found: Vec<_> =
            counts.iter().filter(|it| it.1 > 0).map(|(name, count)| format!("{name} {count}")).collect();
        assert_eq!(found.join(", "), expected);
        for harm in Harm::ALL {
            assert_eq!(self.audit().findings(harm).len() as u64, self.audit().count(harm).min(64));
        }
        self
    }
}
