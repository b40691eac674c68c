//! Options that the Java producers and consumers among the tools have in common.

use std::collections::BTreeMap;

use engine::Duration;

use crate::Input;
use crate::exception::Exception;
use crate::options::Options;
use crate::stop::Stop;

/// The properties in the files that the options in `files` name, overridden by the `name=value` arguments of the
/// options in `pairs`.
pub(crate) fn properties(
    options: &Options,
    input: &Input,
    files: &[&str],
    pairs: &[&str],
) -> Result<BTreeMap<String, String>, Stop> {
    let mut properties = BTreeMap::new();
    for name in files {
        if let Some(file) = options.text(name).map_err(Stop::Terse)? {
            properties.extend(input.properties(file).map_err(Stop::Failed)?);
        }
    }
    for name in pairs {
        let invalid = |text| Stop::Failed(Exception::of_argument(format!("Invalid command line properties: '{text}'")));
        properties.extend(options.pairs(name).map_err(invalid)?);
    }
    Ok(properties)
}

/// Removes the configs that every tool overrides: it has its own broker address and works with bytes.
pub(crate) fn remove_overridden(configs: &mut BTreeMap<String, String>) {
    for name in ["bootstrap.servers", "key.serializer", "value.serializer", "key.deserializer", "value.deserializer"] {
        configs.remove(name);
    }
}

/// The duration of an argument in milliseconds; none if it is negative.
pub(crate) fn millis(count: i64) -> Option<Duration> {
    u64::try_from(count).ok().map(|count| Duration(count.saturating_mul(1_000)))
}
