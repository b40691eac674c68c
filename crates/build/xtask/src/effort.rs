//! The two kinds of build.

/// How much work goes into the module.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Effort {
    /// Quick to compile, for `serve` and `--dev`.
    Develop,
    /// Small and fast, for publishing.
    Publish,
}
