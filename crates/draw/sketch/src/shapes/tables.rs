//! A table with a title and a header.

use picture::{Area, Paragraph, Part, Shade, Tone};

use super::boxes::painted;
use crate::model::{End, Sketch, Thing};
use crate::sheet::Sheet;
use crate::words::{Font, SMALL, SMALL_BOLD, TITLE, WidthRange, fill};

const PADDING: f32 = 5.0;

fn font(row: usize) -> Font {
    if row == 0 { SMALL_BOLD } else { SMALL }
}

fn columns(rows: &[Vec<String>]) -> Vec<WidthRange> {
    let column = |index: usize| {
        let cells = rows.iter().enumerate().map(|(row, texts)| font(row).width_range(&texts[index], 260.0));
        WidthRange::largest(cells).max(WidthRange::new(12.0, 40.0)).padded(2.0 * PADDING)
    };
    (0..rows[0].len()).map(column).collect()
}

pub fn width_range(thing: &Thing, rows: &[Vec<String>]) -> WidthRange {
    WidthRange::total(&columns(rows)).max(TITLE.width_range(&thing.title, 260.0)).padded(2.0 * PADDING)
}

pub fn draw(sheet: &mut Sheet, sketch: &Sketch, thing: usize, rows: &[Vec<String>], area: Area) {
    let table = &sketch.things[thing];
    let inner = area.inset(PADDING, 0.0);
    let title = TITLE.wrap(&table.title, inner.width);
    let widths = fill(&columns(rows), inner.width);
    let title_area = Area::new(inner.x, area.y + PADDING, inner.width, title.height());

    // Build one item per row, as tall as its tallest cell. The first row is the header, which is tinted.
    let mut y = title_area.bottom() + if table.title.is_empty() { 0.0 } else { PADDING };
    let tone = table.style.tone.unwrap_or(Tone::Dim);
    let mut items = Vec::new();
    for (row, texts) in rows.iter().enumerate() {
        let wrapped = texts.iter().zip(&widths).map(|(text, width)| font(row).wrap(text, width - 2.0 * PADDING));
        let paragraphs: Vec<Paragraph> = wrapped.collect();
        let height = paragraphs.iter().map(Paragraph::height).fold(16.0, f32::max) + 2.0 * PADDING;
        let line = Area { y, height, ..inner };
        let ground = painted(Part::rect(line, 0.0), table.style_of(row).unwrap_or_default());
        let ground = if row == 0 { ground.fill(tone.shade(Shade::Tint)) } else { ground };
        let mut item = sheet.start(sketch, End::cell(thing, row), line).with(ground);

        // Add the row's texts, with a vertical rule between neighboring cells.
        let mut rest = line;
        for (words, width) in paragraphs.iter().zip(&widths) {
            let cell;
            (cell, rest) = rest.split_left(*width, 0.0);
            let rule = (cell.x > line.x).then(|| Part::line([cell.at(0.0, 0.0), cell.at(0.0, 1.0)], Tone::Wire, 1.0));
            item = item.with_all(rule).with_all(words.centered(cell));
        }
        items.push(item.label(texts.join(", ")));
        y += height;
    }

    // The card's height is known only now. It is added before the rows, so that it is behind them.
    let whole = Area { height: y + PADDING - area.y, ..area };
    let card = Part::rect(whole, 6.0).fill(tone.shade(Shade::Wash)).stroke(tone.shade(Shade::Soft), 1.0);
    let item = sheet.start(sketch, End::whole(thing), whole).with(card.dash(table.style.dash()));
    sheet.items.push(item.with_all(title.centered(title_area)));
    sheet.items.extend(items);
    sheet.words.push(title_area);
}
