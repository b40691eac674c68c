//! Working on a challenge: what the learner has changed, and what the checks say about it.
//!
//! The learner's commands become part of the scenario's script. Every test runs on a copy of that system and begins
//! after the last of them, so a fix counts whenever and however it was made.

use std::rc::Rc;

use course::Settings;
use course::query::{Comparison, Reading};
use engine::scenario::Scripted;
use engine::{Command, Duration, InputError, Scenario, Simulation};
use player::Player;

use crate::item::{Challenge, Check, Item, Test};
use crate::measure;
use crate::playback::{Excerpt, Playback, Start};
use crate::run::{self, Trial};
use crate::template::{self, Values};

/// How long the system runs after a command, unless its action says otherwise.
const WAIT: Duration = Duration::from_secs(2);
/// The longest value of a field, in characters.
const VALUE_LENGTH_MAX: usize = 100;

/// A challenge as the learner has left it.
#[derive(Clone, Debug)]
pub struct Attempt {
    item: Rc<Item>,
    challenge: Rc<Challenge>,
    values: Values,
    commands: Vec<Scripted>,
    /// How long the system has been running.
    now: Duration,
    /// Where the last action began, until something else is shown.
    acted: Option<Duration>,
    watched: Option<usize>,
    findings: Vec<Finding>,
}

/// What a check has found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The index of its test.
    pub test: usize,
    /// The outcome that it asks for.
    pub text: String,
    /// The actual outcome.
    pub found: String,
    /// Whether that is good enough.
    pub passes: bool,
}

impl Attempt {
    /// The untouched system.
    ///
    /// # Errors
    /// The item is broken, or not a challenge.
    pub fn new(item: Rc<Item>) -> Result<Attempt, InputError> {
        let challenge = Rc::new(item.challenge.clone().ok_or_else(|| invalid("This item is not a challenge."))?);
        let mut values = Values::new();
        values.extend(challenge.fields.iter().map(|field| (field.id.clone(), field.value.clone())));
        let (now, commands, findings) = (challenge.start, Vec::new(), Vec::new());
        let mut attempt = Attempt { item, challenge, values, commands, now, acted: None, watched: None, findings };
        attempt.check()?;
        Ok(attempt)
    }

    /// What is being worked on.
    pub fn challenge(&self) -> &Rc<Challenge> {
        &self.challenge
    }

    /// The value of each field.
    pub fn values(&self) -> &Values {
        &self.values
    }

    /// One for each check, in their order.
    pub fn findings(&self) -> &[Finding] {
        &self.findings
    }

    /// Whether every check passes.
    pub fn is_solved(&self) -> bool {
        self.findings.iter().all(|finding| finding.passes)
    }

    /// The index of the test that is shown; `None` while the system itself is.
    pub fn watched(&self) -> Option<usize> {
        self.watched
    }

    /// Shows a test, or with `None` the system itself.
    pub fn watch(&mut self, test: Option<usize>) {
        (self.watched, self.acted) = (test.filter(|test| *test < self.challenge.tests.len()), None);
    }

    /// Changes a field.
    ///
    /// # Errors
    /// The field, a client or a broker refuses the value. Nothing is changed then.
    pub fn set(&mut self, id: &str, value: &str) -> Result<(), InputError> {
        let field = self.challenge.fields.iter().find(|field| field.id == id);
        let (field, mut value) = (field.ok_or_else(|| invalid("There is no such field."))?, value.trim().to_owned());
        if let Some((min, max)) = field.range {
            let number = value.replace(',', "").parse::<u64>().ok().filter(|number| (min..=max).contains(number));
            value = number.ok_or_else(|| invalid(&format!("Type a whole number from {min} to {max}.")))?.to_string();
        } else if value.chars().count() > VALUE_LENGTH_MAX {
            return Err(invalid(&format!("Type at most {VALUE_LENGTH_MAX} characters.")));
        } else if !field.choices.is_empty() && field.choices.iter().all(|choice| choice.0 != value) {
            return Err(invalid("Choose one of the listed values."));
        }
        let mut next = Attempt { acted: None, ..self.clone() };
        next.values.insert(id.to_owned(), value);
        next.check().map(|()| *self = next)
    }

