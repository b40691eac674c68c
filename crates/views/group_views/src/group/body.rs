//! Shares the picture below the header among the coordinator, the groups, and the panel below them.

use messages::tr;
use parts::Status;
use parts::frame::Frame;
use picture::{Area, ItemId, Picture, Point, Tone};
use viewkit::groups::is_generated;
use viewkit::layout::Attention;
use viewkit::moved::STRIP_HEIGHT;
use viewkit::{Input, gap, logs, shapes};
use world::Assignment;

use super::compared::{self, Compared};
use super::model::Model;
use super::sides::{self, Side};
use super::{
    HISTORY, barrier, coordinator, heartbeats, history, load, protocols, reasons, records, result, rows, summary, tags,
};
use crate::folding;
use crate::ownership::{self, Aspect, FUTURE};

/// The height of a line that counts the owners that differ from another run, or the groups that have no room.
const NOTE: f32 = 20.0;
/// Sides stand next to each other if each gets this width, or the second if the picture is short of height.
const BESIDE_FROM: [f32; 2] = [420.0, 290.0];
/// The least height of a side: its title and a line of members.
const SIDE_MIN: f32 = 64.0;
/// With room to spare, each row of the panel grows by up to this height.
const ROW_GROWTH_MAX: f32 = 10.0;
/// In a lower picture, the members' buttons need the height more than the panel does.
const BUTTONS_FIRST_BELOW: f32 = 330.0;

pub struct Body<'a> {
    input: &'a Input<'a>,
    sides: &'a [Side<'a>],
    models: Vec<Model<'a>>,
    /// Whether some run has a rebalance of its own, which the tags then show.
    has_rebalance: bool,
}

