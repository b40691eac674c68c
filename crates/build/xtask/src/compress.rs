//! Compresses with gzip: the wasm module for self-contained pages, and downloads to measure their size.

use std::io::Write;

use anyhow::{Context, Result};
use flate2::Compression;

use crate::effort::Effort;

/// Compresses `bytes` with gzip: quickly for development, as small as possible for publishing.
pub fn gzip(bytes: &[u8], effort: Effort) -> Result<Vec<u8>> {
    let level = match effort {
        Effort::Develop => Compression::fast(),
        Effort::Publish => Compression::best(),
    };
    gzip_at(bytes, level)
}

/// Returns the size of a download from a server that uses gzip's default level.
pub fn served_size(bytes: &[u8]) -> Result<usize> {
    Ok(gzip_at(bytes, Compression::default())?.len())
}

fn gzip_at(bytes: &[u8], level: Compression) -> Result<Vec<u8>> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), level);
    encoder.write_all(bytes).context("cannot compress")?;
    encoder.finish().context("cannot compress")
}
