//! A partition's name on a signpost: on its lane, beside its consumer, and in a broker.

use picture::{Area, Color, Dash, Font, Icon, Outline, Part, Tone};

pub const HEIGHT: f32 = 26.0;
/// The height of a tag in a low row.
pub const LOW: f32 = 18.0;
/// The height of a tag in a picture that is about the partitions themselves.
pub const LARGE: f32 = 34.0;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum State {
    #[default]
    Plain,
    Leader,
    Follower,
    /// It has no owner, or no leader.
    Unowned,
    /// A replica that is not in sync, or a partition that its consumer has lost.
    Harmed,
    /// It has just moved, or is selected.
    Moved,
    /// The place that it has just left.
    Left,
    /// The place where it is due, or where another run has it.
    Outline,
}

impl State {
    /// Whether it only marks a place, and the partition is elsewhere.
    pub fn is_ghost(self) -> bool {
        matches!(self, State::Left | State::Outline)
    }

    /// Whether something has just happened to the partition.
    pub fn is_changing(self) -> bool {
        matches!(self, State::Unowned | State::Harmed | State::Moved)
    }
}

fn font(height: f32) -> Font {
    match height {
        LARGE.. => Font::bold(15.0),
        HEIGHT.. => Font::BODY_BOLD,
        _ => Font::SMALL_BOLD,
    }
}

/// The width of a tag of this height. It is the same for all numbers with as many digits.
pub fn width(name: &str, height: f32) -> f32 {
    let evened: String = name.chars().map(|sign| if sign.is_ascii_digit() { '0' } else { sign }).collect();
    (font(height).width(&evened) + height * 0.66).ceil()
}

/// A partition's name where its topic is known, such as "P0".
pub fn short_name(number: u32) -> String {
    format!("P{number}")
}

/// Draws a tag. A leader's crown stands above it, unless it is low.
pub fn parts(area: Area, name: &str, state: State) -> Vec<Part> {
    let has_crown = state == State::Leader && area.height >= HEIGHT;
    let top = area.at(0.5, 0.0).offset(-area.height * 0.1, -7.0);
    let crown = has_crown.then(|| Part::icon(Icon::Leader, top, 13.0, Tone::Ink));
    post(area, name, state).into_iter().chain(crown).collect()
}

/// The same without a crown.
pub fn post(area: Area, name: &str, state: State) -> [Part; 2] {
    let post = Part::outline(area, Outline::Signpost);
    let (post, ink) = match state {
        State::Plain => (post.fill(Tone::Panel).stroke(Tone::Ink, 1.5), Tone::Ink),
        State::Leader => (post.fill(Tone::Ink), Tone::Panel),
        State::Follower => (post.fill(Tone::Panel).stroke(Tone::Wire, 1.5), Tone::Dim),
        State::Outline => (post.stroke(Tone::Faint, 1.5).dash(Dash::Dotted), Tone::Dim),
        State::Left => (post.fill(Color::LANE), Tone::Dim),
        State::Unowned => (post.fill(Tone::Panel).stroke(Tone::Faint, 1.5).dash(Dash::Dashed), Tone::Dim),
        State::Harmed => (post.fill(Tone::Panel).stroke(Tone::Bad, 1.5).dash(Dash::Dashed), Tone::Bad),
        State::Moved => (post.fill(Tone::Accent), Tone::Panel),
    };
    let middle = area.center().offset(-area.height * 0.1, 0.0);
    let name = font(area.height).fit(middle, &[name], area.width - area.height * 0.4);
    [post, name.middle().tone(ink).into()]
}
