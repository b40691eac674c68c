//! Shows injected faults in any view, as a frame around each affected item and a list below the view.

use engine::{Event, EventKind, Time};
use messages::tr;
use picture::{Area, Dash, Face, Item, Part, Picture, Size, Tone, font, marks, text};
use viewkit::{Fault, font_size};

use crate::{Beat, Input, SIZE_MIN, Trace};

const ROW_HEIGHT: f32 = 22.0;
const NUMBER_WIDTH: f32 = 20.0;
const BEAT_MILLIS: u32 = 1_200;

/// Adds an animation step (beat) for each fault, so that even a very short fault is visible.
pub fn with_fault_beats(trace: &Trace<'_>, mut beats: Vec<Beat>) -> Vec<Beat> {
    for fault in &trace.subject.faults {
        let own = last_command(trace.events, fault.time).filter(|event| event.moment.time == fault.time);
        let Some(event) = own else { continue };
        let place = beats.partition_point(|beat| beat.cue.event < event.index);
        if beats.get(place).is_none_or(|beat| beat.cue.event != event.index) {
            beats.insert(place, Beat::at(event, BEAT_MILLIS));
        }
        beats[place].millis = BEAT_MILLIS;
        beats[place..].iter_mut().take(2).for_each(|beat| beat.is_joined = false);
    }
    beats
}

/// Draws a view with the faults that have happened so far. If the list does not fit, only the frames are drawn.
pub fn marked(input: &Input<'_>, draw: &dyn Fn(&Input<'_>) -> Picture) -> Picture {
    let faults = &input.subject.faults;
    let size = input.size;
    if faults.is_empty() {
        return draw(input);
    }
    let top = size.height - faults.len() as f32 * ROW_HEIGHT - 4.0;
    let has_list = top >= SIZE_MIN.height && size.width >= SIZE_MIN.width;
    let mut picture = draw(&Input { size: if has_list { Size::new(size.width, top) } else { size }, ..*input });
    picture.size = size;
    for (index, fault) in faults.iter().enumerate().filter(|(_, fault)| has_happened(input, fault)) {
        if input.now <= fault.until {
            fault.victims.iter().for_each(|victim| frame(&mut picture, index + 1, victim));
        }
        if has_list {
            let area = Area::new(0.0, top + index as f32 * ROW_HEIGHT, size.width, ROW_HEIGHT);
            picture.add(row(index + 1, fault, area.inset(if size.is_narrow() { 10.0 } else { 20.0 }, 2.0)));
        }
    }
    picture
}

/// Whether a scripted fault has happened. A user action before the fault can start a new branch of the simulation
/// without that fault. If the fault is older than all stored events, it is assumed to have happened.
fn has_happened(input: &Input<'_>, fault: &Fault) -> bool {
    let latest = last_command(input.run().past, fault.time);
    fault.time <= input.now && latest.is_none_or(|event| event.moment.time == fault.time)
}

fn last_command(events: &[Event], until: Time) -> Option<&Event> {
    events.iter().rfind(|event| event.moment.time <= until && matches!(event.kind, EventKind::CommandApplied { .. }))
}

fn frame(picture: &mut Picture, number: usize, victim: &str) {
    let named = || picture.items.iter().find(|item| item.tone_as(victim).is_some()).map(|item| item.bounds());
    let Some(area) = picture.item(victim).map(Item::bounds).or_else(named) else { return };
    let outline = Part::rect(area.inset(-3.0, -3.0), 10.0).stroke(Tone::Bad, 2.5).dash(Dash::Dashed);
    picture.add(Item::new(format!("fault:{number}:{victim}")).with(outline).floating());
}

fn row(number: usize, fault: &Fault, area: Area) -> Item {
    let indent = NUMBER_WIDTH + 8.0;
    let badge = marks::pill(Area { width: NUMBER_WIDTH, ..area }, &number.to_string(), font::SIZE_MIN, Tone::Bad, true);
    let words =
        font::first_that_fits(&[&fault.sentence, &fault.label], font_size::BODY, Face::Sans, area.width - indent);
    let line = text(area.at(0.0, 0.5).offset(indent, 0.0), words).size(font_size::BODY).tone(Tone::Bad);
    Item::new(format!("fault:{number}")).with_all(badge).with(line).label(format!(
        "{} {}",
        tr!("Fault {number}."),
        fault.sentence
    ))
}
