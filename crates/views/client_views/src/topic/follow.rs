//! Follows a selected key: numbers its records in send order, and shows the order in which consumers read them.

use analysis::followed::{Arrival, Fault, Followed, LISTED_MAX, faults, latest_numbers};
use engine::Event;
use messages::{list, tr};
use parts::frame::Frame;
use parts::record::Record as Tile;
use picture::{Area, Icon, Item, Picture, Point, Text, Tone};
use viewkit::logs;
use viewkit::{Font, font_size, gap, names};
use world::Plan;

use flow::followed::{self, name, style, wordings};
use flow::model::{Consumer, Model};
use flow::words;

/// Limits for the row that shows the read order: the minimum width of a record and the maximum record count.
const CHIP_MIN: f32 = 40.0;
const CHIPS_MAX: usize = LISTED_MAX;

/// The height of one row that shows the read order.
const ROW: f32 = 58.0;

/// The label of the key, or of the producer.
fn title<'a>(followed: &Followed<'a>, model: &Model<'a>) -> &'a str {
    followed.sender.map_or(logs::key_label(followed.key), |name| model.input.subject.label(name))
}

/// Returns the records that a group has read, and will read in `future`. `None` selects all consumers without a group.
fn read_by<'a>(model: &Model<'a>, group: Option<&str>, future: &'a [Event]) -> Vec<Arrival<'a>> {
    let listens = |name: &str| model.consumers.iter().any(|each| belongs(each, group) && each.name == name);
    let arrivals = |followed: &Followed<'a>| followed.arrivals([model.run.past, future], &listens);
    model.followed.as_ref().map(arrivals).unwrap_or_default()
}

/// Returns the key of these records if they all have the same key.
fn shared_key<'a>(arrivals: &[Arrival<'a>]) -> Option<&'a str> {
    let key = logs::key_of(arrivals.first()?.record)?;
    arrivals.iter().all(|read| logs::key_of(read.record) == Some(key)).then_some(key)
}

fn belongs(consumer: &Consumer<'_>, group: Option<&str>) -> bool {
    consumer.group == group || consumer.group.or(Some(consumer.name)) == group
}

/// Returns the visible groups. Consumers without a group are combined as `None`, unless they read the same log.
fn groups<'a>(model: &Model<'a>) -> Vec<Option<&'a str>> {
    let mut logs = model.topics.iter().flat_map(|topic| topic.lanes());
    let share_log = logs.any(|log| model.readers_of(&log).filter(|it| !model.readers[*it].is_group).count() > 1);
    names::distinct(model.consumers.iter().map(|consumer| consumer.group.or(share_log.then_some(consumer.name))))
}

/// Returns the groups whose read order is shown.
///
/// These are the first group, and every other group that reads a followed record.
fn listed_groups<'a>(model: &Model<'a>) -> Vec<Option<&'a str>> {
    if model.followed.is_none() {
        return Vec::new();
    }
    let mut groups = groups(model);
    let first = groups.first().copied();
    groups.retain(|group| Some(*group) == first || !read_by(model, *group, model.run.future).is_empty());
    groups
}

/// Returns the total height of the rows that list the records in read order.
pub fn rows_height(model: &Model<'_>) -> f32 {
    ((ROW + gap::SMALL) * listed_groups(model).len() as f32 - gap::SMALL).max(0.0)
}

/// Returns the name for a group's row, unless all consumers belong to that group.
fn reader_name(model: &Model<'_>, group: Option<&str>) -> Option<String> {
    let subject = model.input.subject;
    let members = Vec::from_iter(model.consumers.iter().filter(|it| belongs(it, group)).map(|it| it.name));
    (members.len() < model.consumers.len()).then(|| match group {
        Some(group) if members != [group] => words::group(group),
        _ => list(members.iter().map(|name| subject.label(name).to_owned())),
    })
}

/// Draws the order in which each group read the followed records.
pub fn draw<'a>(picture: &mut Picture, model: &Model<'a>, plan: &Plan<'_>) {
    let Some(followed) = &model.followed else { return };
    let tone = followed::tone(followed, model.run);
    logs::keep_name(picture, &name(followed.key), plan.logs(), tone);
    let Some(area) = plan.footer else { return logs::keep_name(picture, "received", plan.logs(), tone) };
    let groups = listed_groups(model);
    for (place, &group) in groups.iter().enumerate() {
        let row = area.row(place, groups.len(), gap::SMALL);
        draw_row(picture, model, plan, group, row);
    }
}

