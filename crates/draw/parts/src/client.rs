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

/// Draws an avatar. One that waits leaves room for its [`ring`].
pub fn avatar(face: &Face, center: Point, radius: f32, state: State, is_waiting: bool) -> Vec<Part> {
    let core = if is_waiting { radius * 0.8 } else { radius };
    let disc = Part::circle(center, core);
    let broken = |disc: Part| disc.fill(Tone::Bad.shade(Shade::Wash)).stroke(Tone::Bad, 1.5).dash(Dash::Dashed);
    let (disc, ink, sign) = match state {
        State::Running => (disc.fill(Tone::Ink), Tone::Panel, None),
        State::New => (disc.fill(Tone::Accent), Tone::Panel, None),
        State::Paused => (disc.fill(Tone::Lane.shade(Shade::Tint)), Tone::Dim, Some((Icon::Pause, Tone::Dim))),
        State::Crashed => (broken(disc), Tone::Dim, Some((Icon::Bolt, Tone::Bad))),
        State::Fenced => (broken(disc), Tone::Dim, Some((Icon::Ban, Tone::Bad))),
        State::Absent => (disc.stroke(Tone::Wire, 1.5).dash(Dash::Dashed), Tone::Dim, None),
    };
    let mut parts = vec![disc, face.part(center, core * 1.08, ink)];
    if let Some((icon, tone)) = sign {
        let size = (radius * 0.42).max(6.5);
        let at = center.offset(radius - size, size - radius).offset(2.0, -2.0);
        parts.push(Part::circle(at, size).fill(tone).stroke(Tone::Panel, 1.5));
        let sign = Part::icon(icon, at, size * 1.15, Tone::Panel);
        parts.push(if icon == Icon::Bolt { sign.fill(Tone::Panel) } else { sign.stroke(Tone::Panel, 2.8) });
    }
    parts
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
