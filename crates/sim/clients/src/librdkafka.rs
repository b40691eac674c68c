//! What librdkafka's producer and consumer share.

pub(crate) mod errors;

pub use errors::error_code;
