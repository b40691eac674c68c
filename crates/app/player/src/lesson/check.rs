//! Checks a teacher's file: reads it, plays every step, and reports each problem with its line and a fix.

mod finding;
mod text;

use course::own::{MISSPELLED_TOPIC, missing_coordinators};
use course::{Diagnostic, Done, OwnLesson, Report, Severity, Step};
use engine::client::libraries::caveat;
use engine::{Command, Event, EventKind, InputError, KafkaError, Time};
use ordering::Order;

use super::binding::Bindings;
use super::figure_text::read_own;
use super::opening::Opening;
use super::own::Shipped;
use super::proof::prove_goal;
use super::runner::{LessonEvent, LessonRunner};
use super::script::{EVENTS_SEEN_MAX, StepValues, restarts};
use crate::lead;
use crate::player::Player;
use finding::{Finding, finding};

/// Failed commands of one step that are reported.
const FAILURES_MAX: usize = 3;
/// How Kafka's errors start that mean a mistake in the command, and not a fault in the cluster.
const MISTAKES: [&str; 5] = ["UNKNOWN_TOPIC", "TOPIC_ALREADY", "INVALID_PART", "INVALID_REPLICA", "INVALID_CONFIG"];

/// Reads a file and plays it. `name` is the file's.
pub fn check_lesson(name: &str, bytes: &[u8], shipped: Shipped<'_>) -> Report {
    let mut report = Report::default();
    let opened = read_own(name, bytes).and_then(|own| {
        report.title = own.title().map(str::to_owned);
        Ok((Opening::of_own(&own, shipped)?, own))
    });
    match opened {
        Ok((opening, own)) => return check_opened(&own, &opening),
        Err(mut first) => {
            let others = std::mem::take(&mut first.others);
            [first].into_iter().chain(others).for_each(|error| report.add(Severity::Error, error));
        }
    }
    report.problems.order_by_key(|problem| problem.line);
    report
}

/// Plays a file that has been read. `opening` is its [`Opening::of_own`].
pub fn check_opened(own: &OwnLesson, opening: &Opening) -> Report {
    let mut report = Report { title: own.title().map(str::to_owned), ..Report::default() };
    let notice = |text: &String| Diagnostic::new(Severity::Warning, text.clone(), String::new());
    report.problems.extend(own.notices.iter().map(notice));
    for error in own.warnings.iter().cloned() {
        // The playground opens a scenario with such a topic, so that file is valid.
        let is_error = error.cause.code == MISSPELLED_TOPIC && report.title.is_some();
        report.add(if is_error { Severity::Error } else { Severity::Warning }, error);
    }
    for error in unmodelled_producers(own).into_iter().chain(ignored_configs(own)) {
        report.add(Severity::Warning, own.locate_in_scenario(error));
    }
    let mut missing = Vec::new();
    for (number, act) in opening.lesson.acts.iter().enumerate() {
        let mut add = |prefix: String, (severity, error): Finding| {
            let path = format!("act[{number}].{prefix}{}", error.path);
            report.add(severity, own.locate(error.at(path)));
        };
        focus(act.focus.as_deref(), opening).into_iter().for_each(|found| add(String::new(), found));
        let known = missing.len();
        match play(Opening { act: Some(act.id.clone()), only_act: true, ..opening.clone() }, &mut missing) {
            Ok(steps) => {
                if let Some(found) = unknown_lead(act.lead.as_deref()) {
                    add(String::new(), found);
                }
                let played = steps.len();
                for (place, findings) in steps.into_iter().enumerate() {
                    findings.into_iter().for_each(|found| add(format!("step[{place}]."), found));
                }
                report.steps += played;
            }
            Err(error) => add(String::new(), (Severity::Error, error.at(""))),
        }
        // Only a warning, because a lesson may show a cluster without a coordinator on purpose.
        for error in missing[known..].iter().cloned() {
            let located = match &own.scenario {
                Some(inline) if inline.name == act.scenario => own.locate_in_scenario(error.at("cluster.brokers")),
                _ => own.locate(error.at(format!("act[{number}].scenario"))),
            };
            report.add(Severity::Warning, located);
        }
    }
    report
}

/// A warning for each feature or broker config without effect. Figure text has its own warnings.
fn ignored_configs(own: &OwnLesson) -> impl Iterator<Item = InputError> {
    let ignored = own.scenario.iter().flat_map(|scenario| engine::ignored::in_cluster(&scenario.cluster));
    ignored.filter(|error| own.warnings.iter().all(|it| it.cause.message != error.message))
}

