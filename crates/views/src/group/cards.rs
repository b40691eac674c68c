//! A card for each member, with its name, its epoch and what it is doing.

use engine::group::GroupType;
use picture::{Area, Dash, Face, Item, Part, Picture, Point, Shade, Text, Tone, font, marks, point, text};

use super::layout::{FOOTER, Layout, Style};
use super::member::Member;
use super::menu;
use super::model::Model;
use super::status::{self, Status};

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    for (member, &area) in model.members.iter().zip(&layout.cards) {
        let (id, tone) = (model.roster.id(member.place), model.roster.tone(member.place));
        let radius = (area.width.min(area.height) / 4.0).min(14.0);
        let is_present = member.has_started && !member.client.has_ended();
        let body = if is_present {
            Part { shape: Part::rect(area, radius).shape, ..marks::tinted_card(area, tone) }
        } else {
            Part::rect(area, radius).stroke(Tone::Wire, 1.0).dash(Dash::Dashed)
        };
        let item = Item::new(&id).with(body).named(&id, tone);
        if !member.has_started && !model.input.shows_future {
            picture.add(item);
            continue;
        }
        let status = status::of(model, member);
        let card = Card { model, member, status: &status, area, tone: if is_present { tone } else { Tone::Faint } };
        let words = match layout.style {
            Style::Full => card.footer(layout.style.slots(area).x - area.x),
            Style::Row => card.side(),
            Style::Named => vec![card.name(area.at(0.0, 0.0).offset(6.0, 11.5), 12.0, area.width - 10.0).into()],
            Style::Bare => Vec::new(),
        };
        let count = layout.grid.is_none().then(|| card.count(layout.style.slots(area))).into_iter().flatten();
        let item = item.with_all(words).with_all(count).label(card.describe()).inside("coordinator");
        picture.add(menu::for_member(item.selectable(), model, member));
    }
}

struct Card<'a> {
    model: &'a Model<'a>,
    member: &'a Member<'a>,
    status: &'a Status,
    area: Area,
    tone: Tone,
}

impl Card<'_> {
    fn name(&self, at: Point, size: f32, room: f32) -> Text {
        let (roster, place) = (self.model.roster, self.member.place);
        let mut names = vec![roster.title(place), roster.label(place).to_owned()];
        names.extend((room < 64.0).then(|| roster.initial(place)));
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
                let initial = self.model.roster.initial(self.member.place);
                let size = if initial.chars().count() == 1 { radius } else { 12.0 };
                text(center, initial).size(size).bold().middle().tone(Tone::Panel).fit(radius * 2.0).into()
            }
        };
        let room = line.right() - left;
        let name = self.name(point(left, center.y - 9.0), 15.0, room);
        let name = if self.tone == Tone::Faint { name } else { name.tone(Tone::Ink) };
        let epoch = self.member.epoch().filter(|_| self.model.protocol() != GroupType::Classic);
        let epoch =
            epoch.map(|epoch| text(point(line.right(), name.at.y), format!("Epoch {epoch}")).size(12.0).dim().end());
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
        let count = self.member.held.len();
        let body = Part::rect(slots, (slots.height / 4.0).min(10.0)).fill(self.tone.shade(Shade::Strong));
        let size = (slots.height * 0.45).clamp(12.0, 20.0);
        let wordings = [crate::words::count(count as u64, "partition"), count.to_string()];
        let mut labels = wordings.into_iter().map(|wording| text(slots.center(), wording).size(size).bold().middle());
        let label = labels.find(|label| count > 0 && slots.holds(label.bounds()));
        [body.opacity(if count > 0 { 1.0 } else { 0.0 })].into_iter().chain(label.map(Part::from)).collect()
    }

    fn describe(&self) -> String {
        let held = &self.member.held;
        let owns = if held.is_empty() { "no partition".to_owned() } else { self.model.ledger.list(held) };
        format!("{} owns {owns}. {}", self.model.roster.title(self.member.place), self.status.wordings[0])
    }
}
