//! Splits an exercise's text into sections, and runs the checks that do not need a simulation.
//! A section is one step, question or goal of an exercise.

use std::ops::Range;
use std::rc::Rc;

use course::Diagnostic;

use crate::figure::Figure;
use crate::limits;
use crate::options::{self, Setting};
use crate::problem::Reporter;
use crate::syntax::prose::Prose;
use crate::syntax::{Picked, Statement, Term};
use crate::vocabulary::FIGURE;

/// A parsed section of an exercise, before it is simulated.
#[derive(Clone, Debug)]
pub struct Outline {
    kind: SectionKind,
    pub head: Prose,
    pub lines: Range<usize>,
    pub hint: Option<String>,
    /// The time at which a step ends, if its author has set that.
    pub until: Option<Rc<Setting>>,
    /// The planned time of the section's first action, in microseconds.
    pub begins: Option<u64>,
}

/// The kind of line that starts a section.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SectionKind {
    Step,
    Question,
    Goal,
}

impl Outline {
    pub fn is(&self, kind: SectionKind) -> bool {
        self.kind == kind
    }
}

pub fn read(figure: &Figure) -> Result<Vec<Outline>, Vec<Diagnostic>> {
    let (mut outlines, mut report) = (Vec::<Outline>::new(), Reporter::default());
    for prose in &figure.prose {
        match (prose.keyword, outlines.last_mut()) {
            ("step" | "ask" | "goal", before) => {
                before.into_iter().for_each(|before| before.lines.end = prose.place.line);
                let lines = prose.place.line..usize::MAX;
                let kind = match prose.keyword {
                    "step" => SectionKind::Step,
                    "ask" => SectionKind::Question,
                    _ => SectionKind::Goal,
                };
                let read = |term| options::read("until", Picked::new(term, &[], 0), &[FIGURE], "a step");
                let until = prose.until.as_ref().and_then(|term| report.take(read(term))).map(Rc::new);
                outlines.push(Outline { kind, head: prose.clone(), lines, hint: None, until, begins: None });
            }
            ("hint", Some(goal)) if goal.is(SectionKind::Goal) => {
                let earlier = goal.hint.take().map(|earlier| earlier + " ");
                goal.hint = Some(earlier.unwrap_or_default() + &prose.text.text);
            }
            ("hint", _) => {
                report.error(prose.place.problem("Only a goal can have a hint.", "Put it below a goal line."))
            }
            _ => {}
        }
    }
    if let Some(extra) = outlines.get(limits::SECTIONS) {
        let message = format!("A figure can have at most {} steps, questions and goals.", limits::SECTIONS);
        report.error(extra.head.place.problem(message, "Split it into two figures."));
    }
    for outline in &outlines {
        if let Some(extra) = outline.head.choices.as_ref().and_then(|term| term.values.get(limits::CHOICES)) {
            let message = format!("A question can have at most {} choices.", limits::CHOICES);
            report.error(extra.place.problem(message, "Remove some choices."));
        }
        if outline.is(SectionKind::Goal) {
            check_goal(figure, outline, &mut report);
        }
    }
    report.finish().map(|_| outlines)
}

fn check_goal(figure: &Figure, goal: &Outline, report: &mut Reporter) {
    let needs = expectations(figure, &goal.lines);
    if needs.is_empty() {
        let hint = "Add a line below it such as: expect lost=0";
        report.error(goal.head.place.problem("This goal does not say when it is met.", hint));
    }
    for term in needs.iter().filter(|term| term.switch.is_some()) {
        report.error(term.place.problem(
            "The expect line of a goal cannot list alternative values.",
            "Keep the value that the learner must reach.",
        ));
    }
}

pub fn statements<'a>(figure: &'a Figure, lines: &Range<usize>) -> impl Iterator<Item = &'a Statement> {
    figure.statements.iter().filter(|statement| lines.contains(&statement.terms[0].place.line))
}

/// Returns the conditions, such as `lost=0`, of the `expect` lines within the range `lines`.
pub fn expectations<'a>(figure: &'a Figure, lines: &Range<usize>) -> Vec<&'a Term> {
    statements(figure, lines).filter(|it| it.is_expectation()).flat_map(|it| &it.terms[1..]).collect()
}
