//! Words the key moments of commands and errors for the time bar of the topic view and the overview.

use engine::{Command, Event, EventKind};
use messages::{tr, trn};
use picture::Tone;
use viewkit::terms::Term;
use viewkit::{Milestone, Trace, events};

use flow::incidents;

/// A key moment names this many consumers, and counts the others.
const NAMED_MAX: usize = 3;

/// The key moment of a command that starts, stops or disturbs a client, and is given at `time`.
pub fn of_command(command: &Command, time: u64, trace: &Trace<'_>) -> Option<Milestone> {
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
        Command::StopPoll { .. } | Command::ResumePoll { .. } => of_polling(command, time, trace),
        Command::Crash { client } => Milestone::new(tr!("{producer} crashed", producer = label(client)), Tone::Bad),
        Command::Freeze { client } => Milestone::new(tr!("{producer} froze", producer = label(client)), Tone::Warn),
        Command::Thaw { client } => Milestone::new(tr!("{producer} woke up", producer = label(client)), Tone::Good),
        _ => return None,
    })
}

/// Names all consumers that stop polling at `time`, or all that resume, because they share one dot on the time bar.
fn of_polling(command: &Command, time: u64, trace: &Trace<'_>) -> Milestone {
    let resumes = matches!(command, Command::ResumePoll { .. });
    let first = trace.events.partition_point(|event| event.moment.time.0 < time);
    let simultaneous = trace.events[first..].iter().take_while(|event| event.moment.time.0 == time);
    let mut names = Vec::from_iter(simultaneous.filter_map(|event| match events::command(event)? {
        Command::StopPoll { consumer } if !resumes => Some(trace.subject.label(consumer)),
        Command::ResumePoll { consumer } if resumes => Some(trace.subject.label(consumer)),
        _ => None,
    }));
    names.dedup();
    let count = names.len();
    let consumers = messages::list_at_most(names, NAMED_MAX);
    let (sentence, state) = if resumes {
        (trn!(count, "{consumers} polls again", "{consumers} poll again"), tr!("Reading"))
    } else if Term::Consumer.is_known(&trace.subject.viewpoint()) {
        (trn!(count, "{consumers} stops polling", "{consumers} stop polling"), tr!("Not polling"))
    } else {
        (trn!(count, "{consumers} is paused", "{consumers} are paused"), tr!("Paused"))
    };

    // Several names are too long for the label above the dot.
    let milestone = Milestone::new(sentence, if resumes { Tone::Good } else { Tone::Warn });
    if count > 1 { milestone.short(state) } else { milestone }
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
        let incident = incidents::of(event).filter(|incident| incident.tone == Tone::Bad)?;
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
