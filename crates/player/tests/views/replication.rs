//! The replication view.
