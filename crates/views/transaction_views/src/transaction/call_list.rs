//! A producer's latest calls, as a list or as its status.

use analysis::call::Progress;
use messages::tr;
use parts::Status;
use parts::frame::Frame;
use picture::{Area, Font, Item, Part, Picture, Shade, Tone};

use super::calls::{self, Line};
use super::model::Model;

const LINE: f32 = 19.0;
const TITLE: f32 = 28.0;

fn code(line: &Line<'_>) -> String {
    let method = line.call.method();
    match (line.count, line.key) {
        (1, Some(key)) => format!("{method}({key})"),
        (1, None) => format!("{method}()"),
        (count, _) => format!("{method}() × {count}"),
    }
}

/// The wordings of a call's exception. "KafkaException" would say nothing without its suffix.
fn exception(name: &str) -> Status {
    Status::new(name, Tone::Bad).or(name.strip_suffix("Exception").filter(|stem| stem.len() > 8).unwrap_or(name))
}

pub fn status(line: &Line<'_>) -> Status {
    let tone = if line.progress == Progress::Waiting { Tone::Accent } else { Tone::Dim };
    let verb = line.call.method().trim_end_matches("Transactions").trim_end_matches("Transaction");
    line.exception().map_or_else(|| Status::new(code(line), tone).or(format!("{verb}()")), exception)
}

/// What has come of a call: its exception, its progress, or the epoch or the offset that it got.
fn result(model: &Model<'_>, line: &Line<'_>) -> Status {
    if let Some(name) = line.exception() {
        return exception(name);
    }
    let words = match (line.sequel, line.epoch.filter(|_| model.shows_epochs()), line.offset) {
        (Some(sequel), ..) => sequel.to_owned(),
        _ if line.progress == Progress::Waiting => tr!("waiting").to_owned(),
        (_, Some(epoch), _) => tr!("got epoch {epoch}"),
        (.., Some(offset)) => tr!("offset {offset}"),
        _ => String::new(),
    };
    Status::new(words, Tone::Dim)
}

/// Draws the latest calls that fit in a frame, with the newest one highlighted.
pub fn draw(picture: &mut Picture, model: &Model<'_>, name: &str, area: Area) {
    let id = format!("calls:{name}");
    let (title, list) = area.inset(6.0, 4.0).split_top(TITLE - 4.0, 0.0);
    // Translators: Follows the name of a producer, above a list of its calls.
    let frame = Frame::new(model.title(name), Some(Status::new(tr!("calls" as "after a name"), Tone::Dim)));
    let label = tr!("Calls of {producer}", producer = model.title(name));
    picture.add(Item::new(&id).with_all(frame.parts(area, title.inset(7.0, 0.0)).0).label(label));

    let lines = calls::listing(name, model.past);
    let rows = (list.height / LINE) as usize;
    let shown = &lines[lines.len().saturating_sub(rows)..];
    for (row, line) in shown.iter().enumerate() {
        let is_last = row + 1 == shown.len();
        let cell = list.row(row, rows, 0.0);
        let inner = cell.inset(7.0, 0.0);
        let result = result(model, line);
        let tone = if result.tone == Tone::Bad { Tone::Bad } else { Tone::Accent };

        // An exception matters more than the whole name of its call.
        let least = if result.tone == Tone::Bad { 50.0 } else { Font::mono(12.0).width(&code(line)) };
        let outcome = Font::SMALL.whole(inner.at(1.0, 0.5), &result.wordings, inner.width - least - 6.0);
        let room = inner.split_right(outcome.as_ref().map_or(0.0, picture::Text::width), 6.0).1;
        let call =
            Font::mono(12.0).left(room, &status(&Line { progress: Progress::Returned, ..line.clone() }).wordings);
        let method = line.call.method();
        let label = match line.exception() {
            Some(exception) => tr!("{method}() failed with {exception}"),
            None if line.progress == Progress::Waiting => tr!("{method}() is waiting"),
            None => tr!("{method}() returned"),
        };
        let item = Item::new(format!("call:{}", line.event))
            .with(Part::rect(cell, 7.0).fill(tone.shade(Shade::Wash)).opacity(if is_last { 1.0 } else { 0.0 }))
            .with(call.tone(if is_last { tone } else { Tone::Dim }))
            .with_all(outcome.map(|outcome| outcome.end().tone(result.tone)));
        let item = item.label(label).cause().inside(&id);
        picture.add(if is_last { item.named(format!("call:{name}"), tone) } else { item });
    }
}
