//! Places groups of clients in a column or in a strip, and folds those that do not fit into a note.

use ordering::Order;
use parts::frame::HEADER;
use picture::Area;

use super::block::{self, Block, Density, Form, Side};
use crate::{Client, Group, World};

const GAP: f32 = 10.0;
const PADDING: f32 = 10.0;
const NOTE: f32 = 24.0;
/// A strip with more clients gives each only one line.
const FEW: usize = 12;
/// The most height that a member gains in a frame that is stretched.
const STRETCH_MAX: f32 = 64.0;
/// The height of the button at the foot of a roomy frame.
const ADDITION: f32 = 28.0;
/// The narrowest place for a client in a strip, the same for one with buttons or a long name, and the widest.
const CELL_MIN: f32 = 98.0;
const CELL_WIDE: f32 = 136.0;
const CELL_MAX: f32 = 250.0;
/// The widest place for the only client of a strip.
const CELL_ALONE: f32 = 340.0;

/// A client, by the place of its group in [`World::groups`] and its own place in that group.
pub type ClientKey = (usize, usize);

#[derive(Clone, Debug)]
pub struct PlacedClient<'a> {
    pub group: usize,
    pub client: &'a Client,
    pub block: Block,
    /// Its group's frame, if that is drawn.
    pub frame: Option<Area>,
}

#[derive(Clone, Debug)]
pub struct PlacedGroup {
    pub group: usize,
    pub area: Area,
    pub header: Area,
    /// The place of the button that adds a member, unless that has to share the header.
    pub addition: Option<Area>,
}

/// Clients that are placed together.
#[derive(Clone, Debug, Default)]
pub struct Crowd<'a> {
    pub area: Area,
    pub is_strip: bool,
    pub clients: Vec<PlacedClient<'a>>,
    pub frames: Vec<PlacedGroup>,
    pub hidden: Vec<ClientKey>,
    /// The place of the note that counts those.
    pub note: Option<Area>,
}

/// Where a crowd stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stand {
    /// In a column before the first topics.
    First,
    /// In a column between two columns of topics.
    Between,
    Last,
    Strip,
}

/// What is to be placed, and how.
#[derive(Clone, Copy)]
pub struct Request<'a, 'b> {
    pub world: &'a World,
    pub groups: &'b [usize],
    pub stand: Stand,
    pub density: Density,
    /// The greatest width.
    pub width: f32,
}

