//! The "Why?" button and the menu of other situations: which explanations they offer.

mod placement;

use explain::{Color, Explanation, Kind, Source};
use messages::{tr, trn};
use picture::{Action, ButtonStyle, ButtonVariant, Control, ControlKind, Segment, ViewChange};

use crate::options::EXPLANATION;
use crate::{Input, Outcome, titles};
pub use placement::{Lines, Texts, headline, place};

/// The id of the "Why?" button, and the name in its [`picture::ViewChange::Show`]. The action's value is a [`Question`].
pub const WHY: &str = "why";
/// The id of the menu of other situations.
pub const MORE: &str = "more-explanations";

/// What "Why?" is asked about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Question<'a> {
    /// The index of the run.
    pub side: usize,
    /// An [`Explanation::id`].
    pub id: &'a str,
}

impl<'a> Question<'a> {
    /// Reads the value of a "Why?" action.
    pub fn parse(value: &'a str) -> Option<Question<'a>> {
        let (side, id) = value.split_once('/')?;
        Some(Question { side: side.parse().ok()?, id })
    }

    fn action(self) -> Action {
        Action::View(ViewChange::Show(WHY.to_owned(), format!("{}/{}", self.side, self.id)))
    }
}

/// The title of each of several compared runs.
pub fn run_titles(input: &Input<'_>) -> Vec<String> {
    let scope = (input.scope)(input);
    let group = scope.subjects.iter().find(|subject| matches!(subject, explain::RunEntity::Group(_)));
    let first_group = || input.run().last.groups.first().map(|group| group.group.to_string());
    let group = group.map(explain::RunEntity::name).or_else(first_group).unwrap_or_default();
    titles::of(input, &group).into_iter().map(|title| title.name).collect()
}

/// Whether the page wants the buttons, and they would give nothing away.
fn is_offered(input: &Input<'_>) -> bool {
    let subject = input.subject;
    let is_secret = !input.shows_future || subject.symptom.is_some();
    subject.options.offers_why && !subject.options.hides_outcome && !is_secret
}

/// Returns "Why?", followed by the menu if other situations hold.
fn buttons(input: &Input<'_>, outcome: &Outcome) -> Vec<Control> {
    if !is_offered(input) {
        return Vec::new();
    }
    if input.runs.len() > 1 {
        return Vec::from_iter(menu_of_runs(input));
    }

    // The menu lists the explanations other than the one that "Why?" opens, and leaves out routine activity.
    let id = explained(input, outcome).map(|explanation| explanation.id());
    let mut entries = Vec::new();
    for other in input.explanations().iter() {
        if other.source < Source::Routine && Some(other.id()) != id {
            entries.push(Segment::new(
                &other.headline[0],
                Action::View(ViewChange::Show(EXPLANATION.to_owned(), other.id())),
            ));
        }
    }

    // Each button appears only if it has something to show.
    let mut buttons = Vec::new();
    if let Some(id) = &id {
        buttons.push(Control::new(WHY, tr!("Why?"), ControlKind::button(Question { side: 0, id }.action())));
    }
    if !entries.is_empty() {
        // Translators: A menu beside the headline, which lists the other things that are going on.
        let label = trn!(situations = entries.len(), "{situations} more", "{situations} more");
        let style = ButtonStyle { variant: ButtonVariant::Link, ..ButtonStyle::default() };
        buttons.push(Control::new(MORE, label, ControlKind::Menu(entries, style)));
    }
    buttons
}

/// The explanation that "Why?" opens. There is none if the view's own claim has nothing to do with the list.
fn explained(input: &Input<'_>, outcome: &Outcome) -> Option<Explanation> {
    let leading = input.leading()?;
    let all = input.explanations();
    let found = match outcome.kind {
        Some(kind) if kind == leading.kind => return Some(leading),
        // The view has passed over the leading explanation.
        Some(kind) => all.iter().find(|other| other.kind == kind),
        None => behind_claim(&all, outcome),
    };
    found.cloned()
}

/// The problem that accounts for a claim of the view, or that its detail line mentions. It has the claim's color.
fn behind_claim<'a>(all: &'a [Explanation], claim: &Outcome) -> Option<&'a Explanation> {
    let mut problems = all.iter().filter(|it| it.color >= Color::Amber && it.kind != Kind::Action);
    problems.find(|it| !claim.passes_over.contains(&it.kind) && Outcome::from(*it).severity == claim.severity)
}

/// Each compared run has its own story, so "Why?" lists the leading explanation of each run in which something is
/// going on.
pub(crate) fn menu_of_runs(input: &Input<'_>) -> Option<Control> {
    if !is_offered(input) {
        return None;
    }
    let mut entries = Vec::new();
    for (side, title) in run_titles(input).into_iter().enumerate() {
        let explanations = input.explanations_of(side);
        if let Some(leading) = explanations.first().filter(|leading| leading.source != Source::Healthy) {
            let question = Question { side, id: &leading.id() };
            entries.push(Segment::new(format!("{} ({title})", leading.headline[0]), question.action()));
        }
    }
    (!entries.is_empty()).then(|| Control::new(WHY, tr!("Why?"), ControlKind::Menu(entries, ButtonStyle::default())))
}
