//! Positions the clients of the cluster view, in rows or below their racks.

use ordering::Order;
use picture::Area;
use viewkit::Font;

use super::model::Model;

const GAP: f32 = 10.0;
/// The room before a name.
const AVATAR: f32 = 44.0;
/// Three widths of a client card: the minimum for a single row, the minimum for several rows, and the normal width.
const WIDTH: (f32, f32, f32) = (42.0, 84.0, 180.0);

/// The position of one client's card, or of the summary card for all clients that did not fit.
pub struct Seat {
    /// Indexes into [`Model::clients`].
    pub clients: Vec<usize>,
    pub area: Area,
    /// The index of the rack in which the card is drawn.
    pub rack: Option<usize>,
}

fn name_width(model: &Model<'_>, clients: &[usize]) -> f32 {
    Font::SMALL_BOLD.widest(clients.iter().map(|index| model.input.subject.label(model.clients[*index].name))) + AVATAR
}

/// Returns how many of these clients fit side by side.
pub fn across(model: &Model<'_>, clients: &[usize], room: f32) -> usize {
    let fitting = |width: f32| ((room / (name_width(model, clients).clamp(width, WIDTH.2) + GAP)) as usize).max(1);
    fitting(if clients.len() <= fitting(WIDTH.0) { WIDTH.0 } else { WIDTH.1 })
}

/// Centers clients in rows. If they do not all fit, the last card summarizes the remaining clients.
pub fn line_up(model: &Model<'_>, mut clients: Vec<usize>, room: Area, rows: usize) -> Vec<Seat> {
    let capacity = across(model, &clients, room.width) * rows;
    let mut hidden = None;
    let pitch = WIDTH.2.max(name_width(model, &clients) * 1.2) + GAP;
    if clients.len() > capacity {
        // After those with attention, producers and consumers alternate, so that both kinds stay visible.
        let producers = model.clients.iter().filter(|client| client.is_producer()).count();
        let turn = |index: usize| index.checked_sub(producers).unwrap_or(index);
        let rank = |index: usize| model.attention.rank(&model.clients[index].item());
        clients.order_by_key(|index| (rank(*index).unwrap_or(u8::MAX), turn(*index)));
        hidden = Some(clients.split_off(capacity - 1));
        clients.order();
    }
    let places: Vec<_> = clients.into_iter().map(|client| vec![client]).chain(hidden).collect();
    let columns = places.len().div_ceil(rows);
    let room = Area::around(room.center(), room.width.min(columns as f32 * pitch) - GAP, room.height);
    let cell = |nth: usize| room.column(nth % columns, columns, GAP).row(nth / columns, rows, 0.0);
    places.into_iter().enumerate().map(|(nth, clients)| Seat { clients, area: cell(nth), rack: None }).collect()
}

/// Places each client below its rack. Returns `None` if a client has no rack or does not fit there.
pub fn in_racks(model: &Model<'_>, clients: &[usize], frames: &[Area], row: Area) -> Option<Vec<Seat>> {
    let mut seats = Vec::new();
    for (rack, frame) in frames.iter().enumerate().filter(|(_, it)| it.width >= name_width(model, clients) + GAP) {
        let mut own = clients.to_vec();
        own.retain(|index| model.clients[*index].rack.is_some_and(|name| model.racks[rack].0 == Some(name)));
        let places = line_up(model, own, Area { x: frame.x, width: frame.width, ..row }, 1);
        seats.extend(places.into_iter().map(|seat| Seat { rack: Some(rack), ..seat }));
    }
    (seats.len() == clients.len() && !seats.is_empty()).then_some(seats)
}
