//! How a record looks wherever it is drawn, and the words and colors of markers.

use engine::event::Record;
use engine::event::internal::InternalRecord;
use engine::snapshot::Fate;
use engine::transaction::MarkerKind;
use messages::tr;
use picture::{Area, Icon, Part, Shade, Text, Tone};
use viewkit::{Font, logs};

use super::model::Model;

/// The least height of a chip with two lines.
const TWO_LINES_FROM: f32 = 34.0;

/// "COMMIT" or "ABORT".
pub fn marker_word(kind: MarkerKind) -> &'static str {
    if kind == MarkerKind::Commit { "COMMIT" } else { "ABORT" }
}

/// Green for a commit, red for an abort.
pub fn marker_tone(kind: MarkerKind) -> Tone {
    if kind == MarkerKind::Commit { Tone::Good } else { Tone::Bad }
}

/// The first line of a chip: the key, or the group of a committed offset.
pub fn key_of(record: &Record) -> &str {
    match record.internal.as_deref() {
        Some(InternalRecord::Offset(commit)) => &commit.group,
        _ => logs::key_label(record.key_text.as_deref()),
    }
}

/// The second line of a chip.
pub fn value_of(record: &Record) -> String {
    match record.internal.as_deref() {
        Some(InternalRecord::Offset(commit)) => {
            tr!("{partition} at {offset}", partition = commit.partition, offset = commit.offset)
        }
        Some(InternalRecord::Group(_)) => tr!("group state").to_owned(),
        _ => record.value.as_deref().unwrap_or_default().chars().take(40).collect(),
    }
}

/// The color of a record: its key's, or its producer's where the transactions of a few ids interleave.
pub fn tone_of(model: &Model<'_>, record: &Record) -> Tone {
    match model.colors_producers() {
        _ if matches!(record.internal.as_deref(), Some(InternalRecord::Group(_))) => Tone::Faint,
        true => model.participants.tone(&record.producer),
        false if record.internal.is_some() => Tone::Accent,
        false => model.input.run().keys.of(record.key_text.as_deref()).tone,
    }
}

/// The first of these lines that fits, if one does.
pub fn first_fitting(lines: impl IntoIterator<Item = Text>, room: f32) -> Option<Text> {
    lines.into_iter().find(|line| line.width() <= room)
}

/// The lines of a chip. A value that does not fit is left out, and a key that does not fit takes both lines.
fn lines(record: &Record, area: Area) -> [String; 2] {
    let key = key_of(record);
    let room = area.width - 6.0;
    let has_two = area.height >= TWO_LINES_FROM;
    let brief = match record.internal.as_deref() {
        Some(InternalRecord::Offset(commit)) => tr!("at {offset}", offset = commit.offset),
        Some(InternalRecord::Group(_)) => tr!("state" as "of a group").to_owned(),
        _ if room >= 100.0 => Font::SMALL.choose(&[value_of(record)], room),
        _ => String::new(),
    };
    let font = if has_two { Font::SMALL } else { Font::SMALL_BOLD };
    let value = [value_of(record), brief].into_iter().find(|it| font.width(it) <= room).unwrap_or_default();
    let is_cut = Font::SMALL_BOLD.width(key) > room;
    let lines = match key.rsplit_once(['-', '_', ' ']) {
        _ if area.height < 15.0 || (is_cut && area.width < 34.0) => ["", ""],
        Some((start, end)) if is_cut && has_two && record.internal.is_none() => [start, end],
        _ if has_two => [key, &value],
        // With room for one line, a committed offset says more than the name of its group.
        _ if record.internal.is_some() && !value.is_empty() => [&value, ""],
        _ => [key, ""],
    };
    lines.map(str::to_owned)
}

/// A record: hatched while its transaction is open, gray and struck through once it is aborted. There are always the
/// same parts, so that a small chip in flight grows into its slot.
pub fn chip(model: &Model<'_>, area: Area, record: &Record, fate: Option<Fate>) -> Vec<Part> {
    tagged_chip(model, area, record, fate, None)
}

/// [`chip`] with a tag in place of the value, if the area has room for two lines.
pub fn tagged_chip(
    model: &Model<'_>,
    area: Area,
    record: &Record,
    fate: Option<Fate>,
    tag: Option<String>,
) -> Vec<Part> {
    let style = model.input.run().keys.of(record.key_text.as_deref());
    let is_open = fate == Some(Fate::Open);
    let is_aborted = fate == Some(Fate::Aborted);
    let tone = if is_aborted { Tone::Faint } else { tone_of(model, record) };
    let radius = (area.height.min(area.width) * 0.25).min(11.0);
    let fill = if is_open || is_aborted { Tone::Panel.into() } else { tone.shade(Shade::Tint) };

    // Make the key as large as the chip allows, leaving room for the value below it.
    let [key, value] = &match tag {
        Some(tag) if area.height >= TWO_LINES_FROM => [key_of(record).to_owned(), tag],
        _ => lines(record, area),
    };
    let has_text = !key.is_empty();
    let has_value = !value.is_empty();
    let key_width = Font::bold(1.0).width(key).max(0.1);
    let size_by_width = (area.width - 36.0) / key_width;
    let size_by_height = area.height * if has_value { 0.31 } else { 0.5 };
    let size_max = if area.height >= 34.0 { 17.0 } else { 13.0 };
    let size = size_by_width.min(size_by_height).clamp(12.0, size_max).floor();

    // If the key's icon fits, center the icon and the key together.
    let has_sign = style.sign.is_some() && (!has_text || key_width * size + 22.0 <= area.width);
    let lead = if has_sign && has_text { size } else { 0.0 };
    let key_at = area.at(0.5, if has_value { 0.31 } else { 0.5 }).offset(lead / 2.0, 0.0);
    let key = Font::bold(size).text(key_at, key).middle().tone(tone).fit(area.width - lead - 1.0);
    let half = key.width() / 2.2;
    let sign_at = key_at.offset(if has_text { -half - size * 0.6 } else { 0.0 }, 0.0);
    let value = Font::SMALL.fit(area.at(0.5, 0.72), &[value], area.width - 4.0).middle();

    // A line along a key of one letter would hide it.
    let strike = [area.at(0.06, 0.92), area.at(0.94, 0.08)];
    let stripes = tone.shade(if has_text { Shade::Tint } else { Shade::Soft });
    let shown = |is_shown: bool| if is_shown { 1.0 } else { 0.0 };
    vec![
        Part::rect(area, radius).fill(fill).stroke(tone.shade(Shade::Vivid), 1.25),
        Part::hatch(area, radius, stripes).stroke(stripes, 3.0).opacity(shown(is_open)),
        Part::icon(style.sign.unwrap_or(Icon::Key(0)), sign_at, 9.0, tone).opacity(shown(has_sign)),
        key.into(),
        value.tone(if is_aborted { tone } else { Tone::Ink }).into(),
        Part::line(strike, tone, 1.25).opacity(shown(is_aborted) * 0.5),
    ]
}

/// A record in words.
pub fn describe(record: &Record, fate: Option<Fate>) -> String {
    let record = format!("{} {}", key_of(record), value_of(record));
    let record = record.trim_end();
    match fate {
        Some(Fate::Open) => tr!("{record}, in an open transaction"),
        Some(Fate::Committed) => tr!("{record}, committed"),
        Some(Fate::Aborted) => tr!("{record}, aborted"),
        None => record.to_owned(),
    }
}
