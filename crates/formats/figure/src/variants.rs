//! Finds a figure's switches and its `vs`, and picks one value of each.

use crate::names::is_one_of;
use crate::problem::Reporter;
use crate::switch::{Switch, is_config};
use crate::syntax::{Picked, Statement, Term};
use crate::{limits, verbs};
use messages::tr;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Variants {
    pub switches: Vec<Switch>,
    pub versus: Option<Term>,
    /// What the author calls the sides. Empty without a `sides` line.
    pub names: Vec<String>,
    /// The subject and verb of the action that `never` leaves out of a side.
    pub optional_action: Option<String>,
}

impl Variants {
    /// Also ties each term to its switch.
    pub fn find(statements: &mut [Statement], report: &mut Reporter) -> Variants {
        let (mut found, mut owners) = (Variants::default(), Vec::new());
        for statement in statements.iter_mut().filter(|statement| !statement.is_expectation()) {
            let owner = owner(statement);
            for term in statement.terms.iter_mut().filter(|term| term.values.len() > 1) {
                found.add(term, report);
                owners.resize(found.switches.len(), owner.clone());
            }
        }
        found.optional_action = statements.iter().find_map(optional_action);
        let plain = found.switches.clone();
        for (switch, owner) in found.switches.iter_mut().zip(owners) {
            if plain.iter().filter(|other| other.label == switch.label).count() > 1 && !owner.is_empty() {
                switch.label = format!("{} ({owner})", switch.label);
            }
        }
        let expected = statements.iter_mut().filter(|it| it.is_expectation()).flat_map(|it| &mut it.terms);
        for term in expected.filter(|term| term.values.len() > 1) {
            let count = term.values.len();
            term.switch = found.switches.iter().position(|switch| !term.is_versus && switch.values.len() == count);
            if term.switch.is_none() && !(term.is_versus && found.sides() == count) {
                let message =
                    format!("The figure has no {} with {count} values.", if term.is_versus { "vs" } else { "switch" });
                report
                    .error(term.place.problem(message, "Write one expected value, or one value for each alternative."));
            }
        }
        found
    }

    fn add(&mut self, term: &mut Term, report: &mut Reporter) {
        let (message, hint) = match (term.is_versus, term.values.len()) {
            (true, _) if self.versus.is_some() => (
                "A figure can have only one \"vs\" comparison.".to_owned(),
                "Use | instead of vs, so that the reader can switch between these values.",
            ),
            (true, count) if count > limits::SIDES => (
                format!("A \"vs\" comparison can have at most {} values.", limits::SIDES),
                "Use | instead of vs, so that the reader can switch between these values.",
            ),
            (true, _) => {
                self.versus = Some(term.clone());
                return;
            }
            (_, count) if count > limits::SWITCH_VALUES => {
                (format!("A switch can have at most {} values.", limits::SWITCH_VALUES), "Remove some values.")
            }
            _ if self.switches.len() == limits::SWITCHES => {
                (format!("A figure can have at most {} switches.", limits::SWITCHES), "Split it into two figures.")
            }
            _ => {
                term.switch = Some(self.switches.len());
                return self.switches.push(Switch::new(term));
            }
        };
        report.error(term.place.problem(message, hint));
    }

    pub fn sides(&self) -> usize {
        self.versus.as_ref().map_or(1, |term| term.values.len())
    }

    /// The first choices, and those that differ from them in one switch.
    pub fn samples(&self) -> Vec<Vec<usize>> {
        let mut samples = vec![Vec::new()];
        for (index, switch) in self.switches.iter().enumerate() {
            samples.extend((1..switch.values.len()).map(|value| [vec![0; index], vec![value]].concat()));
        }
        samples
    }

    /// Returns the title of a compared run in the current language.
    pub fn title(&self, side: usize) -> String {
        let Some(term) = &self.versus else { return String::new() };
        let (name, value) = (term.name.to_ascii_lowercase(), &term.values[side].text);
        match name.as_str() {
            _ if side < self.names.len() => self.names[side].clone(),
            "" => match &self.optional_action {
                // Translators: The action is quoted from the figure, as in "broker-1 crash".
                Some(action) if Picked::new(term, &[], side).is_never() => tr!("Without {action}"),
                Some(action) => tr!("With {action} at {time}", time = value),
                None => value.clone(),
            },
            _ if is_config(&name) && Picked::new(term, &[], side).is_default_of(&name) => {
                tr!("Default {config}", config = name)
            }
            _ if is_config(&name) && value.is_empty() => tr!("No {config}", config = name),
            _ if name.ends_with(".class") => value.rsplit('.').next().unwrap_or_default().to_owned(),
            _ if is_config(&name) => format!("{name}={value}"),
            _ => Switch::new(term).heading(side),
        }
    }
}

/// The titles of a figure's compared runs, in any language.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Titles(pub(crate) Option<std::rc::Rc<Variants>>);

impl Titles {
    /// Returns a run's title in the current language, or `None` if the figure does not compare that run.
    pub fn of(&self, side: usize) -> Option<String> {
        self.0.as_ref().filter(|variants| side < variants.sides()).map(|variants| variants.title(side))
    }
}

/// What tells a line's switch from another with the same label.
fn owner(statement: &Statement) -> String {
    let switches_library =
        statement.terms.iter().any(|it| it.values.len() > 1 && is_one_of(&it.name, "client library"));
    let last = statement.terms.iter().rfind(|term| term.name.is_empty() && term.values.len() == 1);
    subject(statement).filter(|_| switches_library).or(last).map(|term| term.values[0].text.clone()).unwrap_or_default()
}

/// The term before an action's verb.
fn subject(statement: &Statement) -> Option<&Term> {
    let is_verb = |term: &Term| term.name.is_empty() && verbs::is_verb(&term.values[0].text);
    statement.terms.windows(2).find(|pair| is_verb(&pair[1])).map(|pair| &pair[0])
}

/// `None` also if a switch can change the words.
fn optional_action(statement: &Statement) -> Option<String> {
    let (time, rest) = statement.terms.split_first()?;
    let has_never = time.is_versus && time.values.iter().any(|value| Picked { term: time, value }.is_never());
    let words = Vec::from_iter(rest.iter().take_while(|it| it.values.len() == 1).map(|it| it.values[0].text.as_str()));
    let verb = (1..words.len()).find(|index| verbs::is_verb(words[*index]))?;
    has_never.then(|| words[..=verb].join(" "))
}
