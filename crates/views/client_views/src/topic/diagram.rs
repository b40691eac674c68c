//! The layout of a figure, which is as high as its content. Clients stand beside several logs, with an arrow for each
//! partition, and above and below a single or narrow one.

use engine::sorting::Order;
use engine::{EventKind, pipeline};
use picture::{Area, Face, font};
use viewkit::font_size;
use viewkit::logs::{Cells, Lane, Log, Topic};

use super::card::{BRIEF, COPY_PITCH};
use super::contents::Contents;
use super::layout::{self, LANES_MAX, Layout, TRACKS_MAX};
use super::model::{Model, Producer, assigned};
use super::racks::Racks;
use super::{follow, rails, scale};
use crate::idle;

const HEADING: f32 = 26.0;
const TRACK: f32 = 24.0;
/// Between cards, and between a card and its group's frame.
const SPACING: f32 = 6.0;
/// The length of the arrows above and below the logs.
const ARROW: f32 = 26.0;
const CARD_MIN: f32 = 84.0;
const TIGHT_CARD_MIN: f32 = 62.0;
const PITCH_MAX: f32 = 104.0;
const COPY_ROWS_MAX: f32 = 2.0;
const CLIENTS_MAX: usize = 16;
/// No figure grows beyond this.
const HEIGHT_MAX: f32 = 1_800.0;
/// Spare height widens the gaps, except in a picture this low, which a figure crops.
const CROPPED_MAX: f32 = 280.0;

struct Diagram<'a, 'b> {
    model: &'b Model<'a>,
    logs: &'b [Log<'a>],
    contents: Contents,
    /// What is added to each vertical gap.
    slack: f32,
    /// Records, cards and arrows are as narrow as they can be, so that no log wraps.
    is_tight: bool,
    layout: Layout<'a>,
}

/// The layout and the height that it needs; `None` if there is too much for a diagram.
pub fn lay_out<'a>(model: &Model<'a>) -> Option<(Layout<'a>, f32)> {
    let count: usize = model.topics.iter().map(Topic::lane_count).sum();
    let is_crowded = count > LANES_MAX || model.producers.len().max(model.consumers.len()) > CLIENTS_MAX;
    if !model.is_diagram || is_crowded || count == 0 || idle::unfolded(&model.input, model.topic()).is_some() {
        return None;
    }
    let logs = model.topics.iter().flat_map(|topic| (0..topic.lane_count() as u32).map(|number| topic.log(number)));
    let logs = Vec::from_iter(logs);
    let (contents, room) = (Contents::new(model, &logs), model.input.size.height);
    let arrange = |slack, is_tight| {
        let contents = if is_tight { Contents { width: contents.tight_width, ..contents } } else { contents };
        Diagram { model, logs: &logs, contents, slack, is_tight, layout: Layout::default() }.arrange()
    };
    let roomy = arrange(0.0, false);
    let tight = if roomy.0.wraps() { Some(arrange(0.0, true)).filter(|(layout, _)| !layout.wraps()) } else { None };
    let is_tight = tight.is_some();
    let (layout, height) = tight.or(Some(roomy)).filter(|(_, height)| *height <= HEIGHT_MAX)?;
    // Lanes also move apart to keep level with a longer column of clients.
    let cards = layout.producers.shown.iter().chain(&layout.consumers.shown).filter(|_| layout.is_beside);
    let overhang =
        cards.map(|(_, card)| card.bottom() - layout.headers[2].bottom() - layout.logs.height).fold(0.0, f32::max);
    let spare = if room > CROPPED_MAX { (room - height).max(0.0) } else { 0.0 };
    let slack = (spare / (count + 1) as f32).min(16.0) + (overhang / (count - 1).max(1) as f32).min(72.0);
    Some(arrange(slack, is_tight)).filter(|(_, height)| *height <= room).or(Some((layout, height)))
}

/// The least width, unless that would leave the slot of the next record alone on its line.
fn slot_width(row: Area, least: f32, needed: u64) -> f32 {
    let columns = ((row.width + 3.0) / (least + 3.0)) as u64;
    let wraps = Cells::fitted(row, least, needed, false, 0.0).wrapped(row, needed, 0.0).is_some();
    if columns > 3 && needed > columns && needed % columns == 1 && wraps { row.width / columns as f32 } else { least }
}

