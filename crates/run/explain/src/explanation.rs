//! An explanation and its parts.

use std::rc::Rc;

use analysis::Scene;
use engine::event::{Name, TopicPartition};
use engine::snapshot::Timer;
use engine::{Event, Moment, Time};
use messages::tr;

use crate::aspects::Aspects;
use crate::kind::{CLIENT_DOWN, Kind, Source};

/// How good or bad a situation is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Color {
    /// A plain description.
    Neutral,
    /// The thing asked about is fine.
    Green,
    /// Something is waiting or at risk.
    Amber,
    Red,
}

impl Color {
    pub fn name(self) -> &'static str {
        ["neutral", "green", "amber", "red"][self as usize]
    }
}

/// Something that an explanation is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunEntity {
    Producer(Name),
    Consumer(Name),
    Group(Name),
    Topic(Name),
    Partition(TopicPartition),
    Key(Name),
    Broker(u32),
}

impl RunEntity {
    /// Its name in figure text, such as `orders-1` or `broker-2`.
    pub fn name(&self) -> String {
        match self {
            RunEntity::Partition(partition) => partition.to_string(),
            RunEntity::Broker(id) => format!("broker-{id}"),
            RunEntity::Producer(name)
            | RunEntity::Consumer(name)
            | RunEntity::Group(name)
            | RunEntity::Topic(name)
            | RunEntity::Key(name) => name.to_string(),
        }
    }

    pub(crate) fn producer(name: &str) -> RunEntity {
        RunEntity::Producer(name.into())
    }

    pub(crate) fn consumer(name: &str) -> RunEntity {
        RunEntity::Consumer(name.into())
    }

    pub(crate) fn group(name: &Name) -> RunEntity {
        RunEntity::Group(Rc::clone(name))
    }
}

/// One step in the chain that led to a situation.
#[derive(Clone, Debug, PartialEq)]
pub struct Cause {
    pub moment: Moment,
    /// What happened, without a final period.
    pub title: String,
    /// A sentence on why that matters. It may be empty.
    pub note: String,
    /// Amber or red for a fault.
    pub color: Color,
    /// The index of the event, which identifies the step in every chain that has it.
    pub event: Option<u64>,
    /// False for something that happens over and over, such as a retry. It does not make a situation recent.
    pub(crate) is_news: bool,
}

impl Cause {
    pub(crate) fn new(moment: Moment, title: impl Into<String>) -> Cause {
        Cause { moment, title: title.into(), note: String::new(), color: Color::Neutral, event: None, is_news: true }
    }

    /// A cause that points at an event, under a title of the caller's choice.
    pub(crate) fn of_event(event: &Event, title: impl Into<String>) -> Cause {
        Cause { event: Some(event.index), ..Cause::new(event.moment, title) }
    }

    /// The title as a sentence.
    pub fn sentence(&self) -> String {
        as_sentence(&self.title)
    }

    /// The title and the note.
    pub fn text(&self) -> String {
        joined(&self.sentence(), &self.note)
    }
}

/// What will happen unless something intervenes.
#[derive(Clone, Debug, PartialEq)]
pub struct Next {
    pub timer: Timer,
    /// What the timer ends with, such as "A times out". It becomes `event` in "{event} in {time}".
    pub event: String,
    /// A sentence on what follows from that.
    pub then: String,
}

/// A config that decides a situation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    pub name: &'static str,
    /// The client or topic that has it. `None` for a config of the brokers.
    pub owner: Option<RunEntity>,
}

/// A situation, with its causes, what happens next, and the configs that decide it.
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    pub kind: Kind,
    pub source: Source,
    pub color: Color,
    /// Wordings of the headline without a final period, longest first.
    pub headline: Vec<String>,
    /// Wordings of the line below it, longest first. There may be none.
    pub detail: Vec<String>,
    /// Wordings of the headline for a picture without that line. If there are none, `headline` serves there too.
    pub standalone: Vec<String>,
    /// Everything that it is about, blockers and waiters included.
    pub subjects: Vec<RunEntity>,
    /// Those that hold something up.
    pub blockers: Vec<RunEntity>,
    /// Those that are held up.
    pub waiters: Vec<RunEntity>,
    /// The first cause comes first.
    pub causes: Vec<Cause>,
    pub next: Option<Next>,
    /// The most important comes first.
    pub configs: Vec<Config>,
    /// The number of records, partitions or keys in the headline.
    pub count: u64,
    /// The other names and numbers in its sentences, which `outcome.FIELD` reads.
    pub fields: Vec<(&'static str, String)>,
    /// The error that a client has received.
    pub error: Option<String>,
    /// The slug of the lesson on the subject.
    pub lesson: Option<&'static str>,
    pub(crate) aspects: Aspects,
    /// It counts the records of a run in which some may still be waiting, so nothing beside it is green.
    pub(crate) is_provisional: bool,
}

/// Ends a headline with the current language's period.
pub fn as_sentence(headline: &str) -> String {
    tr!("{headline}.")
}

/// Joins two sentences, either of which may be empty.
pub(crate) fn joined(first: &str, second: &str) -> String {
    messages::sentences(&first, &second).trim().to_owned()
}

impl Explanation {
    pub fn new(kind: Kind, color: Color, headline: impl AsRef<str>) -> Explanation {
        Explanation::with_headline(kind, color, headline.as_ref())
    }

