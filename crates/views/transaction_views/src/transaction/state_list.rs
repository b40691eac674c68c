//! The coordinator's log in a sheet: a line for each entry, under the transactional id that is its key.

use engine::transaction::TransactionState;
use picture::{Area, Face, Item, Part, Picture, Shade, font, text};
use viewkit::{font_size, gap};

use super::call_list::LINE;
use super::chips::first_fitting;
use super::entries::{progress, tone_of};
use super::model::Model;
use super::state_log::{Entry, EntryStatus, is_decision};

const ENTRIES_MAX: usize = 12;
/// The lines above an id's entries: the name of the log, and the id.
const HEAD_LINES: usize = 2;

/// How many columns there are, and how many entries each has room for. A lone id continues in the second column.
fn shape(model: &Model<'_>, is_below: bool) -> (usize, usize) {
    let ids = &model.participants.ids;
    let known = model.input.run().last.transactions.iter().filter(|it| ids.contains(&*it.transactional_id));
    let longest = known.map(|it| it.log.len()).fold(1, usize::max).min(ENTRIES_MAX);
    let columns = if is_below && !model.input.size.is_narrow() { 2 } else { 1 };
    (columns, if ids.len() == 1 { longest.div_ceil(columns) } else { longest })
}

pub fn height(model: &Model<'_>, is_below: bool) -> f32 {
    let (columns, length) = shape(model, is_below);
    LINE * (model.participants.ids.len().div_ceil(columns) * (length + HEAD_LINES)) as f32
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area, is_below: bool, parent: &str) {
    let ((columns, length), ids) = (shape(model, is_below), &model.participants.ids);
    let cell = |block: usize, line: usize| {
        let y = area.y + LINE * (block / columns * (length + HEAD_LINES) + line) as f32;
        Area { y, height: LINE, ..area.column(block % columns, columns, 2.0 * gap::LARGE) }
    };
    for (block, id) in ids.iter().enumerate() {
        let Some(known) = model.log.transactions.iter().find(|it| *it.transactional_id == **id) else { continue };
        let [first, second] = [0, 1].map(|line| cell(block, line).inset(4.0, 0.0));
        let room = if ids.len() == 1 { area.width - 8.0 } else { first.width };
        let title = text(first.at(0.0, 0.5), "Transaction log").size(font_size::SMALL).bold();
        let whole = title.clone().then(format!(" · __transaction_state-{}", known.partition)).dim();
        let wordings = match crate::owner::of_id(model.input, id) {
            Some(owner) => [format!("For the transactional.id of {owner}"), format!("For {owner}")],
            None => [format!("transactional.id={id}"), format!("ID: {id}")],
        };
        let key = font::first_that_fits(&wordings, font_size::SMALL, Face::Sans, room);
        let head = Item::new(format!("state-key:{id}")).with_all(first_fitting([whole, title], room));
        picture.add(head.with(text(second.at(0.0, 0.5), key).size(font_size::SMALL).dim()));
        let entries = || model.log.written().filter(|entry| entry.transactional_id == *id);
        let earlier = entries().count().saturating_sub(if ids.len() == 1 { columns * length } else { length });
        for (place, entry) in entries().skip(earlier).enumerate() {
            picture.add(line(model, entry, cell(block + place / length, HEAD_LINES + place % length)).inside(parent));
        }
    }
}

fn line(model: &Model<'_>, entry: &Entry<'_>, area: Area) -> Item {
    let (name, tone, inner) = (entry.state.name(), tone_of(entry), area.inset(4.0, 0.0));
    let offset = text(inner.at(0.0, 0.5), entry.offset.to_string()).size(font_size::SMALL).mono().dim();
    let state = text(offset.at.offset(offset.width().max(16.0) + 4.0, 0.0), name).size(font_size::SMALL).bold();
    let before =
        model.log.written().rfind(|it| it.transactional_id == entry.transactional_id && it.offset < entry.offset);
    let wordings = match entry.state {
        _ if model.shows_epochs() => vec![format!("Epoch {}", entry.epoch)],
        TransactionState::Empty => vec![format!("Producer id {}, epoch {}", entry.producer_id, entry.epoch)],
        TransactionState::Ongoing => vec![format!("Adds {}", added(before, entry))],
        state
            if is_decision(state)
                && entry.status == EntryStatus::Replicated
                && before.is_some_and(|it| it.epoch < entry.epoch) =>
        {
            vec![format!("Final, raises the epoch to {}", entry.epoch), format!("Final, epoch {}", entry.epoch)]
        }
        _ => Vec::new(),
    };
    let details = wordings.into_iter().chain(progress(entry));
    let details = details.map(|words| text(inner.at(1.0, 0.5), words).size(font_size::SMALL).dim().end());
    let detail = first_fitting(details, inner.right() - state.bounds().right() - gap::SMALL);
    let tint = if is_decision(entry.state) { 1.0 } else { 0.0 };
    Item::new(format!("state:{}@{}", entry.transactional_id, entry.offset))
        .with(Part::rect(area, 6.0).fill(tone.shade(Shade::Tint)).opacity(tint))
        .with_all([offset, state.tone(tone)])
        .with_all(detail)
        .named(format!("state:{name}"), tone)
        .label(format!("{name} for {}, epoch {}", entry.transactional_id, entry.epoch))
        .cause()
}

/// The partitions that an entry adds to its transaction.
fn added(before: Option<&Entry<'_>>, entry: &Entry<'_>) -> String {
    let known = before.filter(|it| it.state == TransactionState::Ongoing).map_or(&[][..], |it| it.partitions);
    units::list(entry.partitions.iter().filter(|at| !known.contains(at)).map(ToString::to_string))
}
