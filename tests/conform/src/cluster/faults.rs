//! Broker and network faults, and delays.
//!
//! Waiting for a state is in `await_state.rs`.

use engine::snapshot::BrokerState;
use engine::{Command, Duration};
use serde_json::Value;

use super::races::Race;
use super::replay::{Replay, number, text};

/// The time after a follower is paused in which its pending fetch is answered (`replica.fetch.wait.max.ms` is 500).
/// Simplified: tuned to the recordings, which do not state how long a step took.
const PAUSE_SETTLES: Duration = Duration::from_millis(600);

/// The time after a broker resumes until the next observation, in which clients retry. Another fault comes at once.
/// Simplified: tuned to the recordings, which do not state how long a step took.
const RESUME_SETTLES: Duration = Duration::from_millis(600);

impl Replay {
    pub fn fault(&mut self, verb: &str, step: &Value) -> Result<(), String> {
        let broker = number(step, "broker")?;
        let is_kill = match step["signal"].as_str() {
            Some("KILL") => true,
            Some("TERM") => false,
            Some(other) => return Err(format!("unknown signal {other}")),
            None => verb == "kill_broker",
        };
        self.settles_in = Duration::ZERO;
        self.leaders = self.all_leaders();
        let known = self.snapshot().transactions;
        self.ids.extend(known.iter().map(|known| known.transactional_id.to_string()));
        match verb {
            "pause_broker" => {
                let is_follower = self.follows(broker);
                self.act(Command::PauseBroker { broker })?;
                if is_follower {
                    self.pass(PAUSE_SETTLES);
                }
                Ok(())
            }
            "resume_broker" => {
                self.act(Command::ResumeBroker { broker })?;
                self.settles_in = RESUME_SETTLES;
                Ok(())
            }
            "start_broker" => self.start_broker(broker),
            _ if is_kill => self.act(Command::KillBroker { broker }).map(drop),
            _ => {
                self.act(Command::StopBroker { broker })?;
                self.run_until("the broker stops", |replay| {
                    let brokers = replay.snapshot().brokers;
                    brokers.iter().any(|found| found.id == broker && found.state == BrokerState::Stopped)
                })
            }
        }
    }

    pub fn network_fault(&mut self, verb: &str, step: &Value) -> Result<(), String> {
        let from = || number::<u32>(step, "broker").map(|id| format!("broker-{id}"));
        let to = "controller".to_owned();
        let command = match verb {
            "cut_from_controller" => Command::CutLink { from: from()?, to },
            "reconnect_to_controller" => Command::HealLink { from: from()?, to },
            _ => Command::DropResponse { producer: text(step, "p")?.to_owned() },
        };
        self.act(command).map(drop)
    }

    pub fn hold_fetches(&mut self, verb: &str, step: &Value) -> Result<(), String> {
        let broker = number(step, "broker")?;
        let command = if verb == "hold_fetches" {
            self.held.insert(broker);
            Command::HoldFetches { broker }
        } else {
            self.held.remove(&broker);
            Command::ReleaseFetches { broker }
        };
        if self.is_running(broker) { self.act(command).map(drop) } else { Ok(()) }
    }

    /// The recorder holds fetches in the network, so a hold outlasts a restart.
    fn start_broker(&mut self, broker: u32) -> Result<(), String> {
        self.timeline.submit(Command::StartBroker { broker }).map_err(|error| error.to_string())?;
        let is_held = self.held.contains(&broker);
        // This is refused if nothing has changed while the broker was down.
        _ = self.act(if is_held { Command::HoldFetches { broker } } else { Command::ReleaseFetches { broker } });
        Ok(())
    }

    pub fn is_running(&self, broker: u32) -> bool {
        self.snapshot().brokers.iter().any(|found| found.id == broker && found.state == BrokerState::Running)
    }

    /// Cuts or heals a client's link to one broker, or to all.
    pub fn cut_client(&mut self, verb: &str, step: &Value) -> Result<(), String> {
        for broker in self.snapshot().brokers {
            if step["broker"].is_null() || step["broker"] == broker.id {
                let (from, to) = (text(step, "p")?.to_owned(), format!("broker-{}", broker.id));
                self.act(if verb == "cut_link" {
                    Command::CutLink { from, to }
                } else {
                    Command::HealLink { from, to }
                })?;
            }
        }
        Ok(())
    }

    /// Whether a broker is a follower for a topic that an application writes to.
    fn follows(&self, broker: u32) -> bool {
        let topics = self.snapshot().topics;
        let partitions = topics.iter().filter(|topic| !topic.is_internal).flat_map(|topic| &topic.partitions);
        partitions.clone().any(|partition| {
            partition.leader.is_some_and(|leader| leader != broker) && partition.replicas.contains(&broker)
        })
    }

    /// A real follower can take half a second to start fetching a new partition. Where it loses that race, fetches are
    /// held from a write with acks 0 or 1 until a step that does more than write like that or observe.
    pub fn lag_followers(&mut self, verb: &str, step: &Value) -> Result<(), String> {
        let acks = match verb {
            "raw_produce" => Some(step["acks"].to_string()),
            "send" => {
                let producer = step["p"].as_str().and_then(|name| self.producer_named(name));
                producer.and_then(|producer| producer.configs.get("acks").map(ToString::to_string))
            }
            "observe" | "describe_producers" | "producer" | "note" => return Ok(()),
            _ => None,
        };
        if !matches!(acks.as_deref(), Some("0" | "1")) {
            for broker in std::mem::take(&mut self.lagging) {
                self.act(Command::ReleaseFetches { broker })?;
            }
        } else if self.lagging.is_empty() && self.held.is_empty() && self.races.happens(Race::FollowersLag) {
            for broker in self.snapshot().brokers.iter().filter(|broker| broker.state == BrokerState::Running) {
                self.act(Command::HoldFetches { broker: broker.id })?;
                self.lagging.push(broker.id);
            }
        }
        Ok(())
    }

    pub fn sleep(&mut self, step: &Value) -> Result<(), String> {
        let millis: i64 = number(step, "ms")?;
        self.pass(Duration::from_millis(u64::try_from(millis).map_err(|_| "ms must not be negative")?));
        Ok(())
    }

    pub fn pass(&mut self, time: Duration) {
        let until = self.timeline.now() + time;
        self.timeline.advance_to(until);
    }
}