    /// Presses an action's button. `terminal` gets its command lines and what they printed.
    ///
    /// # Errors
    /// A command makes no sense now, or a tool has failed.
    pub fn act(&mut self, id: &str, terminal: &mut Player) -> Result<(), InputError> {
        let challenge = Rc::clone(&self.challenge);
        let action = challenge.actions.iter().find(|action| action.id == id);
        let action = action.ok_or_else(|| invalid("There is no such action."))?;
        let mut system = Player::new(vec![(self.scenario(Vec::new())?, Vec::new())])?;
        system.seek(engine::Time(self.now.0));
        for command in &action.commands {
            let outcomes = system.act(None, &template::typed::<Command>(command, &self.values)?)?;
            if let Some(error) = outcomes.first().and_then(|outcome| outcome.error.as_ref()) {
                return Err(invalid(&error.to_string()));
            }
        }
        let mut values = self.values.clone();
        let typed = action.console.iter().try_for_each(|line| {
            let printed = system.run_console(&template::fill(line, &values));
            let last = printed.stdout.trim().lines().next_back().unwrap_or_default();
            values.insert("printed".to_owned(), last.to_owned());
            let reason = printed.stdout.lines().chain(printed.stderr.lines()).find(|line| !line.trim().is_empty());
            if printed.exit == 0 { Ok(()) } else { Err(invalid(reason.unwrap_or("The tool has failed."))) }
        });
        terminal.terminal.copy_transcript(&system.terminal);
        typed?;
        self.append(&system, self.now, action.wait.unwrap_or(WAIT))
    }

    /// Takes over the commands that were given to the player of the last playback, in the picture or the terminal.
    /// They apply to the system itself, even if a test or an earlier moment was on screen.
    ///
    /// # Errors
    /// The challenge's guard refuses one of them, or the run has become too long to check.
    pub fn adopt(&mut self, player: &Player) -> Result<(), InputError> {
        let Some(first) = player.timeline(0).commands().first() else { return Ok(()) };
        let at = if self.watched.is_some() { self.now } else { self.now.max(Duration(first.moment.time.0)) };
        self.append(player, at, WAIT)
    }

    /// Carries out moves such as those of the worked solution: `FIELD=VALUE`, or the id of an action.
    ///
    /// # Errors
    /// The error of the first move that fails.
    pub fn apply(&mut self, moves: &[impl AsRef<str>], terminal: &mut Player) -> Result<(), InputError> {
        moves.iter().try_for_each(|text| match text.as_ref().split_once('=') {
            Some((field, value)) => self.set(field, value),
            None => self.act(text.as_ref(), terminal),
        })
    }

    /// What to show now: the watched test, the effect of the last action, or the system at rest.
    ///
    /// # Errors
    /// The item is broken.
    pub fn playback(&self) -> Result<Playback, InputError> {
        let Some(test) = self.watched.map(|index| &self.challenge.tests[index]) else {
            // Just before the commands, so that their effect is seen to happen.
            let from = self.acted.map_or(self.now, |acted| Duration(acted.0.saturating_sub(1)));
            let excerpt = Excerpt { from, until: self.now, view: None, focus: None, repeats: false };
            let start = if self.acted.is_some() { Start::Playing } else { Start::Paused };
            return Playback::new(&self.item, self.scenario(Vec::new())?, &excerpt, start);
        };
        let (from, until) = self.span(test);
        let excerpt = Excerpt { from, until, view: test.view.as_ref(), focus: test.focus.as_ref(), repeats: true };
        Playback::new(&self.item, self.tested(test)?, &excerpt, Start::Playing)
    }

