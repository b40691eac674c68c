//! The assignor for share groups (KIP-932): simple. A partition may go to several members.
//!
//! `org.apache.kafka.coordinator.group.assignor.SimpleAssignor` of 4.2 and later.

mod mixed;
mod same;
mod shares;

use alloc::vec::Vec;

use crate::server::{Group, Spec};
use crate::{Assignment, AssignorError};

/// The name of the assignor in `group.share.assignors`.
pub const SIMPLE: &str = "simple";

/// Computes a share group's target assignment: one list per entry of `group.members`, sorted by topic and partition. A
/// shared partition appears in several lists.
///
/// # Errors
/// Returns an error if Kafka's assignor would throw, or if the input is inconsistent.
pub fn assign(group: &Group<'_>) -> Result<Assignment, AssignorError> {
    group.check()?;
    if group.members.is_empty() {
        return Ok(Vec::new());
    }
    let spec = Spec::new(group);
    if spec.is_homogeneous { same::assign(&spec) } else { mixed::assign(&spec) }
}
