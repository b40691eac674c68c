//! Selects which part of a long log is shown in one picture.

use std::ops::Range;

use client_logs::incident::{Event, Incident, Lane, Span, Timeline};
use engine::Time;
use group_views::Axis;

use crate::wording::micros;

const EVENTS_MAX: usize = 20;
/// The maximum number of partitions that are drawn as separate bars. More partitions are drawn as a chart.
const BAR_ROWS_MAX: usize = 64;
/// The approximate number of owner changes, over all partitions, that can be drawn as bars.
const HANDOVERS_MAX: usize = 160;
/// The longest gap between events in one picture. A longer gap would make the rebalances too narrow to see.
const QUIET_MS_MAX: i64 = 30 * 60_000;
/// The time shown before the first event and after the last. It exceeds the default session timeout.
const MARGIN_MS: i64 = 60_000;

pub struct Window {
    pub events: Range<usize>,
    pub from_ms: i64,
    pub to_ms: i64,
}

pub fn time(time_ms: i64) -> Time {
    Time(micros(time_ms))
}

impl Window {
    pub fn around(incident: &Incident, timeline: &Timeline, selected: usize) -> Window {
        let size = match timeline.lanes.len() {
            rows @ 1..=BAR_ROWS_MAX => (HANDOVERS_MAX / rows).min(EVENTS_MAX),
            _ => EVENTS_MAX,
        };
        let events = burst(&incident.events, selected, size);
        let times = |range: Range<usize>| incident.events[range].iter().filter_map(|event| event.time_ms);
        let first = times(events.clone()).min().unwrap_or(timeline.start_ms);
        let last = times(events.clone()).max().unwrap_or(timeline.end_ms);
        let earliest = times(0..events.start).next_back().map_or(timeline.start_ms, |before| before.midpoint(first));
        let latest = times(events.end..incident.events.len()).next().map_or(timeline.end_ms, |next| next - 1);
        let polls = timeline.late_polls.iter().filter(|poll| (first..=last).contains(&poll.expired_ms));
        let lead_in = polls.filter_map(|poll| poll.polled_ms).fold(first - MARGIN_MS, i64::min);
        let to_ms = (last + MARGIN_MS).min(latest).max(last);
        Window { events, from_ms: lead_in.max(earliest).min(first).min(to_ms - 1_000), to_ms }
    }

    pub fn axis(&self) -> Axis {
        Axis::between(time(self.from_ms), time(self.to_ms))
    }

    pub fn spans<'a>(&self, lane: &'a Lane) -> impl Iterator<Item = &'a Span> {
        let first = lane.spans.partition_point(|span| span.to_ms <= self.from_ms);
        lane.spans[first..].iter().take_while(|span| span.from_ms <= self.to_ms)
    }
}

/// Returns a range of at most `size` events that are close in time to `selected`. The range stays the same when the
/// user selects another event in it.
fn burst(events: &[Event], selected: usize, size: usize) -> Range<usize> {
    let are_close =
        |one: &Event, next: &Event| one.time_ms.zip(next.time_ms).is_none_or(|(from, to)| to - from <= QUIET_MS_MAX);
    let mut range = 0..0;
    for chunk in events.chunk_by(are_close).flat_map(|close| close.chunks(size)) {
        range = range.end..range.end + chunk.len();
        if range.contains(&selected) {
            break;
        }
    }
    range
}
