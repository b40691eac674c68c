//! Draws the labeled lines at a log's last stable offset, high watermark and log end offset.

use messages::{Message, msg, tr};
use picture::{Dash, Item, Part, Picture, Tone, point};
use viewkit::Font;
use viewkit::labels::Space;
use viewkit::layout::{Span, spread};
use viewkit::shapes::Pill;

use super::lane::Track;

const PLAIN_WORDS: Message = msg!("read_committed stops here");

fn offsets(track: &Track<'_>) -> [u64; 2] {
    [track.partition.stable_offset(), track.partition.state.map_or(0, |state| state.high_watermark)]
}

/// Returns the labels of the last stable offset and the high watermark, side by side below the log. If there is little
/// height, only the first label is shown, in the row of offsets.
pub fn flags(track: &Track<'_>) -> [Option<Pill>; 2] {
    let lane = &track.lane;
    let [stable, watermark] = offsets(track);

    // Choose the row for the labels.
    let is_named = track.model.layers.offsets;
    let row = if lane.flags.height >= 1.0 || !is_named { lane.flags } else { lane.footer };
    if row.height < 1.0 || !track.model.has_transactions() {
        return [None, None];
    }

    // Use the full terms if both fit. Equal offsets share one label.
    let long = vec![
        tr!("Last stable offset (LSO) {offset}", offset = stable),
        tr!("High watermark {offset}", offset = watermark),
    ];
    let fits =
        row.width >= 350.0 && long.iter().map(|words| Font::SMALL_BOLD.width(words) + 13.0).sum::<f32>() <= row.width;
    let words = if !is_named {
        vec![PLAIN_WORDS.to_string()]
    } else if row == lane.footer {
        vec![format!("LSO {stable}")]
    } else if stable == watermark {
        vec![tr!("LSO {offset} = high watermark", offset = stable)]
    } else if fits {
        long
    } else {
        vec![format!("LSO {stable}"), format!("HW {watermark}")]
    };

    // Keep the label away from the last marker, because an arrow may reach that marker from below.
    let points_left = row == lane.flags && (stable < watermark || !is_named);
    let span = |(words, offset): (&String, u64)| {
        let length = (Font::SMALL_BOLD.width(words) + 10.0).min(row.width);
        let x = track.slots.edge(offset) - row.x;
        Span { start: if offset == stable && points_left { x + 1.0 - length } else { x - 1.0 }, length }
    };

    // Move the labels apart so that they stay inside the row and do not overlap.
    let mut spans = Vec::from_iter(words.iter().zip([stable, watermark]).map(span));
    spans[0].start = spans[0].start.max(0.0);
    spread(&mut spans, 3.0, row.width);
    let mut flags = words.into_iter().zip(spans).map(|(words, span)| Pill { words, area: span.column_of(row) });
    [flags.next(), flags.next()]
}

/// Draws the lines and labels. Without transactions, the last stable offset has no effect, so nothing is drawn.
pub fn draw(picture: &mut Picture, track: &Track<'_>, header: &mut Space) {
    let model = track.model;
    let partition = track.partition;
    let lane = &track.lane;
    if !model.has_transactions() {
        return;
    }
    let [stable, watermark] = offsets(track);
    let [low, high] = flags(track);
    let end = partition.end_offset();

    // The last stable offset always has a line. The high watermark has one only if it has its own label.
    let line = |offset: u64, bottom: f32, tone: Tone| {
        Part::line([lane.spans.bottom() + 2.0, bottom].map(|y| point(track.slots.edge(offset), y)), tone, 2.0)
    };
    let mut mark = |kind: &str, term: Message, offset: u64, tone: Tone, flag: &Option<Pill>| {
        let id = format!("{kind}:{}", partition.name);
        let mut item =
            Item::new(&id).with(line(offset, flag.as_ref().map_or(lane.cells.bottom(), |it| it.area.y + 4.0), tone));
        if let Some(Pill { words, area }) = flag {
            item = item
                .with(Part::rect(*area, 5.0).fill(tone))
                .with(Font::SMALL_BOLD.centered(*area, &[words]).tone(Tone::Panel));
        }
        let item = item.awaiting(partition.latest_marker()).named(id, tone).named(term.english(), tone);
        picture.add(item.label(format!("{term} {offset}")).inside(track.id()));
    };
    mark("lso", msg!("Last stable offset"), stable, Tone::Accent, &low);
    if high.is_some() {
        mark("hw", msg!("High watermark"), watermark, Tone::Dim, &high);
    }

    // Mark the log end offset if it is ahead of the high watermark.
    if model.layers.offsets && lane.flags.height >= 1.0 && watermark < end {
        let note = track.note(
            header,
            &[&tr!("Log end offset {offset}", offset = end)],
            track.slots.edge(end) - 50.0,
            Tone::Dim,
        );
        let line = line(end, lane.band.bottom(), Tone::Dim).dash(Dash::Dashed);
        picture.add(Item::new(format!("log-end:{}", partition.name)).with(line).with_all(note));
    }

    // If no label fits below the log, show the last stable offset in the header. Otherwise, explain it there.
    let is_example =
        model.partitions[0].at == partition.at && model.partitions.iter().all(|it| it.open_from().is_none());
    let words = match (model.layers.offsets, low.is_some(), partition.open_from().is_some()) {
        (true, false, _) => &format!("LSO {stable}"),
        (true, true, true) if lane.spans.height < 1.0 && track.slots.edge(stable) > track.aside.x => PLAIN_WORDS.text(),
        (false, false, is_open) if is_open || is_example => PLAIN_WORDS.text(),
        _ => return,
    };
    let note =
        track.note(header, &[words], track.slots.edge(stable) + 12.0 - Font::SMALL_BOLD.width(words), Tone::Accent);
    note.into_iter().for_each(|note| picture.add(Item::new(format!("lso-hint:{}", partition.name)).with(note)));
}
