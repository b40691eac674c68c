//! Converts between engine commands and script lines at a given moment of a simulation run.
//! A script is the figure text that describes the playground's simulation.

use std::rc::Rc;

use course::Diagnostic;
use engine::command::SCRIPT_FROM;
use engine::scenario::Scripted;
use engine::timeline::TimedCommand;
use engine::{Command, Duration, Event, EventKind, InputError, Time, Timeline};
use moves::actions::Verb;
use run_stats::RunStats;

use super::{Line, normal, phrases};
use crate::compile::{ActionCompiler, Cursor, check_configs, generic};
use crate::problem::{Place, Reporter};
use crate::scope::Scope;
use crate::verbs::Role;
use crate::{read, syntax};

#[derive(Clone)]
pub struct Writer {
    pub(super) cursor: Cursor,
    /// Whether each `send` must specify its `encoding`. This is the only option that a line inherits from other lines.
    pub(super) names_encodings: bool,
}

/// The commands that a line produces.
pub(super) struct Meaning {
    /// The commands that must finish before `commands` start.
    prelude: Vec<Command>,
    pub commands: Vec<Command>,
    /// The kind of target (consumer or broker), if this action can list several targets, as in `A,B crash`.
    shared_role: Option<Role>,
}

impl Writer {
    /// Creates a `Writer` at the current time of `run`. `text` is the script of that run.
    pub fn new(run: &Timeline<RunStats>, text: &str) -> Writer {
        Writer::of(Cursor::at(run), text)
    }

    pub(super) fn of(cursor: Cursor, text: &str) -> Writer {
        Writer { cursor, names_encodings: text.to_ascii_lowercase().contains("encoding") }
    }

    /// Compiles one declaration or action into commands. The line must not start with a time.
    ///
    /// # Errors
    ///
    /// Fails if the line is invalid or has no effect now.
    pub fn commands(&self, line: &str) -> Result<Vec<Command>, InputError> {
        let Meaning { prelude, commands, .. } = self.meaning(line).map_err(|problem| {
            InputError::new("script.line", problem.message).hint(problem.hint.unwrap_or_default())
        })?;
        Ok([prelude, commands].concat())
    }

    pub(super) fn meaning(&self, line: &str) -> Result<Meaning, Diagnostic> {
        let (scope, mut report) = (Scope::playground(Some(self.cursor.names.clone())), Reporter::default());
        let (statements, _) = syntax::statements(&format!("overview\n0s {line}"), &[], scope.limits(), &mut report);
        let story = Rc::new(read::story(&statements, &[], 0, &scope, &mut report));
        check_configs(&story, &mut report);
        report.errors.first().cloned().map_or(Ok(()), Err)?;
        let [act] = &story.acts[..] else {
            return Err(
                Place::START.problem("This line must contain exactly one action.", "Enter one action at a time.")
            );
        };
        let is_shared = matches!(act.role, Role::Consumer | Role::Broker) && !act.is(Verb::Create);
        let mut meaning =
            Meaning { prelude: Vec::new(), commands: Vec::new(), shared_role: is_shared.then_some(act.role) };
        let mut stage = ActionCompiler::new(Rc::clone(&story));
        for name in &act.subjects {
            meaning.prelude.extend(stage.prelude(act, name, &self.cursor)?);
            meaning.commands.extend(stage.commands(act, name, &self.cursor)?);
        }
        match meaning.commands.is_empty() {
            true => Err(act.place.problem(format!("\"{line}\" has no effect now."), "")),
            false => Ok(meaning),
        }
    }

    /// Returns script lines for the run's next commands. Uses `wording` if that text produces exactly these commands.
    pub fn lines(self, commands: &[TimedCommand], wording: Option<&str>) -> Vec<String> {
        slices::at_once(async {
            let entries = self.clone().place(Vec::new(), commands).await;
            self.write(&entries, &vec![false; entries.len()], wording).await
        })
    }