    /// Adds a player's commands to the script, the first of them at `at`.
    fn append(&mut self, player: &Player, at: Duration, wait: Duration) -> Result<(), InputError> {
        let given = player.timeline(0).commands();
        if given.iter().any(|timed| self.is_denied(&timed.command)) {
            return Err(invalid("TopicAuthorizationException: an ACL denies adding partitions to this topic."));
        }
        let first = given.first().map_or(0, |timed| timed.moment.time.0);
        let mut next = Attempt { acted: Some(at), watched: None, ..self.clone() };
        next.commands.extend(given.iter().map(|timed| Scripted {
            at: Duration(at.0 + timed.moment.time.0 - first),
            command: Command::clone(&timed.command),
            only: Vec::new(),
        }));
        next.now = Duration(next.commands.last().map_or(at, |last| last.at.max(at)).0 + wait.0);
        next.check().map(|()| *self = next)
    }

    fn scenario(&self, test: Vec<Scripted>) -> Result<Scenario, InputError> {
        let stage = self.item.stage.as_ref().ok_or_else(|| invalid("A challenge needs a stage."))?;
        let mut script = [self.commands.clone(), test].concat();
        script.retain(|scripted| !self.is_denied(&scripted.command));
        template::scenario(stage, &self.values, &Settings::default(), script)
    }

    fn is_denied(&self, command: &Command) -> bool {
        let prefix = self.challenge.guard.as_ref().map(|guard| template::fill(&guard.prefix, &self.values));
        let covers = |topic: &str| prefix.is_some_and(|prefix| !prefix.is_empty() && topic.starts_with(&prefix));
        matches!(command, Command::CreatePartitions { topic, .. } if covers(topic))
    }

    fn span(&self, test: &Test) -> (Duration, Duration) {
        (self.now, Duration(self.now.0 + test.until.0))
    }

    fn tested(&self, test: &Test) -> Result<Scenario, InputError> {
        let (from, until) = self.span(test);
        let mut scenario = self.scenario(template::script(&test.script, &self.values, from)?)?;
        // The engine would only skip a scripted client whose configs it refuses.
        for scripted in &scenario.script {
            if let Command::Producer(spec) = &scripted.command {
                Simulation::new(&Scenario { producers: vec![spec.clone()], ..Scenario::empty(1) })?;
            }
        }
        if template::fill(&test.on_failure, &self.values) == "retry" {
            let retries = run::retries(&scenario, until)?;
            scenario.script.extend(retries);
        }
        Ok(scenario)
    }

    fn check(&mut self) -> Result<(), InputError> {
        let mut findings = Vec::new();
        for (index, test) in self.challenge.tests.iter().enumerate() {
            let (from, until) = self.span(test);
            let run = Ok(Trial::new(&self.tested(test)?, from, until)?);
            for Check { text, measures, wants, found } in &test.checks {
                // The learner may have deleted what a check looks at.
                let (found, passes) = match measure::read_all(measures, Some(&run)) {
                    Ok(read) => {
                        (template::bind(found, &read), wants.iter().all(|want| holds(&template::bind(want, &read))))
                    }
                    Err(_) => ("Part of the system is missing".to_owned(), false),
                };
                findings.push(Finding { test: index, text: text.clone(), found, passes });
            }
        }
        self.findings = findings;
        Ok(())
    }
}

/// Whether a condition such as `3 >= 2` is true.
fn holds(condition: &str) -> bool {
    let signs = [(" >= ", Comparison::AtLeast), (" <= ", Comparison::AtMost), (" = ", Comparison::Equal)];
    signs.into_iter().any(|(sign, comparison)| {
        condition
            .split_once(sign)
            .is_some_and(|(left, right)| comparison.holds(&Reading::parse(left), &Reading::parse(right)))
    })
}

fn invalid(message: &str) -> InputError {
    InputError::new("practice.refused", message)
}
