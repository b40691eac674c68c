//! Lays out the producers' boxes (cards) in the transaction view.

use messages::tr;
use picture::{Action, Area, Item, ItemId, Part, Picture, Size, Tone, ViewChange, marks};
use viewkit::options::FIRST_PRODUCER;
use viewkit::{Font, font_size, gap, shapes};

use super::call_list::LINE;
use super::card;
use super::detail::Detail;
use super::model::Model;

/// The height of the row for the producers without a card.
const MORE: f32 = 24.0;
/// The maximum number of cards, and the maximum number of API calls that a card reserves space for.
const CARDS_MAX: usize = 24;
const CALLS_MAX: usize = 14;
const GAP: f32 = gap::SMALL;
/// The width that a tile's button takes.
const TILE_BUTTON: f32 = 34.0;
/// The gap between the cards of two producers that share a transactional ID.
const LINK: f32 = 200.0;

/// Returns a card's minimum size and its preferred width.
fn card_sizes(model: &Model<'_>) -> (Size, f32) {
    if model.is_fleet() {
        let button = if model.shows_buttons { TILE_BUTTON } else { 0.0 };
        (Size::new(76.0 + button, 34.0), 150.0 + button)
    } else if !model.shows_buttons {
        (Size::new(150.0, 45.0), if model.layers.calls { 196.0 } else { 172.0 })
    } else if model.layers.calls {
        (Size::new(220.0, 48.0), 300.0)
    } else {
        (Size::new(220.0, 62.0), 400.0)
    }
}

fn fitting(room: f32, length: f32) -> usize {
    (((room + GAP + 0.1) / (length + GAP)) as usize).max(1)
}

pub fn height(model: &Model<'_>, width: f32, detail: Detail) -> f32 {
    // At lower levels of detail, the cards are narrower and have fewer rows.
    let (least, comfortable) = card_sizes(model);
    let count = model.foreground.len().clamp(1, CARDS_MAX);
    let is_squeezed = detail < Detail::Full && (count > 2 || detail == Detail::Least);
    let columns = fitting(width, if is_squeezed { least.width } else { comfortable });
    let rows = count.div_ceil(columns).min(match detail {
        // With two producers and one log, allow a second row of cards. Shrinking the log is better than hiding a card.
        Detail::Least => 1 + usize::from(model.partitions.len() <= 1 && model.participants.producers.len() == 2),
        Detail::Compact | Detail::Plain => {
            if model.is_fleet() {
                4
            } else {
                2
            }
        }
        _ => count,
    });

    // A card's height depends on whether it lists calls and whether it has buttons.
    let card = match (model.layers.calls, model.shows_buttons) {
        _ if detail == Detail::Least => least.height,
        _ if model.is_fleet() => {
            if detail == Detail::Compact {
                least.height
            } else {
                60.0
            }
        }
        (true, true) => 57.0 + LINE * detail.lines(4) as f32,
        (true, false) => 30.0 + LINE * detail.lines(model.calls_max.min(CALLS_MAX)) as f32,
        (false, true) if detail == Detail::Roomy && width < 280.0 => 260.0 / count.min(2) as f32,
        (false, true) if (detail <= Detail::Plain || rows > 1) && width >= 280.0 => 62.0,
        (false, true) => 88.0,
        (false, false) => 50.0,
    };

    // Add a row for the producers that have no card.
    let is_whole = count.min(rows * columns) >= model.participants.producers.len();
    rows as f32 * (card + GAP) - GAP + if is_whole { 0.0 } else { MORE }
}

/// Divides an area into producer cards. If too few rows fit, the cards are narrower than preferred.
fn grid(model: &Model<'_>, area: Area) -> Vec<Area> {
    let (least, comfortable) = card_sizes(model);
    let rows_max = fitting(area.height, least.height);
    let count = model.foreground.len().clamp(1, CARDS_MAX).min(rows_max * fitting(area.width, least.width));
    let rows = count.div_ceil(fitting(area.width, comfortable)).min(rows_max);
    let columns = count.div_ceil(rows);
    let row = |place: usize| area.row(place / columns, count.div_ceil(columns), GAP);
    (0..count).map(|place| row(place).column(place % columns, columns, GAP)).collect()
}

