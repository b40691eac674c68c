//! What the panels without a time axis share: a clock, and a labelled row for each member.

use analysis::groups::Member;
use picture::{Area, Item, Picture, Size, Tone, marks, text};
use viewkit::{Font, Input, gap, shapes};

use super::model::Model;

/// The height of a panel's title.
pub const TITLE: f32 = 28.0;
/// The least and the most height of a row.
const ROW: (f32, f32) = (20.0, 52.0);
const ROWS_MIN: usize = 3;

/// The room that the margins of a picture leave.
pub fn within_margins(size: Size) -> Area {
    let margin = if size.width < 700.0 { 12.0 } else { 20.0 };
    size.area().inset(if size.is_narrow() { 8.0 } else { margin }, 6.0)
}

/// The height of a panel with a title and a row for each member.
pub fn height(model: &Model<'_>) -> f32 {
    TITLE + ROW.1 + 28.0 * model.members.len().min(32) as f32
}

/// The least height of such a panel. It has a row for a few members, and one that counts the others.
pub fn least_height(model: &Model<'_>) -> f32 {
    TITLE + gap::MEDIUM + ROW.0 * model.members.len().min(ROWS_MIN) as f32
}

/// Adds the simulated time at the right end of a line, and returns what is left of the line.
pub fn add_clock(picture: &mut Picture, input: &Input<'_>, line: Area) -> Area {
    if input.subject.options.is_still {
        return line;
    }
    let clock = messages::duration(input.now.0);
    let (room, rest) =
        line.split_right(marks::pill_width("000.0 s", 12.0).max(marks::pill_width(&clock, 12.0)), gap::MEDIUM);
    let pill = marks::pill(Area::around(room.center(), room.width, 19.0), &clock, 12.0, Tone::Dim, false);
    picture.add(Item::new("clock").with_all(pill).counting());
    rest
}

/// How many of `count` members get a row. If some do not, a last row says so.
pub fn room_for(count: usize, area: Area) -> usize {
    let most = (area.height / ROW.0) as usize;
    if count <= most { count } else { most.saturating_sub(1) }
}

/// Labels a row for each of `shown`, and returns the room beside each label.
pub fn add(picture: &mut Picture, model: &Model<'_>, shown: &[&Member<'_>], area: Area) -> Vec<Area> {
    // If some members are hidden, an extra row counts them.
    let others = model.members.len() - shown.len();
    let count = (shown.len() + usize::from(others > 0)).max(1);
    let area = Area { height: area.height.min(ROW.1 * count as f32), ..area };

    // The labels share one column, which takes less than half of the width.
    let name = |member: &Member<'_>| {
        if model.input.size.is_narrow() {
            model.roster.label(member.place).to_owned()
        } else {
            model.roster.title(member.place)
        }
    };
    let widest = shown.iter().map(|member| Font::BODY_BOLD.width(&name(member))).fold(0.0, f32::max);
    let mut labels = Item::new("rows");
    let mut rooms = Vec::new();
    for (index, member) in shown.iter().enumerate() {
        let (left, room) = area.row(index, count, 0.0).split_left(widest.min(area.width * 0.45), gap::MEDIUM);
        let label = text(left.at(0.0, 0.5), name(member)).bold().tone(model.roster.tone(member.place));
        labels = labels.with_all((member.has_started || model.input.shows_future).then(|| label.fit(left.width)));
        rooms.push(Area::around(room.center(), room.width, (room.height - 4.0).min(room.height * 0.8)));
    }
    picture.add(labels);
    if others > 0 {
        picture.add(shapes::omitted("more-rows", area.row(count - 1, count, 0.0), &[(others, "consumer")]));
    }
    rooms
}
