//! The members of a group over a whole run.

use std::collections::BTreeMap;

use engine::{Scenario, Snapshot};
use messages::trn;
use ordering::Order;

use super::memberships;
use crate::viewpoint::Viewpoint;

/// Members that a sentence names one by one.
const LISTED_MAX: usize = 3;

/// Every consumer that is a member of one group at some time. Members are referred to by their place in it.
pub struct Roster<'a> {
    pub group: &'a str,
    pub names: Vec<&'a str>,
    places: BTreeMap<&'a str, usize>,
    viewpoint: Viewpoint<'a>,
}

impl<'a> Roster<'a> {
    /// The members of `group` in any of these runs, each given by its scenario and its last state.
    pub fn new(group: &'a str, runs: &[(&'a Scenario, &'a Snapshot)], viewpoint: Viewpoint<'a>) -> Roster<'a> {
        let all = runs.iter().flat_map(|&(scenario, last)| memberships(scenario, last));
        let mut names = crate::distinct(all.filter(|(_, own)| *own == group).map(|(name, _)| name));
        // Labels keep their order, whichever member a scenario lists first.
        if viewpoint.labels.is_some_and(|labels| names.iter().all(|name| labels.contains_key(*name))) {
            names.order_by_key(|name| viewpoint.label(name));
        }
        Roster::in_order(group, names, viewpoint)
    }

    pub fn in_order(group: &'a str, names: Vec<&'a str>, viewpoint: Viewpoint<'a>) -> Roster<'a> {
        let mut places = BTreeMap::new();
        places.extend(names.iter().copied().zip(0..));
        Roster { group, names, places, viewpoint }
    }

    pub fn place(&self, name: &str) -> Option<usize> {
        self.places.get(name).copied()
    }

    /// "A", "worker-1".
    pub fn label(&self, member: usize) -> &'a str {
        self.viewpoint.label(self.names[member])
    }

    /// "A and B", "12 consumers".
    pub fn list(&self, members: &[usize]) -> String {
        if members.len() > LISTED_MAX {
            return trn!(consumers = members.len(), "{consumers} consumer", "{consumers} consumers");
        }
        messages::list(members.iter().map(|&member| self.label(member)))
    }
}
