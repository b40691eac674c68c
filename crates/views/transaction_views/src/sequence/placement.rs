//! Places rows from the top down, each as high as the order of time and the room for its words allow.

use picture::{Area, Face, Point, font, point};
use viewkit::Input;

use super::excerpt::{Excerpt, Message};
use super::followers;
use super::frame::Frame;
use super::notes::Kind;

const CHIP_HEIGHT: f32 = 20.0;
const TAG_HEIGHT: f32 = 16.0;
/// The height of a line of words above a level arrow, and the most lines.
pub const LINE: f32 = 15.0;
const LINES_MAX: usize = 5;
/// The heights of what spans the whole width.
pub const PLAYHEAD_HEIGHT: f32 = 26.0;
const WAIT_HEIGHT: f32 = 20.0;
/// A longer pause is written out, in microseconds.
const WAIT_MIN: u64 = 5_000_000;
/// A longer pause leaves a gap between level rows.
const GAP_MIN: u64 = 40_000;
/// A row moves down by this much, at most so many times, to make room for the name of its arrow.
const NUDGE: (f32, usize) = (4.0, 14);
/// Where the name of an arrow is tried, as shares of its length.
const TAG_SHARES: [f32; 5] = [0.5, 0.36, 0.64, 0.22, 0.78];
/// The playhead's share of the height, with and without the future below it.
const PLAYHEAD_SHARE: (f32, f32) = (0.4, 0.72);

/// The end of a run is shown only if that leaves this much of the past in sight.
const PAST_HEIGHT_MIN: f32 = 96.0;

/// Words and their box.
pub type Label = (Area, String);

#[derive(Debug)]
pub struct Spot {
    /// Around its note, or a small box on the lifeline.
    pub area: Area,
    pub words: String,
    /// The middle and the length in microseconds of a long pause before it.
    pub wait: Option<(f32, u64)>,
    /// The bottom of everything up to and including it.
    floor: f32,
}

#[derive(Clone, Debug)]
pub struct Route {
    pub start: Point,
    pub end: Point,
    /// False if it leaves the rows before it ends.
    pub is_complete: bool,
    pub tag: Option<Label>,
    /// The contents of a level arrow: what follows its name, and the lines below that.
    pub lines: Vec<String>,
}

#[derive(Debug, Default)]
pub struct Placement {
    /// The first row that is seen.
    pub first: usize,
    pub spots: Vec<Spot>,
    /// By the place of the message.
    pub routes: Vec<Option<Route>>,
    playhead: Option<f32>,
    /// Where a diagram of level arrows ends, if its last row is seen.
    pub bottom: Option<f32>,
}

struct Placer<'a> {
    frame: &'a Frame,
    excerpt: &'a Excerpt<'a>,
    lanes: usize,
    placed: Placement,
    taken: Vec<Area>,
    /// The bottom of the last thing that spans the whole width, and that of everything.
    barrier: f32,
    floor: f32,
}

impl Placement {
    /// The rows that fit: those that are pinned, the last ones if the playhead is among them, or those around it.
    pub fn around_playhead(input: &Input<'_>, frame: &Frame, excerpt: &Excerpt<'_>, lanes: usize) -> Placement {
        let from = |first: usize| Placer::new(frame, excerpt, lanes, first).place(Some(frame.rows.bottom() - 2.0));
        let pinned = input.subject.top.and_then(|top| excerpt.rows.iter().position(|row| row.moment.sequence == top));
        // A figure is high enough to be read from its start.
        let pinned = pinned.or(input.subject.is_figure().then_some(0));
        if let Some(placement) = pinned.map(from).filter(|placement| placement.playhead.is_some()) {
            return placement;
        }
        let survey = Placer::new(frame, excerpt, lanes, 0).place(None).spots;
        let first_within = |count: usize, room: f32| {
            let floor = survey[..count].last().map_or(0.0, |spot| spot.floor);
            survey[..count].iter().position(|spot| floor - spot.area.y <= room).unwrap_or(0)
        };
        let share = if input.shows_future { PLAYHEAD_SHARE.0 } else { PLAYHEAD_SHARE.1 };
        let following = first_within(excerpt.present, frame.rows.height * share);
        // `EndTxn` decides a transaction, so it stays in sight for as long as the playhead fits below it.
        let decisive = excerpt.latest_end_txn().filter(|row| from(*row).playhead.is_some());
        let following = decisive.map_or(following, |row| row.min(following));
        if input.shows_future && !excerpt.is_cut.1 {
            let last = first_within(survey.len(), frame.rows.height - PLAYHEAD_HEIGHT);
            let is_whole = |it: &Placement| it.playhead.is_some() && it.first + it.spots.len() == excerpt.rows.len();
            let has_past = |it: &Placement| it.first <= following || it.playhead() - frame.rows.y >= PAST_HEIGHT_MIN;
            if let Some(placement) =
                (last..=decisive.unwrap_or(excerpt.present)).take(8).map(from).find(is_whole).filter(has_past)
            {
                return placement;
            }
        }
        (following..=excerpt.present).map(from).find(|placement| placement.playhead.is_some()).unwrap_or_default()
    }

