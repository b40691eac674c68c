//! The shipped scenarios, as JSON.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde_json::Value;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/scenarios");

/// Every scenario of the site, by name.
pub(super) static SHIPPED: LazyLock<BTreeMap<String, Value>> = LazyLock::new(|| {
    let mut scenarios = BTreeMap::new();
    for entry in std::fs::read_dir(FOLDER).expect("the scenarios can be listed") {
        let path = entry.expect("the scenarios can be listed").path();
        let Some(name) = path.file_name().and_then(|name| name.to_str()?.strip_suffix(".toml")) else { continue };
        let text = std::fs::read_to_string(&path).expect("a scenario can be read");
        scenarios.insert(name.to_string(), toml::from_str(&text).expect("a scenario is TOML"));
    }
    scenarios
});
