//! A card for each member, with its name, its epoch and what it is doing.

use engine::group::GroupType;
use picture::{Area, Dash, Face, Item, Part, Picture, Point, Shade, Text, Tone, font, marks, point, text};

use super::layout::{FOOTER, Layout, Style};
use super::member::Member;
use super::menu;
use super::model::Model;
use super::status::{self, Status};
use crate::ownership::Roster;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    for (member, &area) in model.members.iter().zip(&layout.cards) {
        let (id, tone) = (model.roster.id(member.place), model.roster.tone(member.place));
        let is_present = member.has_started && !member.client.has_ended();
        let item = Item::new(&id).with(body(area, is_present.then_some(tone))).named(&id, tone);
        if !member.has_started && !model.input.shows_future {
            picture.add(item);
            continue;
        }
        let status = status::of(model, member);
        let card = Card {
            label: model.roster.label(member.place),
            status: &status,
            epoch: member.epoch().filter(|_| model.protocol() != GroupType::Classic),
            held_count: member.held.len(),
            area,
            tone: if is_present { tone } else { Tone::Faint },
        };
        let item = item.with_all(card.content(layout)).label(describe(model, member, &status)).inside("coordinator");
        picture.add(menu::for_member(item.selectable(), model, member));
    }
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
    pub epoch: Option<i32>,
    pub held_count: usize,
    pub area: Area,
    pub tone: Tone,
}

impl Card<'_> {
    /// As much as the layout has room for.
    pub fn content(&self, layout: &Layout) -> Vec<Part> {
        let (area, slots) = (self.area, layout.style.slots(self.area));
        let mut parts = match layout.style {
            Style::Full => self.footer(slots.x - area.x),
            Style::Row => self.side(),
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
        let call = self.status.call.as_ref().map(|call| text(at, call).size(12.0).mono().dim());
        call.filter(|call| call.width() <= room).unwrap_or_else(|| {
            let line = text(at, font::first_that_fits(&self.status.wordings, size, Face::Sans, room)).size(size);
            line.tone(self.status.alarm.map_or(Tone::Dim, |(_, tone)| tone))
        })
    }

    /// The avatar, the name, the epoch and the status, under the tiles.
    fn footer(&self, padding: f32) -> Vec<Part> {
        let line =
            Area::new(self.area.x, self.area.bottom() - FOOTER - 7.0, self.area.width, FOOTER).inset(padding, 0.0);
        let radius = if line.width < 200.0 { 13.0 } else { 17.0 };
        let (center, left) = (point(line.x + radius, line.center().y), line.x + radius * 2.0 + 9.0);
        let sign: Part = match self.status.alarm {
            Some((icon, _)) => Part::icon(icon, center, radius * 1.1, Tone::Panel),
            None => {
                let initial = Roster::initial_of(self.label);
                let size = if initial.chars().count() == 1 { radius } else { 12.0 };
                text(center, initial).size(size).bold().middle().tone(Tone::Panel).fit(radius * 2.0).into()
            }
        };
        let room = line.right() - left;
        let name = self.name(point(left, center.y - 9.0), 15.0, room);
        let name = if self.tone == Tone::Faint { name } else { name.tone(Tone::Ink) };
        let epoch = self
            .epoch
            .map(|epoch| text(point(line.right(), name.at.y), format!("Epoch {epoch}")).size(12.0).dim().end());
        let epoch = epoch.filter(|epoch| name.width() + epoch.width() <= room);
        let status = self.status(point(left, center.y + 10.0), 13.0, room + padding - 3.0);
        let avatar = Part::circle(center, radius).fill(self.tone.shade(Shade::Solid));
        [avatar, sign, name.into(), status.into()].into_iter().chain(epoch.map(Part::from)).collect()
    }

    /// The name above the status, to the left of the tiles.
    fn side(&self) -> Vec<Part> {
        let (at, room) = (self.area.at(0.0, 0.5).offset(10.0, 0.0), Style::words_width(self.area));
        vec![self.name(at.offset(0.0, -8.0), 13.0, room).into(), self.status(at.offset(0.0, 9.0), 12.0, room).into()]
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
