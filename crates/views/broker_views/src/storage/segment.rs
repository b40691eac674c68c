//! One segment as a card: its file name, its batches and its index files, in as much detail as fits.

use std::ops::Range;

use engine::log_view::SegmentView;
use picture::{Area, Dash, Face, Icon, Item, Part, Picture, Shade, Tone, font, marks, point, text};
use units::{bytes, count, grouped};
use viewkit::{font_size, gap};

use super::model::Model;
use super::query::Query;
use super::widgets::{ACTIVE, DATA, SEARCH, file_name, line, note, placeholder};
use super::wording::offsets;

/// Up to this many batches are drawn one by one.
const BLOCKS_MAX: u64 = 24;
/// Cards from this height on list their files with sizes, and from this one on have a status line.
const LISTING_MIN: f32 = 210.0;
const STATUS_MIN: f32 = 70.0;

/// The part that a segment plays in the picture.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Plain,
    /// A lookup has picked it, and goes on with the index that has this ending.
    Chosen(&'static str),
    PassedOver,
}

/// The segments that get a card when `slots` fit: the newest, or those around `wanted`. If some are left out, one slot
/// is left for [`more`].
pub fn window(count: usize, slots: usize, wanted: Option<usize>) -> Range<usize> {
    let shown = if count <= slots { count } else { slots - 1 };
    let first = wanted.map_or(count, |wanted| wanted.saturating_sub(shown / 2)).min(count - shown);
    first..first + shown
}

/// The card that stands for the segments without one.
pub fn more(model: &Model<'_>, hidden: usize, area: Area) -> Item {
    let wordings = [count(hidden, "more segment"), format!("{hidden} more")];
    let words = note(area.center(), &wordings, area.width - 8.0).middle();
    Item::new("more-segments").with(marks::lane(area)).with(words).label(&wordings[0]).inside(model.id())
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, segment: &SegmentView, area: Area, role: Role) {
    let has_indexes = model.input.subject.shows("indexes") || matches!(role, Role::Chosen(_));
    let (is_listing, has_status) = (has_indexes && area.height >= LISTING_MIN, area.height >= STATUS_MIN);
    let padding = if is_listing { 14.0 } else { ((area.height - 35.0) / 2.0).clamp(0.0, 4.0) };
    let inner = area.inset(if area.width >= 200.0 { 12.0 } else { 6.0 }, padding);
    let (name, rest) =
        inner.split_top((inner.height * 0.3).clamp(16.0, 26.0), if is_listing { gap::LARGE } else { 0.0 });
    let (bar, rest) = match has_status {
        true => rest.split_top(
            if is_listing { (rest.height - 134.0).max(48.0) } else { rest.height - 26.0 },
            if is_listing { 10.0 } else { 3.0 },
        ),
        false => rest.split_top(rest.height - 1.0, 0.0),
    };
    let (status, listing) = rest.split_top(22.0, 10.0);
    let (word, _, state_tone) = state_of(segment);
    let icon = if segment.is_active { Icon::Key(0) } else { Icon::Lock };
    let status_at = if has_status { status } else { bar }.at(0.0, 0.5);
    let (icon, word_at) = (Part::icon(icon, status_at.offset(6.0, 0.0), 11.0, state_tone), status_at.offset(16.0, 0.0));
    let card = card(model, segment, area, role)
        .with(file_name(name.at(0.0, 0.5), segment.base_offset, ".log", name.width))
        .with(icon.opacity(if has_status { 1.0 } else { 0.0 }))
        .with(text(word_at, if has_status { word } else { "" }).size(font_size::SMALL).bold().tone(state_tone));
    picture.add(if let Role::Chosen(_) = role { card.named("chosen", SEARCH) } else { card });
    draw_batches(picture, model, segment, bar, role);
    if is_listing {
        list_files(picture, segment, listing);
    } else if has_status && has_indexes {
        name_files(picture, segment, status.split_left(64.0, 0.0).1, role);
    }
}

