//! Where the producers, the coordinator, the lanes and the consumers go.
//!
//! One producer sits beside its coordinator, above the lanes. Several producers fill the top row, and the coordinator
//! moves below the lanes, so that writes come from above and markers from below. The basic form is arranged by
//! [`flow`].

use picture::{Area, Size, point};
use viewkit::gap;

use super::flow;
use super::model::Model;
use super::rates::STRIP_HEIGHT;
use super::timeout::{AXIS, Timeout};

/// Wider pictures are centered.
const WIDTH_MAX: f32 = 1400.0;
/// The height of a lane with its title: the least, and the most.
const PITCH: (f32, f32) = (41.0, 140.0);
/// The most in the basic form.
const FLOW_PITCH_MAX: f32 = 190.0;
/// Lanes that are drawn in full, at most.
const LANES_MAX: usize = 8;
const FIGURE_LANES_MAX: usize = 24;
/// The height of the row that stands for the other partitions.
const OVERFLOW: f32 = 26.0;
/// The height of the row that says that there are no transactions.
pub const NO_COORDINATOR: f32 = 32.0;

/// The places of everything in the picture.
#[derive(Default)]
pub struct Layout {
    /// For the gauge, if the model has one and the picture has room for it.
    pub gauge: Option<Area>,
    /// Whether that includes a line below the gauge of a timeout.
    pub has_axis: bool,
    /// For the input of a pipeline, in a sheet.
    pub sources: Option<Area>,
    pub producers: Area,
    pub coordinator: Area,
    /// The strip between the coordinator and the lanes along which markers travel.
    pub bus: Area,
    /// The strip to the right of the lanes along which they travel on.
    pub gutter: Area,
    /// For the first partitions of the model.
    pub lanes: Vec<Lane>,
    /// For the other partitions, if there are any.
    pub overflow: Option<Area>,
    /// For the names of the markers, in a sheet.
    pub marker_key: Option<Area>,
    /// For each consumer set; empty where a rejected write needs their room.
    pub consumers: Vec<Area>,
    pub is_coordinator_below: bool,
    /// Whether wires lead from the coordinator to its markers.
    pub has_wires: bool,
}

/// The places within one lane.
#[derive(Clone, Copy)]
pub struct Lane {
    /// The title on the left, and whatever is arriving on the right.
    pub header: Area,
    /// The background of the log.
    pub band: Area,
    /// The offsets above the records, where the footer has words; usually without height.
    pub ruler: Area,
    /// The brackets over transactions. Only a sheet has them.
    pub spans: Option<Area>,
    /// The row of records.
    pub cells: Area,
    /// The row of offsets; without height in a flat lane.
    pub footer: Area,
    /// Room below the band for the label of the last stable offset.
    pub margin: Area,
    /// Room beside the band for a rejected write. Without it, the write bounces off the top.
    pub side: Option<Area>,
}

impl Layout {
    /// Depends only on what stays the same during a run.
    pub fn new(model: &Model<'_>, size: Size) -> Layout {
        let is_coordinator_below =
            !model.is_flow() && (model.participants.producers.len() > 1 || model.has_rejections());
        let padding = if size.is_narrow() {
            point(8.0, 4.0)
        } else if size.width < 860.0 {
            point(12.0, 5.0)
        } else {
            point(20.0, if model.is_flow() { 14.0 } else { 8.0 })
        };
        let height_max = 480.0 + PITCH.1 * model.partitions.len().saturating_sub(1) as f32;
        let area = size.area().inset(padding.x, padding.y);
        let area = Area::around(area.center(), area.width.min(WIDTH_MAX), area.height.min(height_max));
        let has_axis = model.timeout.as_ref().is_some_and(Timeout::needs_axis) && area.height >= 300.0 + AXIS;
        let height = if area.height >= 420.0 { 42.0 } else { 30.0 };
        let gauge = area.split_top(if has_axis { height + AXIS } else { height }, area.height * 0.025);
        let (gauge, area) = match model.timeout.is_some() || model.rates.is_some() {
            true if model.timeout.is_none() && area.height >= 300.0 + STRIP_HEIGHT => {
                let (_, rest) = gauge.1.split_top(STRIP_HEIGHT, 0.0);
                (Some(Area { height: gauge.0.height + STRIP_HEIGHT, ..gauge.0 }), rest)
            }
            true if area.height >= 300.0 => (Some(gauge.0), gauge.1),
            // The rates are what such a picture is about.
            true if model.timeout.is_none() && area.height >= 240.0 => (Some(gauge.0), gauge.1),
            _ => (None, area),
        };
        let mut layout =
            Layout { gauge, has_axis, is_coordinator_below, has_wires: !model.is_flow(), ..Layout::default() };
        let rest = match () {
            () if model.is_flow() => flow::arrange(&mut layout, model, area),
            () if size.is_narrow() => layout.stack(model, area),
            () => layout.spread(model, area),
        };
        layout.place_lanes(model, rest, size.is_narrow());
        layout
    }

