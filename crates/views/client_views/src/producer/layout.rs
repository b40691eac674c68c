//! Where the producer view puts things: stations side by side, or one below the other on a phone, above the topic.

use messages::tr;
use parts::record::VALUE_FROM;
use picture::{Area, Point, Size, point};
use viewkit::{Font, gap};
use world::{Offsets, Plan, World};

use super::model::{Model, SendPhase, SendState};

/// The room for the title of a station that is drawn as a row.
pub const ROW_TITLE_MAX: f32 = 66.0;
const WIDTH_MAX: f32 = 1_360.0;
/// The height of a wide card that has no room for frames.
const UNFRAMED: f32 = 178.0;
/// The height of a wide card that has given up its padding, so that more lanes fit.
const LOW: f32 = 150.0;
/// The cards from the largest on: each form with its height, and the least width that it needs.
const CARDS: [(Form, f32, f32); 4] = [
    (Form::Roomy, 222.0, 860.0),
    (Form::Compact, 218.0, 600.0),
    (Form::Compact, UNFRAMED, 600.0),
    (Form::Compact, LOW, 600.0),
];
/// The heights of a card with rows.
const ROWS_HEIGHTS: [f32; 2] = [170.0, 150.0];
/// A card keeps its size as long as the records below it are this high.
const TILE_MIN: f32 = 26.0;
/// The height that a picture asks for: for the topic's frame, and at most for each lane.
const FRAME_HEIGHT: f32 = 50.0;
const LANE_MAX: f32 = 52.0;
/// A lane takes this much more if its records have a second line, or if it is one of a few that have offsets.
const SECOND_LINE: f32 = 14.0;
const HIGH_ROWS_MAX: usize = 3;
/// How far a plan reaches above and below its things.
const PLAN_MARGIN: f32 = 5.0;
/// The width of a travelling record, and of one that has no room for its key.
const CHIP: f32 = 70.0;
const DOT: f32 = 29.0;

/// How the stations are arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// Side by side, with large text.
    Roomy,
    Compact,
    /// One row each.
    Rows,
}

/// The places of one picture.
pub struct Layout {
    pub form: Form,
    /// Whether frames name the serializer and the partitioner.
    pub has_frames: bool,
    /// The producer.
    pub card: Area,
    pub header: Area,
    /// By phase, up to [`SendPhase::Pick`].
    stations: [Area; 5],
    /// The room for the plan of the topic.
    pub below: Area,
    /// The partitions that have a lane, each with the end of its wire.
    pub ends: Vec<(u32, Point)>,
    /// The end of the wire to the partitions without a lane.
    pub other_end: Option<Point>,
    /// The distance between the outlets of the last station, if each partition has one.
    pub outlet_pitch: Option<f32>,
    has_buttons: bool,
}

impl Layout {
    /// The layouts that suit the picture's width, from the largest card on.
    fn candidates(model: &Model<'_>) -> Vec<Layout> {
        let wide = CARDS.into_iter().filter(|(.., width)| model.input.size.width >= *width);
        let mut all = Vec::from_iter(wide.map(|(form, height, _)| Layout::with_card(model, form, height)));
        if all.is_empty() {
            // An error's message needs the higher card.
            let has_message = matches!(model.state, SendState::Failed(_) | SendState::Blocked);
            let heights = &ROWS_HEIGHTS[..if has_message { 1 } else { 2 }];
            all.extend(heights.iter().map(|height| Layout::with_card(model, Form::Rows, *height)));
        }
        all
    }

    pub fn largest(model: &Model<'_>) -> Layout {
        Layout::candidates(model).swap_remove(0)
    }

