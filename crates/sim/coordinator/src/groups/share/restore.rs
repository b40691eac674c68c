//! Rebuilds a share group from its records, and creates its tombstones.
//!
//! Follows the `replay` methods of `GroupMetadataManager` of Kafka 4.3.1.

use std::rc::Rc;

use protocol::record::internal::{GroupRecord, ShareGroupRecord};

use super::{FIRST_EPOCH, ShareGroup, new_member};
use crate::groups::effects::GroupContext;

impl ShareGroup {
    /// Applies a record during loading. The caller handles the group's tombstone, `Epoch(None)`.
    pub fn replay(&mut self, record: &ShareGroupRecord) {
        match record {
            ShareGroupRecord::Epoch(value) => {
                if let Some(value) = value {
                    self.epoch = value.epoch;
                    self.metadata_hash = value.metadata_hash;
                }
            }
            ShareGroupRecord::Target(value) => {
                self.assignment_epoch = value.map_or(FIRST_EPOCH, |value| value.epoch);
                self.computed = value.and_then(|value| value.computed);
            }
            ShareGroupRecord::Member { member, value: Some(value) } => {
                self.member_mut(member).value = Rc::clone(value);
            }
            ShareGroupRecord::Member { member, value: None } => self.remove(member),
            ShareGroupRecord::TargetMember { member, value } => {
                if let Some(value) = value {
                    self.member_mut(member).target = Rc::clone(value);
                } else if let Some(known) = self.members.get_mut(member) {
                    known.target = Rc::default();
                }
            }
            ShareGroupRecord::Current { member, value } => {
                if let Some(value) = value {
                    self.member_mut(member).current = Rc::clone(value);
                } else if let Some(known) = self.members.get_mut(member) {
                    known.current = new_member().current;
                }
            }
            ShareGroupRecord::Initialized(value) => {
                self.initialized = ordering::set(value.iter().flat_map(|all| all.iter()).cloned());
            }
        }
    }

    /// Restarts the timers after the log has been loaded.
    pub fn loaded(&mut self, context: &GroupContext<'_>) {
        self.emitted_state = Some(self.state());
        for (_, member) in &mut self.members {
            member.session = Some(context.now + context.settings.share_session_timeout);
        }
    }

    /// The records that delete the group.
    pub fn tombstones(&self) -> Vec<GroupRecord> {
        let members = self.members.keys().flat_map(ShareGroupRecord::tombstones_of);
        let ends = [ShareGroupRecord::Target(None), ShareGroupRecord::Initialized(None), ShareGroupRecord::Epoch(None)];
        let record = |record| GroupRecord::Share { group: Rc::clone(&self.name), record };
        members.chain(ends).map(record).collect()
    }
}
