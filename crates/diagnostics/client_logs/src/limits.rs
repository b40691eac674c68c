//! The size limits of the log reader, and the error for exceeding them.

use std::fmt;

/// The maximum total size of all files, after decompression.
pub const INPUT_BYTES_MAX: u64 = 2_000_000_000;
pub const FILES_MAX: usize = 2_000;
/// The maximum number of recognized lines. Other lines are only counted.
pub const OBSERVATIONS_MAX: usize = 1_000_000;
/// The maximum total size of the recognized messages. This limits the memory for their partition lists.
pub const KEPT_BYTES_MAX: usize = 200_000_000;
/// The maximum number of log sources. A source is a client, a pod, or a group in a broker's log. Sources are counted
/// separately for each file.
pub const SOURCES_MAX: usize = 50_000;
/// The maximum line length. The remainder of a longer line is skipped.
pub const LINE_BYTES_MAX: usize = 1_000_000;
/// The maximum length of a message that is kept as evidence.
pub const TEXT_BYTES_MAX: usize = 400;
/// The maximum length of a client id, group id, member id or pod name.
pub const NAME_BYTES_MAX: usize = 500;

/// The limit that the input exceeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TooLarge {
    Bytes,
    Files,
    Observations,
    KeptBytes,
    Sources,
}

impl fmt::Display for TooLarge {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let limit = match self {
            TooLarge::Bytes => format!("{} of text", units::bytes(INPUT_BYTES_MAX)),
            TooLarge::Files => format!("{} files", units::grouped(FILES_MAX)),
            TooLarge::Observations => format!("{} lines about rebalances", units::grouped(OBSERVATIONS_MAX)),
            TooLarge::KeptBytes => format!("{} of lines about rebalances", units::bytes(KEPT_BYTES_MAX as u64)),
            TooLarge::Sources => format!("{} clients, pods and groups", units::grouped(SOURCES_MAX)),
        };
        write!(
            formatter,
            "These logs exceed the limit of {limit}. Keep only the lines of one group, or only the hours around the \
             incident."
        )
    }
}

impl std::error::Error for TooLarge {}

/// Rejects input that is too large, before any of it is read.
pub fn check_size(files: usize, size_bytes: u64) -> Result<(), TooLarge> {
    if files > FILES_MAX {
        Err(TooLarge::Files)
    } else if size_bytes > INPUT_BYTES_MAX {
        Err(TooLarge::Bytes)
    } else {
        Ok(())
    }
}