/// Draws the producers. Returns the area of each producer's card, or `None` for a producer that is hidden.
pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area) -> Vec<Option<Area>> {
    // Divide the area into cards. If some producers do not fit, leave a row for their count.
    let producers = &model.participants.producers;
    let is_linked = model.participants.has_shared_id && producers.len() == 2 && area.width >= 900.0;
    let (more, above) = area.split_bottom(MORE, 0.0);
    let cells = match grid(model, area) {
        _ if is_linked => vec![area.column(0, 2, LINK), area.column(1, 2, LINK)],
        cells if cells.len() < producers.len() => grid(model, above),
        cells => cells,
    };
    let shown = cells.len();

    // Foreground producers come first. If not all fit, start with the producer that the user has chosen.
    let mut order = model.foreground.clone();
    order.extend((0..producers.len()).filter(|place| model.foreground.binary_search(place).is_err()));
    let subject = model.input.subject;
    // A run that is built by hand was not made for this view, so its producers without transactions come last.
    let is_minor = |place: &usize| {
        subject.declares_added && !model.participants.ids.is_empty() && producers[*place].transactional_id.is_none()
    };
    order.sort_by_cached_key(|place| u32::from(is_minor(place)));
    let requested = subject.options.first_producer.as_deref().or(subject.focus.as_deref());
    let chosen = if shown < producers.len() { requested } else { None };

    // Show the newest producers of a transactional ID, because the older producers are fenced.
    let leading = model.foreground.iter().filter(|place| !is_minor(place)).count();
    let usual = if model.is_flow() && model.participants.has_shared_id { leading.saturating_sub(shown) } else { 0 };
    let first = order.iter().position(|place| Some(&*producers[*place].name) == chosen).unwrap_or(usual);
    order.rotate_left(first);

    // The cards go to the chosen producer and to those that have attention, but they keep their order.
    let mut kept = order.clone();
    kept.sort_by_key(|place| {
        let name = &*producers[*place].name;
        let attention = if is_minor(place) { None } else { model.attention.rank(&ItemId::producer(name)) };
        let rank = if chosen == Some(name) { Some(0) } else { attention };
        rank.map_or(u32::MAX, u32::from)
    });
    kept.truncate(shown);
    order.sort_by_cached_key(|place| u32::from(!kept.contains(place)));

    // Draw the cards, and a row that counts the other producers. Clicking the row shows the next page.
    let mut cards = vec![None; producers.len()];
    for (&place, cell) in order.iter().zip(&cells).take(shown) {
        card::draw(picture, model, place, *cell, !is_linked);
        cards[place] = Some(*cell);
    }
    if let Some(&next) = order.get(shown) {
        let mut note =
            shapes::omitted("more-producers", more.inset(gap::LARGE, 0.0), &[(order.len() - shown, "producer")]);
        note.parts.insert(0, marks::lane(more.inset(0.0, 1.0)));
        picture.add(
            note.on_click(Action::View(ViewChange::Show(FIRST_PRODUCER.to_owned(), producers[next].name.to_string()))),
        );
    }

    // Connect two producers that share a transactional ID, unless that would reveal one that has not started.
    if is_linked && (model.input.shows_future || producers.iter().all(|one| model.producer(&one.name).is_some())) {
        picture.add(link(model, Area::around(area.center(), LINK, 54.0_f32.min(area.height))));
    }
    cards
}

fn link(model: &Model<'_>, area: Area) -> Item {
    let body = area.inset(26.0, 0.0);
    let id = model.participants.ids.first().copied().unwrap_or_default();
    let wire = |side: f32, place: usize| {
        let tone = model.participants.tone(&model.participants.producers[place].name);
        Part::line([area.at(side, 0.5), body.at(side, 0.5)], tone, 2.0)
    };
    Item::new("transactional-id")
        .with(marks::card(body))
        .with_all([wire(0.0, 0), wire(1.0, 1)])
        .with(Font::SMALL.text(body.at(0.5, 0.31), tr!("Same transactional.id")).dim().middle().fit(body.width))
        .with(Font::bold(font_size::LARGE).text(body.at(0.5, 0.68), id).middle().fit(body.width - 12.0))
        .named("transactional-id", Tone::Ink)
        .label(tr!("Both producers have the transactional ID {id}"))
}
