//! Draws the partitions as lanes, with the count of their keys.

use messages::{grouped, tr, trn};
use parts::{lane, tag};
use picture::Font;
use picture::font::{self, Face};
use picture::{Area, Dash, Item, Part, Picture, Tone, point, text};

use crate::grid::{DOTS_MAX, Grid, Row};
use crate::outcome::{Change, Outcome};
use crate::overlay::Overlay;
use crate::sentence::key_count;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Plain,
    New,
    /// Only the baseline has it.
    Gone,
    Reserved,
    /// It holds the keys that have no fixed partition.
    Undecided,
}

/// The keys in one row.
#[derive(Clone, Copy, Default)]
struct Tally {
    keys: usize,
    /// Those without a column, and how many of them moved.
    hidden: usize,
    hidden_moved: usize,
}

/// The id of a row's item.
pub fn id(outcome: &Outcome<'_>, row: &Row) -> String {
    if row.partitions.is_empty() { "undecided".to_owned() } else { outcome.map.partition_id(row.partitions.start) }
}

/// The overlay may give a row's count of keys. Otherwise it counts those that have arrived.
pub fn add(
    picture: &mut Picture,
    outcome: &Outcome<'_>,
    grid: &Grid,
    overlay: &dyn Overlay,
    has_arrived: &dyn Fn(usize) -> bool,
) {
    // Count the keys of each row. The columns are in key order, so one pass finds the keys without a column.
    let mut tallies = vec![Tally::default(); grid.rows.len()];
    let mut columns = grid.columns.iter().map(|column| column.key).peekable();
    for (index, placed) in outcome.keys.iter().enumerate() {
        let tally = &mut tallies[grid.row_of(placed.now)];
        let is_hidden = columns.next_if_eq(&index).is_none();
        tally.keys += usize::from(has_arrived(index));
        tally.hidden += usize::from(is_hidden);
        tally.hidden_moved += usize::from(is_hidden && placed.has_moved());
    }

    // Each row gets a lane and, if keys are hidden, a bar. All bars share one scale.
    let most = tallies.iter().map(|tally| tally.hidden).max().unwrap_or(0);
    let mut spare = Vec::new();
    let counts_records = outcome.map.explains_records && grid.span == 1 && has_hidden_records(outcome);
    for (row, tally) in grid.rows.iter().zip(tallies) {
        let kind = kind(outcome, row);
        if kind == Kind::Reserved && !outcome.map.shows_reserved {
            spare.push(row.area);
            continue;
        }
        let keys = overlay.keys_in(row.partitions.clone()).unwrap_or(tally.keys);
        picture.add(lane(outcome, grid, row, kind, keys, overlay.partition_name(row.partitions.start)));
        let exists = !matches!(kind, Kind::Reserved | Kind::Gone);
        if counts_records && exists && kind != Kind::Undecided {
            let records = overlay.records_in(row.partitions.start);
            records
                .and_then(|records| record_count(outcome, grid, row, records))
                .into_iter()
                .for_each(|it| picture.add(it));
        }
        if exists && let Some((x, width)) = grid.overflow {
            let area = Area::new(x, row.area.y, width, row.area.height);
            picture.add(bar(format!("more:{}", id(outcome, row)), area, tally, most));
        }
    }

    // One frame around the unused room says no more than the empty room would.
    if let Some(area) = spare.into_iter().reduce(Area::union) {
        picture.add(Item::new("spare").with(Part::rect(area, 10.0).stroke(Tone::Wire, 1.0).dash(Dash::Dashed)).cause());
    }
}

/// Whether a key has more records than dots, so that a hot key would look like any other.
fn has_hidden_records(outcome: &Outcome<'_>) -> bool {
    outcome.keys.iter().any(|placed| placed.key.records.len() > DOTS_MAX)
}

/// Draws the number of a partition's records below its tag, if the row has room for that.
fn record_count(outcome: &Outcome<'_>, grid: &Grid, row: &Row, records: u64) -> Option<Item> {
    let at = point(row.area.x + grid.title_width - 6.0, row.area.center().y + 22.0);
    let words = text(at, trn!(records, "{records} record", "{records} records")).size(12.0).dim().end();
    let title = Area { width: grid.title_width, ..row.area };
    let fits = grid.title_width >= 100.0 && title.holds(words.bounds());
    fits.then(|| Item::new(format!("records:{}", id(outcome, row))).with(words))
}

fn kind(outcome: &Outcome<'_>, row: &Row) -> Kind {
    let now = outcome.map.mapping.partitions;
    let before = outcome.map.before().map_or(now, |before| before.partitions);
    match row.partitions.start {
        _ if row.partitions.is_empty() => Kind::Undecided,
        first if first >= now.max(before) => Kind::Reserved,
        first if first >= now => Kind::Gone,
        first if first >= before && outcome.change != Change::Comparison => Kind::New,
        _ => Kind::Plain,
    }
}

