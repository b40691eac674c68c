//! Where the topic view puts things: clients beside the logs where it is wide, and above and below them otherwise.

use engine::snapshot::BrokerState;
use moves::actions::Verb;
use picture::{Area, ItemId, Point, Size, point};
use viewkit::gap;
use viewkit::logs::{self, Cells, Lane, Log, Overflow, Topic};

use super::contents::Contents;
use super::model::Model;
use super::racks::Racks;
use super::{card, scale};
use crate::idle;
use viewkit::buttons::is_listed;

/// From this width on, the clients of several partitions stand beside the logs.
const BESIDE_MIN: f32 = 820.0;
const HEADER: f32 = 30.0;
/// The heading of a further topic, the row of hidden partitions, and the note on hidden tracks.
const LINE: f32 = 24.0;
/// The pitch of tracks that are labelled, at least, and of those that are not.
pub const TRACK_LABELLED: f32 = 21.0;
const TRACK_THIN: f32 = 9.0;
/// A plain row of brokers under logs that have their clients beside them, with its gap.
const BROKERS: f32 = 48.0;
/// The line that names the marks of tracks without labels.
const KEY: f32 = 18.0;
pub const TRACKS_MAX: usize = 6;
pub const LANES_MAX: usize = 24;
const CARDS_MAX: usize = 16;

/// The places of one picture.
#[derive(Default)]
pub struct Layout<'a> {
    pub is_beside: bool,
    /// The clients are listed above and below the logs, and their arrows run down the sides.
    pub has_rails: bool,
    /// There is one log, which gets the whole width and needs no tile.
    pub is_single: bool,
    /// The headings of the producers, the first topic and the consumers. Those of clients need `is_beside`.
    pub headers: [Area; 3],
    /// Around all lanes.
    pub logs: Area,
    pub lanes: Vec<Lane<'a>>,
    /// The headings of the other topics.
    pub headings: Vec<Area>,
    pub overflow: Option<Overflow>,
    /// The overflow holds only partitions that stay empty.
    pub is_folded: bool,
    /// Tracks under each log, and their pitch.
    pub tracks: (usize, f32),
    /// Where to say that some tracks are left out.
    pub note: Option<Area>,
    /// Where to name the marks of tracks without labels.
    pub key: Option<Area>,
    /// The extra lines that the logs need in order to wrap.
    pub wanted_lines: usize,
    pub producers: Cards,
    pub consumers: Cards,
    /// The place of the button that adds a consumer.
    pub add_consumer: Option<Area>,
    pub brokers: Option<Area>,
    /// Where to name the marks of their replicas.
    pub broker_key: Option<Area>,
    /// The records of a followed key in the order in which they were read.
    pub arrivals: Option<Area>,
    /// What the records say, if this is the layout of a diagram.
    pub contents: Option<Contents>,
    /// Places in the model's readers, and the frames around their members.
    pub frames: Vec<(usize, Area)>,
    /// The records in one row of a diagram's card, or 0 if cards do not list them.
    pub copy_columns: usize,
}

/// The cards of the producers or the consumers.
#[derive(Default)]
pub struct Cards {
    /// Places in the model, and their areas.
    pub shown: Vec<(usize, Area)>,
    /// The card that stands for all others.
    pub rest: Option<Area>,
}

/// How the height for the logs is divided.
#[derive(Clone, Copy)]
struct Rows {
    lanes: usize,
    /// The height of a lane without its tracks.
    height: f32,
    gap: f32,
    tracks: usize,
    track_pitch: f32,
    has_overflow: bool,
    is_folded: bool,
    has_note: bool,
    has_key: bool,
    headings: usize,
}

