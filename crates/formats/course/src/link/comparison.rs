//! Reads the comparison of a link.

use engine::Scenario;
use moves::variation::Protocol;

use crate::settings::{Settings, Side};

/// The comparison in a link's settings, if `scenario` can have it.
///
/// A link may compare rebalance protocols in a scenario without a group. All sides would show the same run, so the link
/// opens with one.
pub fn comparison(settings: &Settings, scenario: &Scenario) -> Option<Side> {
    let side = settings.compare.clone()?;
    let lacks_group = |scenario: Scenario| Protocol::of(&scenario).is_none();
    let has_no_effect = side.name == "protocol" && settings.apply(scenario).is_ok_and(lacks_group);
    if has_no_effect { None } else { Some(side) }
}
