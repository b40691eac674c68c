//! Lays out the topic view. Producers, logs and consumers are side by side, or stacked if the picture is narrow.
//!
//! Each section is sized to its content, and hides items if the height is limited. A card is the box that represents a
//! client. A lane is one partition's row, and a track is a consumer's progress bar below a lane.

mod clients;
mod footer;
mod logs;

use clients::{Band, Flow};
pub use clients::{Cards, Folded, GroupBox};
use footer::Footer;
use logs::Logs;
pub use logs::TRACK_LABELLED;
use moves::actions::Verb;
use picture::{Area, Point, point};
use viewkit::buttons::is_listed;
use viewkit::gap;
use viewkit::layout::{Extent, share};
use viewkit::logs::{Lane, Overflow};

use super::attention::Attention;
use super::contents::Contents;
use super::layers::CardForm;
use super::model::{Model, WIDE_OVERVIEW};
use super::{card, hashing, rails};

/// The top and bottom margin.
const MARGIN: f32 = 4.0;
/// The height of the button that adds a consumer, including the gap above it.
const ADD_CONSUMER: f32 = 38.0;
/// Below this picture height, clients are placed beside the logs even if there is only one log.
///
/// If the picture is too narrow for that, the hash calculation is omitted.
const LOW: f32 = 336.0;
/// The maximum height that the view requests. If the content does not fit in this height, the view hides some items and
/// requests `USUAL_HEIGHT`. The overview then fits in 680 px, including its switches and time bar.
const HEIGHT_MAX: f32 = 1_800.0;
const USUAL_HEIGHT: f32 = 468.0;

/// The positions of everything in the picture.
#[derive(Default)]
pub struct Layout<'a> {
    pub is_beside: bool,
    /// Whether the compact layout is used. See [`Model::is_compact`].
    pub is_compact: bool,
    /// Whether the clients are listed above and below the logs, with arrows along the left and right edges.
    pub has_rails: bool,
    /// Whether there is only one log. It uses the full width and has no name label.
    pub is_single: bool,
    /// Whether lanes show full names such as `orders-0` instead of `P0`.
    pub has_full_names: bool,
    /// The bounding box of all partition rows (lanes).
    pub logs: Area,
    pub lanes: Vec<Lane<'a>>,
    pub topics: Vec<TopicBox>,
    /// The row that summarizes the hidden topics.
    pub more_topics: Option<Area>,
    /// The maximum number of consumer progress bars (tracks) under a log, and the height of one bar.
    pub tracks: (usize, f32),
    /// The area of the note that says that some progress bars are hidden.
    pub note: Option<Area>,
    /// The area of the legend for progress bars that have no labels.
    pub key: Option<Area>,
    /// The details that records show, if there is space for more than their keys.
    pub contents: Option<Contents>,
    pub producers_heading: Option<Area>,
    pub producers: Cards,
    /// The area between the producers and the logs. It shows the records in flight and how their keys are hashed.
    pub hashing: Option<Area>,
    pub consumers: Cards,
    /// The area of the button that adds a consumer.
    pub add_consumer: Option<Area>,
    pub brokers: Option<Area>,
    /// The area of the legend for the brokers' replicas.
    pub broker_key: Option<Area>,
    /// The area that lists the selected key's records in the order in which they were read.
    pub arrivals: Option<Area>,
    /// The bottom edge of the content.
    bottom: f32,
    /// The spare height that was used to lengthen the arrows.
    slack: f32,
}

/// The layout of a visible topic.
pub struct TopicBox {
    /// The topic's index in the model.
    pub place: usize,
    pub heading: Area,
    /// The area of the topic's partitions. If the topic is collapsed, this is the area of its heading.
    pub body: Area,
    pub overflow: Option<Overflow>,
    /// Whether all hidden partitions are permanently empty, so that they would be hidden at any size.
    pub hides_only_empty: bool,
    pub has_lanes: bool,
}

/// Returns the height of a heading, which is taller if it can contain controls.
fn heading_height(model: &Model<'_>) -> f32 {
    match model.layers.cards {
        CardForm::Brief | CardForm::WithMenu => 26.0,
        CardForm::Detailed if !model.has_other_topics() => 24.0,
        CardForm::Detailed | CardForm::WithButtons => 32.0,
    }
}

