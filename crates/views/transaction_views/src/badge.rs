//! The badge on a record that has suffered a harm. That of a duplicate says how many copies there are.

use audit::Harm;
use engine::event::Record;
use engine::pipeline;
use engine::snapshot::{Fate, LogRecord};
use picture::{Area, Part, Point, font, marks};
use viewkit::harm;

#[derive(Clone, Copy, Debug)]
pub struct Badge {
    pub harm: Harm,
    /// Those that the snapshot still has, including the original.
    pub copies: usize,
}

impl Badge {
    /// Counts the copies of one `send()`, or the outputs for one input of a pipeline.
    pub fn in_log(harm: Harm, record: &Record, log: &[LogRecord]) -> Badge {
        let source = pipeline::source(record);
        let is_copy = |other: &&LogRecord| {
            let fate = other.origin.and_then(|origin| origin.fate);
            fate.is_none_or(|fate| fate == Fate::Committed)
                && (other.record.id == record.id || (source.is_some() && pipeline::source(&other.record) == source))
        };
        Badge { harm, copies: log.iter().filter(is_copy).count() }
    }

    pub fn word(self) -> String {
        match (self.harm, self.copies) {
            (Harm::Duplicated, copies @ 3..) => format!("{copies}×"),
            _ => harm::word(self.harm).to_owned(),
        }
    }

    pub fn width(self) -> f32 {
        marks::pill_width(&self.word(), font::SIZE_MIN) - 7.0
    }

    /// It ends at `right`.
    pub fn parts(self, right: Point) -> Vec<Part> {
        let area = Area::around(right.offset(-self.width() / 2.0, 0.0), self.width(), 16.0);
        marks::pill(area, &self.word(), font::SIZE_MIN, harm::severity(self.harm).tone(), true)
    }
}
