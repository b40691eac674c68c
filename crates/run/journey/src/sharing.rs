//! The steps of share groups: each delivery, and a start offset that passes the record without one.

use engine::EventKind;
use engine::event::Name;
use engine::share::{ArchiveReason, RecordRange, ShareEvent};
use engine::snapshot::Fate;
use explain::RunEntity;
use messages::tr;

use crate::entry::Entry;
use crate::readers::Readers;
use crate::storing::Presence;
use crate::target::Target;

#[derive(Default)]
pub struct Sharing {
    /// How often a member has acquired the record without polling it. It may do so long after its lock has expired.
    unpolled_count: u64,
}

impl Sharing {
    pub fn is_settled(&self) -> bool {
        self.unpolled_count == 0
    }

    pub fn take(
        &mut self,
        target: &Target,
        entry: Entry<'_>,
        presence: Option<Presence>,
        fate: Option<Fate>,
        readers: &mut Readers,
    ) {
        let has_target = |range: &RecordRange| {
            range.partition == target.partition && (range.first_offset..=range.last_offset).contains(&target.offset)
        };
        let skip = |readers: &mut Readers, group: &Name, reason: &dyn Fn() -> String| {
            let reader = RunEntity::Group(group.clone());
            if presence == Some(Presence::Held) && !readers.is_done(&reader) {
                readers.skip(reader, None, entry.moment, &reason());
            }
        };
        for kind in entry.kinds() {
            let EventKind::Share(event) = kind else { continue };
            match event {
                ShareEvent::RecordsAcquired { range, .. } if has_target(range) => self.unpolled_count += 1,
                ShareEvent::RecordsPolled { consumer, records } => {
                    let here =
                        records.iter().filter(|it| it.offset == target.offset && it.partition == target.partition);
                    for _ in here.filter(|it| target.is_delivered_as(it.record.as_deref())) {
                        let snapshot = entry.snapshot();
                        let member = snapshot.share_consumers.iter().find(|member| member.name == *consumer);
                        readers.read(consumer, member.map(|member| &member.group), entry.moment, "");
                        self.unpolled_count = self.unpolled_count.saturating_sub(1);
                    }
                }
                ShareEvent::RecordsArchived { range, reason: ArchiveReason::NotForReaders }
                    if has_target(range) && fate == Some(Fate::Aborted) =>
                {
                    skip(readers, &range.group, &|| tr!("read_committed drops aborted records.").to_owned());
                }
                ShareEvent::SharePartitionOpened { group, partition, start_offset: offset, .. }
                | ShareEvent::ShareStartOffsetMoved { group, partition, start_offset: offset, .. }
                    if *partition == target.partition && *offset > target.offset =>
                {
                    skip(readers, group, &|| tr!("The start offset of the share group is {offset}."));
                }
                _ => {}
            }
        }
    }
}
