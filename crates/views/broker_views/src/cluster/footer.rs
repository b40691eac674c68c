//! Draws the footer of the cluster view: topics, cross-rack traffic, and a note about hidden items.

use engine::snapshot::TopicSnapshot;
use messages::{tr, trn};
use picture::{Area, Item, ItemId, Picture, Tone};

use viewkit::{Font, font_size, logs};

use super::layout::{FOOTER_LINE, Layout};
use super::model::Model;
use super::tiling::Detail;
use super::traffic::Traffic;
use super::wires;

const GAP: f32 = 10.0;
/// The width reserved for a label such as "+250 topics".
const MORE_TOPICS: f32 = 80.0;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, traffic: &Traffic) {
    let (first, mut last) = layout.footer.split_top(FOOTER_LINE, 0.0);
    let has_two_lines = last.height > 1.0;
    last = if has_two_lines { last } else { first };
    countdown(picture, model, &mut last);
    let rates = if model.shows("rates") { cross_rack(traffic) } else { Vec::new() };
    let (note, hidden) = omitted(model, layout);
    let share = last.width / if has_two_lines && (rates.is_empty() || hidden.is_empty()) { 1.0 } else { 2.0 };
    for (item, wordings, tone) in [(note, hidden, Tone::Dim), (Item::new("cross-rack"), rates, wires::CROSS_RACK)] {
        let room = share.max(Font::SMALL.widest(wordings.last())).min(last.width);
        let Some(line) = Font::SMALL.whole(last.at(1.0, 0.5), &wordings, room) else { continue };
        last = last.split_right(line.width(), GAP).1;
        picture.add(item.with(line.end().tone(tone)).label(&wordings[0]));
    }
    topics(picture, model, if has_two_lines { first } else { last });
}

/// Draws a countdown to the next broker session expiry at the right end of `line`, and shortens `line`.
fn countdown(picture: &mut Picture, model: &Model<'_>, line: &mut Area) {
    let Some((broker, timer)) = crate::timers::next_session(model.run) else { return };
    let area;
    (area, *line) = line.split_right((line.width - 104.0).min(290.0), GAP);
    let wait = viewkit::Wait::naming(timer, format!("session:{broker}"), &broker.to_string());
    wait.draw(picture, model.input, Area { height: 22.0, ..area });
}

fn describe(topic: &TopicSnapshot) -> Vec<String> {
    let partitions = trn!(partitions = topic.partitions.len(), "{partitions} partition", "{partitions} partitions");
    let factor = format!(" · {}", tr!("replication factor {factor}", factor = topic.replication_factor));
    let minimum = topic.configs.get("min.insync.replicas");
    let minimum = minimum.map(|count| format!(" · min.insync.replicas={count}"));
    let mut wordings = minimum.map_or(Vec::new(), |minimum| vec![format!(" · {partitions}{factor}{minimum}"), minimum]);
    wordings.extend([format!(" · {partitions}{factor}"), format!(" · {partitions}"), String::new()]);
    wordings
}

/// Replaces the dots between the parts of a line with commas, for screen readers.
pub fn spoken(line: &str) -> String {
    line.replace(" · ", tr!(", " as "between details"))
}

/// Draws the topic names that fit.
fn topics(picture: &mut Picture, model: &Model<'_>, row: Area) {
    let topics = Vec::from_iter(model.topics.iter().filter_map(|topic| topic.now));

    // Without a topic, the row offers to create one.
    if topics.is_empty() {
        let offer = logs::no_topic(model.input).controls.pop().filter(|offer| offer.area.width <= row.width);
        picture.controls.extend(offer.map(|offer| {
            let width = offer.area.width;
            offer.at(Area { y: row.y - 4.0, width, height: row.height + 4.0, ..row })
        }));
        return;
    }

    // Each topic gets the longest description that fits its share of the row.
    let share = row.width / topics.len() as f32;
    let mut room = row;
    for (nth, topic) in topics.iter().enumerate() {
        let at = room.at(0.0, 0.5);
        let details = describe(topic);
        let name = Font::SMALL
            .text(at, format!("{} ", tr!("Topic")))
            .dim()
            .then(&topic.name)
            .size(font_size::SMALL)
            .bold()
            .tone(Tone::Ink);
        let name = name.fit(share.max(170.0));
        let detail = Font::SMALL.choose(&details, share - name.width() - 2.0 * GAP);
        let line = name.then(detail).dim();
        let width = line.bounds().right() - room.x;

        // Leave room to count the remaining topics, and stop at the first topic that does not fit.
        let reserved = if nth + 1 < topics.len() { MORE_TOPICS + GAP } else { 0.0 };
        if width + reserved > room.width {
            let more = trn!(count = topics.len() - nth, "+{count} topic", "+{count} topics");
            let mut item = Item::new("topics").with(Font::SMALL.text(at, &more).dim().fit(room.width)).label(more);
            item.names =
                topics[nth..].iter().map(|topic| (ItemId::topic(&topic.name).to_string(), Tone::Ink)).collect();
            picture.add(item.omitting((topics.len() - nth) as u64, "topic"));
            return;
        }
        let id = ItemId::topic(&topic.name).to_string();
        let item = Item::new(&id).with(line);
        let label = tr!("Topic {topic}", topic = topic.name) + &spoken(&details[0]);
        picture.add(item.named(id, Tone::Ink).label(label));
        room = room.split_left(width, GAP).1;
    }
}

fn cross_rack(traffic: &Traffic) -> Vec<String> {
    let [fetch, produce, replication] = traffic.cross_rack.map(|(_, rate)| messages::byte_rate(rate));
    let named = [
        tr!("fetch {rate}", rate = fetch),
        tr!("produce {rate}", rate = produce),
        tr!("replication {rate}", rate = replication),
    ];
    let flowing = named.into_iter().zip(traffic.cross_rack).filter(|(_, (_, rate))| *rate > 0);
    let rates = Vec::from_iter(flowing.map(|(words, _)| words));
    match traffic.cross_rack.iter().map(|(_, rate)| rate).sum() {
        0 => Vec::new(),
        total => vec![
            tr!("Cross-rack {rates}", rates = rates.join(" · ")),
            tr!("Cross-rack {rates}", rates = messages::byte_rate(total)),
        ],
    }
}

/// Returns the item for the "Not shown" note, and the note's long and short texts.
fn omitted(model: &Model<'_>, layout: &Layout) -> (Item, Vec<String>) {
    let plan = &layout.plan;
    let racks = if plan.has_frames { 0 } else { model.rack_count() };
    let partitions = if plan.tiling.detail < Detail::Dots { 0 } else { model.partitions().count() };
    let things = [
        (trn!(racks, "{racks} rack", "{racks} racks"), racks > 0),
        (
            trn!(partitions, "the names of {partitions} partition", "the names of {partitions} partitions"),
            partitions > 0,
        ),
        (tr!("coordinators").to_owned(), !plan.has_tabs && model.shows("coordinators")),
        (tr!("client connections").to_owned(), !plan.has_wires && !layout.seats.is_empty()),
    ];
    let things = Vec::from_iter(things.into_iter().filter_map(|(thing, is_omitted)| is_omitted.then_some(thing)));
    let wordings = vec![
        tr!("Not shown: {things}", things = things.join(tr!(", " as "list separator"))),
        tr!("Details hidden").to_owned(),
    ];
    let note = Item::new("omitted").omitting(racks as u64, "rack").omitting(partitions as u64, "partition");
    (note, if things.is_empty() { Vec::new() } else { wordings })
}
