//! What is written on the lifelines, the lines of crashes, long pauses, and the time of each row.

use engine::command::SCRIPT_FROM;
use engine::{Event, EventKind};
use picture::{Action, Area, Color, Dash, Handle, Icon, Item, Part, Picture, Shade, Tone, ViewChange, point};
use viewkit::Font;
use viewkit::labels::Space;

use super::excerpt::Row;
use super::frame::PLAYHEAD_HEIGHT;
use super::notes::{Kind, Note};
use super::placement::Spot;
use super::scope::clock;
use super::summary::name;
use super::{Diagram, lanes};

/// The opacity of what has no part in the causes that are shown.
const UNRELATED: f32 = 0.3;

impl Diagram<'_> {
    /// Whether the rows summarize a run with nothing more to come, which needs no playhead.
    pub fn is_finished(&self) -> bool {
        let is_named = self.input.subject.named.iter().any(|name| name == "playhead");
        let may_go_on = !super::is_run_fixed(self.input) || !self.input.shows_future;
        let is_summary = self.input.subject.shows_extra(super::SUMMARY);
        is_summary && self.excerpt.present == self.excerpt.rows.len() && !may_go_on && !is_named
    }

    /// Fades an item that has no part in the selected event, and lets an old one go as soon as the rows move.
    pub fn finish(&self, mut item: Item, event: Option<&Event>) -> Item {
        if self.card.as_ref().is_some_and(|card| card.leaves_out(event)) {
            item.opacity = UNRELATED;
        }
        item.motion.is_cause = item.bounds().bottom() < self.placement.playhead() - 3.0 * PLAYHEAD_HEIGHT;
        item
    }
}

pub fn draw(picture: &mut Picture, diagram: &Diagram<'_>) {
    let Diagram { excerpt, placement, .. } = diagram;
    times(picture, diagram);
    for (index, spot) in
        placement.pinned.iter().map(|(row, spot)| (*row, spot)).chain((placement.first..).zip(&placement.spots))
    {
        let row = &excerpt.rows[index];
        let is_past = index < excerpt.present;
        if let Some((y, micros)) = spot.wait {
            picture.add(wait(diagram, y, micros, row));
        }

        // Only visible notes are drawn here. Each has a label for screen readers.
        let Some((event, note)) = &row.note else { continue };
        if row.is_folded(&diagram.frame) {
            continue;
        }
        let who = name(diagram.input, &diagram.participants.lanes[row.lane].node);
        let state = if is_past { "" } else { ", still to come" };
        let label = format!("{}: {who}, {}{state}", clock(row.moment.time), note.wordings[0]);

        // A crash is a line across the picture. Any other note is a box, with an arrow if another lifeline wrote it.
        if note.kind == Kind::Crash {
            crash(picture, diagram, (event, index), spot, label);
        } else {
            if let Some(writer) = note.writer {
                let end = spot.area.at(0.0, 0.5).offset(-2.0, 0.0);
                let start = point(diagram.frame.x(writer), end.y);
                let arrow = Part::arrow([start, end], if is_past { note.tone } else { Tone::Faint }, 1.5);
                picture.add(diagram.finish(Item::new(format!("line:write:{}", event.index)).with(arrow), Some(event)));
            }
            let item = chip(event, note, spot, is_past).label(label).selectable();
            picture.add(diagram.finish(item, Some(event)));
        }
    }
}

/// A stop for the playhead at the first row of each moment, with its time where that has room.
fn times(picture: &mut Picture, diagram: &Diagram<'_>) {
    let Diagram { input, frame, excerpt, placement, .. } = diagram;
    let playhead = Area::new(0.0, placement.playhead() - 11.0, frame.gutter, 22.0);
    let mut space = Space::unbounded().avoiding((!diagram.is_finished()).then_some(playhead));
    let mut last_time = None;
    let mut rows = Vec::from_iter(excerpt.rows[placement.first..].iter().zip(&placement.spots));
    rows.retain(|(row, _)| excerpt.is_timed(row) && !row.is_folded(frame));
    rows.dedup_by_key(|(row, _)| row.moment);
    for (Row { moment, .. }, spot) in rows {
        // An arrow's stop is level with its words, which sets it apart from that of its effect.
        let y = spot.area.center().y - if spot.route.is_some() { 5.0 } else { 0.0 };
        let area = Area::new(0.0, y - 8.0, frame.gutter.max(16.0), 16.0);
        let time = clock(moment.time);
        // A goal's move names the first row of a millisecond by the start of this id.
        let mut stop =
            Item::new(format!("time:{}ms:{}", moment.time.millis(), moment.sequence)).with(Part::rect(area, 0.0));
        let is_wanted = last_time.as_ref() != Some(&time) && !frame.is_narrow() && input.subject.shows("times");
        if is_wanted && space.place([area]).is_some() {
            stop = stop.with(Font::SMALL.left(area.split_left(9.0, 0.0).1, &[&time]).tone(Tone::Faint));
            last_time = Some(time);
        }
        picture.add(diagram.finish(stop.on_click(Action::Seek(moment.time.0, moment.sequence)), None).opacity(1.0));
    }
}