impl<'a> Body<'a> {
    pub fn new(input: &'a Input<'a>, sides: &'a [Side<'a>]) -> Body<'a> {
        let mut models = Vec::from_iter(sides.iter().map(|side| Model::new(&side.input, &side.roster)));
        let has_rebalance = models.iter().any(|model| model.later_changes().next().is_some());
        for model in &mut models {
            model.compared = Compared::new(model, has_rebalance);
        }
        Body { input, sides, models, has_rebalance }
    }

    /// The only model, unless there are several sides.
    fn only(&self) -> Option<&Model<'a>> {
        self.models.first().filter(|_| self.models.len() == 1)
    }

    /// The heights of the coordinator's line and of the panel.
    fn extras(&self) -> (f32, f32) {
        self.only().map_or((0.0, 0.0), |model| (coordinator::height(model), panel_height(model)))
    }

    /// The room for the groups, without the wires of the heartbeats.
    fn stage(&self, room: Area) -> Area {
        room.split_right(self.only().map_or(0.0, heartbeats::rail_width), 0.0).1
    }

    fn assignment(&self, index: usize) -> Assignment {
        let model = &self.models[index];
        let mut assignment = tags::assignment(model, self.models.len() > 1);
        let group = &mut assignment.world.groups[0];

        // Each of several frames has the title of its side, and only the first adds a member to all runs.
        if let Some((item, frame)) = group.frame.as_mut().filter(|_| self.models.len() > 1) {
            let Side { title, number, .. } = &self.sides[index];
            let group_name = model.roster.group;
            let mut wordings = Vec::from(result::wordings(model));
            if !is_generated(group_name) && !title.contains(group_name) {
                wordings.insert(0, format!("{} · {}", tr!("Group {group}", group = group_name), wordings[0]));
            }
            if coordinator::height(model) > 0.0 {
                let host = coordinator::words(model);
                wordings.insert(0, format!("{} · {host}", wordings[0]));
                wordings.insert(1, format!("{} · {host}", wordings[wordings.len() - 1]));
            }
            item.names.extend(["run", "moved"].map(|name| (format!("{name}:{number}"), Tone::Ink)));
            item.label = Some(tr!("{heading}. {detail}", heading = title, detail = wordings[0]));
            let tone = if result::moved(model) > 0 { Tone::Accent } else { Tone::Dim };
            *frame = Frame::new(title, Some(Status { wordings, tone, icon: None }));
            group.addition.take_if(|_| index > 0 && self.input.runs.len() > 1);
        }
        assignment
    }

    /// The height of the line under a side that counts its differences from another run.
    fn note_height(&self, model: &Model<'_>) -> f32 {
        let Some(compared) = model.compared.as_ref().filter(|it| it.differs_at_end || !it.moved.is_empty()) else {
            return 0.0;
        };

        // After a switch, the headline counts them, unless it is about a rebalance or a problem.
        let is_headline = !self.has_rebalance && !compared.other.is_beside() && model.problem().is_none();
        if !is_headline || compared.homeless_count(model) > 0 { NOTE } else { 0.0 }
    }

    fn columns(&self, width: f32) -> usize {
        if width >= BESIDE_FROM[0] * self.models.len() as f32 { self.models.len() } else { 1 }
    }

    /// The height that each side would like to have.
    fn heights(&self, assignments: &[Assignment], width: f32) -> Vec<f32> {
        let width = Area::new(0.0, 0.0, width, 0.0).column(0, self.columns(width), gap::LARGE).width;
        let note = |model: &Model<'_>| if model.input.first.is_some() { self.note_height(model) } else { 0.0 };
        let sides = assignments.iter().zip(&self.models);
        sides.map(|(assignment, model)| assignment.measure(width) + note(model)).collect()
    }

    /// The height of the sides, in lanes or as tags.
    fn groups_height(&self, assignments: &[Assignment], width: f32) -> f32 {
        let heights = self.heights(assignments, width).into_iter();
        if self.columns(width) > 1 {
            return heights.fold(0.0, f32::max);
        }
        heights.map(|height| height + gap::LARGE).sum::<f32>() - gap::LARGE
    }

    fn assignments(&self) -> Vec<Assignment> {
        (0..self.models.len()).map(|index| self.assignment(index)).collect()
    }

    /// The height at which everything has its full size. It includes room for the marks of any switch.
    pub fn height(&self) -> f32 {
        let room = rows::within_margins(self.input.size);
        let width = self.stage(room).width;
        let (top, panel) = self.extras();
        let in_lanes = records::height(self.input, &self.models, width).filter(|_| panel == 0.0);
        let groups = in_lanes.unwrap_or_else(|| self.groups_height(&self.assignments(), width));
        let marks = match compared::may_switch(self.input) {
            true if self.has_rebalance => NOTE,
            true => STRIP_HEIGHT,
            false => 0.0,
        };
        top + groups + panel + marks + self.input.size.height - room.height
    }

    pub fn draw(&self) -> Picture {
        let mut picture = Picture::new(self.input.size);
        let (top, panel) = self.extras();
        let (line, room) = rows::within_margins(self.input.size).split_top(top, 0.0);
        let stage = self.stage(room);
        let in_lanes = if panel == 0.0 { records::draw(self.input, &self.models, stage.size()) } else { None };
        match in_lanes {
            Some(lanes) => {
                picture.insert(lanes, stage.at(0.0, 0.0));
                self.models.iter().for_each(|model| barrier::draw(&mut picture, model));
            }
            None => self.draw_tags(&mut picture, room),
        }
        if let Some(model) = self.only() {
            coordinator::draw(&mut picture, model, line);
            heartbeats::draw(&mut picture, model, true);
        }
        for name in ["coordinator", "unowned", "barrier", "records"] {
            if self.input.subject.named.iter().any(|named| named == name) {
                logs::keep_name(&mut picture, name, stage, Tone::Ink);
            }
        }
        picture.summary = self.summary();
        picture
    }

    /// Draws the sides without lanes, and what stands below them.
    fn draw_tags(&self, picture: &mut Picture, mut room: Area) {
        let assignments = self.assignments();
        let (_, panel) = self.extras();
        let wanted = self.groups_height(&assignments, self.stage(room).width);
        let area = picture.size.area().split_bottom(STRIP_HEIGHT, 0.0).0;
        let has_room = wanted + panel + STRIP_HEIGHT <= room.height + 0.5;
        let strip = self.explained().filter(|_| has_room).and_then(|model| reasons::strip(model, area));
        room.height -= strip.as_ref().map_or(0.0, |_| STRIP_HEIGHT);

        if let Some(model) = self.only() {
            let (panel, above) = room.split_bottom(panel_share(model, room.height, wanted), 0.0);
            self.draw_side(picture, 0, &assignments[0], self.stage(above));
            draw_panel(picture, model, panel);
        } else {
            self.draw_sides(picture, &assignments, room);
        }
        strip.into_iter().for_each(|strip| picture.add(strip));
    }

    /// The side whose selected partition the strip explains.
    fn explained(&self) -> Option<&Model<'a>> {
        let selected = |model: &Model<'_>| model.compared.as_ref()?.selected;
        let mut marked = self.models.iter().filter(|model| selected(model).is_some());
        let clicked = marked.clone().find(|model| selected(model).is_some_and(|row| compared::is_selected(model, row)));
        clicked.or(marked.next())
    }

    fn draw_sides(&self, picture: &mut Picture, assignments: &[Assignment], mut room: Area) {
        let count = assignments.len();
        let heights = self.heights(assignments, room.width);
        let stacked = room.row(0, count, gap::LARGE).split_bottom(NOTE, 0.0).1.size();
        let is_low = assignments.iter().any(|assignment| !assignment.has_rows(stacked));
        let is_beside = room.width >= BESIDE_FROM[usize::from(is_low)] * count as f32;

        // If not all sides fit, those that have attention stay, and then the first group of each run.
        let mut shown = Vec::from_iter(0..count);
        if !is_beside && room.height < SIDE_MIN * count as f32 {
            let note;
            (note, room) = room.split_bottom(NOTE, 0.0);
            shown = folding::lowest(&self.ranks(), ((room.height / SIDE_MIN) as usize).max(1));
            picture.add(shapes::omitted("folded", note, &[(count - shown.len(), "group")]));
        }

        // What each side has beyond its least height is in proportion to what it would like to have.
        let extra = |index: &usize| (heights[*index] - SIDE_MIN).max(1.0);
        let spare = room.height + gap::LARGE - (SIDE_MIN + gap::LARGE) * shown.len() as f32;
        let growth = spare / shown.iter().map(extra).sum::<f32>();
        let mut rest = room;
        for index in shown.iter().copied() {
            let row;
            (row, rest) = rest.split_top(SIDE_MIN + extra(&index) * growth, gap::LARGE);
            let area = if is_beside { room.column(index, count, gap::LARGE) } else { row };
            let mut own = Picture::new(picture.size);
            self.draw_side(&mut own, index, &assignments[index], area);
            heartbeats::draw(&mut own, &self.models[index], false);
            sides::merge(picture, own, self.sides[index].number);
        }
    }

    fn ranks(&self) -> Vec<u32> {
        let attention = Attention::new(self.input);
        let rank = |side: &Side<'_>| {
            let members = side.roster.names.iter().copied().map(ItemId::consumer);
            let own = members.chain([ItemId::group(side.roster.group)]).map(|item| folding::rank(&attention, &item));
            own.min().filter(|rank| *rank < folding::UNRANKED).unwrap_or(folding::UNRANKED + side.number as u32)
        };
        self.sides.iter().map(rank).collect()
    }

    fn draw_side(&self, picture: &mut Picture, index: usize, assignment: &Assignment, area: Area) {
        let model = &self.models[index];
        let (line, above) = area.split_bottom(self.note_height(model), 0.0);
        assignment.draw(picture, above);
        barrier::draw(picture, model);
        if let Some(compared) = model.compared.as_ref().filter(|it| !it.moved.is_empty() && line.height > 0.0) {
            let frames = picture.items.iter().filter_map(|item| item.body());
            let corner = frames.reduce(Area::union).map_or(Point::default(), |all| all.at(0.0, 1.0));
            let line = Area::new(corner.x, corner.y.min(line.y), line.right() - corner.x, NOTE);
            let note = compared.note(model, picture, line);
            picture.add(note);
        }
    }

    fn summary(&self) -> String {
        let sentence = |(side, model): (&Side<'_>, _)| {
            tr!("{label}: {value}.", label = side.title, value = result::wordings(model)[0])
        };
        match self.only() {
            Some(model) => summary(model),
            None => messages::paragraph(&Vec::from_iter(self.sides.iter().zip(&self.models).map(sentence))),
        }
    }
}

