//! Draws the time axis with a numbered marker (pin) for each event. Labels show how long partitions had no owner.

use client_logs::incident::{Cause, Event, Incident};
use group_views::Bars;
use picture::{Area, Item, Part, Picture, Shade, Size, Text, Tone, marks, point, text};
use viewkit::font_size;

use super::window::{Window, time};
use crate::wording;

pub const HEIGHT: f32 = 64.0;
pub const CLOCK_Y: f32 = 9.0;
/// How far an event marker may extend beyond the ends of the time axis.
pub const OVERHANG: f32 = 16.0;
/// The id of the stripes that mark periods without log data.
pub const UNCOVERED: &str = "uncovered";
const BASE_Y: f32 = 23.0;
const PIN_Y: f32 = 42.0;
const PIN_SIZE: f32 = 22.0;
const PIN_PREFIX: &str = "event:";
const TICK_PITCH_MIN: f32 = 68.0;
const TICK_SECONDS: [i64; 13] = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600];
const COST_HEIGHT: f32 = 24.0;

/// Converts the id of an event marker, such as `event:3`, to the index of the event.
pub fn event_of_item(id: &str) -> Option<usize> {
    id.strip_prefix(PIN_PREFIX)?.parse().ok()
}

/// Returns the width of the left margin for the row titles. A narrow picture omits these titles.
pub fn gutter(size: Size) -> f32 {
    if size.is_narrow() { OVERHANG } else { 88.0 }
}

/// The marker of an event on the time axis.
struct Pin<'a> {
    index: usize,
    event: &'a Event,
    x: f32,
}

pub fn draw(picture: &mut Picture, incident: &Incident, window: &Window, bars: &Bars<'_>, selected: usize) {
    picture.add(clock(window, bars, picture.size));
    let pin = |index: usize| {
        let event = &incident.events[index];
        Some(Pin { index, event, x: bars.axis.x(time(event.time_ms?)) })
    };
    let mut pins: Vec<Pin<'_>> = window.events.clone().filter_map(pin).collect();
    // Sort the markers by importance. If two markers compete for space, only the first shows its number.
    pins.sort_by_key(|pin| (pin.index != selected, pin.event.cause == Cause::Joined));
    let room = Area { height: HEIGHT, y: 0.0, ..bars.area }.inset(3.0 - OVERHANG, 0.0);
    let mut heads: Vec<Area> = Vec::new();
    let is_free =
        |area: Area, heads: &[Area]| room.holds(area) && heads.iter().all(|head| !head.inset(-3.0, 0.0).overlaps(area));
    for pin in &pins {
        let head = pin.places().into_iter().find(|place| is_free(*place, &heads));
        picture.add(pin.item(head, pin.index == selected));
        heads.extend(head);
    }
    if let Some((pin, head)) = pins.first().zip(heads.first()).filter(|(pin, _)| pin.index == selected) {
        let words = if pin.event.candidates.is_empty() { pin.event.cause.label() } else { "Not certain" };
        let label = |x: f32| text(point(x, PIN_Y), words).bold().tone(pin.tone());
        let sides = [label(head.x - 9.0).end(), label(head.right() + 9.0)];
        if let Some(label) = sides.into_iter().find(|label| is_free(label.bounds(), &heads)) {
            picture.add(Item::new(format!("cause:{selected}")).with(label));
        }
    }
    append_costs(picture, &pins);
}

fn small(x: f32, y: f32, words: impl AsRef<str>) -> Text {
    text(point(x, y), words).size(font_size::SMALL)
}

