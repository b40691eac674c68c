//! The states of a transactional id, and the records of `__transaction_state`.

pub mod decision;
pub mod metadata;
pub mod refusals;
pub mod state_record;
