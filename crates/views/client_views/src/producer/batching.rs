//! Draws the `batches` layer, an optional part of the producer view that shows batching in one column per partition.
//!
//! Records pass through the serializer and the partitioner, and are collected into batches. The sender then sends the
//! batches to the partition leaders.

mod boxes;
mod call;
mod history;
mod queues;

use std::rc::Rc;

use config_keys::{Configured, Key};
use engine::Time;
use engine::event::{Codec, Decision};
use engine::scenario::ProducerPlan;
use engine::snapshot::BrokerState;
use messages::{bytes, tr, trn};
use ordering::Order;
use picture::{Area, Color, Item, ItemId, Part, Picture, Shade, Size, Tone, marks, point, text};
use viewkit::font_size::{LARGE, SMALL};
use viewkit::layout::Attention;
use viewkit::logs::{Log, RecordIds};
use viewkit::{Font, events};

use super::model::{Model, SendState};
use boxes::{Boxes, CHIP, LINE, PAD, SMALL_CHIP};
use queues::{Batch, BatchState, Queue};

const WIDTH_MAX: f32 = 900.0;
const COLUMN_MIN: f32 = 88.0;
const ARROW: f32 = 14.0;
/// Below this height, the picture always has a tight form.
const ROOMY: f32 = 300.0;
/// The minimum width and height at which the record's fields and the possible results are shown.
const OVERVIEW_MIN: (f32, f32) = (540.0, 440.0);
/// The forms of the picture, which are tried in order until one fits.
const FORMS: [Form; 20] = [
    Form::roomy(24),
    Form::roomy(16),
    Form::roomy(10),
    Form::roomy(6),
    Form::roomy(4),
    Form::roomy(3),
    Form::roomy(2),
    Form::roomy(1),
    Form::tight(24, 24),
    Form::tight(4, 4),
    Form::tight(2, 2),
    Form::tight(3, 1),
    Form::tight(1, 1),
    Form::tight(3, 3).captioning(Captions::Held),
    Form::tight(1, 1).captioning(Captions::Held),
    Form::tight(1, 1).captioning(Captions::Held).with_small_chips(),
    Form::tight(3, 0),
    Form::tight(1, 0),
    Form::tight(3, 0).captioning(Captions::None),
    Form::tight(0, 0),
];
/// The number of batches that can be drawn side by side, each with its own caption.
const BOXES_MAX: usize = 8;
/// Prefixes of the configs that are shown on the accumulator and on the sender.
const BATCH_CONFIGS: [&str; 5] = ["batch.", "linger.", "compression.", "buffer.", "queue."];
const SENDER_CONFIGS: [&str; 6] = ["acks", "retr", "max.in.flight", "max.request", "delivery.", "enable.idem"];

/// How much of the producer is drawn.
#[derive(Clone, Copy)]
struct Form {
    /// Whether the serializer and the partitioner are drawn, and the headings have their full height.
    is_roomy: bool,
    /// The most batches that are drawn per queue and per log.
    held_max: usize,
    stored_max: usize,
    captions: Captions,
    /// The least room for a record in a batch, with the gaps after it.
    chip: Size,
}

/// Which batches have a caption and a gauge. The others are only a box around their records.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Captions {
    All,
    Held,
    None,
}

impl Form {
    const fn roomy(limit: usize) -> Form {
        Form { is_roomy: true, held_max: limit, stored_max: limit, captions: Captions::All, chip: CHIP }
    }

    const fn tight(held_max: usize, stored_max: usize) -> Form {
        Form { is_roomy: false, held_max, stored_max, captions: Captions::All, chip: CHIP }
    }

    const fn captioning(self, captions: Captions) -> Form {
        Form { captions, ..self }
    }

    const fn with_small_chips(self) -> Form {
        Form { chip: SMALL_CHIP, ..self }
    }
}

/// The state that is needed to draw the picture from top to bottom.
struct Sheet<'a> {
    boxes: Boxes<'a>,
    model: &'a Model<'a>,
    queues: &'a [Queue<'a>],
    /// The next free line, below everything drawn so far.
    line: Area,
    is_roomy: bool,
}

