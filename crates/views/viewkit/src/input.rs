//! Everything that a view may look at.

use std::collections::BTreeMap;
use std::rc::Rc;

use analysis::Baseline;
use audit::Audit;
use engine::downtime::DowntimeTracker;
use engine::{Event, KafkaError, Scenario, Snapshot, Time, Timeline};
use explain::Story;
use messages::{Language, tr};
use moves::actions;
use moves::actions::Starts;
use picture::{ItemId, Size};
use run_stats::RunStats;

use crate::archive::Archive;
use crate::board::BoardState;
use crate::changes::{Changes, TARGET_SEPARATOR};
use crate::key_styles::KeyStyles;
use crate::leeway::Leeway;
use crate::options::{HEADLINE, Options};
use crate::path::Path;
use crate::sample::Sample;
use crate::split_keys::SplitKeys;

/// Returns a setting's name without its target.
pub fn plain_setting(setting: &str) -> &str {
    setting.split_once(TARGET_SEPARATOR).map_or(setting, |(plain, _)| plain)
}

/// The input of a view.
#[derive(Clone, Copy, Debug)]
pub struct Input<'a> {
    /// One to three runs on one clock. A view that does not compare draws the first.
    pub runs: &'a [Run<'a>],
    /// The simulated time of the picture.
    pub now: Time,
    /// The simulated time that the time bar spans. It holds `now` and stays the same during an act.
    pub window: (Time, Time),
    /// The beat being drawn. `None` at rest: everything in the past has finished.
    pub cue: Option<Cue>,
    /// What was on screen before the last change of a setting.
    pub baseline: Option<&'a Baseline>,
    /// The first of the compared runs, if `runs` holds only a later one. See [`Input::side`].
    pub first: Option<&'a Run<'a>>,
    /// At least [`crate::SIZE_MIN`].
    pub size: Size,
    /// What the view is about.
    pub subject: &'a Subject,
    /// False while a prediction is open: the look-ahead may then reserve room, but nothing may give it away.
    pub shows_future: bool,
    /// Where its headline comes from.
    pub story: &'static Story,
}

/// One run at the moment of the picture.
#[derive(Clone, Copy, Debug)]
pub struct Run<'a> {
    /// With its settings applied. See also [`Subject::declares_added`].
    pub scenario: &'a Scenario,
    /// The state now, with the newest records of each partition. Share consumers are also among its consumers.
    /// A sampled view gets no records.
    pub snapshot: &'a Snapshot,
    /// The logs and the history.
    pub archive: &'a Archive,
    /// The events that the view keeps, up to now, oldest first. The start of a long run is missing.
    pub past: &'a [Event],
    /// The same for the look-ahead, which includes what the next steps of a lesson will do.
    pub future: &'a [Event],
    /// The state at the end of the look-ahead: reserve room for it.
    pub last: &'a Snapshot,
    /// Ownership intervals up to the end of the look-ahead. Clip them to `now`.
    pub ownership: &'a DowntimeTracker,
    /// The color and sign of each key.
    pub keys: &'a KeyStyles,
    /// From the start of the run to the end of the look-ahead. Empty unless the view is sampled.
    pub samples: &'a [Sample],
    /// What has happened to the data up to now.
    pub audit: &'a Audit,
    /// How each client was started.
    pub starts: &'a Starts,
    /// What the user's actions up to now were about, latest first. A lesson's steps act for the user; a script does
    /// not.
    pub touched: &'a [ItemId],
}

/// What a view is about, and what it calls things.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Subject {
    /// The name of a topic, partition, group or producer. A view ignores a name that means nothing to it.
    pub focus: Option<String>,
    /// The id of the selected item.
    pub selection: Option<String>,
    /// The record whose card is open.
    pub path: Option<Path>,
    /// The item names that a step's text or a figure's notes mention. They are folded last.
    pub named: Vec<String>,
    /// For a view that follows the playhead: the sequence number of the queue entry that stays at the top, for as long
    /// as the playhead is in sight.
    pub top: Option<u64>,
    /// Display labels by the name of a client or broker, such as "Zombie" for `writer-1` or "Paris" for `broker-2`.
    pub labels: BTreeMap<String, String>,
    /// The names of the icons that take the place of some clients' letters, by client.
    pub icons: BTreeMap<String, String>,
    /// What the author calls the compared runs. With titles, every view draws all runs.
    pub titles: Vec<String>,
    /// The styles that keys had earlier in the lesson, which they keep.
    pub earlier_keys: KeyStyles,
    /// Settings that the view may offer controls for. `None` allows all.
    pub adjustable: Option<Vec<String>>,
    /// Whether [`Run::scenario`] also declares the topics and clients that the run has added so far, which settings
    /// then reach. Otherwise they stay as they are written.
    pub declares_added: bool,
    /// Whether the header has a Reset button.
    pub has_reset: bool,
    /// The layers that are drawn. `None` draws all of them, and an empty list the view's basic form.
    pub layers: Option<Vec<String>>,
    pub direction: picture::Direction,
    pub changes: Changes,
    pub leeway: Leeway,
    pub options: Options,
    /// Those of the finding that is being played, in time order.
    pub faults: Vec<Fault>,
    /// The board of the step's goal.
    pub board: Option<BoardState>,
    pub symptom: Option<Symptom>,
    /// The language of the views that are translated.
    pub language: Language,
}

