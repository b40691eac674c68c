//! Read access to a broker's logs, with the bandwidth that limits responses.

use crate::replica::Replicas;
use crate::throttle::Throttle;

/// What serving a share fetch needs from the replica manager.
pub struct LogReader<'a> {
    pub replicas: &'a Replicas,
    pub uplink: &'a mut Throttle,
}