/// A warning for each producer whose delivery is not modelled, unless the file only shows where keys go.
fn unmodelled_producers(own: &OwnLesson) -> Vec<InputError> {
    let is_about_keys = own.lesson.acts.iter().all(|act| act.view.as_deref() == Some("keys"));
    if is_about_keys {
        return Vec::new();
    }
    let Some(scenario) = &own.scenario else { return Vec::new() };
    let declared = scenario.producers.iter().enumerate().map(|(index, spec)| (format!("producer[{index}]"), spec));
    let started = scenario.script.iter().enumerate().filter_map(|(index, entry)| match &entry.command {
        Command::Producer(spec) => Some((format!("script[{index}].command"), spec)),
        _ => None,
    });
    let warnings = declared.chain(started).filter_map(|(path, spec)| {
        // Figure text has its own warning.
        let text = caveat(&spec.client).filter(|text| own.warnings.iter().all(|it| it.cause.message != *text))?;
        let error = InputError::new("lesson.unmodelled_client", text).at(format!("{path}.client"));
        Some(error.hint("Do not use this run to demonstrate delivery guarantees."))
    });
    warnings.collect()
}

/// Presses the buttons of one act and skips its questions. Returns the findings of each step. Adds the
/// coordinators that its runs lack to `missing`.
fn play(opening: Opening, missing: &mut Vec<InputError>) -> Result<Vec<Vec<Finding>>, InputError> {
    let (mut runner, mut player) = LessonRunner::open(opening)?;
    let mut steps = Vec::new();
    let mut findings = text::check_introduction(&runner, &player);
    loop {
        if !runner.questions.is_asking
            && let Some(step) = runner.step().cloned()
        {
            // Check the action at the end of the step.
            player.pause();
            player.runs.go(runner.stage.taken.stop);
            // No real time passes here, so a blend would keep showing the items of an earlier step.
            player.viewport().cut();
            findings.extend(check_action(&step, &runner, &mut player));

            // Prove the goal, and then solve it, because the step's text describes the solved run.
            let flaws = prove_goal(&runner, &player, &mut |_, _, _| {});
            findings.extend(flaws.into_iter().map(|flaw| (Severity::Error, flaw)));
            while runner.has_open_goal() {
                runner.advance(&mut player);
            }

            // Check the names and the text against the result.
            findings.extend(focus(step.focus.as_deref(), &runner.stage.opening));
            findings.extend(runner.take_events().into_iter().filter_map(unanswerable));
            findings.extend(text::check(&step, &runner, &mut player));
            findings.extend(unknown_lead(step.lead.as_deref()));
            steps.push(std::mem::take(&mut findings));
        }

        // An introduction has a run too, so its coordinators are checked as well.
        add_missing(missing, &runner.act().steps, steps.len(), &player);
        if runner.stage.path().next().is_none() {
            return Ok(steps);
        }
        runner.advance(&mut player);
    }
}

/// Adds the coordinators that the runs lack after the first `played` steps, unless they are known.
fn add_missing(missing: &mut Vec<InputError>, steps: &[Step], played: usize, player: &Player) {
    // The steps that share the current run. Later ones count too, since one of them may expect the error.
    let first = steps[..played].iter().rposition(restarts).unwrap_or(0);
    let end = played + steps[played..].iter().take_while(|step| !restarts(step)).count();
    for side in 0..player.sides() {
        for error in missing_coordinators(player.timeline(side).scenario(), &steps[first..end]) {
            if !missing.contains(&error) {
                missing.push(error);
            }
        }
    }
}

fn focus(name: Option<&str>, opening: &Opening) -> Option<Finding> {
    let name = name?;
    let acts = &opening.lesson.acts;
    let actions = acts.iter().flat_map(|act| &act.steps).flat_map(|step| &step.action);
    // A terminal line may create what the focus names.
    let mut words = actions.flat_map(|action| &action.console).flat_map(|line| line.split([' ', '=']));
    let is_typed = words.any(|word| word.starts_with(char::is_alphabetic) && word.len() > 1 && name.contains(word));
    if is_typed {
        return None;
    }
    opening.check_focus(name).err().map(|error| (Severity::Error, error))
}

