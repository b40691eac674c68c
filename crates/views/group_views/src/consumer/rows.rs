//! Draws a row for each member of the group: its avatar, its status, its buttons, and its copies of the records.

use analysis::processing::Fate;
use messages::{grouped, tr};
use moves::actions;
use parts::frame::Frame;
use parts::{Face, client};
use picture::{Align, Area, Font, Item, ItemId, Part, Picture, Size, Tone};
use viewkit::{Input, Offers, logs, shapes};
use world::{Client, Plan};

use super::calls::Calls;
use super::member::Member;
use super::model::Model;
use super::{controls, copies, history, lanes, status, timers};

pub const LEDGER: &str = "ledger";
const ROWS_MAX: usize = 6;
const GAP: f32 = 6.0;
/// The heights of a row's first line, of its copies if there is room and if there is not, and of a line of details.
const HEAD: f32 = 32.0;
const COPIES: [f32; 2] = [48.0, 24.0];
const LINE: f32 = 22.0;
const BARE_ROW: f32 = HEAD + 4.0;
pub const NOTE: f32 = 18.0;
/// The height that the rows leave at least for a single lane, and for several.
const LANES_MIN: [f32; 2] = [104.0, 128.0];
/// An avatar can follow its copies in a picture of this width, below a log of up to so many records.
const INLINE_WIDTH_MIN: f32 = 560.0;
const INLINE_RECORDS_MAX: u64 = 8;
/// A longer log cannot show what became of each record, so the ledger counts that.
const UNCOUNTED_MAX: u64 = 24;

pub struct Rows<'a> {
    model: &'a Model<'a>,
    size: Size,
    /// Whether each row is a single line, in which the avatar follows the copies.
    pub is_inline: bool,
    /// Whether each row has a line for heartbeats, the deadline and calls, and one for the history.
    has_details: bool,
    has_history: bool,
}

