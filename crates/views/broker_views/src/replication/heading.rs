//! The line above the brokers: which partition this is, how it is being moved, and how many replicas are in sync.

use analysis::replication::broker_list;
use engine::EventKind;
use messages::{tr, trn};
use parts::Status;
use picture::{Area, Control, ControlKind, Dash, Font, Item, Part, Picture, Tone, point};
use viewkit::{Press, gap};

use super::model::Model;
use super::{actions, wording};

const HEIGHT: f32 = 28.0;
/// The distance between two dots of the gauge.
const PITCH: f32 = 14.0;

/// The partition needs a name only if there are others.
fn has_name(model: &Model<'_>) -> bool {
    actions::neighbors(model).iter().any(Option::is_some)
}

pub fn height(model: &Model<'_>) -> f32 {
    let has_words = has_name(model) || model.survey.has_reassignment || model.shows("isr") || model.shows("min-isr");
    if has_words { HEIGHT } else { 0.0 }
}

/// Draws it above `frames` if those are wide enough, and otherwise along the whole line.
pub fn draw(picture: &mut Picture, model: &Model<'_>, line: Area, frames: Area) {
    if line.height == 0.0 {
        return;
    }
    let mut line = if frames.width >= 560.0 { Area { x: frames.x, width: frames.width, ..line } } else { line };
    let share = if has_name(model) || model.survey.has_reassignment { 0.55 } else { 1.0 };
    if model.shows("min-isr") {
        line = draw_gauge(picture, model, line, line.width * share);
    } else if model.shows("isr") {
        line = draw_isr(picture, model, line, line.width * share);
    }
    if has_name(model) {
        line = draw_name(picture, model, line);
    }
    let others = model.other_partitions();
    if model.survey.has_reassignment {
        let status = assignment(model);
        let words = Font::BODY_BOLD.left(line, &status.wordings).tone(status.tone);
        picture.add(Item::new("assignment").with(words).named("assignment", status.tone).label(&status.wordings[0]));
    } else if others > 0 {
        let label = trn!(count = others, "{count} more partition", "{count} more partitions");
        let words = Font::SMALL.left(line, &[&*label, &format!("+{others}"), ""]).dim();
        picture.add(Item::new("others").with(words).label(label).omitting(others as u64, "partition"));
    }
}

/// The partition's name, as a stepper if that fits. Returns the rest of the line.
fn draw_name(picture: &mut Picture, model: &Model<'_>, line: Area) -> Area {
    let names = [model.titles()[0].clone(), model.input.run().brief_partition(model.survey.partition.partition)];
    let [less, more] = actions::neighbors(model);
    let stepper = |value: &String| {
        let kind = ControlKind::Stepper { value: value.clone(), less: less.clone(), more: more.clone() };
        Control::new("partition", tr!("Shown partition"), kind).named(Press::NEXT_PARTITION)
    };
    let room = line.width * if model.survey.has_reassignment { 0.45 } else { 1.0 };
    if let Some(stepper) = names.iter().map(stepper).find(|stepper| stepper.natural_width() <= room) {
        let (area, rest) = line.split_left(stepper.natural_width(), gap::LARGE);
        picture.controls.push(stepper.at(area));
        return rest;
    }
    let name = Font::BODY_BOLD.left(Area { width: room, ..line }, &names);
    let (_, rest) = line.split_left(name.width(), gap::LARGE);
    picture.add(Item::new("partition").with(name));
    rest
}

/// How far a reassignment has got.
fn assignment(model: &Model<'_>) -> Status {
    let Some(state) = model.state else { return Status::new(tr!("Deleted"), Tone::Bad) };

    // A single id would read as a count.
    let brokers = if state.replicas.len() == 1 { broker_list(&state.replicas) } else { wording::ids(&state.replicas) };
    let replicas = tr!("Replicas: {brokers}");
    if let Some(percent) = model.copied_percent() {
        let adding = wording::ids(&state.adding);
        let removing = wording::ids(&state.removing);
        let moving = tr!("Moving: {percent}% copied");
        let whole = tr!("{heading}. {detail}", heading = moving, detail = tr!("Adding {adding}, removing {removing}"));
        return Status::new(whole, Tone::Accent).or(moving).or(tr!("{percent}% copied"));
    }
    if model.past.iter().any(|event| matches!(event.kind, EventKind::ReassignmentCompleted { .. })) {
        let whole = tr!("{heading}. {detail}", heading = tr!("Reassignment completed"), detail = replicas);
        return Status::new(whole, Tone::Good).or(tr!("Reassignment completed")).or(tr!("Moved" as "partition"));
    }
    Status::new(replicas, Tone::Ink).or("")
}

/// Lists the in-sync replicas at the right end of a line, and returns the rest.
fn draw_isr(picture: &mut Picture, model: &Model<'_>, line: Area, room: f32) -> Area {
    let isr = model.ids(|replica| replica.is_in_sync);
    let members = wording::ids(&isr);
    let listed = if isr.is_empty() { members.clone() } else { analysis::replication::broker_list(&isr) };
    let wordings = [tr!("In sync (ISR): {listed}"), tr!("ISR: {listed}"), tr!("ISR: {listed}", listed = members)];
    let title = Font::BODY_BOLD.fit(line.at(1.0, 0.5), &wordings, room).end().tone(model.isr_tone());
    let (_, rest) = line.split_right(title.width(), gap::LARGE);
    let label = tr!("In-sync replicas of {partition}: {members}", partition = model.survey.partition);
    picture.add(Item::new("isr-title").with(title).named("isr", model.isr_tone()).label(label));
    rest
}

/// Counts the in-sync replicas at the right end of a line, with a dot for each and a mark after the last one that is
/// needed. Returns the rest of the line.
fn draw_gauge(picture: &mut Picture, model: &Model<'_>, line: Area, room: f32) -> Area {
    let count = model.in_sync_count();
    let minimum = model.min_isr();
    let total = model.replicas.len().min(8);
    let tone = model.isr_tone();
    let (dots, rest) = line.split_right(PITCH * total as f32 + 2.0, gap::MEDIUM);

    let in_sync = tr!("{count} in sync");
    let needs = [format!("min.insync.replicas={minimum}"), tr!("minimum {count}", count = minimum)];
    let needs = needs.iter().filter(|_| model.state.is_some()).map(|needs| format!("{in_sync} · {needs}"));
    let wordings = Vec::from_iter(needs.chain([in_sync.clone()]));
    let words = Font::BODY_BOLD.fit(rest.at(1.0, 0.5), &wordings, room - dots.width).end().tone(tone);
    let (_, rest) = rest.split_right(words.width(), gap::LARGE);

    let dot = |index: usize| {
        let dot = Part::circle(point(dots.x + PITCH * (index as f32 + 0.5), dots.center().y), 4.5);
        if index < count { dot.fill(tone) } else { dot.stroke(Tone::Faint, 1.25).dash(Dash::Dashed) }
    };
    let x = dots.x + PITCH * minimum.min(total) as f32;
    let mark = Part::line([point(x, dots.y + 5.0), point(x, dots.bottom() - 5.0)], Tone::Ink, 2.0);
    let item = Item::new("min-isr").with(Part::rect(dots.union(words.bounds()), 6.0)).with(words);
    let item = item.with_all((0..total).map(dot)).with(mark).named("min-isr", tone).named("isr", tone);
    let item = item.label(tr!("{count} in sync, and min.insync.replicas is {minimum}"));

    // Its menu offers other values of `min.insync.replicas`.
    picture.add(actions::of_minimum(model).into_iter().fold(item, Item::offers));
    rest
}
