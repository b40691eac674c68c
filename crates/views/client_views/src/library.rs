//! Looks up the client library whose rules a producer follows.

use engine::scenario::ProducerSpec;
use keymap::Mapping;
use partitioner::Client;

/// The catalogue entry whose rules a producer follows.
pub fn client(spec: &ProducerSpec) -> &'static Client {
    effective(&spec.client, |name| spec.configs.get(name).map(String::as_str))
}

/// The entry for a library, as its configs change it.
pub fn effective<'c>(id: &str, config: impl Fn(&str) -> Option<&'c str>) -> &'static Client {
    partitioner::client(id).unwrap_or(Mapping::default().client).with_configs(config)
}