impl<'a> Layout<'a> {
    pub fn new(model: &Model<'a>) -> Layout<'a> {
        let size = model.input.size;
        let side = if model.layers.has_brief_cards() || model.is_compact() { 16.0 } else { 20.0 };
        let page = size.area().inset(if size.is_narrow() { 8.0 } else { side }, MARGIN);
        let attention = Attention::new(model);
        let logs = Logs::new(model, &attention);
        let arrange = |page: Area| {
            let mut layout = Layout { is_single: logs.is_single, is_compact: model.is_compact(), ..Layout::default() };
            layout.is_beside = is_side_by_side(model, &logs, page);
            if layout.is_beside {
                layout.beside(model, &attention, &logs, page);
            } else {
                layout.stacked(model, &attention, &logs, page);
            }
            layout
        };
        let layout = arrange(page);
        let spare = page.bottom() - layout.bottom;
        let is_centered = model.layers.cards == CardForm::Detailed && !model.has_other_topics() && spare > 1.0;
        if is_centered { arrange(Area { y: page.y + spare / 2.0, ..page }) } else { layout }
    }

    /// Returns the height to request. The layout must have been computed with unlimited height.
    pub fn needed_height(&self, model: &Model<'_>) -> f32 {
        let hides_lanes = self.topics.iter().any(|topic| topic.overflow.is_some() && !topic.hides_only_empty);
        let hides_cards = !self.producers.folded.is_empty() || !self.consumers.folded.is_empty();
        let height = self.bottom - self.slack + MARGIN + gap::LARGE;
        if hides_lanes || hides_cards || height > HEIGHT_MAX || model.is_condensed() {
            height.min(USUAL_HEIGHT)
        } else {
            height
        }
    }

    fn beside(&mut self, model: &Model<'a>, attention: &Attention<'_>, logs: &Logs<'a, '_>, page: Area) {
        let heading = heading_height(model);
        let footer = Footer::new(model, logs, page.height - heading);
        let [left, middle, right] = columns(model, logs, Area { height: page.height - footer.height(), ..page });
        let has_button = model.layers.cards == CardForm::WithButtons && right.width > 0.0;
        let (button, right) = right.split_bottom(if has_button { ADD_CONSUMER } else { 0.0 }, 0.0);
        self.add_consumer = has_button.then(|| button.split_top(gap::LARGE, 0.0).1);

        let plan = logs.plan(middle, heading);
        let logs_height = plan.extent().preferred.min(middle.height);
        let consumers = Band::of_consumers(model, attention, Flow::Column, right.width, Some(logs_height - heading));
        // If the consumer column is much taller than the logs, center the logs vertically beside it.
        let overhang = consumers.height().preferred.min(right.height) - logs_height;
        let drop = if overhang > 2.0 * card::BRIEF && !model.layers.has_controls() { overhang / 2.0 } else { 0.0 };
        let logs_end = logs.place(self, &plan, middle.split_top(drop, 0.0).1);
        self.consumers = consumers.place(self, right);

        let (title, cards) = left.split_top(heading, 0.0);
        self.producers = Band::of_producers(model, attention, Flow::Column, &self.consumers).place(self, cards);
        // The heading may be wider than small cards, because the space above the arrows is free.
        let width = if model.layers.has_brief_cards() { left.width.max(middle.x - left.x - 4.0) } else { left.width };
        let first = self.producers.shown.iter().map(|(_, card)| card.y - heading).reduce(f32::min);
        let first = first.filter(|_| !model.layers.has_controls()).unwrap_or(title.y);
        self.producers_heading = (left.width > 0.0).then_some(Area { y: first, width, ..title });
        self.producers.share_applications(model, &self.consumers);
        self.hashing = model.layers.hashing.then(|| Area { x: left.right(), width: middle.x - left.right(), ..left });

        let hash = if self.is_compact { hashing::FOOT } else { 0.0 };
        let cards_end = (self.producers.bottom + hash).max(self.consumers.bottom + button.height);
        footer.place(self, model, page, logs_end.max(cards_end));
    }

    fn stacked(&mut self, model: &Model<'a>, attention: &Attention<'_>, logs: &Logs<'a, '_>, page: Area) {
        let layers = model.layers;
        let heading = heading_height(model);
        let bands = |flow: Flow, width: f32| {
            let producers = Band::of_producers(model, attention, flow, &Cards::default());
            (producers, Band::of_consumers(model, attention, flow, width, None))
        };
        let mut column = page;
        let (mut producers, mut consumers) = bands(Flow::Row, page.width);
        if layers.has_brief_cards() && !(logs.is_single && clients::fit_in_rows(model, page.width)) {
            let between = page.split_left(rails::width(model.producers.len()), 0.0).1;
            let between = between.split_right(rails::width(model.consumers.len()), 0.0).1;
            let listed = bands(Flow::Column, between.width);
            let needed = (listed.0.height() + listed.1.height()).min + heading + logs.least_height() + 2.0 * gap::LARGE;
            if needed <= page.height {
                self.has_rails = true;
                column = between;
                (producers, consumers) = listed;
            }
        }
        let arrow = match layers.cards {
            _ if self.has_rails => gap::LARGE,
            CardForm::WithMenu => gap::SMALL,
            CardForm::Brief => 26.0,
            CardForm::Detailed | CardForm::WithButtons => 12.0,
        };
        let has_hash_row = layers.hashing && model.input.size.height >= LOW && !model.producers.is_empty();
        let above = Extent::fixed(if has_hash_row { hashing::ROW } else { arrow }).only_if(!model.producers.is_empty());
        let below = Extent::fixed(arrow).only_if(!model.consumers.is_empty());
        let room = page.height - heading - (producers.height() + above + below).min;
        if layers.has_menus() {
            let spare = room - footer::BROKERS - logs.least_height();
            if !consumers.fits_in_row(page.width) || consumers.height().min > spare {
                consumers = bands(Flow::Column, page.width).1.within(spare, room);
            }
        }
        let footer = Footer::new(model, logs, room - consumers.height().min);
        let room = room - consumers.height().min - footer.height();

        // Put the topic's heading above the producers if their vertical arrows would otherwise cross it.
        let on_top = if self.has_rails || layers.has_menus() { 0.0 } else { heading };
        let lanes = Area { height: room + heading - on_top, ..column };
        let lanes = lanes.split_left(if has_hash_row { gap::LARGE } else { 0.0 }, 0.0).1;
        let plan = logs.plan(lanes, heading - on_top);
        let (title, rest) = Area { height: page.height - footer.height(), ..column }.split_top(on_top, 0.0);
        let heights = share([producers.height(), above, plan.extent(), below, consumers.height()], rest.height);
        let [producers_height, above, logs_height, below, consumers_height] = heights;
        let may_stretch = !layers.has_brief_cards() && !layers.has_menus();
        let spare = if may_stretch { rest.height - heights.iter().sum::<f32>() } else { 0.0 };
        let stretched = |arrow: f32| if arrow > 0.0 { arrow + (spare / 2.0).clamp(0.0, 30.0) } else { 0.0 };

        self.slack = stretched(above) - above + stretched(below) - below;
        let (cards, rest) = rest.split_top(producers_height, stretched(above));
        self.hashing = has_hash_row.then(|| Area { y: cards.bottom(), height: above, ..lanes });
        let end = logs.place(self, &plan, Area { y: rest.y, height: logs_height.min(lanes.height), ..lanes });
        if let Some(first) = self.topics.first_mut().filter(|_| on_top > 0.0) {
            first.heading = title;
        }
        self.producers = producers.place(self, cards);
        self.consumers = consumers.place(self, Area { y: end + stretched(below), height: consumers_height, ..column });
        footer.place(self, model, page, end.max(self.consumers.bottom));
    }

    /// The heading of the first topic.
    pub fn heading(&self) -> Area {
        self.topics.first().map_or(self.logs, |topic| topic.heading)
    }

    /// Whether the client cards are arranged in columns, with a line from each card to each partition that its client
    /// uses.
    pub fn has_columns(&self) -> bool {
        self.is_beside || self.has_rails
    }

    /// Whether any producer shares a card with a consumer, because they form one application.
    pub fn has_applications(&self) -> bool {
        self.producers.shown.iter().any(|(_, card)| self.is_of_consumer(*card))
    }

    pub fn is_of_consumer(&self, card: Area) -> bool {
        self.consumers.shown.iter().any(|(_, other)| *other == card)
    }

    /// Returns the row (lane) that shows a partition, if the partition is visible.
    pub fn lane(&self, topic: &str, number: u32) -> Option<&Lane<'a>> {
        self.lanes.iter().find(|lane| lane.log.number == number && lane.log.topic == topic)
    }