/// Whether every partition of these topics gets a lane.
pub fn fits_together(size: Size, topics: &[Topic<'_>]) -> bool {
    let lanes: usize = topics.iter().map(Topic::lane_count).sum();
    let others = if size.width >= BESIDE_MIN { 70.0 } else { 180.0 };
    lanes as f32 * 36.0 + topics.len().saturating_sub(1) as f32 * LINE <= size.height - others
}

impl Cards {
    fn new(area: Area, count: usize, is_column: bool, most: f32, preferred: Option<usize>) -> Cards {
        let (length, least) = if is_column { (area.height, 26.0) } else { (area.width, 64.0) };
        let gap = if length / count.max(1) as f32 > least * 2.2 { 10.0 } else { 5.0 };
        let slots = (((length + gap) / (least + gap)) as usize).clamp(2, CARDS_MAX).min(count);
        let used = length.min((most + gap) * slots as f32 - gap);
        let slot = |index: usize| match is_column {
            true => Area::around(area.center(), area.width, used).row(index, slots, gap),
            false => Area::around(area.center(), used, area.height).column(index, slots, gap),
        };
        let mut places: Vec<usize> = (0..if slots < count { slots - 1 } else { count }).collect();
        if let (Some(preferred), Some(last)) = (preferred, places.last_mut()) {
            *last = preferred.max(*last);
        }
        let shown = places.into_iter().enumerate().map(|(index, place)| (place, slot(index))).collect();
        Cards { shown, rest: (slots < count).then(|| slot(slots - 1)) }
    }

    /// The card of the client at this place in the model, or the card that stands for it.
    pub fn of(&self, place: usize) -> Option<Area> {
        self.shown.iter().find(|(own, _)| *own == place).map(|(_, area)| *area).or(self.rest)
    }

    /// Whether the client at this place has a card of its own.
    pub fn has(&self, place: usize) -> bool {
        self.shown.iter().any(|(own, _)| *own == place)
    }
}

impl Rows {
    fn new(room: f32, lanes: usize, readers: usize, headings: usize, has_labels: bool) -> Rows {
        let room = room - LINE * headings as f32;
        let mut rows = Rows {
            lanes,
            height: 0.0,
            gap: 6.0,
            tracks: readers,
            track_pitch: TRACK_THIN,
            has_overflow: false,
            is_folded: false,
            has_note: false,
            has_key: false,
            headings,
        };
        let each = (room + rows.gap) / lanes as f32 - rows.gap;
        let tallest = if lanes == 1 { 112.0 } else { 62.0 };
        if has_labels && readers <= TRACKS_MAX && lanes <= LANES_MAX && each >= 32.0 + TRACK_LABELLED * readers as f32 {
            let widest = if lanes == 1 { 36.0 } else { 24.0 };
            rows.track_pitch = ((each - tallest * 0.7) / readers.max(1) as f32).clamp(TRACK_LABELLED, widest);
            rows.height = (each - rows.track_pitch * readers as f32).min(tallest);
            return rows;
        }
        rows.gap = if each >= 44.0 { 6.0 } else { 3.0 };
        // Tracks give way to lanes until there are a few lanes, or one for each partition of several topics.
        let wanted = if headings > 0 { lanes } else { lanes.min(4) };
        let spare = |room: f32| ((room / wanted as f32 - 25.0) / TRACK_THIN) as usize;
        rows.has_note = readers > spare(room).clamp(1, TRACKS_MAX);
        let room = room - if rows.has_note { LINE } else { 0.0 };
        rows.tracks = readers.min(spare(room).clamp(1, TRACKS_MAX));
        let tracks = TRACK_THIN * rows.tracks as f32;
        let capacity = |room: f32| (((room + rows.gap) / (21.0 + tracks + rows.gap)) as usize).clamp(1, LANES_MAX);
        rows.has_overflow = headings == 0 && lanes > capacity(room);
        let room = room - if rows.has_overflow { LINE + rows.gap } else { 0.0 };
        rows.lanes = if rows.has_overflow { capacity(room) } else { lanes };
        rows.height = ((room + rows.gap) / rows.lanes as f32 - rows.gap - tracks).min(tallest);
        rows
    }

    /// Lanes above a row of empty partitions, if they all fit.
    fn folded(room: f32, lanes: usize, readers: usize, has_labels: bool) -> Option<Rows> {
        let rows = Rows::new(room - LINE - 6.0, lanes, readers, 0, has_labels);
        (!rows.has_overflow).then_some(Rows { has_overflow: true, is_folded: true, ..rows })
    }

    /// The `tighter` rows above a key, if the tracks need one and it costs no lane or track.
    fn keyed(self, tighter: Rows) -> Rows {
        let is_needed = self.tracks > 0 && self.track_pitch < TRACK_LABELLED;
        let fits = (tighter.lanes, tighter.tracks) == (self.lanes, self.tracks) && tighter.height >= 21.0;
        if is_needed && fits { Rows { has_key: true, ..tighter } } else { self }
    }

    fn lane_height(&self) -> f32 {
        self.height + self.track_pitch * self.tracks as f32
    }

    fn total(&self) -> f32 {
        let lines = LINE * (self.headings + usize::from(self.has_note)) as f32;
        let overflow = if self.has_overflow { LINE + self.gap } else { 0.0 };
        (self.lane_height() + self.gap) * self.lanes as f32 - self.gap
            + lines
            + overflow
            + if self.has_key { KEY } else { 0.0 }
    }
}

/// Whether one of three or more logs gets most of the records, which scrolling would hide.
fn is_skewed(logs: &[logs::Log<'_>]) -> bool {
    let total: u64 = logs.iter().map(|log| log.final_end).sum();
    logs.len() >= 3 && logs.iter().any(|log| log.final_end > total / 2)
}

impl<'a> Layout<'a> {
    pub fn new(model: &Model<'a>) -> Layout<'a> {
        let plain = Layout::with_lines(model, 0);
        let loses_nothing = |it: &Layout<'_>| {
            (it.lanes.len(), it.tracks.0) == (plain.lanes.len(), plain.tracks.0)
                && it.lanes.iter().all(|lane| lane.row.height >= 18.0)
        };
        let lay_out = |extra| Some(Layout::with_lines(model, extra)).filter(loses_nothing);
        logs::with_wrapped_logs(&plain, |it| it.wanted_lines, lay_out).unwrap_or(plain)
    }

    fn with_lines(model: &Model<'a>, extra: usize) -> Layout<'a> {
        let size = model.input.size;
        let lanes = model.topics.iter().map(Topic::lane_count).sum::<usize>().max(1);
        let sample = |topic: &Topic<'a>| {
            let numbers = 0..topic.lane_count().min(LANES_MAX) as u32;
            numbers.map(|number| model.readers_of(&topic.log(number)).count()).max()
        };
        let readers = model.topics.iter().filter_map(sample).max().unwrap_or(0);
        let has_labels = lanes == 1 || model.input.subject.shows("offsets");
        let unfolded = idle::unfolded(&model.input, model.topic()).filter(|_| model.topics.len() == 1);
        let rows = |room: f32| {
            let folded = unfolded.as_ref().and_then(|used| Rows::folded(room, used.len() + extra, readers, has_labels));
            folded.unwrap_or_else(|| Rows::new(room, lanes + extra, readers, model.topics.len() - 1, has_labels))
        };
        let rows =
            |room: f32| if model.input.subject.is_playground { rows(room).keyed(rows(room - KEY)) } else { rows(room) };
        let is_beside = size.width >= BESIDE_MIN && (lanes > 1 || size.height < 336.0);
        let mut layout = Layout { is_beside, is_single: lanes == 1, ..Layout::default() };
        let area = size
            .area()
            .inset(if size.is_narrow() { 8.0 } else { 20.0 }, if is_beside { 6.0 } else { 2.0 })
            .split_bottom(4.0, 0.0)
            .1;
        let has_room =
            model.topics.len() == 1 || fits_together(Size::new(size.width, size.height - 66.0), &model.topics);
        let area = if has_room && model.followed.is_some() && !model.consumers.is_empty() && size.height >= 296.0 {
            let (row, rest) = area.split_bottom(if size.height >= 400.0 { 60.0 } else { 46.0 }, gap::MEDIUM);
            layout.arrivals = Some(row);
            rest
        } else {
            area
        };
        let rows = if is_beside { layout.beside(model, area, &rows) } else { layout.stacked(model, area, &rows) };
        layout.place_lanes(model, rows, extra);
        layout
    }

    fn beside(&mut self, model: &Model<'a>, area: Area, rows: &dyn Fn(f32) -> Rows) -> Rows {
        let brokers = broker_room(model, area.height - HEADER - 8.0, BROKERS, rows);
        let room = area.height - HEADER - 8.0 - brokers;
        let rows = rows(room);
        let button = if model.may_command() { 38.0 } else { 0.0 };
        let pitch = card_height(model) + 10.0;
        let cards = (model.producers.len() as f32 * pitch).max(model.consumers.len() as f32 * pitch + button);
        // Controls keep their places when something is added, or another topic is shown.
        let height = if model.may_command() || model.choices.len() > model.topics.len() {
            room
        } else {
            rows.total().max(cards).min(room)
        };
        let area = area.inset(0.0, (room - height) / 2.0);
        let width = |share: f32, is_needed: bool| match is_needed || model.may_command() {
            true => (area.width * share).clamp(160.0, 352.0),
            false => 0.0,
        };
        let share = if model.may_command() { 0.285 } else { 0.22 };
        let (left, right) = (width(0.17, !model.producers.is_empty()), width(share, !model.consumers.is_empty()));
        let stays_empty = model.consumers.is_empty() && !is_listed(model.input.subject, Verb::AddConsumer);
        let right = if stays_empty { 0.0 } else { right };
        let (producers, rest) = area.split_left(left, left.min(84.0));
        let (consumers, middle) = rest.split_right(right, right.min(56.0));
        let columns = [producers, middle, consumers].map(|column| column.split_top(HEADER, gap::LARGE));
        self.headers = columns.map(|(header, _)| header);
        let [producers, middle, consumers] = columns.map(|(_, body)| body.split_top(height, 0.0).0);
        self.logs = Area::around(middle.center(), middle.width, rows.total());
        let (add, consumers) =
            if button > 0.0 { consumers.split_bottom(30.0, gap::LARGE) } else { (consumers, consumers) };
        self.add_consumer = (button > 0.0 && !stays_empty).then_some(add);
        self.place_cards(model, producers, consumers);
        let row = if !model.may_command()
            && brokers <= BROKERS
            && model.run.snapshot.brokers.len() <= 3
            && middle.width >= 600.0
        {
            Area { x: middle.x, width: middle.width, ..area }
        } else {
            area
        };
        self.brokers = (brokers > 0.0).then(|| row.split_bottom(brokers - 8.0, 0.0).0);
        rows
    }

    fn stacked(&mut self, model: &Model<'a>, area: Area, rows: &dyn Fn(f32) -> Rows) -> Rows {
        let (is_tall, is_short) = (area.height >= 410.0, area.height < 310.0);
        let by_height = |sizes: [f32; 3]| sizes[usize::from(!is_short) + usize::from(is_tall)];
        let (has_producers, has_consumers) = (!model.producers.is_empty(), !model.consumers.is_empty());
        let (producers, consumers) = match model.may_command() {
            true => ([28.0, 46.0, 48.0], [40.0, 64.0, card::WITH_BUTTONS]),
            false => ([28.0, 36.0, 48.0], [40.0, 60.0, 68.0]),
        };
        let producers = if has_producers { by_height(producers) } else { 0.0 };
        let consumers = if has_consumers { by_height(consumers) } else { 0.0 };
        let (gaps, gap) = (f32::from(u8::from(has_producers) + u8::from(has_consumers)), by_height([11.0, 12.0, 18.0]));
        let header = if is_tall || model.may_command() || model.choices.len() > model.topics.len() {
            HEADER - 2.0
        } else {
            20.0
        };
        let room = area.height - header - 4.0 - producers - consumers - gaps * gap;
        let brokers = broker_room(model, room, by_height([34.0, 36.0, 48.0]), rows);
        let rows = rows(room - brokers);
        let spare = (room - brokers - rows.total()).max(0.0);
        let wider = (spare / 2.0).min(30.0);
        let area = area.inset(0.0, (spare - wider * gaps) / 2.0);
        let gap = |is_needed: bool| if is_needed { gap + wider } else { 0.0 };
        let (header, rest) = area.split_top(header, gap::SMALL);
        let (producers, rest) = rest.split_top(producers, gap(has_producers));
        let (logs, rest) = rest.split_top(rows.total(), gap(has_consumers));
        (self.headers[1], self.logs) = (header, logs);
        self.place_cards(model, producers, rest.split_top(consumers, 0.0).0);
        self.brokers = (brokers > 0.0).then(|| area.split_bottom(brokers - 8.0, 0.0).0);
        rows
    }

    fn place_cards(&mut self, model: &Model<'a>, producers: Area, consumers: Area) {
        let producer = model.producers.iter().position(|producer| model.is_focused(producer.name));
        let consumer = model.consumers.iter().position(|consumer| {
            model.is_focused(consumer.name) || consumer.group.is_some_and(|group| model.is_focused(group))
        });
        let most = if self.is_beside { card_height(model) } else { 340.0 };
        self.producers = Cards::new(producers, model.producers.len(), self.is_beside, most, producer);
        self.consumers = Cards::new(consumers, model.consumers.len(), self.is_beside, most, consumer);
    }

    fn place_lanes(&mut self, model: &Model<'a>, rows: Rows, extra: usize) {
        let count = rows.lanes.saturating_sub(extra);
        let focus = model.input.subject.focus.as_deref().map(|focus| focus.trim_end_matches(scale::SUFFIX));
        let focus = focus.and_then(|focus| logs::focused_topic(model.run.last, focus)).filter(|_| !rows.is_folded);
        let from_focus = focus.and_then(|(_, number)| number).map_or(0..0, |first| first..first + count as u32);
        let tile = match model.topics.iter().map(Topic::lane_count).max() {
            _ if self.is_single => 0.0,
            Some(..=10) if model.input.size.is_narrow() => 32.0,
            Some(..=100) => 42.0,
            _ => 54.0,
        };
        let picked: Vec<_> = model.topics.iter().map(|topic| (topic, topic.pick(count, from_focus.clone()))).collect();
        let logs: Vec<Log<'a>> =
            picked.iter().flat_map(|(topic, numbers)| numbers.iter().map(|number| topic.log(*number))).collect();
        let padding = if model.input.size.is_narrow() { 5.0 } else { (rows.height * 0.12).max(6.0) };
        let row = |area: Area| {
            let head = area.split_top(rows.height, 0.0).0.inset(padding, (rows.height * 0.11).min(10.0));
            head.split_left(tile, 0.0).1.split_right(if model.is_scaled { scale::COUNT_WIDTH } else { 0.0 }, 0.0).1
        };
        let first = row(Area { height: rows.lane_height(), ..self.logs });
        let needed = logs.iter().map(|log| log.final_end).max().unwrap_or(0) + 1;
        let labels = model.followed.as_ref().filter(|_| first.width >= 380.0).map_or(0.0, |key| key.label_width);
        let cells = match model.is_scaled {
            true => Cells::to_scale(first, needed),
            false => Cells::new(
                first,
                logs::key_width(model.run, &logs).max(labels),
                needed,
                logs.len(),
                self.is_single || model.input.subject.shows("offsets"),
            ),
        };
        let cells = if model.colors_consumers { cells.uncolored() } else { cells };
        let pitch = rows.lane_height() + rows.gap;
        let may_wrap = model.input.subject.is_figure() || (!model.input.subject.is_playground && is_skewed(&logs));
        let wrapped = cells.wrapped(first, needed, pitch).filter(|_| may_wrap);
        self.wanted_lines = wrapped.map_or(0, |cells| cells.extra_lines(&logs));
        let cells = wrapped.filter(|_| self.wanted_lines <= extra).unwrap_or(cells);
        let (mut y, mut logs) = (self.logs.y, logs.into_iter());
        let mut next = |height: f32, gap: f32| {
            y += height + gap;
            Area::new(self.logs.x, y - height - gap, self.logs.width, height)
        };
        for (index, (topic, numbers)) in picked.iter().enumerate() {
            self.headings.extend((index > 0).then(|| next(LINE, 0.0)));
            for log in logs.by_ref().take(numbers.len()) {
                let area = next(rows.lane_height() + pitch * (cells.lines(&log) - 1) as f32, rows.gap);
                self.lanes.push(Lane { log, area, row: row(area), cells, has_next: true });
            }
            if rows.has_overflow {
                self.overflow = Some(Overflow::new(next(LINE, rows.gap), topic, numbers));
            }
        }
        self.is_folded = rows.is_folded;
        self.note = rows.has_note.then(|| next(LINE - rows.gap, rows.gap));
        self.key = rows.has_key.then(|| next(KEY - rows.gap, 0.0));
        self.tracks = (rows.tracks, rows.track_pitch);
    }

    /// Whether a log continues on a further line.
    pub fn wraps(&self) -> bool {
        self.lanes.iter().any(|lane| lane.cells.lines(&lane.log) > 1)
    }

    /// Whether the cards form columns, with a wire for each of their partitions.
    pub fn has_columns(&self) -> bool {
        self.is_beside || self.has_rails
    }

    /// Whether a diagram has one card for an application that reads and writes.
    pub fn has_applications(&self) -> bool {
        self.producers.shown.iter().any(|(_, card)| self.is_of_consumer(*card))
    }

    pub fn is_of_consumer(&self, card: Area) -> bool {
        self.consumers.shown.iter().any(|(_, other)| *other == card)
    }

    /// The lane of a partition.
    pub fn lane(&self, topic: &str, number: u32) -> Option<&Lane<'a>> {
        self.lanes.iter().find(|lane| lane.log.number == number && lane.log.topic == topic)
    }

    /// Where the wire from a producer's card reaches a row of the logs.
    pub fn inlet(&self, card: Area, row: Area) -> Point {
        point(if card.x > self.logs.x { self.logs.right() } else { self.logs.x }, row.center().y)
    }
}

/// The full height of a card beside the logs.
fn card_height(model: &Model<'_>) -> f32 {
    if model.may_command() { card::WITH_BUTTONS + 12.0 } else { 68.0 }
}

/// The height for the brokers in their racks, or else for a plain row of them.
fn broker_room(model: &Model<'_>, room: f32, plain: f32, rows: &dyn Fn(f32) -> Rows) -> f32 {
    let keeps_lanes = |height: &f32| rows(room - height).lanes == rows(room - plain).lanes;
    let racks = Racks::new(&model.input).map(|racks| racks.height() + 8.0).filter(keeps_lanes);
    racks.into_iter().chain([plain]).find(|height| may_take(model, room, *height, rows)).unwrap_or(0.0)
}

/// Whether a diagram has a reason to draw the brokers.
pub fn is_about_brokers(model: &Model<'_>) -> bool {
    let (subject, mut brokers) =
        (model.input.subject, model.run.snapshot.brokers.iter().chain(&model.run.last.brokers));
    subject.shows("replicas")
        || subject.selection.as_ref().is_some_and(|id| id.starts_with("broker:"))
        || brokers.any(|broker| broker.state != BrokerState::Running)
}

/// Whether the brokers matter, and this height costs the logs neither a lane nor their legibility.
fn may_take(model: &Model<'_>, room: f32, wanted: f32, rows: &dyn Fn(f32) -> Rows) -> bool {
    let run = model.run;
    let mut brokers = run.snapshot.brokers.iter().chain(run.last.brokers.iter().filter(|_| model.input.shows_future));
    let has_trouble = brokers.any(|broker| broker.state != BrokerState::Running);
    let is_about_clients = model.producers.iter().any(|producer| model.is_focused(producer.name))
        || model.consumers.iter().any(|consumer| model.is_focused(consumer.name))
        || model.readers.iter().any(|reader| model.is_focused(reader.name))
        || model.is_scaled
        || model.followed.is_some();
    let (with, without) = (rows(room - wanted), rows(room));
    let is_legible = with.height >= 24.0 || (with.has_overflow && without.has_overflow && with.tracks == 0);
    let fits = is_legible && with.tracks == without.tracks && with.lanes >= without.lanes.min(6);
    let matter = has_trouble
        || (run.snapshot.brokers.len() > 1 && !is_about_clients && (!model.is_diagram || is_about_brokers(model)));
    // In the playground they must stay there to be clicked. The lanes of one topic can overflow to make room.
    let is_needed = model.input.subject.is_playground && model.topics.len() == 1 && !is_about_clients;
    let is_selected = model
        .input
        .subject
        .selection
        .as_deref()
        .is_some_and(|id| matches!(id.parse(), Ok(ItemId::Broker(_) | ItemId::BrokerPart(..))));
    (is_selected || is_needed || (matter && fits)) && room - wanted >= 70.0
}