    /// Whether the producers are to the left of the lanes.
    pub fn has_columns(&self) -> bool {
        self.lanes.first().is_some_and(|lane| lane.band.x > self.producers.right())
    }

    /// The wide layout. Returns the room for the lanes and the gutter.
    fn spread(&mut self, model: &Model<'_>, area: Area) -> Area {
        let is_crowded =
            model.is_fleet() || model.partitions.len() > 2 || (self.is_coordinator_below && model.partitions.len() > 1);
        let top_height = match model.is_fleet() {
            true => (area.height - 226.0).clamp(area.height * 0.34, area.height * 0.42).min(260.0),
            false => (area.height * if is_crowded { 0.26 } else { 0.33 }).clamp(50.0, 150.0),
        };
        let (top, rest) = area.split_top(top_height, 0.0);
        let bus_height = if area.height < 330.0 || is_crowded { 16.0 } else { (area.height * 0.075).min(38.0) };
        let middle;
        if self.is_coordinator_below {
            self.producers = top;
            let height = (area.height * if is_crowded { 0.19 } else { 0.22 }).clamp(54.0, 130.0);
            let (coordinator, rest) =
                rest.split_bottom(if model.participants.ids.is_empty() { NO_COORDINATOR } else { height }, 0.0);
            let (bus, rest) = rest.split_bottom(
                if model.partitions.len() == 1 { (area.height * 0.09).clamp(28.0, 44.0) } else { 16.0 },
                0.0,
            );
            (self.coordinator, self.bus, middle) = (coordinator, bus, rest.split_top(8.0, 0.0).1);
        } else {
            let gap = if area.width >= 860.0 { 84.0 } else { 28.0 };
            let width = match model.participants.ids.is_empty() {
                true => area.width - gap - 240.0,
                false => (area.width * 0.35).clamp(232.0, 360.0),
            };
            (self.producers, self.coordinator) = top.split_left(width, gap);
            (self.bus, middle) = rest.split_top(bus_height, 0.0);
        }
        let count = model.consumer_sets.len();
        if count == 0 || (model.has_rejections() && area.width < 900.0) {
            return middle;
        }
        let width = if area.width >= 900.0 && !model.has_rejections() { (area.width * 0.29).min(340.0) } else { 164.0 };
        let (column, lanes) = middle.split_right(width, if model.has_rejections() { gap::LARGE } else { 0.0 });
        self.consumers = (0..count).map(|place| column.row(place, count, gap::MEDIUM)).collect();
        lanes
    }

    /// The phone layout. Returns the room for the lanes and the gutter.
    fn stack(&mut self, model: &Model<'_>, mut area: Area) -> Area {
        let count = if model.has_rejections() { 0 } else { model.consumer_sets.len() };
        let is_one_lane = model.partitions.len() <= 1;
        let spare = (area.height - 384.0).max(0.0);
        if count > 0 {
            let height = match area.height {
                330.0.. => 66.0 + spare * 0.15,
                280.0.. => 46.0,
                _ => 26.0,
            };
            let (row, rest) = area.split_bottom(height, gap::SMALL);
            self.consumers = (0..count).map(|place| row.column(place, count, gap::MEDIUM)).collect();
            area = rest;
        }
        let is_roomy = is_one_lane && area.height >= 290.0;
        let top_height = match model.participants.producers.len() {
            // Four rows of tiles.
            13.. if model.is_fleet() && area.height >= 330.0 => (area.height * 0.41).max(148.0),
            _ if model.is_fleet() => area.height * 0.41,
            1 if is_roomy => 84.0,
            2.. if is_roomy || area.height >= 360.0 => 102.0,
            3.. if area.height >= if is_one_lane { 230.0 } else { 290.0 } => 96.0,
            1 if area.height >= 265.0 => 76.0,
            _ => 48.0,
        };
        let coordinator_height = if model.participants.ids.is_empty() {
            NO_COORDINATOR
        } else if model.is_fleet() {
            52.0
        } else if area.height >= 360.0 {
            76.0
        } else if area.height >= 290.0 {
            66.0
        } else {
            52.0
        };
        let (producers, rest) = area.split_top(top_height + spare * 0.25, gap::MEDIUM);
        self.producers = producers;
        let lanes;
        if self.is_coordinator_below {
            let (coordinator, rest) = rest.split_bottom(coordinator_height, 0.0);
            (self.bus, lanes) = rest.split_bottom(if is_one_lane { 28.0 } else { 10.0 }, 0.0);
            self.coordinator = coordinator;
        } else {
            let (coordinator, rest) = rest.split_top(coordinator_height, 0.0);
            (self.bus, lanes) = rest.split_top(10.0, 0.0);
            self.coordinator = coordinator;
        }
        lanes
    }

