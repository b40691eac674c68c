//! Generates figure text that simulates an incident from the logs, with a switch that applies the usual fix.
//! Figure text is the small language in which an author describes a simulation and its picture.

mod draft;
mod group;
mod names;
mod producer;
mod triggers;

use client_logs::incident::{Cause, Incident};

use draft::Draft;
pub use draft::Recreation;
use group::Group;

/// Builds a simulation of the incident, assuming the given cause. Returns `None` for [`Cause::Unknown`].
pub fn recreate(incident: &Incident, cause: Cause) -> Option<Recreation> {
    let mut draft = Draft::new(incident);
    if !incident.certain {
        draft.assume(format!("The cause is assumed to be \"{}\". The logs do not confirm this.", cause.label()));
    }
    Some(match cause {
        Cause::Joined => triggers::join(Group::new(draft)),
        Cause::Left => triggers::leave(Group::new(draft)),
        Cause::SessionTimeout => triggers::session_timeout(Group::new(draft)),
        Cause::PollTimeout => triggers::poll_timeout(Group::new(draft)),
        Cause::PartitionsAdded => triggers::growth(Group::new(draft)),
        Cause::CoordinatorMoved => triggers::coordinator_restart(Group::new(draft)),
        Cause::InstanceFenced => triggers::duplicate_instance(Group::new(draft)),
        Cause::ProducerFenced => producer::fenced(draft),
        Cause::TransactionTimeout => producer::timed_out(draft),
        Cause::Unknown => return None,
    })
}
