//! What a picture includes. The views that share the arrangement differ mostly in these.

#[derive(Clone, Copy, Default)]
pub struct Layers {
    /// Shows every topic and client, whatever the focus is.
    pub all_topics: bool,
    /// Shows the brokers even while nothing is about them.
    pub brokers: bool,
    /// Shows the follower replicas on each broker.
    pub followers: bool,
    /// Only producers have buttons. The other actions are in the cards.
    pub producer_controls: bool,
    /// Keeps the offsets above the records however low the lanes are.
    pub offsets: bool,
    /// Shows each committed offset as a hollow bookmark.
    pub commits: bool,
    /// Names the offset of each bookmark and of the log's ends, and puts brackets between them.
    pub positions: bool,
    /// Marks the unprocessed records, including those that were already polled.
    pub backlog: bool,
    /// Shows a group's state and its rebalance callbacks.
    pub states: bool,
    /// Makes a change of owners a key moment.
    pub handovers: bool,
    /// Never shrinks a record to a bar.
    pub values: bool,
    /// Shows the records that the members of a group have read last.
    pub last_read: bool,
    /// Says on each broker what it coordinates.
    pub coordinators: bool,
    /// Shows the brokers for their buttons, and if there are no clients.
    pub offers_brokers: bool,
    /// Draws a consume-transform-produce application as one avatar, even if its producer could have buttons.
    pub applications: bool,
    /// Puts a bracket under the records that a consumer is behind.
    pub lag: bool,
    /// Shows the key's bytes and the number that they hash to.
    pub hash_steps: bool,
    /// Shows the last stable offset.
    pub transactions: bool,
    /// Marks the keys that are stored in more than one partition.
    pub split_keys: bool,
}
