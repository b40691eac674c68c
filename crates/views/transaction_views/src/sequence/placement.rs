//! Positions the rows of the sequence diagram in time order, as close together as their labels allow.

use picture::{Area, Point, point};
use viewkit::labels::Space;
use viewkit::{Font, Input};

use super::caption::{Caption, LINE, STUBS};
use super::excerpt::{Excerpt, Row};
use super::frame::{Density, Frame};
use super::notes::Kind;

/// The height of the row that labels an idle period.
const WAIT_HEIGHT: f32 = 18.0;
/// Idle periods longer than this many microseconds are labeled with their duration.
const WAIT_MIN: u64 = 5_000_000;
/// Idle periods longer than this many microseconds leave a gap in the `Roomy` layout.
const GAP_MIN: u64 = 40_000;
/// The playhead's vertical position as a fraction of the height. Future rows are drawn below it.
const PLAYHEAD_SHARE: f32 = 0.4;
/// The fraction of the height that stays empty while the learner predicts what happens next.
const HIDDEN_FUTURE_SHARE: f32 = 0.25;
const PAST_HEIGHT_MIN: f32 = 96.0;
/// The position of an in-flight message along its arrow, from 0 to 1.
const IN_FLIGHT: f32 = 0.1;
/// The radius of a transaction marker in flight, and the length at the start of its arrow that it needs.
pub const MARKER_RADIUS: f32 = 8.0;
const MARKER_LEAD: f32 = 2.0 * MARKER_RADIUS + 6.0;

#[derive(Debug, Default)]
pub struct Spot {
    /// The bounds of the row's note, or a point on the lifeline if it has no note.
    pub area: Area,
    pub words: String,
    /// The y coordinate and the duration in microseconds of a long idle period before this row.
    pub wait: Option<(f32, u64)>,
    pub route: Option<Route>,
    /// The y coordinate of the lowest point drawn in this row or any earlier row.
    floor: f32,
}

#[derive(Debug)]
pub struct Route {
    pub start: Point,
    pub end: Point,
    /// Where the message is drawn while it is in flight.
    pub head: Point,
    pub caption: Caption,
    /// The bounds of the arrow's label.
    pub tag: Area,
}

#[derive(Debug, Default)]
pub struct Placement {
    /// The index of the first visible row.
    pub first: usize,
    pub spots: Vec<Spot>,
    /// The index and the place of an earlier row that stays above the first visible row.
    pub pinned: Option<(usize, Spot)>,
    playhead: Option<f32>,
}

struct Placer<'a> {
    frame: &'a Frame,
    excerpt: &'a Excerpt<'a>,
    /// The index of the first row below the playhead.
    present: usize,
    /// The free space below `barrier`.
    space: Space,
    /// The bottom edge of the last full-width row. `floor` is the bottom edge of all content.
    barrier: f32,
    floor: f32,
}

/// Returns the height needed for all rows, or `None` if they do not fit in `frame`.
pub fn height(frame: &Frame, excerpt: &Excerpt<'_>) -> Option<f32> {
    if excerpt.is_cut != (false, false) {
        return None;
    }
    let playhead = Placement::new(frame, excerpt, None, 0, excerpt.rows.len(), frame.rows.bottom()).playhead?;
    Some(playhead + frame.playhead_height() / 2.0 + frame.footer.height + 1.0)
}

impl Placement {
    /// Places rows starting at `first` until `limit` is reached. The playhead is placed above the row `present`.
    /// The row `kept` is pinned at the top if it comes before `first`.
    fn new(
        frame: &Frame,
        excerpt: &Excerpt<'_>,
        kept: Option<usize>,
        first: usize,
        present: usize,
        limit: f32,
    ) -> Placement {
        let mut placed = Placement { first, ..Placement::default() };
        let top = frame.rows.y;
        let mut placer = Placer { frame, excerpt, present, space: Space::unbounded(), barrier: top, floor: top };
        placed.pinned = kept.filter(|row| *row < first).map(|row| (row, placer.add(row, None)));
        for index in first..=excerpt.rows.len() {
            if index == present {
                let playhead = placer.playhead();
                placed.playhead = (placer.floor <= limit).then_some(playhead);
            }
            let pinned = placed.pinned.as_ref().map(|(row, spot)| (*row, spot));
            let above = placed.spots.last().map(|spot| (index - 1, spot)).or(pinned);
            let spot = (index < excerpt.rows.len()).then(|| placer.add(index, above));
            let Some(spot) = spot.filter(|spot| spot.floor <= limit) else { break };
            placed.spots.push(spot);
        }
        placed
    }