impl<'a> Request<'a, '_> {
    /// The clients that may be drawn, the most important first.
    pub fn ranked(&self) -> Vec<ClientKey> {
        let members = |group: &usize| {
            (0..self.world.groups[*group].members.len()).map(|member| (*group, member)).collect::<Vec<_>>()
        };
        let rank = |(group, member): &ClientKey| self.world.groups[*group].members[*member].rank;
        let mut keys = Vec::from_iter(self.groups.iter().flat_map(members).filter(|key| rank(key).is_some()));
        keys.order_by_key(|key| rank(key).unwrap_or(u16::MAX));
        keys
    }

    fn is_framed(&self, group: &Group) -> bool {
        group.frame.is_some() && self.density < Density::Bare
    }

    fn gutter(&self, group: &Group) -> f32 {
        if self.stand == Stand::Strip { 0.0 } else { group.gutter }
    }

    fn form(&self, group: &'a Group, width: f32) -> Form<'a> {
        let is_alone = !self.is_framed(group);
        let side = match self.stand {
            // Records wait on a wire only if it leads to the right.
            Stand::Last if !group.writes.is_empty() => Side::Right,
            Stand::First | Stand::Between | Stand::Last if is_alone && self.density == Density::Roomy => Side::Below,
            Stand::First if is_alone => Side::Left,
            _ => Side::Right,
        };
        let is_card = is_alone && self.stand == Stand::Strip && self.density == Density::Roomy && group.held_count > 0;
        Form { world: self.world, group, density: self.density, side, is_card, width }
    }

    /// The width that the widest group would like for each member.
    fn natural_width(&self) -> f32 {
        let width = |place: &usize| {
            let group = &self.world.groups[*place];
            let form = self.form(group, 0.0);
            let own = block::natural_width(group, self.density, form.side);
            match group.frame.as_ref().filter(|_| self.is_framed(group)) {
                Some((_, frame)) => own.max(frame.title_width() + 48.0) + 2.0 * PADDING + self.gutter(group),
                None => own + if form.is_card { 24.0 } else { 0.0 },
            }
        };
        self.groups.iter().map(width).fold(0.0, f32::max)
    }

    /// Places the clients that are `shown`, with the top left corner at the origin.
    pub fn place(&self, shown: &[ClientKey]) -> Crowd<'a> {
        let mut crowd = Crowd { is_strip: self.stand == Stand::Strip, ..Crowd::default() };
        let mut rosters: Vec<(usize, Vec<usize>)> = Vec::new();
        for &group in self.groups {
            let (own, hidden): (Vec<_>, Vec<_>) =
                (0..self.world.groups[group].members.len()).partition(|member| shown.contains(&(group, *member)));
            crowd.hidden.extend(hidden.into_iter().map(|member| (group, member)));
            rosters.extend((!own.is_empty()).then_some((group, own)));
        }

        // A strip has as few lines as it can, with about as many cells in each.
        let cells = shown.len() + usize::from(!crowd.hidden.is_empty());
        let has_buttons =
            shown.iter().any(|(group, member)| self.world.groups[*group].members[*member].buttons.len() > 1);
        let least = rosters.iter().map(|(group, _)| block::least_width(&self.world.groups[*group], self.density));
        let is_wide = self.density == Density::Roomy || (has_buttons && self.density < Density::Least);
        let narrowest = if is_wide { CELL_WIDE } else { least.fold(CELL_MIN, f32::max).min(CELL_WIDE + 30.0) };
        let most = if self.stand == Stand::Strip { ((self.width + GAP) / (narrowest + GAP)) as usize } else { 1 };
        let columns = most.min(cells).max(1);
        let is_subject = rosters.iter().any(|(group, _)| self.world.groups[*group].is_subject);
        let cell_max = match cells {
            _ if is_subject => self.width,
            1 => CELL_ALONE,
            _ => CELL_MAX,
        };
        let cell = ((self.width + GAP) / columns as f32 - GAP).min(self.natural_width()).min(cell_max);
        let width = if self.stand == Stand::Strip { self.width } else { cell };

        // Each group takes as many cells as it has members, and begins a new line if those are not free.
        let mut pieces: Vec<(usize, Crowd<'a>)> = Vec::new();
        for (group, members) in &rosters {
            let span = members.len().min(columns);
            pieces.push((span, self.place_group(*group, members, span, (cell + GAP) * span as f32 - GAP)));
        }
        if !crowd.hidden.is_empty() {
            let note = Area::new(0.0, 0.0, cell, NOTE);
            pieces.push((1, Crowd { area: note, note: Some(note), ..Crowd::default() }));
        }
        let gap = if self.density >= Density::Tight { GAP / 2.0 } else { GAP };
        let mut rest = &mut pieces[..];
        let mut top = 0.0;
        while !rest.is_empty() {
            let fits = |count: &usize| rest[..*count].iter().map(|(span, _)| span).sum::<usize>() <= columns;
            let count = (1..=rest.len()).take_while(fits).count();
            let line;
            (line, rest) = rest.split_at_mut(count);
            top += crowd.add_line(line, width, top) + gap;
        }
        crowd.area = Area::new(0.0, 0.0, width, top - gap);
        if self.stand == Stand::Strip {
            crowd.center_lone_avatar();
        }
        crowd
    }

    /// Places some members of a group in a grid, inside its frame if it has one.
    fn place_group(&self, place: usize, members: &[usize], columns: usize, width: f32) -> Crowd<'a> {
        let group = &self.world.groups[place];
        let is_framed = self.is_framed(group);
        let is_tight = self.density >= Density::Tight;
        let padding = if !is_framed {
            0.0
        } else if is_tight {
            6.0
        } else {
            PADDING
        };
        let header = if !is_framed {
            0.0
        } else if is_tight {
            HEADER - 8.0
        } else {
            HEADER
        };
        let inner = Area::new(padding, header, width - 2.0 * padding - self.gutter(group), 0.0);
        let gap = if is_tight { 2.0 } else { 6.0 };

        let mut crowd = Crowd::default();
        let mut top = inner.y;
        for row in members.chunks(columns) {
            let mut height = 0.0_f32;
            for (column, member) in row.iter().enumerate() {
                let cell = inner.column(column, columns, if is_framed { 4.0 } else { GAP });
                let client = &group.members[*member];
                let mut block = self.form(group, cell.width).block(client);
                block.shift(cell.x, top);
                height = height.max(block.area.height);
                crowd.clients.push(PlacedClient { group: place, client, block, frame: None });
            }
            top += height + gap;
        }

        let has_foot =
            is_framed && group.addition.is_some() && self.density == Density::Roomy && self.stand != Stand::Strip;
        let addition = has_foot.then_some(Area { y: top, height: ADDITION, ..inner });
        let bottom = addition.map_or(top - gap, Area::bottom) + padding * 0.7;
        crowd.area = Area::new(0.0, 0.0, width, bottom);
        if is_framed {
            let header = Area::new(PADDING + 2.0, (header - 24.0) * 0.7, width - 2.0 * PADDING, 24.0);
            crowd.frames.push(PlacedGroup { group: place, area: crowd.area, header, addition });
            crowd.clients.iter_mut().for_each(|placed| placed.frame = Some(crowd.area));
        }
        crowd
    }

    /// Places as many clients as fit in a height, or in the height that one client takes with the note on the others.
    pub fn fold_to(&self, height: f32) -> Crowd<'a> {
        let ranked = self.ranked();
        let least = self.place(&ranked[..ranked.len().min(1)]);
        let limit = height.max(least.area.height);
        let all = self.place(&ranked);
        if all.area.height <= limit {
            return all;
        }

        // While there is a note, each further client can only add to the height.
        let counts = Vec::from_iter(1..ranked.len());
        let fitting = counts.partition_point(|count| self.place(&ranked[..*count]).area.height <= limit);
        self.place(&ranked[..fitting.max(1)])
    }
}

