//! Counts the results of the test runners: libtest, `node:test`, Playwright and the scripts with a summary line.
//!
//! cargo-nextest could count and time the Rust tests, but it is another tool to install.

use std::ops::AddAssign;
use std::sync::{Mutex, PoisonError};

use serde_json::Value;

static KEPT_FAILURES: Mutex<String> = Mutex::new(String::new());

/// How many cases passed and failed.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Count {
    pub passed: u64,
    pub failed: u64,
}

impl Count {
    /// One check that held or did not.
    pub fn one(held: bool) -> Self {
        Self { passed: held.into(), failed: (!held).into() }
    }

    /// Adds a failure when a program ended badly without naming a failed case: a crash is never a pass.
    pub fn with_exit(self, success: bool) -> Self {
        let unnamed = !success && self.failed == 0;
        Self { failed: self.failed + u64::from(unnamed), ..self }
    }
}

impl AddAssign for Count {
    fn add_assign(&mut self, other: Self) {
        self.passed += other.passed;
        self.failed += other.failed;
    }
}

/// Sums lines such as `test result: ok. 12 passed; 0 failed; 0 ignored; ...`.
pub fn libtest(text: &str) -> Count {
    let mut count = Count::default();
    for line in text.lines().filter_map(|line| line.trim().strip_prefix("test result: ")) {
        let rest = line.split_once(". ").map_or(line, |(_, rest)| rest);
        for part in rest.split(';') {
            match part.trim().split_once(' ') {
                Some((number, "passed")) => count.passed += number.parse().unwrap_or(0),
                Some((number, "failed")) => count.failed += number.parse().unwrap_or(0),
                _ => {}
            }
        }
    }
    count
}

/// Counts the results in TAP, the Test Anything Protocol. A run that had no test, or did not reach its plan, fails.
pub fn tap(text: &str) -> Count {
    let lines_with = |start: &str| text.lines().filter(|line| line.starts_with(start)).count() as u64;
    let count = Count { passed: lines_with("ok "), failed: lines_with("not ok ") };
    let total = count.passed + count.failed;
    let plan = format!("1..{total}");
    let is_complete = total > 0 && text.lines().any(|line| line == plan);
    count.with_exit(is_complete)
}

/// Returns a filter for the lines of TAP. It accepts failed tests with their details, and errors outside any test.
pub fn tap_failures() -> impl FnMut(&str) -> bool {
    let mut is_in_failure = false;
    move |line| {
        if !line.starts_with(' ') {
            is_in_failure = line.starts_with("not ok ");
        }
        is_in_failure || line.starts_with("# Error") || line.starts_with("# Warning")
    }
}

/// Reads the totals of Playwright's JSON report. A test that needed a retry counts as failed.
pub fn playwright(json: &str) -> Count {
    let report = serde_json::from_str::<Value>(json).unwrap_or_default();
    let total = |name: &str| report["stats"][name].as_u64().unwrap_or(0);
    Count { passed: total("expected"), failed: total("unexpected") + total("flaky") }
}

/// Reads the last line of the form `12 passed, 3 failed`.
pub fn summary_line(text: &str) -> Count {
    let parse = |line: &str| {
        let (passed, failed) = line.strip_suffix(" failed")?.split_once(" passed, ")?;
        Some(Count { passed: passed.parse().ok()?, failed: failed.parse().ok()? })
    };
    text.lines().rev().find_map(parse).unwrap_or_default()
}

/// Keeps the failures in a program's output for the summary, because CI may show only the end of a log.
pub fn keep_failures(text: &str) {
    KEPT_FAILURES.lock().unwrap_or_else(PoisonError::into_inner).push_str(&failures(text));
}

/// All that [`keep_failures`] has kept.
pub fn kept_failures() -> String {
    KEPT_FAILURES.lock().unwrap_or_else(PoisonError::into_inner).clone()
}

/// The lines that start with `FAIL` or `FAILED`, and their indented reasons.
fn failures(text: &str) -> String {
    text.split_inclusive('\n').filter(|line| line.starts_with("FAIL") || line.starts_with("  ")).collect()
}

#[cfg(test)]
mod tests {
    use super::{Count, failures, libtest, playwright, summary_line, tap, tap_failures};

    fn check(got: Count, passed: u64, failed: u64) {
        assert_eq!(got, Count { passed, failed });
    }

    #[test]
    fn result_lines_are_summed() {
        let text = "running 2 tests\n..\ntest result: ok. 2 passed; 0 failed; 0 ignored; 0 measured; 0 filtered out\n\
                    test result: FAILED. 3 passed; 1 failed; 0 ignored; finished in 0.10s\n";
        check(libtest(text), 5, 1);
        check(libtest("the word passed; and failed"), 0, 0);
    }

    #[test]
    fn tap_is_counted_and_only_its_failures_are_shown() {
        let failure = "not ok 2 - b\n  ---\n  error: |-\n    ok 3\n  ...\n";
        let text =
            format!("ok 1 - a\n  ---\n  ...\n{failure}# Subtest: c\nok 3 - c\n  ---\n1..3\n# Error: late\n# pass 2\n");
        check(tap(&text), 2, 1);
        let mut is_shown = tap_failures();
        let shown: String = text.split_inclusive('\n').filter(|line| is_shown(line)).collect();
        assert_eq!(shown, format!("{failure}# Error: late\n"));
    }

    #[test]
    fn tap_without_a_test_or_without_its_end_is_a_failure() {
        check(tap("ok 1 - a\n1..1\n"), 1, 0);
        check(tap("ok 1 - a\n"), 1, 1);
        check(tap("1..0\n"), 0, 1);
        check(tap(""), 0, 1);
    }

    #[test]
    fn playwright_totals_count_flaky_tests_as_failed() {
        check(playwright(r#"{"stats":{"expected":7,"skipped":4,"unexpected":2,"flaky":1}}"#), 7, 3);
        check(playwright(""), 0, 0);
    }

    #[test]
    fn the_last_summary_line_is_read() {
        check(summary_line("1 passed, 0 failed\nlinks: 3 checks, 1 s\n12 passed, 3 failed\n"), 12, 3);
        check(summary_line("FAILED it passed, then failed\n"), 0, 0);
    }

    #[test]
    fn failures_keep_their_reasons() {
        let of_released = "FAILED stored theme\n    dark is not shown\n";
        let of_outside = "FAIL cases/brokers.json\n  at       step 3\n  expected [1]\n  got      [1,100]\n";
        for failure in [of_released, of_outside] {
            assert_eq!(failures(&format!("links: 3 checks, 1 s\n{failure}3 passed, 1 failed\n")), failure);
        }
    }

    #[test]
    fn a_crash_without_a_named_case_is_one_failure() {
        check(Count::default().with_exit(false), 0, 1);
        check(Count { passed: 3, failed: 2 }.with_exit(false), 3, 2);
        check(Count { passed: 3, failed: 0 }.with_exit(true), 3, 0);
    }
}
