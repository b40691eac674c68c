//! A card for each member, with its name, its epoch and what it is doing.

use engine::group::GroupType;
use picture::{Area, Dash, Face, Item, Part, Picture, Point, Shade, Text, Tone, font, marks, point, text};
use viewkit::font_size;

use super::arrangement::{FOOTER, Style};
use super::layout::Layout;
use super::member::Member;
use super::menu::{self, BUTTONS};
use super::model::Model;
use super::status::{self, Status};
use super::{EPOCHS, HEARTBEATS};
use crate::ownership::Roster;

/// A full card of this width has its buttons beside the name and the status. A narrower one has the status below.
const WIDE: f32 = 330.0;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    for (member, &area) in model.members.iter().zip(&layout.cards) {
        let is_empty = || member.has_departed() && model.unowned().is_empty();
        add(picture, model, member, area, &|card| match layout.style {
            Style::Compact => (card.caption(&remarks(model, member), is_empty(), layout), None),
            _ => (card.content(layout), card.buttons(layout)),
        });
    }
}

/// The members side by side and without tiles, for a picture that shows their partitions in another way.
pub fn draw_strip(picture: &mut Picture, model: &Model<'_>, line: Area) {
    let count = model.members.len();
    picture.add(Item::new("coordinator").with(Part::rect(line, 0.0)).label(format!("Group {}", model.roster.group)));
    for (index, member) in model.members.iter().enumerate() {
        let area = line.column(index, count, (line.width / count as f32 / 16.0).min(8.0));
        let width = [BUTTONS.0, BUTTONS.1].into_iter().find(|width| area.width >= width + 96.0);
        let (buttons, words) = area.inset(5.0, 5.0).split_right(width.unwrap_or(0.0), 0.0);
        add(picture, model, member, area, &|card| (card.side(words.width - 3.0), width.map(|_| buttons)));
    }
}

/// What is drawn on a card, and the room for its buttons.
type Content = (Vec<Part>, Option<Area>);