    // The generic methods only convert, so that each body is compiled once.
    fn with_headline(kind: Kind, color: Color, headline: &str) -> Explanation {
        Explanation {
            kind,
            source: kind.source(),
            color,
            headline: vec![headline.to_owned()],
            detail: Vec::new(),
            standalone: Vec::new(),
            fields: Vec::new(),
            subjects: Vec::new(),
            blockers: Vec::new(),
            waiters: Vec::new(),
            causes: Vec::new(),
            next: None,
            configs: Vec::new(),
            count: 0,
            error: None,
            lesson: kind.lesson(),
            aspects: kind.aspects(),
            is_provisional: false,
        }
    }

    /// Identifies it among the explanations of one moment, and for as long as it holds: its kind and its first subject.
    pub fn id(&self) -> String {
        format!("{}:{}", self.kind.id(), self.subjects.first().map(RunEntity::name).unwrap_or_default())
    }

    /// Whether the `lead` is its [`Explanation::id`], the id of its kind, or the claim that its kind makes.
    pub fn is_chosen(&self, scene: &Scene<'_>) -> bool {
        let Some(id) = scene.viewpoint.lead else { return false };
        id == self.kind.id() || id == self.id() || (id == CLIENT_DOWN && self.kind.is_about_stopped_client())
    }

    /// The names of its subjects, and of the topics of its partitions.
    pub fn subject_names(&self) -> Vec<String> {
        let topics = self.subjects.iter().filter_map(|subject| match subject {
            RunEntity::Partition(partition) => Some(partition.topic.to_string()),
            _ => None,
        });
        let mut names = Vec::new();
        for name in self.subjects.iter().map(RunEntity::name).chain(topics) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    /// When a running timer will end the situation.
    pub fn until(&self) -> Option<Time> {
        self.next.as_ref().map(|next| next.timer.until)
    }

    /// The longest wording of the line below the headline.
    pub fn full_detail(&self) -> &str {
        self.detail.first().map_or("", String::as_str)
    }

    /// Adds a shorter wording of the headline.
    pub fn or(&mut self, headline: &str) -> &mut Explanation {
        self.headline.push(headline.to_owned());
        self
    }

    /// Adds a wording of the line below the headline. Shorter ones come later.
    pub fn because(&mut self, detail: &str) -> &mut Explanation {
        if !detail.is_empty() {
            self.detail.push(detail.to_owned());
        }
        self
    }

    /// Adds both sentences as one wording, and then the first alone, which is the more important.
    pub(crate) fn because_both(&mut self, first: &str, second: &str) -> &mut Explanation {
        if first.is_empty() || second.is_empty() {
            return self.because(first).because(second);
        }
        self.because(&joined(first, second)).because(first)
    }

    /// Adds a cause to the chain, and explains the headline with it and with its consequence.
    pub(crate) fn because_of(&mut self, cause: Option<Cause>, consequence: &str) -> &mut Explanation {
        let sentence = cause.as_ref().map(Cause::sentence).unwrap_or_default();
        self.because_both(&sentence, consequence).caused_by(cause)
    }

    pub(crate) fn about(&mut self, subject: RunEntity) -> &mut Explanation {
        if !self.subjects.contains(&subject) {
            self.subjects.push(subject);
        }
        self
    }

    pub(crate) fn about_partitions(&mut self, partitions: &[TopicPartition]) -> &mut Explanation {
        self.subjects.extend(partitions.iter().cloned().map(RunEntity::Partition));
        self
    }

    pub(crate) fn blocked_by(&mut self, subject: RunEntity) -> &mut Explanation {
        if !self.blockers.contains(&subject) {
            self.blockers.push(subject.clone());
        }
        self.about(subject)
    }

    pub(crate) fn holding_up(&mut self, subject: RunEntity) -> &mut Explanation {
        if !self.waiters.contains(&subject) {
            self.waiters.push(subject.clone());
        }
        self.about(subject)
    }

    /// Adds a cause at its place in time, unless the chain has it.
    pub(crate) fn caused_by(&mut self, cause: Option<Cause>) -> &mut Explanation {
        let Some(cause) = cause else { return self };
        if cause.event.is_none() || self.causes.iter().all(|known| known.event != cause.event) {
            let place = self.causes.partition_point(|known| (known.moment, known.event) <= (cause.moment, cause.event));
            self.causes.insert(place, cause);
        }
        self
    }

    pub(crate) fn decided_by(&mut self, name: &'static str, owner: Option<RunEntity>) -> &mut Explanation {
        if self.configs.iter().all(|config| config.name != name) {
            self.configs.push(Config { name, owner });
        }
        self
    }

    pub(crate) fn counting(&mut self, count: u64) -> &mut Explanation {
        self.count = count;
        self
    }

    pub fn with_field(&mut self, name: &'static str, value: &dyn std::fmt::Display) -> &mut Explanation {
        self.fields.push((name, value.to_string()));
        self
    }

    /// Whether something is wrong or at risk.
    pub fn is_problem(&self) -> bool {
        self.color >= Color::Amber
    }

    /// Whether it is a wait other than those of an ordinary rebalance.
    pub fn is_stall(&self) -> bool {
        self.source == Source::Wait && !matches!(self.kind, Kind::Rebalancing | Kind::SlowCallback | Kind::NotRead)
    }

    /// Takes over the subjects, the causes and the configs of a situation that led to this one.
    pub(crate) fn following(&mut self, earlier: &Explanation) -> &mut Explanation {
        for subject in &earlier.subjects {
            self.about(subject.clone());
        }
        for cause in &earlier.causes {
            self.caused_by(Some(cause.clone()));
        }
        for config in &earlier.configs {
            self.decided_by(config.name, config.owner.clone());
        }
        self
    }
}