/// Takes the place of the headline in an incident, where an explanation would name the cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Symptom {
    /// The headline until the run ends.
    pub title: String,
    pub end: Time,
    /// The headline from then on.
    pub result: String,
    pub is_cured: bool,
}

/// A fault that every view marks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    pub time: Time,
    /// When it heals.
    pub until: Time,
    pub sentence: String,
    /// Stands in for a sentence that does not fit.
    pub label: String,
    /// The names of the items that it hits, such as `broker:2`.
    pub victims: Vec<String>,
}

impl<'a> Input<'a> {
    /// The first run.
    pub fn run(&self) -> &'a Run<'a> {
        &self.runs[0]
    }
}

impl<'a> Run<'a> {
    /// The run at the moment of the picture, for reading logs and configs.
    pub fn timeline(&self) -> &'a Timeline<RunStats> {
        self.archive.timeline()
    }

    /// Kafka's error, for a while after it has refused the user's latest action.
    pub fn refusal(&self) -> Option<KafkaError> {
        self.present().refusal()
    }

    /// What the lists of [`actions`] depend on.
    pub fn state(&self) -> actions::State<'a> {
        actions::State { snapshot: self.snapshot, last: self.last, starts: self.starts }
    }

    /// The keys that are stored in more than one partition now.
    pub fn split_keys(&self) -> Rc<SplitKeys> {
        self.present().split_keys()
    }

    /// Whether the script has put a consumer at an offset, where it has yet to start reading. That is no fault.
    pub fn is_resting(&self, client: &engine::snapshot::ConsumerSnapshot) -> bool {
        let mut script = self.scenario.script.iter().map(|scripted| &scripted.command);
        client.is_paused
            && client.read_count == 0
            && script.any(|it| matches!(it, engine::Command::Seek { consumer, .. } if **consumer == *client.name))
    }

    /// The past and the look-ahead, oldest first.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = &'a Event> + Clone + use<'a> {
        self.past.iter().chain(self.future)
    }
}

impl Subject {
    /// What to call a client.
    pub fn label<'a>(&'a self, name: &'a str) -> &'a str {
        self.labels.get(name).map_or(name, String::as_str)
    }

    /// The faces of some clients, which differ from each other. A client with an icon shows that.
    pub fn faces(&self, names: &[&str]) -> Vec<parts::Face> {
        let mut faces = parts::Face::of_all(names.iter().map(|name| self.label(name)));
        for (face, name) in faces.iter_mut().zip(names) {
            face.icon = self.icons.get(*name).and_then(|icon| parts::icon(icon));
        }
        faces
    }

    /// The label that the author gave a broker.
    pub fn broker_label(&self, id: u32) -> Option<&str> {
        self.labels.get(&format!("broker-{id}")).map(String::as_str)
    }

    /// A broker's long and short title. The long one always has the id, by which sentences refer to the broker.
    pub fn broker_titles(&self, id: u32) -> [String; 2] {
        match self.broker_label(id) {
            Some(label) => [format!("{label} ({id})"), label.to_owned()],
            None => [tr!("Broker {broker}", broker = id), id.to_string()],
        }
    }

    /// The offset of the record whose card is open, if it is in this partition.
    pub fn followed_offset(&self, partition: &str) -> Option<u64> {
        let place = &self.path.as_ref()?.place;
        (place.partition == partition).then_some(place.offset)
    }

    /// Whether a layer is drawn.
    pub fn shows(&self, layer: &str) -> bool {
        self.options.shows_details || self.layers.is_none() || self.names_layer(layer)
    }

    /// Whether a layer is drawn that is off where no layers are listed.
    pub fn shows_extra(&self, layer: &str) -> bool {
        self.options.shows_details || self.names_layer(layer)
    }

    /// Whether the author asked for a layer by name.
    pub fn names_layer(&self, layer: &str) -> bool {
        self.layers.iter().flatten().any(|name| name == layer)
    }

    /// Whether the picture shows one run that no control can change.
    pub fn is_final(&self) -> bool {
        self.adjustable.as_ref().is_some_and(Vec::is_empty) && !self.options.has_switches && self.titles.is_empty()
    }

    /// Whether the view may offer a control for this setting. In the playground, no control may start another run.
    pub fn may_adjust(&self, setting: &str) -> bool {
        let plain = plain_setting(setting);
        let keeps_run = ["commands", "focus", HEADLINE].contains(&plain) || plain.starts_with("sizing.");
        let is_listed = self.adjustable.as_ref().is_none_or(|settings| settings.iter().any(|other| other == plain));
        is_listed && (keeps_run || self.changes.accepts(setting))
    }
}

/// Which beat a picture is drawn for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cue {
    /// The `index` of its event.
    pub event: u64,
    /// For an event that is shown in several stages, which of them.
    pub phase: u8,
}