/// Draws the followed records in the order in which a group read them, and says whether that matches the send order.
fn draw_row<'a>(picture: &mut Picture, model: &Model<'a>, plan: &Plan<'_>, group: Option<&str>, area: Area) {
    let Some(followed) = &model.followed else { return };
    let key = title(followed, model);
    let arrivals = read_by(model, group, &[]);
    let faults = faults(&arrivals);
    let numbers = latest_numbers(&arrivals);

    // The verdict names the most serious fault. A gap in the numbers is only a warning.
    let (head, row) = area.inset(12.0, 4.0).split_top(17.0, 6.0);
    let (verdict, tone) = match (faults.iter().flatten().max().copied(), arrivals.first().zip(arrivals.last())) {
        (Some(Fault::Duplicate), _) => (tr!("Duplicates"), Tone::Bad),
        (Some(Fault::OutOfOrder), _) => (tr!("Out of order"), Tone::Bad),
        (None, None) => (tr!("Nothing yet"), Tone::Dim),
        (None, Some((first, last))) if last.number - first.number >= arrivals.len() => (tr!("With a gap"), Tone::Warn),
        (None, Some(_)) => (tr!("In order"), Tone::Good),
    };
    let outcome = Font::BODY_BOLD.text(head.at(1.0, 0.5), verdict).tone(tone).end();

    // Lessons refer to the first group's row as `received`. The title gets the width that the verdict leaves.
    let is_first = model.consumers.first().is_none_or(|first| belongs(first, group));
    let id = if is_first { "received".to_owned() } else { format!("received-by:{}", group.unwrap_or_default()) };
    let title = row_title(model, followed, group, &arrivals, head.at(0.0, 0.5));
    let title = title.fit(head.width - (outcome.width() + gap::SMALL).max(100.0));
    let item = Item::new(&id).with(Frame::default().outline(area)).with(title);
    let item = item.with(outcome).named(&id, followed::tone(followed, model.run));
    picture.add(item.label(tr!("Records of {key} as they were read: {numbers}. {verdict}")));

    // Count the slots for the whole run, so that records keep their size as more of them arrive.
    let expected = read_by(model, group, model.run.future).len().max(arrivals.len());
    let fewest = (row.width / 130.0) as usize;
    let most = (row.width / CHIP_MIN) as usize;
    let slots = expected.max(fewest).min(most).clamp(1, CHIPS_MAX);

    // Draw the latest reads. Each record moves in from its slot in the log.
    let shown = arrivals.iter().zip(faults).skip(arrivals.len().saturating_sub(slots));
    for (place, (read, fault)) in shown.enumerate() {
        let slot = row.column(place, slots, 5.0);
        let sign = fault.map(|_| (Icon::Alert, Tone::Bad));
        let tile =
            Tile { key: wordings(read.record, read.number), sign, ..Tile::new("", style(read.record, model.run)) };
        let lane =
            model.place_of_topic(&read.partition.topic).and_then(|topic| plan.lane((topic, read.partition.partition)));
        let source = lane.map_or(plan.logs(), |lane| lane.row.place(read.offset));
        let item = Item::new(format!("received:{}:{}", read.event, read.offset)).with_all(tile.parts(slot));
        picture.add(item.enters_from(source.center()).floating());
    }
}

/// Returns the title of a read-order row, which names the group or else the followed records.
fn row_title<'a>(
    model: &Model<'a>,
    followed: &Followed<'a>,
    group: Option<&str>,
    arrivals: &[Arrival<'_>],
    at: Point,
) -> Text {
    let records = match (followed.sender, shared_key(arrivals)) {
        (Some(_), Some(key)) => tr!("Key {key}"),
        (Some(_), None) => tr!("What {producer} sent", producer = title(followed, model)),
        (None, _) if followed.key.is_none() => tr!("Keyless data").to_owned(),
        _ => title(followed, model).to_owned(),
    };
    let (name, message) = match reader_name(model, group) {
        // Translators: The value is a label such as "Group billing", or the names of one or more consumers.
        Some(reader) => (reader, tr!("{reader} read in this order", reader = words::NAME)),
        // Translators: The short form of "{records} was read in this order".
        None if model.input.size.is_narrow() => (records, tr!("{records}, as read", records = words::NAME)),
        // Translators: The value is a key, or a label such as "Key a", "Keyless data" or "What app sent".
        None => (records, tr!("{records} was read in this order", records = words::NAME)),
    };
    let (before, after) = words::around_name(&message);
    let text = match before {
        "" => Font::BODY_BOLD.text(at, name),
        _ => Font::SMALL.text(at, before).then(name).size(font_size::BODY).bold(),
    };
    text.tone(followed::tone(followed, model.run)).then(after).size(font_size::SMALL)
}
