//! The list of views, and which of them suits a scenario.

use std::sync::OnceLock;

use broker_views::{cluster, replication, sizing, storage};
use client_views::{buffer, keys, producer, topic};
use engine::{Command, Scenario};
use group_views::{consumer, group, timeline};
use messages::{Language, tr};
use picture::{Picture, Size, marks};
use transaction_views::{pipeline, sequence, transaction};
use viewkit::side_by_side::{self, Measure};
use viewkit::{Definition, Input, SIZE_MIN, Subject};

use crate::{cards, faults, no_coordinator};

/// The least height at which a view is tried, if its caller checks the result.
const LOW_HEIGHT_MIN: f32 = 180.0;
const COUNT: usize = View::Board as usize + 1;
static INSTALLED: [OnceLock<&Definition>; COUNT] = [const { OnceLock::new() }; COUNT];

/// A view, by the question that it answers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum View {
    /// Where does each key go, and which keys move?
    Keys,
    /// How does `send()` pick a partition?
    Producer,
    /// Who writes and who reads what?
    Topic,
    /// What is written where, and who sees it?
    Transaction,
    /// Who owns which partition?
    Group,
    /// What did that rebalance cost?
    Timeline,
    /// Which requests, in which order?
    Sequence,
    /// When is a record safe and visible?
    Replication,
    /// Where are the bytes?
    Storage,
    /// Why does `send()` block?
    Buffer,
    /// What is on every broker?
    #[default]
    Cluster,
    /// Is each input processed exactly once?
    Pipeline,
    /// How many partitions do I need?
    Sizing,
    /// What has this consumer fetched, processed and committed?
    Consumer,
    /// What is my whole system doing?
    Overview,
    /// How would you assign or place these? Only a goal can show it, so it is not in [`View::ALL`].
    Board,
}

impl View {
    /// In the order in which the API lists them. A new view goes last.
    pub const ALL: [View; 15] = [
        View::Keys,
        View::Producer,
        View::Topic,
        View::Transaction,
        View::Group,
        View::Timeline,
        View::Sequence,
        View::Replication,
        View::Storage,
        View::Buffer,
        View::Cluster,
        View::Pipeline,
        View::Sizing,
        View::Consumer,
        View::Overview,
    ];

    fn names(self) -> (&'static str, &'static str) {
        match self {
            View::Keys => ("keys", tr!("Keys" as "view")),
            View::Producer => ("producer", tr!("Producer" as "view")),
            View::Topic => ("topic", tr!("Topic" as "view")),
            View::Transaction => ("transaction", tr!("Transaction" as "view")),
            View::Group => ("group", tr!("Group" as "view")),
            View::Timeline => ("timeline", tr!("Timeline" as "view")),
            View::Sequence => ("sequence", "Sequence"),
            View::Replication => ("replication", tr!("Replication" as "view")),
            View::Storage => ("storage", "Storage"),
            View::Buffer => ("buffer", "Buffer"),
            View::Cluster => ("cluster", tr!("Cluster" as "view")),
            View::Pipeline => ("pipeline", "Pipeline"),
            View::Sizing => ("sizing", "Sizing"),
            View::Consumer => ("consumer", tr!("Consumer" as "view")),
            View::Overview => ("overview", tr!("Overview" as "view")),
            View::Board => ("board", "Board"),
        }
    }

