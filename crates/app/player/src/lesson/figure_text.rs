//! Compiles a lesson's scenario that is written as figure text.

use course::own::{FigureProblems, FigureScenario};
use course::{FileError, OwnLesson};
use engine::InputError;
use figure::{Compiled, Problem};

const CODE: &str = "lesson.invalid";

/// Reads a teacher's file, whose scenario may be figure text.
///
/// # Errors
/// The mistakes in the file.
pub fn read_own(name: &str, bytes: &[u8]) -> Result<OwnLesson, FileError> {
    OwnLesson::read_with(name, bytes, figure_scenario)
}

/// The [`course::own::FigureCompiler`].
///
/// # Errors
/// Those of the figure, or that it describes more than one run.
pub fn figure_scenario(text: &str) -> Result<FigureScenario, FigureProblems> {
    let figure = figure::parse_with_configs(text).map_err(problems)?;
    let Compiled { mut runs, focus, select, layers, headline, labels, warnings, .. } =
        figure.compile(&[]).map_err(problems)?;
    let line_where = |holds: fn(&str) -> bool| text.to_ascii_lowercase().lines().position(holds).map(|index| index + 1);
    let Some(run) = runs.pop().filter(|_| runs.is_empty() && figure.switches().is_empty()) else {
        let error = InputError::new(CODE, "A lesson's scenario cannot have | or vs.")
            .hint("Keep one value. Add a [[control]] for a switch, or settings.compare for a comparison.");
        return Err(vec![(line_where(|line| line.contains('|') || line.contains(" vs ")).unwrap_or(1), error)]);
    };
    let mut warnings = problems(warnings);
    if let Some(line) = line_where(|line| line.trim_start().starts_with("expect ")) {
        let error = InputError::new(CODE, "A lesson does not check expect.").hint("Give a step a done condition.");
        warnings.push((line, error));
    }
    Ok(FigureScenario {
        scenario: run.scenario,
        view: figure.view(),
        focus,
        select,
        layers,
        headline,
        labels,
        warnings,
    })
}

fn problems(found: Vec<Problem>) -> FigureProblems {
    found.into_iter().map(|it| (it.line, InputError::new(CODE, it.message).hint(it.hint))).collect()
}
