//! The places of one client's avatar, name, status, tags, records and buttons.

use parts::tag;
use picture::{Align, Area, Control, ControlKind, Font, Point, Size, point};

use crate::{Client, Group, World};

pub const NAME: Font = Font::bold(14.0);
pub const HELD: Size = Size::new(22.0, 24.0);
pub const GAP: f32 = 4.0;
/// The height of one line above a hash dial.
pub const DIAL_LINE: f32 = 16.0;
const LINE: f32 = 18.0;
const BUTTON: f32 = 28.0;
/// A menu keeps this width whatever is chosen, so that its neighbors hold still.
const MENU_WIDTH: f32 = 92.0;
/// The first button is wider than its word needs, so that the pair after it gets a row of its own.
const MAIN_BUTTON_WIDTH: f32 = 66.0;
/// A status is worth reading from this width on.
const STATUS_WIDTH: f32 = 92.0;
/// The room for a pair of buttons at the end of a member's row.
const BUTTONS_BESIDE: f32 = 132.0;

/// How much room the clients of a column or a strip take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Density {
    Roomy,
    Compact,
    /// One line for each client, and one for its buttons.
    Tight,
    /// The same without the frames of groups and the buttons of consumers.
    Bare,
    /// The same without any buttons.
    Least,
}

/// Where a client's words stand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    Below,
    Left,
    Right,
}

#[derive(Clone, Debug)]
pub struct Block {
    pub area: Area,
    pub center: Point,
    pub radius: f32,
    pub side: Side,
    /// It has an outline, because it holds records in open space.
    pub is_card: bool,
    /// Those of these areas that it lacks have no height.
    pub name: Area,
    pub status: Area,
    pub tags: Area,
    pub tag_height: f32,
    pub held: Area,
    /// Where its records wait, unless they can wait on its wire.
    pub waiting: Area,
    /// For the first of the client's buttons.
    pub buttons: Vec<Area>,
}

/// The width of the longest name in a group. A name that the avatar spells out takes none.
fn name_width(group: &Group) -> f32 {
    let drawn = group.members.iter().filter(|member| member.rank.is_some());
    NAME.widest(drawn.filter(|member| member.has_name()).map(|member| &member.name))
}

fn button_width(button: &Control) -> f32 {
    let least = if matches!(button.kind, ControlKind::Menu(..)) { MENU_WIDTH } else { 0.0 };
    button.natural_width().max(least)
}

fn radius(density: Density, side: Side) -> f32 {
    match density {
        Density::Roomy if side == Side::Below => 26.0,
        Density::Roomy => 21.0,
        Density::Compact => 16.0,
        _ => 12.0,
    }
}

fn tag_height(density: Density) -> f32 {
    if density == Density::Roomy { tag::HEIGHT } else { tag::LOW + 2.0 }
}

/// The size of a record that waits beside the words of a member. A group that does not write has none.
fn waiting_size(group: &Group, density: Density) -> Size {
    match density {
        _ if group.writes.is_empty() => Size::default(),
        Density::Roomy if !group.is_reader => Size::new(52.0, 32.0),
        _ => Size::new(HELD.width, 20.0),
    }
}

/// The width below which a member of a group loses a part of its name or all of its tags.
pub fn least_width(group: &Group, density: Density) -> f32 {
    let name = name_width(group) * 0.88 + waiting_size(group, density).width;
    let tag = if group.tag_count > 0 { tag::width(&group.widest_tag, tag_height(density)) + 26.0 } else { 0.0 };
    let status = if density < Density::Bare { Font::SMALL.width(&group.widest_status) } else { 0.0 };
    let below = tag.max(status);
    2.0 * radius(density, Side::Right) + 10.0 + if density >= Density::Tight { name + below } else { name.max(below) }
}

/// How many tags a member would like to have in one row.
fn tags_across(group: &Group) -> f32 {
    group.tag_count.min(if group.is_subject { 4 } else { 3 }) as f32
}

