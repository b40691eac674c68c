//! Names and values as a file has them, before they are translated to Kafka's configs.

use crate::draft::Draft;

/// Settings that are read from one text.
const SETTINGS_MAX: usize = 5_000;

/// A name and a value as they are written.
#[derive(Clone, Debug)]
pub(crate) struct Setting {
    pub line: usize,
    pub name: String,
    pub value: String,
}

impl Setting {
    /// Reports it as skipped, without its value.
    pub fn skip(&self, reason: impl AsRef<str>, draft: &mut Draft) {
        draft.report.skip(self.line, &format!("{}=…", self.name), reason);
    }
}

/// Cuts off the settings that are past the limit for the whole text.
pub(crate) fn limit(settings: &mut Vec<Setting>, draft: &mut Draft) {
    let room = SETTINGS_MAX - draft.setting_count;
    if settings.len() > room {
        draft.report.note(format!("Only the first {SETTINGS_MAX} configs are read."));
        settings.truncate(room);
    }
    draft.setting_count += settings.len();
}