fn chip(event: &Event, note: &Note, spot: &Spot, is_past: bool) -> Item {
    let body = Part::rect(spot.area, 7.0);
    let words = Font::SMALL.text(spot.area.center().offset(-note.badge_width() / 2.0, 0.0), &spot.words).middle();
    let (body, words) = match note.kind {
        _ if !is_past => {
            (body.fill(Tone::Panel).stroke(note.tone.shade(Shade::Vivid), 1.0).dash(Dash::Dashed), words.dim())
        }
        Kind::Write => (body.fill(note.tone.shade(Shade::Text)), words.bold().tone(Tone::Panel)),
        _ => (body.fill(note.tone.shade(Shade::Tint)), words.bold().tone(note.tone)),
    };
    // The words are part of the id, because the same index means another event once the run has been changed.
    let item = Item::new(format!("event:{}:{}", event.index, note.wordings[0])).with(body).with(words);
    let badge = note.badge.map(|badge| badge.parts(spot.area.at(1.0, 0.5).offset(-2.0, 0.0)));
    let item = item.with_all(badge.into_iter().flatten());
    note.names.iter().fold(item, |item, name| item.named(name, note.tone))
}

/// A red line across the picture. It keeps its id when the crash is moved, so that it slides there.
fn crash(picture: &mut Picture, diagram: &Diagram<'_>, (event, index): (&Event, usize), spot: &Spot, label: String) {
    let Diagram { input, frame, excerpt, .. } = diagram;

    // The id counts the participant's earlier crashes, because the event's index changes when the crash is moved.
    let lane = excerpt.rows[index].lane;
    let earlier = excerpt.rows[..index].iter().filter(|row| row.lane == lane && row.kind() == Some(Kind::Crash));
    let id = format!("crash:{}:{}", earlier.count(), diagram.participants.lanes[lane].node.in_commands());

    // A crash can be dragged only if the latest command from outside the script caused it.
    let is_command =
        |other: &&Event| matches!(other.kind, EventKind::CommandApplied { number, .. } if number < SCRIPT_FROM);
    let is_movable = input.run().events().rfind(is_command).is_some_and(|last| last.moment == event.moment);

    // Draw the line, which is dashed while the crash is still to come.
    let area = spot.area;
    let y = spot.area.center().y;
    let is_past = index < excerpt.present;
    let ends = [point(frame.gutter.max(1.0), y), point(frame.rows.right() - 2.0, y)];
    let line = Part::line(ends, Tone::Bad, 2.5).dash(if is_past { Dash::Solid } else { Dash::Dashed });
    let click = if is_movable {
        Action::Drag(Handle::LastCommand)
    } else {
        Action::View(ViewChange::Select(format!("event:{}", event.index)))
    };
    picture.add(Item::new(format!("line:{id}")).with(line).on_click(click.clone()));

    // Draw the label on the line.
    let (ground, ink) =
        if is_past { (Tone::Bad.shade(Shade::Text), Tone::Panel) } else { (Tone::Panel.into(), Tone::Bad) };
    let item = Item::new(id)
        .with(Part::rect(area, 10.0).fill(ground).stroke(Tone::Bad.shade(Shade::Text), 1.0))
        .with(Part::icon(Icon::Bolt, point(area.x + 13.0, y), 12.0, ink))
        .with(Font::SMALL_BOLD.text(area.center().offset(7.0, 0.0), &spot.words).middle().tone(ink));
    picture.add(item.named("crash", Tone::Bad).label(label).on_click(click));

    // Add a drag handle if the label leaves space for it.
    if is_movable && area.right() < frame.rows.right() - 24.0 {
        picture.add(lanes::grip("crash", point(frame.rows.right() - 13.0, y), Tone::Bad, Handle::LastCommand));
    }
}

/// A break in the lifelines, with the length of the pause.
fn wait(diagram: &Diagram<'_>, y: f32, micros: u64, row: &Row<'_>) -> Item {
    let frame = &diagram.frame;
    let area = Area::new(frame.gutter, y - 8.0, frame.rows.width - frame.gutter, 16.0);
    let ground = if y > diagram.placement.playhead() { Color::LANE } else { Tone::Panel.into() };
    let mut words = format!("{} later", units::duration(micros));
    if row.kind() == Some(Kind::InitialJoin) {
        let reason = format!("{words}, the wait for more members ends");
        let wordings = [format!("{reason} (group.initial.rebalance.delay.ms)"), reason, words];
        words = Font::SMALL.choose(&wordings, area.width - 8.0);
    }
    let width = (Font::SMALL.width(&words) + 4.0).max(110.0);
    let item = Item::new(format!("wait:{}", row.moment.sequence))
        .with(Part::rect(area, 0.0).fill(ground))
        .with(Part::hatch(area, 0.0, Tone::Ink.shade(Shade::Wash)))
        .with(Part::rect(Area::around(area.center(), width, 16.0), 0.0).fill(ground))
        .with(Font::SMALL.text(area.center(), &words).dim().middle().fit(width));
    diagram.finish(item.label(words), None)
}
