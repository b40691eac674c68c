//! Where the cards, the rows and each offset go.

use picture::{Area, Face, Point, font, point};

use super::model::Model;

const ROW_MIN: f32 = 26.0;
const ROW_MAX: f32 = 104.0;
/// Between the frame of the ISR and the rows outside it.
const OUTSIDE_GAP: f32 = 14.0;
const FOOTER: f32 = 28.0;
/// The strip of leader epochs under a log.
pub const EPOCH_STRIP: f32 = 17.0;

/// How much fits side by side.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The gauge has a line of its own, and a replica's status is on its card.
    Narrow,
    Medium,
    Wide,
}

pub struct Layout {
    pub form: Form,
    pub gauge: Area,
    pub cards: Vec<Area>,
    /// Around the in-sync replicas.
    pub frame: Area,
    /// The strip at the top of the frame: its title over the brokers, and room for requests over the logs.
    pub title: Area,
    pub band: Area,
    /// For the first of the model's replicas; as many as fit.
    pub rows: Vec<Row>,
    /// Under the rows: the partition's name, and the labels of the high watermark.
    pub name: Area,
    pub footer: Area,
    pub axis: Axis,
}

#[derive(Clone, Copy)]
pub struct Row {
    pub card: Area,
    pub lane: Area,
    /// The part of the lane that records take.
    pub track: Area,
    /// The x of the wire from the leader.
    pub trunk: f32,
    /// Empty in the narrow form.
    pub status: Area,
    pub has_epochs: bool,
}

/// Offsets from left to right, the same for all rows.
pub struct Axis {
    left: f32,
    pub first: u64,
    pub last: u64,
    pub pitch: f32,
}

impl Axis {
    /// Bars show the whole log. Single records show as much of its end as fits.
    fn new(model: &Model<'_>, track: Area, form: Form) -> Axis {
        let logs = || model.replicas.iter().filter_map(|replica| replica.log);
        let end = logs().map(|log| log.log_end_offset).max().unwrap_or(0);
        let last = model.survey.final_end.max(end);
        let start = model.state.map_or(0, |state| state.log_start_offset).min(end);
        let digits = |size: f32| font::width(&units::grouped(last), size, Face::Bold);
        let label = if form == Form::Narrow { digits(14.0) + 14.0 } else { digits(18.0).max(52.0) + 18.0 };
        let room = (track.width - label).max(1.0);
        if model.survey.is_bulk {
            return Axis { left: track.x, first: start, last, pitch: room / (last - start).max(1) as f32 };
        }
        let pitch_min = digits(12.0).max(14.0) + if form == Form::Narrow { 10.0 } else { 24.0 };
        let count = (last - start).clamp(1, ((room / pitch_min) as u64).max(1));
        let pitch = (room / count as f32).min((track.height * 1.3).clamp(48.0, 84.0).max(pitch_min));
        let first = start.max(end.saturating_sub(count));
        Axis { left: track.x, first, last: first + count, pitch }
    }

    /// The left edge of an offset, or the nearest end of the axis.
    pub fn x(&self, offset: u64) -> f32 {
        self.left + (offset.clamp(self.first, self.last) - self.first) as f32 * self.pitch
    }

    /// The part of a track from one offset up to another.
    pub fn span(&self, track: Area, from: u64, to: u64) -> Area {
        Area::new(self.x(from), track.y, self.x(to) - self.x(from), track.height)
    }

    /// The box of one record.
    pub fn cell(&self, track: Area, offset: u64) -> Area {
        self.span(track, offset, offset + 1).inset(if self.pitch < 40.0 { 2.0 } else { 4.0 }, 0.0)
    }
}