    fn place_lanes(&mut self, model: &Model<'_>, area: Area, is_narrow: bool) {
        let total = model.partitions.len();
        let has_own_route = self.is_coordinator_below && total == 1;
        let has_side = has_own_route && model.has_rejections() && area.width >= 600.0;
        let gutter_width = match () {
            () if model.is_flow() => 0.0,
            () if has_side => (area.width * 0.3).clamp(190.0, 300.0),
            () if has_own_route => {
                if self.consumers.is_empty() || is_narrow {
                    0.0
                } else {
                    16.0
                }
            }
            () if is_narrow => 40.0,
            () => (area.width * 0.13).clamp(48.0, 88.0),
        };
        let (gutter, mut rest) = area.split_right(gutter_width, 0.0);
        self.gutter = gutter;
        let mut count = total;
        let most = if model.input.subject.is_figure() { FIGURE_LANES_MAX } else { LANES_MAX };
        if total > most || (total > 1 && total as f32 * PITCH.0 > rest.height) {
            let (overflow, above) = rest.split_bottom(OVERFLOW, gap::TIGHT);
            (self.overflow, rest) = (Some(overflow), above);
            count = ((rest.height / PITCH.0) as usize).clamp(1, most.min(total - 1));
        }
        let pitch = (rest.height / count.max(1) as f32).min(if model.is_flow() { FLOW_PITCH_MAX } else { PITCH.1 });
        let rows = Area::around(rest.center(), rest.width, pitch * count as f32);
        let lane = |place: usize| {
            let bounces_off_top = model.partitions[place].ever_rejects && !has_side && !model.is_flow();
            let lane = Lane::new(
                model,
                rows.row(place, count, 0.0),
                bounces_off_top,
                !self.is_coordinator_below && !is_narrow,
            );
            Lane {
                side: has_side
                    .then(|| Area::new(gutter.x, lane.header.y, gutter.width, self.bus.bottom() - lane.header.y)),
                ..lane
            }
        };
        self.lanes = (0..count).map(lane).collect();
    }
}

impl Lane {
    fn new(model: &Model<'_>, area: Area, bounces_off_top: bool, may_have_margin: bool) -> Lane {
        let header_height = if bounces_off_top {
            (area.height * 0.44).clamp(20.0, 66.0)
        } else {
            (area.height * 0.24).clamp(18.0, 32.0)
        };
        let (header, rest) = area.split_top(header_height, 0.0);
        let margin_height = match area.height {
            160.0.. if may_have_margin => 34.0,
            116.0.. if may_have_margin => 20.0,
            _ => 2.0,
        };
        let (margin, band) = rest.split_bottom(margin_height, 0.0);
        let (footer, cells) = band.split_bottom(
            match band.height {
                76.0.. => 22.0,
                46.0.. => 18.0,
                _ => 0.0,
            },
            0.0,
        );
        let padding = (band.height * 0.14 - 4.0).clamp(2.0, 10.0);
        let has_ruler = model.labels_fates() && band.height >= 94.0;
        let (ruler, cells) = cells.split_top(if has_ruler { 16.0 } else { 0.0 }, 0.0);
        let ruler = Area { y: ruler.y + padding / 2.0, ..ruler };
        let below = if footer.height > 0.0 { 0.0 } else { padding };
        let cells = Area::new(
            cells.x + padding.max(4.0),
            cells.y + padding,
            cells.width - 2.0 * padding.max(4.0),
            cells.height - padding - below,
        );
        Lane { header, band, ruler, cells, footer, margin, spans: None, side: None }
    }
}
