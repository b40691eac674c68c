//! What a consumer's avatar and status say.

use analysis::errors::error_name;
use config_keys::{Configured, Key};
use engine::Command;
use engine::snapshot::{ConsumerSnapshot, ConsumerState, PositionSnapshot};
use messages::{msg, tr, trn};
use parts::Status;
use parts::client::State;
use picture::{ItemId, Tone};
use viewkit::terms::Term;
use viewkit::{Find, explain, status};

use crate::backlog;
use crate::client_topics::{assigned, is_share};
use crate::model::{Consumer, Model, recent_commands};
use crate::spans::Marking;

/// With more consumers, their configs are not compared.
const COMPARED_MAX: usize = 8;

pub fn state(model: &Model<'_>, consumer: &ConsumerSnapshot) -> State {
    if model.conceals(ItemId::consumer(&consumer.name)) { State::Running } else { status::look(&model.input, consumer) }
}

/// The line under a consumer's name. The first that applies wins, and one that simply keeps up has none.
pub fn line(
    model: &Model<'_>,
    own: &Consumer<'_>,
    consumer: &ConsumerSnapshot,
    takeover: Option<Status>,
) -> Option<Status> {
    if model.conceals(ItemId::consumer(&consumer.name)) {
        return Some(Status::new(tr!("Select to examine"), Tone::Dim).or(tr!("Examine")).or("?"));
    }
    if model.run.is_resting(consumer) {
        return None;
    }
    if !model.knows(Term::Consumer) {
        return consumer.is_paused.then(|| Status::new(tr!("Paused"), Tone::Warn));
    }
    let shared = shared_status(model, consumer);
    let has_failed = shared.as_ref().is_some_and(|status| status.tone == Tone::Bad);
    let on_path = if has_failed { None } else { status::on_path(model.input.subject, &consumer.name) };
    let notice = notice(model, consumer);
    on_path
        .or_else(|| notice.clone().filter(|notice| notice.tone != Tone::Ink))
        .or(shared)
        .or(notice)
        .or_else(|| latest_call(model, &consumer.name).map(|call| Status::new(call, Tone::Accent)))
        .or_else(|| hindrance(model, consumer))
        .or_else(|| elsewhere(model, consumer))
        .or(takeover)
        .or_else(|| harm(model, own))
        .or_else(|| progress(model, consumer))
}

fn elsewhere(model: &Model<'_>, consumer: &ConsumerSnapshot) -> Option<Status> {
    let topic = model.elsewhere(&Vec::from_iter(assigned(consumer).map(|(topic, ..)| topic)))?;
    Some(Status::new(tr!("Reads {topic}"), Tone::Dim).or(tr!("Other topic")))
}

/// Returns a label for the consumer's most recent API call, if it has just made one.
fn latest_call(model: &Model<'_>, name: &str) -> Option<String> {
    let mut calls = recent_commands(&model.input).filter_map(|command| {
        let (consumer, word) = match command {
            Command::CloseConsumer { consumer, .. } => (consumer, Some(msg!("Leaving"))),
            Command::CommitSync { consumer, .. } => (consumer, Some(msg!("Commit sent"))),
            Command::SeekToBeginning { consumer, .. } => (consumer, Some(msg!("Rewound"))),
            Command::SeekToEnd { consumer, .. } => (consumer, Some(msg!("At the end"))),
            Command::StopPoll { consumer }
            | Command::ResumePoll { consumer }
            | Command::SetProcessing { consumer, .. } => (consumer, None),
            Command::Consumer(spec) => (&spec.name, None),
            _ => return None,
        };
        (consumer == name).then_some(word)
    });
    let word = calls.next()??;
    Some(match calls.take_while(|other| *other == Some(word)).count() {
        0 => word.to_string(),
        more => format!("{}× {word}", more + 1),
    })
}

/// What keeps a consumer from reading as fast as usual.
fn hindrance(model: &Model<'_>, consumer: &ConsumerSnapshot) -> Option<Status> {
    let (usual, processing) = model.run.starts.processing(&consumer.name, model.run.snapshot.moment);
    let paused = backlog::paused(consumer).len();
    let hindered = |word: &str| match model.lag(consumer) {
        lag @ 1.. if model.knows(Term::Lag) => {
            Status::new(format!("{word} · {}", tr!("lag {lag}")), Tone::Warn).or(word)
        }
        _ => Status::new(word, Tone::Warn),
    };
    Some(if consumer.is_paused && processing > usual {
        hindered(tr!("Slow, paused")).or(tr!("Paused"))
    } else if consumer.is_paused {
        hindered(tr!("Not polling")).or(tr!("Paused"))
    } else if paused > 0 {
        // Translators: The value is the name of a partition, or a label such as "2 partitions".
        let status =
            Status::new(tr!("Paused {partitions}", partitions = backlog::paused_words(model, consumer)), Tone::Warn);
        // Translators: The number of paused partitions.
        status.or(trn!(count = paused, "{count} paused", "{count} paused")).or(tr!("Paused"))
    } else if processing > usual {
        hindered(tr!("Slow"))
    } else if consumer.positions.is_empty() && !is_share(consumer) {
        Status::new(tr!("No partitions"), Tone::Dim).or(tr!("Idle"))
    } else {
        return None;
    })
}