    pub fn topic(&self, model: &Model<'_>, name: &str) -> Option<&TopicBox> {
        self.topics.iter().find(|topic| model.topics[topic.place].name == name)
    }

    /// Returns a client's first topic if all of the client's topics are hidden. The card then shows that topic's name.
    pub fn elsewhere<'t>(&self, model: &Model<'_>, used: &[&'t str]) -> Option<&'t str> {
        let has_wire = |name: &&str| self.topic(model, name).is_some_and(|topic| topic.has_lanes);
        let is_in_sight = model.layers.whole_system || used.iter().any(has_wire);
        used.iter().copied().find(|name| !is_in_sight && model.choices.contains(name))
    }

    /// Returns the row that summarizes a topic's hidden partitions.
    pub fn folded_row(&self, model: &Model<'_>, topic: &str) -> Option<Area> {
        self.topic(model, topic).map_or(self.more_topics, |topic| Some(topic.overflow.as_ref()?.area))
    }

    /// Returns the point at which the line from a producer's card reaches a row of the logs.
    pub fn inlet(&self, card: Area, row: Area) -> Point {
        point(if card.x > self.logs.x { self.logs.right() } else { self.logs.x }, row.center().y)
    }
}

/// Whether to place the clients beside the logs. A single log needs the full width, so its clients are stacked.
fn is_side_by_side(model: &Model<'_>, logs: &Logs<'_, '_>, page: Area) -> bool {
    let size = model.input.size;
    match model.layers.cards {
        CardForm::Brief => !(size.is_narrow() || logs.is_single && clients::fit_in_rows(model, page.width)),
        CardForm::Detailed | CardForm::WithButtons => size.width >= 820.0 && (!logs.is_single || size.height < LOW),
        CardForm::WithMenu => size.width >= WIDE_OVERVIEW || model.is_compact(),
    }
}

/// Returns the columns for the producers, logs and consumers. Cards and gaps shrink to give the logs enough width.
fn columns(model: &Model<'_>, logs: &Logs<'_, '_>, page: Area) -> [Area; 3] {
    let may_add = model.layers.cards == CardForm::WithButtons;
    let has_left = may_add || (0..model.producers.len()).any(|place| model.application(place).is_none());
    let has_right = !model.consumers.is_empty() || (may_add && is_listed(model.input.subject, Verb::AddConsumer));
    let has_crossings = model.readers.len() > 1 || model.topics.len() > 1;
    let [inward, outward] = match model.layers.cards {
        CardForm::Brief if !has_right => [Extent::new(46.0, 56.0), Extent::ZERO],
        CardForm::Brief => [Extent::new(26.0, 40.0), Extent::new(26.0, if has_crossings { 72.0 } else { 48.0 })],
        CardForm::Detailed | CardForm::WithButtons => [Extent::fixed(84.0), Extent::fixed(56.0)],
        CardForm::WithMenu if model.is_compact() => [Extent::fixed(28.0), Extent::fixed(22.0)],
        CardForm::WithMenu => [hashing::COLUMN, Extent::new(26.0, page.width * 0.035)],
    };
    let [producers, consumers] = clients::column_widths(model, page.width);
    let sides = [
        producers.only_if(has_left),
        inward.only_if(has_left),
        outward.only_if(has_right),
        consumers.only_if(has_right),
    ];
    let widest = page.width - sides.into_iter().sum::<Extent>().min;
    let [producers, inward, outward, consumers] = share(sides, page.width - logs.wanted_width(widest));
    // Without consumers, small producer cards go on the right, at the end of the logs.
    let (left, rest) = match model.layers.has_brief_cards() && !has_right {
        true => page.split_right(producers, inward),
        false => page.split_left(producers, inward),
    };
    let (right, middle) = rest.split_right(consumers, outward);
    [left, middle, right]
}
