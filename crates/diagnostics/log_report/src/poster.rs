//! Draws an incident as one exportable picture with the diagnosis, the timeline and the numbered events.
//! An incident is what the logs show about one consumer group or transactional id.

use client_logs::incident::Incident;
use picture::{Face, Item, Picture, Size, Tone, font, point, text};
use viewkit::font_size;

use crate::{timeline, wording};

const MARGIN: f32 = 16.0;
const EVENTS_MAX: usize = 20;
const PARAGRAPH_LINES_MAX: usize = 12;

/// Draws the incident at the given width. The height depends on the content. No log line is included.
pub fn poster(incident: &Incident, width: f32) -> Picture {
    let mut poster = Picture { summary: incident.headline.clone(), ..Picture::new(Size::new(width, MARGIN)) };
    let tone = wording::tone(incident.main, incident.certain);
    append(&mut poster, &incident.headline, font_size::HEADLINE, tone);
    append(&mut poster, &incident.detail, font_size::BODY, Tone::Dim);
    if !incident.certain {
        append(&mut poster, &wording::doubt(&incident.candidates), font_size::HEADLINE, tone);
        append(&mut poster, incident.missing.as_deref().unwrap_or_default(), font_size::BODY, Tone::Ink);
    }
    poster.size.height += MARGIN;
    if let Some(drawn) = timeline(incident, incident.main_event, width - 2.0 * MARGIN) {
        let top = poster.size.height;
        drawn.items.iter().for_each(|item| poster.add(Item::clone(item).moved(MARGIN, top)));
        poster.size.height += drawn.size.height + MARGIN;
    }
    append_events(&mut poster, incident);
    poster.size.height = (poster.size.height + MARGIN).ceil();
    poster
}

fn append_events(poster: &mut Picture, incident: &Incident) {
    append(poster, &wording::event_count(incident), font_size::HEADING, Tone::Ink);
    let left_out = incident.events.len().saturating_sub(EVENTS_MAX);
    let first = incident.main_event.saturating_sub(EVENTS_MAX / 2).min(left_out);
    for (index, event) in incident.events.iter().enumerate().skip(first).take(EVENTS_MAX) {
        let is_certain = event.candidates.is_empty();
        let time = event.time_ms.map(|time| format!(" at {}", wording::clock(time))).unwrap_or_default();
        let line = format!("{}. {}{time}{}", index + 1, event.title, if is_certain { "" } else { " (not certain)" });
        append(poster, &line, font_size::BODY, wording::tone(event.cause, is_certain));
    }
    if left_out > 0 {
        append(poster, &format!("{} more not shown", units::grouped(left_out)), font_size::BODY, Tone::Dim);
    }
}

/// Adds a paragraph at the bottom. Anything larger than body text is bold.
fn append(poster: &mut Picture, words: &str, size: f32, tone: Tone) {
    let face = if size > font_size::BODY { Face::Bold } else { Face::Sans };
    let pitch = size * 1.5;
    for line in font::wrap(words, size, face, poster.size.width - 2.0 * MARGIN, PARAGRAPH_LINES_MAX) {
        let line = text(point(MARGIN, poster.size.height + pitch / 2.0), line).size(size).tone(tone);
        let id = format!("line:{}", poster.items.len());
        poster.add(Item::new(id).with(if face.is_bold() { line.bold() } else { line }));
        poster.size.height += pitch;
    }
}
