//! Lays out the transaction view: the producers, the coordinator, the partition logs (lanes) and the consumers.
//!
//! The width determines which parts are side by side, and the height determines the [`Detail`]. Row heights are
//! interpolated between the highest level of detail that fits and the next level.

use picture::{Area, ItemId};
use viewkit::gap;
use viewkit::layout::{Extent, Priority, Row, Section, Stack, share};

use super::detail::Detail;
use super::lane_layout::{self, Lane};
use super::model::Model;
use super::partition::Partition;
use super::{consumers, coordinator, guides, producers, rates, sources, timeout};

/// The maximum content width. In a wider picture, the content is centered.
const WIDTH_MAX: f32 = 1400.0;
/// The minimum widths for two and for three columns.
const TWO_COLUMNS: f32 = 560.0;
const THREE_COLUMNS: f32 = 900.0;
/// The minimum width at which the coordinator fits beside two producer cards with buttons.
const PAIR_BESIDE: f32 = 700.0;
/// The padding above and below the rows.
const PADDING: f32 = 4.0;
/// The height of the row that summarizes the hidden partitions.
const OVERFLOW: f32 = 26.0;
/// The minimum picture height at which the timeout gauge is always shown.
const GAUGE_FROM: f32 = 300.0;

/// The position of the coordinator's box (card).
#[derive(Clone, Copy, PartialEq)]
pub enum Seat {
    BesideProducers,
    AboveLanes,
    /// Below the logs. Records arrive from above, and markers arrive from below.
    BelowLanes,
    /// In the left column, below the producers. The logs are to the right.
    LeftOfLanes,
}

/// The areas of all parts of the picture. Hidden parts have zero height.
pub struct Layout {
    pub gauge: Area,
    /// The area for the input logs of a consume-transform-produce application.
    pub sources: Area,
    pub producers: Area,
    pub coordinator: Area,
    pub seat: Seat,
    /// The strip between the coordinator and the lanes. Transaction markers move along this strip.
    pub bus: Area,
    /// The strip to the right of the logs. Transaction markers move from `bus` along this strip to their log.
    pub gutter: Area,
    /// The lanes, each with the index of its partition in the model.
    pub lanes: Vec<(usize, Lane)>,
    /// The row that summarizes the hidden partitions, if there are any.
    pub overflow: Option<Area>,
    pub marker_key: Area,
    /// The area of each consumer card.
    pub consumers: Vec<Area>,
}

/// The horizontal positions of the parts, which do not depend on the height.
pub struct Columns<'a> {
    model: &'a Model<'a>,
    seat: Seat,
    whole: Area,
    producers: Area,
    coordinator: Area,
    lanes: Area,
    /// The consumers' column, or `None` if they share a row at the bottom.
    consumers: Option<Area>,
}

impl<'a> Columns<'a> {
    pub fn new(model: &'a Model<'a>) -> Columns<'a> {
        let size = model.input.size;
        let area = size.area().inset((size.width * 0.019).clamp(8.0, 20.0), PADDING);
        let whole = Area::around(area.center(), area.width.min(WIDTH_MAX), area.height);
        let width = whole.width;

        // Choose the coordinator's position, which determines the other columns.
        let longest = model.partitions.iter().map(Partition::length).fold(0, u64::max);
        let has_several = model.foreground.len() > 1;
        let needs_whole_width = model.input.subject.options.shows_whole_logs && longest > 6;
        let is_stacked_pair = model.is_flow() && model.has_buttons && model.foreground.len() == 2;
        let seat = if model.is_flow() && width >= THREE_COLUMNS && !needs_whole_width {
            Seat::LeftOfLanes
        } else if model.has_wires() && (has_several || model.has_rejections()) {
            Seat::BelowLanes
        } else if (width >= TWO_COLUMNS && !has_several) || (width >= PAIR_BESIDE && is_stacked_pair) {
            Seat::BesideProducers
        } else {
            Seat::AboveLanes
        };

        // Divide the width among the producers, the coordinator and the logs.
        let gap = if seat == Seat::LeftOfLanes { (width * 0.1 - 72.0).clamp(28.0, 56.0) } else { gap::LARGE };
        let mut producers = whole;
        let mut coordinator = whole;
        let mut lanes = whole;
        match seat {
            Seat::LeftOfLanes => {
                (producers, lanes) = whole.split_left((width * 0.23).clamp(226.0, 256.0), gap);
                coordinator = producers;
            }
            Seat::BesideProducers if model.has_wires() => {
                let arrow = if width >= THREE_COLUMNS { 84.0 } else { 26.0 };
                (producers, coordinator) = whole.split_left((width * 0.35).clamp(254.0, 360.0), arrow);
            }
            Seat::BesideProducers => (coordinator, producers) = whole.split_right((width * 0.37).max(222.0), 20.0),
            _ => {}
        }