    /// Places the rows that fit, scrolling if necessary to keep the current time (the playhead) visible. It first tries
    /// to start at the row in `Subject::top`, or at the first row if `keeps_start` is set. The row `crash` explains the
    /// rows after it, so it never scrolls out.
    pub fn around_playhead(
        input: &Input<'_>,
        frame: &Frame,
        excerpt: &Excerpt<'_>,
        keeps_start: bool,
        crash: Option<usize>,
    ) -> Placement {
        let Excerpt { rows, present, .. } = excerpt;
        let from = |first: usize| {
            Some(Placement::new(frame, excerpt, crash, first, *present, frame.rows.bottom()))
                .filter(|it| it.playhead.is_some())
        };
        let pinned = input.subject.top.and_then(|top| rows.iter().position(|row| row.moment.sequence == top));
        if let Some(placement) = pinned.or(keeps_start.then_some(0)).and_then(from) {
            return placement;
        }
        let survey = Placement::new(frame, excerpt, None, 0, usize::MAX, f32::MAX).spots;
        let first_within = |count: usize, room: f32| {
            let floor = survey[..count].last().map_or(0.0, |spot| spot.floor);
            survey[..count].iter().position(|spot| floor - spot.area.y <= room).unwrap_or(0)
        };
        // Scroll to the last row if enough past rows stay visible.
        let below = frame.playhead_height() + if *present < rows.len() { 2.0 * LINE } else { 0.0 };
        let hidden = if input.shows_future { 0.0 } else { frame.rows.height * HIDDEN_FUTURE_SHARE };
        let last = first_within(rows.len(), frame.rows.height - below - hidden);
        let has_past = last <= first_within(*present, PAST_HEIGHT_MIN);
        let first = if has_past { last } else { first_within(*present, frame.rows.height * PLAYHEAD_SHARE) };
        // `EndTxn` decides a transaction's result, so keep its row visible while the current time also fits on screen.
        let decisive = excerpt.latest_end_txn().filter(|row| *row < first);
        decisive.into_iter().chain(first..=*present).find_map(from).unwrap_or_default()
    }

    pub fn playhead(&self) -> f32 {
        self.playhead.unwrap_or_default()
    }

    pub fn spot(&self, row: usize) -> Option<&Spot> {
        self.spots.get(row.checked_sub(self.first)?)
    }
}

