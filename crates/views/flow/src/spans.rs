//! Words the stretches of a log that a group or consumer has skipped, or has processed twice.

use analysis::spans::{self, Kind, Span};
use audit::Harm;
use messages::{tr, trn};
use picture::Tone;
use viewkit::Run;
use viewkit::logs::{Log, Topic};

/// How the picture presents a kind of span.
pub trait Marking {
    fn tone(self) -> Tone;
    /// What to say of so many records, the longest wording first.
    fn wordings(self, records: u64) -> Vec<String>;
    /// Like the first of [`Marking::wordings`], with the consumer's name.
    fn wording_with(self, records: u64, consumer: &str) -> String;
}

impl Marking for Kind {
    fn tone(self) -> Tone {
        match self {
            Kind::BeforeStart | Kind::Harmed(Harm::Reprocessed) => Tone::Warn,
            Kind::Replayed => Tone::Dim,
            Kind::Harmed(_) => Tone::Bad,
        }
    }

    fn wordings(self, records: u64) -> Vec<String> {
        let long = match self {
            _ if self.is_unread() => return vec![trn!(count = records, "{records} skipped", "{records} skipped")],
            Kind::Replayed => trn!(count = records, "{records} read again", "{records} read again"),
            _ => trn!(count = records, "{records} processed twice", "{records} processed twice"),
        };
        // Translators: Stands below a bracket around records that were read or processed twice. There is little room.
        vec![long, tr!("twice" as "below records").to_owned()]
    }

    fn wording_with(self, records: u64, consumer: &str) -> String {
        match self {
            _ if self.is_unread() => {
                trn!(count = records, "{records} skipped by {consumer}", "{records} skipped by {consumer}")
            }
            Kind::Replayed => {
                trn!(count = records, "{records} read again by {consumer}", "{records} read again by {consumer}")
            }
            _ => trn!(
                count = records,
                "{records} processed twice by {consumer}",
                "{records} processed twice by {consumer}"
            ),
        }
    }
}

/// The spans of the topics in view, and apart from them those that have no records left to mark.
pub fn find<'a>(
    run: &Run<'a>,
    topics: &[Topic<'a>],
    is_drawn: &dyn Fn(&str) -> bool,
) -> (Vec<Span<'a>>, Vec<Span<'a>>) {
    let topics = Vec::from_iter(topics.iter().map(|topic| topic.name));
    let mut found = spans::find(run.present(), &topics);
    found.retain(|span| matches!(span.kind, Kind::Harmed(_)) || span.reader.is_some_and(is_drawn));
    found.into_iter().partition(|span| !is_emptied(run, span))
}

fn is_emptied(run: &Run<'_>, span: &Span<'_>) -> bool {
    let log = Topic::new(run, span.partition.0).log(span.partition.1);
    span.kind == Kind::BeforeStart
        && log.record_count <= log.records.len() as u64
        && log.records.iter().all(|entry| entry.offset >= span.offsets.end)
}

pub fn is_in(span: &Span<'_>, log: &Log<'_>) -> bool {
    span.partition == (log.topic, log.number)
}

/// What a screen reader says of a span.
pub fn label(span: &Span<'_>) -> String {
    let range = tr!("Offsets {first} to {last}", first = span.offsets.start, last = span.offsets.end - 1);
    tr!("{label}: {value}", label = range, value = span.kind.wordings(span.count())[0])
}
