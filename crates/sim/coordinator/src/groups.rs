//! Classic, consumer and share groups, their offsets, and the records of `__consumer_offsets`.

pub mod classic;
pub mod consumer;
pub mod effects;
pub mod group;
pub mod offset_state;
pub mod records;
pub mod responses;
pub mod serving;
pub mod share;
pub mod timeline_order;
pub mod topics;
