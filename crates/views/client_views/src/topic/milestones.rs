//! Words the key moments of commands and errors for the time bar of the topic view and the overview.

use engine::{Command, Event, EventKind};
use messages::{tr, trn};
use picture::Tone;
use viewkit::terms::Term;
use viewkit::{Milestone, Trace};

use super::incidents;

/// The key moment of a command that starts, stops or disturbs a client.
pub fn of_command(command: &Command, trace: &Trace<'_>) -> Option<Milestone> {
    let label = |name| trace.subject.label(name);
    let count = 1_usize;
    Some(match command {
        Command::Producer(spec) => {
            let producer = label(&spec.name);
            let client = crate::library::client(spec).name;
            if earlier_library(&spec.name, command, trace) == Some(client) {
                return Some(Milestone::new(tr!("{client} restarted", client = producer), Tone::Accent));
            }
            Milestone::new(tr!("{producer} started with {client}"), Tone::Accent).short(client)
        }
        Command::BeginTransaction { producer } => {
            let sentence = tr!("{producer} began a transaction", producer = label(producer));
            Milestone::new(sentence, Tone::Dim).short(tr!("Begin" as "action"))
        }
        Command::Consumer(spec) if spec.assign.is_empty() => {
            let consumers = label(&spec.name);
            Milestone::new(trn!(count, "{consumers} joins", "{consumers} join"), Tone::Accent)
        }
        Command::StopPoll { consumer } if !Term::Consumer.is_known(trace.subject) => {
            Milestone::new(tr!("{consumer} is paused", consumer = label(consumer)), Tone::Warn)
        }
        Command::StopPoll { consumer } => {
            let consumers = label(consumer);
            Milestone::new(trn!(count, "{consumers} stops polling", "{consumers} stop polling"), Tone::Warn)
        }
        Command::ResumePoll { consumer } => {
            let consumers = label(consumer);
            Milestone::new(trn!(count, "{consumers} polls again", "{consumers} poll again"), Tone::Good)
        }
        Command::Crash { client } => Milestone::new(tr!("{producer} crashed", producer = label(client)), Tone::Bad),
        Command::Freeze { client } => Milestone::new(tr!("{producer} froze", producer = label(client)), Tone::Warn),
        Command::Thaw { client } => Milestone::new(tr!("{producer} woke up", producer = label(client)), Tone::Good),
        _ => return None,
    })
}

/// Returns the library that the producer with this name had before `start`, which is a command in the trace.
fn earlier_library(name: &str, start: &Command, trace: &Trace<'_>) -> Option<&'static str> {
    let commands = trace.events.iter().filter_map(|event| match &event.kind {
        EventKind::CommandApplied { command, .. } => Some(&**command),
        _ => None,
    });
    let started = commands.take_while(|command| !std::ptr::eq(*command, start)).filter_map(|command| match command {
        Command::Producer(spec) => Some(spec),
        _ => None,
    });
    let declared = trace.scenario.producers.iter().filter(|spec| trace.scenario.includes(&spec.only));
    let latest = declared.chain(started).filter(|spec| spec.name == name).last()?;
    Some(crate::library::client(latest).name)
}

/// The key moment of a broker's or a topic's change, or of a consumer's error.
pub fn of_event(event: &Event, trace: &Trace<'_>) -> Option<Milestone> {
    trace.key_moment(event).or_else(|| {
        let incident = incidents::of(event, trace.archive).filter(|incident| incident.tone == Tone::Bad)?;
        let consumer = trace.subject.label(incident.consumer);
        let [long, short] = incident.wordings();
        Some(Milestone::new(tr!("{label}: {value}", label = consumer, value = long), incident.tone).short(short))
    })
}

/// The key moment at which a consumer exceeds `max.poll.interval.ms`.
pub fn poll_timeout(consumer: &str) -> Milestone {
    let sentence = tr!("{label}: {value}", label = consumer, value = tr!("max.poll.interval.ms exceeded"));
    Milestone::new(sentence, Tone::Bad).short(tr!("{consumer} times out"))
}

/// The key moment at which a consumer seeks, or at which its reset policy replaces an invalid offset.
pub fn new_position(consumer: &str, offset: u64, is_reset: bool) -> Milestone {
    if is_reset {
        Milestone::new(tr!("{consumer} was reset to offset {offset}"), Tone::Warn).short(tr!("Offset was reset"))
    } else {
        Milestone::new(tr!("{consumer} moved to offset {offset}"), Tone::Accent).short("seek()")
    }
}
