//! Finds the target of a note, either by an item's name or by text that appears in the picture.
//! A note is an author's callout that points at an item of the picture, which is called its target.

use std::rc::Rc;

use figure::Note;
use messages::Language;
use picture::{Area, Item, Part, Picture, Shape, Tone};

/// The id prefixes that are tried, in this order, to find a note's target by name.
const KINDS: [&str; 9] = ["consumer:", "producer:", "partition:", "bar:", "group:", "topic:", "key:", "rack:", ""];
/// The length of the shortest target that can match a part of a label.
const PHRASE_MIN: usize = 3;
const OFFSET_REACH: f32 = 8.0;

/// Returns the area in which the note's target is drawn.
pub fn find(picture: &Picture, note: &Note) -> Option<Area> {
    let items = candidates(picture, note);
    by_name_or_label(&items, note).or_else(|| numbered_partition(&items, &note.target))
}

/// Returns the notes whose target the picture does not draw.
pub fn left_out(picture: &Picture, notes: &[Note]) -> Vec<Note> {
    notes.iter().filter(|note| find(picture, note).is_none()).cloned().collect()
}

/// Returns the items that a note may point at.
fn candidates<'a>(picture: &'a Picture, note: &Note) -> Vec<&'a Item> {
    let is_candidate = |item: &&Item| {
        let is_painted = |part: &Part| part.fill.is_some() || part.stroke.is_some() || words(part).is_some();
        item.opacity > 0.0
            && item.omissions.is_empty()
            && item.parts.iter().any(is_painted)
            && !item.id.starts_with("figure-")
            && !matches!(in_run(&item.id).1, "outcome" | "subline" | "ruler")
            && note.side.is_none_or(|side| side == side_of(picture, item))
    };
    picture.items.iter().map(|item| &**item).filter(is_candidate).collect()
}

/// Finds the target by an item's name, or by the words that the picture draws.
fn by_name_or_label(items: &[&Item], note: &Note) -> Option<Area> {
    let lower = note.target.to_ascii_lowercase();
    let broker = lower.strip_prefix("broker").and_then(|id| id.trim_start_matches(['-', '_']).parse::<u32>().ok());
    let names = KINDS.iter().map(|kind| format!("{kind}{}", note.target));
    let named = names.chain(broker.map(|id| format!("broker:{id}"))).find_map(|name| {
        let by_id = items.iter().find(|item| in_run(&item.id).1 == name);
        by_id.or_else(|| items.iter().find(|item| item.names.iter().any(|(own, _)| in_run(own).1 == name)))
    });
    let written = broker.map_or(note.target.clone(), |id| format!("Broker {id}"));
    named.map(|item| with_offset(items, body(item))).or_else(|| saying(items, &written))
}

/// Finds the first partition that a name such as `P0` can mean, in a picture that calls it `orders-0`.
fn numbered_partition(items: &[&Item], target: &str) -> Option<Area> {
    let ending = format!("-{}", target.strip_prefix('P')?.parse::<u32>().ok()?);
    let is_it = |name: &str| in_run(name).1.starts_with("partition:") && name.ends_with(&ending);
    let item = items.iter().find(|item| is_it(&item.id) || item.names.iter().any(|(name, _)| is_it(name)))?;
    Some(body(item))
}

/// Lets notes point at English text in a translated picture. It finds the item that shows the note's target text in the
/// English picture, and adds that text to the item's names in the translated picture.
pub fn with_names(mut picture: Picture, notes: &[Note], in_english: &dyn Fn() -> Picture) -> Picture {
    if Language::current().is_english() {
        return picture;
    }
    let english = std::cell::LazyCell::new(in_english);
    for note in notes {
        if by_name_or_label(&candidates(&picture, note), note).is_some() {
            continue;
        }
        let Some(area) = find(&english, note) else { continue };
        let has_text = |item: &&Rc<Item>| item.parts.iter().any(|it| words(it).is_some() && area.holds(it.bounds()));
        let Some(original) = english.items.iter().find(has_text) else { continue };
        if let Some(item) = picture.items.iter_mut().find(|item| item.id == original.id) {
            Rc::make_mut(item).names.push((note.target.clone(), Tone::Ink));
        }
    }
    picture
}

/// Extends a record's area to include its offset label, so that the note's line does not cross the label.
fn with_offset(items: &[&Item], record: Area) -> Area {
    let column = Area::around(record.center(), 2.0, record.height + 2.0 * OFFSET_REACH);
    let parts = items.iter().flat_map(|item| &item.parts);
    let numbers = parts.filter(|part| words(part).is_some_and(|it| it.bytes().all(|byte| byte.is_ascii_digit())));
    numbers.map(Part::bounds).filter(|number| number.overlaps(column)).fold(record, Area::union)
}

fn body(item: &Item) -> Area {
    if let Shape::Rect(area, _) = item.parts[0].shape { area } else { item.bounds() }
}

/// Returns the content of a visible text.
fn words(part: &Part) -> Option<String> {
    let Shape::Text(text) = &part.shape else { return None };
    Some(text.content().replace('\u{a0}', " ")).filter(|content| !content.is_empty() && part.opacity > 0.0)
}

/// Finds text that equals or contains `wanted`.
fn saying(items: &[&Item], wanted: &str) -> Option<Area> {
    let start = format!("{wanted} ");
    let end = format!(" {wanted}");
    let tests: [&dyn Fn(&str) -> bool; 4] =
        [&|it| it == wanted, &|it| it.starts_with(&start), &|it| it.ends_with(&end), &|it| has_phrase(it, wanted)];
    tests.iter().find_map(|test| {
        items.iter().find_map(|item| {
            let line = item.parts.iter().find(|part| words(part).is_some_and(|it| test(it.trim())))?;
            Some(chip_or_line(item, line))
        })
    })
}

/// Returns the area of a line of text, or that of its item if the item is a small box around the line.
fn chip_or_line(item: &Item, line: &Part) -> Area {
    let line = line.bounds();
    let chip = body(item);
    if chip.holds(line) && line.inset(-40.0, -40.0).holds(chip) { chip } else { line }
}

/// Whether `text` contains `phrase`. Short phrases never match, so that consumer `A` is not found in "a record".
fn has_phrase(text: &str, phrase: &str) -> bool {
    let spaced = |text: &str| format!(" {} ", text.to_ascii_lowercase().replace([',', ':', '(', ')', '='], " "));
    phrase.len() >= PHRASE_MIN && spaced(text).contains(&spaced(phrase))
}

/// Splits an item id into the index of a compared run and the remaining id. Depending on the view, the second run has
/// the prefix `run-1/`, `run2/` or `run2.`.
pub fn in_run(id: &str) -> (Option<usize>, &str) {
    let split = || {
        let (number, rest) = id.strip_prefix("run")?.split_once(['/', '.'])?;
        let side = match number.strip_prefix('-') {
            Some(side) => side.parse().ok()?,
            None => number.parse::<usize>().ok()?.checked_sub(1)?,
        };
        Some((Some(side), rest))
    };
    split().unwrap_or((None, id))
}

fn side_of(picture: &Picture, item: &Item) -> usize {
    let by_title = || {
        let root = std::iter::successors(Some(item), |item| picture.item(item.parent.as_ref()?)).take(8).last()?;
        picture.items.iter().filter(|title| title.id.starts_with("run:")).position(|title| title.id == root.id)
    };
    let of_bars = || item.id.strip_prefix("bars")?.split_once(':')?.0.parse::<usize>().ok()?.checked_sub(1);
    in_run(&item.id).0.or_else(of_bars).or_else(by_title).unwrap_or(0)
}