impl<'a> Diagram<'a, '_> {
    fn arrange(mut self) -> (Layout<'a>, f32) {
        let (model, size) = (self.model, self.model.input.size);
        let column = Area::new(0.0, 4.0, size.width, HEADING).inset(if size.is_narrow() { 8.0 } else { 16.0 }, 0.0);
        let width = |name: &str| font::width(model.input.subject.label(name), font_size::BODY, Face::Bold) + 14.0;
        let writers = model
            .producers
            .iter()
            .enumerate()
            .filter(|(place, _)| size.is_narrow() || self.application(*place).is_none());
        let is_squeezed = self.is_tight && !size.is_narrow() && !model.consumers.is_empty();
        let least = if is_squeezed { TIGHT_CARD_MIN } else { CARD_MIN };
        let producer = writers.map(|(_, it)| width(it.name).max(least - 4.0)).fold(0.0, f32::max);
        let names = model.consumers.iter().flat_map(|it| [it.name, it.group.unwrap_or_default()]);
        let consumer = names.map(|name| width(name).max(least)).fold(0.0, f32::max);
        let fits = |width: f32, count: usize| (width + 3.0 * SPACING) * count as f32 <= column.width;
        let fits_rows = fits(producer, model.producers.len()) && fits(consumer, model.consumers.len());
        (self.layout.is_single, self.layout.contents) = (self.logs.len() == 1, Some(self.contents));
        let mut bottom = match () {
            () if fits_rows && self.layout.is_single => self.stacked(column),
            () if size.is_narrow() => self.listed(column),
            () => self.beside(column, producer.min(column.width * 0.25), consumer.min(column.width * 0.28)),
        };
        let mut next = |height: f32| {
            bottom += 10.0 + height;
            Area { y: bottom - height, height, ..column }
        };
        self.layout.arrivals = follow::rows_height(model).map(&mut next);
        self.layout.brokers = layout::is_about_brokers(model)
            .then(|| next(Racks::new(&model.input).map_or(38.0, |racks| racks.height())));
        self.layout.broker_key =
            (self.layout.brokers.is_some() && model.input.subject.shows("replicas")).then(|| next(8.0));
        (self.layout, bottom + 6.0)
    }

    /// The place of the consumer that is one application with this producer: a pipeline, or two with one label.
    fn application(&self, producer: usize) -> Option<usize> {
        let last = self.model.run.last.producers.iter().find(|it| *it.name == *self.model.producers[producer].name)?;
        let subject = self.model.input.subject;
        let is_namesake = |name: &str| self.model.topics.len() > 1 && subject.label(name) == subject.label(&last.name);
        self.model.consumers.iter().position(|it| Some(it.name) == pipeline::consumer_of(last) || is_namesake(it.name))
    }

    fn slot_count(&self) -> u64 {
        self.logs.iter().map(|log| log.final_end).fold(0, u64::max) + 1
    }

    fn members(&self, reader: usize) -> Vec<usize> {
        (0..self.model.consumers.len()).filter(|place| self.model.consumers[*place].reader == reader).collect()
    }

    /// A group that a figure has only implied for one consumer gets no frame.
    fn is_framed(&self, reader: usize) -> bool {
        self.model.consumers.iter().any(|it| it.reader == reader && it.group.is_some_and(|group| group != it.name))
    }

    /// A card lists the records that its consumer has read, if they are all known and fit.
    fn consumer_height(&mut self, width: f32) -> f32 {
        let (model, chip) = (self.model, self.contents.copy_width.max(20.0) + 3.0);
        let most = model.run.last.consumers.iter().map(|it| it.read_count).fold(0, u64::max) as f32;
        let columns = ((width - 9.0) / chip).floor().min(most).max(1.0);
        let rows = (most / columns).ceil();
        let are_known = model.run.last.consumers.iter().all(|it| it.recent.len() as u64 == it.read_count);
        let height = BRIEF + rows * COPY_PITCH + 2.0;
        let stretch = if self.layout.tracks.0 == 0 { 2.2 } else { 1.5 };
        let is_overhanging =
            self.layout.is_beside && height * model.consumers.len() as f32 > self.layout.logs.height * stretch;
        let fits = rows <= COPY_ROWS_MAX && chip <= width - 9.0 && !is_overhanging;
        let is_about_counts = model.is_scaled || (model.is_about_pace() && model.topics.len() == 1);
        if !are_known || !fits || is_about_counts || model.followed.is_some() {
            return BRIEF;
        }
        self.layout.copy_columns = columns as usize;
        height
    }

    fn stacked(&mut self, column: Area) -> f32 {
        let (model, arrow) = (self.model, ARROW + self.slack);
        let slot = |row: Area, place: usize, count: usize, most: f32| {
            let row = Area::around(row.center(), row.width.min(most * count as f32), row.height);
            row.column(place, count, 3.0 * SPACING)
        };
        let (count, mut top) = (model.producers.len(), column.bottom());
        self.layout.headers[1] = column;
        if count > 0 {
            let row = Area { y: top, height: BRIEF, ..column };
            self.layout.producers.shown = (0..count).map(|place| (place, slot(row, place, count, 220.0))).collect();
            top += BRIEF + arrow;
        }
        let (count, mut bottom) = (model.consumers.len(), self.place_lanes(Area { y: top, ..column }));
        let mut row = Area { y: bottom + arrow, ..column.inset(SPACING, 0.0) };
        row.height = self.consumer_height(slot(row, 0, count.max(1), 280.0).width);
        for reader in 0..model.readers.len() {
            let cards = Vec::from_iter(self.members(reader).into_iter().map(|it| (it, slot(row, it, count, 280.0))));
            bottom = bottom.max(self.place_reader(reader, cards));
        }
        bottom
    }

    /// One column of producers, logs and consumers, between their rails.
    fn listed(&mut self, column: Area) -> f32 {
        let model = self.model;
        let column = column.split_left(rails::width(model.producers.len()), 0.0).1;
        let column = column.split_right(rails::width(model.consumers.len()), 0.0).1;
        let row = |place: usize| Area { y: column.y + (BRIEF + SPACING) * place as f32, height: BRIEF, ..column };
        self.layout.producers.shown = (0..model.producers.len()).map(|place| (place, row(place))).collect();
        let heading = Area { height: HEADING, ..row(model.producers.len()) };
        (self.layout.has_rails, self.layout.headers[1]) = (true, heading);
        let mut bottom = self.place_lanes(Area { y: heading.bottom(), ..column });
        let height = self.consumer_height(column.width - 2.0 * SPACING);
        for reader in 0..model.readers.len() {
            let first = Area { y: bottom + 2.0 * SPACING, height, ..column.inset(SPACING, 0.0) };
            bottom = self.place_members(reader, first, height + SPACING);
        }
        bottom
    }

    /// Places a reader's cards from `first` down, in the order of their partitions, and returns where they end.
    fn place_members(&mut self, reader: usize, first: Area, pitch: f32) -> f32 {
        let (model, mut members) = (self.model, self.members(reader));
        let top = first.y + if self.is_framed(reader) { HEADING } else { 0.0 };
        members.order_by_key(|place: &usize| {
            let last = model.run.last.consumers.iter().find(|it| *it.name == *model.consumers[*place].name);
            last.into_iter().flat_map(assigned).map(|(_, number, _)| number).fold(u32::MAX, u32::min)
        });
        let card = |(index, place): (usize, usize)| (place, Area { y: top + pitch * index as f32, ..first });
        self.place_reader(reader, members.into_iter().enumerate().map(card).collect())
    }

    /// Adds the cards of a reader and their frame, and returns where they end.
    fn place_reader(&mut self, reader: usize, cards: Vec<(usize, Area)>) -> f32 {
        let mut whole = cards.iter().map(|(_, area)| *area).reduce(Area::union).unwrap_or_default();
        self.layout.consumers.shown.extend(cards);
        if self.is_framed(reader) {
            whole = Area { height: whole.height + HEADING, ..whole.inset(-SPACING, 0.0) };
            whole.height += SPACING;
            whole.y -= if self.layout.has_columns() { HEADING } else { SPACING };
            self.layout.frames.push((reader, whole));
        }
        whole.bottom()
    }

    /// Without consumers, the producers stand at the end of the logs, where they write.
    fn beside(&mut self, column: Area, producer: f32, consumer: f32) -> f32 {
        let model = self.model;
        let spare = if self.is_tight { 0.0 } else { ((column.width - 608.0) * 0.1).clamp(0.0, 40.0) };
        let title = |name: &str| font::width(&format!("Group {name}"), font_size::SMALL, Face::Bold) + SPACING;
        let titled = model.consumers.iter().filter_map(|it| it.group).map(title).fold(116.0, f32::max).min(150.0);
        let (framed, arrow) = if self.is_tight { (CARD_MIN + SPACING, ARROW) } else { (titled, 36.0) };
        let wider = |width: f32, by: f32| if width > 0.0 { width + by + spare } else { 0.0 };
        let (producer, consumer) = (wider(producer, 0.0), wider(consumer, (framed - consumer).max(16.0)));
        let (left, rest) = match model.consumers.is_empty() {
            true => column.split_right(producer, producer.min(arrow + 20.0)),
            false => column.split_left(producer, producer.min(arrow + spare)),
        };
        // Arrows that cross get the width that the records do not need.
        let records =
            if model.is_scaled { 300.0 } else { (self.contents.width + 6.0) * self.slot_count() as f32 + 48.0 };
        let widest = if model.readers.len() > 1 || model.topics.len() > 1 { 96.0 } else { 48.0 };
        let wires = (rest.width - consumer - spare - records.max(270.0)).max(arrow).min(widest);
        let (right, middle) = rest.split_right(consumer, consumer.min(wires + spare));
        // The heading of narrow cards reaches over their arrows.
        let heading = Area { width: left.width.max(middle.x - left.x - 4.0), ..left };
        (self.layout.is_beside, self.layout.headers) = (true, [heading, middle, right]);
        let bottom = self.place_lanes(Area { y: column.bottom(), ..middle });
        let mut bottom = bottom.max(self.place_consumers(right.inset(SPACING.min(consumer), 0.0)));
        // The logs face the middle of a much longer column of consumers.
        let drop = (bottom - self.layout.logs.bottom()) / 2.0;
        if drop > BRIEF {
            (self.layout.lanes, self.layout.headings) = (Vec::new(), Vec::new());
            self.layout.headers[..2].iter_mut().for_each(|header| header.y += drop);
            self.place_lanes(Area { y: column.bottom() + drop, ..middle });
        }
        let mut blocks = Vec::new();
        for (place, producer) in model.producers.iter().enumerate() {
            match self.application(place).and_then(|consumer| self.layout.consumers.of(consumer)) {
                Some(card) => self.layout.producers.shown.push((place, card)),
                None => {
                    let span = self.written_span(producer);
                    blocks.push((place, Area::around(span.center(), 0.0, BRIEF + 2.0 * SPACING)));
                }
            }
        }
        for (place, block) in self.spread(blocks) {
            self.layout.producers.shown.push((place, Area { y: block.y + SPACING, height: BRIEF, ..left }));
            bottom = bottom.max(block.bottom());
        }
        bottom
    }

    fn place_consumers(&mut self, column: Area) -> f32 {
        let (model, height) = (self.model, self.consumer_height(column.width));
        // The members of the only group stand level with their partitions.
        let shared = (self.layout.logs.height - HEADING) / model.consumers.len().max(1) as f32;
        let pitch = (height + SPACING).max(if model.readers.len() == 1 { shared.min(PITCH_MAX) } else { 0.0 });
        let block = |reader: usize| {
            let span = self.span(&|log| model.readers_of(log).any(|other| other == reader));
            let frame = if self.is_framed(reader) { HEADING + SPACING } else { 0.0 };
            let others = self.members(reader).len().saturating_sub(1);
            (reader, Area::around(span.center(), 0.0, frame + height + pitch * others as f32))
        };
        let mut bottom = 0.0;
        for (reader, block) in self.spread((0..model.readers.len()).map(block).collect()) {
            bottom = self.place_members(reader, Area { y: block.y, height, ..column }, pitch);
        }
        bottom
    }

    /// Several producers stand level with the partitions that they write to, so that few arrows cross.
    fn written_span(&self, producer: &Producer<'_>) -> Area {
        let lanes = self.model.run.events().filter_map(|event| match &event.kind {
            EventKind::RecordPartitioned { producer: name, partition, .. } if **name == *producer.name => {
                Some(self.layout.lane(&partition.topic, partition.partition)?.area)
            }
            _ => None,
        });
        let written = if self.model.producers.len() > 1 { lanes.reduce(Area::union) } else { None };
        written.unwrap_or_else(|| self.span(&|log| producer.topics.contains(&log.topic)))
    }

    /// Around these lanes, or else all.
    fn span(&self, includes: &dyn Fn(&Log<'a>) -> bool) -> Area {
        let lanes = self.layout.lanes.iter().filter(|lane| includes(&lane.log));
        lanes.map(|lane| lane.area).reduce(Area::union).unwrap_or(self.layout.logs)
    }

    /// Moves blocks apart vertically, as evenly as the room beside the logs allows.
    fn spread(&self, mut blocks: Vec<(usize, Area)>) -> Vec<(usize, Area)> {
        blocks.order_by_key(|(_, area)| (area.center().y + 0.3) as u32);
        let push_down = |blocks: &mut [(usize, Area)]| {
            let (mut top, mut pushed) = (self.layout.logs.y, 0.0);
            for (_, area) in blocks {
                pushed = (top - area.y).max(0.0);
                area.y += pushed;
                top = area.bottom() + 2.0 * SPACING;
            }
            top - 2.0 * SPACING - pushed / 2.0
        };
        let mut bottom = push_down(&mut blocks).min(self.layout.logs.bottom());
        for (_, area) in blocks.iter_mut().rev() {
            area.y = area.y.min(bottom - area.height);
            bottom = area.y - 2.0 * SPACING;
        }
        push_down(&mut blocks);
        blocks
    }

    /// Places the lanes from the top of `column`, and returns where they end.
    fn place_lanes(&mut self, column: Area) -> f32 {
        let (model, contents, needed, layout) = (self.model, self.contents, self.slot_count(), &mut self.layout);
        let has_offsets = layout.is_single || model.input.subject.shows("offsets");
        let has_ruler = has_offsets && !contents.is_filler && !model.is_scaled;
        // A followed key has its own row, and the bar of a log that is drawn to scale shows its only reader's lag.
        let is_told = model.followed.is_some() || (model.is_scaled && model.readers.len() == 1);
        let is_flow = model.input.subject.names_layer("flow");
        let has_tracks = has_offsets && !is_flow && !(is_told && layout.has_columns());
        let tracks = |log: &Log<'a>| {
            if has_tracks && !model.stays_empty(log) { model.readers_of(log).count().min(TRACKS_MAX) } else { 0 }
        };
        let chip = match () {
            () if contents.has_badges && has_ruler => 50.0,
            () if layout.is_single && contents.foot == 0.0 => 38.0,
            () => 28.0,
        };
        let height = chip + if has_ruler { 17.0 } else { 0.0 } + if model.is_scaled { 0.0 } else { contents.foot };
        let row = Area { height, ..column.inset(6.0, 0.0) };
        let row = row.split_left(if layout.is_single { 0.0 } else { 34.0 }, 0.0).1;
        let row = row.split_right(if model.is_scaled { scale::COUNT_WIDTH } else { 0.0 }, 0.0).1;

        let cells = match model.is_scaled {
            true => Cells::to_scale(row, scale::range(self.logs)),
            false => Cells::fitted(row, slot_width(row, contents.width, needed), needed, has_ruler, contents.foot),
        };
        let cells = if model.colors_consumers { cells.uncolored() } else { cells };
        let (mut y, gap, top) = (column.y, SPACING + self.slack, if has_ruler { 3.0 } else { 7.0 });
        for log in self.logs {
            if log.number == 0 && !layout.lanes.is_empty() {
                layout.headings.push(Area { y, height: HEADING, ..column });
                y += HEADING;
            }
            let pitch = top + height + 7.0 + TRACK * tracks(log) as f32;
            let cells = cells.wrapped(row, needed, pitch).filter(|_| !model.is_scaled).unwrap_or(cells);
            let area = Area { y, height: pitch * cells.lines(log) as f32, ..column };
            layout.lanes.push(Lane { log: log.clone(), area, row: Area { y: y + top, ..row }, cells, has_next: true });
            layout.tracks = (layout.tracks.0.max(tracks(log)), TRACK);
            y = area.bottom() + gap;
        }
        layout.logs = Area { height: y - gap - column.y, ..column };
        y - gap
    }
}