impl<'a> Rows<'a> {
    pub fn new(model: &'a Model<'a>, size: Size) -> Rows<'a> {
        let subject = model.input.subject;
        let has_details = timers::has_line(model);
        let has_history = subject.shows_extra(history::LAYER);
        let is_short = matches!(&model.logs[..], [log] if log.extent.1 <= INLINE_RECORDS_MAX);
        let is_plain = !has_details && !has_history && !viewkit::buttons::has_any(subject);
        Rows {
            model,
            size,
            is_inline: is_short && is_plain && size.width >= INLINE_WIDTH_MIN,
            has_details,
            has_history,
        }
    }

    fn row_height(&self, is_low: bool) -> f32 {
        let copies = COPIES[usize::from(is_low)] + 14.0;
        let details =
            if self.has_details { LINE } else { 0.0 } + if self.has_history && !is_low { history::HEIGHT } else { 0.0 };
        let padding = if details > 0.0 { 4.0 } else { 0.0 };
        if self.is_inline { copies } else { head_height(is_low) + copies + details + padding - 6.0 }
    }

    fn ledger(&self) -> Option<Vec<String>> {
        let model = self.model;
        let subject = model.input.subject;
        let is_long = model.logs.iter().map(|log| log.extent.1).sum::<u64>() > UNCOUNTED_MAX;
        if !is_long && !subject.shows_extra(LEDGER) && !subject.named.iter().any(|name| name == LEDGER) {
            return None;
        }
        let share =
            tr!("{done} of {total}", done = grouped(model.processed_count()), total = grouped(model.record_count()));
        let fates = [Fate::Twice, Fate::MoreOften, Fate::Skipped, Fate::Passed].into_iter();
        let counts =
            fates.map(|fate| (model.count(&[fate]), fate)).filter(|(count, _)| *count > 0 && subject.symptom.is_none());
        // Translators: The state is a phrase such as "processed twice". Add a colon if it cannot follow every number.
        let harms =
            counts.map(|(count, fate)| tr!("{count} {state}", count = grouped(count), state = lanes::meaning(fate)));
        Some([tr!("Processed {share}")].into_iter().chain(harms).collect())
    }

    fn has_note(&self, shown: usize) -> bool {
        self.ledger().is_some()
            || self.model.faulty_producer().is_some()
            || self.model.hidden(shown).iter().any(|(count, _)| *count > 0)
    }

    /// How many rows are drawn, and how many of them are whole. A member whose buttons would otherwise be out of reach
    /// keeps the first line of its row.
    fn counts(&self, is_low: bool) -> (usize, usize) {
        let all = self.model.members.len().min(ROWS_MAX);
        let lanes = LANES_MIN[usize::from(self.model.logs.len() > 1)];
        let has_buttons = viewkit::buttons::has_any(self.model.input.subject);
        let forms = (1..=all).rev().flat_map(|count| (1..=count).rev().map(move |whole| (count, whole)));
        let mut forms = forms.filter(|(count, whole)| count == whole || has_buttons);
        forms.find(|counts| !is_low || self.height(*counts, true) + lanes <= self.size.height).unwrap_or((1, 1))
    }

    fn height(&self, (count, whole): (usize, usize), is_low: bool) -> f32 {
        let rows = self.row_height(is_low) * whole as f32 + BARE_ROW * (count - whole) as f32;
        rows + GAP * (count - 1) as f32 + if self.has_note(count) { NOTE + 2.0 } else { 0.0 }
    }

    /// The usual height of all rows, and the one that they have if the lanes are short of room.
    pub fn heights(&self) -> [f32; 2] {
        [false, true].map(|is_low| self.height(self.counts(is_low), is_low))
    }

    pub fn draw(&self, picture: &mut Picture, flow: &flow::Model<'_>, plan: &Plan<'_>, clients: &[Client]) {
        let Some(area) = plan.footer else { return self.draw_note(picture, note_line(self.size), 0) };
        let is_low = area.height + 0.5 < self.heights()[0];
        let (count, whole) = if area.height < self.row_height(true) { (0, 0) } else { self.counts(is_low) };
        let whole = self.model.kept(whole);
        let mut rest = area;
        for member in self.model.kept(count) {
            let is_whole = whole.iter().any(|other| other.name == member.name);
            let row;
            (row, rest) = rest.split_top(if is_whole { self.row_height(is_low) } else { BARE_ROW }, GAP);
            let client = clients.iter().find(|client| client.key == member.name);
            match is_whole {
                _ if member.client.is_none() && !self.model.input.shows_future => {}
                true => self.draw_row(picture, (flow, plan), (member, client), row, is_low),
                false => self.draw_head(picture, (member, client), row, row.inset(8.0, 4.0)),
            }
        }
        self.draw_note(picture, area.split_bottom(NOTE, 0.0).0, count);
    }

    fn draw_row(
        &self,
        picture: &mut Picture,
        (flow, plan): (&flow::Model<'_>, &Plan<'_>),
        (member, client): (&Member<'_>, Option<&Client>),
        area: Area,
        is_low: bool,
    ) {
        let model = self.model;
        let inner = area.inset(8.0, 0.0);
        let (head, below) = inner.split_top(if self.is_inline { 3.0 } else { head_height(is_low) }, 0.0);
        let (line, below) = below.split_top(COPIES[usize::from(is_low)] + 8.0, 0.0);
        let copies = copies::items(model, flow, plan, member, line.inset(0.0, 4.0));

        // In a single line, the frame holds only the copies and the avatar after them.
        let (frame, head) = match copies.iter().filter_map(Item::body).reduce(Area::union) {
            _ if !self.is_inline => (area, Area { y: head.y + 4.0, height: HEAD - 4.0, ..head }),
            span => {
                let start = plan.lanes().first().map_or(inner.x, |lane| lane.row.area.x);
                let (left, x) = span.map_or((start, start), |span| (span.x, span.right() + GAP + 2.0));
                let head = Area { x, width: area.right() - x, ..line.inset(0.0, 5.0) };
                (Area { x: left - 7.0, width: x + head.height + 14.0 - left, ..area }, head)
            }
        };
        self.draw_head(picture, (member, client), frame, head);
        if copies.is_empty() && !self.is_inline {
            let words = Font::SMALL.centered(line, &[tr!("No batch")]).dim();
            picture
                .add(Item::new(format!("no-batch:{}", member.name)).with(words).inside(ItemId::consumer(member.name)));
        }
        copies.into_iter().for_each(|item| picture.add(item));

        let (details, history) = below.split_top(if self.has_details { LINE } else { 0.0 }, 0.0);
        if self.has_details && member.client.is_some() {
            timers::draw_line(picture, model, member, details, Calls::of(model, member));
        }
        if self.has_history && !is_low {
            history::item(model, member, history.inset(10.0, 2.0)).into_iter().for_each(|item| picture.add(item));
        }
    }

    /// Draws the frame, and in `line` the avatar, the name, the status or the countdown, and the buttons.
    fn draw_head(
        &self,
        picture: &mut Picture,
        (member, client): (&Member<'_>, Option<&Client>),
        frame: Area,
        line: Area,
    ) {
        let (avatar, line) = line.split_left(line.height, if self.is_inline { 17.0 } else { GAP });
        let center = avatar.center();
        let model = self.model;
        let id = ItemId::consumer(member.name).to_string();
        let face = client.map_or_else(|| Face::of_all([member.name]).remove(0), |client| client.face.clone());
        let label = model.input.subject.label(member.name);
        let name = if face.icon.is_none() && face.letters == label { "" } else { label };
        let offers = Offers::of(&model.input, |state| actions::consumer(state, member.name));
        let keep = Font::BODY_BOLD.width(name).min(90.0) + 70.0;
        let line = offers.place(picture, (&id, &member.title), &controls::buttons(model.input.subject), line, keep);
        let name = Font::BODY_BOLD.left(Area { width: line.width * 0.5, ..line }, &[name]);
        let mut line = line.split_left(name.width(), if name.width() > 0.0 { GAP } else { 0.0 }).1;
        line = Area::around(line.center(), line.width, line.height.min(24.0));

        // A countdown takes the place of the status if both do not fit. A consumer without either says when it commits.
        let wait = timers::wait(model, member).map(|wait| wait.described(&model.input));
        let (wordings, tone) = status::of(model, member);
        let room = if wait.is_some() { line.width - 200.0 } else { line.width };
        let words = Font::SMALL_BOLD.whole(line.at(0.0, 0.5), &wordings, room);
        let words =
            words.or_else(|| (wait.is_none() && line.width >= 48.0).then(|| Font::SMALL_BOLD.left(line, &wordings)));
        let taken = words.as_ref().map_or(0.0, picture::Text::width);
        line = line.split_left(taken, if taken > 0.0 { GAP } else { 0.0 }).1;

        let radius = if self.is_inline { (frame.height / 2.0 - 9.0).max(12.0) } else { 13.0 };
        let state = client.and_then(|client| client.state).unwrap_or(client::State::Absent);
        let item = Item::new(&id)
            .with(Frame::default().outline(frame))
            .with_all(client::avatar(&face, center, radius, state, wait.as_ref().map(|wait| wait.left)))
            .with(name)
            .with_all(words.map(|words| words.tone(tone)));
        let label = tr!("{heading}. {detail}", heading = member.title, detail = wordings[0]);
        let mut item = offers.attach(item.named(&id, Tone::Ink).label(label.trim_end()));
        if let Some(skip) = wait.as_ref().and_then(|wait| wait.skip.as_ref()) {
            item.menu.push(
                picture::Segment::new(tr!("Skip ahead"), skip.actions()[0].clone())
                    .named(viewkit::Press::SKIP.with(member.name)),
            );
        }
        picture.add(if item.menu.is_empty() { item } else { item.selectable() });
        match &wait {
            Some(wait) => world::draw_wait(picture, wait, vec![Part::circle(center, radius)], line, Align::Start),
            None if member.state.is_alive() && member.client.is_some() => {
                picture.add(timers::commit(model, member, line, self.is_inline).inside(&id));
            }
            None => {}
        }
    }

    /// Draws the ledger, names a producer that has an injected fault, and counts what is not drawn.
    fn draw_note(&self, picture: &mut Picture, mut line: Area, shown: usize) {
        let model = self.model;
        let hidden = model.hidden(shown);
        if hidden.iter().any(|(count, _)| *count > 0) {
            let own;
            (own, line) = line.split_right(line.width * if self.ledger().is_some() { 0.4 } else { 0.6 }, GAP);
            picture.add(shapes::omitted("more", own, &hidden));
        }
        if let Some(producer) = model.faulty_producer() {
            let words = tr!("Producer {name}", name = model.input.subject.label(producer));
            let text = Font::SMALL.text(line.at(1.0, 0.5), &words).dim().end().fit(line.width / 2.0);
            line.width -= text.width() + GAP;
            picture.add(Item::new(ItemId::producer(producer)).with(text).label(words));
        }
        if let Some(counts) = self.ledger() {
            let wordings = Vec::from_iter((0..counts.len()).rev().map(|last| counts[..=last].join(" · ")));
            let item = Item::new(LEDGER)
                .with(Part::rect(line, 0.0))
                .with(Font::SMALL_BOLD.left(line.inset(4.0, 0.0), &wordings));
            picture.add(item.named(LEDGER, Tone::Ink).label(&wordings[0]).tallying());
        }
    }
}

/// The height down to a row's copies. Badges stand out above those of full height.
fn head_height(is_low: bool) -> f32 {
    HEAD + if is_low { 1.0 } else { 8.0 }
}

fn note_line(size: Size) -> Area {
    size.area().inset(12.0, 0.0).split_bottom(NOTE, 0.0).0
}

/// The picture of a group whose topics do not exist, which can only count its members.
pub fn without_lanes(input: &Input<'_>, model: &Model<'_>) -> Picture {
    let mut picture = logs::no_topic(input);
    Rows::new(model, input.size).draw_note(&mut picture, note_line(input.size), 0);
    picture
}
