//! Draws a group's title and the number of partitions that moved in the latest rebalance.
//!
//! Lessons can refer to these parts of the picture: `run:N` and `group:ID` (the title), and `moved:N` (the count).

use messages::{tr, trn};
use picture::{Area, Item, ItemId, Part, Picture, Size, Tone, point};
use viewkit::{Font, font_size, gap};

use super::arrangement::Grid;
use super::layout::Layout;
use super::model::Model;
use super::{menu, tiles, waits};
use crate::ownership::topics;

/// Each moved partition is drawn as a square, unless more than this many partitions moved.
const SQUARES_MAX: usize = 8;
/// The maximum number of members whose partition counts are listed.
const LISTED_MAX: usize = 4;

/// Draws the title and one status beside it. In order of priority, the status shows unassigned partitions, a countdown,
/// or the number of moved partitions.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, name: &str, number: usize) {
    let (item, room) = title(picture.size, layout.title, name);
    let item = item.named(format!("run:{number}"), Tone::Ink).named(ItemId::group(model.roster.group), Tone::Ink);
    let item = if layout.has_badge { item } else { item.named("coordinator", Tone::Ink) };
    picture
        .add(menu::for_group(item.label(tr!("{heading}. {detail}", heading = name, detail = result(model)[0])), model));

    // Unowned partitions that have no slot on a card are drawn beside the title, if they fit on one line.
    let mut rows = model.unowned();
    let has_slot = |row: usize| layout.arrangement.slots.is_some() && model.partitions[row].origin.is_some();
    rows.retain(|&row| model.partitions[row].is_in_transit() && !has_slot(row));
    let grid = Grid::fit(room.inset(0.0, 2.0), rows.len(), layout.demand.tile, Size::new(48.0, 26.0));
    let has_tiles = !rows.is_empty() && grid.rows == 1 && grid.cell.width >= 12.0;
    if has_tiles {
        for (index, &row) in rows.iter().enumerate() {
            let area = grid.place(room.split_right(grid.size().width, 0.0).0, index);
            picture.add(tiles::waiting(model, row, area).inside("coordinator"));
        }
    }

    // The count of moved partitions is left empty if tiles or a countdown occupy its place.
    let may_wait = rows.is_empty() && !layout.has_badge && !model.input.subject.may_adjust("commands");
    let end = room.split_right(room.width.min(240.0), 0.0).0;
    let has_countdown = may_wait && !waits::draw(picture, model, end, &[], "").is_empty();
    let count = if has_tiles || has_countdown {
        tally(room, &[], 0)
    } else {
        tally(room, &wordings(model, name), moved(model)).omitting(rows.len() as u64, "partition")
    };
    picture.add(count.named(format!("moved:{number}"), Tone::Ink));
}

/// Returns a group's title and the free area beside it.
pub fn title(size: Size, line: Area, name: &str) -> (Item, Area) {
    let title = Font::bold(if size.is_narrow() { font_size::BODY } else { font_size::TITLE }).left(line, &[name]);
    let room = line.split_left(title.width(), 0.0).1;
    (Item::new("coordinator").with(title), room.split_right(room.width - gap::SMALL, 0.0).0)
}

/// Whether a group has a default name such as "group-1".
pub fn is_numbered(group: &str) -> bool {
    group.starts_with("group-")
}

/// Returns long and short descriptions of the group's topics and its latest rebalance.
///
/// The longest description includes the group's name, unless `title` already contains it.
fn wordings(model: &Model<'_>, title: &str) -> Vec<String> {
    let group = model.roster.group;
    let topics = model.ledger.topic_names();
    let [long, short] = result(model);
    if topics.is_empty() {
        return vec![long, short];
    }
    let read = tr!("{label}: {value}", label = topics::list(&topics), value = long);
    let brief = tr!("{label}: {value}", label = messages::list(&topics), value = short);

    // Titles that name runs all stand for the same topics, so the result matters more than the topics' names.
    if title.ends_with(group) {
        return vec![read, brief, long, short];
    }
    let named = (!is_numbered(group)).then(|| format!("{} · {read}", tr!("Group {group}")));
    named.into_iter().chain([read, long, brief, short]).collect()
}