impl Placer<'_> {
    /// Returns the minimum distance between row centers, and the minimum gap between their shapes.
    fn distances(&self) -> (f32, f32) {
        let (pitch, gap) = match self.frame.density {
            Density::Roomy => (18.0, 3.0),
            Density::Tight => (7.0, 3.0),
            Density::Bare => (4.0, 0.0),
        };
        (pitch + self.frame.slack, gap + self.frame.slack)
    }

    /// Reserves a full-width row below all content, and returns its vertical center.
    fn band(&mut self, height: f32) -> f32 {
        self.floor += height + 1.0;
        self.barrier = self.floor;
        self.space = Space::unbounded();
        self.floor - height / 2.0
    }

    /// Reserves the playhead's row, and returns its vertical center.
    fn playhead(&mut self) -> f32 {
        let height = self.frame.playhead_height();
        if !self.frame.has_thin_playhead {
            return self.band(height);
        }

        // The handle is higher than a thin playhead, so it must avoid the rows above and below by itself.
        let handle = Area::around(point(self.frame.rows.right() - 13.0, 0.0), 20.0, 22.0);
        let y = self.settle(&[handle], None, self.floor + 1.0 + height / 2.0);
        self.floor = y + height / 2.0;
        self.barrier = self.floor;
        y
    }

    /// Moves the shapes down from `y` until they overlap nothing, and reserves their space. The area `ahead` must also
    /// be free, but is not reserved.
    fn settle(&mut self, marks: &[Area], ahead: Option<Area>, y: f32) -> f32 {
        let all = marks.iter().chain(&ahead).map(|area| area.inset(-2.0, -self.distances().1));
        let mut y = all.clone().fold(y, |y, area| y.max(self.barrier - area.y));
        while y < self.floor + 8.0 * LINE && !all.clone().all(|area| self.space.is_free(lowered(area, y))) {
            y += 1.0;
        }
        marks.iter().for_each(|area| self.space.reserve(lowered(*area, y)));
        self.floor = marks.iter().chain(&ahead).fold(self.floor, |floor, area| floor.max(area.bottom() + y));
        y
    }

    /// Places a row. `above` is the index and the place of the row that was placed last.
    fn add(&mut self, index: usize, above: Option<(usize, &Spot)>) -> Spot {
        let rows = &self.excerpt.rows;
        let frame = self.frame;
        let row = &rows[index];
        let before = &rows[above.map_or(index, |(row, _)| row)];

        // Label a long pause, unless merged requests were sent during it. A roomy layout also leaves a gap.
        let pause = row.moment.time.since(before.moment.time).0;
        let is_within_pause = |time: &engine::Time| before.moment.time < *time && *time < row.moment.time;
        let least = if row.kind() == Some(Kind::InitialJoin) { GAP_MIN } else { WAIT_MIN };
        let is_long = pause >= least && !self.excerpt.repeats.iter().any(is_within_pause);
        let wait = is_long.then(|| (self.band(WAIT_HEIGHT), pause));
        if pause >= GAP_MIN && frame.density == Density::Roomy {
            self.band(5.0);
        }

        // Simultaneous rows of the same kind may be drawn side by side.
        let api = |row: &Row<'_>| row.message.map(|place| self.excerpt.messages[place].view.api);
        let is_beside = row.is_folded(frame) || (pause == 0 && api(row) == api(before));
        let y =
            above.map_or(self.barrier, |(_, it)| it.area.center().y + if is_beside { 0.0 } else { self.distances().0 });

        // Move the arrow or the note down until it overlaps nothing. A crash takes the full width.
        let (area, words) = self.chip(row);
        let route = row.message.map(|place| self.route(index, place, y));
        let y = match (&route, &row.note) {
            (Some(route), _) => route.end.y,
            (_, Some((_, note))) if note.kind == Kind::Crash => self.band(area.height + 4.0),
            (_, Some((_, note))) if !row.is_folded(frame) => {
                let writer = note.writer.map_or(area, |lane| Area { x: frame.x(lane) + 3.0, width: 0.0, ..area });
                self.settle(&[area, area.union(writer).inset(0.0, 6.0)], None, y)
            }
            _ => y,
        };
        Spot { area: lowered(area, y), words, wait, route, floor: self.floor }
    }

    /// Returns the box of a row's note, centered at y = 0, and its text.
    fn chip(&self, row: &Row<'_>) -> (Area, String) {
        let frame = self.frame;
        let at = point(self.frame.x(row.lane), 0.0);
        let Some((_, note)) = &row.note else { return (Area::around(at, 0.0, 0.0), String::new()) };
        let padding = if note.kind == Kind::Crash { 30.0 } else { 10.0 + note.badge_width() };
        let room = (frame.pitch() * 1.6).clamp(if frame.is_narrow() { 135.0 } else { 205.0 }, 270.0) - padding;
        let shortest = Font::SMALL_BOLD.widest(note.wordings.last()).min(frame.rows.width * 0.8 - padding);
        let words = Font::SMALL_BOLD.choose(&note.wordings, room.max(shortest));
        let height = if frame.density == Density::Bare { 17.0 } else { 20.0 };
        (frame.inside(Area::around(at, Font::SMALL_BOLD.width(&words) + padding, height)), words)
    }

    /// Places the arrow of a row at `y` or below.
    fn route(&mut self, index: usize, place: usize, y: f32) -> Route {
        let frame = self.frame;
        let message = &self.excerpt.messages[place];
        let from = frame.x(message.lanes.0);
        let to = frame.x(message.lanes.1);
        let is_roomy = frame.density == Density::Roomy;

        // To save height, end the arrow at the note that shows the message's effect, if the arrow's label still fits.
        let may_share_row = !is_roomy && index + 1 != self.present;
        let next = if may_share_row { self.excerpt.rows.get(index + 1) } else { None };
        let effect =
            next.filter(|it| it.lane == message.lanes.1 && Some(it.moment) == message.ended && !it.is_folded(frame));
        let edge = |chip: Area| if from < to { chip.x } else { chip.right() };
        let sign = (to - from).signum();
        let least = Caption::new(message, frame, 0.0).width() + STUBS + 4.0;
        let chip = effect.map(|row| lowered(self.chip(row).0, self.distances().0));
        let chip = chip.filter(|chip| (edge(*chip) - from) * sign >= least);
        let end = chip.map_or(to, edge) - sign * if message.is_lost { 20.0 } else { 4.0 };

        // Choose the caption for the arrow's length.
        let length = (end - from).abs();
        let caption = Caption::new(message, frame, length + if is_roomy { 4.0 } else { 0.0 });
        let width = caption.width();
        let height = LINE * caption.lines.len() as f32;

        // Keep the label near the client, and avoid the lifelines that the arrow crosses if possible.
        let has_marker = !message.view.markers.is_empty() && !message.is_response();
        let lead = if has_marker { MARKER_LEAD } else { 0.0 };
        let inset = frame.pitch().max(width + STUBS).min(length) / 2.0;
        let inset = if has_marker { inset.max(lead + width / 2.0) } else { inset };
        let x = if message.is_response() { end - inset * sign } else { from + inset * sign };
        let rise = if is_roomy || width + STUBS.max(lead + STUBS / 2.0) > length { height / 2.0 + 2.0 } else { 0.0 };
        let mut tag = frame.inside(Area::around(point(x, -rise), width, height));

        // A marker in flight has its own room before the label, or below a label that the diagram's edge pushes back.
        let head = from + sign * if has_marker { MARKER_RADIUS + 4.0 } else { length * IN_FLIGHT };
        let marker = Area::around(point(head, 0.0), 2.0 * MARKER_RADIUS, 2.0 * MARKER_RADIUS);
        if has_marker && tag.overlaps(marker) {
            tag.y = marker.y - height;
        }

        // Move the arrow and its label down until they overlap nothing.
        let line = Area::around(point((from + end) / 2.0, 0.0), length - 4.0, if is_roomy { 12.0 } else { 6.0 });
        let marks = [tag, line, marker];
        let y = self.settle(if has_marker { &marks } else { &marks[..2] }, chip, y);
        Route { start: point(from, y), end: point(end, y), head: point(head, y), caption, tag: lowered(tag, y) }
    }
}

fn lowered(area: Area, by: f32) -> Area {
    Area { y: area.y + by, ..area }
}