impl<'a> Crowd<'a> {
    /// Adds pieces side by side, evenly spread over a width. Returns the height of the line.
    fn add_line(&mut self, pieces: &mut [(usize, Crowd<'a>)], width: f32, top: f32) -> f32 {
        let taken: f32 = pieces.iter().map(|(_, piece)| piece.area.width).sum();
        let height = pieces.iter().map(|(_, piece)| piece.area.height).fold(0.0, f32::max);
        let between = (pieces.len() - 1) as f32;
        let gap = ((width - taken) / (between + 2.0)).clamp(GAP, 90.0);
        let mut left = (width - taken - gap * between) / 2.0;
        for (_, piece) in pieces {
            piece.shift(left, top + if piece.note.is_some() { (height - NOTE) / 2.0 } else { 0.0 });
            left += piece.area.width + gap;
            self.clients.append(&mut piece.clients);
            self.frames.append(&mut piece.frames);
            self.note = self.note.or(piece.note);
        }
        height
    }

    /// A client without a frame, a card or buttons looks centered only if its avatar is.
    fn center_lone_avatar(&mut self) {
        let ([only], None) = (&mut self.clients[..], self.note) else { return };
        let block = &mut only.block;
        if only.frame.is_none() && !block.is_card && block.buttons.is_empty() {
            let shift = (self.area.center().x - block.center.x).min(self.area.right() - block.area.right());
            block.shift(shift.max(0.0), 0.0);
        }
    }

    pub fn is_empty(&self) -> bool {
        self.clients.is_empty() && self.note.is_none()
    }

    pub fn shift(&mut self, x: f32, y: f32) {
        let moved = |area: Area| area.moved(x, y);
        self.area = moved(self.area);
        self.note = self.note.map(moved);
        for placed in &mut self.clients {
            placed.block.shift(x, y);
            placed.frame = placed.frame.map(moved);
        }
        for frame in &mut self.frames {
            frame.area = moved(frame.area);
            frame.header = moved(frame.header);
            frame.addition = frame.addition.map(moved);
        }
    }

    /// Moves the members of a single frame apart, until it is as high as `height` or they are far enough apart.
    pub fn stretch(&mut self, height: f32) {
        let [frame] = &mut self.frames[..] else { return };
        let count = self.clients.len() as f32;
        let step = ((height - self.area.height) / count).clamp(0.0, STRETCH_MAX);
        for area in [&mut self.area, &mut frame.area] {
            area.height += step * count;
        }
        frame.addition = frame.addition.map(|area| area.moved(0.0, step * count));
        self.note = self.note.map(|area| area.moved(0.0, step * count));
        for (index, placed) in self.clients.iter_mut().enumerate() {
            placed.block.shift(0.0, step * (index as f32 + 0.5));
            placed.frame = Some(frame.area);
        }
    }

    /// The height in the crowd that is to be level with the middle of its topics: that of its avatars.
    pub fn middle(&self) -> f32 {
        match (self.clients.first(), self.clients.last()) {
            (Some(first), Some(last)) if self.frames.is_empty() => first.block.center.y.midpoint(last.block.center.y),
            _ => self.area.center().y,
        }
    }
}

/// All clients of a world in a strip, at the first density at which they fit. Without any, they are only counted.
pub fn strip(world: &World, width: f32, height: f32) -> Crowd<'_> {
    let groups = Vec::from_iter(0..world.groups.len());
    let request = Request { world, groups: &groups, stand: Stand::Strip, density: Density::Roomy, width };
    let all = request.ranked();
    let densities = [Density::Roomy, Density::Compact, Density::Tight].into_iter();
    let mut densities = densities.filter(|density| all.len() <= FEW || *density == Density::Tight);
    let whole = |density| Some(Request { density, ..request }.place(&all)).filter(|it| it.area.height <= height);
    let folded = |density| Some(Request { density, ..request }.fold_to(height)).filter(|it| it.area.height <= height);
    densities.find_map(whole).or_else(|| folded(Density::Tight)).or_else(|| folded(Density::Least)).unwrap_or_else(
        || if all.len() > 1 { request.place(&[]) } else { Request { density: Density::Least, ..request }.place(&all) },
    )
}
