//! Lays out the client cards that have a menu for injecting faults. Also places the controls on producer cards.
//!
//! A card is the box that represents a client.

use engine::snapshot::ProducerSnapshot;
use messages::tr;
use moves::actions::Verb;
use picture::{
    Action, Area, ButtonStyle, ButtonVariant, Control, ControlKind, Icon, Item, ItemId, Part, Picture, Segment, Tone,
};
use viewkit::layout::{Extent, Priority, Row, Section, Stack};
use viewkit::{Input, Offers, Press, gap};

use super::model::{Model, Producer};

/// The height of a card when the cards are arranged in a row. Such a card shows the client's name and one more line.
pub const IN_ROW: Extent = Extent::new(54.0, 61.0);
/// The height of a status line that can hold a countdown.
pub const COUNTDOWN: f32 = 20.0;
const PADDING: Extent = Extent::new(1.0, 5.0);

/// The preferred heights of the lines under a card's name. Unused lines have zero height.
pub struct Wanted {
    /// The line spacing, from 0 (minimum) to 1 (preferred).
    growth: f32,
    status: Extent,
    rows: [Extent; 2],
}

/// The areas of a card's lines. Lines that do not fit have zero width.
#[derive(Clone, Copy)]
pub struct Lines {
    pub name: Area,
    pub status: Area,
    /// The rows for controls or partitions.
    pub rows: [Area; 2],
}

pub fn of_producer(model: &Model<'_>, producer: &Producer<'_>) -> Wanted {
    let is_transactional =
        model.run.last.producers.iter().any(|it| *it.name == *producer.name && it.transactional_id.is_some());
    let controls = Extent::new(25.0, 33.0).only_if(model.may_command());
    Wanted { growth: growth(model), status: status_line(model), rows: [controls, controls.only_if(is_transactional)] }
}

pub fn of_consumer(model: &Model<'_>) -> Wanted {
    Wanted { growth: growth(model), status: status_line(model), rows: [Extent::new(23.0, 27.0), Extent::ZERO] }
}

fn status_line(model: &Model<'_>) -> Extent {
    if model.is_compact() { Extent::new(16.0, 20.0) } else { Extent::fixed(COUNTDOWN) }
}

fn growth(model: &Model<'_>) -> f32 {
    if model.is_compact() { 0.35 } else { 1.0 }
}

impl Wanted {
    const NAME: Extent = Extent::new(20.0, 28.0);

    pub fn height(&self) -> Extent {
        let all = Wanted::NAME + self.status + self.rows[0] + self.rows[1] + PADDING;
        Extent::new((Wanted::NAME + PADDING).min + self.rows[0].min.max(self.status.min), all.at(self.growth))
    }

    pub fn lines(&self, card: Area) -> Lines {
        let needed = Priority::Touched { rank: 0 };
        let rows = [
            (Wanted::NAME, needed),
            (self.status, Priority::Idle),
            (self.rows[0], needed),
            (self.rows[1], Priority::Normal),
        ];
        let rows = rows.map(|(size, priority)| Row { size, priority }).into();
        let sections = vec![Section { rows, foot: PADDING, ..Section::default() }];
        let fitted = Stack { sections, gap: Extent::ZERO, note: 0.0, rows_max: usize::MAX }.fit(card.height + 0.01);
        let inner = card.inset(if card.width >= 190.0 { 11.0 } else { 7.0 }, 0.0);
        let mut lines = [Area::default(); 4];
        for (line, span) in fitted.sections.iter().flat_map(|it| &it.rows).filter(|(_, span)| span.length > 0.0) {
            lines[*line] = span.row_of(inner);
        }
        let [name, status, first, second] = lines;
        let padded = |row: Area| row.inset(0.0, 0.5 + 2.0 * fitted.growth);
        Lines { name, status, rows: [first, second].map(padded) }
    }
}

/// Places a button at the right end of `line`. The button opens an item's menu or its card of actions.
pub fn place_more(picture: &mut Picture, input: &Input<'_>, (item, title): (&str, &str), line: &mut Area) {
    if !viewkit::buttons::has_any(input.subject) {
        return;
    }
    let style = ButtonStyle { variant: ButtonVariant::Link, ..ButtonStyle::icon(Icon::More) };
    let kind = ControlKind::Button(Action::Select(item.to_owned()), style);
    let button =
        Control::new(format!("{item}/more"), tr!("More: {title}"), kind).named(Press::CLICK.on(item).titled(item));
    let area;
    (area, *line) = line.split_right(button.natural_width(), 0.0);
    picture.controls.push(button.at(Area::around(area.center(), area.width, area.height.min(24.0))));
}

/// Outlines the item whose menu is open. Partitions and links draw their own selection.
pub fn draw_selection(picture: &mut Picture, input: &Input<'_>) {
    let Some(item) = input.subject.selection.as_deref().and_then(|id| picture.item(id)) else { return };
    if !matches!(item.id.parse(), Ok(ItemId::Partition(_) | ItemId::Link { .. })) {
        let outline = Part::rect(item.bounds().inset(-2.0, -2.0), 12.0).stroke(Tone::Accent, 2.0);
        picture.add(Item::new(format!("selected:{}", item.id)).with(outline).cause());
    }
}

/// Returns the entries of the menu that selects a producer's client library.
pub fn libraries(model: &Model<'_>, producer: &str) -> Vec<Segment> {
    if model.may_command() { viewkit::libraries::producer_entries(model.run.state(), producer) } else { Vec::new() }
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
            .named(Press::ACTIONS_MENU.on(&id))
    });

    // A producer that has stopped offers to restart or unfreeze instead of sending.
    let revive = button(&[Verb::Restart, Verb::Unfreeze]);
    let sending = Vec::from_iter(switch.into_iter().chain(revive.or_else(|| button(&[Verb::Send]))));
    let ending = Vec::from_iter([Verb::Commit, Verb::Abort].into_iter().filter_map(|verb| button(&[verb])));

    // Commit and Abort use the second row. With only one row, one set of controls may have to be left out.
    let first = picture.controls.len();
    if rows[1].width > 0.0 {
        fill_row(picture, sending, rows[0]);
        fill_row(picture, ending, rows[1]);
    } else {
        let all = [&sending[..], &ending[..]].concat();
        let chosen = if row_width(&all) <= rows[0].width {
            all
        } else if model.input.size.is_narrow() && !ending.is_empty() {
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
