//! Which producers have a card, and where.

use picture::{Action, Area, Face, Item, Part, Picture, Tone, font, marks, text};
use viewkit::options::FIRST_PRODUCER;
use viewkit::{font_size, gap};

use super::model::Model;
use super::{card, fleet};

/// The height of the row for the producers without a card, in the basic form.
pub const MORE_HEIGHT: f32 = 24.0;
/// The smallest card: a name and one call.
const CARD_MIN: (f32, f32) = (150.0, 45.0);
/// The width that a sheet's card needs for its calls.
const SHEET_CARD_MIN: f32 = 196.0;
/// The width between two cards that share a transactional id.
const LINK: f32 = 200.0;

/// Draws the producers, and returns the card of each participating producer that has one.
pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area) -> Vec<Option<Area>> {
    let producers = &model.participants.producers;
    let is_linked = model.participants.has_shared_id && producers.len() == 2 && area.width >= 900.0;
    let cells = match () {
        () if model.is_flow() => column(model, area),
        () if is_linked => vec![area.column(0, 2, LINK), area.column(1, 2, LINK)],
        () if model.is_sheet => sheet_cards(model, area),
        () if model.is_fleet() => fleet::grid(area, producers.len()),
        () => grid(area, producers.len()),
    };
    let shown = match () {
        () if model.is_flow() => cells.iter().filter(|cell| cell.height > MORE_HEIGHT).count(),
        () if cells.len() < producers.len() => cells.len() - 1,
        () => producers.len(),
    };
    let mut order = model.foreground.clone();
    order.extend((0..producers.len()).filter(|place| model.foreground.binary_search(place).is_err()));
    let subject = model.input.subject;
    let chosen =
        subject.options.first_producer.as_deref().or(subject.focus.as_deref()).filter(|_| shown < producers.len());
    // The newest producers of an id are those that can still write.
    let usual = if model.is_flow() && model.participants.has_shared_id { model.foreground.len() - shown } else { 0 };
    let first = order.iter().position(|place| Some(&*producers[*place].name) == chosen).unwrap_or(usual);
    order.rotate_left(first);
    // The followed producer takes the last card, unless the user has paged to that card.
    let followed = model.followed_producer().filter(|_| shown > usize::from(chosen.is_some()));
    if let Some(index) = order.iter().position(|place| Some(*place) == followed).filter(|index| *index >= shown) {
        order[shown - 1..=index].rotate_right(1);
    }
    let mut cards = vec![None; producers.len()];
    for (&place, cell) in order.iter().zip(&cells).take(shown) {
        card::draw(picture, model, place, *cell, !is_linked);
        cards[place] = Some(*cell);
    }
    if let Some(cell) = cells.get(shown).filter(|_| shown < producers.len()) {
        let more = units::count((producers.len() - shown) as u64, "more producer");
        let words = font::first_that_fits(
            &[&more, &format!("{} more", producers.len() - shown)],
            12.0,
            Face::Sans,
            cell.width - 8.0,
        );
        let next = producers[order[shown]].name.to_string();
        let item = Item::new("more-producers")
            .omitting((producers.len() - shown) as u64, "producer")
            .with(Part::rect(*cell, 10.0).stroke(Tone::Wire, 1.0));
        picture.add(
            item.with(text(cell.center(), words).size(font_size::SMALL).dim().middle())
                .label(more)
                .on_click(Action::Show(FIRST_PRODUCER.to_owned(), next)),
        );
    }
    if is_linked && (model.input.shows_future || producers.iter().all(|one| model.producer(&one.name).is_some())) {
        picture.add(link(model, Area::around(area.center(), LINK, 54.0_f32.min(area.height))));
    }
    cards
}

/// Cards with room for their buttons, one below the other, and then a row for any producers that are left.
fn column(model: &Model<'_>, area: Area) -> Vec<Area> {
    let least = match model.participants.producers.len() {
        _ if area.width < 280.0 => 80.0,
        // Without buttons, a pair fits the room of one card and the row that would count the other.
        2 if !viewkit::buttons::has_any(model.input.subject) => 42.0,
        _ => 62.0,
    };
    let fitting = |area: Area| (((area.height + 4.0) / (least + 4.0)) as usize).min(model.foreground.len()).max(1);
    let (more, above) = area.split_bottom(MORE_HEIGHT, gap::SMALL);
    let more = (fitting(area) < model.participants.producers.len()).then_some(more);
    let area = if more.is_some() { above } else { area };
    (0..fitting(area)).map(|place| area.row(place, fitting(area), gap::SMALL)).chain(more).collect()
}

/// Up to `count` cards.
fn grid(area: Area, count: usize) -> Vec<Area> {
    let rows_max = (((area.height + 6.0) / (CARD_MIN.1 + 6.0)) as usize).max(1);
    let columns_max = (((area.width + 6.0) / (CARD_MIN.0 + 40.0)) as usize).max(2);
    let count = count.min(rows_max * columns_max).max(1);
    let rows = if area.width < 560.0 && count <= rows_max { count } else { count.div_ceil(columns_max) };
    let columns = count.div_ceil(rows);
    let gap = if area.width < 560.0 { 6.0 } else { 10.0 };
    (0..count).map(|place| area.row(place / columns, rows, gap::MEDIUM).column(place % columns, columns, gap)).collect()
}

fn link(model: &Model<'_>, area: Area) -> Item {
    let body = area.inset(26.0, 0.0);
    let id = model.participants.ids.first().copied().unwrap_or_default();
    let wire = |side: f32, place: usize| {
        Part::line(
            [area.at(side, 0.5), body.at(side, 0.5)],
            model.participants.tone(&model.participants.producers[place].name),
            2.0,
        )
    };
    Item::new("transactional-id")
        .with(marks::card(body))
        .with_all([wire(0.0, 0), wire(1.0, 1)])
        .with(text(body.at(0.5, 0.31), "Same transactional.id").size(font_size::SMALL).dim().middle())
        .with(text(body.at(0.5, 0.68), id).size(font_size::LARGE).bold().middle().fit(body.width - 12.0))
        .named("transactional-id", Tone::Ink)
        .label(format!("Both producers have the transactional ID {id}"))
}

/// How many cards a sheet has in a row.
pub fn sheet_columns(count: usize, width: f32) -> usize {
    let fitting = ((width / SHEET_CARD_MIN) as usize).max(1);
    if count <= fitting { count.max(1) } else { fitting.min(2) }
}

fn sheet_cards(model: &Model<'_>, area: Area) -> Vec<Area> {
    let count = model.participants.producers.len();
    let columns = sheet_columns(count, area.width);
    let row = |place: usize| area.row(place / columns, count.div_ceil(columns), gap::LARGE);
    (0..count).map(|place| row(place).column(place % columns, columns, gap::LARGE)).collect()
}