fn clock(window: &Window, bars: &Bars<'_>, size: Size) -> Item {
    let area = bars.area;
    let seconds = (window.to_ms - window.from_ms) as f32 / 1_000.0;
    let least = (seconds * TICK_PITCH_MIN / area.width.max(1.0)).ceil() as i64;
    let step_ms = 1_000 * TICK_SECONDS.into_iter().find(|step| *step >= least).unwrap_or((least / 3_600 + 1) * 3_600);
    let base = Part::line([point(area.x, BASE_Y), point(area.right(), BASE_Y)], Tone::Line, 1.0);
    let mut item = Item::new("clock").with(base);
    for tick in (window.from_ms.max(0) + step_ms - 1) / step_ms..=window.to_ms / step_ms {
        let x = bars.axis.x(time(tick * step_ms));
        let label = small(x, CLOCK_Y, wording::clock(tick * step_ms)).dim().middle();
        let fits = label.bounds().x >= area.x - OVERHANG && label.bounds().right() <= area.right();
        item = item.with(Part::line([point(x, BASE_Y - 4.0), point(x, BASE_Y)], Tone::Wire, 1.0));
        item = item.with_all(fits.then_some(label));
    }
    if size.is_narrow() {
        return item;
    }
    item.with(small(0.0, CLOCK_Y, "Log time").dim()).with(small(0.0, PIN_Y, "Rebalance").dim())
}

impl Pin<'_> {
    fn tone(&self) -> Tone {
        wording::tone(self.event.cause, self.event.candidates.is_empty())
    }

    fn number(&self) -> String {
        (self.index + 1).to_string()
    }

    /// Returns the possible positions of the marker's number: directly above the event's time, or shifted sideways.
    fn places(&self) -> [Area; 5] {
        let width = if self.index < 9 { PIN_SIZE } else { marks::pill_width(&self.number(), font_size::SMALL) };
        let place = |lean: f32| Area::around(point(self.x + lean * (width + 4.0), PIN_Y), width, PIN_SIZE);
        [0.0, 0.5, -0.5, 1.0, -1.0].map(place)
    }

    /// Draws the event marker. If there is no space for its number, only a short line is drawn.
    fn item(&self, head: Option<Area>, is_selected: bool) -> Item {
        let (tone, mut item) = (self.tone(), Item::new(format!("{PIN_PREFIX}{}", self.index)));
        if let Some(head) = head {
            let (fill, ink) =
                if tone == Tone::Ink { (tone.shade(Shade::Wash), tone) } else { (tone.into(), Tone::Panel) };
            let ring = Part::rect(head.inset(-2.5, -2.5), PIN_SIZE / 2.0 + 2.5).stroke(tone, 1.0);
            item = item.with(Part::rect(head, PIN_SIZE / 2.0).fill(fill));
            item = item.with(small(head.center().x, PIN_Y, self.number()).bold().middle().tone(ink));
            item = item.with(ring.opacity(if is_selected { 1.0 } else { 0.0 }));
        }
        let top = head.map_or(point(self.x, HEIGHT - 7.0), |head| head.at(0.5, 1.0));
        let stem = Part::line([top, point(self.x, HEIGHT)], if tone == Tone::Ink { Tone::Wire } else { tone }, 1.5);
        item.with(stem).label(format!("{}. {}", self.number(), self.event.title)).selectable()
    }
}

fn append_costs(picture: &mut Picture, pins: &[Pin<'_>]) {
    // If the logs are incomplete, a partition may have been without an owner for longer than they show.
    let is_partial = picture.item(UNCOVERED).is_some();
    let (y, mut labels) = (picture.size.height + COST_HEIGHT / 2.0, Vec::<Text>::new());
    for pin in pins.iter().filter(|pin| pin.event.cause != Cause::Joined) {
        let Some(length) = pin.event.ownerless_ms.filter(|ms| *ms > 0).map(wording::length) else { continue };
        let length = if is_partial { format!("At least {length}") } else { length };
        let words = if labels.is_empty() { format!("{length} without an owner") } else { length };
        let mut label = small(pin.x, y, words).tone(Tone::Bad);
        label.at.x = pin.x.min(picture.size.width - label.width());
        if labels.iter().all(|other| !other.bounds().inset(-6.0, 0.0).overlaps(label.bounds())) {
            labels.push(label);
        }
    }
    if !labels.is_empty() {
        picture.add(Item::new("costs").with_all(labels));
        picture.size.height += COST_HEIGHT;
    }
}
