//! When the claims of outcome lines are true. A red headline must make a claim that has a rule here.

mod buffer;
mod cluster;
mod consumer;
mod group;
mod keys;
mod pipeline;
mod producer;
mod replication;
mod sequence;
mod sizing;
mod storage;
mod timeline;
mod topic;
mod transaction;

use audit::Harm;
use engine::snapshot::{ClientProcess, PartitionSnapshot};
use picture::Statement;

use super::screen::Screen;
use super::state::State;

/// Whether a claim is true. `None` if there is no rule for it.
pub fn judge(claim: &Statement, state: &State, screen: &Screen<'_>) -> Option<bool> {
    let said = Said { claim, state, screen };
    let of_view = match screen.view {
        "buffer" => buffer::judge,
        "cluster" => cluster::judge,
        "consumer" => consumer::judge,
        "group" => group::judge,
        "keys" => keys::judge,
        "pipeline" => pipeline::judge,
        "producer" => producer::judge,
        "replication" => replication::judge,
        "sequence" => sequence::judge,
        "sizing" => sizing::judge,
        "storage" => storage::judge,
        "timeline" => timeline::judge,
        "topic" | "overview" => topic::judge,
        "transaction" => transaction::judge,
        other => panic!("the view {other} has no rules"),
    };
    of_view(&said).or_else(|| judge_shared(&said))
}

fn judge_shared(said: &Said<'_>) -> Option<bool> {
    Some(match said.id() {
        "broker-down" => !said.state.is_up(said.number("broker") as u32),
        "join-refused" => said.state.audit.refusals().iter().any(|own| own.error_name() == said.text("error")),
        "client-down" if said.text("cause") == "crashed" => said.is("client", ClientProcess::Crashed),
        "client-down" if said.text("cause") == "frozen" => said.is("client", ClientProcess::Frozen),
        "lost" if said.get("are_acknowledged") == Some("true") && said.state.audit.has_unacknowledged_loss() => false,
        id => said.counts("records", Harm::ALL.into_iter().find(|harm| harm.name() == id)?),
    })
}

/// A claim on a screen, and the state of the run that it is about.
struct Said<'a> {
    claim: &'a Statement,
    state: &'a State,
    screen: &'a Screen<'a>,
}

impl Said<'_> {
    fn id(&self) -> &str {
        &self.claim.id
    }

    fn get(&self, field: &str) -> Option<&str> {
        self.claim.values.iter().find(|(name, _)| name == field).map(|(_, value)| value.as_str())
    }

    fn text(&self, field: &str) -> &str {
        self.get(field).unwrap_or_else(|| panic!("{:?} has no field {field}", self.claim))
    }

    fn number(&self, field: &str) -> u64 {
        self.text(field).parse().expect("the field is a number")
    }

    fn counts(&self, field: &str, harm: Harm) -> bool {
        self.number(field) == self.state.audit.count(harm)
    }

    /// A view may be about one of several topics or producers. Otherwise its number is the total.
    fn is_part_of(&self, field: &str, total: u64) -> bool {
        let has_parts = self.state.topics().count() > 1 || self.state.snapshot.producers.len() > 1;
        self.number(field) == total || (has_parts && self.number(field) < total)
    }

    fn is(&self, field: &str, process: ClientProcess) -> bool {
        self.state.clients().get(self.text(field)) == Some(&process)
    }

    fn partition(&self, field: &str) -> Option<&PartitionSnapshot> {
        self.state.partitions().find(|(name, _)| name == self.text(field)).map(|(_, partition)| partition)
    }

    fn offline(&self) -> u64 {
        self.state.count_partitions(|partition| self.state.is_offline(partition))
    }

    fn unwritable(&self) -> u64 {
        self.state.count_partitions(|partition| self.state.is_unwritable(partition))
    }

    /// The partitions that have a leader, and a live consumer in the picture's group.
    fn read(&self) -> u64 {
        let online = self.state.partitions().filter(|(_, partition)| !self.state.is_offline(partition));
        online.filter(|(name, _)| self.state.is_read(name, self.screen.fact("group"))).count() as u64
    }

    /// With `acks=0` a broker acknowledges nothing.
    fn acknowledged(&self) -> u64 {
        let producers = self.state.snapshot.producers.iter();
        let waiting = producers.filter(|it| it.configs.get("acks").is_none_or(|acks| &**acks != "0"));
        waiting.map(|producer| producer.acknowledged_count).sum()
    }
}
