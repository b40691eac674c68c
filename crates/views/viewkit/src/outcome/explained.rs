//! Lets the leading explanation take the place of a view's own headline.
//!
//! Only the words and the color change. The view's claim stays, so goals and `expect` lines can still check it.

use audit::Harm;
use explain::{Color, Explanation, Kind, Source};
use messages::tr;

use super::{Outcome, Severity};
use crate::Input;

fn severity(color: Color) -> Severity {
    [Severity::Neutral, Severity::Good, Severity::Warning, Severity::Bad][color as usize]
}

fn harm_of(kind: Kind) -> Option<Harm> {
    Harm::ALL.into_iter().find(|harm| harm.name() == kind.id())
}

impl From<&Explanation> for Outcome {
    fn from(explanation: &Explanation) -> Outcome {
        Outcome {
            headline: explanation.headline.clone(),
            detail: explanation.detail.clone(),
            harms: Vec::from_iter(harm_of(explanation.kind)),
            is_lasting: explanation.source != Source::Wait && explanation.next.is_none(),
            kind: Some(explanation.kind),
            ..Outcome::new(severity(explanation.color), "")
        }
    }
}

impl Outcome {
    /// Declares that the headline puts these explanations in the view's own words. It stays while one of them leads.
    pub fn telling(self, kinds: &'static [Kind]) -> Outcome {
        Outcome { tells: kinds, ..self }
    }

    /// See [`Outcome::is_pinned`].
    pub fn pinned(self) -> Outcome {
        Outcome { is_pinned: true, ..self }
    }

    /// Whether the headline stays although an explanation leads.
    fn outranks(&self, leading: &Explanation) -> bool {
        let theirs = severity(leading.color);
        let is_own_problem = !self.severity.is_fine() && self.tells.is_empty() && self.harms.is_empty();
        match leading.source {
            _ if self.tells.contains(&leading.kind) => true,
            Source::Healthy => true,
            _ if self.is_pinned => leading.source != Source::Harm || theirs <= self.severity,
            Source::Fact | Source::Routine => is_own_problem && theirs <= self.severity,
            _ => is_own_problem && theirs < self.severity,
        }
    }

    /// Returns the headline for the first run: the leading explanation, unless the view's own headline tells the same
    /// story or has something more important to say. Either way, its color and its detail line hide no problem.
    pub fn explained(self, input: &Input<'_>) -> Outcome {
        let Some(leading) = input.leading() else { return self };
        let choice = input.subject.options.explanation.as_ref();
        let is_chosen = choice.is_some_and(|id| leading.is_called(id));
        let is_own_chosen = !is_chosen && choice.is_some() && choice == self.claim.as_ref().map(|claim| &claim.id);
        let is_told = self.tells.contains(&leading.kind);
        let mut shown = match is_told || is_own_chosen || (self.outranks(&leading) && !is_chosen) {
            true => Outcome { kind: is_told.then_some(leading.kind), ..self },
            false => self.replaced_by(&leading, input),
        };

        for other in input.explanations().iter() {
            let theirs = severity(other.color);
            let is_untold = shown.kind != Some(other.kind);
            match harm_of(other.kind) {
                Some(harm) if !shown.harms.contains(&harm) => shown = shown.after(other),
                // A headline that is no explanation must still say what is stuck.
                None if shown.kind.is_none() && theirs >= Severity::Warning && shown.severity < theirs => {
                    shown = Outcome { severity: theirs, ..shown.and(other.into()) };
                }
                _ if !is_untold && !theirs.is_fine() => shown.severity = shown.severity.max(theirs),
                _ if shown.severity == Severity::Good
                    && is_untold
                    && (other.source == Source::Wait || !theirs.is_fine()) =>
                {
                    shown.severity = Severity::Neutral;
                }
                _ => {}
            }
        }
        shown
    }

    fn replaced_by(self, leading: &Explanation, input: &Input<'_>) -> Outcome {
        let mut shown = Outcome { claim: self.claim, mentions: self.mentions, ..Outcome::from(leading) };
        if !input.shows_future {
            // The longer wordings say what comes next, which is what the learner is asked to predict.
            let kept = usize::from(shown.detail.len() > 1);
            shown.detail.drain(..shown.detail.len() - kept);
        }
        if !matches!(leading.kind, Kind::Refused | Kind::SendsFailed | Kind::ProducerError | Kind::Fenced) {
            shown.mention_refusal(input.run());
        }
        shown.with_library_caveat(input.run())
    }

    /// Mentions a harm that does not lead, and takes its color.
    fn after(self, harm: &Explanation) -> Outcome {
        let mut mention = Outcome { detail: Vec::new(), ..Outcome::from(harm) };
        if self.harms.is_empty() {
            // Translators: The value is a whole headline, such as "2 records were processed again".
            mention.headline.insert(0, tr!("Earlier, {headline}", headline = harm.headline[harm.headline.len() - 3]));
        }
        Outcome { severity: self.severity.max(mention.severity), ..self.and(mention) }
    }
}