/// The height that the ownership history would like to have, or the panel that replaces it.
fn panel_height(model: &Model<'_>) -> f32 {
    let bars = model.ledger.rows.len().clamp(1, 16) as f32;
    if ownership::aspect(model.input.subject) != Aspect::Ownership {
        rows::height(model) + gap::LARGE
    } else if !model.shows(HISTORY) {
        0.0
    } else if model.shows(FUTURE) {
        80.0 + bars * 20.0
    } else {
        60.0 + bars * 16.0
    }
}

/// The panel's part of a height, if the group would like to have `wanted`. The panel shrinks first.
fn panel_share(model: &Model<'_>, height: f32, wanted: f32) -> f32 {
    let preferred = panel_height(model);
    let spare = height - wanted - preferred;
    if preferred == 0.0 || spare >= 0.0 {
        return preferred + (spare / 2.0).clamp(0.0, ROW_GROWTH_MAX * model.ledger.rows.len() as f32).min(preferred);
    }
    let share = match ownership::aspect(model.input.subject) {
        Aspect::Load => 0.5,
        _ if model.input.subject.may_adjust("commands") && height < BUTTONS_FIRST_BELOW => 0.0,
        _ => 0.46,
    };
    let floor = match ownership::aspect(model.input.subject) {
        Aspect::Protocols => rows::least_height(model).min(height / 2.0),
        _ => 0.0,
    };
    let least = (height * share).min(preferred).max(history::HEIGHT_MIN.max(floor) + gap::LARGE);
    (preferred + spare).max(least)
}

fn draw_panel(picture: &mut Picture, model: &Model<'_>, area: Area) {
    let (_, area) = area.split_top(gap::LARGE, 0.0);
    match ownership::aspect(model.input.subject) {
        _ if area.height == 0.0 => {}
        Aspect::Load => load::draw(picture, model, area),
        Aspect::Protocols => protocols::draw(picture, model, area),
        Aspect::Ownership | Aspect::Coordinator => history::draw(picture, model, area),
    }
}