    /// Its name in attributes, links, lessons and the API.
    pub fn id(self) -> &'static str {
        self.names().0
    }

    /// What a link records of it. A board comes with its step.
    pub fn id_in_link(self) -> Option<String> {
        (self != View::Board).then(|| self.id().to_owned())
    }

    /// Its name on a tab.
    pub fn title(self) -> &'static str {
        self.names().1
    }

    /// The view's code. Call it in a constant to refer to that of no other view.
    pub const fn code(self) -> &'static Definition {
        match self {
            View::Keys => &keys::DEFINITION,
            View::Producer => &producer::DEFINITION,
            View::Topic => &topic::DEFINITION,
            View::Transaction => &transaction::DEFINITION,
            View::Group => &group::DEFINITION,
            View::Timeline => &timeline::DEFINITION,
            View::Sequence => &sequence::DEFINITION,
            View::Replication => &replication::DEFINITION,
            View::Storage => &storage::DEFINITION,
            View::Buffer => &buffer::DEFINITION,
            View::Cluster => &cluster::DEFINITION,
            View::Pipeline => &pipeline::DEFINITION,
            View::Sizing => &sizing::DEFINITION,
            View::Consumer => &consumer::DEFINITION,
            View::Overview => &topic::OVERVIEW,
            View::Board => &board_views::DEFINITION,
        }
    }

    /// The names of the layers that its basic form leaves out.
    pub fn layers(self) -> &'static [&'static str] {
        match self {
            View::Keys => keys::LAYERS,
            View::Producer => producer::LAYERS,
            View::Topic => topic::LAYERS,
            View::Transaction => transaction::LAYERS,
            View::Group => group::LAYERS,
            View::Timeline => timeline::LAYERS,
            View::Sequence => sequence::LAYERS,
            View::Replication => replication::LAYERS,
            View::Storage => storage::LAYERS,
            View::Buffer => buffer::LAYERS,
            View::Cluster => cluster::LAYERS,
            View::Pipeline => pipeline::LAYERS,
            View::Sizing => sizing::LAYERS,
            View::Consumer => consumer::LAYERS,
            View::Overview => topic::OVERVIEW_LAYERS,
            View::Board => &[],
        }
    }

    /// Layers that are drawn only where a lesson names them. Neither "Details" nor `layers="all"` turns them on.
    pub fn lesson_layers(self) -> &'static [&'static str] {
        match self {
            View::Topic => topic::LESSON_LAYERS,
            View::Transaction => transaction::LESSON_LAYERS,
            View::Group => group::LESSON_LAYERS,
            View::Timeline => timeline::LESSON_LAYERS,
            View::Sequence => sequence::LESSON_LAYERS,
            View::Pipeline => pipeline::LESSON_LAYERS,
            View::Replication => replication::LESSON_LAYERS,
            View::Sizing => sizing::LESSON_LAYERS,
            _ => &[],
        }
    }

    /// Provides what [`View::code`] returned, once it has been loaded.
    pub fn install(self, code: &'static Definition) {
        INSTALLED[self as usize].get_or_init(|| code);
    }

    /// `None` with the feature `split` for a view that is not installed yet.
    pub fn definition(self) -> Option<&'static Definition> {
        if cfg!(feature = "split") { INSTALLED[self as usize].get().copied() } else { Some(self.code()) }
    }

    /// Its part of the table of values. Until the view is installed, that has only the values that every view has.
    pub fn section(self) -> &'static values::Section {
        self.definition().map_or(&values::Section::GENERAL, |definition| definition.section)
    }

    /// Whether it works from [`crate::Sample`]s instead of events. It is drawn at each of them.
    pub fn is_sampled(self) -> bool {
        self == View::Buffer
    }

    /// The view with this id.
    pub fn from_id(id: &str) -> Option<View> {
        View::ALL.into_iter().find(|view| view.id() == id)
    }

    /// Whether its text is marked for translation.
    pub fn is_translated(self) -> bool {
        !matches!(self, View::Sequence | View::Storage | View::Buffer | View::Pipeline | View::Sizing | View::Board)
    }

    /// Returns the language that it is drawn in. The views that are not translated are always in English.
    pub fn language(self, wanted: Language) -> Language {
        if self.is_translated() { wanted } else { Language::ENGLISH }
    }

    /// Draws it; `None` if it is not installed yet.
    pub fn draw(self, input: &Input<'_>) -> Option<Picture> {
        let code = self.definition()?;
        let marked = |input: &Input<'_>| faults::marked(input, &|input| self.draw_with(code, input));
        let _language = self.language(input.subject.language).enter();
        let mut picture = if self.shows_clients() { no_coordinator::explained(input, &marked) } else { marked(input) };
        input.subject.direction.apply(&mut picture);
        if let Some(path) = &input.subject.path {
            viewkit::path::highlight(&mut picture, path);
        }
        Some(picture)
    }

    /// The height that it needs at the input's width; `None` if it is not installed yet.
    pub fn measure(self, input: &Input<'_>) -> Option<f32> {
        let _language = self.language(input.subject.language).enter();
        let own = self.measure_with(self.definition()?.measure, input);
        Some(if self.shows_clients() { no_coordinator::measure(input, own) } else { own })
    }

    /// Whether it draws stored records with their keys, and so marks those that another run stores elsewhere.
    pub fn draws_keys(self) -> bool {
        matches!(self, View::Overview | View::Topic | View::Transaction | View::Producer)
    }

    fn shows_clients(self) -> bool {
        !matches!(self, View::Keys | View::Replication | View::Storage | View::Cluster | View::Sizing)
    }

    fn measure_with(self, measure: Measure, input: &Input<'_>) -> f32 {
        if self.is_drawn_per_run(input.subject) {
            side_by_side::measure(input, measure)
        } else {
            side_by_side::measure_one(input, input.size.width, measure)
        }
    }

    /// The height that compared runs need, if one picture needs `size`.
    pub fn height_for_runs(self, subject: &Subject, count: usize, size: Size) -> f32 {
        let is_one_picture = count == 1 || (self.compares(subject) && !matches!(self, View::Pipeline | View::Sizing));
        if is_one_picture { size.height } else { side_by_side::height_for(count, size) }
    }

    /// Whether each of the compared runs gets a picture and a headline of its own.
    pub fn is_drawn_per_run(self, subject: &Subject) -> bool {
        self == View::Cluster
            || ((!subject.options.hides_later_runs || !subject.titles.is_empty()) && !self.compares(subject))
    }

    /// Whether it lays out compared runs itself.
    fn compares(self, subject: &Subject) -> bool {
        match self {
            View::Group => group::compares(subject),
            _ => matches!(self, View::Keys | View::Timeline | View::Buffer | View::Pipeline | View::Sizing),
        }
    }

    fn draw_with(self, code: &Definition, input: &Input<'_>) -> Picture {
        let Definition { draw, measure, .. } = *code;
        if self == View::Board {
            // A summary in words could not be played, so a board shrinks as far as it can.
            return draw(input);
        }

        // The view is drawn if it has the minimum size, or less height that is still enough for its content.
        let Size { width, height } = input.size;
        let is_tried = input.subject.options.tries_low_height && height < side_by_side::height_for(1, SIZE_MIN);
        let least = if is_tried { LOW_HEIGHT_MIN } else { SIZE_MIN.height };
        if width >= SIZE_MIN.width && (height >= least || height + 0.5 >= self.measure_with(measure, input)) {
            let one = |input: &Input<'_>| cards::selectable(draw(input), input);
            let height_min = if self == View::Cluster { cluster::HEIGHT_MIN.min(least) } else { least };
            return if self.is_drawn_per_run(input.subject) {
                side_by_side::draw(input, &one, measure, height_min)
            } else {
                side_by_side::draw_one(input, &one, measure)
            };
        }

        // Otherwise show only the summary of a picture of the minimum size, and keep that picture's headline.
        let whole = draw(&Input { size: SIZE_MIN, ..*input });
        let notice = marks::notice(input.size, self.title(), &whole.summary, None);
        Picture { headline: whole.headline, ..notice }
    }

    /// The views that have something to show for a scenario and its commands, the most fitting one first.
    pub fn suiting<'a>(scenario: &'a Scenario, commands: impl IntoIterator<Item = &'a Command>) -> Vec<View> {
        // Collect all clients, including those that the script or the commands start later.
        let mut producers: Vec<_> = scenario.producers.iter().collect();
        let mut consumers: Vec<_> = scenario.consumers.iter().collect();
        let mut has_group = !scenario.share_consumers.is_empty();
        for command in scenario.script.iter().map(|scripted| &scripted.command).chain(commands) {
            match command {
                Command::Producer(spec) => producers.push(spec),
                Command::Consumer(spec) => consumers.push(spec),
                Command::ShareConsumer(_) => has_group = true,
                _ => {}
            }
        }

        // The clients' configs show which Kafka features the scenario uses.
        has_group |= consumers.iter().any(|spec| spec.configs.contains_key("group.id") && spec.assign.is_empty());
        let has_transactions = producers.iter().any(|spec| spec.configs.contains_key("transactional.id"))
            || consumers.iter().any(|spec| spec.application.is_transactional());
        let has_pipeline = consumers.iter().any(|spec| spec.copy_to.is_some() || spec.application.is_pipeline());

        // List the views in order of preference, each with the condition under which it has something to show.
        let views = [
            (View::Transaction, has_transactions),
            (View::Group, has_group),
            (View::Timeline, has_group),
            (View::Topic, true),
            // Never the first, which would change the view that existing links open in.
            (View::Pipeline, has_pipeline),
            (View::Keys, !producers.is_empty()),
            (View::Producer, !producers.is_empty()),
            (View::Sequence, true),
            (View::Replication, true),
            (View::Storage, true),
            (View::Buffer, !producers.is_empty()),
            (View::Cluster, true),
            (View::Sizing, true),
            (View::Consumer, consumers.iter().any(|spec| spec.configs.contains_key("group.id"))),
            (View::Overview, true),
        ];
        views.into_iter().filter(|(_, suits)| *suits).map(|(view, _)| view).collect()
    }
}
