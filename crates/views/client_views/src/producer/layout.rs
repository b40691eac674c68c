//! Where the producer view puts things: stations side by side, or one below the other on a phone, above the logs.

use messages::tr;
use ordering::Order;
use picture::{Area, ItemId, Point, point};
use viewkit::layout::Attention;
use viewkit::logs::{self, Cells, Lane, Log, Overflow};
use viewkit::{Font, gap, moved};

use super::model::{Model, SendPhase, SendState};
use crate::idle;

/// The room for the title of a station that is drawn as a row.
pub const ROW_TITLE_MAX: f32 = 66.0;
const WIDTH_MAX: f32 = 1_360.0;
/// The height of a wide card that has no room for frames.
const UNFRAMED: f32 = 178.0;
/// The height of a wide card that has given up its padding, so that more lanes fit.
const LOW: f32 = 150.0;
/// The height of a picture from which its card may grow.
const CARD_GROWS_FROM: f32 = 510.0;
/// Keeps the edge of a framed card away from the line under the headline. A lower card leaves this room to the lanes.
const HEADER_CLEARANCE: f32 = 4.0;
const TITLE: f32 = 26.0;
const LANE_MIN: f32 = 18.0;
/// Lanes take spare height up to this height before the card does, and then up to the next.
const LANE_TALL: f32 = 52.0;
const LANE_STRETCHED: f32 = 80.0;
/// The preferred height of a lane.
const LANE_ROOMY: f32 = 32.0;
/// The same if records have a tag under their key.
const LANE_TAGGED: f32 = 42.0;
/// The least height of a line of a log that wraps.
const LANE_WRAPPED: f32 = 22.0;
const LANES_MAX: usize = 16;
/// Lanes have room for this many records if their keys allow it, even if fewer arrive.
const SLOTS_MIN: u64 = 4;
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
pub struct Layout<'a> {
    pub form: Form,
    /// Whether frames name the serializer and the partitioner.
    pub has_frames: bool,
    /// The producer.
    pub card: Area,
    pub header: Area,
    /// By phase, up to [`SendPhase::Pick`].
    stations: [Area; 5],
    /// The topic's heading.
    pub title: Area,
    pub lanes: Vec<Lane<'a>>,
    pub overflow: Option<Overflow>,
    /// The place of a lane, if the topic has no partitions.
    pub vacancy: Option<Area>,
    /// The overflow holds only partitions that stay empty.
    pub is_folded: bool,
    /// The distance between the outlets of the last station, if each lane has one.
    pub outlet_pitch: Option<f32>,
    has_buttons: bool,
    /// The height at which no lane folds or scrolls.
    pub preferred_height: f32,
}

