//! Network links that are cut or slow. All other pairs of nodes have a healthy link.

use litemap::LiteMap;
use protocol::event::LinkState;
use protocol::ids::NodeId;
use protocol::time::Duration;

/// The degraded links, keyed by their sorted endpoints.
#[derive(Clone, Debug, Default)]
pub struct Links {
    list: LiteMap<(NodeId, NodeId), LinkState>,
}

impl Links {
    pub fn state(&self, from: &NodeId, to: &NodeId) -> LinkState {
        if self.list.is_empty() {
            return LinkState::Whole;
        }
        self.list.get(&ends(from, to)).copied().unwrap_or(LinkState::Whole)
    }

    /// Whether every link is healthy.
    pub fn is_whole(&self) -> bool {
        self.list.is_empty()
    }

    pub fn set(&mut self, from: &NodeId, to: &NodeId, state: LinkState) {
        match state {
            LinkState::Whole => self.list.remove(&ends(from, to)),
            state => self.list.insert(ends(from, to), state),
        };
    }

    /// The link's extra latency on top of the network delay.
    pub fn delay(&self, from: &NodeId, to: &NodeId) -> Duration {
        match self.state(from, to) {
            LinkState::Slow { delay } => delay,
            LinkState::Whole | LinkState::Cut => Duration::ZERO,
        }
    }

    pub fn is_cut(&self, from: &NodeId, to: &NodeId) -> bool {
        self.state(from, to) == LinkState::Cut
    }

    /// The degraded links.
    pub fn iter(&self) -> impl Iterator<Item = (&NodeId, &NodeId, LinkState)> {
        self.list.iter().map(|((from, to), state)| (from, to, *state))
    }
}

fn ends(from: &NodeId, to: &NodeId) -> (NodeId, NodeId) {
    let (first, second) = if from <= to { (from, to) } else { (to, from) };
    (first.clone(), second.clone())
}
