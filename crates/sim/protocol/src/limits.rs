//! The engine's limits, each with its reason.
//!
//! Kafka's own limits are configs and are not listed here.

/// Brokers in a scenario. This is already more than a view can show.
pub const BROKERS_MAX: u32 = 64;
/// Topics at one time.
pub const TOPICS_MAX: u32 = 256;
/// Partitions per topic. Kafka has no such limit, but the views need one.
pub const PARTITIONS_MAX: u32 = 4_096;
/// Replicas of all partitions of all topics. Every broker's metadata and every checkpoint grows with them.
pub const REPLICAS_MAX: u64 = 32_768;
/// Producer instances of a run, closed ones included.
pub const PRODUCERS_MAX: u32 = 256;
/// Consumer instances of a run, closed ones included.
pub const CONSUMERS_MAX: u32 = 256;
/// Keys per workload. The key lab handles larger sets.
pub const KEYS_MAX: u64 = 1_000_000;
/// Records in one burst.
pub const BURST_MAX: u32 = 100_000;
/// Bursts per second, limited by the microsecond resolution of simulated time.
pub const RATE_MAX: u32 = 1_000_000;
/// Records per second across all workloads. At this rate, one simulated second takes several real seconds.
pub const RECORDS_PER_SECOND_MAX: u64 = 2_000_000;
/// Records that a partition may hold at time 0.
pub const PRELOAD_RECORDS_MAX: u64 = 1_000_000_000_000;
/// Batches that a partition may hold at time 0: each is an entry in memory.
pub const PRELOAD_BATCHES_MAX: u64 = 1_000_000;
/// Batches that all replicas together may hold at time 0.
pub const PRELOAD_BATCHES_TOTAL_MAX: u64 = 4_000_000;
/// Elections in one round of the controller's timers, as `MAX_ELECTIONS_PER_IMBALANCE`.
pub const ELECTIONS_MAX: usize = 1_000;
/// Commands on one branch: a link holds them all.
pub const COMMANDS_MAX: usize = 10_000;
/// Branches that are kept; the oldest goes first.
pub const BRANCHES_MAX: usize = 32;
/// Bytes of a key.
pub const KEY_BYTES_MAX: usize = 1_048_576;
/// Bytes of a value that are kept as text for display.
pub const VALUE_TEXT_BYTES_MAX: usize = 1_024;
/// Entries of the event queue that the tests tolerate: in their runs, more can only be a leak of timers.
pub const QUEUE_MAX: usize = 4_000_000;
/// Queue entries at one instant. Anything that further entries cause is delayed, so that time advances.
pub const ENTRIES_AT_ONCE_MAX: u64 = 4_000_000;
/// The length of a causal chain of entries at one instant. Each further entry in the chain is delayed.
pub const CHAIN_MAX: u32 = 20_000;
/// Entries that emit no event that one timeline step may process.
pub const SILENT_ENTRIES_MAX: u32 = 50_000;
/// Failed joins at one instant before a consumer backs off. This breaks retry loops when network latency is zero.
pub const JOINS_AT_ONCE_MAX: u32 = 8;
/// Entries between two checkpoints, at least. A seek replays the entries since the last checkpoint.
pub const CHECKPOINT_ENTRIES: u64 = 2_048;
/// Bytes of all checkpoints of one timeline; beyond it, those that are closest together are dropped. Checkpoints
/// are about a quarter larger with 64-bit pointers, and so is the limit.
pub const CHECKPOINT_BYTES_MAX: u64 = if cfg!(target_pointer_width = "64") { 160 << 20 } else { 128 << 20 };
/// Events of the trace that are kept in memory; older ones are recomputed on demand.
pub const TRACE_EVENTS_MAX: usize = 200_000;
/// Bytes of those events.
pub const TRACE_BYTES_MAX: u64 = 32 << 20;
/// Bytes of a run that a program advances: half of what a wasm module can address.
pub const RUN_BYTES_MAX: u64 = 2 << 30;
/// Bytes of the runs that are played side by side. The playground's undo steps may hold as many again.
pub const PLAYER_BYTES_MAX: u64 = 768 << 20;
/// Marks on the time bar.
pub const MARKS_MAX: usize = 2_000;
/// Records of a follower in a snapshot: as many as a lane shows.
pub const FOLLOWER_RECORDS_MAX: usize = 64;
/// Records of a partition in a snapshot, at most.
pub const SNAPSHOT_RECORDS_MAX: usize = 10_000;
/// The minimum number of records per `__transaction_state` partition in a snapshot, so that a coordinator's lane shows
/// its states regardless of the limit for other logs.
pub const STATE_RECORDS_MIN: usize = 512;
/// The furthest that a simulation may run: 30 days.
pub const TIME_MAX: crate::time::Time = crate::time::Time(30 * 86_400_000_000);
/// Keys whose last partition a producer remembers, to report that a key has moved.
pub const KEYS_REMEMBERED_MAX: usize = 1_024;
/// Configs of one client that its library does not know: each is compared with every known name.
pub const IGNORED_CONFIGS_MAX: usize = 200;
/// Client quotas of a cluster: every change copies them all.
pub const QUOTAS_MAX: usize = 1_000;
/// Polled records that may wait for a consumer's application.
pub const POLL_AHEAD_MAX: u32 = 10_000;
/// The longest random delay of a message.
pub const JITTER_MAX: crate::time::Duration = crate::time::Duration::from_secs(60);
/// Lost transmissions in a million.
pub const LOSS_PER_MILLION_MAX: u32 = 500_000;
