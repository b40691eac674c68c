//! Finds a group and its members in a picture, for the marks that are drawn around them.

use analysis::groups::Member;
use picture::{Area, Item, ItemId, Picture};

use super::model::Model;

/// Where a picture has drawn a group and the avatars of its members.
pub struct Seats<'a> {
    pub frame: Area,
    pub members: Vec<(&'a Member<'a>, Area)>,
    /// Whether each member has a row of its own, which spans the frame.
    pub is_column: bool,
}

impl<'a> Seats<'a> {
    /// `gutter` is the width that the marks need inside the frame.
    pub fn of(picture: &Picture, model: &'a Model<'a>, gutter: f32) -> Option<Seats<'a>> {
        let group = picture.item(&ItemId::group(model.roster.group).to_string())?;
        let avatar = |member: &Member<'_>| Some(picture.item(&model.roster.id(member.place))?.parts.get(1)?.bounds());
        let members = Vec::from_iter(model.members.iter().filter_map(|member| Some((member, avatar(member)?))));
        let frame = group.body()?;
        let has_gutter = |(member, _): &(&Member<'_>, Area)| {
            let block = picture.item(&model.roster.id(member.place)).and_then(Item::body);
            block.is_some_and(|block| block.right() + gutter <= frame.right())
        };
        let is_stacked = members.windows(2).all(|pair| pair[0].1.bottom() <= pair[1].1.y + 0.5);
        let is_column = group.parts[0].stroke.is_some() && is_stacked && members.iter().all(has_gutter);
        Some(Seats { frame, members, is_column })
    }

    /// Where the last member ends.
    pub fn bottom(&self) -> f32 {
        let last = self.members.last().map_or(self.frame.bottom(), |(_, avatar)| avatar.bottom() + 6.0);
        last.min(self.frame.bottom() - 8.0)
    }
}