    /// The layout with the largest card that leaves the logs enough room, and the plan for those.
    pub fn around<'a>(model: &Model<'_>, world: &'a World) -> (Layout, Plan<'a>) {
        let mut candidates = Layout::candidates(model);
        loop {
            let mut layout = candidates.remove(0);
            let plan = Plan::new(world, layout.below.size());
            let least = if world.tiles.needs_values { VALUE_FROM } else { TILE_MIN };
            let is_legible = plan.tile().height >= least || layout.form == Form::Rows;
            if candidates.is_empty() || (plan.is_whole && is_legible) {
                layout.connect(model, &plan);
                return (layout, plan);
            }
        }
    }

    /// The height at which no lane folds. Records that say where another run has them take their room from the card.
    pub fn preferred_height(model: &Model<'_>, world: Option<&World>) -> f32 {
        let mut candidates = Layout::candidates(model);
        let Some(world) = world else { return candidates[0].below.y + FRAME_HEIGHT };
        let below = candidates.swap_remove(if world.tiles.needs_values { candidates.len() - 1 } else { 0 }).below;
        let lanes = world.topics[0].lanes.iter().filter(|lane| lane.rank.is_some()).count();
        let rows = lanes + usize::from(lanes < world.topics[0].lanes.len());
        let is_high = world.tiles.needs_values || (world.tiles.offsets != Offsets::Never && rows <= HIGH_ROWS_MAX);
        let limit = FRAME_HEIGHT + (LANE_MAX + if is_high { SECOND_LINE } else { 0.0 }) * rows as f32;
        below.y + Plan::measure(world, below.width).min(limit)
    }

    fn with_card(model: &Model<'_>, form: Form, card_height: f32) -> Layout {
        let size = model.input.size;
        let area = size
            .area()
            .inset(if size.is_narrow() { 9.0 } else { 16.0 }, if card_height > UNFRAMED { 6.0 } else { 2.0 });
        let area = Area::around(area.center(), area.width.min(WIDTH_MAX), area.height);
        let card = Area { height: card_height, ..area };
        let (header, stations) = if form == Form::Rows { in_rows(card) } else { side_by_side(card, form) };

        // The topic leaves room on its right for the wires. A plan has margins of its own.
        let right = if form == Form::Rows { card.right() - DOT - 4.0 } else { stations[4].x - 8.0 };
        let margin = if Size::new(right - card.x, 0.0).is_narrow() { 9.0 } else { 16.0 };
        let top = card.bottom() + if form == Form::Rows { 3.0 } else { 7.0 } - PLAN_MARGIN;
        Layout {
            form,
            has_frames: card.height > UNFRAMED,
            card,
            header,
            stations,
            below: Area::new(card.x - margin, top, right - card.x + 2.0 * margin, (size.height - top).max(0.0)),
            ends: Vec::new(),
            other_end: None,
            outlet_pitch: None,
            has_buttons: model.input.subject.may_adjust("commands"),
        }
    }

    /// Finds the ends of the wires. Each partition gets an outlet only if all have a lane and their numbers fit.
    fn connect(&mut self, model: &Model<'_>, plan: &Plan<'_>) {
        let Some(first) = plan.lanes().first() else { return };
        let frame = plan.frame(first);
        let end = |row: Area| point(frame.right() + 2.0 + self.below.x, row.center().y + self.below.y);
        self.ends =
            plan.lanes().iter().filter(|lane| lane.lane.exists).map(|lane| (lane.key.1, end(lane.track))).collect();
        let count = model.topic.partition_count();
        self.other_end = plan.note(first).filter(|_| self.ends.len() < count).map(end);

        let is_row = self.form == Form::Rows;
        let outlets = if is_row { self.content(SendPhase::Pick) } else { self.stations[4].inset(5.0, 0.0) };
        let pitch = (outlets.width / count.max(1) as f32).min(if is_row { 30.0 } else { 42.0 });
        let fits = self.other_end.is_none() && pitch >= if count > 10 { 19.0 } else { 17.0 };
        self.outlet_pitch = fits.then_some(pitch);
    }

    /// The whole station.
    pub fn station(&self, phase: SendPhase) -> Area {
        self.stations[(phase as usize).min(4)]
    }

    /// The hash and sign stations together, for what takes their place.
    pub fn panel(&self) -> Area {
        self.station(SendPhase::Hash).union(self.station(SendPhase::Sign))
    }

    /// What a station's title and the passing record leave free.
    pub fn content(&self, phase: SendPhase) -> Area {
        let station = self.station(phase);
        match self.form {
            Form::Rows => station.inset(5.0, 1.0).split_left(68.0, 0.0).1,
            _ => Area::new(station.x + 8.0, station.y + 29.0, station.width - 16.0, station.height - 42.0),
        }
    }

    /// The center of the outlet for the lane or row at this place.
    pub fn outlet(&self, index: usize) -> Point {
        let content = self.content(SendPhase::Pick);
        let pitch = self.outlet_pitch.unwrap_or(0.0);
        let from_middle = pitch * (index as f32 - (self.ends.len() as f32 - 1.0) / 2.0);
        match self.form {
            Form::Rows => content.at(0.0, 0.5).offset(pitch * (index as f32 + 0.5), 0.0),
            _ => content.at(0.5, 1.0).offset(from_middle, -11.0),
        }
    }

    /// The pipe to the lane or row at this place: its start, its bend and its end.
    pub fn pipe(&self, index: usize) -> [Point; 3] {
        let end = self.ends.get(index).map(|(_, end)| *end).or(self.other_end).unwrap_or(self.below.at(1.0, 0.5));
        let start = match self.form {
            Form::Rows => point(self.card.right() - DOT / 2.0, self.station(SendPhase::Pick).bottom()),
            _ => point(self.outlet(index).x, self.station(SendPhase::Pick).bottom()),
        };
        [start, point(start.x, end.y), end]
    }

    /// The place of a partition's lane, or that of the row of hidden partitions.
    pub fn index_of(&self, partition: u32) -> usize {
        self.ends.iter().position(|(number, _)| *number == partition).unwrap_or(self.ends.len())
    }

    /// Where records wait in the pipe at this place.
    pub fn waiting_place(&self, index: usize) -> Area {
        let [_, bend, end] = self.pipe(index);
        let pitch = self.ends.first().zip(self.ends.get(1)).map(|((_, first), (_, second))| second.y - first.y);
        let height = pitch.map_or(30.0, |pitch| (pitch - 3.0).min(30.0));
        if self.form == Form::Rows {
            return Area::around(bend, DOT, height);
        }
        let x = bend.x.max(end.x + CHIP / 2.0 + 3.0).min(self.card.right() - CHIP / 2.0);
        Area::around(point(x, bend.y), CHIP, height)
    }

    /// Where the record is while it passes a station.
    pub fn passing_place(&self, phase: SendPhase, partition: u32) -> Area {
        let station = self.station(phase);
        match (self.form, phase) {
            (Form::Rows, _) => Area::around(point(self.card.x + 14.0, station.center().y), 18.0, 18.0),
            (_, SendPhase::Pick) => {
                let x = self.outlet(self.index_of(partition)).x.min(self.card.right() - CHIP / 2.0);
                Area::around(point(x, station.bottom() + 1.0), CHIP, 22.0)
            }
            (_, SendPhase::Key) => self.key_chip(),
            _ => Area::around(station.at(0.5, 1.0).offset(0.0, 1.0), CHIP, 22.0),
        }
    }

    /// The key that is sent.
    pub fn key_chip(&self) -> Area {
        let station = self.station(SendPhase::Key);
        let content = self.content(SendPhase::Key);
        match self.form {
            Form::Rows if self.has_buttons => {
                let indent = (Font::SMALL_BOLD.width(tr!("Key")).min(ROW_TITLE_MAX) + 8.0).floor().max(34.0);
                let width = (station.width - indent - 216.0).clamp(52.0, 130.0);
                Area { x: station.x + indent, width, ..content.inset(0.0, 2.0) }
            }
            Form::Rows => content.inset(0.0, 2.0).split_left((content.width - 84.0).min(130.0), 0.0).0,
            Form::Compact => Area::around(station.center(), station.width, 34.0),
            Form::Roomy => Area::around(station.center(), station.width, 42.0),
        }
    }
}

