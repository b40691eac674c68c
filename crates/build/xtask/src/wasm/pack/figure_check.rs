//! Checks that a figure does not download the lesson runner. The splitter's modules still have their functions' names.

use anyhow::{Result, ensure};

/// The parts that every simulated figure loads.
pub const PARTS: [&str; 3] = ["widget", "figure", "figure_player"];

const RUNNER: &str = "LessonRunner";
/// The runner has about 90 functions. The compiler merges identical functions, so a few others can have its names.
const NAMES_MAX: usize = 10;

/// Fails if these modules contain the runner.
pub fn ensure_no_runner(modules: &[Vec<u8>]) -> Result<()> {
    let names: usize = modules.iter().map(|module| String::from_utf8_lossy(module).matches(RUNNER).count()).sum();
    ensure!(
        names <= NAMES_MAX,
        "a figure would download {names} functions of {RUNNER}. Only the tables of lessons may refer to it; see \
         \"Keeping a figure small\" in docs/contributing/loading.md"
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{RUNNER, ensure_no_runner};
    use crate::{files, workspace};

    #[test]
    fn the_runner_is_refused_but_a_merged_function_is_not() {
        let module = |functions| b"\xff_ZN6player6lesson6runner12LessonRunner4stepE".repeat(functions);
        assert!(ensure_no_runner(&[module(2)]).is_ok());
        assert!(ensure_no_runner(&[module(8), module(8)]).unwrap_err().to_string().contains("16 functions"));
    }

    #[test]
    fn the_runner_has_the_name_that_is_searched_for() {
        let source = files::read_text(&workspace::root().join("crates/app/player/src/lesson/runner.rs")).unwrap();
        assert!(source.contains(&format!("pub struct {RUNNER} ")));
    }
}
