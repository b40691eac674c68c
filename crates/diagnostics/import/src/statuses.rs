//! Records whether each file was read, skipped or unreadable.

use std::collections::BTreeSet;

use crate::origins::{File, FileStatus, Side};
use crate::report::Report;
use crate::sections::Section;

pub(crate) const UNRELATED: &str = "sets nothing that affects the results";
pub(crate) const ONLY_UNKNOWNS: &str = "sets only values that are listed as unknown";

pub(crate) fn read(section: &Section, report: &mut Report) {
    set(section, FileStatus::Read, report);
}

pub(crate) fn skip(section: &Section, cause: &str, report: &mut Report) {
    set(section, FileStatus::Skipped(cause.to_string()), report);
}

/// Records that a whole file was not read, or was skipped if `sides` is empty. `cause` must be a full sentence.
pub(crate) fn refuse(section: &Section, sides: &[Side], cause: &str, report: &mut Report) {
    if sides.is_empty() { skip(section, UNRELATED, report) } else { not_read(section, sides, cause, report) }
}

/// Records that a part of a file was not read. Does nothing if `sides` is empty.
pub(crate) fn not_read(section: &Section, sides: &[Side], cause: &str, report: &mut Report) {
    let sides = Vec::from_iter(BTreeSet::from_iter(sides.iter().copied()));
    if !sides.is_empty() {
        set(section, FileStatus::NotRead(cause.to_string()), report);
        report.gap_in(section, &sides, cause);
    }
}

/// Sets a file's status. An existing `NotRead` status is never replaced.
fn set(section: &Section, status: FileStatus, report: &mut Report) {
    let files = &mut report.origins.files;
    match files.iter_mut().find(|file| file.name == section.name) {
        Some(File { status: FileStatus::NotRead(_), .. }) => {}
        Some(file) => file.status = status,
        None if section.name.is_empty() => {}
        None => files.push(File { name: section.name.clone(), status }),
    }
}