pub fn draw(model: &Model<'_>) -> Option<Picture> {
    arrange(model).map(|(picture, _)| picture)
}

/// Returns the height that the `batches` layer needs, or `None` if the layer is not shown.
pub fn height(model: &Model<'_>) -> Option<f32> {
    arrange(model).map(|(_, height)| height)
}

/// Returns the picture and its height. Returns `None` if the layer is off, or there is no producer or partition.
fn arrange(model: &Model<'_>) -> Option<(Picture, f32)> {
    let size = model.input.size;
    let plan = model.source.shows_batches.then(|| super::accumulator::plan(model))??;

    // Each partition that fits gets a column.
    let line = Area::around(point(size.width / 2.0, 4.0), (size.width - 36.0).min(WIDTH_MAX), 0.0);
    let mut logs = queues::logs(model);
    let hidden = drop_columns(model, &mut logs, line.width);
    let queues: Vec<Queue<'_>> = logs.into_iter().map(|log| Queue::new(model, &plan, log)).collect();
    queues.first()?;
    let is_crowded = queues.iter().any(|queue| queue.held.len().max(queue.stored.len()) * queues.len() > BOXES_MAX);

    // When playback is paused, hide the serializer and the partitioner before hiding any batch. During playback, hiding
    // them would make the layout jump.
    let is_paused = model.input.cue.is_none();
    let whole: &[Form] = if is_paused { &[FORMS[0], Form::tight(24, 24)] } else { &[] };
    let mut forms = whole.iter().chain(&FORMS).filter(|form| !form.is_roomy || size.height >= ROOMY);

    // Draw fewer and fewer batches until the picture fits.
    forms.find_map(|form| {
        let picture = Picture::new(size);
        let ids = RecordIds::default();
        let source = line.at(0.85, 0.0).offset(0.0, 50.0);
        let has_captions = form.captions != Captions::None;
        let limit = form.held_max;
        let boxes =
            Boxes { model, plan: &plan, picture, ids, source, limit, is_crowded, has_captions, chip: form.chip };
        let mut sheet = Sheet { boxes, model, queues: &queues, line, is_roomy: form.is_roomy };
        sheet.producer();
        sheet.boxes.limit = form.stored_max;
        sheet.boxes.has_captions = form.captions == Captions::All;
        sheet.logs(hidden);
        let height = (sheet.line.y + PAD).max(if sheet.is_overview() { OVERVIEW_MIN.1 } else { ROOMY });
        (sheet.line.y < size.height || form.held_max == 0).then_some((sheet.boxes.picture, height))
    })
}

/// Removes the partitions that do not fit, and returns how many were removed.
fn drop_columns(model: &Model<'_>, logs: &mut Vec<Log<'_>>, width: f32) -> usize {
    let has_topics = logs.iter().any(|log| log.topic != model.topic.name);
    let name_width = |log: &Log<'_>| Font::SMALL_BOLD.width(&log.name) + 4.0 * PAD;
    let column_width = if has_topics { logs.iter().map(name_width).fold(COLUMN_MIN, f32::max) } else { COLUMN_MIN };
    let columns = ((width / column_width) as usize).max(1);
    let hidden = logs.len().saturating_sub(columns);

    // The partitions that have the picture's attention go last, and empty ones first.
    let attention = Attention::new(&model.input);
    let rank = |log: &Log<'_>| attention.rank(&ItemId::partition(&log.name)).unwrap_or(u8::MAX);
    let mut places = Vec::from_iter(logs.iter().zip(0..).map(|(log, place)| (rank(log), log.final_end == 0, place)));
    places.order();
    places.truncate(columns);
    let mut numbers = 0_usize..;
    logs.retain(|_| numbers.next().is_some_and(|own| places.iter().any(|(.., place)| *place == own)));
    hidden
}

fn down(x: f32, gap: Area, tone: Tone) -> Part {
    Part::arrow([point(x, gap.y), point(x, gap.bottom() - 1.0)], tone, 1.5)
}