/// The header and the stations of a wide card.
fn side_by_side(card: Area, form: Form) -> (Area, [Area; 5]) {
    let is_roomy = form == Form::Roomy;
    let (header, rest) = if card.height > LOW {
        card.inset(if is_roomy { 14.0 } else { 9.0 }, 7.0).split_top(30.0, 5.0)
    } else {
        card.inset(9.0, 1.0).split_top(30.0, 0.0)
    };
    let row = if card.height > UNFRAMED {
        Area::new(rest.x, rest.y + 27.0, rest.width - if is_roomy { 8.0 } else { 0.0 }, rest.height - 40.0)
    } else {
        Area::new(rest.x, rest.y, rest.width, rest.height - 9.0)
    };
    let gap = if is_roomy { 28.0 } else { 13.0 };
    let unit = (row.width - 4.0 * gap) / 100.0;
    let mut rest = row;
    let shares = if is_roomy { [13.0, 21.0, 19.5, 19.5, 27.0] } else { [14.5, 19.5, 19.0, 19.0, 28.0] };
    let stations = shares.map(|share| {
        let (station, after) = rest.split_left(unit * share, gap);
        rest = after;
        station
    });
    (header, stations)
}

/// The header and the stations of a narrow card. A rail at the left is kept free for the record.
fn in_rows(card: Area) -> (Area, [Area; 5]) {
    let (header, rest) = card.inset(6.0, if card.height > LOW { 5.0 } else { 3.0 }).split_top(28.0, gap::TIGHT);
    let (key, rest) = rest.split_left(20.0, 0.0).1.split_top(30.0, gap::TIGHT);
    let row = |index: usize| rest.row(index, 4, gap::TIGHT);
    (header.inset(2.0, 0.0), [key, row(0), row(1), row(2), row(3)])
}
