//! Checks that text is never truncated when its row has free space.

use picture::{Area, Item, Part, Shape, text};

use super::screen::{Breach, Screen, own_id, texts};

/// A row has free space if a single gap covers this fraction of the row and is at least `FREE_MIN` pixels wide.
const FREE_SHARE: f32 = 0.25;
const FREE_MIN: f32 = 48.0;

/// Reports needlessly truncated text. Use it only on the final picture of a run, because earlier pictures reserve space
/// for items that appear later.
pub fn check(screen: &Screen<'_>) -> Vec<Breach> {
    let cut =
        cut_needlessly(&screen.items, &Vec::from_iter(screen.picture.controls.iter().map(|control| control.area)));
    cut.into_iter().map(|example| ("text cut in a row with room", example)).collect()
}

fn cut_needlessly(items: &[&Item], controls: &[Area]) -> Vec<String> {
    let mut found = Vec::new();
    for item in items {
        let is_cut = |words: &&picture::Text| {
            // A legend gives an abbreviation such as "(…u.v1)" after the whole name.
            words.content().trim_matches('…').replace("(…", "").replace(" …", "").replace("… ", "").contains('…')
        };
        for words in texts(item).filter(is_cut) {
            let area = Part::from(words.clone()).bounds();
            // Tiles of the same kind have the same width, so they can grow only if all of their rows have space.
            let mut alike = items.iter().filter(|other| other.id != item.id && are_alike(item, other));
            if has_room(items, controls, area)
                && alike.all(|other| has_room(items, controls, other.parts[0].bounds().inset(2.0, 2.0)))
            {
                found.push(format!("\"{}\" in {}", words.content(), item.id));
            }
        }
    }
    found
}

fn are_alike(one: &Item, other: &Item) -> bool {
    let width = |item: &Item| item.parts.first().map(|body| body.bounds().width.round());
    let [own, others] = [one, other].map(|item| own_id(item).split(':').next());
    // A sent record is drawn above its offset in the log, so it has the same width as a stored record.
    (own == others || (own, others) == (Some("sent"), Some("record"))) && width(one) == width(other)
}

/// Returns whether a text's row has free space. The row is the smallest enclosing box other than the text's tile.
fn has_room(items: &[&Item], controls: &[Area], words: Area) -> bool {
    let parts = || items.iter().flat_map(|item| &item.parts).filter(|part| part.opacity > 0.0);
    let whole = parts().map(Part::bounds).fold(words, Area::union);
    let is_box = |part: &&Part| matches!(part.shape, Shape::Rect(area, _) if area.holds(words) && area.width > words.width + FREE_MIN);
    let frame = parts()
        .filter(is_box)
        .map(Part::bounds)
        .min_by(|one, other| one.width.total_cmp(&other.width))
        .unwrap_or(whole);
    let row = Area { x: frame.x, width: frame.width, ..words };
    let marks = parts()
        .map(Part::bounds)
        .chain(controls.iter().copied())
        .filter(|area| area.overlaps(row) && area.width < row.width);
    let mut marks: Vec<Area> = marks.chain([words]).collect();
    marks.sort_by(|one, other| one.x.total_cmp(&other.x));
    let (mut end, mut widest) = (row.x, 0.0_f32);
    for mark in marks {
        (widest, end) = (widest.max(mark.x - end), end.max(mark.right()));
    }
    widest.max(row.right() - end) >= (row.width * FREE_SHARE).max(FREE_MIN)
}

#[test]
fn a_cut_value_is_a_fault_only_in_a_lane_with_room() {
    for (lane_width, faults) in [(400.0, 1), (130.0, 0)] {
        let lane = Item::new("lane").with(Part::rect(Area::new(0.0, 0.0, lane_width, 40.0), 4.0));
        let area = Area::new(30.0, 4.0, 66.0, 32.0);
        let tile = Item::new("record")
            .with(Part::rect(area, 4.0))
            .with(text(area.center(), "payout of 14").middle().fit(60.0));
        assert_eq!(cut_needlessly(&[&lane, &tile], &[]).len(), faults);
    }
}
