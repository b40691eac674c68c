//! The controls on the overview's cards: the button that opens a menu, and a producer's library and API calls.

use engine::snapshot::ProducerSnapshot;
use messages::tr;
use moves::actions::Verb;
use picture::{
    Action, Area, ButtonStyle, ButtonVariant, Control, ControlKind, Icon, Item, ItemId, Part, Picture, Segment, Tone,
    ViewChange,
};
use viewkit::{Input, Offers, Press, gap};

use super::model::Model;

/// What a producer's main button does. It is the first of these that is possible.
const MAIN_VERBS: [Verb; 5] = [Verb::Restart, Verb::Unfreeze, Verb::Send, Verb::Abort, Verb::Crash];

/// Places a button at the right end of `line`. The button opens an item's menu or its card of actions.
pub fn place_more(picture: &mut Picture, input: &Input<'_>, (item, title): (&str, &str), line: &mut Area) {
    if !viewkit::buttons::has_any(input.subject) {
        return;
    }
    let style = ButtonStyle { variant: ButtonVariant::Link, ..ButtonStyle::icon(Icon::More) };
    let kind = ControlKind::Button(Action::View(ViewChange::Select(item.to_owned())), style);
    let button = Control::new(format!("{item}/more"), tr!("More: {title}"), kind).named(Press::CLICK.on(item));
    let area;
    (area, *line) = line.split_right(button.natural_width(), 0.0);
    picture.controls.push(button.at(Area::around(area.center(), area.width, area.height.min(24.0))));
}

/// Outlines the item whose menu is open. Partitions and links draw their own selection.
pub fn draw_selection(picture: &mut Picture, input: &Input<'_>) {
    let Some(item) = input.subject.selection.as_deref().and_then(|id| picture.item(id)) else { return };
    if !matches!(item.id.parse(), Ok(ItemId::Partition(_) | ItemId::Link { .. })) {
        // A heading is bare text, whose first letter the corners of a card's outline would cut.
        let is_heading = item.parts.iter().all(|part| matches!(part.shape, picture::Shape::Text(_)));
        let (margin, radius) = if is_heading { (6.0, 6.0) } else { (2.0, 12.0) };
        let outline = Part::rect(item.bounds().inset(-margin, -2.0), radius).stroke(Tone::Accent, 2.0);
        picture.add(Item::new(format!("selected:{}", item.id)).with(outline).cause());
    }
}

/// Returns the entries of the menu that selects a producer's client library.
pub fn libraries(model: &Model<'_>, producer: &str) -> Vec<Segment> {
    if !model.may_command() {
        return Vec::new();
    }
    let mut entries = viewkit::libraries::producer_entries(model.run.state(), producer);
    if !entries.is_empty() {
        entries.push(viewkit::libraries::search_entry(producer));
    }
    entries
}

/// Places a producer's library selector and buttons, if they fit. Returns whether the selector was placed.
pub fn place_controls(
    picture: &mut Picture,
    model: &Model<'_>,
    producer: &ProducerSnapshot,
    offers: &Offers,
    rows: [Area; 2],
) -> bool {
    let id = ItemId::producer(&producer.name).to_string();
    let name = model.input.subject.label(&producer.name);
    let button = |verbs: &[Verb]| offers.button(&id, name, verbs);

    // The selector is labeled with the current library.
    let entries = libraries(model, &producer.name);
    let switch = (!entries.is_empty()).then(|| {
        let current = entries.iter().find(|entry| entry.is_on).map_or(tr!("Library"), |entry| &entry.label);
        let style = ButtonStyle::text(current, ButtonVariant::Plain);
        Control::new(format!("{id}/library"), tr!("Library: {name}"), ControlKind::Menu(entries, style))
            .named(Press::MENU.on(&id))
    });

    // A producer that cannot send offers the way out instead.
    let usable = MAIN_VERBS.into_iter().find(|verb| offers.is_possible(*verb));
    let main = match usable {
        Some(Verb::Restart | Verb::Unfreeze) => button(&[Verb::Restart, Verb::Unfreeze]),
        Some(Verb::Abort) | None => button(&[Verb::Send]),
        Some(verb) => button(&[verb]),
    };
    let mut sending = Vec::from_iter(switch.into_iter().chain(main));
    if row_width(&sending) > rows[0].width && sending.len() > 1 {
        sending.remove(0);
    }
    let mut ending = Vec::from_iter([Verb::Commit, Verb::Abort].into_iter().filter_map(|verb| button(&[verb])));

    // Commit and Abort use the second row. With only one row, one set of controls may have to be left out.
    let first = picture.controls.len();
    if rows[1].width > 0.0 {
        fill_row(picture, sending, rows[0]);
        fill_row(picture, ending, rows[1]);
    } else {
        let can_end = offers.is_possible(Verb::Abort);
        let all = [&sending[..], &ending[..]].concat();
        let chosen = if row_width(&all) <= rows[0].width {
            all
        } else if can_end && (model.input.size.is_narrow() || usable == Some(Verb::Abort)) {
            // The last button may not fit, so one that is disabled gives way.
            ending.retain(|control| matches!(control.kind, ControlKind::Button(Action::Run(_), _)));
            ending
        } else {
            sending
        };
        fill_row(picture, chosen, rows[0]);
    }
    picture.controls[first..].iter().any(is_switch)
}

fn is_switch(control: &Control) -> bool {
    matches!(control.kind, ControlKind::Menu(..))
}

fn row_width(controls: &[Control]) -> f32 {
    controls.iter().map(|control| control.natural_width() + gap::SMALL).sum::<f32>() - gap::SMALL
}

/// Places controls in a row. A selector fills the spare width, so that its neighbors do not move when its text changes.
fn fill_row(picture: &mut Picture, mut controls: Vec<Control>, mut row: Area) {
    while row_width(&controls) > row.width {
        controls.pop();
    }
    let growing = if controls.first().is_some_and(is_switch) { 1 } else { controls.len() };
    let spare = (row.width - row_width(&controls)) / growing.max(1) as f32;
    for (index, mut control) in controls.into_iter().enumerate() {
        (control.area, row) =
            row.split_left(control.natural_width() + if index < growing { spare } else { 0.0 }, gap::SMALL);
        picture.controls.push(control);
    }
}