    pub fn playhead(&self) -> f32 {
        self.playhead.unwrap_or_default()
    }

    pub fn spot(&self, row: usize) -> Option<&Spot> {
        self.spots.get(row.checked_sub(self.first)?)
    }
}

/// The name of a level arrow, the lines of its contents, and the width of it all. A name may be wider than the `room`.
fn caption(message: &Message<'_>, room: f32, pitch: f32, most: f32) -> (String, Vec<String>, f32) {
    let width = |words: &str| font::width(words, font::SIZE_MIN, Face::Sans);
    let name = font::first_that_fits(
        &message.wordings,
        font::SIZE_MIN,
        Face::Bold,
        if message.wordings.len() > 1 { pitch.max(84.0) + 30.0 } else { most },
    );
    let name = if message.is_response() && !message.contents.is_empty() { format!("{name}:") } else { name };
    let name_width = font::width(&name, font::SIZE_MIN, Face::Bold);
    let phrases = &message.contents;
    let rest = if phrases.is_empty() { String::new() } else { format!(" {}", phrases.join(", ")) };
    let whole = name_width + width(&rest);
    if whole <= room {
        return (name, vec![rest], whole);
    }
    let (mut lines, room) = (vec![String::new()], room.max(name_width));
    for phrase in phrases {
        let last = lines.len() - 1;
        let longer = format!("{}{} {phrase}", lines[last], if lines[last].is_empty() { "" } else { "," });
        // A request's fields stay together below its name, except for the keys of its records.
        let may_follow_name = last == 0 && (message.is_response() || phrase.starts_with('['));
        if (last > 0 && width(&longer) <= room) || (may_follow_name && name_width + width(&longer) <= room) {
            lines[last] = longer;
        } else {
            // A phrase passes the lifelines only if it would otherwise be cut, or crowd out others.
            let wrap = |room: f32, lines| font::wrap(phrase, font::SIZE_MIN, Face::Sans, room.min(most), lines);
            let tight = Some(wrap(room, 2)).filter(|it| phrases.len() <= 2 && it.join(" ") == *phrase);
            lines.extend(tight.unwrap_or_else(|| wrap(room + 48.0, 3)));
        }
    }
    if lines.len() > LINES_MAX {
        lines.truncate(LINES_MAX - 1);
        lines.push("and more".to_owned());
    }
    let widest = lines.iter().map(|line| width(line)).fold(name_width + width(&lines[0]), f32::max);
    (name, lines, widest)
}

/// Where the line from the middle of a box to a point leaves that box.
fn edge(area: Area, toward: Point) -> Point {
    let (center, x, y) = (area.center(), area.width / 2.0 + 1.0, area.height / 2.0 + 1.0);
    let share = (x / (toward.x - center.x).abs()).min(y / (toward.y - center.y).abs());
    center.toward(toward, share.min(0.5))
}

