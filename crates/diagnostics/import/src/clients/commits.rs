//! Determines how a consumer's application or framework commits offsets.

use std::collections::BTreeMap;

pub(crate) use config_keys::names::AUTO_COMMIT;
use engine::spelling::{COMMIT, OFFSET_STORE};

use crate::Report;
use crate::names::Config;
use crate::origins::Origin;

/// Describes a framework that turns auto-commit off, and commits records after they are processed.
#[derive(Clone, Debug)]
pub(crate) struct Commits {
    pub framework: &'static str,
    /// Where the information about the commit timing comes from.
    pub origin: Origin,
    /// A note for the user that describes the real framework's behavior.
    pub note: String,
}

pub(super) fn set(configs: &mut BTreeMap<String, Config>, commits: Option<&Commits>, line: usize, report: &mut Report) {
    let is_on = |name: &str| Some(!configs.get(name)?.value.as_ref()?.eq_ignore_ascii_case("false"));
    let (is_automatic, stores_offsets) = (is_on(AUTO_COMMIT), is_on("enable.auto.offset.store"));
    let is_given = configs.contains_key(COMMIT) || configs.contains_key(OFFSET_STORE);
    let mut imply = |name: &str, value: &str, origin: Origin| {
        let config = configs.entry(name.to_string()).or_insert(Config::implied(line, name, value, origin));
        config.value.get_or_insert(value.to_string());
    };
    match (is_automatic, commits) {
        (Some(false) | None, Some(Commits { framework, origin, note })) => {
            imply(AUTO_COMMIT, "false", Origin::Default(framework.to_string()));
            imply(COMMIT, "after", origin.clone());
            report.note(note);
        }
        _ if is_given => {}
        (Some(true) | None, None) if stores_offsets == Some(false) => {
            imply(OFFSET_STORE, "after", Origin::Assumed);
            report.note(
                "With enable.auto.offset.store=false, the application stores offsets itself. The simulation assumes \
                 that it stores each offset after processing the record.",
            );
        }
        (Some(true), _) | (None, None) => {}
        (Some(false), None) => report.note(
            "With enable.auto.commit=false, the application must commit offsets. The simulated consumer commits only \
             when you tell it to.",
        ),
    }
}
