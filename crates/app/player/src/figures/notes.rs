//! Draws an author's notes. A note is placed in free space near its target if possible, and otherwise in a new row.

mod gaps;
pub mod target;

use figure::Note;
use messages::tr;
use picture::{Area, Face, Item, Paragraph, Part, Picture, Point, Shade, Size, Tone, font, point, text};
use views::labels::{self, Space, TIP};

const TEXT_SIZE: f32 = 13.0;
const PADDING: Size = Size::new(8.0, 6.0);
/// The widths that a note's text may be wrapped to.
const WIDTHS: [f32; 4] = [380.0, 240.0, 170.0, 120.0];
/// The penalty for each line of a note. One line counts as much as this many pixels of distance from the target.
const LINE_COST: f32 = 8.0;
/// The maximum length of the line from a note to its target. `REACH_FROM_ROW` applies to a note in a new row.
const REACH: f32 = 72.0;
const REACH_FROM_ROW: f32 = 130.0;
/// The penalty for inserting a row for a note. It counts as much as this many pixels of distance from the target.
const ROW_COST: f32 = 28.0;
/// The height of the title area at the top of a tall target.
const TITLE_HEIGHT: f32 = 32.0;
const MARGIN: f32 = 12.0;
const BADGE: f32 = 18.0;

/// A candidate position for a note.
struct Callout {
    cost: f32,
    parts: Vec<Part>,
    /// The y coordinate and the height of the gap to insert for this note, if it needs a new row.
    gap: Option<(f32, f32)>,
}

/// Adds each note whose target is visible. The picture becomes taller if a note needs a row of its own.
pub fn add(picture: &mut Picture, notes: &[Note]) {
    let mut footnotes = Vec::new();
    for (index, note) in notes.iter().enumerate() {
        let Some(target) = target::find(picture, note) else { continue };
        let item =
            Item::new(format!("figure-note:{index}")).label(format!("{}: {}", note.target, note.text)).floating();

        // Choose the position with the lowest cost. A note that fits nowhere becomes a footnote.
        let space = Space::of(picture).growing();
        let in_rows = in_rows(picture, &space, &note.text, target);
        let places = beside(&space, &note.text, target).into_iter().chain(in_rows);
        let Some(Callout { parts, gap, .. }) = places.min_by(|one, other| one.cost.total_cmp(&other.cost)) else {
            footnotes.push((item, note));
            continue;
        };

        // Make room if the note needs a new row or reaches below the picture.
        if let Some((seam, height)) = gap {
            gaps::open(picture, seam, height);
        }
        let bottom = parts[0].bounds().bottom();
        if bottom > picture.size.height {
            picture.size.height = bottom + TIP;
        }
        picture.add(item.with_all(parts));
    }

    // Footnotes come last, so that their numbers avoid the notes that are already placed.
    for (number, (item, note)) in (1..).zip(footnotes) {
        add_footnote(picture, item, note, number);
    }
}

/// Tells a reader that a note is left out. It quotes the note, so that the author's text is not lost.
pub fn left_out_warning(note: &Note) -> String {
    // Translators: {target} is a name or a label that an author's note points at, and {text} is the note's text.
    tr!(
        "The picture does not show “{target}”, so this note is left out: {text}",
        target = note.target,
        text = note.text
    )
}

/// Adds a note as a numbered footnote below the picture, and marks the note's target with the same number.
fn add_footnote(picture: &mut Picture, item: Item, note: &Note, number: usize) {
    let Some(target) = target::find(picture, note) else { return };
    let title = Area { height: target.height.min(TITLE_HEIGHT), ..target };
    let free = Space::of(picture).near(title, Size::new(BADGE, BADGE), 0.0, REACH);
    let spot = free.map_or_else(|| clear_of_words(picture, target), |(_, area)| area);
    let tie = (!spot.overlaps(target)).then(|| Part::line(labels::pointer(spot, target), Tone::Ink, 1.5));
    let mark = Item::new(format!("{}:number", item.id)).with_all(badge(spot.center(), number)).with_all(tie);
    picture.add(mark.floating());
    let words = for_row(picture, &note.text);
    let size = padded(&words);
    let seam = gaps::end_of_run(picture, target).unwrap_or(picture.size.height);
    gaps::open(picture, seam, size.height + 10.0);
    let row = Area::new(MARGIN + BADGE + 6.0, seam + 2.0, size.width, size.height);
    let number = badge(point(MARGIN + BADGE / 2.0, row.center().y), number);
    picture.add(item.with_all(bubble(&words, row, None)).with_all(number));
}

