//! Draws what is above the lanes: the headline, the controls, and the line that names the producer and the topic.

use messages::{grouped, tr, trn};
use picture::font::{self, Face};
use picture::{Area, Item, ItemId, Part, Picture, Severity, Size, Text, Tone, text};

use crate::controls::{ControlRow, key_field};
use crate::grid::{DOTS_MAX, Grid};
use crate::map::{Baseline, KeyMap};
use crate::outcome::{Change, Outcome};
use crate::overlay::Overlay;
use crate::wording::{self, Headline};

/// Keys without a column whose names point at the note that counts them.
const HIDDEN_NAMES_MAX: usize = 64;

/// The gap before the note on dots, and the room for the sample dot after it.
const DOT_NOTE_GAP: f32 = 14.0;

/// From this height on, a picture has more air around its header and its arithmetic.
pub const TALL: f32 = 400.0;

/// The height of a header of some width, with the gap below it.
pub fn height(map: &KeyMap, size: Size, width: f32) -> f32 {
    if size.is_narrow() {
        let has_controls = ControlRow::fitting(map, width, false).width() > 0.0;
        if has_controls { 89.0 } else { 51.0 }
    } else if size.height >= TALL {
        56.0
    } else {
        46.0
    }
}

/// The room for the headline and for the line below it, and the sizes of their texts.
pub struct Lines {
    areas: [Area; 2],
    sizes: [f32; 2],
}

/// Adds the controls, and returns the lines beside them.
pub fn add_wide(picture: &mut Picture, outcome: &Outcome<'_>, area: Area, has_field: bool) -> Lines {
    let header = Area { height: if picture.size.height >= TALL { 46.0 } else { 42.0 }, ..area };
    let least = (header.width * 0.36).max(230.0);
    let row = ControlRow::fitting(outcome.map, header.width - least, has_field);
    let (controls, words) = header.split_right(row.width() + if has_field { 16.0 } else { 0.0 }, 10.0);
    row.add(picture, controls.inset(0.0, (header.height - 34.0) / 2.0));
    // The toggle can grow, or come and go between compared producers, while the words are still fading.
    let may_grow = !has_field && (outcome.map.controls.client || outcome.change == Change::Comparison);
    let words = if may_grow { words.split_left(words.width.min(least), 0.0).0 } else { words };
    let size = if has_field { 24.0 } else { 18.0 };
    let detail = words.split_bottom(14.0, 0.0).0.inset(0.0, -3.0);
    Lines { areas: [Area { height: 26.0, ..words }, detail], sizes: [size, 13.0] }
}

/// Adds the key field beside the headline and the other controls below, and returns the lines between them.
pub fn add_narrow(picture: &mut Picture, outcome: &Outcome<'_>, area: Area) -> Lines {
    let (mut title, rest) = area.split_top(28.0, 1.0);
    // Translators: The placeholder of a text field on a phone, with room for about 12 characters.
    let placeholder = tr!("Add key");
    if area.width >= 310.0
        && let Some(mut field) = key_field(outcome.map, placeholder)
    {
        (field.area, title) = title.split_right(field.natural_width(), 6.0);
        picture.controls.push(field);
    }
    let (subline, rest) = rest.split_top(16.0, 6.0);
    let row = ControlRow::fitting(outcome.map, area.width, false);
    if row.width() > 0.0 {
        row.add(picture, Area { height: 32.0, ..rest });
    }
    Lines { areas: [title, subline.inset(0.0, -2.0)], sizes: [17.0, 12.0] }
}

/// The headline's text, and then that of the line below it if there is one.
fn texts(headline: &Headline, [first, second]: [Area; 2], [size, detail_size]: [f32; 2]) -> Vec<Text> {
    let words = font::first_that_fits(&headline.result, size, Face::Bold, first.width - Severity::INDENT);
    let start = first.at(0.0, 0.5).offset(Severity::INDENT, 0.0);
    let mut texts = vec![text(start, words).size(size).bold().tone(headline.severity.tone())];
    if !headline.detail.is_empty() {
        let words = font::first_that_fits(&headline.detail, detail_size, Face::Sans, second.width);
        texts.push(text(second.at(0.0, 0.5), words).size(detail_size).dim());
    }
    texts
}