        // The consumers have a column to the right of the logs if the logs can spare the width.
        let is_short_pair = !model.is_flow() && model.partitions.len() > 1 && longest <= 4 && !model.has_rejections();
        let width_min = if is_short_pair { TWO_COLUMNS } else { THREE_COLUMNS };
        let has_column = width >= width_min;
        let consumers = (has_column && !needs_whole_width && !model.consumer_sets.is_empty()).then(|| {
            let column;
            (column, lanes) = lanes.split_right((width * 0.222).clamp(170.0, 300.0), gap);
            column
        });
        Columns { model, seat, whole, producers, coordinator, lanes, consumers }
    }

    /// Returns the height at which nothing is hidden.
    pub fn height(&self) -> f32 {
        self.rows(Detail::Full).iter().sum::<f32>() + 2.0 * PADDING
    }

    /// Returns the row heights from top to bottom, including gaps. See [`Columns::layout`] for what each row contains.
    fn rows(&self, detail: Detail) -> [f32; 8] {
        let model = self.model;
        let gauge = match (&model.timeout, &model.rates) {
            (Some(_), _) if detail > Detail::Least || self.whole.height >= GAUGE_FROM => timeout::HEIGHT,
            (None, Some(_)) => rates::height(detail),
            _ => 0.0,
        };

        // The coordinator's position determines which rows hold the producers, the coordinator and the logs.
        let producers = producers::height(model, self.producers.width, detail);
        let coordinator = coordinator::height(model, self.coordinator.width, detail);
        let bus = self.bus();
        let lanes = self.lanes_height(detail);
        let [top, above, middle, below] = match self.seat {
            Seat::BesideProducers => [producers.max(coordinator) + gap::SMALL, bus - gap::SMALL, lanes, 0.0],
            Seat::AboveLanes => [producers + gap::SMALL, coordinator + bus, lanes, 0.0],
            Seat::BelowLanes => [producers + gap::SMALL, 0.0, lanes, bus + coordinator],
            Seat::LeftOfLanes => [0.0, 0.0, lanes.max(producers + 82.0), 0.0],
        };

        // The consumers are stacked beside the logs, or share a row at the bottom.
        let count = model.consumer_sets.len();
        let card = |area: Area| consumers::height(model, area.width, detail) + gap::SMALL;
        let (middle, bottom) = match self.consumers {
            Some(column) => (middle.max(card(column) * count as f32), 0.0),
            None if count > 0 => (middle, card(self.whole.column(0, count, gap::MEDIUM))),
            None => (middle, 0.0),
        };

        // The input logs and the key to the markers appear only at higher levels of detail.
        let sources = if detail >= Detail::Plain { sources::height(model) } else { 0.0 };
        let key = if detail >= Detail::Full { guides::key_height(model) } else { 0.0 };
        [gauge, sources, top, above, middle, below, bottom, key]
    }

    fn bus(&self) -> f32 {
        if self.model.has_wires() { 12.0 } else { gap::SMALL }
    }

    /// Returns the maximum number of partitions to draw, which limits the rendering time.
    fn lanes_max(&self) -> usize {
        if self.model.input.subject.options.shows_everything { 24 } else { 8 }
    }

    fn lanes_height(&self, detail: Detail) -> f32 {
        let partitions = &self.model.partitions;
        let flat = match detail {
            Detail::Least => return partitions.len().min(2) as f32 * lane_layout::FLAT,
            Detail::Compact => partitions.iter().filter(|it| !it.is_idle()).count().clamp(2, self.lanes_max() / 2),
            _ => return self.stack(detail).extent().preferred,
        };
        flat.min(partitions.len()) as f32 * lane_layout::FLAT + if flat < partitions.len() { OVERFLOW } else { 0.0 }
    }

    /// Stacks the partition logs. If not all fit, prefers the focused log, then recently used logs, then non-empty
    /// logs.
    fn stack(&self, detail: Detail) -> Stack {
        let model = self.model;
        let is_focus = |one: &Partition<'_>| Some(&one.name) == model.input.subject.focus.as_ref();
        // Clicking the summary row shows the next page of partitions. While paging, include empty partitions too.
        let is_paging = model.partitions.first().is_some_and(is_focus);
        let row = |one: &Partition<'_>| {
            let is_own = |item: &ItemId| matches!(item, ItemId::Partition(name) if *name == one.name);
            let priority = match model.input.run().touched.iter().position(is_own) {
                _ if is_focus(one) => Priority::Touched { rank: 0 },
                Some(place) => Priority::Touched { rank: u8::try_from(place + 1).unwrap_or(u8::MAX) },
                None if is_paging || !one.is_idle() => Priority::Preferred { rank: 0 },
                None if one.final_offset > 0 => Priority::Normal,
                None => Priority::Idle,
            };
            Row { size: Extent::new(lane_layout::FLAT, lane_layout::height(model, one, detail)), priority }
        };
        let section = Section { rows: model.partitions.iter().map(row).collect(), ..Section::default() };
        Stack { sections: vec![section], gap: Extent::ZERO, note: OVERFLOW, rows_max: self.lanes_max() }
    }

    /// Returns the row heights for the available space.
    fn fit(&self) -> [f32; 8] {
        const MIDDLE: usize = 4;
        let room = self.whole.height;
        let steps = Detail::ALL.map(|detail| self.rows(detail));
        let step = steps.iter().rposition(|rows| rows.iter().sum::<f32>() <= room + 0.01).unwrap_or(0);
        let next = (step + 1).min(steps.len() - 1);
        let extent = |row: usize| Extent::new(steps[step][row], steps[next][row]).only_if(steps[step][row] > 0.0);
        let mut heights = share(std::array::from_fn(extent), room);
        // If even the lowest level of detail is too tall, hide more lanes.
        heights[MIDDLE] -= (heights.iter().sum::<f32>() - room).max(0.0);
        heights
    }

    pub fn layout(&self) -> Layout {
        let model = self.model;

        // Stack the rows from top to bottom.
        let mut y = self.whole.y;
        let [gauge, sources, top, above, middle, below, bottom, marker_key] = self.fit().map(|height| {
            y += height;
            Area { y: y - height, height, ..self.whole }
        });
        let cell = |column: Area, row: Area| Area { y: row.y, height: row.height, ..column };

        // Place the producers, the coordinator and the strip along which markers leave the coordinator.
        let mut producers = cell(self.producers, top.split_bottom(gap::SMALL, 0.0).1);
        let (bus, coordinator) = match self.seat {
            Seat::BesideProducers => (above, cell(self.coordinator, producers)),
            Seat::AboveLanes => above.split_bottom(self.bus(), 0.0),
            Seat::BelowLanes => below.split_top(self.bus(), 0.0),
            Seat::LeftOfLanes => {
                let column = cell(self.producers, middle).split_top(middle.height.min(480.0), 0.0).0;
                let is_roomy = model.foreground.len() == 1 && column.height >= 320.0;
                let card;
                (card, producers) =
                    if is_roomy { column.split_bottom(116.0, 30.0) } else { column.split_bottom(70.0, 12.0) };
                (above, card)
            }
        };

        // Place the consumers in their column or in the bottom row.
        let count = model.consumer_sets.len();
        let card = |place: usize| match self.consumers {
            Some(column) => cell(column, middle).row(place, count, gap::SMALL),
            None => bottom.split_top(gap::SMALL, 0.0).1.column(place, count, gap::MEDIUM),
        };
        let consumers = (0..count).map(card).collect();

        // Leave room beside the logs for the markers' arrows on the right and the records' arrows on the left.
        let is_straight = self.seat == Seat::BelowLanes && model.partitions.len() == 1;
        let wires = if model.has_wires() && !is_straight { (self.whole.width * 0.055).clamp(32.0, 64.0) } else { 0.0 };
        let (gutter, logs) = cell(self.lanes, middle).split_right(wires, 0.0);
        let has_inlets = model.input.subject.options.leaves_trails && self.seat == Seat::BesideProducers;
        let logs = logs.split_left(if has_inlets { guides::INLET } else { 0.0 }, 0.0).1;

        // Fit as many logs as possible. One row summarizes the others.
        let is_full = logs.height <= self.lanes_height(Detail::Full) + 1.0;
        let fitted = self.stack(if is_full { Detail::Full } else { Detail::Roomy }).fit(logs.height);
        let rows = fitted.sections.iter().flat_map(|section| &section.rows);
        let lanes = rows.map(|&(place, span)| (place, Lane::new(model, &model.partitions[place], span.row_of(logs))));
        let note = fitted.note.or_else(|| fitted.sections.first()?.note);
        let lanes = lanes.collect();
        let overflow = note.map(|span| span.row_of(logs).inset(0.0, 1.0));
        let seat = self.seat;
        Layout { gauge, sources, producers, coordinator, seat, bus, gutter, lanes, overflow, marker_key, consumers }
    }
}