/// Only a warning, because the headline then chooses by itself.
fn unknown_lead(lead: Option<&str>) -> Option<Finding> {
    let (message, hint) = lead::problem(lead?)?;
    Some(finding(Severity::Warning, "lead", message, hint))
}

fn unanswerable(event: LessonEvent) -> Option<Finding> {
    let LessonEvent::Predicted { id, verdict: Err(reason), .. } = event else { return None };
    let message = format!("The prediction \"{id}\" has no answer: {reason}");
    Some(finding(Severity::Error, "ask", message, "Check the names and times in its compute field."))
}

/// Points at a name in the step's condition that has no value, or at an event that has its kind but not its text.
fn near_miss(step: &Step, runner: &LessonRunner, player: &mut Player) -> Option<String> {
    let stage = &runner.stage;
    let events = player.runs.timelines_mut()[0].recent_from(stage.taken.first_event, EVENTS_SEEN_MAX, &|_| true);
    let values = StepValues::new(stage.script(), (stage.place.step?, &stage.settings), &stage.taken, player, &events);
    step.done.iter().flat_map(Done::comparisons).find_map(|(name, _)| {
        let Some(value) = values.read(name) else { return Some(format!("\"{name}\" has no value.")) };
        let (kind, _) = name.strip_prefix("event/")?.split_once('/')?;
        let last = events.iter().rfind(|event| value == "0" && event.kind.name() == kind)?;
        Some(format!("The last event of its kind says: {}", last.description()))
    })
}

/// What went wrong when the step's button was pressed. A step with a `done` condition may fail on purpose.
fn check_action(step: &Step, runner: &LessonRunner, player: &mut Player) -> Vec<Finding> {
    let taken = &runner.stage.taken;
    let refusal = taken.refused.as_ref().map(|refusal| {
        let hint = if refusal.hint.is_empty() { "Check the names and values in the action." } else { &refusal.hint };
        finding(Severity::Error, "action", format!("This step fails: {}", refusal.message), hint)
    });

    // A `done` condition alone decides whether the step worked. If it is unmet, a refusal is the likelier cause.
    match runner.is_done(player) {
        Some(true) => return Vec::new(),
        Some(false) => {
            let message = format!("The step's done condition is not met when the step ends, at {}.", player.now());
            let advice = "Correct the condition, or let the step run longer with run_to.";
            let hint = match near_miss(step, runner, player) {
                Some(sentence) => format!("{advice} {sentence}"),
                None => advice.to_owned(),
            };
            return vec![refusal.unwrap_or_else(|| finding(Severity::Error, "done", message, hint))];
        }
        None => {}
    }

    // Without a condition, a refusal, a failed terminal line and failed commands count as problems.
    let Some(action) = &step.action else { return Vec::new() };
    let mut findings = Vec::from_iter(refusal);
    if let Some(line) = &taken.console_error {
        let hint = "Correct the line. If it is meant to fail, add done = { printed = \"~...\" }.";
        findings.push(finding(Severity::Error, "action.console", format!("The terminal line fails: {line}"), hint));
    } else if !action.commands.is_empty() || action.press.is_some() {
        let has_failed = |event: &Event| failure(event).is_some();
        let events = player.runs.timelines_mut()[0].recent_from(taken.first_event, FAILURES_MAX, &has_failed);
        findings.extend(events.iter().filter_map(failure).map(failed_command));
    }

    // `run_to` is a time in the run, but is easily mistaken for a duration.
    if action.run_to.is_some_and(|until| Time(until.0) < taken.start.time) {
        let message = format!("run_to is in the past: this step starts at {}.", taken.start.time);
        let hint = "run_to counts from the start of the run, not from the previous step.";
        findings.push(finding(Severity::Warning, "action.run_to", message, hint));
    }
    findings
}

fn failure(event: &Event) -> Option<&KafkaError> {
    match &event.kind {
        EventKind::CommandFinished { outcome } => outcome.error.as_ref(),
        _ => None,
    }
}

fn failed_command(KafkaError { error, message, .. }: &KafkaError) -> Finding {
    let is_mistake = MISTAKES.iter().any(|start| error.starts_with(start));
    let hint = format!("If the command is meant to fail, add done = {{ errors = \"~{error}\" }} to the step.");
    let severity = if is_mistake { Severity::Error } else { Severity::Warning };
    finding(severity, "action.commands", format!("A command fails with {error}: {message}"), hint)
}