/// The width that the buttons take beside the words of a member. Only a picture's subject has them there.
fn buttons_beside(group: &Group) -> f32 {
    let has_buttons = group.members.iter().any(|member| !member.buttons.is_empty());
    if group.is_subject && has_buttons { BUTTONS_BESIDE } else { 0.0 }
}

/// The width that the members of a group would like to have.
pub fn natural_width(group: &Group, density: Density, side: Side) -> f32 {
    let name = name_width(group);
    let tags = (tag::width(&group.widest_tag, tag_height(density)) + GAP) * tags_across(group);
    let held = (HELD.width + GAP) * group.held_count as f32;
    let status = (Font::SMALL.width(&group.widest_status) + 2.0).clamp(STATUS_WIDTH, 2.0 * STATUS_WIDTH);
    let buttons = group.members.iter().flat_map(|member| member.buttons.iter().take(2));
    let count = group.members.iter().map(|member| member.buttons.len().min(2)).max().unwrap_or(0);
    let widest_button = buttons.map(button_width).fold(0.0, f32::max);

    // Many buttons stand in pairs, or in two rows.
    let in_one_row = |count: usize| {
        let row =
            |member: &Client| member.buttons.iter().take(count).map(|it| button_width(it) + 2.0 * GAP).sum::<f32>();
        group
            .members
            .iter()
            .filter(|member| member.buttons.len() > 3 && member.dial.is_none())
            .map(row)
            .fold(0.0, f32::max)
    };
    if side == Side::Below {
        let buttons = if count > 0 { widest_button.max(128.0).max(in_one_row(2)) } else { 0.0 };
        return name.max(tags).max(held).max(buttons).max(status);
    }
    let in_line = if group.widest_status.is_empty() { STATUS_WIDTH * 0.7 } else { status + GAP };
    let words = if density >= Density::Tight { name + tags.max(in_line) } else { name.max(tags) };
    let buttons = (widest_button + if count > 1 { 76.0 } else { 0.0 }).max(in_one_row(4));
    let waiting = if side == Side::Right { waiting_size(group, density).width } else { 0.0 };
    (2.0 * radius(density, side) + 10.0 + words.max(held).max(status) + waiting + buttons_beside(group)).max(buttons)
}

impl Client {
    /// Whether its name says more than its avatar.
    pub(crate) fn has_name(&self) -> bool {
        !self.name.is_empty() && (self.face.icon.is_some() || self.name != self.face.letters)
    }
}

/// Hands out lines from the top down.
struct Lines {
    next: Area,
}

impl Lines {
    fn take(&mut self, height: f32) -> Area {
        let line = Area { height, ..self.next };
        self.next.y += height;
        line
    }

    /// A line with a gap above it, unless it has no height.
    fn take_apart(&mut self, height: f32) -> Area {
        self.next.y += if height > 0.0 { GAP } else { 0.0 };
        self.take(height)
    }
}

/// What the members of one group have in common.
#[derive(Clone, Copy)]
pub struct Form<'a> {
    pub world: &'a World,
    pub group: &'a Group,
    pub density: Density,
    pub side: Side,
    pub is_card: bool,
    pub width: f32,
}

