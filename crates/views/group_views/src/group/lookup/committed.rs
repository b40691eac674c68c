//! The layer `offsets`: what the group has stored in its partition of `__consumer_offsets`.

use engine::Snapshot;
use messages::tr;
use picture::{Area, Item, Picture, Tone, marks};
use viewkit::{Font, Input, font_size, gap, shapes};

use super::Lookup;
use crate::group::{OFFSETS_LAYER, is_named, rows};
use crate::ownership::OFFSETS;

const PADDING: f32 = 8.0;
const TITLE_HEIGHT: f32 = 20.0;
const ROW_HEIGHT: f32 = 26.0;
/// The list is limited to this many rows, and counts the other partitions.
const ROWS_MAX: usize = 4;
/// The height of a list with one row.
pub const HEIGHT_MIN: f32 = 2.0 * PADDING + TITLE_HEIGHT + ROW_HEIGHT;
/// A cell has room for the note about the partitions that are left out.
const CELL_WIDTH_MIN: f32 = 96.0;
const NAME_FONT: Font = Font::mono(font_size::BODY);

/// The offset that the group has committed for one partition.
struct Commit {
    partition: String,
    offset: String,
}

fn commits(snapshot: &Snapshot, group: &str) -> Vec<Commit> {
    let stored = snapshot.group_offsets.iter().filter(|it| &*it.group == group).flat_map(|it| &it.committed);
    stored.map(|(partition, offset)| Commit { partition: partition.to_string(), offset: offset.to_string() }).collect()
}

/// How many cells fit side by side in a list of this width. The widest commit decides.
fn column_count(commits: &[Commit], width: f32) -> usize {
    let names = NAME_FONT.widest(commits.iter().map(|commit| &commit.partition));
    let offsets = Font::BODY_BOLD.widest(commits.iter().map(|commit| &commit.offset));
    let cell_width = (names + offsets + 4.0 * PADDING).max(CELL_WIDTH_MIN);
    let count = (width - 2.0 * PADDING + gap::SMALL) / (cell_width + gap::SMALL);
    (count as usize).max(1)
}

/// The height that the list needs at the end of the run, so that it does not grow during play. It is zero without the
/// layer.
pub fn height(input: &Input<'_>, group: &str) -> f32 {
    if !is_named(input.subject, OFFSETS_LAYER) {
        return 0.0;
    }
    let last = commits(input.run().last, group);
    let columns = column_count(&last, rows::within_margins(input.size).width);
    let row_count = last.len().div_ceil(columns).clamp(1, ROWS_MAX);
    HEIGHT_MIN + (row_count - 1) as f32 * ROW_HEIGHT
}

/// Adds a card with one cell for each partition, and ends the picture's summary with the same list.
pub fn draw(picture: &mut Picture, lookup: &Lookup<'_>, area: Area) {
    let run = lookup.input.run();
    let current = commits(run.snapshot, lookup.group);
    let (title_line, body) = area.inset(PADDING, PADDING).split_top(TITLE_HEIGHT, 0.0);

    // The title says where the offsets are stored.
    let partition = format!("{OFFSETS}-{}", lookup.number);
    let titles = [tr!("Committed offsets in {partition}"), tr!("Committed offsets").to_owned()];
    let card = Item::new("committed")
        .with(parts::frame::Frame::default().outline(area))
        .with(Font::SMALL_BOLD.left(title_line, &titles));
    let card = card.named("committed", Tone::Accent).label(&titles[0]);
    if current.is_empty() {
        let sentence = tr!("No offset is committed yet.");
        picture.add(card.with(Font::BODY.left(body, &[sentence]).dim()));
        picture.summary = messages::sentences(&picture.summary, &sentence);
        return;
    }
    picture.add(card);

    // If not all partitions fit, the last cell counts the others.
    let columns = column_count(&current, area.width).min(column_count(&commits(run.last, lookup.group), area.width));
    let row_count = (((body.height + 1.0) / ROW_HEIGHT) as usize).max(1);
    let cell_count = columns * row_count;
    let shown_count = if current.len() > cell_count { cell_count - 1 } else { current.len() };
    let cell = |index: usize| {
        let row = Area { y: body.y + (index / columns) as f32 * ROW_HEIGHT, height: ROW_HEIGHT, ..body };
        row.column(index % columns, columns, gap::SMALL).inset(0.0, 2.0)
    };
    for (index, commit) in current.iter().take(shown_count).enumerate() {
        picture.add(commit_item(commit, cell(index)));
    }
    if shown_count < current.len() {
        let hidden = [(current.len() - shown_count, "partition")];
        picture.add(shapes::omitted("committed:more", cell(shown_count), &hidden).inside("committed"));
    }

    let offsets = messages::list(current.iter().take(shown_count.max(1)).map(describe));
    picture.summary = messages::sentences(&picture.summary, &tr!("The committed offsets include {offsets}."));
}

fn describe(commit: &Commit) -> String {
    tr!("offset {offset} of {partition}", offset = commit.offset, partition = commit.partition)
}

fn commit_item(commit: &Commit, cell: Area) -> Item {
    let id = format!("committed:{}", commit.partition);
    let offset_width = Font::BODY_BOLD.width(&commit.offset);
    let (offset_area, name_area) = cell.inset(PADDING, 0.0).split_right(offset_width, PADDING);
    let name = NAME_FONT.left(name_area, &[&commit.partition]);
    let offset = Font::BODY_BOLD.text(offset_area.at(1.0, 0.5), &commit.offset).end().tone(Tone::Accent);
    let item = Item::new(&id).with(marks::lane(cell)).with(name).with(offset);
    item.named(id, Tone::Accent).label(describe(commit)).inside("committed")
}
