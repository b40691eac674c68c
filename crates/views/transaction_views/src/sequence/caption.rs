//! Wraps the label of a message's arrow into lines.

use engine::event::Api;
use picture::{Face, Tone, font};
use viewkit::Font;

use super::excerpt::Message;
use super::frame::{Density, Frame};

pub const LINE: f32 = 15.0;
const LINES_MAX: usize = 5;
/// The minimum combined length of the two ends of an arrow that stay visible to the left and right of its label.
pub const STUBS: f32 = 26.0;

#[derive(Clone, Debug, Default)]
pub struct Caption {
    pub name: String,
    /// The label's lines. The first is drawn next to `name`. The list is empty if the label is hidden.
    pub lines: Vec<String>,
}

impl Caption {
    /// Lays out the label for an arrow of this length. The message name may be wider than the arrow.
    pub fn new(message: &Message<'_>, frame: &Frame, length: f32) -> Caption {
        let pitch = frame.pitch();
        let most = frame.rows.width - frame.gutter - 8.0;
        let phrases = &message.contents;
        let room = if message.wordings.len() > 1 { pitch.max(84.0) + 30.0 } else { most };
        let name = Font::SMALL_BOLD.choose(&message.wordings, room);
        let in_one_line = |count: usize| Caption {
            name: if message.is_response() && count > 0 { format!("{name}:") } else { name.clone() },
            lines: vec![format!(" {}", phrases[..count].join(", ")).trim_end().to_owned()],
        };
        let within = |room: f32| in_one_line(phrases.len()).wrapped(message, (room - 4.0).max(104.0), most);
        // Never show only part of an assignment or offset list, because it would look complete.
        let fewest = if matches!(message.view.api, Api::Produce | Api::EndTxn) { 1 } else { phrases.len() };
        let fitting = match frame.density {
            Density::Roomy => Some(within(pitch)).filter(|it| it.lines.len() <= 2 && it.width() <= pitch),
            Density::Bare if message.tone == Tone::Dim && message.view.batches.is_empty() => Some(Caption::default()),
            _ => (fewest..=phrases.len()).map(in_one_line).take_while(|it| it.width() + STUBS <= length).last(),
        };
        fitting.unwrap_or_else(|| if frame.density == Density::Roomy { within(length) } else { in_one_line(0) })
    }

    pub fn width(&self) -> f32 {
        let first = Font::SMALL_BOLD.width(&self.name) + Font::SMALL.widest(self.lines.first());
        first.max(Font::SMALL.widest(&self.lines))
    }

    fn wrapped(self, message: &Message<'_>, room: f32, most: f32) -> Caption {
        if self.width() <= room {
            return self;
        }
        let name_width = Font::SMALL_BOLD.width(&self.name);
        let phrases = &message.contents;
        let width = |words: &str| Font::SMALL.width(words);
        let mut lines = vec![String::new()];
        let room = room.max(name_width);
        for phrase in phrases {
            let last = lines.len() - 1;
            let longer = format!("{}{} {phrase}", lines[last], if lines[last].is_empty() { "" } else { "," });
            // A request's fields stay together below its name, except for the keys of its records.
            let may_follow_name = last == 0 && (message.is_response() || phrase.starts_with('['));
            if (last > 0 && width(&longer) <= room) || (may_follow_name && name_width + width(&longer) <= room) {
                lines[last] = longer;
            } else {
                // Make the label wider than `room` only if it would otherwise be truncated or need too many lines.
                let wrap = |room: f32, lines| font::wrap(phrase, font::SIZE_MIN, Face::Sans, room.min(most), lines);
                let tight = Some(wrap(room, 2)).filter(|it| phrases.len() <= 2 && it.join(" ") == *phrase);
                lines.extend(tight.unwrap_or_else(|| wrap(room + 48.0, 3)));
            }
        }
        if lines.len() > LINES_MAX {
            lines.truncate(LINES_MAX - 1);
            lines.push("and more".to_owned());
        }
        Caption { lines, ..self }
    }
}
