//! A member of a classic group.
//!
//! Follows `ClassicGroupMember` of Kafka 4.3.1.

use std::rc::Rc;

use crate::requester::Requester;
use protocol::ids::{Name, TopicPartition};
use protocol::message::JoinGroup;
use protocol::message::group::Subscription;
use protocol::time::{Duration, Time};

#[derive(Clone, Debug)]
pub(super) struct Member {
    pub id: Name,
    /// `group.instance.id`.
    pub instance: Option<Name>,
    pub client: Name,
    pub session_timeout: Duration,
    pub rebalance_timeout: Duration,
    /// Its assignors in order of preference, each with its subscription.
    pub protocols: Vec<(Name, Rc<Subscription>)>,
    /// Its current assignment.
    pub assigned: Rc<[TopicPartition]>,
    /// It has not been in a generation yet.
    pub is_new: bool,
    /// Its pending JoinGroup request.
    pub joining: Option<Requester>,
    /// Its pending SyncGroup request.
    pub syncing: Option<Requester>,
    /// The session deadline.
    pub session_ends: Option<Time>,
}

impl Member {
    pub fn new(id: Name, request: &JoinGroup, requester: Requester, session_ends: Time) -> Member {
        Member {
            id,
            instance: request.instance.clone(),
            client: Rc::clone(&request.client_id),
            session_timeout: request.session_timeout,
            rebalance_timeout: request.rebalance_timeout,
            protocols: request.protocols.clone(),
            assigned: Rc::new([]),
            is_new: true,
            joining: Some(requester),
            syncing: None,
            session_ends: Some(session_ends),
        }
    }

    /// Updates the member from a new JoinGroup request.
    pub fn update(&mut self, request: &JoinGroup, requester: Requester) {
        self.protocols = request.protocols.clone();
        self.session_timeout = request.session_timeout;
        self.rebalance_timeout = request.rebalance_timeout;
        self.joining = Some(requester);
    }

    pub fn supports(&self, protocol: &Name) -> bool {
        self.protocols.iter().any(|(name, _)| name == protocol)
    }

    /// Its subscription for an assignor.
    pub fn subscription(&self, protocol: &Name) -> Option<&Rc<Subscription>> {
        self.protocols.iter().find(|(name, _)| name == protocol).map(|(_, metadata)| metadata)
    }

    /// A member with a pending request counts as alive. New members do not, or an abandoned JoinGroup would never
    /// expire.
    pub fn is_waiting(&self) -> bool {
        !self.is_new && (self.joining.is_some() || self.syncing.is_some())
    }
}
