//! Draws a view once for each compared run: side by side, or one at a time with a switch where that is too narrow.
//! The runs of a figure are stacked if they would be narrow and there is room.

use std::rc::Rc;

use picture::{Action, Area, Control, ControlKind, Item, Part, Picture, Segment, Shade, Size, Text, Tone, text};

use crate::layout::UNLIMITED;
use crate::options::SHOWN_RUN;
use crate::{Input, SIZE_MIN, font_size};
use crate::{Press, corner, crop, titles};

/// The width from which a run of a figure gains little by being stacked.
pub const WIDE: f32 = 480.0;
/// The height of the line that names a run.
const HEADING: f32 = 24.0;
/// The height of the switch between runs.
const SWITCH: f32 = 34.0;

/// `height_min` is the least height that the view can be drawn at.
pub fn draw(input: &Input<'_>, view: &dyn Fn(&Input<'_>) -> Picture, height_min: f32) -> Picture {
    let one = |side: usize, size: Size| {
        let runs = &input.runs[side..=side];
        view(&Input { runs, size, cue: input.cue.filter(|_| side == 0), ..*input })
    };
    let (count, whole) = (input.runs.len(), input.size.area());
    if count == 1 {
        return view(input);
    }
    let group = input.run().last.groups.first().map_or("", |group| &group.group);
    let titles: Vec<String> = titles::of(input, group).into_iter().map(|title| title.name).collect();
    let width = whole.width / count as f32;
    let is_beside = width >= SIZE_MIN.width && whole.height - HEADING >= height_min;
    let has_rows = !input.subject.titles.is_empty() && whole.height / count as f32 - HEADING >= height_min;
    let cropped = |side, size| crop::draw(size, &|size| one(side, size));
    if input.subject.is_figure()
        && width < WIDE
        && let Some(picture) = stacked(input.size, &titles, &row_heights(input), &cropped)
    {
        return picture;
    }
    let mut picture = Picture::new(input.size);
    if is_beside {
        for (side, title) in titles.iter().enumerate() {
            let (heading, body) = whole.column(side, count, 0.0).split_top(HEADING, 0.0);
            picture.add(column_title(side, title, heading, body));
            insert(&mut picture, one(side, Size::new(body.width, body.height)), body, side, title);
        }
        return picture;
    }
    if has_rows && let Some(picture) = stacked(input.size, &titles, &[], &one) {
        return picture;
    }
    if whole.height - SWITCH < height_min {
        return first_of(count, one(0, input.size));
    }
    let shown = input.subject.options.shown_run.min(count - 1);
    let (row, body) = whole.split_top(SWITCH, 0.0);
    insert(&mut picture, one(shown, Size::new(body.width, body.height)), body, 0, &titles[shown]);
    picture.controls.push(switch(&titles, shown, row.inset(8.0, 2.0)));
    picture
}

/// If room is short, the highest gives way. Empty if they are unknown, or it would fall below the average.
fn row_heights(input: &Input<'_>) -> Vec<f32> {
    let mut heights: Vec<f32> = input.subject.options.row_heights.iter().map(|height| *height as f32).collect();
    let excess = (heights.iter().sum::<f32>() - input.size.height).max(0.0);
    match heights.iter_mut().max_by(|one, other| one.total_cmp(other)) {
        Some(highest) if excess == 0.0 || *highest - excess >= input.size.height / input.runs.len() as f32 => {
            *highest -= excess
        }
        _ => heights.clear(),
    }
    heights
}

/// The runs in rows, which share equally what their `heights` leave. `None` if the content of one does not fit.
fn stacked(size: Size, titles: &[String], heights: &[f32], one: &dyn Fn(usize, Size) -> Picture) -> Option<Picture> {
    let (mut picture, mut top) = (Picture::new(size), 0.0);
    let share = (size.height - heights.iter().sum::<f32>()) / titles.len() as f32;
    let highest = heights.iter().copied().fold(0.0, f32::max) + share;
    for (side, title) in titles.iter().enumerate() {
        let row = Area::new(0.0, top, size.width, heights.get(side).unwrap_or(&0.0) + share);
        top = row.bottom();
        let (heading, body) = row.split_top(HEADING, 0.0);
        // A lower row is cut from a picture of the full height, so that all are laid out alike.
        let full = (row.height < highest).then(|| one(side, Size::new(body.width, highest - HEADING)));
        let cut = full.filter(|part| crop::bottom(part) <= body.height);
        let own = || Some(one(side, Size::new(body.width, body.height))).filter(|part| part.size.height <= body.height);
        let part = cut.or_else(own)?;
        picture.add(row_title(side, title, heading));
        insert(&mut picture, part, body, side, title);
    }
    Some(picture)
}