/// A place for a number that may cover shapes, but no words if that is possible.
fn clear_of_words(picture: &Picture, target: Area) -> Area {
    let corner = Area::around(target.at(1.0, 0.0), BADGE, BADGE);
    let beside = Area::around(target.at(1.0, 0.5).offset(BADGE / 2.0 + 2.0, 0.0), BADGE, BADGE);
    let parts = picture.items.iter().flat_map(|item| &item.parts);
    let words = parts.filter(|part| matches!(part.shape, picture::Shape::Text(_))).map(Part::bounds);
    let is_clear = |spot: &Area| picture.size.area().holds(*spot) && !words.clone().any(|line| line.overlaps(*spot));
    [corner, beside, beside.moved(0.0, BADGE / 2.0)].into_iter().find(is_clear).unwrap_or(corner)
}

fn for_row(picture: &Picture, content: &str) -> Paragraph {
    Paragraph::new(content, TEXT_SIZE, Face::Sans, picture.size.width - 2.0 * (MARGIN + PADDING.width) - BADGE - 6.0)
}

fn beside(space: &Space, content: &str, target: Area) -> Option<Callout> {
    let mut forms = Vec::from(WIDTHS.map(|width| Paragraph::new(content, TEXT_SIZE, Face::Sans, width)));
    let terms = || content.split(|sign: char| sign == ' ' || sign >= '\u{2e80}');
    forms.retain(|form| terms().all(|term| form.lines.iter().any(|line| line.contains(term))));
    forms.dedup_by(|one, other| one.lines == other.lines);
    let placed = forms.iter().filter_map(|words| {
        let (cost, area) = space.near(target, padded(words), TIP, REACH)?;
        Some((cost + words.lines.len() as f32 * LINE_COST, area, words))
    });
    let (cost, area, words) = placed.min_by(|one, other| one.0.total_cmp(&other.0))?;
    let parts = bubble(words, area, (!target.holds(area)).then(|| labels::pointer(area, target)));
    Some(Callout { cost, parts, gap: None })
}

/// Returns candidate positions in a new row above or below the target. Each has a straight path to the target.
fn in_rows(picture: &Picture, space: &Space, content: &str, target: Area) -> Vec<Callout> {
    // Center the note on its target, as far as the margins allow.
    let words = for_row(picture, content);
    let size = padded(&words);
    let left = (target.center().x - size.width / 2.0).min(picture.size.width - MARGIN - size.width).max(MARGIN);
    let height = size.height + 2.0 * TIP;
    let at_seam = |seam: f32| {
        // Find a point on the target's nearer edge that a vertical line from the row can reach.
        let area = Area::new(left, seam + TIP, size.width, size.height);
        let is_below = seam > target.y;
        let ends = [0.5, 0.35, 0.65, 0.2, 0.8].map(|share| target.at(share, if is_below { 1.0 } else { 0.0 }));
        let to = ends.into_iter().find(|to| {
            (area.x + TIP..area.right() - TIP).contains(&to.x)
                && (to.y - seam).abs() <= REACH_FROM_ROW
                && space.is_clear([point(to.x, seam), *to], target)
        })?;

        // A row above the target pushes the target down by the row's height.
        let pointer =
            if is_below { [point(to.x, area.y), to] } else { [point(to.x, area.bottom()), to.offset(0.0, height)] };
        let cost = ROW_COST + (to.y - seam).abs();
        Some(Callout { cost, parts: bubble(&words, area, Some(pointer)), gap: Some((seam, height)) })
    };
    gaps::seams(picture).into_iter().filter_map(at_seam).collect()
}

fn padded(words: &Paragraph) -> Size {
    Size::new(words.width() + 2.0 * PADDING.width, words.height() + 2.0 * PADDING.height)
}

fn bubble(words: &Paragraph, area: Area, pointer: Option<[Point; 2]>) -> Vec<Part> {
    let mut parts = vec![Part::rect(area, 8.0).fill(Tone::Ink)];
    if let Some([from, to]) = pointer {
        if from.distance(to) <= TIP * 1.5 {
            parts.push(Part::diamond(from, TIP - 1.0).fill(Tone::Ink));
        } else {
            parts.push(Part::arrow([from, to], Tone::Ink, 1.75));
        }
    }
    parts.extend(words.centered(area).map(|line| line.tone(Tone::Panel).into()));
    parts
}

/// Draws a footnote number. It is square and colored, because views already use round black badges.
fn badge(center: Point, number: usize) -> [Part; 2] {
    let digits = text(center, number.to_string()).size(font::SIZE_MIN).bold().middle().tone(Tone::Panel);
    [Part::rect(Area::around(center, BADGE, BADGE), 4.0).fill(Tone::Accent.shade(Shade::Text)), digits.into()]
}
