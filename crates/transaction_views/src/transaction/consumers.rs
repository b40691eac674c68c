//! A card for each isolation level, with the records that its consumers have and those that they wait for.

use picture::{Area, Dash, Face, Item, Part, Picture, Tone, font, marks, text};

use super::chips::{self, first_fitting};
use super::consumer_set::{ConsumerSet, Delivery, Receipt};
use super::lane::Track;
use super::model::Model;
use super::partition::fate;

/// Consumers that a caption can name, at most.
const NAMED_MAX: usize = 8;
/// Records in a card, at most.
const ROWS_MAX: usize = 8;
/// The width from which two records can share a row.
const PAIR_MIN: f32 = 160.0;

/// Draws the card of one consumer set.
pub fn draw(
    picture: &mut Picture,
    model: &Model<'_>,
    consumer_set: &ConsumerSet<'_>,
    area: Area,
    tracks: &[Track<'_>],
) {
    let id = format!("consumers:{}", consumer_set.level());
    let tone = if consumer_set.is_read_committed { Tone::Accent } else { Tone::Ink };
    let who = match consumer_set.names[..] {
        [_] => "Consumer".to_owned(),
        _ => units::count(consumer_set.names.len(), "consumer"),
    };
    let mut card = Item::new(&id).with(marks::card(area)).named(&id, tone);
    card =
        consumer_set.names.iter().take(NAMED_MAX).fold(card, |card, name| card.named(format!("consumer:{name}"), tone));
    let line = |row: Area, word: &str, size: f32| text(row.at(0.0, 0.5), word).size(size);
    let list;
    if area.height >= 190.0 {
        let inner = area.inset(10.0, 10.0);
        let (header, rest) = inner.split_top(40.0, 6.0);
        let (footer, rest) = rest.split_bottom(52.0, 4.0);
        let (count, unit) = footer.split_top(34.0, 0.0);
        card = card.with_all([
            line(header.row(0, 2, 0.0), &who, 12.0).dim(),
            line(header.row(1, 2, 0.0), consumer_set.level(), 13.0).bold().tone(tone),
            line(count, &consumer_set.tally(), 26.0).bold().tone(tone).fit(inner.width),
            line(unit, "records received", 12.0).dim(),
        ]);
        list = rest;
    } else {
        let inner = area.inset(5.0, 2.0);
        let (header, mut rest) = inner.split_top(22.0, 0.0);
        let title = line(header.inset(1.0, 0.0), consumer_set.level(), 12.0).bold().tone(tone);
        let tally = |word: String| text(header.at(1.0, 0.5), word).size(12.0).bold().end().tone(tone);
        let short = tally(consumer_set.tally().replace(" of ", "/"));
        let title = title.fit(header.width - 2.0 - if area.height >= 100.0 { 0.0 } else { short.width() });
        let mut count = first_fitting([tally(consumer_set.tally()), short], header.width - title.width() - 1.5);
        if area.height >= 100.0 {
            let (footer, above) = rest.split_bottom(24.0, 0.0);
            let large = line(footer.inset(1.0, 0.0), &consumer_set.tally(), 15.0).bold().tone(tone);
            count = first_fitting([large.clone().then(" received").size(12.0).dim(), large], footer.width - 2.0);
            rest = above;
        }
        card = card.with(title).with_all(count);
        list = rest.split_bottom(3.0, 0.0).1;
    }
    picture.add(card.label(format!("{who} with {}: {} records received", consumer_set.level(), consumer_set.tally())));
    receipts(picture, model, consumer_set, list, tracks);
}

/// The rows of a card: records, each with the number that it stands for. Past what fits, those that have not been
/// received share one row for each reason, and the others stand in up to `columns` columns.
fn rows<'a>(consumer_set: &'a ConsumerSet<'a>, room: usize, columns: usize) -> Vec<Vec<(&'a Receipt<'a>, usize)>> {
    if consumer_set.receipts.len() <= room {
        return consumer_set.receipts.iter().map(|receipt| vec![(receipt, 1)]).collect();
    }
    let with = |deliveries: &'static [Delivery]| {
        consumer_set.receipts.iter().filter(|receipt| deliveries.contains(&receipt.delivery))
    };
    let reasons: [&[Delivery]; 3] =
        [&[Delivery::AwaitsMarker, Delivery::Held], &[Delivery::Skipped], &[Delivery::NotFetched]];
    let absent = reasons.into_iter().filter_map(|reason| Some((with(reason).next()?, with(reason).count())));
    let absent: Vec<_> = absent.take(room.saturating_sub(usize::from(consumer_set.received > 0))).collect();
    let received: Vec<_> = with(&[Delivery::Received]).map(|receipt| (receipt, 1)).collect();
    let room = room - absent.len();
    let columns = if received.len() > room { columns } else { 1 };
    let newest = received[received.len().saturating_sub(room * columns)..].chunks(columns);
    newest.map(<[_]>::to_vec).chain(absent.into_iter().map(|row| vec![row])).collect()
}