impl<'a> Layout<'a> {
    /// The layout with the largest card that leaves the logs enough room.
    pub fn new(model: &Model<'a>) -> Layout<'a> {
        let size = model.input.size;
        let cards = [
            (Form::Roomy, 222.0, 860.0),
            (Form::Compact, 218.0, 600.0),
            (Form::Compact, UNFRAMED, 600.0),
            (Form::Compact, LOW, 600.0),
        ];
        for (form, card_height, _) in cards.into_iter().filter(|(.., width)| size.width >= *width) {
            let layout = Layout::with_card(model, form, card_height);
            // In a low picture, the card shrinks before the lanes are folded for lack of room.
            let lacks_lanes = layout.overflow.is_some() && !layout.is_folded;
            let height_min = match card_height {
                LOW => 0.0,
                UNFRAMED if !lacks_lanes => 280.0,
                _ => 390.0,
            };
            let is_enough = size.height >= height_min;
            if is_enough || layout.preferred_height <= size.height + 0.5 {
                return layout;
            }
        }
        Layout::with_card(model, Form::Rows, 170.0)
    }

    fn with_card(model: &Model<'a>, form: Form, card_height: f32) -> Layout<'a> {
        let size = model.input.size;
        let margin = match form {
            Form::Roomy => 16.0,
            Form::Compact => 10.0,
            Form::Rows => 6.0,
        };
        let area = size.area().inset(margin, if form == Form::Roomy { 5.0 } else { 2.0 });
        let clearance = if card_height > UNFRAMED { HEADER_CLEARANCE } else { 0.0 };
        let area = area.split_top(clearance, 0.0).1;

        // The room below the card limits the number of rows. Unused partitions may be folded into one row.
        let count = model.topic.lane_count();
        let gap = if form == Form::Roomy { 5.0 } else { 3.0 };
        let room = area.height - card_height - TITLE - gap * 2.0;
        let capacity = (((room + 2.0) / LANE_MIN) as usize).clamp(2, LANES_MAX);
        let unfolded = idle::unfolded(&model.input, &model.topic).filter(|used| used.len() < capacity);
        let attended = attended_partitions(model);
        let unfolded = unfolded.filter(|used| attended.iter().all(|number| used.contains(number)));
        let rows = unfolded.as_ref().map_or(count.clamp(1, capacity), |used| used.len() + 1);

        // The card is at the top. The logs below it leave room on the right for the pipes.
        let area = Area::around(area.center(), area.width.min(WIDTH_MAX), area.height);
        // The card takes some of the room that the lanes cannot use.
        let slack = size.height - CARD_GROWS_FROM;
        let spare = if form == Form::Roomy { slack.min(room - LANE_TALL * rows as f32) } else { 0.0 };
        let (card, below) = area.split_top(card_height + spare.clamp(0.0, 40.0), gap);
        let (header, stations) = if form == Form::Rows { in_rows(card) } else { side_by_side(card, form) };
        let right = if form == Form::Rows { card.right() - DOT - 4.0 } else { stations[4].x - 8.0 };
        let (title, logs) = below.split_left(right - below.x, 0.0).0.split_top(TITLE, gap);
        let mut layout = Layout {
            form,
            has_frames: card.height > UNFRAMED,
            card,
            header,
            stations,
            title,
            lanes: Vec::new(),
            overflow: None,
            vacancy: None,
            is_folded: unfolded.is_some(),
            outlet_pitch: None,
            preferred_height: size.height - room,
            has_buttons: model.input.subject.may_adjust("commands"),
        };

        // The preferred height gives every row and every wrapped line a roomy lane.
        let extra = layout.place_lanes(model, logs, rows, attended);
        let wanted = if layout.is_folded { rows } else { count.clamp(1, LANES_MAX) } + extra;
        let lane = if model.moved.has_any() { LANE_TAGGED } else { LANE_ROOMY };
        layout.preferred_height += (lane * wanted as f32).max(LANE_TALL);

        // Each partition gets its own outlet only if all lanes are shown and the outlets' numbers fit.
        let outlets = if form == Form::Rows { layout.content(SendPhase::Pick) } else { stations[4].inset(5.0, 0.0) };
        let pitch = (outlets.width / count.max(1) as f32).min(if form == Form::Rows { 30.0 } else { 42.0 });
        let fits = layout.overflow.is_none() && pitch >= if count > 10 { 19.0 } else { 17.0 };
        layout.outlet_pitch = fits.then_some(pitch);
        layout
    }

    /// Places the lanes, and returns the number of further lines that their logs need in order to wrap.
    fn place_lanes(&mut self, model: &Model<'a>, area: Area, rows: usize, attended: Vec<u32>) -> usize {
        let topic = &model.topic;
        let shown = if topic.lane_count() > rows { rows - 1 } else { rows };
        let numbers = topic.pick(shown, attended);

        // All lanes share the width of their names and of their cells, so that their offsets line up.
        let last = model.run.partition_name(topic.name, (topic.lane_count() as u32).saturating_sub(1));
        let head = (Font::BODY_BOLD.width(&last) + 8.0).min(area.width / 5.0);
        let row = |lane: Area| lane.inset(4.0, (lane.height * 0.12 - 1.5).max(0.5)).split_left(head, 0.0).1;
        let margin = model.moved.margin_width(area.width);
        let row = |lane: Area| row(lane).split_right(margin, 0.0).1;
        let logs: Vec<_> = numbers.iter().map(|number| topic.log(*number)).collect();
        let has_next = |log: &Log<'_>| model.bundles.iter().any(|bundle| bundle.partition == log.number);
        let needed =
            logs.iter().map(|log| log.final_end.max(log.end + u64::from(has_next(log)))).fold(SLOTS_MIN, u64::max);
        let key_width = logs::key_width(model.run, &logs).max(model.moved.tag_width());
        let subject = model.input.subject;
        let cells = |height| {
            // Offsets above the records give way to tags.
            let row = row(Area { height, ..area });
            let is_tight = model.moved.has_any() && (44.0..moved::TAGGED_HEIGHT + 18.0).contains(&row.height);
            Cells::new(row, key_width, needed, logs.len(), subject.shows("offsets") && !is_tight)
        };

        // Logs wrap if the height allows it. With buttons they scroll, because each new line would resize all lanes.
        let may_wrap = !self.has_buttons;
        let wrapped = |pitch| if may_wrap { cells(LANE_ROOMY).wrapped(row(area), needed, pitch) } else { None };
        let extra = wrapped(0.0).map_or(0, |cells| cells.extra_lines(&logs));
        let wraps = LANE_WRAPPED * (rows + extra) as f32 <= area.height;
        let lines = if wraps { rows + extra } else { rows };

        // The lines share the height equally. If partitions are hidden, the last line stands for them.
        let area = Area { height: area.height.min(LANE_STRETCHED * lines as f32), ..area };
        let gap = if area.height / lines as f32 >= 30.0 { 4.0 } else { 2.0 };
        let last = area.row(lines - 1, lines, gap);
        self.overflow = (shown < rows).then(|| Overflow::new(last, topic, &numbers));
        self.vacancy = (topic.lane_count() == 0).then_some(last);
        let wrapped_cells = if wraps { wrapped(last.height + gap) } else { None };
        let cells = wrapped_cells.unwrap_or_else(|| cells(last.height));

        // Stack the lanes, each as tall as the lines of its log.
        let mut taken = 0;
        let lane = |log: Log<'a>| {
            let has_next = has_next(&log);
            let top = area.row(taken, lines, gap);
            taken += cells.lines(&log);
            let area = Area { height: (top.height + gap) * (cells.lines(&log) - 1) as f32 + top.height, ..top };
            let kept = model.input.subject.followed_offset(&log.name);
            Lane { log, area, row: row(top), cells, has_next, kept }
        };
        self.lanes = logs.into_iter().map(lane).collect();
        extra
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
        let from_middle = pitch * (index as f32 - (self.lanes.len() as f32 - 1.0) / 2.0);
        match self.form {
            Form::Rows => content.at(0.0, 0.5).offset(pitch * (index as f32 + 0.5), 0.0),
            _ => content.at(0.5, 1.0).offset(from_middle, -11.0),
        }
    }

    /// The pipe to the lane or row at this place: its start, its bend and its end.
    pub fn pipe(&self, index: usize) -> [Point; 3] {
        let overflow = self.overflow.as_ref().map(|overflow| overflow.area);
        let end = self.lanes.get(index).map(|lane| lane.area).or(overflow).unwrap_or(self.title).at(1.0, 0.5);
        let start = match self.form {
            Form::Rows => point(self.card.right() - DOT / 2.0, self.station(SendPhase::Pick).bottom()),
            _ => point(self.outlet(index).x, self.station(SendPhase::Pick).bottom()),
        };
        [start, point(start.x, end.y), end]
    }

    /// The place of a partition's lane, or that of the row of hidden partitions.
    pub fn index_of(&self, partition: u32) -> usize {
        self.lanes.iter().position(|lane| lane.log.number == partition).unwrap_or(self.lanes.len())
    }

    /// Where records wait in the pipe at this place.
    pub fn waiting_place(&self, index: usize) -> Area {
        let [_, bend, end] = self.pipe(index);
        let height = self.lanes.first().map_or(LANE_MIN, |lane| lane.area.height).min(30.0);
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

/// The partitions that are folded last: those that have the picture's attention, and then that of the newest record.
fn attended_partitions(model: &Model<'_>) -> Vec<u32> {
    let attention = Attention::new(&model.input).with_partitions(model.moved.partitions());
    let newest = if let SendState::Placed { partition, .. } = model.state { Some(partition) } else { None };
    let rank = |number: u32| {
        let rank = attention.rank(&ItemId::partition_of(model.topic.name, number));
        rank.or((Some(number) == newest).then_some(u8::MAX))
    };
    let numbers = 0..model.topic.lane_count() as u32;
    let mut ranked = Vec::from_iter(numbers.filter_map(|number| Some((rank(number)?, number))));
    ranked.order();
    ranked.into_iter().map(|(_, number)| number).collect()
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
    let (header, rest) = card.inset(6.0, 5.0).split_top(28.0, gap::TIGHT);
    let (key, rest) = rest.split_left(20.0, 0.0).1.split_top(30.0, gap::TIGHT);
    let row = |index: usize| rest.row(index, 4, gap::TIGHT);
    (header.inset(2.0, 0.0), [key, row(0), row(1), row(2), row(3)])
}