impl Layout {
    pub fn new(model: &Model<'_>, card_count: usize) -> Layout {
        let size = model.input.size;
        let form = match size.width {
            _ if size.is_narrow() => Form::Narrow,
            ..860.0 => Form::Medium,
            _ => Form::Wide,
        };
        let is_roomy = form == Form::Wide && size.height >= 440.0;
        let (margin, pad): (f32, f32) = if form == Form::Narrow { (5.0, 4.0) } else { (14.0, 8.0) };
        let whole = size.area().inset(margin, if is_roomy { 12.0 } else { 5.0 });
        let (card_height, gap) = if is_roomy { (90.0, 22.0) } else { (68.0, 16.0) };
        let top_height = card_height + if form == Form::Narrow { 30.0 } else { 0.0 };
        let header = if is_roomy { 30.0 } else { 26.0 };
        let spacing = if size.height < 360.0 { 3.0 } else { pad.min(6.0) };
        let room = whole.height - top_height - gap - header - OUTSIDE_GAP - FOOTER - 4.0 + spacing;
        let count = model.replicas.len().min((room / (ROW_MIN + spacing)) as usize).max(1);
        let pitch = (room / count as f32).min(ROW_MAX + spacing);
        let whole = whole.inset(0.0, (room - pitch * count as f32) / 2.0);
        let (top, body) = whole.split_top(top_height, gap);
        let (card_width, wire_width, status_width, gauge_width) = match form {
            Form::Narrow => (98.0, 18.0, 0.0, 0.0),
            Form::Medium => (108.0, 30.0, 140.0, 172.0),
            Form::Wide => (184.0, 44.0, 204.0, 192.0),
        };
        let (gauge, clients) =
            if form == Form::Narrow { top.split_top(26.0, 4.0) } else { top.split_left(gauge_width, pad) };
        let inside = model.replicas.iter().take(count).filter(|replica| replica.is_in_sync).count();
        let row = |index: usize| {
            let y = body.y + header + pitch * index as f32 + if index < inside { 0.0 } else { OUTSIDE_GAP };
            let (card, rest) =
                Area::new(body.x + pad, y, body.width - 2.0 * pad, pitch - spacing).split_left(card_width, pad);
            let (status, lane) = rest.split_right(status_width, wire_width);
            let has_epochs = model.shows_epochs() && lane.height >= 52.0;
            let track = lane.inset(pad.min(6.0), (lane.height * 0.12).min(if has_epochs { 5.0 } else { 11.0 }));
            let track = Area { height: track.height - if has_epochs { EPOCH_STRIP - 3.0 } else { 0.0 }, ..track };
            Row { card, lane, track, trunk: lane.right() + wire_width * 0.62, status, has_epochs }
        };
        let rows: Vec<Row> = (0..count).map(row).collect();
        let Row { lane, track, .. } = rows[0];
        let (name, footer) = body.split_bottom(FOOTER, 0.0).0.split_left(card_width + pad, pad);
        Layout {
            form,
            gauge,
            cards: split_cards(clients, card_count, form, pad),
            frame: Area {
                height: header + pitch * inside as f32 + if inside > 0 { pad - spacing } else { 0.0 },
                ..body
            },
            title: Area::new(body.x + pad + 4.0, body.y, card_width, header),
            band: Area::new(lane.x, body.y + 2.0, body.right() - pad - lane.x, header - 4.0),
            axis: Axis::new(model, track, form),
            rows,
            name,
            footer,
        }
    }

    /// The middle of the top edge of an offset in the first row, which is the leader's if there is one.
    pub fn above(&self, offset: u64) -> Point {
        let x = (self.axis.x(offset) + self.axis.pitch / 2.0).min(self.rows[0].track.right() - 8.0);
        point(x, self.rows[0].track.y)
    }
}

/// The last of two cards is the producer's, and gets room for its checklist.
fn split_cards(area: Area, count: usize, form: Form, gap: f32) -> Vec<Area> {
    if count == 2 && form == Form::Wide {
        let (first, second) = area.split_left(area.width * 0.38, gap);
        return vec![first, second];
    }
    (0..count).map(|index| area.column(index, count, gap)).collect()
}
