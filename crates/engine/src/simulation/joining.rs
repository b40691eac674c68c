//! Adds a broker to a running cluster.
//!
//! A new broker is set up as a stopped one with an empty disk, and then starts and registers like any other.
//! Simplified: a broker that joins a running cluster uses the cluster's static configs, and is placed in the rack with
//! the fewest brokers. A real broker reads its configs and rack from its own `server.properties`.

use std::rc::Rc;

use broker::Broker;
use config::plan::BrokerPlan;
use protocol::error::InputError;
use protocol::event::Event;
use protocol::ids::Name;
use protocol::limits::BROKERS_MAX;
use protocol::time::Duration;

use super::Simulation;
use super::processes::Process;
use super::resolve::Act;

impl Simulation {
    /// Validates `start_broker` for an id that the cluster does not have yet.
    pub(super) fn resolve_join(&self, id: u32) -> Result<Act, InputError> {
        let text = if self.brokers.len() >= BROKERS_MAX as usize {
            format!("There is no broker {id}, and a cluster is limited to {BROKERS_MAX} brokers.")
        } else if i32::try_from(id).is_err() {
            format!("A broker id must be at most {}.", i32::MAX)
        } else {
            return Ok(Act::AddBroker(id));
        };
        Err(InputError::new("command.unknown_broker", text).at("broker"))
    }

    pub(super) fn add_broker(&mut self, id: u32, trace: &mut Vec<Event>) {
        let (cluster, number) = (&self.plan.cluster, self.brokers.len() as u32);
        let plan = BrokerPlan {
            id,
            rack: self.smallest_rack().map(ToString::to_string),
            produce_time: Duration::ZERO,
            bandwidth: None,
            is_ephemeral: cluster.is_ephemeral,
        };
        let mut broker = Broker::new(number, &plan, cluster, Rc::default());
        broker.stopped(true, self.moment.time);
        self.controller.expect_broker(id, broker.rack().cloned());
        self.brokers.push(broker);
        self.processes.push(Process::default());
        self.runtime.brokers.push(id);
        // Running producers and consumers learn of the broker from their next Metadata response.
        self.bootstrap.brokers = self.runtime.brokers.as_slice().into();
        self.bootstrap.has_consumer_protocol &= cluster.has_consumer_protocol(id);
        self.admin.add_broker(id);
        self.start_process(number, trace);
        self.report_refusing_brokers();
    }

    /// Returns the rack with the fewest brokers (the first in a tie), or `None` if the cluster has no racks.
    fn smallest_rack(&self) -> Option<&Name> {
        let racks = || self.brokers.iter().filter_map(Broker::rack);
        racks().min_by_key(|rack| racks().filter(|other| other == rack).count())
    }
}
