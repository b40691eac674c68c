//! The reference version of Rust, which CI has. Sizes, lints and formatting change from one compiler to the next, so
//! they fail the test only on this version and are warnings on others.
//!
//! There is no `rust-toolchain.toml`, because it would stop machines that cannot download a toolchain.

use anyhow::Result;

use crate::wasm_target::Toolchain;
use crate::workspace;

/// The reference version, such as `1.95.0`.
pub fn version() -> Result<String> {
    workspace::tool_version("reference-rust")
}

/// Whether `toolchain` is the reference, so that checks that depend on the compiler are enforced.
pub fn is(toolchain: Toolchain) -> Result<bool> {
    Ok(matches(toolchain, &toolchain.version()?, &version()?))
}

/// Debian's compiler never counts: it has another LLVM and a standard library that xtask built, so its sizes differ.
fn matches(toolchain: Toolchain, version_line: &str, reference: &str) -> bool {
    toolchain == Toolchain::Own && version_line.split(' ').nth(1) == Some(reference)
}

#[cfg(test)]
mod tests {
    use super::{Toolchain, matches};

    #[test]
    fn only_the_exact_release_is_the_reference() {
        assert!(matches(Toolchain::Own, "rustc 1.95.0 (59807616e 2026-04-14)", "1.95.0"));
        assert!(!matches(Toolchain::Debian, "rustc 1.95.0 (59807616e 2026-04-14)", "1.95.0"));
        for other in ["rustc 1.95.1 (a 2026-05-01)", "rustc 1.95.0-nightly (a 2026-02-01)", "rustc 1.100.0", ""] {
            assert!(!matches(Toolchain::Own, other, "1.95.0"), "{other}");
        }
    }
}
