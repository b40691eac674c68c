//! Warns if a figure's `lead` names nothing that its headline can say.

use course::Diagnostic;
use figure::exercise::Exercise;
use figure::{Compiled, Figure};
use slices::at_once;

use super::exercise::slides::run_of;
use super::left_out::warning;
use super::run::facts;
use crate::lead::{CLAIM, problem};

/// Looks at the result for every value of each switch, because a claim may hold for only one of them.
pub fn warnings(figure: &Figure) -> Vec<Diagnostic> {
    let Some(first) = figure.compile(&[]).ok().filter(|compiled| compiled.lead.is_some()) else { return Vec::new() };
    let mut results = vec![first];
    results.extend(figure.samples().iter().skip(1).flat_map(|choices| figure.compile(choices)));
    of_results(figure, &results, "in the figure's result")
}

pub fn of_exercise(exercise: &Exercise) -> Vec<Diagnostic> {
    let Exercise { figure, sections, .. } = exercise;
    let runs = sections.iter().filter_map(|section| run_of(exercise, None, &section.result).ok());
    let results: Vec<Compiled> = runs.map(|run| run.compiled).filter(|compiled| compiled.lead.is_some()).collect();
    of_results(figure, &results, "at the end of a step")
}

fn of_results(figure: &Figure, results: &[Compiled], when: &str) -> Vec<Diagnostic> {
    let drawn = results.iter().flat_map(|compiled| at_once(facts(figure, compiled, 0)));
    let claims: Vec<String> = drawn.filter(|(name, _)| name == CLAIM).map(|(_, claim)| claim).collect();
    let problems = results.iter().filter_map(|compiled| problem(compiled.lead.as_deref()?, &claims, when));
    let mut warnings: Vec<Diagnostic> = problems.map(|(message, hint)| warning(message, &hint)).collect();
    warnings.dedup();
    warnings
}
