//! Draws what spans the brokers: the outline of the ISR, the wires from the leader, the high watermark and the epochs.

use messages::{grouped, tr, trn};
use parts::bookmark;
use parts::wire::{self, Look};
use picture::{Area, Font, Icon, Item, Part, Picture, Shade, Tone, point};
use world::{PlacedLane, Plan};

use super::model::{Model, Replica};
use super::status;

/// The height of the line that names the high watermark.
const FOOTER: f32 = 16.0;
/// The height of the brackets of the leader epochs below a lane.
const EPOCHS: f32 = 20.0;

pub fn footer_height(model: &Model<'_>) -> f32 {
    if model.shows("watermark") { FOOTER } else { 0.0 }
}

pub fn foot_height(model: &Model<'_>) -> f32 {
    if model.shows_epochs() { EPOCHS } else { 0.0 }
}

/// The brokers keep their places, so each run of in-sync replicas has an outline of its own.
pub fn draw_isr(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    let tone = model.isr_tone();
    let is_in_sync = |lane: &PlacedLane<'_>| model.replicas[lane.topic].is_in_sync;
    let runs = plan.lanes().chunk_by(|one, next| is_in_sync(one) == is_in_sync(next));
    for (index, run) in runs.filter(|run| is_in_sync(&run[0]) && model.shows("isr")).enumerate() {
        let area = plan.frame(&run[0]).union(plan.frame(&run[run.len() - 1])).inset(-4.0, -4.0);
        let outline = Part::rect(area, 21.0).fill(tone.shade(Shade::Tint)).stroke(tone, 1.25);
        let id = if index == 0 { "isr".to_owned() } else { format!("isr:{index}") };
        picture.add(Item::new(id).with(outline).named("isr", tone));
    }
}

/// Followers fetch from the leader and never from each other, so a wire passes beside the tags in its way.
pub fn draw_wires(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    let lanes = plan.lanes();
    let Some(first) = lanes.iter().position(|lane| model.replicas[lane.topic].is_leader && model.is_served()) else {
        return;
    };
    let leader = lanes[first].tag;
    for (index, lane) in lanes.iter().enumerate().filter(|(index, _)| *index != first) {
        let replica = &model.replicas[lane.topic];
        if replica.log.is_none() {
            continue;
        }
        let x = leader.center().x - 2.0;
        let (start, end, step) = match index > first {
            true => (leader.bottom() + 2.0, lane.tag.y - 3.0, 12.0),
            false => (leader.y - 16.0, lane.tag.bottom() + 3.0, -12.0),
        };
        let mut way = vec![point(x, start), point(x, end)];
        if index.abs_diff(first) > 1 {
            let beside = leader.x - 4.0;
            let turns = [
                point(x, start + step),
                point(beside, start + 2.0 * step),
                point(beside, end - 2.0 * step),
                point(x, end - step),
            ];
            way.splice(1..1, turns);
        }
        let item = Item::new(format!("fetches:{}", replica.id)).named(format!("broker:{}:wire", replica.id), Tone::Dim);
        picture.add(item.with(wire::part(way, look(model, replica), true)));
    }
}

fn look(model: &Model<'_>, replica: &Replica<'_>) -> Look {
    match status::status(model, replica).obstacle {
        _ if model.single_fetch(replica).is_some() => Look::Accented,
        None => Look::Resting,
        Some(Icon::Clock) => Look::Slow,
        Some(Icon::Cross) if !replica.is_down() => Look::Cut,
        Some(_) => Look::Unused,
    }
}

