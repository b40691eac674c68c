//! The key lab's calculations: where a user's own keys go, for any clients and partition counts.
//!
//! [`Parser`] reads keys from chunks of a file, [`analyze`] partitions them, [`Report`] says where clients agree,
//! what moves when the count changes and how even the load is, [`select`] filters and sorts for a table,
//! [`Comparison`] draws a sample with the `keys` view, [`Export`] writes CSV and [`Settings`] become a link.
//! [`identify()`] and [`Diagnosis`] go the other way, from [`Samples`] to the clients that wrote them.
//!
//! ```
//! use keylab::{ParseOptions, Parser, Plan, analyze};
//!
//! let mut parser = Parser::new(ParseOptions::default());
//! parser.feed(b"user-1\nuser-2\nuser-3\n")?;
//! let parsed = parser.finish()?;
//!
//! let plan = Plan::new(&["java", "librdkafka"], &[3, 6])?;
//! let progress = std::cell::Cell::default();
//! let report = slices::at_once(analyze(&parsed.keys, plan, &progress));
//! assert_eq!(report.agreement(1, 0, 1).keys.to_string(), "33.33%");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! Reading order: [`limits`], `encoding`, `read`, `keys`, `plan`, `analysis`, `report`,
//! `selection`, `export`, `settings`, `samples`, `identify`.
//!
//! The crate does not use the browser. The caller drives long work in slices, so it does not block a page. Counts are
//! integers, and percentages are computed only for display.

mod analysis;
mod comparison;
mod encoding;
mod error;
mod export;
mod identify;
mod keys;
pub mod limits;
mod plan;
mod read;
mod report;
mod samples;
mod selection;
mod settings;

pub use analysis::{Progress, analyze};
pub use comparison::Comparison;
pub use encoding::{KeyEncoding, KeyError};
pub use error::{InputError, InvalidLine, Reason, SkippedLine, SkippedLines};
pub use export::{Export, ExportOptions};
pub use identify::{Candidate, ConfigLine, Diagnosis, Example, Remedy, Verdict, Writer, identify};
pub use keys::Keys;
pub use plan::{Place, Plan, PlanError};
pub use read::{Charset, ChooseCharset, Column, Format, Header, Layout, ParseOptions, Parsed, Parser, PreviewRow};
pub use report::{Load, Overlap, Report, Share};
pub use samples::{SampleError, Samples};
pub use selection::{Filter, Order, select};
pub use settings::{LinkError, Settings, keys_from_link, keys_to_link};
