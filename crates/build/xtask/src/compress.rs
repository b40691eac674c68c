//! Compression: gzip for the module inside self-contained pages, and the sizes that a static host would send.

use std::io::Write;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};

use crate::command;
use crate::effort::Effort;

/// Node includes the reference Brotli encoder, already optimized. Its defaults are the best compression.
const BROTLI_SIZES: &str = "for (const file of process.argv.slice(1)) \
    console.log(String(require('zlib').brotliCompressSync(require('fs').readFileSync(file)).length))";

/// Compresses `bytes` with gzip: quickly for development, as small as possible for publishing.
pub fn gzip(bytes: &[u8], effort: Effort) -> Result<Vec<u8>> {
    let level = match effort {
        Effort::Develop => flate2::Compression::fast(),
        Effort::Publish => flate2::Compression::best(),
    };
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), level);
    encoder.write_all(bytes).context("cannot compress")?;
    encoder.finish().context("cannot compress")
}

/// The size of each of these files after Brotli compression. Needs Node.
pub fn brotli_sizes(files: &[PathBuf]) -> Result<Vec<usize>> {
    let mut node = command::new("node");
    node.args(["--input-type=commonjs", "--eval", BROTLI_SIZES]).args(files);
    let output = command::capture(&mut node)?;
    let sizes: Vec<usize> = output.text.lines().map_while(|line| line.parse().ok()).collect();
    ensure!(output.success && sizes.len() == files.len(), "cannot measure Brotli sizes:\n{}", output.text);
    Ok(sizes)
}

#[cfg(test)]
mod tests {
    use super::brotli_sizes;
    use crate::{node, workspace};

    #[test]
    fn brotli_sizes_come_in_the_order_of_the_files() {
        node::ensure().unwrap();
        let files = ["LICENSE-APACHE", "LICENSE-MIT"].map(|name| workspace::root().join(name));
        let sizes = brotli_sizes(&files).unwrap();
        assert!(matches!(sizes[..], [2000..4000, 300..800]), "{sizes:?}");
        assert!(brotli_sizes(&["missing".into()]).unwrap_err().to_string().contains("missing"));
    }
}
