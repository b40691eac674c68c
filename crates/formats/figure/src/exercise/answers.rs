//! Finds the correct answer to a question in the author's choices, or by running the simulation.

use engine::Time;
use messages::tr;

use super::hashing::Hashing;
use super::{Exercise, Reason, RunExcerpt, Section, Task, reasons, wording};
use crate::expect::{names_same_brokers, names_same_partition};
use crate::names::is_one_of;
use crate::problem::Checked;
use crate::readings::{Readings, is_key_partition};
use crate::syntax::Term;
use crate::syntax::choices::Choice;

/// The value that a question asks about.
struct Found {
    value: String,
    reason: Option<Reason>,
    /// The calculation of the value, if the value is a key's partition.
    hashing: Option<Hashing>,
    /// Whether the value is a leader or an owner that is down.
    is_down: bool,
}

/// What the picture of an open question shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scene {
    /// The state before the actions below the question.
    BeforeActions,
    /// The result of the previous section. The question has no actions.
    PreviousResult,
    /// The state just after the actions above the first question, which has none of its own.
    Setup,
}

/// Builds the question whose choices are these `right` and `wrong` lines. The parser has checked that one choice is
/// right.
pub fn in_words(written: &[Choice]) -> Task {
    let answer = written.iter().position(|choice| choice.is_right).unwrap_or_default();
    Task::Ask {
        choices: written.iter().map(|choice| choice.text.clone()).collect(),
        answer,
        reason: Reason::new(tr!("The answer is: {answer}", answer = written[answer].text), None),
        replies: written.iter().map(|choice| choice.reply.clone()).collect(),
        clues: Vec::new(),
        key: None,
        hides_scene: false,
    }
}

/// Returns the words that a learner reads for one of a result's values. Keywords are translated, but names are not.
pub fn value_label(value: &str) -> &str {
    match value {
        "none" => tr!("none" as "answer"),
        "yes" => tr!("yes" as "answer"),
        "no" => tr!("no" as "answer"),
        _ => value,
    }
}

impl Exercise {
    pub(super) async fn question(&self, term: &Term, section: &Section, scene: Scene) -> Checked<Task> {
        let name = &term.name;
        let Found { value: found, reason, hashing, .. } = self.value(term, &section.result, true).await?;
        let answer = match right_choices(term, &found)[..] {
            [answer] => answer,
            [] => {
                let message = format!("No choice is right, because {name} is {found}.");
                return Err(vec![term.place.problem(message, "Add that value as a choice, or correct the figure.")]);
            }
            [_, second, ..] => {
                let message = format!("Two choices are right, because {name} is {found}.");
                return Err(vec![term.values[second].place.problem(message, "Remove one of them.")]);
            }
        };
        let in_scene = async || self.value(term, &section.scene, false).await.ok();
        let is_answer = |shown: &Found| right_choices(term, &shown.value).contains(&answer);
        let hides_scene = match (self.figure.view(), scene) {
            // These views show the result of a calculation, which does not depend on time.
            ("keys" | "sizing", Scene::PreviousResult | Scene::Setup) => true,
            (_, Scene::PreviousResult) => in_scene().await.as_ref().is_some_and(is_answer),
            // A value that is yet to change would pass for the answer, unless it names something that is visibly down.
            (_, Scene::Setup) => in_scene().await.is_none_or(|shown| is_answer(&shown) || !shown.is_down),
            (_, Scene::BeforeActions) if hashing.is_none() => false,
            // A key map is worth showing only if it has the key in another partition.
            ("keys", Scene::BeforeActions) => in_scene().await.as_ref().is_none_or(is_answer),
            (_, Scene::BeforeActions) => in_scene().await.as_ref().is_some_and(is_answer),
        };
        let choices = Vec::from_iter(term.values.iter().map(|value| value.text.clone()));
        let stated = || tr!("The answer is {answer}.", answer = value_label(&choices[answer]));
        let reason = reason.unwrap_or_else(|| Reason::new(stated(), None));
        let clues = hashing.as_ref().map(Hashing::clues).unwrap_or_default();
        let key = hashing.map(|hashing| hashing.key);
        Ok(Task::Ask { choices, answer, reason, replies: Vec::new(), clues, key, hides_scene })
    }