/// Returns the number of partitions that have moved in the latest rebalance.
pub fn moved(model: &Model<'_>) -> usize {
    let since = model.latest_change();
    (0..model.partitions.len()).filter(|&row| model.has_moved(row, since)).count()
}

/// Describes the result of the latest rebalance, in a long and a short form.
pub fn result(model: &Model<'_>) -> [String; 2] {
    let partitions = |count: usize| trn!(partitions = count, "{partitions} partition", "{partitions} partitions");
    match (moved(model), model.owned_count(), model.unowned().len()) {
        (0, 0, all) => [
            trn!(partitions = all, "{partitions} unassigned partition", "{partitions} unassigned partitions"),
            trn!(partitions = all, "{partitions} unassigned", "{partitions} unassigned"),
        ],
        (0, owned, 0) if (2..=LISTED_MAX).contains(&model.members.len()) && model.members[1].record.is_some() => [
            // Translators: {counts} says how many each member has, such as "4 and 2".
            trn!(
                partitions = owned,
                "{partitions} partition, split {counts}",
                "{partitions} partitions, split {counts}",
                counts = model.split()
            ),
            model.split(),
        ],
        (0, owned, 0) => [partitions(owned), partitions(owned)],
        (0, _, unowned) if model.partitions.iter().filter(|place| place.keeper.is_some()).count() == unowned => [
            trn!(partitions = unowned, "{partitions} partition reserved", "{partitions} partitions reserved"),
            trn!(partitions = unowned, "{partitions} reserved", "{partitions} reserved"),
        ],
        (0, _, unowned) => [
            trn!(
                partitions = unowned,
                "{partitions} partition without an owner",
                "{partitions} partitions without an owner"
            ),
            trn!(partitions = unowned, "{partitions} unowned", "{partitions} unowned"),
        ],
        (moved, ..) => [
            trn!(partitions = moved, "{partitions} partition moved", "{partitions} partitions moved"),
            trn!(partitions = moved, "{partitions} moved", "{partitions} moved"),
        ],
    }
}

/// Draws the first text that fits at the right end of `room`, and a square for each moved partition.
pub fn tally(room: Area, wordings: &[String], moved: usize) -> Item {
    let size = if room.width >= 640.0 { font_size::TITLE } else { font_size::BODY };
    let pitch = size + 3.0;
    let count = if moved <= SQUARES_MAX && moved as f32 * pitch <= room.width - 66.0 { moved } else { 0 };
    let line = room.split_right(count as f32 * pitch, gap::TIGHT).1;
    let words = Font::bold(size).whole(line.at(1.0, 0.5), wordings, line.width);
    let words = words.map(|words| words.end().tone(if moved > 0 { Tone::Ink } else { Tone::Dim }));
    let square = |index: usize| {
        let center = point(room.right() - pitch * index as f32 - size / 2.0, room.center().y);
        Part::rect(Area::around(center, size - 1.0, size - 1.0), 3.0).fill(Tone::Ink)
    };
    Item::new("moved").with(Part::rect(room, 0.0)).with_all(words).with_all((0..count).map(square))
}

/// Draws the legend below several groups, which lists the topics and explains the outlines.
pub fn key(line: Area, topics: &[String], has_moves: bool) -> Item {
    let moves = tr!("A thick outline marks a move");
    let names = Vec::from_iter(ordering::set(topics.iter().map(String::as_str)));
    let list = if names.is_empty() { tr!("There is no topic").to_owned() } else { topics::list(&names) };
    let wordings = if !has_moves {
        vec![list, messages::list(&names)]
    } else if names.len() == 1 {
        vec![tr!("{heading}. {detail}", heading = list, detail = moves), moves.to_owned()]
    } else {
        vec![tr!("{heading}. {detail}", heading = list, detail = moves), list, messages::list(&names)]
    };
    Item::new("footer").with(Font::SMALL.left(line, &wordings).dim())
}