    /// Merges the user's `commands` with the scripted commands in `script`, keeping the order of simultaneous events.
    pub(super) async fn place(mut self, script: Vec<Scripted>, commands: &[TimedCommand]) -> Vec<Scripted> {
        let (mut entries, mut script) = (Vec::new(), script.into_iter().peekable());
        let placed = commands.iter().rposition(|timed| timed.moment.sequence > 0).map_or(0, |last| last + 1);
        for (index, TimedCommand { moment, command }) in commands.iter().enumerate() {
            let mut entry = Scripted::new(Duration(moment.time.0), None, Command::clone(command));
            let mut passed = 0;
            let mut count = |event: &Event| {
                passed += usize::from(
                    matches!(event.kind, EventKind::CommandApplied { number, .. } if number >= SCRIPT_FROM),
                );
            };
            if index < placed && self.cursor.run(moment.time, Some(0), &mut |_| ()).await {
                let ahead = moment.sequence.checked_sub(self.cursor.sequence() + 1);
                self.cursor.run(moment.time, ahead.map(|ahead| self.cursor.position() + ahead), &mut count).await;
                entry = self.cursor.scripted(entry.command);
                _ = self.cursor.act(command);
            }
            entries.extend(std::iter::from_fn(|| script.next_if(|next| next.at < entry.at)));
            let before = if entry.after_entries.is_some() { passed } else { usize::MAX };
            entries.extend(std::iter::from_fn(|| script.next_if(|next| next.at == entry.at)).take(before));
            entries.push(entry);
        }
        entries.extend(script);
        entries
    }

    /// Simulates `entries`, and returns lines for the entries that are not in the script yet.
    pub(super) async fn write(
        mut self,
        entries: &[Scripted],
        is_written: &[bool],
        wording: Option<&str>,
    ) -> Vec<String> {
        let (mut lines, mut done, mut last_role) = (Vec::<String>::new(), 0, None);
        let end = is_written.iter().rposition(|is_written| !is_written).map_or(0, |last| last + 1);
        for (index, entry) in entries[..end].iter().enumerate() {
            let is_reached = self.cursor.run(Time::ZERO + entry.at, entry.after_entries, &mut |_| ()).await;
            if index >= done && !is_written[index] {
                let open = entries[index..].iter().zip(&is_written[index..]).zip(0..).take_while(
                    |((next, is_written), ahead)| {
                        !**is_written
                            && next.at == entry.at
                            && next.after_entries == entry.after_entries.map(|first| first + ahead)
                    },
                );
                let commands = Vec::from_iter(open.map(|((next, _), _)| &next.command));
                let found = is_reached.then(|| self.spell(&commands, wording)).flatten();
                let (phrase, count, role) = found.unwrap_or_else(|| (generic::write(&entry.command), 1, None));
                let position = entry.after_entries.map(|position| format!("+{position}")).unwrap_or_default();
                let line = format!("{}{position} {phrase}", phrases::seconds(entry.at));
                let last = lines.last_mut().filter(|_| role.is_some() && role == last_role && index == done);
                match last.and_then(|last| Some((merged(last, &line)?, last))) {
                    Some((merged, last)) => *last = merged,
                    None => lines.push(line),
                }
                (done, last_role) = (index + count, role);
            }
            _ = self.cursor.act(&entry.command);
        }
        lines
    }

    /// Returns a line for the first of `commands`, and the number of commands that the line covers.
    fn spell(&self, commands: &[&Command], wording: Option<&str>) -> Option<(String, usize, Option<Role>)> {
        let wording = wording.filter(|line| !line.contains(['\n', '\r']) && secrets::redact(line).is_none());
        let wording = wording.filter(|_| !self.names_encodings).map(str::to_owned);
        wording.into_iter().chain(phrases::propose(self, commands)).find_map(|phrase| {
            let meaning = self.meaning(&phrase).ok().filter(|meaning| meaning.prelude.is_empty())?;
            let given = commands.get(..meaning.commands.len())?;
            let is_right = given.iter().zip(&meaning.commands).all(|(one, other)| normal::is_same(one, other));
            is_right.then_some((phrase, given.len(), meaning.shared_role))
        })
    }
}

/// Merges two lines that differ only in their target: `1s A crash` and `1s B crash` become `1s A,B crash`.
fn merged(first: &str, second: &str) -> Option<String> {
    let (one, other) = (Line::new(first), Line::new(second));
    let (own, new) = (&one.terms[0].span, &other.terms[0].span);
    let is_alike = first[..own.start] == second[..new.start] && first[own.end..] == second[new.end..];
    let is_new = other.names().iter().all(|name| !one.names().contains(name));
    (is_alike && is_new).then(|| format!("{},{}", &first[..own.end], &second[new.start..]))
}
