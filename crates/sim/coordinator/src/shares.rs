//! The stored state of share partitions, and the records of `__share_group_state`.

pub mod records;
pub mod state;
