//! A producer, a consumer or a service as a round avatar.

use std::f32::consts::TAU;

use picture::{Color, Dash, Icon, Part, Point, Shade, Tone};

use crate::Face;

const ARC_POINTS: u8 = 24;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum State {
    #[default]
    Running,
    /// It has just been given partitions, or has just been told to do something.
    New,
    /// It is frozen, or does not poll.
    Paused,
    Crashed,
    /// Kafka refuses it.
    Fenced,
    /// It has closed, or will start later.
    Absent,
}

/// Draws an avatar. One that waits has a [`ring`], with the share of its wait that remains.
pub fn avatar(face: &Face, center: Point, radius: f32, state: State, wait: Option<f32>) -> Vec<Part> {
    let core = if wait.is_some() { radius * 0.8 } else { radius };
    let (disc, ink) = paint(Part::circle(center, core), state);
    let mut parts = vec![disc, face.part(center, core * 1.08, ink)];
    parts.extend(wait.into_iter().flat_map(|left| ring(center, radius, left)));
    parts.extend(sign(center, radius, state));
    parts
}

/// Colors a shape that stands for a client. Also returns the tone of the face on it.
pub(crate) fn paint(shape: Part, state: State) -> (Part, Tone) {
    let broken = |shape: Part| shape.fill(Tone::Bad.shade(Shade::Wash)).stroke(Tone::Bad, 1.5).dash(Dash::Dashed);
    match state {
        State::Running => (shape.fill(Tone::Ink), Tone::Panel),
        State::New => (shape.fill(Tone::Accent), Tone::Panel),
        State::Paused => (shape.fill(Tone::Lane.shade(Shade::Tint)), Tone::Dim),
        State::Crashed | State::Fenced => (broken(shape), Tone::Dim),
        State::Absent => (shape.stroke(Tone::Wire, 1.5).dash(Dash::Dashed), Tone::Dim),
    }
}

/// The small disc on an avatar's corner that says why it has stopped.
fn sign(center: Point, radius: f32, state: State) -> Vec<Part> {
    let (icon, tone) = match state {
        State::Paused => (Icon::Pause, Tone::Dim),
        State::Crashed => (Icon::Bolt, Tone::Bad),
        State::Fenced => (Icon::Ban, Tone::Bad),
        State::Running | State::New | State::Absent => return Vec::new(),
    };
    let size = (radius * 0.42).max(6.5);
    let at = center.offset(radius - size, size - radius).offset(2.0, -2.0);
    let mark = Part::icon(icon, at, size * 1.15, Tone::Panel);
    let mark = if icon == Icon::Bolt { mark.fill(Tone::Panel) } else { mark.stroke(Tone::Panel, 2.8) };
    vec![Part::circle(at, size).fill(tone).stroke(Tone::Panel, 1.5), mark]
}

/// A ring that empties as a wait passes. `left` is the share of the time that remains.
pub fn ring(center: Point, radius: f32, left: f32) -> [Part; 2] {
    let at = |index: u8| {
        let (sin, cos) = (TAU * left * f32::from(index) / f32::from(ARC_POINTS)).sin_cos();
        center.offset(radius * sin, -radius * cos)
    };
    let track = Part::circle(center, radius).stroke(Tone::Warn.shade(Shade::Tint), 3.0);
    let arc = Part::line(Vec::from_iter((0..=ARC_POINTS).map(at)), Color(Tone::Warn, Shade::Vivid), 3.0);
    [track, arc]
}
