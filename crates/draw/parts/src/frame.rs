//! A quiet outline with a title, around a topic, a group or a broker.

use picture::{Area, Font, Icon, Part, Shade, Tone};

use crate::Status;

/// The height of the title's line, from the top edge on.
pub const HEADER: f32 = 34.0;
pub const PADDING: f32 = 12.0;
const ICON_ROOM: f32 = 22.0;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum State {
    #[default]
    Plain,
    Selected,
    Down,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Frame {
    /// Wordings of the title, the longest first.
    pub title: Vec<String>,
    /// What follows the title if there is room, such as "topic".
    pub note: Option<Status>,
    pub icon: Option<Icon>,
    pub state: State,
}

impl Frame {
    pub fn new(title: impl Into<String>, note: Option<Status>) -> Frame {
        Frame { title: vec![title.into()], note, ..Frame::default() }
    }

    /// The width of its icon and its longest title in a wide frame. All digits count as equally wide, so that numbered
    /// frames of one size look alike.
    pub fn title_width(&self) -> f32 {
        let title = self.title.first().map(|title| title.replace(|sign: char| sign.is_ascii_digit(), "4"));
        self.icon.map_or(0.0, |_| ICON_ROOM) + Font::bold(15.0).widest(title.as_ref())
    }

    pub fn outline(&self, area: Area) -> Part {
        let outline = Part::rect(area, (area.height * 0.3).min(18.0));
        match self.state {
            State::Plain => outline.fill(Tone::Panel).stroke(Tone::Line, 1.25),
            State::Selected => outline.fill(Tone::Panel).stroke(Tone::Accent, 2.0),
            State::Down => outline.fill(Tone::Bad.shade(Shade::Trace)).stroke(Tone::Bad.shade(Shade::Soft), 1.25),
        }
    }

    /// Draws the outline, with the title and the note in `line`. Also returns the rest of that line.
    pub fn parts(&self, area: Area, mut line: Area) -> (Vec<Part>, Area) {
        let mut parts = vec![self.outline(area)];

        // A note that is not dim matters more than the full title.
        let urgent = self.note.as_ref().filter(|note| note.tone != Tone::Dim);
        let kept = urgent.map_or(0.0, |note| Font::SMALL.widest(note.wordings.last()) + 7.0);
        let kept = if kept + Font::BODY_BOLD.widest(self.title.last()) <= line.width { kept } else { 0.0 };
        let room = line.width - kept;

        // In a narrow frame, the title is set smaller, and then the icon gives way.
        let size = if self.title_width() <= room { Font::bold(15.0) } else { Font::BODY_BOLD };
        let has_room = size.widest(self.title.first()) + ICON_ROOM <= room || self.state == State::Down;
        if let Some(icon) = self.icon.filter(|_| has_room) {
            let tone = if self.state == State::Down { Tone::Bad } else { Tone::Dim };
            parts.push(Part::icon(icon, line.at(0.0, 0.5).offset(7.0, 0.0), 15.0, tone));
            line = line.split_left(ICON_ROOM, 0.0).1;
        }
        let title = size
            .left(line.split_right(kept.min(line.width - size.widest(self.title.last())).max(0.0), 0.0).1, &self.title);

        // The note continues the title's text, so that a wider font cannot make the two collide.
        let with_note = self.note.as_ref().and_then(|note| {
            let styles = [(Font::BODY.size, "\u{a0}\u{a0}"), (Font::SMALL.size, "\u{a0}")];
            let mut lines = styles.iter().flat_map(|(size, gap)| {
                note.wordings
                    .iter()
                    .map(|words| title.clone().then(format!("{}{words}", *gap)).size(*size).tone(note.tone))
            });
            lines.find(|text| text.width() <= line.width)
        });
        let text = with_note.unwrap_or(title);
        line = line.split_left(text.width(), 6.0).1;
        parts.push(text.into());
        (parts, line)
    }
}
