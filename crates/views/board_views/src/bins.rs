//! Draws the bins (consumers or brokers), the tray of unplaced tiles, and the buttons that fail a rack.
//!
//! This is part of the puzzle in which the learner moves tiles (partitions or replicas) between bins.

use moves::actions::Verb;
use moves::board::BoardKind;
use parts::frame::{self, Frame};
use parts::{Face, client};
use picture::{
    Action, Area, BoardMove, ButtonStyle, ButtonVariant, Control, ControlKind, Dash, Item, Part, Picture, Shade, Tone,
    ViewChange,
};
use picture::{Color, Icon};
use viewkit::{Font, Press, font_size};

use crate::layout::{Cell, Layout, TARGET, TWO_LINES};
use crate::model::Model;
use crate::words;

/// A narrower label has no room for an avatar or an icon.
const SIGN_FROM: f32 = 110.0;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    layout.cells.iter().for_each(|cell| picture.add(bin(model, cell)));
    picture.controls.extend(layout.racks.iter().map(|(rack, area)| rack_button(model, rack, *area)));
}

fn bin(model: &Model<'_>, cell: &Cell) -> Item {
    let id = model.bin_id(cell.bin);
    let tone = if model.is_down(cell.bin) { Tone::Bad } else { Tone::Ink };

    // Outline the bins that accept the held tile, and emphasize the one under the pointer.
    let click = model.put_held(cell.bin);
    let is_open = matches!(click, Some(Action::View(ViewChange::Board(_))));
    let state = if model.is_down(cell.bin) { frame::State::Down } else { frame::State::Plain };
    let body = Frame { state, ..Frame::default() }.outline(cell.area);
    let body = match model.pointer() {
        Some(at) if is_open && cell.area.contains(at) => {
            body.fill(Tone::Accent.shade(Shade::Wash)).stroke(Tone::Accent, 3.0)
        }
        _ if is_open => body.stroke(Tone::Accent, 2.0).dash(Dash::Dashed),
        _ if cell.bin.is_none() => Part { stroke: None, ..body.fill(Color::LANE) },
        _ => body,
    };

    // Lesson text can refer to the bin by its own name or by its rack.
    let mut item = Item::new(id).with(body).with_all(label(model, cell)).named(id, tone).cause();
    if let Some(rack) = cell.bin.and_then(|bin| model.puzzle.bins[bin].rack.as_ref()) {
        item = item.named(format!("rack:{rack}"), tone);
    }

    // Screen readers announce the contents, the subtitle and what the Enter key does.
    let mut spoken = vec![words::contents(model, &model.placement, cell.bin)];
    spoken.extend(details(model, cell.bin).first().map(|detail| format!("({detail})")));
    if is_open && let Some(tile) = model.held {
        spoken.push(format!("Enter: {}.", words::placing(model, tile, cell.bin)));
    }
    Item { click, ..item.label(spoken.join(" ")) }
}

/// A consumer's avatar or a broker's icon if there is room, the title, and a subtitle.
fn label(model: &Model<'_>, cell: &Cell) -> Vec<Part> {
    let (indent, size) = if model.is_narrow { (7.0, font_size::BODY) } else { (12.0, font_size::HEADING) };
    let mut line = cell.label.split_left(indent, 0.0).1;
    let titles = model.titles(cell.bin);
    let mut parts = Vec::new();
    if cell.bin.is_some() && line.width >= SIGN_FROM {
        let sign;
        (sign, line) = line.split_left(28.0, 6.0);
        let face = Face::of_all([titles[1].as_str()]).remove(0);
        match model.kind {
            BoardKind::Replicas => parts.push(Part::icon(Icon::Server, sign.center(), 17.0, Tone::Dim)),
            _ => parts.extend(client::avatar(&face, sign.center(), 14.0, client::State::Running, None)),
        }
    }

    let at = line.at(0.0, 0.5);
    let tone = if model.is_down(cell.bin) { Tone::Bad } else { Tone::Ink };
    let title = |at| Part::from(Font::bold(size).fit(at, &titles, line.width).tone(tone));
    let details = details(model, cell.bin);
    if details.is_empty() || cell.label.height < TWO_LINES || line.width < TARGET {
        parts.push(title(at));
    } else {
        let subtitle = Font::SMALL.fit(at.offset(0.0, 10.0), &details, line.width).dim();
        parts.extend([title(at.offset(0.0, -size / 2.0)), subtitle.into()]);
    }
    parts
}

/// Returns alternative subtitles for a consumer's or broker's box, longest first.
fn details(model: &Model<'_>, place: Option<usize>) -> Vec<String> {
    let puzzle = &model.puzzle;
    let Some(bin) = place.map(|bin| &puzzle.bins[bin]) else { return Vec::new() };
    let tiles = puzzle.tiles_in(&model.placement, place);
    if model.is_down(place) {
        vec!["down".to_owned()]
    } else if model.kind == BoardKind::Replicas {
        bin.rack.iter().map(|rack| format!("rack {rack}")).collect()
    } else if model.has_mixed_subscriptions() {
        let topics = units::list(bin.topics.iter().map(|topic| &puzzle.topics[*topic]));
        let brief =
            if bin.topics.len() == puzzle.topics.len() { "all topics".into() } else { format!("{topics} only") };
        vec![format!("subscribes to {topics}"), brief, topics]
    } else if model.shows_load() {
        let load = boardlab::load(puzzle, tiles);
        vec![format!("{load}% of the records"), format!("{load}%")]
    } else {
        let count = tiles.count();
        vec![units::count(count, "partition"), format!("has {count}")]
    }
}

fn rack_button(model: &Model<'_>, rack: &str, area: Area) -> Control {
    let is_down = model.state.failed_rack.as_deref() == Some(rack);
    let wordings = [format!("Fail rack {rack}"), format!("Fail {rack}"), "Fail".to_owned()];
    let words = Font::BODY_BOLD.choose(&wordings, area.width - 24.0);
    let style = ButtonStyle::text(words, ButtonVariant::Toggle(is_down));
    let kind = ControlKind::Button(Action::View(ViewChange::Board(BoardMove::Fail(rack.to_owned()))), style);
    Control::new(format!("fail:{rack}"), &wordings[0], kind)
        .named(Press::of(if is_down { Verb::RestoreRack } else { Verb::FailRack }).on(&format!("rack:{rack}")))
        .at(Area::around(area.center(), area.width, area.height.min(TARGET)))
}