fn add(picture: &mut Picture, model: &Model<'_>, member: &Member<'_>, area: Area, fill: &dyn Fn(&Card<'_>) -> Content) {
    let (id, tone) = (model.roster.id(member.place), model.roster.tone(member.place));
    let is_present = member.has_started && !member.client.has_ended();
    let (plain, item) = (body(area, is_present.then_some(tone)), Item::new(&id).named(&id, tone));
    if !member.has_started && !model.input.shows_future {
        return picture.add(item.with(plain));
    }
    let status = status::of(model, member);
    let (body, tone) = match status.alarm {
        Some((_, Tone::Bad)) if member.has_departed() => (plain, Tone::Bad),
        Some((_, Tone::Bad)) => (body(area, Some(Tone::Bad)).stroke(Tone::Bad, 1.3), Tone::Bad),
        Some((_, alarm)) => {
            // The smallest cards have only their edge to show what is wrong.
            let body = body(area, Some(if member.client.is_running() { tone } else { Tone::Dim }));
            let edge = body.stroke(alarm, if member.client.is_paused { 2.5 } else { 1.5 });
            (edge, tone)
        }
        None => (plain, if is_present { tone } else { Tone::Faint }),
    };
    let body = if member.is_slow && member.client.is_running() { body.dash(Dash::Dashed) } else { body };
    let (label, held_count) = (model.roster.label(member.place), member.held.len());
    let (parts, buttons) = fill(&Card { label, status: &status, role: role(model, member), held_count, area, tone });
    let item = item.with(body).with_all(parts).label(describe(model, member, &status)).inside("coordinator");
    let item = menu::for_member(picture, item.selectable(), model, member, buttons);
    picture.add(item);
}

/// "Epoch 4", or "Leader" for the member that computes the assignment of a classic group.
fn role(model: &Model<'_>, member: &Member<'_>) -> Option<String> {
    let record = member.record.filter(|_| model.shows(EPOCHS))?;
    match model.protocol() {
        GroupType::Classic => (model.group?.leader.as_ref() == Some(&record.member)).then(|| "Leader".to_owned()),
        _ => Some(format!("Epoch {}", member.epoch()?)),
    }
}

/// What sets a member apart, longest wording first: that it leads, its subscription, or its settings.
fn remarks(model: &Model<'_>, member: &Member<'_>) -> Vec<String> {
    let (Some(group), Some(record)) = (model.group, member.record) else { return Vec::new() };
    if model.shows(HEARTBEATS) && group.leader.as_ref() == Some(&record.member) {
        return ["Group leader: runs the assignor", "Group leader"].map(str::to_owned).to_vec();
    }
    if group.members.iter().all(|other| other.topics == record.topics) {
        return settings(model, member, record.instance.is_some());
    }
    let topics = Vec::from_iter(record.topics.iter().map(|topic| &**topic)).join(", ");
    vec![
        format!("Subscribes to {topics}"),
        format!("Topics: {topics}"),
        topics,
        units::count(record.topics.len(), "topic"),
    ]
}

/// A member's protocol in a group that has both, or else its rack, or that it is static.
fn settings(model: &Model<'_>, member: &Member<'_>, is_static: bool) -> Vec<String> {
    let (name, is_classic) = (model.roster.names[member.place], member.client.is_classic);
    let is_mixed = model.members.iter().any(|other| other.record.is_some() && other.client.is_classic != is_classic);
    let client = model.input.run().snapshot.consumers.iter().find(|it| &*it.name == name);
    let wordings = match client.and_then(|it| it.rack.as_ref()) {
        _ if is_mixed && is_classic => ["Classic protocol", "Classic"],
        _ if is_mixed => ["Consumer protocol", "KIP-848"],
        Some(rack) => return vec![format!("In rack {rack}"), rack.to_string()],
        None if is_static => ["Static member", "Static"],
        None => return Vec::new(),
    };
    wordings.map(str::to_owned).to_vec()
}

fn describe(model: &Model<'_>, member: &Member<'_>, status: &Status) -> String {
    let owns = if member.held.is_empty() { "no partition".to_owned() } else { model.ledger.list(&member.held) };
    format!("{} owns {owns}. {}", model.roster.title(member.place), status.wordings[0])
}

/// A card's background: in its member's color, or a dashed outline for one that is not in the group.
pub fn body(area: Area, tone: Option<Tone>) -> Part {
    let plain = Part::rect(area, (area.width.min(area.height) / 4.0).min(14.0));
    match tone {
        Some(tone) => Part { shape: plain.shape, ..marks::tinted_card(area, tone) },
        None => plain.stroke(Tone::Wire, 1.0).dash(Dash::Dashed),
    }
}

/// What is written on a card.
pub struct Card<'a> {
    pub label: &'a str,
    pub status: &'a Status,
    pub role: Option<String>,
    pub held_count: usize,
    pub area: Area,
    pub tone: Tone,
}