fn receipts(
    picture: &mut Picture,
    model: &Model<'_>,
    consumer_set: &ConsumerSet<'_>,
    area: Area,
    tracks: &[Track<'_>],
) {
    let expected: usize = model.partitions.iter().map(|partition| partition.records.len()).sum();
    let gap = if area.height >= 100.0 && expected <= 3 { 8.0 } else { 2.0 };
    let room = expected.clamp(2, ROWS_MAX).min(((area.height + gap) / (18.0 + gap)) as usize);
    let height = ((area.height + gap) / room.max(1) as f32 - gap).min(56.0);
    let rows = rows(consumer_set, room, if area.width >= PAIR_MIN { 2 } else { 1 });
    let cells = rows.iter().enumerate().flat_map(|(index, row)| {
        let line = Area::new(area.x, area.y + index as f32 * (height + gap), area.width, height);
        row.iter().enumerate().map(move |(column, entry)| (line.column(column, row.len(), gap), *entry))
    });
    for (cell, (receipt, count)) in cells {
        let (record, partition) = (receipt.record, &model.partitions[receipt.lane]);
        let id = partition.item_id(&format!("{}:{:?}", consumer_set.level(), receipt.delivery), record.offset);
        let item = if receipt.delivery == Delivery::Received {
            let source =
                tracks.get(receipt.lane).map(|track| track.slots.get(record.offset).unwrap_or(track.lane.cells));
            let item = Item::new(id).with_all(chips::chip(model, cell, &record.record, fate(record))).floating();
            let item = item.label(format!("Received {}", chips::describe(&record.record, fate(record))));
            source.into_iter().fold(item, |item, slot| item.enters_from(slot.center()))
        } else {
            let wordings = reason(receipt.delivery, count, consumer_set.total.is_some());
            let subject = if count == 1 { chips::key_of(&record.record) } else { "Records" };
            outline(Item::new(id).label(format!("{subject}: {}", wordings[0])), &wordings, cell)
        };
        picture.add(item.inside(format!("consumers:{}", consumer_set.level())));
    }
}

/// Why records have not been received: a long wording and a short one.
fn reason(delivery: Delivery, count: usize, is_count_exact: bool) -> [String; 2] {
    let (several, one) = match delivery {
        Delivery::Skipped => ("skipped", ["Aborted, so skipped", "Skipped"]),
        Delivery::AwaitsMarker => ("held back", ["Waiting for the marker", "Waiting for marker"]),
        Delivery::Held => ("held back", ["Waiting for the LSO", "Waiting for LSO"]),
        Delivery::NotFetched | Delivery::Received => ("not fetched", ["Not fetched yet", "Not fetched"]),
    };
    match count {
        1 => one.map(str::to_owned),
        _ if is_count_exact => [format!("{count} records {several}"), format!("{count} {several}")],
        _ => [format!("Others {several}"), format!("More {several}")],
    }
}

fn outline(item: Item, wordings: &[String], cell: Area) -> Item {
    let room = cell.width - 6.0;
    let lines = if cell.height >= 36.0 {
        font::wrap(&wordings[0], 12.0, Face::Sans, room.min(96.0), 2)
    } else {
        vec![font::first_that_fits(wordings, 12.0, Face::Sans, room)]
    };
    let top = cell.center().offset(0.0, -8.0 * (lines.len() as f32 - 1.0));
    let line = |(row, line): (usize, &String)| text(top.offset(0.0, 16.0 * row as f32), line).size(12.0).dim().middle();
    item.with(Part::rect(cell, (cell.height * 0.25).min(11.0)).stroke(Tone::Faint, 1.0).dash(Dash::Dashed).opacity(0.7))
        .with_all(lines.iter().enumerate().map(line))
}
