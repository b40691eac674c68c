//! Draws a segment as a lane that shows its state and its index files.

use engine::log_view::SegmentView;
use parts::lane;
use picture::{Area, Icon, Item, Part, Picture, Shade, Text, Tone};
use units::{bytes, count, grouped};
use viewkit::{Font, font_size, gap, logs};

use super::model::Model;
use super::query::{Query, showing};
use super::widgets::{ACTIVE, SEARCH, file_name, line};
use super::wording::offsets;

/// The minimum width at which index files show their entry counts.
const ENTRIES_MIN: f32 = 510.0;
/// The minimum height of a card with a status line.
const STATUS_MIN: f32 = 70.0;

/// A segment's role in an offset or timestamp lookup.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Plain,
    /// The lookup chose this segment. The string is the extension of the index file that is searched next.
    Chosen(&'static str),
    PassedOver,
}

/// Draws a segment's card during an offset or timestamp lookup. `role` says whether the lookup chose the segment.
pub fn draw(picture: &mut Picture, model: &Model<'_>, segment: &SegmentView, area: Area, role: Role) {
    let is_chosen = role != Role::PassedOver;
    let has_status = area.height >= STATUS_MIN;
    let inner = area.inset(if area.width >= 200.0 { 12.0 } else { 6.0 }, ((area.height - 35.0) / 2.0).clamp(0.0, 4.0));
    let (name, rest) = inner.split_top((inner.height * 0.3).clamp(16.0, 26.0), 0.0);
    let (bar, status) = rest.split_top(rest.height - if has_status { 25.0 } else { 1.0 }, 3.0);
    let mut card =
        card(model, segment, area, role).with(file_name(name.at(0.0, 0.5), segment.base_offset, ".log", name.width));
    if has_status {
        card = card.with_all(badge(segment, status, &[state_of(segment).0]));
    }
    picture.add(if is_chosen { card.named("chosen", SEARCH) } else { card });
    let fill = if is_chosen { SEARCH.shade(Shade::Soft) } else { Tone::Dim.shade(Shade::Tint) };
    let filled = Part::rect(bar, 6.0).fill(fill).opacity(segment.size_bytes.min(1) as f32);
    picture.add(Item::new(format!("bytes:{}", segment.base_offset)).with(filled).with(caption(model, segment, bar)));
    if has_status && (is_chosen || model.input.subject.shows("indexes")) {
        name_files(picture, segment, status.split_left(64.0, 0.0).1, role);
    }
}

/// Draws an icon and a label in the color of the segment's state.
pub fn badge(segment: &SegmentView, row: Area, wordings: &[&str]) -> [Part; 2] {
    let at = row.at(0.0, 0.5);
    let tone = state_of(segment).2;
    let icon = Part::icon(if segment.is_active { Icon::Arrow } else { Icon::Lock }, at.offset(5.0, 0.0), 11.0, tone);
    [icon, line(at.offset(15.0, 0.0), wordings, Font::SMALL_BOLD, row.width - 12.0).tone(tone).into()]
}

/// Returns the label of a segment's state, the name by which lessons refer to that state, and its color.
pub fn state_of(segment: &SegmentView) -> (&'static str, &'static str, Tone) {
    if segment.is_active { ("Active", "active", ACTIVE) } else { ("Closed", "closed", Tone::Dim) }
}

/// Returns a segment's frame, without text.
pub fn card(model: &Model<'_>, segment: &SegmentView, area: Area, role: Role) -> Item {
    let (tone, body) = match role {
        Role::Chosen(_) => (SEARCH, lane::track(area, lane::State::Selected).stroke(SEARCH, 1.75)),
        _ => (Tone::Ink, lane::track(area, lane::State::Plain)),
    };
    let (word, state, state_tone) = state_of(segment);
    let id = format!("segment:{}", segment.base_offset);
    let middle = segment.base_offset.midpoint(segment.last_offset.unwrap_or(segment.base_offset));
    Item::new(&id)
        .with(body)
        .named(&id, tone)
        .named(state, state_tone)
        .label(format!("{word} segment {}: {}, {}", segment.base_offset, contents(segment), bytes(segment.size_bytes)))
        .inside(model.id())
        .on_click(showing(Query::offset(middle)))
}

fn contents(segment: &SegmentView) -> String {
    segment.last_offset.map_or("empty".to_owned(), |last| offsets(segment.base_offset, last))
}

/// Returns the label for a bar that represents a whole segment.
pub fn caption(model: &Model<'_>, segment: &SegmentView, bar: Area) -> Text {
    let first = grouped(segment.base_offset);
    let wordings = match segment.last_offset {
        // A lesson's step may ask which segment has an offset, so it shows a plain directory listing.
        Some(_) if model.is_in_lesson() && !model.input.subject.shows("indexes") => vec![bytes(segment.size_bytes)],
        Some(last) => vec![contents(segment), format!("{first} to {}", grouped(last)), format!("from {first}")],
        None => vec![contents(segment)],
    };
    line(bar.at(0.0, 0.5).offset(6.0, 0.0), &wordings, Font::SMALL_BOLD, bar.width - 8.0)
}

/// Returns the extension and entry count of each index file. The transaction index exists only if it has entries.
fn indexes(segment: &SegmentView) -> impl DoubleEndedIterator<Item = (&'static str, usize)> {
    let always = [("index", segment.offset_index.len()), ("timeindex", segment.time_index.len())];
    always.into_iter().chain((!segment.aborted.is_empty()).then_some(("txnindex", segment.aborted.len())))
}

pub fn endings_width(segment: &SegmentView) -> f32 {
    indexes(segment).map(|(ending, _)| Font::mono(font_size::SMALL).width(&format!(".{ending}")) + 10.0).sum()
}

/// Draws the extensions of the index files on one line. If space is short, only the index used by the lookup is shown.
pub fn name_files(picture: &mut Picture, segment: &SegmentView, mut room: Area, role: Role) {
    if segment.is_active && segment.aborted.is_empty() {
        logs::keep_name(picture, "txnindex", room, Tone::Ink);
    }
    let names_all = role == Role::Plain || endings_width(segment) - gap::TIGHT <= room.width;
    let has_entries = room.width >= ENTRIES_MIN;

    // The labels are placed from right to left, and those that do not fit are skipped.
    for (ending, entries) in indexes(segment).rev() {
        let entries = count(entries, "entry");
        let size = if has_entries { format!(" {entries}") } else { String::new() };
        let name = Font::SMALL.text(room.center(), format!(".{ending}{size}")).mono().middle();
        if name.width() + 8.0 > room.width || !(names_all || role == Role::Chosen(ending)) {
            continue;
        }
        let area;
        (area, room) = room.split_right(name.width() + 8.0, gap::TIGHT);
        let tone = if role == Role::Plain { Tone::Ink } else { SEARCH };
        let item = Item::new(format!("{ending}:{}", segment.base_offset)).named(ending, tone);
        let item =
            item.label(format!(".{ending} file with {entries}")).inside(format!("segment:{}", segment.base_offset));
        let (fill, ink) = match role {
            // A lookup by time needs the offset index too.
            Role::Chosen(used) if used == ending || ending == "index" => (tone.shade(Shade::Text), Tone::Panel),
            Role::Plain => (Tone::Panel.into(), tone),
            _ => (Tone::Ink.shade(Shade::Trace), Tone::Dim),
        };
        let name = Text { at: area.center(), ..name.tone(ink) };
        picture.add(item.with(Part::rect(area.inset(0.0, 1.0), 6.0).fill(fill)).with(name));
    }
}