/// Adds the headline and the line below it, with the buttons that an overlay has for them.
pub fn add_lines(
    picture: &mut Picture,
    outcome: &Outcome<'_>,
    headline: &Headline,
    lines: &Lines,
    overlay: &dyn Overlay,
) {
    let areas = overlay.add_buttons(picture, lines.areas, &|areas| texts(headline, areas, lines.sizes));
    let mut texts = texts(headline, areas, lines.sizes).into_iter();

    let tone = headline.severity.tone();
    let item =
        Item::new("outcome").with_all(texts.next()).with_all(headline.severity.icon(areas[0].at(0.0, 0.5), false));
    picture.add(item.named("moved", tone).named("outcome", tone).label(&headline.label).cause());

    let Some((words, longest)) = texts.next().zip(headline.detail.first()) else { return };
    let mut item = Item::new("subline").with(words).label(longest).cause();
    if outcome.change != Change::None {
        item = item.named(crate::CHANGE, Tone::Dim);
    }
    if let Some(Baseline::Beside(_, Some(other))) = &outcome.map.baseline {
        item = item.named(ItemId::producer(&other.name), Tone::Dim);
    }
    picture.add(item);
}

/// Whether there is anything to say in the line above the lanes.
pub fn has_context(outcome: &Outcome<'_>, grid: &Grid) -> bool {
    outcome.map.topic.is_some() || outcome.map.producer.is_some() || !omissions(outcome, grid).is_empty()
}

/// What the picture leaves out, from the longest wording to the shortest.
fn omissions(outcome: &Outcome<'_>, grid: &Grid) -> Vec<String> {
    let named = grid.columns.iter().filter(|column| column.is_named).count();
    let counted = outcome.keys.len();
    let omitted = outcome.map.omitted;
    if named >= counted && omitted == 0 {
        return Vec::new();
    }

    // A key with a slim column is shown, but not named.
    let total = omitted.saturating_add(counted as u64);
    let (share, short) = if grid.columns.len() > named {
        (
            // Translators: The other keys are drawn without their names.
            trn!(total, "{named} of {total} key named", "{named} of {total} keys named"),
            tr!("{named} of {total} named" as "keys", total = grouped(total)),
        )
    } else {
        (
            trn!(total, "{named} of {total} key shown", "{named} of {total} keys shown"),
            tr!("{named} of {total} shown" as "keys", total = grouped(total)),
        )
    };

    // The longest wording also says how many keys the counts include.
    let long = match omitted {
        // Translators: The share is a label such as "12 of 30 keys shown".
        0 => tr!("{share}; all are counted"),
        // Translators: The share is a label such as "12 of 30 keys shown".
        _ => trn!(counted, "{share}; the first {counted} is counted", "{share}; the first {counted} are counted"),
    };
    vec![long, share, short]
}