/// Draws the leader epochs below each lane, and names the high watermark below all of them.
pub fn draw_offsets(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    for lane in plan.lanes().iter().filter(|lane| lane.foot.height > 0.0) {
        draw_epochs(picture, &model.replicas[lane.topic], lane);
    }
    let leader = plan.lane((model.leader_place(), 0)).or(plan.lanes().first());
    let Some(lane) = leader.filter(|_| model.state.is_some()) else { return };

    // A text can point at the leader's log on either side of the high watermark.
    let offset = model.high_watermark;
    for (name, offsets) in [("replicated", 0..offset), ("unreplicated", offset..model.end.max(offset))] {
        picture.add(Item::new(name).with(Part::rect(lane.row.span(offsets), 0.0)).named(name, Tone::Accent));
    }
    if let Some(footer) = plan.footer {
        let frame = plan.frame(lane);
        let bottom = plan
            .lanes()
            .last()
            .filter(|_| plan.lanes().len() == model.replicas.len())
            .map(|last| plan.frame(last).bottom());
        let y = bottom.map_or(footer.y, |bottom| footer.y.min(bottom + 8.0));
        draw_watermark(picture, model, Area { y, ..footer }, lane.row.before(offset), frame);
    }
}

/// The name of the high watermark stands at `x`. It has a note on either side, within the width of `frame`.
fn draw_watermark(picture: &mut Picture, model: &Model<'_>, line: Area, x: f32, frame: Area) {
    let words = tr!("High watermark {offset}", offset = grouped(model.high_watermark));
    let mut name = Font::BODY_BOLD.text(point(x, line.center().y), &words).middle().tone(Tone::Accent);
    name.at.x = x.min(line.right() - name.width() / 2.0).max(line.x + name.width() / 2.0);
    let taken = name.bounds();
    let item = Item::new("high-watermark").with(name).with(Part::line(
        [point(x, line.y - 7.0), point(x, line.y - 1.0)],
        Tone::Accent,
        2.0,
    ));
    picture.add(item.named("high-watermark", Tone::Accent).label(words));

    // Beside a group's committed offset, the word "committed" would have two meanings.
    let says_committed = model.input.run().last.group_offsets.is_empty();
    let count = model.end.saturating_sub(model.high_watermark);
    let stored =
        trn!(count, "{count} record stored, but not visible yet", "{count} records stored, but not visible yet");
    let (visible, hidden) = match says_committed {
        true => (
            [tr!("Committed, so visible to consumers"), tr!("Committed")],
            [tr!("Not committed, so not visible yet"), tr!("Not committed")],
        ),
        false => ([tr!("Visible to consumers"), tr!("Visible")], [&*stored, tr!("Not visible yet")]),
    };
    let before = Font::SMALL.whole(taken.at(0.0, 0.5).offset(-8.0, 0.0), &visible, taken.x - frame.x - 8.0);
    if let Some(words) = before.filter(|_| model.is_served() && model.high_watermark > model.start()) {
        picture.add(Item::new("visible-note").with(words.end().dim()));
    }
    let after = Font::SMALL.whole(taken.at(1.0, 0.5).offset(8.0, 0.0), &hidden, line.right() - taken.right() - 8.0);
    if let Some(words) = after.filter(|_| count > 0) {
        picture.add(Item::new("hidden-note").with(words.tone(Tone::Warn)));
    }
}

/// A bracket under the records of each leader epoch. An epoch without records is still a line in the checkpoint file.
fn draw_epochs(picture: &mut Picture, replica: &Replica<'_>, lane: &PlacedLane<'_>) {
    let epochs = replica.log.map_or(&[][..], |log| &log.epochs);
    for (index, (epoch, start)) in epochs.iter().enumerate() {
        let next = epochs.get(index + 1).map(|(_, start)| *start);
        let span = lane.row.span(*start..next.unwrap_or(replica.end()).max(*start)).inset(3.0, 0.0);
        let wordings = [tr!("epoch {epoch}"), format!("e{epoch}")];
        let room = if next.is_none() { lane.foot.right() - span.x } else { span.width + 4.0 };
        let Some(mut name) = Font::SMALL_BOLD.whole(point(span.x, lane.foot.y + 15.0), &wordings, room) else {
            continue;
        };
        name.at.x += ((span.width - name.width()) / 2.0).max(0.0);
        let bracket = (span.width > 0.0).then(|| bookmark::bracket(span.x, span.right(), lane.foot.y + 7.0, Tone::Dim));
        let item = Item::new(format!("epoch:{}:{epoch}", replica.id)).with(name.dim()).with_all(bracket);
        picture.add(item.named("epochs", Tone::Ink));
    }
}
