//! The layout of a figure: rows from the top, each as high as its content needs during the whole run.
//!
//! A lone producer has its coordinator beside it. Otherwise the coordinator comes last, and has no wires.
//! A wide sheet with short logs has its consumers beside the lanes.

use picture::Area;
use viewkit::gap;

use super::call_list::LINE;
use super::layout::{Lane, Layout, NO_COORDINATOR};
use super::model::Model;
use super::partition::{Partition, marker_in};
use super::{calls, consumers, excerpt, guides, participants, producers, sources, spans, state_list, timeout};

const WIDTH_MAX: f32 = 880.0;
const LANE_HEADER: f32 = 24.0;
const CALLS_MAX: usize = 14;
/// What a card needs besides its lines.
const CARD_FRAME: f32 = 32.0;
/// The room beside the lanes for wires, and for a rejected write.
const GUTTER: f32 = 36.0;
const SIDE: f32 = 180.0;
/// The width of the consumers beside the lanes, and the longest log that leaves room for them.
const CONSUMERS: f32 = 360.0;
const SHORT_LOG: u64 = 4;
/// Spare height goes below the lanes first, where an author's note can use it.
const NOTE_ROOM: f32 = 34.0;

/// Hands out rows from the top.
struct Rows(Area);

impl Rows {
    fn take(&mut self, height: f32, gap: f32) -> Area {
        let row = Area { height, ..self.0 };
        self.0.y += height + gap;
        row
    }
}

/// `None` if the picture is too low for it, even without a pipeline's input.
pub fn arrange(model: &Model<'_>) -> Option<Layout> {
    [sources::partitions(model).len(), 0].into_iter().find_map(|inputs| {
        let spare = model.input.size.height - stack(model, inputs, 0.0).1;
        (spare >= 0.0).then(|| stack(model, inputs, spare / model.partitions.len().max(1) as f32).0)
    })
}

/// The layout and its height. Each lane may take `spare` more than it needs.
fn stack(model: &Model<'_>, inputs: usize, spare: f32) -> (Layout, f32) {
    let size = model.input.size;
    let width = (size.width - if size.is_narrow() { 16.0 } else { 24.0 }).min(WIDTH_MAX);
    let mut rows = Rows(Area::new((size.width - width) / 2.0, 5.0, width, 0.0));
    let count = model.participants.producers.len();
    let is_below = count > 1 || model.has_rejections();
    let has_wires =
        !is_below && !size.is_narrow() && model.layers.coordinator_log && !model.participants.ids.is_empty();
    let gauge = model.timeout.is_some().then(|| rows.take(30.0 + timeout::AXIS, 6.0));
    let mut layout = Layout { gauge, has_axis: true, is_coordinator_below: is_below, has_wires, ..Layout::default() };
    layout.sources = (inputs > 0).then(|| rows.take(inputs as f32 * sources::ROW, sources::ARROW));

    let is_beside = !is_below && !size.is_narrow();
    let coordinator = match model.participants.ids.len() {
        1.. if model.layers.coordinator_log => CARD_FRAME + state_list::height(model, is_below),
        0 | 1 => NO_COORDINATOR,
        // One state cannot stand for several ids.
        _ => 0.0,
    };
    let cards =
        count.div_ceil(producers::sheet_columns(count, width)) as f32 * (card_height(model) + gap::LARGE) - gap::LARGE;
    if is_beside {
        let top = rows.take(cards.max(coordinator), 0.0);
        (layout.producers, layout.coordinator) = top.split_left((width * 0.42).max(254.0), 26.0);
    } else {
        layout.producers = rows.take(cards, 0.0);
    }
    layout.bus = rows.take(if has_wires { 16.0 } else { gap::LARGE }, 0.0);
    let has_column = is_beside && width >= WIDTH_MAX && suits_column(model);
    let (column, logs) = if has_column { rows.0.split_right(CONSUMERS, gap::LARGE) } else { (rows.0, rows.0) };
    layout.gutter = logs.split_right(if has_wires { GUTTER } else { 0.0 }, 0.0).0;
    let mut lanes = Rows(logs.split_left(if has_wires { guides::INLET } else { 0.0 }, 0.0).1);
    for partition in &model.partitions {
        layout.lanes.push(lane(model, partition, &mut lanes, layout.gutter.width, spare));
    }
    rows.0 = if has_column { column } else { Area { y: lanes.0.y, ..column } };
    let key = |rows: &mut Rows| ends_with_markers(model).then(|| rows.take(guides::KEY_HEIGHT, 0.0));
    layout.marker_key = if has_column { None } else { key(&mut rows) };
    rows.take(if has_column { LANE_HEADER } else { gap::LARGE }, 0.0);
    for set in &model.consumer_sets {
        layout.consumers.push(rows.take(consumers::sheet_height(model, set, column.width), gap::LARGE));
    }
    if has_column {
        layout.marker_key = key(&mut rows);
    } else if !is_beside {
        layout.coordinator = rows.take(coordinator, gap::SMALL);
    }
    (layout, rows.0.y.max(lanes.0.y + gap::SMALL))
}

fn suits_column(model: &Model<'_>) -> bool {
    model.partitions.len() > 1
        && model.partitions.iter().all(|it| it.final_offset <= SHORT_LOG)
        && !model.consumer_sets.is_empty()
        && consumers::sheet_rows(model, CONSUMERS) <= 2.0
}

fn ends_with_markers(model: &Model<'_>) -> bool {
    let logs = model.partitions.iter().filter_map(|it| participants::find(model.input.run().last, &it.at));
    logs.flat_map(|log| log.records.iter()).any(|record| marker_in(record).is_some())
}

fn card_height(model: &Model<'_>) -> f32 {
    let future = excerpt::near(model.input.run()).future;
    let producers = model.participants.producers.iter().filter(|_| model.layers.calls);
    let lines = producers.map(|one| calls::listing(&one.name, model.past, future).len()).fold(1, usize::max);
    CARD_FRAME + LINE * lines.min(CALLS_MAX) as f32
}

fn lane(model: &Model<'_>, partition: &Partition<'_>, rows: &mut Rows, gutter: f32, spare: f32) -> Lane {
    let is_alone = model.partitions.len() == 1;
    let has_side = is_alone && partition.ever_rejects && rows.0.width >= 600.0;
    let last = participants::find(model.input.run().last, &partition.at);
    let stays_open = last.is_some_and(|last| last.last_stable_offset < last.high_watermark);
    let has_tags = !model.participants.ids.is_empty() && (model.partitions.len() <= 2 || stays_open);
    let growth = (spare - NOTE_ROOM).clamp(0.0, 48.0) / 2.0;
    rows.take(growth, 0.0);
    let heights = [
        if partition.ever_rejects && !has_side { 60.0 } else { LANE_HEADER },
        gap::MEDIUM + spans::height(model),
        growth + if has_side { 52.0 } else { 42.0 },
        20.0,
        if has_tags { 22.0 } else { gap::TIGHT },
    ];
    let width = rows.0.width - if has_side { SIDE } else { gutter };
    let [header, spans, cells, footer, margin] = heights.map(|height| Area { width, ..rows.take(height, 0.0) });
    rows.take(spare.min(NOTE_ROOM), 0.0);
    let side = has_side.then(|| Area::new(header.right(), header.y, SIDE, margin.bottom() + 7.0 - header.y));
    let (band, cells) = (spans.union(footer), cells.inset(gap::MEDIUM, 0.0));
    Lane { header, band, ruler: Area::default(), spans: Some(spans), cells, footer, margin, side }
}