/// The row's title, in a long and a short form.
fn titles(outcome: &Outcome<'_>, row: &Row, kind: Kind) -> [String; 2] {
    let is_missing = matches!(kind, Kind::Gone | Kind::Reserved);
    let end = if is_missing { row.partitions.end } else { row.partitions.end.min(outcome.map.mapping.partitions) };
    match (row.partitions.start, end.saturating_sub(1)) {
        _ if kind == Kind::Undecided => [tr!("Not by key").to_owned(), "?".to_owned()],
        (first, last) if first == last => [tr!("Partition {partition}", partition = first), format!("P{first}")],
        (first, last) => [tr!("Partitions {first}–{last}"), format!("P{first}–{last}")],
    }
}

fn lane(outcome: &Outcome<'_>, grid: &Grid, row: &Row, kind: Kind, keys: usize, name: Option<String>) -> Item {
    // The kind of row determines its background, its color and the note under its title.
    let counted = key_count(keys);
    let (state, tag, notes) = match kind {
        Kind::Plain => (lane::State::Plain, tag::State::Plain, vec![counted]),
        Kind::New => (
            lane::State::Selected,
            tag::State::Moved,
            vec![format!("{} · {counted}", tr!("New" as "partition")), counted],
        ),
        Kind::Undecided => (lane::State::Follower, tag::State::Unowned, vec![counted]),
        Kind::Gone => (lane::State::Offline, tag::State::Unowned, vec![tr!("Does not exist").to_owned()]),
        Kind::Reserved => (lane::State::Offline, tag::State::Unowned, vec![tr!("Not added yet").to_owned()]),
    };

    // The overlay's name for the partition replaces the long title, but not the screen reader's label.
    let mut titles = titles(outcome, row, kind);
    let is_named = name.is_some();
    let label = tr!("{label}: {value}", label = titles[0], value = notes[0]);
    if kind != Kind::Undecided
        && let Some(name) = name
    {
        // Beside a name such as "orders-0", the short form is only the number.
        if name != format!("P{}", row.partitions.start) {
            titles[1].remove(0);
        }
        titles[0] = if row.partitions.len() == 1 { name } else { titles[1].clone() };
    }

    // Captions can point at the lane by the name of any of its partitions.
    let (head, track) = row.area.split_left(grid.title_width - 2.0, 0.0);
    let names = &titles[usize::from(kind != Kind::Undecided && !is_named)..];
    let item = Item::new(id(outcome, row)).with(Part::rect(row.area, 10.0)).with(lane::track(track, state));
    let mut item = item.with_all(heading(head, names, &notes, tag));
    let is_added = matches!(kind, Kind::New | Kind::Reserved);
    for partition in row.partitions.clone() {
        item = item.named(outcome.map.partition_id(partition), if is_added { Tone::Accent } else { Tone::Ink });
    }
    if is_added {
        item = item.named("new-partitions", Tone::Accent);
    }

    // A partition has to be there before keys can slide into it.
    item.motion.is_cause = kind != Kind::Plain;
    item.label(label)
}

/// A row's tag at the right end of an area. The note stands before it, or else below it.
fn heading(area: Area, names: &[String], notes: &[String], state: tag::State) -> Vec<Part> {
    let room = area.width - 3.0;
    let height = if area.height >= 34.0 && room >= 60.0 { tag::HEIGHT } else { area.height.min(tag::LOW) };
    let name = names.iter().find(|name| tag::width(name, height) <= room).unwrap_or(&names[names.len() - 1]);
    let width = tag::width(name, height).min(room);
    let mut place = Area::new(area.x + room - width, area.center().y - height / 2.0, width, height);

    let mut note = Font::SMALL.whole(place.at(0.0, 0.5).offset(-5.0, 0.0), notes, room - width - 5.0);
    if note.is_none() && area.height >= height + 15.0 {
        note = Font::SMALL.whole(place.at(1.0, 1.0), notes, room);
        place.y -= if note.is_some() { 7.5 } else { 0.0 };
    }
    let tone = if state == tag::State::Moved { Tone::Accent } else { Tone::Dim };
    tag::parts(place, name, state).into_iter().chain(note.map(|note| note.end().tone(tone).into())).collect()
}

/// The keys without a column: those that stayed in gray, then those that moved in color.
fn bar(id: String, area: Area, tally: Tally, most: usize) -> Item {
    let room = area.width - font::width(&format!("+{}", grouped(most)), 12.0, Face::Sans) - 10.0;
    let length = |keys: usize| room.max(0.0) * keys as f32 / most.max(1) as f32;
    let whole = Area::new(area.x, area.center().y - 6.0, length(tally.hidden), 12.0);
    let moved = whole.split_right(length(tally.hidden_moved), 0.0).0;
    let words = if tally.hidden == 0 { String::new() } else { format!("+{}", grouped(tally.hidden)) };
    Item::new(id)
        .with(Part::rect(whole, 3.0).fill(Tone::Wire))
        .with(Part::rect(moved, 3.0).fill(Tone::Accent))
        .with(text(whole.at(1.0, 0.5).offset(5.0, 0.0), words).size(12.0).dim())
}
