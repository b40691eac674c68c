//! Where the cards, the rows and each offset go.

use picture::{Area, Point, Size, point};

use super::axis::Axis;
use super::model::{Model, Replica};
use super::status;
use super::waits::{self, Deadline};

const ROW_MIN: f32 = 26.0;
const ROW_MAX: f32 = 104.0;
/// A figure gives back the height that it does not need.
const STILL_ROW_MAX: f32 = 60.0;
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
    /// The room of the clients, and its division into cards.
    pub clients: Area,
    pub cards: Vec<Area>,
    /// Around all rows.
    pub frame: Area,
    /// The strip at the top of the frame: its title over the brokers, and room for requests over the logs.
    pub title: Area,
    pub band: Area,
    /// For the first of the model's replicas; as many as fit.
    pub rows: Vec<Row>,
    /// Between two rows.
    pub spacing: f32,
    /// The leader's row, or else the first.
    pub leader: Row,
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
    /// Beside the records. In the narrow form it is under them, and empty unless there is a countdown.
    pub status: Area,
    pub deadline: Option<Deadline>,
    pub has_epochs: bool,
}

impl Row {
    fn new(model: &Model<'_>, area: Area, form: Form, deadline: Option<Deadline>, has_status: bool) -> Row {
        let (has_wires, may_act) = (model.shows("fetches"), model.input.subject.may_adjust("commands"));
        let (card_width, gap, wire_width, status_width) = match form {
            Form::Narrow => (if may_act { 130.0 } else { 98.0 }, 4.0, 18.0, 0.0),
            Form::Medium => (if may_act { 136.0 } else { 108.0 }, 8.0, 30.0, 140.0),
            Form::Wide => (if may_act { 216.0 } else { 184.0 }, 12.0, 44.0, 204.0),
        };
        let status_width = if has_status { status_width } else { 0.0 };
        let (card, rest) = area.split_left(card_width, gap);
        let (mut status, mut room) = rest.split_right(status_width, if has_wires { wire_width } else { 0.0 });
        let lane = if has_wires { room } else { rest };
        if form == Form::Narrow && deadline.is_some() && room.height >= 44.0 {
            (status, room) = room.split_bottom(24.0, 0.0);
        }
        let has_epochs = model.shows_epochs() && room.height >= 46.0;
        let track = room.inset(gap.min(6.0), (room.height * 0.13).min(if has_epochs { 5.0 } else { 11.0 }));
        let track = Area { height: track.height - if has_epochs { EPOCH_STRIP - 3.0 } else { 0.0 }, ..track };
        Row { card, lane, track, trunk: lane.right() + wire_width * 0.62, status, deadline, has_epochs }
    }
}

impl Layout {
    pub fn new(model: &Model<'_>, size: Size, card_count: usize) -> Layout {
        let form = match size.width {
            _ if size.is_narrow() => Form::Narrow,
            ..860.0 => Form::Medium,
            _ => Form::Wide,
        };
        let (margin, pad) = if form == Form::Narrow { (5.0, 4.0) } else { (12.0, 8.0) };
        let whole = size.area().inset(margin, 2.0).split_top(if size.height >= 380.0 { 10.0 } else { 2.0 }, 0.0).1;
        let (card_height, gap, header, spacing) = match size.height {
            ..300.0 => (52.0, 8.0, 24.0, 3.0),
            _ if model.is_still => (62.0, 22.0, 26.0, 8.0),
            ..380.0 => (58.0, 12.0, 26.0, 6.0),
            420.0.. if form == Form::Wide && model.shows("clients") => (82.0, 18.0, 30.0, 8.0),
            _ => (66.0, 14.0, 30.0, 8.0),
        };
        let has_gauge_line = model.shows("min-isr") && (form == Form::Narrow || !model.shows("clients"));
        let top_height = card_height + if has_gauge_line { 26.0 } else { 0.0 };
        let room = whole.height - top_height - gap - header - FOOTER - 2.0;
        let count = model.replicas.len().min((room / (ROW_MIN + spacing)) as usize).max(1);
        let still_row_max = STILL_ROW_MAX + if model.shows_epochs() || form == Form::Narrow { 10.0 } else { 0.0 };
        let pitch = (room / count as f32).min(spacing + if model.is_still { still_row_max } else { ROW_MAX });
        let used = whole.inset(0.0, (room - pitch * count as f32) / 2.0);
        let (top, body) = Area { y: if model.is_still { whole.y } else { used.y }, ..used }.split_top(top_height, gap);
        let (gauge, clients) = match () {
            () if has_gauge_line => top.split_top(23.0, 3.0),
            () if model.shows("min-isr") => top.split_left(if form == Form::Wide { 192.0 } else { 172.0 }, pad),
            () => (Area::default(), top),
        };
        let area = |index: usize| {
            Area::new(body.x + pad, body.y + header + pitch * index as f32, body.width - 2.0 * pad, pitch - spacing)
        };
        let has_status = status::may_be_shown(model) && !records_need_status_room(model, area(0), form);
        let row = |index: usize| {
            Row::new(model, area(index), form, waits::deadline(model, &model.replicas[index]), has_status)
        };
        let rows: Vec<Row> = (0..count).map(row).collect();
        let Row { card, lane, track, .. } = rows[0];
        let (name, footer) = body.split_bottom(FOOTER, 0.0).0.split_left(card.width + pad, pad);
        let mut cards = split_cards(clients, card_count, form, pad);
        if let ([only], true) = (&mut cards[..], model.is_still && form != Form::Narrow) {
            *only = only.split_left((lane.x - only.x).max(0.0), 0.0).1;
        }
        Layout {
            form,
            gauge,
            clients,
            spacing,
            cards,
            frame: Area { height: header + pitch * count as f32, ..body },
            title: Area::new(card.x + 4.0, body.y, card.width - 4.0, header),
            band: Area::new(lane.x, body.y + 2.0, body.right() - pad - lane.x, header - 4.0),
            axis: Axis::new(model, track, form),
            leader: rows[model.replicas[..count].iter().position(|replica| replica.is_leader).unwrap_or(0)],
            rows,
            name,
            footer,
        }
    }

    /// The middle of the top edge of an offset in the leader's row.
    pub fn above(&self, offset: u64) -> Point {
        let x = (self.axis.x(offset) + self.axis.pitch / 2.0).min(self.leader.track.right() - 8.0);
        point(x, self.leader.track.y)
    }
}

/// A still leaves out no records for the sake of an empty column of statuses.
fn records_need_status_room(model: &Model<'_>, row: Area, form: Form) -> bool {
    let is_silent = |it: &Replica<'_>| {
        waits::deadline(model, it).is_none() && !status::is_shown(model, it, &status::status(model, it))
    };
    model.is_still
        && model.replicas.iter().all(is_silent)
        && Axis::new(model, Row::new(model, row, form, None, true).track, form).first > model.start()
}

/// The last of two cards is the producer's, and reaches over the end of the log.
fn split_cards(area: Area, count: usize, form: Form, gap: f32) -> Vec<Area> {
    if count == 2 && form == Form::Wide {
        let (first, second) = area.split_left(area.width * 0.3, gap);
        return vec![first, second];
    }
    (0..count).map(|index| area.column(index, count, gap)).collect()
}
