//! Draws a consumer's history as a chain of timestamped steps.

use std::ops::Range;

use messages::tr;
use picture::{Area, Icon, Item, ItemId, Part, Tone, marks, point, text};
use viewkit::{Font, font_size};

use super::member::Member;
use super::model::Model;
use super::steps::{self, Kind, Step};

pub const LAYER: &str = "history";
pub const HEIGHT: f32 = 60.0;
const DETAIL_MAX: f32 = 130.0;
const PADDING_MAX: f32 = 44.0;
const ARROW: f32 = 12.0;
const STEP_HEIGHT: (f32, f32) = (34.0, 42.0);
const TIME_HEIGHT: f32 = 15.0;
/// A failure or warning stays in view until the latest step is this many microseconds later.
const RECENT: u64 = 60_000_000;

fn time(step: &Step) -> String {
    let time = messages::clock(step.time.0, 1);
    if step.kind == Kind::Polls { tr!("from {time}") } else { time }
}

/// Returns the minimum width of a step, including its arrow.
fn width(step: &Step) -> f32 {
    let small = |words: &str| Font::SMALL.width(words);
    let title = Font::BODY_BOLD.width(step.title);
    (title.max(small(&step.detail).min(DETAIL_MAX)) + 3.0 + ARROW).max(small(&time(step)) + 2.0)
}

/// Returns the range of steps that fit. It is centered on the latest failure or warning, if that is recent.
fn window(steps: &[Step], room: f32) -> Range<usize> {
    let end = steps.last().map_or(0, |last| last.time.0);
    let latest = |tone: Tone| steps.iter().rposition(|step| step.tone == tone && step.time.0 + RECENT >= end);
    let pivot = latest(Tone::Bad).or(latest(Tone::Warn)).unwrap_or(steps.len());
    let around = (1..=steps.len()).map(|count| {
        let first = pivot.saturating_sub(count / 2).min(steps.len() - count);
        first..first + count
    });
    around.take_while(|range| steps[range.clone()].iter().map(width).sum::<f32>() <= room).last().unwrap_or(0..0)
}

/// Draws the history, merging consecutive polls if necessary. Returns `None` if it is empty or does not fit.
pub fn item(model: &Model<'_>, member: &Member<'_>, area: Area) -> Option<Item> {
    // If not all steps fit, merge the polls. If that is not enough, leave room for an ellipsis at each end.
    let mut steps = steps::of(model, member);
    let mut room = area.width + ARROW;
    if window(&steps, room).len() < steps.len() {
        steps.dedup_by(|next, step| step.absorb(next, Kind::Polls));
    }
    if window(&steps, room).len() < steps.len() {
        room -= 2.0 * ARROW;
    }
    let range = window(&steps, room);
    let fits = !range.is_empty() && area.height >= STEP_HEIGHT.0;
    if !fits {
        return None;
    }

    // Share the spare width among the steps, and center the row.
    let shown = &steps[range.clone()];
    let count = range.len() as f32;
    let least: f32 = shown.iter().map(width).sum();
    let padding = ((room - least) / count).min(PADDING_MAX);
    let row =
        Area::around(area.center(), least + padding * count - ARROW, area.height.min(STEP_HEIGHT.1 + TIME_HEIGHT));
    let has_times = row.height >= STEP_HEIGHT.0 + TIME_HEIGHT;
    let mut cell = Area { height: row.height - if has_times { TIME_HEIGHT } else { 0.0 }, ..row };

    // Draw each step as a box, with its time below it and an arrow from the previous step.
    let mut item = Item::new(format!("history:{}", member.name));
    let mut words = Vec::new();
    for step @ Step { title, detail, tone, .. } in shown {
        cell.width = width(step) + padding - ARROW;
        let line = |words: &str, y: f32| text(cell.center().offset(0.0, y), words).middle();
        let arrow = Part::icon(Icon::Arrow, cell.at(0.0, 0.5).offset(-ARROW / 2.0, 0.0), 11.0, Tone::Dim);
        item = item
            .with(marks::tinted_card(cell, *tone))
            .with(line(title, if detail.is_empty() { 0.0 } else { -8.0 }).bold().tone(*tone))
            .with(line(detail, 8.0).size(font_size::SMALL).fit(cell.width))
            .with_all(has_times.then(|| line(&time(step), cell.height / 2.0 + 9.0).size(font_size::SMALL).tone(*tone)))
            .with_all((!words.is_empty()).then_some(arrow));
        words.push(if detail.is_empty() { (*title).to_owned() } else { tr!("{title} {detail}" as "step") });
        cell.x += cell.width + ARROW;
    }

    // An ellipsis marks each end at which steps are hidden.
    let cuts = [(range.start > 0, row.x - 9.0), (range.end < steps.len(), row.right() + 9.0)];
    let dots = cuts.into_iter().filter(|cut| cut.0).map(|(_, x)| text(point(x, cell.center().y), "···").middle());
    Some(item.with_all(dots).label(words.join(tr!(", " as "between details"))).inside(ItemId::consumer(member.name)))
}