impl Form<'_> {
    /// Lays out a member with its top left corner at the origin.
    pub fn block(&self, client: &Client) -> Block {
        // The avatar on a narrow card shrinks before its words do.
        let is_cramped = self.is_card && self.width < natural_width(self.group, self.density, self.side) + 16.0;
        let radius = radius(if is_cramped { Density::Compact } else { self.density }, self.side);
        let none = Area::default();
        let mut block = Block {
            area: Area::new(0.0, 0.0, self.width, 0.0),
            center: Point::default(),
            radius,
            side: self.side,
            is_card: self.is_card,
            name: none,
            status: none,
            tags: none,
            tag_height: tag_height(self.density),
            held: none,
            waiting: none,
            buttons: Vec::new(),
        };
        let margin = if self.is_card { 8.0 } else { 0.0 };
        let inner = Area::new(margin, margin, self.width - 2.0 * margin, 0.0);
        let beside = buttons_beside(self.group);
        if beside > 0.0 && self.width + STATUS_WIDTH * 0.6 >= natural_width(self.group, self.density, self.side) {
            let (buttons, words) = inner.split_right(beside, GAP);
            let bottom = self.sideways(&mut block, words);
            let start = Area { y: block.center.y - BUTTON / 2.0 - GAP, ..buttons };
            block.area.height = self.place_buttons(&mut block, client, start).max(bottom);
            return block;
        }
        let bottom = match self.side {
            Side::Below => self.upright(&mut block, client),
            _ => self.sideways(&mut block, inner),
        };
        block.area.height = self.place_buttons(&mut block, client, Area { y: bottom, ..inner }) + margin;
        block
    }

    fn status_height(&self) -> f32 {
        if self.world.has_controls { 24.0 } else { LINE }
    }

    /// The height of as many rows of tags as a member needs in this width, up to a limit.
    fn tags_height(&self, width: f32) -> f32 {
        let height = tag_height(self.density);
        let in_a_row = ((width + GAP) / (tag::width(&self.group.widest_tag, height) + GAP)) as usize;
        let rows_max = if self.density == Density::Roomy || self.group.is_subject { 2 } else { 1 };
        let rows = self.group.tag_count.div_ceil(in_a_row.max(1)).min(rows_max);
        ((height + GAP) * rows as f32 - GAP).max(0.0)
    }

    /// Puts the words below the avatar, and returns where they end.
    fn upright(&self, block: &mut Block, client: &Client) -> f32 {
        let above = client.dial.as_ref().map_or(0.0, |dial| DIAL_LINE * dial.lines.len() as f32 + GAP);
        block.center = point(self.width / 2.0, above + block.radius + 2.0);
        let mut lines = Lines { next: Area::new(0.0, block.center.y + block.radius + 5.0, self.width, 0.0) };
        if client.has_name() {
            block.name = lines.take(if NAME.width(&client.name) > self.width { 2.0 * LINE } else { LINE });
        }

        // A status can take a second line if that pushes nothing away.
        let is_last = self.group.tag_count == 0 && self.group.held_count == 0 && client.buttons.is_empty();
        block.tags = lines.take_apart(self.tags_height(self.width));
        block.status = lines.take(if is_last { 2.0 * LINE } else { self.status_height() });
        block.held = lines.take_apart(if self.group.held_count > 0 { HELD.height } else { 0.0 });
        lines.next.y
    }

    /// Puts the words beside the avatar, and returns where both end.
    fn sideways(&self, block: &mut Block, inner: Area) -> f32 {
        let diameter = 2.0 * block.radius;
        let (avatar, mut words) = match self.side {
            Side::Left => inner.split_right(diameter + 4.0, 6.0),
            _ => inner.split_left(diameter + 4.0, 6.0),
        };
        block.center = point(avatar.center().x, inner.y + block.radius + 2.0);
        if self.side == Side::Right {
            let size = waiting_size(self.group, self.density);
            words.width -= size.width;
            block.waiting = Area::new(words.right(), block.center.y - size.height / 2.0, size.width, size.height);
        }
        let name = name_width(self.group);
        let one_tag = tag::width(&self.group.widest_tag, block.tag_height) + GAP;
        let tags = one_tag * tags_across(self.group);

        // In one line, a status that matters takes the place of the tags.
        if self.density >= Density::Tight {
            let line = Area { y: block.center.y - 12.0, height: 24.0, ..words };
            let kept = if tags > 0.0 { one_tag.min(words.width * 0.5) } else { 0.0 };
            let width = name.min(words.width - kept);
            let gap = if name > 0.0 { GAP } else { 0.0 };
            (block.name, block.status) =
                if self.side == Side::Left { line.split_right(width, gap) } else { line.split_left(width, gap) };
            block.tags = if self.group.tag_count > 0 { block.status.inset(0.0, 2.0) } else { Area::default() };
            if self.group.needs_copies && self.group.held_count > 0 && self.density == Density::Tight {
                block.held = Area { y: line.bottom() - 2.0, height: HELD.height, ..words };
            }
            return block.held.bottom().max(inner.y + diameter + 4.0);
        }

        // Tags share the line of a short name. Their first row is level with the avatar.
        let mut lines = Lines { next: words };
        if tags > 0.0 && (name == 0.0 || name + tags <= words.width + GAP) {
            lines.next.y = (block.center.y - block.tag_height / 2.0).max(inner.y);
            let (left, right) = words.split_left(name, if name > 0.0 { GAP } else { 0.0 });
            let line = lines.take(self.tags_height(right.width));
            block.name = Area { y: line.y, height: block.tag_height, ..left };
            block.tags = Area { y: line.y, height: line.height, ..right };
        } else {
            let rest = self.status_height() + self.tags_height(words.width);
            let own = if name > 0.0 { LINE } else { 0.0 };
            lines.next.y = (block.center.y - (own + rest) / 2.0).max(inner.y);
            block.name = lines.take(own);
            block.tags = lines.take_apart(self.tags_height(words.width));
        }
        block.status = lines.take(self.status_height());
        if self.group.held_count > 0 && (self.density == Density::Roomy || tags == 0.0) {
            block.held = lines.take(HELD.height + 2.0).split_bottom(HELD.height, 0.0).0;
        }
        if self.is_card {
            block.center.y = block.center.y.max(inner.y.midpoint(lines.next.y));
        }
        lines.next.y.max(inner.y + diameter + 4.0)
    }

    /// Fills rows with the client's buttons for as long as they fit, and returns where those end.
    fn place_buttons(&self, block: &mut Block, client: &Client, start: Area) -> f32 {
        let rows_max = match self.density {
            Density::Roomy => 3,
            Density::Compact if self.world.needs_buttons && self.side == Side::Left => 3,
            Density::Compact => 2,
            Density::Least if self.world.is_replicated => 0,
            _ if self.world.needs_buttons => 2,
            // A consumer's actions are in its menu too, and matter less than sending.
            Density::Bare if !self.group.reads.is_empty() => 0,
            Density::Tight | Density::Bare => 1,
            Density::Least => 0,
        };
        let mut lines = Lines { next: start };
        let least = |index: usize| if index == 0 && !self.group.is_subject { MAIN_BUTTON_WIDTH } else { 0.0 };
        let mut widths =
            client.buttons.iter().enumerate().map(|(index, it)| button_width(it).max(least(index))).peekable();
        for _ in 0..rows_max {
            let mut own: Vec<f32> = Vec::new();
            let mut spare = start.width + GAP;
            while let Some(width) = widths.next_if(|width| width + GAP <= spare + 0.01) {
                spare -= width + GAP;
                own.push(width);
            }
            if own.is_empty() {
                break;
            }
            let mut row = lines.take_apart(BUTTON);

            // A single button does not stretch across a wide block.
            if let [width] = &own[..]
                && (self.side == Side::Right || client.buttons.len() == 1)
            {
                let rest = (row.width - width - 2.0 * BUTTON).max(0.0);
                row.x += if self.side == Side::Right { 0.0 } else { rest / 2.0 };
                row.width -= rest;
                spare = row.width - width;
            }
            let spare = if self.group.is_subject { 0.0 } else { spare };
            for width in &own {
                let place;
                (place, row) = row.split_left(width + spare / own.len() as f32, GAP);
                block.buttons.push(place);
            }
        }
        lines.next.y
    }
}

impl Block {
    pub fn shift(&mut self, x: f32, y: f32) {
        self.center = self.center.offset(x, y);
        let areas =
            [&mut self.area, &mut self.name, &mut self.status, &mut self.tags, &mut self.held, &mut self.waiting];
        areas.into_iter().chain(&mut self.buttons).for_each(|area| *area = area.moved(x, y));
    }

    pub fn align(&self) -> Align {
        match self.side {
            Side::Below => Align::Middle,
            Side::Left => Align::End,
            Side::Right => Align::Start,
        }
    }
}
