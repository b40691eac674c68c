//! The views as a user gets them: through a player, on shipped lessons and on random scenarios.

mod brokers;
mod buffer;
mod cluster;
mod formats;
mod group;
mod group_aspects;
mod keys;
mod lessons;
mod metrics;
mod migration;
mod own;
mod predictions;
mod producer;
mod random;
mod released;
mod replication;
mod runner;
mod sequence;
mod slices;
mod storage;
mod support;
mod timeline;
mod topic;
mod topic_marks;
mod transaction;
mod wording;
