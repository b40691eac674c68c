//! Beats: the events that a view gives display time to. Everything between them is skipped.

use engine::{Event, EventKind, Scenario, Snapshot};
use messages::{tr, trn};
use picture::{ItemId, REST_MILLIS, TRAVEL_MILLIS, Tone};

use crate::archive::Archive;
use crate::input::{Cue, Subject};
use crate::milestone::Milestone;

/// One run as a whole, from which a view picks its beats.
#[derive(Clone, Copy, Debug)]
pub struct Trace<'a> {
    /// With its settings applied.
    pub scenario: &'a Scenario,
    /// The kept past and the look-ahead, oldest first.
    pub events: &'a [Event],
    /// Looks up what the events do not hold.
    pub archive: &'a Archive,
    /// The state at the end of the look-ahead.
    pub last: &'a Snapshot,
    /// What the view is about. Beats do not depend on the selection.
    pub subject: &'a Subject,
    /// [`crate::Run::touched`] at the end of the look-ahead.
    pub touched: &'a [ItemId],
}

impl Trace<'_> {
    /// The key moment of an event that every view words alike.
    pub fn key_moment(&self, event: &Event) -> Option<Milestone> {
        use EventKind as Kind;
        Some(match &event.kind {
            Kind::BrokerStarted { broker } => self.broker_started(*broker),
            Kind::BrokerStopped { broker, is_clean: true } => {
                Milestone::new(tr!("Broker {broker} shut down"), Tone::Warn)
            }
            Kind::BrokerStopped { broker, .. } => Milestone::new(tr!("Broker {broker} crashed"), Tone::Bad),
            Kind::PartitionsCreated { topic, after, .. } => {
                let sentence = trn!(
                    partitions = *after,
                    "{topic} grew to {partitions} partition",
                    "{topic} grew to {partitions} partitions"
                );
                Milestone::new(sentence, Tone::Accent).with_partition_count(*after)
            }
            Kind::TopicDeleted { topic } => Milestone::new(tr!("{topic} was deleted"), Tone::Bad),
            Kind::ConsumerFailed { consumer, .. } => {
                Milestone::new(tr!("{consumer} failed", consumer = self.subject.label(consumer)), Tone::Bad)
            }
            _ => return None,
        })
    }

    /// The key moment of a broker's start.
    pub fn broker_started(&self, broker: u32) -> Milestone {
        let started = tr!("Broker {broker} started");
        if self.scenario.cluster.is_ephemeral(broker) {
            return Milestone::new(tr!("Broker {broker} came back with an empty disk"), Tone::Warn).short(started);
        }
        Milestone::new(started, Tone::Good)
    }
}

/// A change worth seeing. Its picture shows the state after the queue entry that produced the event.
#[derive(Clone, Debug, PartialEq)]
pub struct Beat {
    /// Passed back to the view when it draws this beat.
    pub cue: Cue,
    /// How long the motion toward it takes at normal speed. The player shortens or drops beats where they are dense.
    pub millis: u32,
    /// It happens together with the beat before, as one motion.
    pub is_joined: bool,
    /// A key moment gets a labelled dot on the time bar and is announced to screen readers.
    pub key_moment: Option<Milestone>,
}

impl Beat {
    /// The time for a trip and the rest after it. The player never makes a beat that is this long any shorter.
    pub const TRIP: u32 = TRAVEL_MILLIS + REST_MILLIS + 30;
    /// The same with time for several things to leave one after the other.
    pub const TRIPS: u32 = 900;
    /// The time for a change in which nothing travels.
    pub const CHANGE: u32 = 400;

    /// A beat at an event.
    pub fn at(event: &Event, millis: u32) -> Beat {
        Beat { cue: Cue { event: event.index, phase: 0 }, millis, is_joined: false, key_moment: None }
    }

    /// As a later stage of its event.
    #[must_use]
    pub fn phase(self, phase: u8) -> Beat {
        Beat { cue: Cue { phase, ..self.cue }, ..self }
    }

    /// See [`Beat::is_joined`].
    #[must_use]
    pub fn joined(self, is_joined: bool) -> Beat {
        Beat { is_joined, ..self }
    }

    /// As a key moment, with a short sentence such as "Consumer B gave up P5".
    #[must_use]
    pub fn key_moment(self, sentence: impl Into<String>, tone: Tone) -> Beat {
        Beat { key_moment: Some(Milestone::new(sentence, tone)), ..self }
    }

    /// With a [short label](Milestone::short_label) for its key moment.
    #[must_use]
    pub fn short(self, label: impl Into<String>) -> Beat {
        Beat { key_moment: self.key_moment.map(|milestone| milestone.short(label)), ..self }
    }
}
