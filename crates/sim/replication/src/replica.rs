//! A replica on a broker: its log, its role, and the leader's follower state.
//!
//! Follows `Partition` and `Replica` of Kafka 4.3.1. It decides how far the high watermark may advance and whether a
//! follower is caught up.

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::heap;
use protocol::message::PartitionImage;
use protocol::time::{Duration, Time};
use runtime::partition_map::PartitionMap;
use storage::Log;

/// The replicas of a broker. Each is shared with checkpoints until it changes.
pub type Replicas = PartitionMap<Rc<Replica>>;

#[derive(Clone, Debug)]
pub struct Replica {
    pub log: Log,
    /// The topic's creation number, which distinguishes a recreated topic from the deleted one.
    pub topic_number: u64,
    pub leader_epoch: u32,
    pub partition_epoch: u32,
    pub role: Role,
    /// `leader.replication.throttled.replicas` lists this replica.
    pub leader_throttled: bool,
    /// `follower.replication.throttled.replicas` lists this replica.
    pub follower_throttled: bool,
    /// The local log start offset for which retention has been scheduled, if any.
    pub watched: Option<u64>,
}

#[derive(Clone, Debug)]
pub enum Role {
    /// The broker knows of no leader.
    Idle,
    Follower {
        leader: u32,
    },
    /// Boxed, because it is much larger than the other variants.
    Leader(Box<Leadership>),
}

/// The state that only a leader has.
#[derive(Clone, Debug, Default)]
pub struct Leadership {
    /// The ISR as committed by the controller.
    pub isr: Vec<u32>,
    /// A change that was proposed to the controller.
    pub pending: Option<PendingIsr>,
    /// The log end offset at the start of this leader epoch.
    pub epoch_start: u64,
    /// min(`min.insync.replicas`, replicas).
    pub min_isr: u32,
    /// The other replicas.
    pub remotes: Vec<Remote>,
    /// Appends waiting for the high watermark: required offset, request id and batch index.
    pub waiting: VecDeque<(u64, u64, u32)>,
}

/// A proposed ISR.
#[derive(Clone, Debug)]
pub struct PendingIsr {
    pub isr: Vec<u32>,
    pub is_expansion: bool,
    /// The id of the latest AlterPartition request for this proposal.
    pub request: u64,
}

/// A follower as its leader sees it (`ReplicaState`).
#[derive(Clone, Debug)]
pub struct Remote {
    pub id: u32,
    /// Unknown until its first fetch.
    pub log_end_offset: Option<u64>,
    pub log_start_offset: u64,
    /// When the follower was last caught up to the leader's log end offset.
    pub last_caught_up: Time,
    last_fetch: Time,
    /// The leader's log end offset at that fetch.
    end_at_last_fetch: u64,
    pub broker_epoch: u64,
}

impl Remote {
    /// The initial state of a follower at a new leader. ISR members count as caught up.
    fn new(id: u32, is_in_sync: bool, now: Time, leader_end: u64) -> Remote {
        let caught_up = if is_in_sync { now } else { Time::ZERO };
        let end_at_last_fetch = leader_end;
        Remote {
            id,
            log_end_offset: None,
            log_start_offset: 0,
            last_caught_up: caught_up,
            last_fetch: caught_up,
            end_at_last_fetch,
            broker_epoch: 0,
        }
    }

    /// Records a fetch at `offset` (`Replica.updateFetchStateOrThrow`).
    pub fn fetched(&mut self, offset: u64, broker_epoch: u64, now: Time, leader_end: u64) {
        if offset >= leader_end {
            self.last_caught_up = self.last_caught_up.max(now);
        } else if offset >= self.end_at_last_fetch {
            self.last_caught_up = self.last_caught_up.max(self.last_fetch);
        }
        self.log_end_offset = Some(offset);
        self.broker_epoch = broker_epoch;
        self.last_fetch = now;
        self.end_at_last_fetch = leader_end;
    }

    /// Credits a caught-up follower with its session's empty fetches before the leader appends.
    pub fn before_append(&mut self, last_fetch: Time, leader_end: u64) {
        if self.log_end_offset == Some(leader_end) {
            self.last_caught_up = self.last_caught_up.max(last_fetch);
            self.last_fetch = self.last_fetch.max(last_fetch);
        }
    }

    /// `Replica.isCaughtUp`.
    pub fn is_caught_up(&self, leader_end: u64, now: Time, lag_max: Duration) -> bool {
        self.log_end_offset == Some(leader_end) || now.since(self.last_caught_up) <= lag_max
    }
}

