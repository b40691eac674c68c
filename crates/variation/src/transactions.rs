//! Turns transactions on and off.

use engine::Scenario;
use engine::pipeline::{OUTPUT_TOPIC, TRANSACTIONAL_ID_PREFIX};

use crate::clients::{consumers, producers};
use crate::configs::TRANSACTIONAL_ID;

pub fn current(scenario: &Scenario) -> Option<&'static str> {
    let pipelines = consumers(scenario).filter(|spec| spec.configs.contains_key(OUTPUT_TOPIC));
    let is_on = (pipelines.map(|spec| spec.configs.contains_key(TRANSACTIONAL_ID_PREFIX)).max())
        .or_else(|| producers(scenario).map(|spec| spec.configs.contains_key(TRANSACTIONAL_ID)).max())?;
    Some(if is_on { "on" } else { "off" })
}