fn name(title: &str, area: Area) -> Text {
    text(area.center(), title).size(font_size::LARGE).bold().middle().fit(area.width - 16.0)
}

fn column_title(side: usize, title: &str, heading: Area, body: Area) -> Item {
    let divider = (side > 0).then(|| Part::line([heading.at(0.0, 0.3), body.at(0.0, 0.98)], Tone::Wire, 1.0));
    let line = Area { y: heading.y + 4.0, ..heading };
    Item::new(format!("run:{side}")).with(name(title, line)).with_all(divider).label(title)
}

/// A band across the picture, which sets a stacked run apart from the one above it.
fn row_title(side: usize, title: &str, heading: Area) -> Item {
    let band = Area::new(heading.x + 8.0, heading.y + 2.0, heading.width - 16.0, HEADING - 2.0);
    let ground = Part::rect(band, 6.0).fill(Tone::Ink.shade(Shade::Wash));
    Item::new(format!("run:{side}")).with(ground).with(name(title, band)).label(title)
}

/// The height that the highest run of a figure needs, at the width that it will get.
pub fn measure(input: &Input<'_>, view: fn(&Input<'_>) -> f32) -> f32 {
    let column = input.size.width / input.runs.len() as f32;
    let size = Size::new(if column >= WIDE { column } else { input.size.width }.max(SIZE_MIN.width), UNLIMITED);
    input.runs.chunks(1).map(|runs| view(&Input { runs, size, ..*input })).fold(0.0, f32::max)
}

/// The height that a figure needs to give each of its runs the height of `size`, and at least `width_min`.
pub fn height_for(count: usize, size: Size, width_min: f32) -> f32 {
    let rows = if size.width / count as f32 >= width_min { 1 } else { count };
    (size.height + HEADING) * rows as f32
}

/// The first run with a note that it is the only one drawn, where there is no room for a heading or a switch.
fn first_of(count: usize, mut picture: Picture) -> Picture {
    let note = format!("Run 1 of {count}. Enlarge to compare.");
    let wordings = [note.clone(), format!("Run 1 of {count}"), format!("1/{count}")];
    let pill = corner::note(&picture, &wordings, Tone::Warn);
    picture.summary = format!("Only the first of {count} runs fits this height. {}", picture.summary);
    picture.add(Item::new("run-note").with_all(pill).label(note));
    picture
}

/// Adds the picture of one run. Only the first keeps its ids and controls, since commands reach all runs.
fn insert(whole: &mut Picture, part: Picture, area: Area, side: usize, title: &str) {
    let own = |id: String| if side == 0 { id } else { format!("run-{side}/{id}") };
    let heading = whole.item(&format!("run:{side}")).map(|heading| heading.id.clone());
    for item in part.items {
        let item = Rc::unwrap_or_clone(item).moved(area.x, area.y);
        let parent = item.parent.map(own).or_else(|| heading.clone().filter(|_| item.label.is_some()));
        let click = item.click.filter(|action| side == 0 || matches!(action, Action::Select(_) | Action::Focus(_)));
        let menu = if side == 0 { item.menu } else { Vec::new() };
        whole.add(Item { id: own(item.id), parent, click, menu, ..item });
    }
    let summary = format!("{} {title}: {}", whole.summary, part.summary);
    whole.summary = summary.trim_start().to_owned();
    if side == 0 {
        whole.controls = part.controls.into_iter().map(|control| control.moved(area.x, area.y)).collect();
        (whole.legend, whole.facts) = (part.legend, part.facts);
    }
}

fn switch(titles: &[String], shown: usize, area: Area) -> Control {
    let control = |label: &dyn Fn(usize) -> String| {
        let segment = |side: usize| Segment {
            label: label(side),
            action: Action::Show(SHOWN_RUN.to_owned(), side.to_string()),
            is_on: side == shown,
            name: Some(Press::SHOW_RUN.with(&(side + 1).to_string(), &label(side))),
        };
        let kind = ControlKind::Segments((0..titles.len()).map(segment).collect());
        Control::new(SHOWN_RUN, "Run", kind).named(Press::RUN_CHOICES).at(area)
    };
    let named = control(&|side| titles[side].clone());
    if named.natural_width() <= area.width { named } else { control(&|side| format!("Run {}", side + 1)) }
}