/// The producer and the topic on the left, and what is left out on the right.
pub fn add_context(picture: &mut Picture, outcome: &Outcome<'_>, grid: &Grid, mut area: Area) {
    let map = outcome.map;

    // The note on omitted keys takes its room first. Captions that name a hidden key point at this note.
    let wordings = omissions(outcome, grid);
    if let Some(whole) = wordings.first() {
        let share = if map.topic.is_some() { 0.42 } else { 1.0 };
        let words = font::first_that_fits(&wordings, 12.0, Face::Sans, area.width * share);
        let words = text(area.at(1.0, 0.5), words).size(12.0).dim().end();
        area = area.split_right(words.width(), 6.0).1;
        let is_hidden = |index: &usize| grid.columns.iter().all(|column| column.key != *index);
        let hidden =
            (0..outcome.keys.len()).filter(is_hidden).take(HIDDEN_NAMES_MAX).map(|index| outcome.keys[index].key);
        let unnamed = outcome.keys.len() - grid.columns.iter().filter(|column| column.is_named).count();
        let note = Item::new("omitted").with(words).label(whole).cause().omitting(unnamed as u64, "key");
        picture.add(hidden.fold(note, |note, key| note.named(key.id(), key.style.tone)));
    }

    // The sentence starts with the producer, whose metadata may still hold an old partition count.
    let (size, is_roomy) = if area.width >= 440.0 { (13.0, true) } else { (12.0, false) };
    let stale = map.stale_partitions();
    let mut at = area.at(0.0, 0.5);
    if let Some(producer) = &map.producer {
        let role = if is_roomy { format!("{} ", tr!("Producer")) } else { String::new() };
        let words = text(at, role).size(size).dim().then(&producer.label).bold();
        let words = words.fit(area.width * 0.56);
        at.x = words.bounds().right();
        let id = ItemId::producer(&producer.name).to_string();
        let client = wording::client(&map.mapping);
        let item = Item::new(&id).with(words).named(id, if stale.is_some() { Tone::Warn } else { Tone::Ink });
        picture.add(item.label(tr!("Producer {producer}, using {client}", producer = producer.label)).cause());
    }

    // The topic continues the sentence, followed by a warning if the metadata is stale.
    let Some(topic) = &map.topic else { return };
    let room = area.right() - at.x;
    let lead = match (&map.producer, is_roomy) {
        (None, _) => format!("{} ", tr!("Topic")),
        (Some(_), true) => format!("{} ", tr!("writes to topic" as "between a producer's name and a topic's name")),
        (Some(_), false) => format!(" {} ", tr!("to" as "between a producer's name and a topic's name")),
    };
    let mut words = text(at, lead).size(size).dim().then(topic).bold().fit(room);
    let mut label = tr!("Topic {topic}");
    if let Some(known) = stale {
        label = trn!(
            known,
            "Topic {topic}. The producer still uses {known} partition until it refreshes its metadata",
            "Topic {topic}. The producer still uses {known} partitions until it refreshes its metadata"
        );
        let notes = stale_notes(known);
        let left = room - words.width();
        words = words.then(font::first_that_fits(&notes, size, Face::Bold, left)).bold().tone(Tone::Warn);
    }
    let spare = area.split_right((room - words.width() - DOT_NOTE_GAP).max(0.0), 0.0).0;
    let id = ItemId::topic(topic).to_string();
    picture.add(Item::new(&id).with(words).named(id, Tone::Ink).label(label).cause());
    if map.explains_records && map.keys.iter().any(|key| !key.records.is_empty()) && grid.span == 1 {
        add_dot_note(picture, spare);
    }
}

/// Explains the dots on the keys at the right end of `area`, if any wording fits.
fn add_dot_note(picture: &mut Picture, area: Area) {
    let wordings = [
        tr!("Each dot is a record that was sent to this partition (up to {limit} shown)", limit = DOTS_MAX),
        tr!("Each dot is a record").to_owned(),
        // Translators: This precedes a dot, which stands for one record.
        tr!("One record").to_owned(),
    ];
    let fits = |wording: &&String| font::width(wording, 12.0, Face::Sans) + DOT_NOTE_GAP <= area.width;
    let Some(wording) = wordings[1..].iter().find(fits) else { return };
    let end = area.at(1.0, 0.5);
    let words = text(end.offset(-DOT_NOTE_GAP, 0.0), wording).size(12.0).dim().end();
    let dot = Part::circle(end.offset(-4.0, 0.0), 4.0).fill(Tone::Dim);
    picture.add(Item::new("dots").with(dot).with(words).label(&wordings[0]).cause());
}

/// Returns alternative notes on a producer's stale partition count, longest first. They follow the topic's name.
fn stale_notes(known: u32) -> [String; 4] {
    // Translators: This follows "Producer shop writes to topic orders".
    let long = trn!(
        known,
        "and still uses {known} partition until it refreshes its metadata",
        "and still uses {known} partitions until it refreshes its metadata"
    );
    // Translators: This follows "Producer shop writes to topic orders".
    let medium = trn!(known, "but still uses {known} partition", "but still uses {known} partitions");
    // Translators: This follows "shop to orders," and gives the producer's outdated partition count.
    let short = tr!("still uses {known}");
    [format!(" {long}"), format!(" {medium}"), format!(", {short}"), String::new()]
}