/// Describes how the newest record's partition was chosen, in a long and a short form.
fn rule(model: &Model<'_>, plan: &ProducerPlan) -> [String; 2] {
    match model.decision() {
        Some(Decision::Explicit) => {
            [tr!("Skipped: explicit partition"), tr!("Skipped" as "partitioner")].map(str::to_owned)
        }
        Some(Decision::Hashed { .. }) => [tr!("Hash of the key"), tr!("Key hash")].map(str::to_owned),
        Some(Decision::Keyless { .. }) if model.topic.partition_count() == 1 => [
            tr!("Only one partition").to_owned(),
            trn!(partitions = 1u32, "{partitions} partition", "{partitions} partitions"),
        ],
        Some(Decision::Keyless { threshold_bytes: threshold @ 1.., .. }) => {
            let size = bytes(u64::from(*threshold));
            [tr!("Sticky for at least {size}"), tr!("Sticky" as "short step title").to_owned()]
        }
        Some(Decision::Keyless { .. }) => super::switch::keyless_titles(Some(plan.rules)).map(str::to_owned),
        None => [tr!("Picks a partition"), ""].map(str::to_owned),
    }
}

impl Sheet<'_> {
    fn take(&mut self, height: f32) -> Area {
        let area = Area { height, ..self.line };
        self.line.y += height;
        area
    }

    /// Takes the first height in a roomy form, and the second in a tight one.
    fn take_either(&mut self, roomy: f32, tight: f32) -> Area {
        self.take(if self.is_roomy { roomy } else { tight })
    }

    fn column(&self, area: Area, index: usize) -> Area {
        area.inset(PAD, 0.0).column(index, self.queues.len(), PAD)
    }

    /// Adds a frame behind everything between `top` and the current line.
    fn frame(&mut self, id: &str, top: Area, fill: Color, parts: Vec<Part>, label: String) {
        let body = marks::card(Area { height: self.line.y - top.y, ..top }).fill(fill);
        let item = Item::new(id).with(body).with_all(parts).named(id, Tone::Ink).label(label);
        self.boxes.picture.items.insert(0, Rc::new(item));
    }

    fn is_java(&self) -> bool {
        self.boxes.plan.rules.language == "Java"
    }

    /// Returns the range of the time axis, if the queues are drawn on a time axis.
    fn span(&self) -> Option<(Time, Time)> {
        if self.boxes.plan.configs.contains_key("linger.ms") { history::span(self.queues) } else { None }
    }

    /// Whether to show the whole path of a few records, instead of focusing on the size or timing of batches.
    fn is_overview(&self) -> bool {
        let input = &self.model.input;
        let configs = &self.boxes.plan.configs;
        let has_room = self.is_roomy && self.line.width >= OVERVIEW_MIN.0 && input.size.height >= OVERVIEW_MIN.1;
        let run = self.model.run;
        let is_stream = run.starts.last_workload(&self.model.source.producer.name, run.last.moment).is_some();
        let is_tuned = is_stream || configs.contains_key("batch.size") || configs.contains_key("compression.type");
        let is_single = input.subject.titles.is_empty() && input.runs.len() == 1;
        is_single && has_room && self.is_java() && self.boxes.has_chips() && !is_tuned
    }

    fn producer(&mut self) {
        let model = self.model;

        // The heading names the producer. Its right end shows an error or a warning, or else the client library.
        let name = model.input.subject.label(&model.source.producer.name);
        let lead = viewkit::role::before_producer(model.input.subject, &model.source.producer.name);
        let (wordings, tone) =
            match (model.state, model.now.and_then(|now| flow::producer_status::status(&model.input, now))) {
                (SendState::Failed(error), _) => (vec![events::exception(error).to_owned()], Tone::Bad),
                (_, Some(status)) if matches!(status.tone, Tone::Bad | Tone::Warn) => (status.wordings, status.tone),
                _ => (vec![self.boxes.plan.rules.name.to_owned(), String::new()], Tone::Dim),
            };
        let has_heading = self.is_roomy || tone != Tone::Dim;
        let head = if has_heading { self.take_either(28.0, 22.0) } else { self.take(PAD) };
        let title = Font::sans(LARGE).text(head.at(0.0, 0.5), lead).dim().then(name).bold().fit(head.width * 0.6);
        let status = Font::SMALL.choose(&wordings, head.width - title.width() - PAD);
        let state = Font::SMALL.text(head.at(1.0, 0.5), &status).tone(tone).end();
        let parts = if has_heading { vec![title.into(), state.into()] } else { Vec::new() };

        // The parts follow from top to bottom, in the order in which a record passes them.
        if self.is_overview() {
            let area = self.take(call::RECORD_HEIGHT);
            let gap = self.take(ARROW);
            let onward = down(gap.column(0, 3, ARROW).center().x, gap, Tone::Dim);
            self.boxes.picture.add(call::record(model, area).with(onward));
        }
        if self.is_roomy {
            self.stages();
        }

        // Without a heading, the accumulator's title names the producer.
        self.accumulator(&if has_heading { String::new() } else { format!(" · {name}") });
        self.sender();

        // The frame is added last, because its height is only known now.
        self.take_either(7.0, PAD);
        let id = ItemId::producer(&model.source.producer.name).to_string();
        let label = tr!("{label}: {value}", label = tr!("Producer {name}"), value = status);
        self.frame(&id, head.inset(-8.0, 0.0), Tone::Panel.into(), parts, label);
    }

    fn stages(&mut self) {
        let model = self.model;
        let row = self.take(40.0);
        let gap = self.take(ARROW);

        // Each stage has a title and a detail in two lengths. The first one says so if no record has a key.
        let records = model.now.map_or(0, |now| now.sent_count);
        let sent = trn!(records, "{records} record", "{records} records");
        let keyless = trn!(records, "{records} record without a key", "{records} records without a key");
        let mut batches = self.queues.iter().flat_map(|queue| queue.held.iter().chain(&queue.stored));
        let has_keys = model.key.is_some() || batches.any(|batch| batch.records.iter().any(|it| it.key.is_some()));
        let stages = [
            ("call", "send()", [if has_keys { sent.clone() } else { keyless }, sent]),
            ("serializer", tr!("Serializer"), [tr!("Key and value to bytes"), tr!("To bytes")].map(str::to_owned)),
            ("modulo", tr!("Partitioner"), rule(model, self.boxes.plan)),
        ];

        // Arrows lead from stage to stage, and from the last stage down to the accumulator.
        for (index, (id, title, details)) in stages.into_iter().enumerate() {
            let area = row.column(index, 3, ARROW);
            let detail = Font::SMALL.choose(&details, area.width - 4.0);
            let onward = Part::arrow([area.at(1.0, 0.5), area.at(1.0, 0.5).offset(ARROW - 1.0, 0.0)], Tone::Dim, 1.5);
            let item = Item::new(id)
                .with(marks::card(area).fill(Color::LANE))
                .with(text(area.at(0.5, 0.3), title).bold().middle().fit(area.width))
                .with(Font::SMALL.text(area.at(0.5, 0.72), detail).dim().middle())
                .with(if index < 2 { onward } else { down(area.center().x, gap, Tone::Dim) });
            self.boxes.picture.add(item.named(id, Tone::Ink).label(tr!(
                "{label}: {value}",
                label = title,
                value = details[0]
            )));
        }
    }

    /// Draws the title of the accumulator or the sender. Its explicitly set configs are listed on the right.
    fn heading(&mut self, title: &str, detail: &str, configs: &[&str]) -> Vec<Part> {
        let mut line = self.take_either(26.0, 21.0).inset(2.0 * PAD, 0.0);
        let title = text(line.at(0.0, 0.5), title).bold().then(detail).fit(line.width);
        line = line.split_left(title.width(), PAD).1;
        let mut parts = vec![title.into()];
        let plan = self.boxes.plan;
        for (name, value) in plan.configs.iter().filter(|(name, _)| configs.iter().any(|it| name.starts_with(it))) {
            let words = |line: Area| {
                Font::SMALL_BOLD.text(line.at(1.0, 0.5), format!("{name} = {value}")).tone(Tone::Accent).end()
            };

            // A tight form has no second line for configs.
            if words(line).width() > line.width {
                if !self.is_roomy {
                    continue;
                }
                line = self.take(LINE).inset(2.0 * PAD, 0.0);
                line.y -= 4.0;
            }
            parts.push(words(line).fit(line.width).into());
            line.width -= words(line).width() + PAD;
        }
        parts
    }

    /// Returns whether to draw a batch inside the sender's box. During playback, an in-flight batch is drawn in its
    /// queue instead, so that the layout does not jump.
    fn is_in_sender(&self, batch: &Batch<'_>) -> bool {
        batch.stage == BatchState::InFlight && self.model.input.cue.is_none()
    }

    fn accumulator(&mut self, detail: &str) {
        let top = self.line;
        let queues = self.queues;
        let title = if self.is_java() { tr!("Record accumulator") } else { tr!("Partition queues") };
        let parts = self.heading(title, detail, &BATCH_CONFIGS);

        // The batches are drawn first, because the longest queue determines the height of all columns.
        let head = self.take_either(22.0, 19.0);
        let span = self.span();
        let has_history = self.is_roomy || (span.is_some() && self.boxes.limit > 0);
        let mut bottom = self.line.y + if has_history { self.boxes.least_height() + PAD } else { LINE + 2.0 };
        let id = |queue: &Queue<'_>| format!("queue:{}", queue.log.name);
        for (index, queue) in queues.iter().enumerate() {
            let batches: Vec<_> = queue.held.iter().rev().filter(|batch| !self.is_in_sender(batch)).collect();
            let room = self.column(self.line, index).inset(PAD, 0.0);
            bottom = bottom.max(self.boxes.flow(&id(queue), &queue.log, &batches, queue.unlisted, room));
        }
        let body = self.take(bottom - self.line.y);

        // If one long title does not fit, all columns use a shorter title.
        let width = self.column(body, 0).width - 2.0 * PAD;
        let height = self.boxes.least_height().min(body.height);
        let run = self.model.run;
        let name = |log: &Log<'_>| run.partition_name(log.topic, log.number);
        let long = |log: &Log<'_>| tr!("Queue for {partition}", partition = name(log));
        let is_narrow = queues.iter().any(|queue| Font::SMALL_BOLD.width(&long(&queue.log)) > width);

        // Each queue gets a panel. An empty queue shows the batches that it has sent.
        for (index, queue) in queues.iter().enumerate() {
            let area = self.column(body, index);
            let log = &queue.log;
            let wordings = [long(log), name(log), run.brief_partition(log.number)];
            let name = Font::SMALL_BOLD.choose(&wordings[usize::from(is_narrow)..], width);
            let is_empty = queue.unlisted == 0 && queue.held.iter().all(|batch| self.is_in_sender(batch));
            let past = is_empty.then(|| history::draw(&queue.stored, span, Area { height, ..area.inset(PAD, 0.0) }));
            let item = Item::new(id(queue))
                .with(Part::rect(area.union(self.column(head, index)), 9.0).fill(Tone::Panel))
                .with(Font::SMALL_BOLD.text(point(area.x + PAD + 2.0, head.center().y), name))
                .with_all(past.unwrap_or_default());
            self.boxes.picture.add(item.label(&wordings[0]));
        }

        self.take(PAD);
        self.frame("accumulator", top, Tone::Accent.shade(Shade::Wash), parts, title.to_owned());
    }

    fn sender(&mut self) {
        let gap = self.take_either(ARROW, 11.0);
        let top = self.line;
        let queues = self.queues;

        // The heading counts the batches in flight. It counts the sent ones if they hold all acknowledged records.
        let stored = || queues.iter().flat_map(|queue| &queue.stored);
        let records: usize = stored().map(|batch| batch.records.len()).sum();
        let flying = self.model.now.map_or(0, |now| now.batches.iter().filter(|it| it.is_in_flight).count());
        let is_whole = self.model.now.is_some_and(|now| now.acknowledged_count == records as u64);
        let progress = if flying > 0 {
            Some(trn!(batches = flying, "{batches} batch in flight", "{batches} batches in flight"))
        } else if records > 0 && is_whole {
            Some(trn!(batches = stored().count(), "{batches} batch sent", "{batches} batches sent"))
        } else {
            None
        };
        let detail = progress.map(|progress| format!(" · {progress}")).unwrap_or_default();
        let title = if self.is_java() { tr!("Sender thread") } else { tr!("Sender") };
        let mut parts = self.heading(title, &detail, &SENDER_CONFIGS);
        if self.boxes.limit > 0 && self.boxes.plan.configs.contains_key("compression.type") {
            parts.extend(self.compression());
        }

        // The batches in flight stay in their partition's column, below an arrow from the queue.
        let line = self.line;
        for (index, queue) in queues.iter().enumerate() {
            let batches: Vec<_> = queue.held.iter().rev().filter(|batch| self.is_in_sender(batch)).collect();
            let room = self.column(line, index).inset(PAD, 0.0);
            self.line.y = self.line.y.max(self.boxes.flow("sender", &queue.log, &batches, 0, room));
            parts.push(down(room.center().x, gap, Tone::Dim));
        }

        // The overview ends with the possible results of a request.
        if self.is_overview() {
            parts.extend(call::results(self.model, self.take(call::RESULTS_HEIGHT)));
        }
        self.frame("sender", top, Color::LANE, parts, format!("{}{detail}", tr!("Sender")));
    }

    /// Draws two bars that compare the size of the stored batches before and after compression.
    fn compression(&mut self) -> Vec<Part> {
        let stored = self.queues.iter().flat_map(|queue| &queue.stored);
        let (plain, sent) = stored.fold((0, 0), |(plain, sent), it| (plain + it.plain_bytes, sent + it.size_bytes));
        let codec = self.boxes.plan.settings.codec;
        // Compression is simulated only for some client libraries.
        if self.queues.iter().any(|queue| queue.stored.iter().any(|batch| batch.codec != codec)) {
            return Vec::new();
        }

        // The bars share one scale and start at the same x.
        let before = tr!("Uncompressed");
        let after = match codec {
            Codec::None => tr!("Sent" as "bytes").to_owned(),
            _ => tr!("Sent as {codec}", codec = codec.name()),
        };
        let label_width = Font::SMALL.width(before).max(Font::SMALL.width(&after)).max(104.0 - PAD) + PAD;
        let mut parts = Vec::new();
        for (name, size, tone) in [(before, plain, Tone::Wire), (&*after, sent, Tone::Accent)] {
            let (label, rest) = self.take(22.0).inset(2.0 * PAD, 3.0).split_left(label_width, 0.0);
            let bar = Area { width: (rest.width - 62.0) * size as f32 / plain.max(sent).max(1) as f32, ..rest };
            parts.push(Part::rect(bar, 4.0).fill(tone));
            parts.push(Font::SMALL.text(label.at(0.0, 0.5), name).into());
            parts.push(Font::SMALL_BOLD.text(bar.at(1.0, 0.5).offset(PAD, 0.0), bytes(size)).into());
        }
        self.take(PAD);
        parts
    }

    fn logs(&mut self, hidden: usize) {
        let gap = self.take_either(22.0, 17.0);
        let queues = self.queues;
        let subject = self.model.input.subject;

        // The leaders' names go beside the partitions' names only if that fits in every column.
        let leader = |log: &Log<'_>| log.state.and_then(|state| state.leader);
        let broker =
            |log: &Log<'_>| leader(log).map_or(tr!("No leader").to_owned(), |id| subject.broker_titles(id)[0].clone());
        let width = self.column(gap, 0).width - 2.0 * PAD;
        let is_beside =
            queues.iter().all(|it| Font::SMALL_BOLD.width(&(broker(&it.log) + &it.log.name)) + PAD <= width);
        let below = if is_beside { 0.0 } else { LINE };
        let head = self.take_either(24.0 + below, 22.0 + below);

        // The stored batches are drawn first, because the longest log determines the height of all columns.
        let line = self.line;
        self.take(if self.is_roomy { self.boxes.least_height() + PAD } else { LINE + 2.0 });
        for (index, Queue { log, stored, .. }) in queues.iter().enumerate() {
            let others = log.record_count.saturating_sub(stored.iter().map(|it| it.records.len() as u64).sum());
            let room = self.column(line, index).inset(PAD, 0.0);
            self.line.y = self.line.y.max(self.boxes.flow(&log.id(), log, &Vec::from_iter(stored), others, room));
        }

        // Each log gets a card, which is red if its leader is unavailable.
        for (index, queue) in queues.iter().enumerate() {
            let area = self.column(head.union(self.line), index);
            let log = &queue.log;
            let at = point(area.x + PAD + 2.0, area.y + 12.0);
            let tone = if self.is_down(log) { Tone::Bad } else { Tone::Ink };
            let names =
                [self.model.run.partition_name(log.topic, log.number), self.model.run.brief_partition(log.number)];
            let name = Font::SMALL_BOLD.choose(&names, width);
            let host = if is_beside {
                text(at.offset(width - 4.0, 0.0), broker(log)).end()
            } else {
                text(at.offset(0.0, LINE), broker(log))
            };
            let middle = point(area.center().x, line.y.midpoint(area.bottom()) - 2.0);
            let body =
                if self.is_down(log) { marks::tinted_card(area, tone) } else { marks::card(area).fill(Color::LANE) };
            let item = Item::new(log.id())
                .with(body)
                .with(Font::SMALL_BOLD.text(at, name))
                .with(host.size(SMALL).tone(tone).fit(width + 2.0))
                .with_all(
                    (log.record_count == 0)
                        .then(|| Font::SMALL.text(middle, tr!("Empty" as "log or queue")).dim().middle().fit(width)),
                )
                .with_all(self.link(queue, self.column(gap, index)));
            self.boxes
                .picture
                .add(item.named(log.id(), tone).named(ItemId::topic(log.topic), tone).label(log.label()).selectable());
        }

        // A note counts the partitions that have no column.
        if hidden > 0 {
            let note = viewkit::shapes::omitted("overflow", self.take(LINE + 2.0), &[(hidden, "partition")]);
            self.boxes.picture.add(note);
        }
    }

    fn is_down(&self, log: &Log<'_>) -> bool {
        let leader = log.state.and_then(|state| state.leader);
        let broker = self.model.run.snapshot.brokers.iter().find(|broker| Some(broker.id) == leader);
        !broker.is_some_and(|broker| matches!(broker.state, BrokerState::Running | BrokerState::ShuttingDown))
    }

    /// Draws the arrow to a partition's leader, and a return arrow once every stored batch is acknowledged.
    fn link(&self, queue: &Queue<'_>, gap: Area) -> Vec<Part> {
        let middle = gap.center();
        let x = middle.x;
        // The arrows start at the sender's frame, which ends above the gap.
        let gap = Area { y: gap.y - 7.0, height: gap.height + 7.0, ..gap };

        // An unavailable leader gets a note instead of arrows.
        if self.is_down(&queue.log) {
            return vec![
                Font::SMALL_BOLD.text(middle, tr!("Unavailable")).tone(Tone::Bad).middle().fit(gap.width + PAD).into(),
            ];
        }

        // The request arrow is faint until a batch has been sent.
        let mut parts =
            vec![down(x, gap, if queue.stored.is_empty() && !queue.awaits_ack { Tone::Wire } else { Tone::Dim })];

        // The response is shown as missing, or as a return arrow. With `acks=0` there is no response.
        let has_acks = self
            .model
            .now
            .is_some_and(|now| now.failed_count == 0 && now.acknowledged_count > 0 && !now.runs_with(Key::Acks, "0"));
        if queue.awaits_ack {
            // Translators: No acknowledgment has arrived. There is room for about 7 characters.
            let note = Font::SMALL.text(middle.offset(PAD, 0.0), tr!("no ack"));
            parts.push(note.tone(Tone::Warn).fit(gap.width / 2.0 + PAD).into());
        } else if has_acks && !queue.stored.is_empty() {
            parts.push(Part::arrow([point(x + ARROW, gap.bottom()), point(x + ARROW, gap.y + 1.0)], Tone::Good, 1.5));
            // Translators: This is short for "acknowledgment". There is room for about 4 characters.
            let note = Font::SMALL.text(middle.offset(ARROW + PAD, 0.0), tr!("ack"));
            parts.push(note.tone(Tone::Good).fit(gap.width / 2.0 - PAD).into());
        }
        parts
    }
}