impl Leadership {
    /// The state for a new leader epoch. If this broker was already the leader, `before` supplies the followers'
    /// offsets.
    pub fn renewed(
        before: Option<Leadership>,
        image: &PartitionImage,
        own: u32,
        log_end: u64,
        now: Time,
    ) -> Leadership {
        let mut known = before.unwrap_or_default();
        let remotes = image.replicas.iter().filter(|id| **id != own).map(|id| {
            let mut remote = Remote::new(*id, image.isr.contains(id), now, log_end);
            if let Some(old) = known.remotes.iter().find(|remote| remote.id == *id) {
                remote.log_end_offset = old.log_end_offset;
                remote.broker_epoch = old.broker_epoch;
            }
            remote
        });
        Leadership {
            remotes: remotes.collect(),
            isr: image.isr.clone(),
            pending: None,
            epoch_start: log_end,
            min_isr: 1,
            waiting: std::mem::take(&mut known.waiting),
        }
    }

    /// Applies a change to the ISR or replicas within the same leader epoch.
    pub fn update(&mut self, image: &PartitionImage, own: u32, now: Time, log_end: u64) {
        self.isr.clone_from(&image.isr);
        self.pending = None;
        self.remotes.retain(|remote| image.replicas.contains(&remote.id));
        for id in image.replicas.iter().filter(|id| **id != own) {
            if !self.remotes.iter().any(|remote| remote.id == *id) {
                self.remotes.push(Remote::new(*id, false, now, log_end));
            }
        }
    }

    /// The ISR including any pending expansion (`maximalIsr`).
    pub fn maximal_isr(&self) -> &[u32] {
        match &self.pending {
            Some(pending) if pending.is_expansion => &pending.isr,
            _ => &self.isr,
        }
    }

    /// Whether `acks=all` writes are rejected.
    pub fn is_under_min_isr(&self) -> bool {
        (self.isr.len() as u32) < self.min_isr
    }

    /// The offset that the high watermark can advance to (`maybeIncrementLeaderHW`), or `None` while the ISR is below
    /// its minimum. `may_join` returns whether a replica is eligible to join the ISR.
    pub fn high_watermark(
        &self,
        log_end: u64,
        now: Time,
        lag_max: Duration,
        may_join: impl Fn(&Remote) -> bool,
    ) -> Option<u64> {
        let maximal = self.maximal_isr();
        if self.is_under_min_isr() {
            return None;
        }
        let counts = |remote: &&Remote| {
            maximal.contains(&remote.id) || (remote.is_caught_up(log_end, now, lag_max) && may_join(remote))
        };
        let mut lowest = log_end;
        for remote in self.remotes.iter().filter(counts) {
            lowest = lowest.min(remote.log_end_offset?);
        }
        Some(lowest)
    }

    pub fn remote_mut(&mut self, id: u32) -> Option<&mut Remote> {
        self.remotes.iter_mut().find(|remote| remote.id == id)
    }

    /// Whether any ISR member is behind the leader, and so may have to be removed.
    pub fn has_laggard(&self, log_end: u64) -> bool {
        self.remotes.iter().any(|remote| remote.log_end_offset != Some(log_end) && self.isr.contains(&remote.id))
    }
}

impl Replica {
    pub fn is_idle(&self) -> bool {
        matches!(self.role, Role::Idle)
    }

    pub fn leadership(&self) -> Option<&Leadership> {
        match &self.role {
            Role::Leader(leadership) => Some(leadership),
            _ => None,
        }
    }

    pub fn leadership_mut(&mut self) -> Option<&mut Leadership> {
        match &mut self.role {
            Role::Leader(leadership) => Some(leadership),
            _ => None,
        }
    }

    /// Borrows the log and the leader state together, if this replica is the leader.
    pub fn leading(&mut self) -> Option<(&mut Log, &mut Leadership)> {
        match &mut self.role {
            Role::Leader(leadership) => Some((&mut self.log, leadership)),
            _ => None,
        }
    }

    /// The heap bytes not shared with its state at an earlier checkpoint.
    pub fn bytes_beyond(self: &Rc<Replica>, earlier: Option<&Rc<Replica>>) -> u64 {
        if earlier.is_some_and(|earlier| Rc::ptr_eq(earlier, self)) {
            return 0;
        }
        let leadership = self.leadership().map_or(0, |leadership| {
            heap::list::<Leadership>(1)
                + heap::list::<Remote>(leadership.remotes.len())
                + heap::list::<(u64, u64, u32)>(leadership.waiting.capacity())
                + heap::list::<u32>(leadership.isr.len())
        });
        heap::shared::<Replica>(1) + leadership + self.log.bytes_beyond(earlier.map(|earlier| &earlier.log))
    }
}
