//! The arrangement of a picture that is only about who owns which partition. Each member has a row, with its
//! partitions as tags on its left. If there is room, each partition keeps a column, and only moves up or down.

mod grid;
mod rows;

use parts::frame::Frame;
use parts::tag;
use picture::{Align, Area, Item, Picture, Size};

use crate::draw::tags::draw_tags;
use crate::{Group, Tag, World};
use grid::Grid;

/// The height of the line of unassigned partitions above a strip of members.
const UNASSIGNED_LINE: f32 = 26.0;

#[derive(Clone, Debug)]
pub struct Assignment {
    /// It has one group and nothing else. Each tag of a member has its [`Tag::key`].
    pub world: World,
    pub topics: Vec<AssignedTopic>,
    /// The partitions that stand with no member.
    pub unassigned: Vec<Tag>,
    /// Whether there are such partitions at any time.
    pub reserves_unassigned: bool,
    /// Whether the notes of the tags need room. Otherwise they are drawn only if it is spare.
    pub has_notes: bool,
    /// It stands among others, so the group's frame also holds the topics.
    pub is_compared: bool,
}

#[derive(Clone, Debug)]
pub struct AssignedTopic {
    pub item: Item,
    pub frame: Frame,
    pub partition_count: usize,
    /// The most of its partitions that one member has at any time.
    pub capacity: usize,
}

impl Assignment {
    fn group(&self) -> &Group {
        &self.world.groups[0]
    }

    /// The height that it needs at a width.
    pub fn measure(&self, width: f32) -> f32 {
        match Grid::new(self, Size::new(width, f32::MAX)) {
            Some(grid) => grid.height,
            None => self.as_strip().clients_height(width) + self.unassigned_line(),
        }
    }

    /// Whether each member can have a row at a size.
    pub fn has_rows(&self, size: Size) -> bool {
        Grid::new(self, size).is_some()
    }

    /// Draws it in the middle of an area. Members that have no room for their rows stand side by side.
    pub fn draw(&self, picture: &mut Picture, area: Area) {
        if let Some(grid) = Grid::new(self, area.size()) {
            return rows::draw(picture, self, &grid, area);
        }
        let (line, rest) = area.split_top(self.unassigned_line(), 0.0);
        self.as_strip().draw_clients(picture, rest);
        draw_tags(picture, &self.unassigned, Area { height: tag::LOW, ..line }, tag::LOW, Align::Middle, "unassigned");
    }

    fn unassigned_line(&self) -> f32 {
        if self.unassigned.is_empty() { 0.0 } else { UNASSIGNED_LINE }
    }

    /// The world in which each member has its tags beside its avatar.
    fn as_strip(&self) -> World {
        let mut world = self.world.clone();
        let group = &mut world.groups[0];
        group.tag_count = group.members.iter().map(|member| member.tags.len()).fold(1, usize::max);
        group.widest_status.clear();
        world
    }
}
