//! Draws a code listing on a single line for phones, with one word per call and a marker for a crash.

use picture::{Area, Part, Picture, Shade, Tone, marks, point};
use viewkit::{Font, font_size};

use super::listing::Listing;

pub const HEIGHT: f32 = 22.0;
/// The space for a crash marker between two calls.
const GAP: f32 = 12.0;
const TITLE_WIDTH: f32 = 100.0;

pub fn draw(picture: &mut Picture, listing: &Listing<'_>, area: Area, is_titled: bool) {
    // Draw the background, with the title on its left.
    let area = area.split_top(2.0, 0.0).1;
    let title_width = if is_titled { TITLE_WIDTH.min(area.width * 0.3) } else { 0.0 };
    let (heading, row) = area.split_left(title_width, 0.0);
    let title = Font::SMALL_BOLD.text(heading.at(0.0, 0.5).offset(6.0, 0.0), listing.title);
    picture.add(listing.frame().with(marks::lane(area)).with_all(is_titled.then(|| title.fit(heading.width - 6.0))));

    // Divide the row in proportion to the words' widths. The parentheses are omitted if they do not fit.
    let lines = &listing.cursor.lines;
    let room = row.width - GAP * (lines.len() + 1) as f32;
    let word = |index: usize, suffix: &str| format!("{}{suffix}", lines[index].statement.words()[1]);
    let width = |word: &str| Font::mono(font_size::SMALL).width(word);
    let total = |suffix: &str| (0..lines.len()).map(|index| width(&word(index, suffix))).sum::<f32>();
    let suffix = if total("()") <= room { "()" } else { "" };
    let mut edges = vec![row.x + GAP / 2.0];
    for index in 0..lines.len() {
        edges.push(edges[index] + GAP + width(&word(index, suffix)) * room / total(suffix));
    }
    let cell = |index: usize| Area { x: edges[index], width: edges[index + 1] - edges[index], ..row }.inset(5.0, 1.0);

    // Draw the highlight of the current call, and the calls on top of it.
    if let Some((line, tone)) = listing.marked() {
        let mark = Part::rect(cell(line), 5.0).fill(tone.shade(Shade::Tint)).stroke(tone, 1.0);
        picture.add(listing.item("mark").with(mark));
    }
    for (index, line) in lines.iter().enumerate() {
        let cell = cell(index);
        let call = Font::SMALL.text(cell.center(), word(index, suffix)).mono().middle();
        let call = call.tone(listing.tone(index)).fit(cell.width);
        let strike = line.is_off.then(|| Part::line([cell.at(0.05, 0.5), cell.at(0.95, 0.5)], Tone::Faint, 1.0));
        picture.add(listing.item(&index.to_string()).with(call).with_all(strike));
    }

    // Mark a crash or a freeze between two calls. Once it is over, only its icon remains.
    if let Some(stop) = listing.interruption() {
        let at = point(edges[stop.gap], row.center().y);
        let bar = (!stop.is_over).then(|| Part::rect(Area::around(at, GAP - 1.0, row.height), 3.0).fill(stop.tone));
        let icon = Part::icon(stop.icon, at, 10.0, if stop.is_over { stop.tone } else { Tone::Panel });
        picture.add(listing.interruption_item(&stop).with_all(bar).with(icon));
    }
}