/// Its word, name and color.
fn state_of(segment: &SegmentView) -> (&'static str, &'static str, Tone) {
    if segment.is_active { ("Active", "active", ACTIVE) } else { ("Closed", "closed", Tone::Dim) }
}

/// Without any words.
pub fn card(model: &Model<'_>, segment: &SegmentView, area: Area, role: Role) -> Item {
    let (tone, body) = match role {
        Role::Chosen(_) => (SEARCH, marks::tinted_card(area, SEARCH).stroke(SEARCH, 1.75)),
        Role::Plain if segment.is_active => (ACTIVE, marks::card(area).stroke(ACTIVE.shade(Shade::Vivid), 1.75)),
        _ => (Tone::Ink, marks::card(area)),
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
        .on_click(Query::offset(middle).action())
}

pub fn contents(segment: &SegmentView) -> String {
    segment.last_offset.map_or("empty".to_owned(), |last| offsets(segment.base_offset, last))
}

/// The bytes that a full bar stands for: `segment.bytes`, unless the segments would be slivers on that scale.
fn capacity(model: &Model<'_>) -> f32 {
    let segments = model.log.segments.iter();
    let largest = segments.clone().map(|segment| segment.size_bytes).max().unwrap_or(0) as f32;
    let batch = segments.map(|segment| segment.size_bytes / segment.batch_count.max(1)).max().unwrap_or(0) as f32;
    let roomy = largest.max(batch * 8.0).max(1.0);
    let limit = model.number("segment.bytes").unwrap_or(0) as f32;
    if limit <= roomy * 4.0 { limit.max(largest).max(1.0) } else { roomy }
}

fn draw_batches(picture: &mut Picture, model: &Model<'_>, segment: &SegmentView, bar: Area, role: Role) {
    let (scale, fill) = (
        bar.width / capacity(model),
        match role {
            Role::Plain => DATA.shade(Shade::Soft),
            Role::Chosen(_) => SEARCH.shade(Shade::Soft),
            Role::PassedOver => Tone::Dim.shade(Shade::Tint),
        },
    );
    let has_blocks = role == Role::Plain && (1..=BLOCKS_MAX).contains(&segment.batch_count);
    let width = if model.is_diagram && segment.size_bytes > 0 { bar.width } else { segment.size_bytes as f32 * scale };
    let filled = bar.split_left(if has_blocks { 0.0 } else { width }, 0.0).0;
    let first = grouped(segment.base_offset);
    let wordings = match segment.last_offset {
        _ if has_blocks => vec![],
        // The basic form has what a directory listing has: names and sizes.
        Some(_) if !model.input.subject.shows("indexes") => vec![bytes(segment.size_bytes)],
        Some(last) => vec![contents(segment), format!("{first} to {}", grouped(last)), format!("from {first}")],
        None => vec!["empty".to_owned()],
    };
    let words = line(bar.at(0.0, 0.5).offset(6.0, 0.0), &wordings, font_size::SMALL, Face::Bold, bar.width - 8.0);
    // An outline reads as the segment's capacity, so it is drawn only on the scale of `segment.bytes`.
    let is_to_scale = model.number("segment.bytes").is_some_and(|limit| limit as f32 <= capacity(model));
    let outline = Part::rect(bar, 6.0);
    let item = Item::new(format!("bytes:{}", segment.base_offset))
        .with(if is_to_scale { outline.stroke(Tone::Wire, 1.0).dash(Dash::Dashed) } else { outline })
        .with(Part::rect(filled, 6.0).fill(fill));
    picture.add(item.with(words));
    for batch in if has_blocks { model.batches(segment.base_offset) } else { Vec::new() } {
        let width = (batch.size_bytes as f32 * scale - 2.0).max(0.5);
        let block = Area::new(bar.x + batch.position as f32 * scale + 1.0, bar.y + 2.0, width, bar.height - 4.0);
        let number =
            line(block.center(), &[batch.base_offset.to_string()], font_size::SMALL, Face::Bold, block.width - 1.0);
        let item = Item::new(format!("batch:{}", batch.base_offset))
            .with(Part::rect(block, 4.0).fill(fill))
            .with_all((block.height >= 15.0).then(|| number.middle()))
            .enters_from(point(bar.right() - width / 2.0, block.center().y))
            .on_click(Query::offset(batch.base_offset).action());
        picture.add(item);
    }
}

/// The files beside the log: ending and entries. The transaction index exists only if it has any.
fn indexes(segment: &SegmentView) -> impl DoubleEndedIterator<Item = (&'static str, usize)> {
    let always = [("index", segment.offset_index.len()), ("timeindex", segment.time_index.len())];
    always.into_iter().chain((!segment.aborted.is_empty()).then_some(("txnindex", segment.aborted.len())))
}

fn file(segment: &SegmentView, ending: &str, entries: usize) -> (Item, Tone) {
    let tone = if ending == "txnindex" { Tone::Bad } else { SEARCH };
    let item = Item::new(format!("{ending}:{}", segment.base_offset)).named(ending, tone);
    let label = format!(".{ending} file with {}", count(entries, "entry"));
    (item.label(label).inside(format!("segment:{}", segment.base_offset)), tone)
}

fn list_files(picture: &mut Picture, segment: &SegmentView, area: Area) {
    let row = |place: usize| area.split_top(area.height.min(96.0), 0.0).0.row(place, 3, gap::SMALL);
    for (place, (ending, entries)) in indexes(segment).enumerate() {
        let ((item, tone), row) = (file(segment, ending, entries), row(place));
        let name =
            text(row.at(0.0, 0.5).offset(8.0, 0.0), format!(".{ending}")).size(font_size::SMALL).mono().tone(tone);
        let size = [count(entries, "entry")];
        let size = note(row.at(1.0, 0.5).offset(-8.0, 0.0), &size, row.width - name.width() - 20.0).end();
        picture.add(item.with(Part::rect(row, 6.0).fill(tone.shade(Shade::Wash))).with(name).with(size));
    }
    if segment.is_active && segment.aborted.is_empty() {
        picture.add(placeholder("txnindex", row(2), Tone::Bad));
    }
}

pub fn endings_width(segment: &SegmentView) -> f32 {
    indexes(segment).map(|(ending, _)| font::width(&format!(".{ending}"), font_size::SMALL, Face::Mono) + 10.0).sum()
}

/// The endings in one line, as many as fit. A lookup that has no room for all names only the one that it uses.
pub fn name_files(picture: &mut Picture, segment: &SegmentView, mut room: Area, role: Role) {
    if segment.is_active && segment.aborted.is_empty() {
        picture.add(placeholder("txnindex", room, Tone::Bad));
    }
    let names_all = role == Role::Plain || endings_width(segment) - gap::TIGHT <= room.width;
    for (ending, entries) in indexes(segment).rev() {
        let name = text(room.center(), format!(".{ending}")).size(font_size::SMALL).mono().middle();
        if name.width() + 8.0 > room.width || !(names_all || role == Role::Chosen(ending)) {
            continue;
        }
        let area;
        (area, room) = room.split_right(name.width() + 8.0, gap::TIGHT);
        let (item, tone) = file(segment, ending, entries);
        let (fill, ink) = match role {
            // A lookup by time needs the offset index too.
            Role::Chosen(used) if used == ending || ending == "index" => (tone.shade(Shade::Text), Tone::Panel),
            Role::Plain => (tone.shade(Shade::Wash), tone),
            _ => (Tone::Ink.shade(Shade::Trace), Tone::Dim),
        };
        let name = picture::Text { at: area.center(), ..name.tone(ink) };
        picture.add(item.with(Part::rect(area.inset(0.0, 1.0), 6.0).fill(fill)).with(name));
    }
}
