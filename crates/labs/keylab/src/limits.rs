//! The key lab's limits, each with its reason.

/// Distinct keys in one analysis. A larger sample would not change any percentage that is shown.
pub const KEYS_MAX: usize = 1_000_000;

/// Bytes of all different keys together. They are held in memory, and positions are 32 bits wide.
pub const KEY_BYTES_MAX: usize = 256 << 20;

/// Bytes of one input. Only keys are kept, so an export with many columns may be larger than the memory for keys.
pub const INPUT_BYTES_MAX: u64 = 1 << 30;

/// Bytes of a workbook. Unlike text, it is held in memory as a whole.
pub const WORKBOOK_BYTES_MAX: u64 = 128 << 20;

/// Sheets of a workbook that are searched for keys.
pub const SHEETS_MAX: usize = 64;

/// Bytes of one row. A longer one is skipped and listed.
pub const ROW_BYTES_MAX: usize = 1 << 20;

/// Fields of one row. A longer one is skipped and listed.
pub const COLUMNS_MAX: usize = 1_024;

/// Fields inside JSON cells that are offered as further columns.
pub const NESTED_COLUMNS_MAX: usize = 100;

/// Bytes of one key. Kafka's default `max.request.size` is 1 MiB; a key of this size is already a mistake.
pub const KEY_LENGTH_MAX: usize = 64 << 10;

/// Bytes at the start of an input that are used to detect the delimiter and the header.
pub const HEAD_BYTES_MAX: usize = 64 << 10;

/// Skipped lines that are listed one by one; all of them are counted.
pub const SKIPPED_LINES_LISTED_MAX: usize = 1_000;

/// Rows at the start of an input that are used to detect the delimiter and the header.
pub const SAMPLE_ROWS_MAX: usize = 200;

/// Rows of titles and export details above a header.
pub const TITLE_ROWS_MAX: usize = 30;

/// Rows labelled as totals that are checked against the sum. Further ones are keys.
pub const TOTAL_ROWS_MAX: usize = 1_000;

/// Rows of the preview.
pub const PREVIEW_ROWS_MAX: usize = 5;

/// Characters of a line or a field that are shown in the preview, a note or the list of skipped lines.
pub const EXCERPT_CHARACTERS_MAX: usize = 120;

/// The largest number in a count column. A row count and this bound keep every sum inside 64 bits.
pub const COUNT_MAX: u64 = 1_000_000_000;

/// Clients in one comparison.
pub const CLIENTS_MAX: usize = 12;

/// Partition counts in one comparison.
pub const COUNTS_MAX: usize = 8;

/// Pairs of a client and a count. Each pair holds two bytes per key: 80 MB for a million keys.
pub const PLACES_MAX: usize = 40;

/// Partitions of one topic in the lab. Placements are 16 bits wide and one value means "not by the key".
pub const PARTITIONS_MAX: u32 = 10_000;

/// Heaviest keys that a report names.
pub const HEAVIEST_MAX: usize = 20;

/// Bytes of keys, before encoding, that a link may carry. Many chat and mail programs cut longer links.
pub const LINK_KEY_BYTES_MAX: usize = 6 << 10;

/// Keys that the picture counts. It hashes them again whenever it is drawn, which must not delay a frame.
pub const PICTURE_KEYS_MAX: usize = 1_000;

/// Bytes of those keys together, for the same reason. It leaves room for several keys of the largest size.
pub const PICTURE_KEY_BYTES_MAX: usize = 4 * KEY_LENGTH_MAX;

/// Distinct pairs of a key and a partition from which clients are identified. A few hundred usually settle it.
pub const SAMPLES_MAX: usize = 100_000;

/// Bytes of their keys together. Each is hashed about a hundred times.
pub const SAMPLE_KEY_BYTES_MAX: usize = 16 << 20;

/// Bytes of a file with samples. It is held in memory, to be read again when the partition count changes.
pub const SAMPLE_FILE_BYTES_MAX: u64 = 64 << 20;

/// Partition counts that are tried when the count is unknown, unless the samples suggest a higher one.
pub const COUNTS_TRIED: u32 = 1_000;