impl Card<'_> {
    /// As much as the layout has room for.
    pub fn content(&self, layout: &Layout) -> Vec<Part> {
        let (area, slots) = (self.area, layout.style.slots(self.area, layout.has_buttons));
        let mut parts = match layout.style {
            Style::Full => self.footer(layout),
            Style::Compact => self.caption(&[], false, layout),
            Style::Stacked => self.top(layout),
            Style::Row => self.side(Style::words_width(area, layout.has_buttons)),
            Style::Named => vec![self.name(area.at(0.0, 0.0).offset(6.0, 11.5), 12.0, area.width - 10.0).into()],
            Style::Bare => Vec::new(),
        };
        parts.extend(layout.grid.is_none().then(|| self.count(slots)).into_iter().flatten());
        parts
    }

    fn name(&self, at: Point, size: f32, room: f32) -> Text {
        let mut names = vec![Roster::title_of(self.label), self.label.to_owned()];
        names.extend((room < 64.0).then(|| Roster::initial_of(self.label)));
        text(at, font::first_that_fits(&names, size, Face::Bold, room)).size(size).bold().tone(self.tone)
    }

    fn status(&self, at: Point, size: f32, room: f32) -> Text {
        let call = self.status.call.as_ref().map(|call| text(at, call).size(font_size::SMALL).mono().dim());
        call.filter(|call| call.width() <= room).unwrap_or_else(|| {
            let line = text(at, font::first_that_fits(&self.status.wordings, size, Face::Sans, room)).size(size);
            line.tone(self.status.alarm.map_or(Tone::Dim, |(_, tone)| tone))
        })
    }

    fn footer_line(&self) -> Area {
        Area { y: self.area.bottom() - FOOTER - 4.0, height: FOOTER, ..Style::Full.slots(self.area, false) }
    }

    fn buttons(&self, layout: &Layout) -> Option<Area> {
        let (line, least) = match layout.style {
            Style::Full if self.area.width >= WIDE && !layout.has_details => (self.footer_line().inset(0.0, 8.0), 0.0),
            Style::Full => (self.footer_line().split_top(26.0, 0.0).0, 144.0),
            Style::Stacked => (Style::top_line(self.area), 240.0),
            Style::Row => (self.area.inset(4.0, (self.area.height - 28.0).max(0.0) / 2.0), f32::MAX),
            Style::Compact | Style::Named | Style::Bare => return None,
        };
        layout.has_buttons.then(|| line.split_right(if line.width >= least { BUTTONS.0 } else { BUTTONS.1 }, 0.0).0)
    }

    /// An alarm replaces the initial, unless the card has no room for the name.
    fn avatar(&self, center: Point, radius: f32, is_named: bool) -> [Part; 2] {
        let sign: Part = match self.status.alarm.filter(|_| is_named) {
            Some((icon, _)) => Part::icon(icon, center, radius * 1.1, Tone::Panel),
            None => {
                let initial = Roster::initial_of(self.label);
                let size = if initial.chars().count() == 1 { radius.max(12.0) } else { font_size::SMALL };
                text(center, initial).size(size).bold().middle().tone(Tone::Panel).fit(radius * 2.0).into()
            }
        };
        [Part::circle(center, radius).fill(self.tone.shade(Shade::Solid)), sign]
    }

    /// The avatar, the name, the role and the status, under the tiles.
    fn footer(&self, layout: &Layout) -> Vec<Part> {
        let (line, buttons) = (self.footer_line(), self.buttons(layout));
        let is_split = buttons.is_some_and(|buttons| buttons.y <= line.y);
        let radius = if is_split || line.width < 200.0 { 12.0 } else { 16.0 };
        let center = point(line.x + radius, if is_split { line.y + 13.0 } else { line.center().y });
        let left = center.x + radius + if is_split { 5.0 } else { 7.0 };
        let room = buttons.map_or(line.right(), |buttons| buttons.x) - left;
        let name = self.name(point(left, line.y + 13.5), if is_split { 13.0 } else { 15.0 }, room);
        let name = if self.tone == Tone::Faint { name } else { name.tone(Tone::Ink) };
        // The avatar has the initial already, unless it shows an alarm.
        let is_repeat = self.status.alarm.is_none() && name.content() == Roster::initial_of(self.label);
        let name = if is_repeat || room < 12.0 { text(name.at, "") } else { name };
        let (start, mut width) =
            if is_split { (point(line.x, line.y + 37.0), line.width) } else { (point(left, line.y + 32.5), room) };
        let mut role = text(point(left + room - 3.0, name.at.y), self.role.as_deref().unwrap_or_default())
            .size(font_size::SMALL)
            .dim()
            .end();
        if name.width() + role.width() + 3.0 > room {
            role.at = start.offset(width, 0.0);
            width -= role.width();
        }
        let status = self.status(start, if is_split { 12.0 } else { 13.0 }, width);
        self.avatar(center, radius, room >= 12.0).into_iter().chain([name, status, role].map(Part::from)).collect()
    }

    /// The name above the status, which gives way to `remarks` if it is the usual one. An idle member has an empty slot.
    fn caption(&self, remarks: &[String], is_empty: bool, layout: &Layout) -> Vec<Part> {
        let (at, room) = (self.area.at(0.5, 0.0).offset(0.0, 32.0), self.area.width - 4.0);
        let line = |wordings: &[String], face| {
            text(at, font::first_that_fits(wordings, font_size::SMALL, face, room)).size(font_size::SMALL)
        };
        let brief = self.status.wordings.last().map_or("", String::as_str);
        let status = match brief {
            status::IDLE | status::READING if !remarks.is_empty() => line(remarks, Face::Bold).bold(),
            status::IDLE => line(&["No partition".to_owned()], Face::Sans).dim(),
            _ => self.status(at, font_size::SMALL, room),
        };
        let mut parts =
            vec![self.name(at.offset(0.0, -17.0), font_size::BODY, room).middle().into(), status.middle().into()];
        let center = Style::Compact.slots(self.area, false).center();
        parts.extend(self.status.alarm.filter(|_| is_empty).map(|(icon, tone)| Part::icon(icon, center, 26.0, tone)));
        if let Some(slot) = layout.slot_among(0, 0, 1).filter(|slot| brief == status::IDLE && slot.width >= 30.0) {
            let slot = Area::around(center, slot.width, slot.height);
            parts.push(Part::rect(slot, 8.0).stroke(self.tone, 1.0).dash(Dash::Dashed));
            parts.push(text(slot.center(), brief).bold().middle().tone(self.tone).into());
        }
        parts
    }

    /// The name and the status on the line above the tiles.
    fn top(&self, layout: &Layout) -> Vec<Part> {
        let line = Style::top_line(self.area);
        let at = line.at(0.0, 0.5).offset(27.0, 0.0);
        let room = self.buttons(layout).map_or(line.right(), |buttons| buttons.x) - at.x;
        let lines = if line.height >= 28.0 {
            [self.name(at.offset(0.0, -7.5), 13.0, room), self.status(at.offset(0.0, 7.5), 12.0, room)]
        } else {
            let is_named = self.status.alarm.is_some() || room >= 190.0;
            let name = if is_named { self.name(at, 13.0, room * 0.42) } else { text(at, "") };
            let indent = name.width() + if is_named { 4.0 } else { 0.0 };
            [name, self.status(at.offset(indent, 0.0), 12.0, room - indent)]
        };
        self.avatar(at.offset(-16.0, 0.0), 11.0, true).into_iter().chain(lines.map(Part::from)).collect()
    }

    /// The name above the status, at the left end. A low card has them side by side.
    fn side(&self, room: f32) -> Vec<Part> {
        let at = self.area.at(0.0, 0.5).offset(7.0, 0.0);
        let lines = match () {
            () if room < 12.0 => return Vec::new(),
            () if room < 48.0 => return vec![self.name(at, 13.0, room).into()],
            () if self.area.height >= 32.0 => {
                [self.name(at.offset(0.0, -7.5), 13.0, room), self.status(at.offset(0.0, 8.0), 12.0, room)]
            }
            () => {
                let name = self.name(at, 13.0, room * 0.4);
                let status = self.status(at.offset(name.width() + 3.0, 0.0), 12.0, room - name.width() - 3.0);
                [name, status]
            }
        };
        lines.map(Part::from).to_vec()
    }

    /// How many partitions it owns, where there is no room for a tile each.
    fn count(&self, slots: Area) -> Vec<Part> {
        let count = self.held_count;
        let body = Part::rect(slots, (slots.height / 4.0).min(10.0)).fill(self.tone.shade(Shade::Strong));
        let size = (slots.height * 0.45).clamp(12.0, 20.0);
        let wordings = [units::count(count, "partition"), count.to_string()];
        let mut labels = wordings.into_iter().map(|wording| text(slots.center(), wording).size(size).bold().middle());
        let label = labels.find(|label| count > 0 && slots.holds(label.bounds()));
        [body.opacity(if count > 0 { 1.0 } else { 0.0 })].into_iter().chain(label.map(Part::from)).collect()
    }
}
