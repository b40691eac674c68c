//! Draws a row for each member that polled too late. The row shows the allowed interval and how late the poll was.

use std::collections::BTreeMap;

use client_logs::incident::{LatePoll, Timeline};
use group_views::Bars;
use picture::{Area, Item, Part, Picture, Shade, Tone, point, text};
use viewkit::font_size;

use super::window::{Window, time};
use crate::wording::length;

const ROWS_MAX: usize = 3;
const TITLE_HEIGHT: f32 = 22.0;
const ROW_HEIGHT: f32 = 24.0;
const BLOCK_WIDTH_MIN: f32 = 3.0;

pub fn append(picture: &mut Picture, timeline: &Timeline, window: &Window, bars: &Bars<'_>) {
    let mut by_member: BTreeMap<usize, Vec<&LatePoll>> = BTreeMap::new();
    for poll in timeline.late_polls.iter().filter(|poll| (window.from_ms..=window.to_ms).contains(&poll.expired_ms)) {
        by_member.entry(poll.member).or_default().push(poll);
    }
    let title_at = |picture: &Picture| point(0.0, picture.size.height + TITLE_HEIGHT / 2.0);
    for (&member, polls) in by_member.iter().take(ROWS_MAX) {
        let (name, tone) = (bars.roster.label(member), bars.roster.tone(member));
        let title = text(title_at(picture), format!("Time between polls of {name}, inferred"));
        let row = Area { y: picture.size.height + TITLE_HEIGHT, height: ROW_HEIGHT, ..bars.area };
        let mut item = Item::new(format!("polls:{member}"));
        item = item.with(title.size(font_size::SMALL).dim().fit(picture.size.width));
        for poll in polls {
            if let Some(polled) = poll.polled_ms {
                item = item.with_all(block(bars, row, (polled, poll.expired_ms), "allowed", tone));
            }
            let late = (poll.expired_ms, poll.returned_ms.unwrap_or(poll.expired_ms));
            item = item.with_all(block(bars, row, late, "late", Tone::Bad));
        }
        picture.add(item.label(format!("{name} had {}", units::count(polls.len(), "late poll"))));
        picture.size.height = row.bottom();
    }
    if by_member.len() > ROWS_MAX {
        let note = format!("{} polled too late", units::count(by_member.len() - ROWS_MAX, "more member"));
        picture.add(Item::new("polls:more").with(text(title_at(picture), note).size(font_size::SMALL).dim()));
        picture.size.height += TITLE_HEIGHT;
    }
}

fn block(bars: &Bars<'_>, row: Area, (from, to): (i64, i64), word: &str, tone: Tone) -> Vec<Part> {
    let left = bars.axis.x(time(from));
    let area = Area { x: left, width: (bars.axis.x(time(to)) - left).max(BLOCK_WIDTH_MIN), ..row };
    let shape = Part::rect(area, 5.0).fill(tone.shade(Shade::Wash)).stroke(tone.shade(Shade::Vivid), 1.0);
    let wordings = [format!("{} {word}", length(to - from)), length(to - from)];
    let labels = wordings.map(|words| text(area.center(), words).size(font_size::SMALL).middle().tone(tone));
    let label = labels.into_iter().find(|label| label.width() + 4.0 <= area.width);
    std::iter::once(shape).chain(label.map(Part::from)).collect()
}
