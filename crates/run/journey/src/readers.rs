//! Which groups and lone consumers have got a record or have passed it, and the steps that say so.

use engine::Moment;
use engine::event::Name;
use explain::RunEntity;
use messages::tr;

use crate::step::{Kind, Step};

/// A group, or a consumer without a group.
pub fn reader(consumer: &Name, group: Option<&Name>) -> RunEntity {
    group.map_or_else(|| RunEntity::Consumer(consumer.clone()), |group| RunEntity::Group(group.clone()))
}

/// A consumer's name in a sentence, where a single letter would be hard to read.
pub fn title(name: &str) -> String {
    if name.len() <= 2 { tr!("Consumer {name}") } else { name.to_owned() }
}

#[derive(Default)]
pub struct Readers {
    pub steps: Vec<Step>,
    have_read: Vec<RunEntity>,
    have_skipped: Vec<RunEntity>,
}

impl Readers {
    pub fn is_done(&self, reader: &RunEntity) -> bool {
        self.have_read.contains(reader) || self.have_skipped.contains(reader)
    }

    /// Adds a delivery. `remark` is what matters most about a first one, and may be empty.
    pub fn read(&mut self, consumer: &Name, group: Option<&Name>, moment: Moment, remark: &str) {
        let (reader, name) = (reader(consumer, group), title(consumer));
        let is_again = self.have_read.contains(&reader);
        let heading = if is_again { tr!("Read again by {name}") } else { tr!("Read by {name}") };
        let detail = match group {
            Some(group) if is_again => tr!("The group {group} had received it before."),
            _ if !remark.is_empty() => remark.to_owned(),
            Some(group) => tr!("It reads for the group {group}."),
            None => tr!("It reads without a group.").to_owned(),
        };
        let step = Step::new(Kind::Read, Some(moment), heading, detail).by(RunEntity::Consumer(consumer.clone()));
        self.steps.push(step.about(group.cloned().map(RunEntity::Group)));
        if !is_again {
            self.have_read.push(reader);
        }
    }

    /// Notes that a reader which has not got the record has passed it. A share group does so without a consumer.
    pub fn skip(&mut self, reader: RunEntity, consumer: Option<&Name>, moment: Moment, reason: &str) {
        let name = consumer.map_or_else(|| reader.name(), |consumer| title(consumer));
        let step = Step::new(Kind::Skipped, Some(moment), tr!("Skipped by {name}"), reason);
        let group = matches!(reader, RunEntity::Group(_)).then(|| reader.clone());
        self.steps.push(step.by(consumer.cloned().map(RunEntity::Consumer)).about(group));
        self.have_skipped.push(reader);
    }
}
