//! The load of each member: its partitions side by side, each as wide as its share of all records written so far.
//!
//! Names: `load` and `load:NAME`.

use analysis::groups::{Member, percent};
use messages::tr;
use ordering::Order;
use picture::{Area, Dash, Item, ItemId, Part, Picture, Shade, Tone, point, text};
use viewkit::layout::Attention;
use viewkit::{Font, font_size};

use super::model::Model;
use super::rows;
use crate::folding;

/// With more partitions than this, a member's bar is not divided.
const SEGMENTS_MAX: usize = 48;
/// Room for the percentage at the end of a bar.
const PERCENT_WIDTH: f32 = 54.0;

pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area) {
    let shares = model.shares();
    let load = |member: &Member<'_>| model.load(member, &shares);

    // Draw the heading and the clock.
    let (title, area) = area.split_top(rows::TITLE, 0.0);
    let title = rows::add_clock(picture, model.input, title);
    let has_records = shares.iter().any(|share| *share > 0.0);
    let wordings = if has_records {
        [tr!("Each member's share of the records"), tr!("Share of the records")]
    } else {
        [tr!("No records have been written yet"), tr!("No records yet")]
    };
    let heading = text(title.at(0.0, 0.5), Font::bold(font_size::LARGE).choose(&wordings, title.width));
    picture
        .add(Item::new("load").with(heading.size(font_size::LARGE).bold()).named("load", Tone::Ink).label(wordings[0]));

    // If not all members fit, show those that have attention, and then those with the highest load.
    let mut shown: Vec<&Member<'_>> = model.members.iter().collect();
    let count = rows::room_for(shown.len(), area);
    if count < shown.len() {
        let attention = Attention::new(model.input);
        let rank =
            |member: &&Member<'_>| folding::rank(&attention, &ItemId::consumer(model.roster.names[member.place]));
        shown.order_by(|one, other| load(other).total_cmp(&load(one)));
        let kept = folding::lowest(&Vec::from_iter(shown.iter().map(rank)), count);
        shown = kept.into_iter().map(|index| shown[index]).collect();
        shown.order_by_key(|load| load.place);
    }

    // Draw a bar for each member, with a segment for each of its partitions.
    for (member, room) in shown.iter().zip(rows::add(picture, model, &shown, area)) {
        let track = room.split_right(PERCENT_WIDTH, 0.0).1;
        let is_divided = shares.len() <= SEGMENTS_MAX && !model.ledger.is_shared;
        picture.add(bar(model, member, load(member), track, is_divided));
        if !is_divided {
            continue;
        }
        let mut left = track.x;
        for &row in &member.held {
            let area = Area::new(left, track.y, track.width * shares[row], track.height);
            picture.add(segment(model, row, model.roster.tone(member.place), area));
            left = area.right();
        }
    }
}

/// A member's track with its percentage. It is filled here unless segments lie on it.
fn bar(model: &Model<'_>, member: &Member<'_>, load: f32, track: Area, is_divided: bool) -> Item {
    let id = format!("load:{}", model.roster.names[member.place]);
    let tone = model.roster.tone(member.place);
    let lane = Part::rect(track, 6.0);
    let item = Item::new(&id).named(id, tone);
    if !member.has_started {
        return item.with(lane.stroke(Tone::Wire, 1.0).dash(Dash::Dashed));
    }
    let filled = Part::rect(Area { width: track.width * load, ..track }, 6.0).fill(tone.shade(Shade::Strong));
    let figure = Font::bold(font_size::HEADING)
        .text(point(track.right() + PERCENT_WIDTH, track.center().y), percent(load))
        .end();
    let label = tr!(
        "{consumer} gets {percent} of the records",
        consumer = model.roster.title(member.place),
        percent = percent(load)
    );
    let item = item.with(lane.fill(Tone::Ink.shade(Shade::Trace))).with_all((!is_divided).then_some(filled));
    item.with(figure.tone(tone)).label(label).inside("load")
}

fn segment(model: &Model<'_>, row: usize, tone: Tone, area: Area) -> Item {
    let partition = &model.ledger.rows[row].partition;
    let body = area.inset((area.width / 4.0).min(1.0), 0.0);
    let label = |content: &str| Font::SMALL_BOLD.text(area.center(), content).middle();
    let name = Some(label(&model.ledger.short(row))).filter(|name| body.holds(name.bounds()));
    Item::new(format!("share:{partition}"))
        .with(Part::rect(body, (body.width / 2.0).min(6.0)).fill(tone.shade(Shade::Strong)))
        .with(name.unwrap_or_else(|| label("")))
        .named(ItemId::Partition(partition.to_string()), tone)
        .floating()
}
