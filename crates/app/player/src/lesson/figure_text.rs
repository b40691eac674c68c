//! Compiles a lesson's scenario that is written as figure text.
//! Figure text is the small language in which an author describes a simulation and its picture.

use course::own::FigureScenario;
use course::{Diagnostic, FileError, OwnLesson, Severity};
use figure::{Compiled, Look};
use views::View;

/// Reads a teacher's lesson file, whose scenario may be figure text.
///
/// # Errors
///
/// Fails if the file is invalid.
pub fn read_own(name: &str, bytes: &[u8]) -> Result<OwnLesson, FileError> {
    OwnLesson::read_with(name, bytes, figure_scenario)
}

/// Compiles figure text to a scenario. This is the [`course::own::FigureCompiler`].
///
/// # Errors
///
/// Fails if the figure is invalid or describes more than one run.
pub fn figure_scenario(text: &str) -> Result<FigureScenario, Vec<Diagnostic>> {
    // The lesson has its own steps, so the figure must have none.
    let figure = figure::parse_with_configs(text)?;
    if figure.is_exercise() {
        let message = "A lesson's scenario cannot contain step, ask, goal or hint lines.";
        let hint = "Use this text as a figure, or write these lines as [[step]] tables.";
        return Err(vec![Diagnostic::new(Severity::Error, message.into(), hint.into())]);
    }

    // A scenario is exactly one run.
    let Compiled { mut runs, look, labels, icons, mut warnings, .. } = figure.compile(&[])?;
    let Look { view, focus, select, mut layers, headline, lead, direction, .. } = look;
    let line_where = |holds: fn(&str) -> bool| text.to_ascii_lowercase().lines().position(holds).map(|index| index + 1);
    let is_one_run = runs.len() == 1 && figure.switches().is_empty();
    let only_run = if is_one_run { runs.pop() } else { None };
    let Some(run) = only_run else {
        let message = "A lesson's scenario cannot contain | or vs.";
        let hint = "Keep one value. Add a [[control]] for a switch, or settings.compare for a comparison.";
        let line = line_where(|line| line.contains('|') || line.contains(" vs "));
        return Err(vec![Diagnostic { line, ..Diagnostic::new(Severity::Error, message.into(), hint.into()) }]);
    };

    // Warn about the lines that have no effect in a lesson.
    if let Some(line) = line_where(|line| line.trim_start().starts_with("expect ")) {
        let message = "A lesson does not check expect lines.";
        let warning =
            Diagnostic::new(Severity::Warning, message.into(), "Add a done condition to a step instead.".into());
        warnings.push(Diagnostic { line: Some(line), ..warning });
    }
    let words = figure.words(None);
    if words.heading.is_some() || !words.notes.is_empty() {
        let message = "A lesson does not draw the heading or the notes of its scenario.";
        let warning = Diagnostic::new(Severity::Warning, message.into(), "Add a callout to a step instead.".into());
        let line = line_where(|line| ["heading", "note"].iter().any(|word| line.trim_start().starts_with(word)));
        warnings.push(Diagnostic { line, ..warning });
    }
    if direction != picture::Direction::default() {
        let message = "A lesson does not apply the hide and spotlight lines of its scenario.";
        let hint = "Use the fields hide and spotlight of a step instead.";
        let line = line_where(|line| ["hide", "spotlight"].iter().any(|word| line.trim_start().starts_with(word)));
        warnings.push(Diagnostic { line, ..Diagnostic::new(Severity::Warning, message.into(), hint.into()) });
    }

    // Some layers exist only in figures, and a lesson would refuse them.
    if let (Some(layers), Some(view)) = (&mut layers, View::from_id(view)) {
        layers.retain(|name| view.layers().iter().chain(view.lesson_layers()).any(|known| *known == name.as_str()));
        // The author has not asked for this one, and it would change the picture that the lesson's text describes.
        layers.retain(|name| view != View::Topic || name != figure::OF_EVERY_TOPIC);
    }

    Ok(FigureScenario { scenario: run.scenario, view, focus, select, layers, headline, lead, labels, icons, warnings })
}
