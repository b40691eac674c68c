//! Changes the shapes and numbers of an item gradually.

use messages::decimal_separator;

use crate::geometry::{Area, Point, mix, point};
use crate::item::{Item, Motion};
use crate::part::{Part, Shape, Span};

/// A body whose width or height changes by less than this keeps its size.
const RESIZE_MIN: f32 = 4.0;
/// A part that cannot follow its body has faded out after this share of the body's change.
const LEFT_BEHIND: f32 = 0.25;

/// Changes an item `weight` of the way to its `other` version, without moving it as a whole.
pub fn toward(item: &mut Item, other: &Item, motion: &Motion, weight: f32) {
    // Only matching parts can change gradually. A countdown, or a card that changes its size, cannot wait for the rest
    // to match.
    let pairs = item.parts.iter().zip(&other.parts);
    let matching = pairs.take_while(|(own, other)| is_same_kind(&own.shape, &other.shape)).count();
    let is_resized = item.body().zip(other.body()).is_some_and(|(own, other)| {
        (own.width - other.width).abs().max((own.height - other.height).abs()) >= RESIZE_MIN
    });
    if matching < item.parts.len().max(other.parts.len()) && !is_resized && !motion.counts {
        return;
    }

    // Parts change relative to the body, which then travels as a whole: a pure move changes only the shift.
    let [here, there] = [&*item, other].map(|item| item.position().offset(-item.shift.x, -item.shift.y));
    let (matched, unmatched) = item.parts.split_at_mut(matching);
    for (part, target) in matched.iter_mut().zip(&other.parts) {
        morph(part, target, point(here.x - there.x, here.y - there.y), weight);
        let (Shape::Text(text), Shape::Text(goal)) = (&mut part.shape, &target.shape) else { continue };
        for (span, goal) in text.spans.iter_mut().zip(&goal.spans) {
            if motion.counts {
                count(span, goal, weight);
            } else if motion.tallies
                && let Some(counted) = crate::tally::toward(&span.content, &goal.content, weight)
            {
                span.content = counted;
            }
        }
    }
    unmatched.iter_mut().for_each(|part| part.opacity *= (1.0 - weight / LEFT_BEHIND).max(0.0));
}

/// Moves the number in a span `weight` of the way to that of `goal`, if they differ in nothing else.
fn count(span: &mut Span, goal: &Span, weight: f32) {
    if let (Some((before, from, after)), Some(goal)) = (split_number(&span.content), split_number(&goal.content))
        && (before, after) == (goal.0, goal.2)
    {
        let tenths = mix(from as f32, goal.1 as f32, weight).round() as u32;
        span.content = if span.content.contains(decimal_separator()) {
            format!("{before}{}{}{}{after}", tenths / 10, decimal_separator(), tenths % 10)
        } else {
            format!("{before}{}{after}", (tenths + 5) / 10)
        };
    }
}

/// The text before a number with one decimal or a final number of seconds, the number in tenths, and the text after it.
fn split_number(content: &str) -> Option<(&str, u32, &str)> {
    let (head, tail) =
        content.split_once(decimal_separator()).or_else(|| Some((content.strip_suffix(" s")?, "0 s")))?;
    let before = head.trim_end_matches(|sign: char| sign.is_ascii_digit());
    let whole: u32 = head[before.len()..].parse().ok()?;
    let tenth: u32 = tail.get(..1)?.parse().ok()?;
    Some((before, whole.checked_mul(10)?.checked_add(tenth)?, &tail[1..]))
}

fn is_same_kind(one: &Shape, other: &Shape) -> bool {
    match (one, other) {
        (Shape::Line(one, _), Shape::Line(other, _)) => one.len() == other.len(),
        (Shape::Text(one), Shape::Text(other)) => one.align == other.align,
        _ => std::mem::discriminant(one) == std::mem::discriminant(other),
    }
}

/// Moves a part's geometry `weight` of the way to that of `target`, which is first moved by `offset`.
fn morph(part: &mut Part, target: &Part, offset: Point, weight: f32) {
    let toward = |at: Point, goal: Point| at.toward(goal.offset(offset.x, offset.y), weight);
    match (&mut part.shape, &target.shape) {
        (Shape::Rect(area, radius), Shape::Rect(goal, goal_radius))
        | (Shape::Hatch(area, radius), Shape::Hatch(goal, goal_radius)) => {
            let center = toward(area.center(), goal.center());
            *area = Area::around(center, mix(area.width, goal.width, weight), mix(area.height, goal.height, weight));
            *radius = mix(*radius, *goal_radius, weight);
        }
        (Shape::Outline(area, _), Shape::Outline(goal, _)) => {
            let center = toward(area.center(), goal.center());
            *area = Area::around(center, mix(area.width, goal.width, weight), mix(area.height, goal.height, weight));
        }
        (Shape::Circle(at, size), Shape::Circle(goal, goal_size))
        | (Shape::Diamond(at, size), Shape::Diamond(goal, goal_size))
        | (Shape::Icon(_, at, size), Shape::Icon(_, goal, goal_size)) => {
            *at = toward(*at, *goal);
            *size = mix(*size, *goal_size, weight);
        }
        (Shape::Line(points, _), Shape::Line(goals, _)) => {
            points.iter_mut().zip(goals).for_each(|(at, goal)| *at = toward(*at, *goal));
        }
        (Shape::Text(text), Shape::Text(goal)) => text.at = toward(text.at, goal.at),
        _ => {}
    }
}
