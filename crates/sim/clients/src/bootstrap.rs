//! What a client knows about the cluster before its first Metadata response.

use std::rc::Rc;

/// A client's `bootstrap.servers`, and what their ApiVersions responses say.
/// Simplified: a client bootstraps from every broker and knows the cluster's feature levels from the start. Kafka's
/// clients learn them from ApiVersions.
#[derive(Clone, Debug)]
pub struct Bootstrap {
    /// Broker ids.
    pub brokers: Rc<[u32]>,
    /// The finalized level of `transaction.version`.
    pub transaction_version: u16,
    /// Whether every broker serves the consumer protocol.
    pub has_consumer_protocol: bool,
}