    /// Returns the value that a question asks about. Fails if it differs between compared runs.
    async fn value(&self, term: &Term, excerpt: &RunExcerpt, needs_reason: bool) -> Checked<Found> {
        let (mut values, mut found, mut hashings) = (Vec::new(), Vec::new(), Vec::new());
        let mut is_down = true;
        for side in 0..excerpt.compiled.runs.len() {
            let readings = self.read(excerpt, side, &[&term.name]).await;
            let value = readings.value(term).map_err(|unknown| vec![unknown])?;
            let hashing = Hashing::of(&term.name, &value, &readings);
            found.push(match &hashing {
                Some(hashing) => Some(hashing.reason()),
                None if needs_reason => self.reason(&term.name, &readings, Time::ZERO + excerpt.compiled.at).await,
                None => None,
            });
            is_down &= names_stopped_process(&term.name, &value, &readings);
            hashings.push(hashing);
            values.push(value);
        }
        if values.iter().any(|value| *value != values[0]) {
            let message = format!(
                "No choice is right for all of the compared runs, because {} is {}.",
                term.name,
                values.join(" vs ")
            );
            return Err(vec![term.place.problem(message, "Remove the \"vs\" comparison, and ask about one run.")]);
        }
        let reason = found.into_iter().reduce(shared).flatten();
        Ok(Found { value: values.swap_remove(0), reason, hashing: hashings.swap_remove(0), is_down })
    }

    async fn reason(&self, name: &str, readings: &Readings<'_>, time: Time) -> Option<Reason> {
        let fact = wording::of(self.figure.view(), name, readings)?;
        Some(Reason::new(fact, reasons::cause(name, readings, time).await))
    }
}

/// Whether the value `name` is a leader or an owner whose process is not running.
fn names_stopped_process(name: &str, value: &str, readings: &Readings<'_>) -> bool {
    let state = match Vec::from_iter(name.split('/'))[..] {
        ["partition", _, "leader"] => format!("broker/{value}/state"),
        ["partition", _, "owner"] | ["group", _, "owner", _] => format!("consumer/{value}/process"),
        _ => return false,
    };
    let state = readings.recording().and_then(|recording| recording.run().read(&state).ok());
    state.is_some_and(|state| state != "running".into())
}

/// Returns the indexes of the choices that equal `found`. If there are none, accepts equivalents such as "no" for 0.
fn right_choices(term: &Term, found: &str) -> Vec<usize> {
    let those = |test: &dyn Fn(&[String]) -> bool| {
        Vec::from_iter((0..term.values.len()).filter(|index| test(&term.values[*index].items)))
    };
    let equal = those(&|items| values::compare(found, "=", &items.join(",")));
    if !equal.is_empty() {
        return equal;
    }
    // Do not treat an id as a count, because "yes" would then match any leader.
    let is_id = ["/leader", "/isr", "/coordinator"].iter().any(|field| term.name.ends_with(field))
        || is_key_partition(&term.name);
    let word = units::parse_count(found).filter(|_| !is_id).map(|count| if count == 0 { "no" } else { "yes" });
    those(&|items| {
        names_same_brokers(&term.name, found, items)
            || names_same_partition(&term.name, found, items)
            || word.is_some_and(|word| is_one_of(&items.join(","), word))
    })
}

fn shared(one: Option<Reason>, other: Option<Reason>) -> Option<Reason> {
    let (one, other) = one.zip(other).filter(|(one, other)| one.fact == other.fact)?;
    Some(if one == other { one } else { Reason::new(one.fact, None) })
}