/// Counts the records that a consumer has skipped or repeated in the partitions that it owns.
fn harm(model: &Model<'_>, own: &Consumer<'_>) -> Option<Status> {
    let is_owner = |partition| {
        model.owner_of(partition, own.reader).is_some_and(|(place, _)| model.consumers[place].name == own.name)
    };
    let mut spans = model
        .spans
        .iter()
        .filter(|span| span.reader == Some(model.readers[own.reader].name) && is_owner(span.partition));
    let kind = spans.clone().next_back()?.kind;
    let count = spans.by_ref().filter(|span| span.kind == kind).map(|span| span.count()).sum();
    Some(Status { wordings: kind.wordings(count), tone: kind.tone(), icon: None })
}

/// Returns what every view says about a consumer that has stopped, or that has a part in the leading explanation.
fn shared_status(model: &Model<'_>, consumer: &ConsumerSnapshot) -> Option<Status> {
    let input = &model.input;
    let name = &*consumer.name;
    let trouble = match model.run.snapshot.consumer(name)?.state {
        // Other lines say more about these, such as the lag or the call that was just made.
        ConsumerState::NotPolling | ConsumerState::Leaving if model.run.audit.refusal_of(name).is_none() => None,
        _ => status::trouble(input, name),
    };
    let own = explain::RunEntity::Consumer(consumer.name.clone());
    let has_part =
        input.explanations().first().is_some_and(|it| it.color >= explain::Color::Amber && it.subjects.contains(&own));
    let part = if has_part { status::in_explanation(input, name) } else { None };
    match (trouble, part) {
        (Some(mut trouble), Some(part)) => {
            trouble.wordings.insert(0, format!("{} · {}", trouble.wordings[0], part.wordings[0]));
            Some(trouble)
        }
        (trouble, part) => trouble.or(part),
    }
}

/// Says how far a consumer is behind, and names a config that sets it apart.
fn progress(model: &Model<'_>, consumer: &ConsumerSnapshot) -> Option<Status> {
    let is_held_back = |at: &PositionSnapshot| {
        let log = model.run.snapshot.partition(&at.topic, at.partition);
        log.is_some_and(|log| (log.last_stable_offset..log.high_watermark).contains(&at.position))
    };
    if consumer.is_read_committed && consumer.positions.iter().any(is_held_back) {
        // A steady producer's transactions end too soon to have an explanation.
        let brief = Status::new(tr!("Waits for a transaction"), Tone::Dim).or(tr!("Awaits commit")).or(tr!("Waits"));
        return Some(status::awaiting_commit(&model.input, &consumer.name).unwrap_or(brief));
    }

    // A record that is about to be fetched is no lag, and a new owner reports position 0 at first.
    let is_settled = model.input.cue.is_none();
    let is_assigned = model.is_assigning() && consumer.positions.iter().any(|at| at.position == 0);
    let behind =
        if is_share(consumer) || is_assigned { 0 } else { model.lag(consumer) + backlog::unprocessed(model, consumer) };
    let lag = (behind > u64::from(!is_settled) && model.knows(Term::Lag)).then(|| backlog::words(model, behind));
    match (notable_config(model, consumer), lag) {
        (Some((config, value)), None) => Some(Status::new(format!("{config}={value}"), Tone::Dim).or(value)),
        (Some((_, value)), Some(lag)) => Some(Status::new(format!("{value} · {lag}"), Tone::Dim).or(lag)),
        (None, lag) => Some(Status::new(lag?, Tone::Dim).or(behind.to_string())),
    }
}

/// A consumer's value of a config in which some consumer departs from the usual.
fn notable_config(model: &Model<'_>, consumer: &ConsumerSnapshot) -> Option<(&'static str, String)> {
    let starts = &model.run.starts;
    let now = model.run.snapshot.moment;
    let value = |name: &str, key| {
        // The reset policy has not decided where an established consumer started.
        let is_beside_the_point = key == Key::Reset && starts.is_established(name, now);
        starts.consumer(name, now).filter(|_| !is_beside_the_point)?.effective(key)
    };
    if consumer.is_read_committed {
        return Some((Key::Isolation.name(), "read_committed".to_owned()));
    }
    let is_compared = model.layers.backlog && model.consumers.len() <= COMPARED_MAX;
    let unusual = [(Key::Reset, "latest"), (Key::Isolation, "read_committed")].into_iter().filter(|_| is_compared);
    let mut notable = unusual.filter(|(key, unusual)| {
        model.consumers.iter().any(|other| value(other.name, *key).as_deref() == Some(*unusual))
    });
    let (key, _) = notable.next()?;
    Some((key.name(), value(&consumer.name, key)?))
}

fn notice(model: &Model<'_>, consumer: &ConsumerSnapshot) -> Option<Status> {
    if let Some(refusal) = model.run.audit.refusal_of(&consumer.name) {
        return Some(Status::new(refusal.error_name(), Tone::Bad).or(tr!("Refused")));
    }
    let fatal = consumer.error.as_ref().map(|error| Status::new(error_name(error), Tone::Bad));
    let incident = model.incidents.get(&*consumer.name);
    let incident = incident.filter(|incident| incident.tone != Tone::Ink || model.layers.states);
    fatal.or(incident.map(|incident| incident.status()))
}
