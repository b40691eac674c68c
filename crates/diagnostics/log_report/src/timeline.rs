//! Draws the owner of each partition over time, according to the logs. It reuses the bars of the `timeline` view.
//! An incident is what the logs show about one consumer group or transactional id.

mod coverage;
mod legend;
mod polls;
mod ruler;
mod window;

use client_logs::incident::{Incident, Lane, Ownership, Timeline};
use engine::event::TopicPartition;
use group_views::{Bars, Ledger, Roster, Span};
use picture::{Area, Item, Part, Picture, Size};
use viewkit::Subject;

pub use ruler::event_of_item;
use window::{Window, time};

const BARS: &str = "ownership";
const ROW_PITCH: f32 = 42.0;
/// The total height of the rows: the minimum, the maximum with few rows, and the maximum with many rows.
const BARS_HEIGHT: (f32, f32, f32) = (56.0, 168.0, 256.0);
/// The row height that is needed to show the owner's name.
const NAMED_ROW_PITCH: f32 = 18.0;
/// The width of the area to the right of the last log line, as a fraction of the picture's width.
const TAIL_SHARE: f32 = 0.11;

/// Draws the period around the `selected` event. Returns `None` if the incident is about a producer, or if the logs
/// have no timestamps.
pub fn timeline(incident: &Incident, selected: usize, width: f32) -> Option<Picture> {
    let timeline = incident.timeline.as_ref()?;
    let window = Window::around(incident, timeline, selected);
    let (subject, ledger) = (Subject::default(), ledger(timeline, &window));
    let names = incident.members.iter().map(|member| member.name.as_str()).collect();
    let roster = Roster::observed(incident.group.as_deref().unwrap_or_default(), names, &subject);

    let mut picture = Picture::new(Size::new(width, 0.0));
    let rows = timeline.lanes.len() as f32;
    let height_max = (rows * NAMED_ROW_PITCH).clamp(BARS_HEIGHT.1, BARS_HEIGHT.2);
    let height = (rows * ROW_PITCH).clamp(BARS_HEIGHT.0, height_max);
    let gutter = Bars::gutter(&ledger, height).max(ruler::gutter(picture.size));
    let has_end = window.to_ms >= timeline.end_ms;
    let whole = Area::new(gutter, ruler::HEIGHT, width - gutter, height);
    let (tail, area) = whole.split_right(if has_end { width * TAIL_SHARE } else { ruler::OVERHANG }, 0.0);
    let axis = window.axis().over(area);
    let bars = Bars { id: BARS, ledger: &ledger, roster: &roster, axis, area, now: axis.to, shows_future: false };

    picture.summary = format!("Who owned each partition. {}", legend::scope(incident, &window));
    picture.add(Item::new(BARS).with(Part::rect(area, 0.0)).label("Partition ownership according to the logs"));
    bars.draw(&mut picture, BARS);
    coverage::draw(&mut picture, timeline, &window, &bars);
    if has_end {
        coverage::draw_end(&mut picture, timeline, &bars, tail);
    }
    picture.size.height = area.bottom();
    ruler::draw(&mut picture, incident, &window, &bars, selected);
    polls::append(&mut picture, timeline, &window, &bars);
    legend::append(&mut picture, incident, &window, &bars);
    Some(picture)
}

/// Converts the timeline to ownership spans for drawing. Periods that the logs do not cover are omitted.
fn ledger(timeline: &Timeline, window: &Window) -> Ledger {
    let row = |lane: &Lane| {
        let spans = window.spans(lane).filter_map(|span| {
            let owner = match span.ownership {
                Ownership::Owned(member) => Some(member),
                Ownership::Ownerless => None,
                Ownership::NotCovered => return None,
            };
            Some(Span { owner, sharers: Vec::new(), from: time(span.from_ms), to: time(span.to_ms) })
        });
        (TopicPartition { topic: lane.topic.as_str().into(), partition: lane.partition }, spans.collect())
    };
    Ledger::observed(timeline.lanes.iter().map(row).collect())
}
