//! The command line of `cargo xtask test`.

use std::path::PathBuf;

use anyhow::{Result, ensure};

use super::stages;
use crate::workspace;

/// The stages whose tests can be selected with filters.
const FILTERED: [&str; 7] = ["native", "wasm", "outside", "released", "package", "browser", "hosts"];

#[derive(clap::Parser)]
#[command(after_help = stages::help())]
pub struct Arguments {
    /// The stages to run, by default all but `hosts`. After one stage, other words select its tests by name
    #[arg(value_name = "STAGE|FILTER")]
    words: Vec<String>,
    /// Test the development build instead of dist/
    #[arg(long)]
    dev: bool,
    /// Run the Rust tests with all their random seeds, instead of a tenth
    #[arg(long)]
    all_seeds: bool,
    /// Run the checks that untested edits can affect, without the release build
    #[arg(long, exclusive = true)]
    quick: bool,
    /// Arguments for the stage's test runner
    #[arg(last = true, value_name = "ARGUMENT")]
    passed_on: Vec<String>,
}

/// What `cargo xtask test` was asked to do.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Options {
    /// The stages to run. Empty means all.
    pub stages: Vec<String>,
    /// Test the development build instead of `dist/`.
    pub dev: bool,
    /// Choose the stages and tests from the untested changes.
    pub quick: bool,
    /// Run every seed of the random tests, instead of a tenth.
    pub all_seeds: bool,
    /// Run only the tests that match one of these.
    pub filters: Vec<String>,
    /// What follows `--`, for the stage's test runner.
    pub passed_on: Vec<String>,
    /// Set by `--quick`: the packages whose tests run. `None` runs `cargo test` on all.
    pub packages: Option<Vec<String>>,
    /// Set by `--quick`: the only lesson that the native tests play.
    pub lesson: Option<String>,
    /// Set by `--quick`: the only views that the native tests draw, separated by commas.
    pub views: Option<String>,
    /// Set by `--quick`: whether the native tests draw only the first lesson of each chapter.
    pub samples_lessons: bool,
}

impl Options {
    /// Sorts the words into stages and filters, and checks that they fit together.
    pub fn new(Arguments { words, dev, all_seeds, quick, passed_on }: Arguments) -> Result<Self> {
        let names = stages::ALL.map(|stage| stage.name);
        let (stages, filters) = words.into_iter().partition(|word| names.contains(&word.as_str()));
        let options = Self { stages, filters, dev, all_seeds, quick, passed_on, ..Self::default() };
        let compares_trunk = options.stages.iter().any(|stage| stage == "trunk");
        ensure!(!(options.dev && compares_trunk), "the trunk stage compares release builds and cannot run with --dev");
        if let Some(word) = options.runner_arguments().next() {
            ensure!(
                matches!(options.stages.as_slice(), [stage] if FILTERED.contains(&stage.as_str())),
                "test has no stage {word:?}; the stages are {}. To filter tests, name exactly one of {}",
                names.join(", "),
                FILTERED.join(", ")
            );
        }
        Ok(options)
    }

    /// Parses the words that follow `cargo xtask test`.
    #[cfg(test)]
    pub fn parse<'a>(words: impl IntoIterator<Item = &'a str>) -> Result<Self> {
        Self::new(clap::Parser::try_parse_from(std::iter::once("test").chain(words))?)
    }

    /// The folder of the site under test.
    pub fn site(&self) -> PathBuf {
        if self.dev { workspace::dev_site() } else { workspace::dist() }
    }

    /// The filters and the passed-on arguments, for a runner that takes filters as plain words.
    pub fn runner_arguments(&self) -> impl Iterator<Item = &String> {
        self.filters.iter().chain(&self.passed_on)
    }

    /// The same for Playwright. A filter is a file, such as `keys.mjs:36`, or text in a test's file name or title.
    pub fn playwright_arguments(&self) -> Vec<String> {
        let is_file = |filter: &String| filter.contains(".mjs") || filter.contains(".spec.");
        let (mut arguments, texts): (Vec<_>, Vec<_>) = self.filters.iter().cloned().partition(is_file);
        if !texts.is_empty() {
            let patterns: Vec<String> = texts.iter().map(|text| escape_regex(text)).collect();
            arguments.push(format!("--grep={}", patterns.join("|")));
        }
        arguments.extend(self.passed_on.iter().cloned());
        arguments
    }
}

fn escape_regex(text: &str) -> String {
    text.chars().flat_map(|c| r"\^$.|?*+()[]{}/".contains(c).then_some('\\').into_iter().chain([c])).collect()
}

#[cfg(test)]
mod tests {
    use super::Options;

    fn parse(arguments: &[&str]) -> anyhow::Result<Options> {
        Options::parse(arguments.iter().copied())
    }

    #[test]
    fn several_stages_can_be_named() {
        assert_eq!(parse(&["web lints", "browser"]).unwrap().stages, ["web lints", "browser"]);
    }

    #[test]
    fn filters_select_files_or_literal_text() {
        let options = parse(&["browser", "--dev", "quiet (dark)", "keys.mjs:36", "home", "--", "--headed"]).unwrap();
        assert!(options.dev);
        assert_eq!(options.playwright_arguments(), ["keys.mjs:36", r"--grep=quiet \(dark\)|home", "--headed"]);
    }

    #[test]
    fn a_misspelled_stage_is_not_taken_for_a_filter() {
        for arguments in [&["brwser"][..], &["format", "brwser"], &["wasm", "browser", "brwser"]] {
            let error = parse(arguments).unwrap_err().to_string();
            assert!(error.starts_with("test has no stage \"brwser\""), "{error}");
        }
        assert!(parse(&["--quick", "browser"]).unwrap_err().to_string().contains("cannot be used with"));
        assert!(parse(&["browser", "--headed"]).unwrap_err().to_string().contains("-- --headed"));
    }
}