impl<'a> Placer<'a> {
    fn new(frame: &'a Frame, excerpt: &'a Excerpt<'a>, lanes: usize, first: usize) -> Placer<'a> {
        let placed = Placement { first, routes: vec![None; excerpt.messages.len()], ..Placement::default() };
        Placer { frame, excerpt, lanes, placed, taken: Vec::new(), barrier: frame.rows.y, floor: frame.rows.y }
    }

    /// Without a limit, it places all rows and leaves no room for the playhead.
    fn place(mut self, limit: Option<f32>) -> Placement {
        for index in self.placed.first..=self.excerpt.rows.len() {
            if let Some(limit) = limit.filter(|_| index == self.excerpt.present) {
                let band = self.band(PLAYHEAD_HEIGHT);
                self.placed.playhead = (self.floor <= limit).then_some(band);
            }
            if index == self.excerpt.rows.len() || !self.add(index, limit.unwrap_or(f32::MAX)) {
                break;
            }
        }
        if let Some(limit) = limit {
            self.add_unfinished(limit);
            let is_whole = self.placed.first + self.placed.spots.len() == self.excerpt.rows.len();
            self.placed.bottom = (self.frame.is_level && is_whole).then_some(self.floor + 2.0);
        }
        self.placed
    }

    /// Takes the whole width below everything so far, and returns the middle.
    fn band(&mut self, height: f32) -> f32 {
        let band = Area::new(0.0, self.floor + 1.0, self.frame.rows.width, height);
        self.taken.push(band);
        (self.barrier, self.floor) = (band.bottom(), band.bottom());
        band.center().y
    }

    fn is_free(&self, area: Area) -> bool {
        let area = area.inset(-2.0, -2.0);
        self.taken.iter().rev().all(|other| other.bottom() <= area.y || !other.overlaps(area))
    }

    fn label(&self, wordings: &[String], at: Point, height: f32, padding: f32) -> Label {
        let room = (self.frame.pitch(self.lanes) * 1.6).clamp(
            if height == TAG_HEIGHT || (self.frame.is_level && !self.frame.is_narrow()) { 205.0 } else { 135.0 },
            270.0,
        );
        let words = font::first_that_fits(wordings, font::SIZE_MIN, Face::Bold, room - padding);
        (Area::around(at, font::width(&words, font::SIZE_MIN, Face::Bold) + padding, height), words)
    }

    /// Moved sideways into the room of the lanes.
    fn inside(&self, area: Area) -> Area {
        Area { x: area.x.min(self.frame.rows.right() - 3.0 - area.width).max(self.frame.gutter + 3.0), ..area }
    }

    /// Places a row and the message that ends there; false if there is no room left.
    fn add(&mut self, index: usize, limit: f32) -> bool {
        let row = &self.excerpt.rows[index];
        let before = self.placed.spots.last().map(|spot| (spot.area.center().y, self.excerpt.rows[index - 1].moment));
        let pause = before.map_or(0, |(_, moment)| row.moment.time.0 - moment.time.0);
        let is_within_pause = |time: &engine::Time| (1..pause).contains(&row.moment.time.0.saturating_sub(time.0));
        let least = if row.kind() == Some(Kind::InitialJoin) { GAP_MIN } else { WAIT_MIN };
        let is_long = pause >= least && !self.excerpt.repeats.iter().any(is_within_pause);
        let wait = is_long.then(|| (self.band(WAIT_HEIGHT), pause));
        let level = before.map_or(0.0, |(y, _)| self.next_level(index, y, pause));
        if let Some(place) = row.arrival.filter(|_| self.frame.is_level) {
            return self.add_level(place, level, wait, limit);
        }
        let at = point(self.frame.x(row.lane, self.lanes), 0.0);
        let is_crash = row.kind() == Some(Kind::Crash);
        let (mut area, words) = match &row.note {
            Some((_, note)) => {
                self.label(&note.wordings, at, CHIP_HEIGHT, if is_crash { 30.0 } else { 10.0 + note.badge_width() })
            }
            None => (Area::around(at, 8.0, 4.0), String::new()),
        };
        area = self.inside(area);
        if is_crash {
            area.y = self.band(CHIP_HEIGHT + 4.0) - CHIP_HEIGHT / 2.0;
        } else if self.frame.is_level {
            area.y = (level - CHIP_HEIGHT / 2.0).max(self.barrier + 3.0);
            let writer = row.note.as_ref().and_then(|(_, note)| note.writer);
            area = self.settle(area, self.frame.x(writer.unwrap_or(row.lane), self.lanes));
        } else {
            let origin = row.arrival.and_then(|place| self.origin(&self.excerpt.messages[place]));
            let air = self.frame.air();
            let after = before.map_or(0.0, |(y, _)| y + 5.0 + air);
            let middle = after.max(origin.map_or(0.0, |origin| origin.center().y + 10.0 + air));
            area.y = (middle - area.height / 2.0).max(self.barrier + 3.0);
            // What happens later on one lifeline leaves a piece of it to be seen.
            let gap = if pause > 0 { air * 1.5 } else { 0.0 };
            while !self.is_free(Area { y: area.y - gap, height: area.height + gap, ..area }) {
                area.y += 2.0;
            }
        }
        let route = row.arrival.map(|place| (place, self.land(&self.excerpt.messages[place], &mut area)));
        let tag = route.as_ref().and_then(|(_, route)| route.tag.as_ref()).map(|(tag, _)| *tag);
        let bottom = area.bottom().max(tag.map_or(0.0, Area::bottom));
        if bottom > limit {
            return false;
        }
        self.taken.extend([area].into_iter().chain(tag));
        // An arrow that leaves a bare lifeline needs some room to be seen above the next line.
        self.floor = self.floor.max(if row.note.is_none() && row.arrival.is_none() { bottom + 8.0 } else { bottom });
        if let Some((place, route)) = route {
            self.placed.routes[place] = Some(route);
        }
        self.placed.spots.push(Spot { area, words, wait, floor: self.floor });
        true
    }

    /// Moves a note down until there is room for it, and for an arrow from the lifeline at `from`.
    fn settle(&mut self, note: Area, from: f32) -> Area {
        let left = note.x.min(from + 3.0);
        let mut whole = Area { x: left, width: note.right() - left, ..note };
        while !self.is_free(whole) {
            whole.y += 1.0;
        }
        self.taken.push(whole);
        Area { y: whole.y, ..note }
    }

    /// The highest place for a level row. Like rows of one instant may stand side by side, and a pause leaves a gap.
    fn next_level(&mut self, index: usize, previous: f32, pause: u64) -> f32 {
        if self.frame.is_level && pause >= GAP_MIN {
            self.barrier = self.floor + 6.0;
        }
        let api = |row: usize| self.excerpt.rows[row].arrival.map(|place| self.excerpt.messages[place].view.api);
        if pause == 0 && api(index) == api(index - 1) { previous } else { previous + 18.0 }
    }

    /// Places a level arrow at `y` or below, with its words above it.
    fn add_level(&mut self, place: usize, y: f32, wait: Option<(f32, u64)>, limit: f32) -> bool {
        let message = &self.excerpt.messages[place];
        let [from, to] = [message.lanes.0, message.lanes.1].map(|lane| self.frame.x(lane, self.lanes));
        let (span, sign, pitch) = ((to - from).abs(), (to - from).signum(), self.frame.pitch(self.lanes));
        let within =
            |room: f32| caption(message, room.max(104.0), pitch, self.frame.rows.width - self.frame.gutter - 8.0);
        let (name, lines, width) = Some(within(pitch - 4.0))
            .filter(|it| it.1.len() <= 2 && it.2 <= pitch)
            .unwrap_or_else(|| within(span - 4.0));
        // The words stay at the client's end, clear of the lifelines that the arrow passes if they fit.
        let inset = pitch.max(width + 8.0).min(span) / 2.0 * sign;
        let (x, height) = (if message.is_response() { to - inset } else { from + inset }, LINE * lines.len() as f32);
        let words = |y: f32| self.inside(Area::new(x - width / 2.0, y - 3.0 - height, width, height));
        let line = |y: f32| Area::new(from.min(to) + 3.0, y - 4.0, span - 6.0, 12.0);
        let mut y = y.max(self.barrier + height + 6.0);
        while !self.is_free(words(y)) || !self.is_free(line(y)) {
            y += 1.0;
        }
        let (words, line) = (words(y), line(y));
        if line.bottom() + 3.0 > limit {
            return false;
        }
        self.taken.extend([words, line]);
        self.floor = self.floor.max(line.bottom() + 2.0);
        let (start, end) = (point(from, y), point(to - sign * if message.is_lost { 20.0 } else { 4.0 }, y));
        self.placed.routes[place] = Some(Route { start, end, is_complete: true, tag: Some((words, name)), lines });
        self.placed.spots.push(Spot {
            area: Area::around(end, 8.0, 4.0),
            words: String::new(),
            wait,
            floor: self.floor,
        });
        true
    }

    fn origin(&self, message: &Message<'_>) -> Option<Area> {
        Some(self.placed.spot(message.sent?.1)?.area)
    }

    /// The route of a message that ends in `target`, which moves down until the name of the message has room.
    fn land(&self, message: &Message<'_>, target: &mut Area) -> Route {
        let origin = self.origin(message);
        let route_to = |target: Area| {
            let above = point(self.frame.x(message.lanes.0, self.lanes), self.frame.rows.y);
            let from = origin.unwrap_or(Area::around(above, 0.0, 0.0));
            let (start, end) = (edge(from, target.center()), edge(target, from.center()));
            let end = if message.is_lost { end.toward(start, 12.0 / end.distance(start).max(24.0)) } else { end };
            Route { start, end, is_complete: true, lines: Vec::new(), tag: self.tag(message, start, end, Some(target)) }
        };
        for nudge in 0..if origin.is_some() && !self.is_to_further_follower(message) { NUDGE.1 } else { 0 } {
            let lower = Area { y: target.y + NUDGE.0 * nudge as f32, ..*target };
            if let Some(route) = self.is_free(lower).then(|| route_to(lower)).filter(|route| route.tag.is_some()) {
                *target = lower;
                return route;
            }
        }
        route_to(*target)
    }

    /// Moved down, such an arrow would continue the one before it, as if followers passed records on to each other.
    fn is_to_further_follower(&self, message: &Message<'_>) -> bool {
        let sent = |message: &Message<'_>| message.sent.map(|(_, row)| row);
        let mut fetches = self.excerpt.messages.iter().filter(|other| followers::is_fetch(other.view));
        followers::is_fetch(message.view)
            && fetches.any(|other| sent(other) == sent(message) && other.ends < message.ends)
    }

    fn tag(&self, message: &Message<'_>, start: Point, end: Point, target: Option<Area>) -> Option<Label> {
        let (area, words) = self.label(&message.wordings, start, TAG_HEIGHT, 4.0);
        let at = |share: f32| self.inside(Area::around(start.toward(end, share), area.width, area.height));
        let fits = |area: &Area| {
            let leaves_ends = !area.inset(-10.0, -5.0).contains(end) && !area.inset(-4.0, -2.0).contains(start);
            let is_inside =
                area.y >= self.frame.rows.y && (target.is_some() || area.bottom() <= self.frame.rows.bottom());
            leaves_ends && is_inside && target.is_none_or(|target| !target.overlaps(*area)) && self.is_free(*area)
        };
        Some((TAG_SHARES.into_iter().map(at).find(fits)?, words))
    }

    /// Messages that are sent within the rows and end below them, or at a time that is not known yet.
    fn add_unfinished(&mut self, limit: f32) {
        for (place, message) in self.excerpt.messages.iter().enumerate() {
            let Some(origin) = self.origin(message).filter(|_| self.placed.routes[place].is_none()) else { continue };
            let below = point(self.frame.x(message.lanes.1, self.lanes), (self.floor + 44.0).min(limit));
            let end = point(origin.center().toward(below, 0.8).x, below.y);
            let start = edge(origin, end);
            let tag = self.tag(message, start, end, None);
            self.taken.extend(tag.as_ref().map(|(area, _)| *area));
            self.placed.routes[place] = Some(Route { start, end, is_complete: false, lines: Vec::new(), tag });
        }
    }
}
