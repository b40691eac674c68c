//! A tile for each replica, and the crown that travels to each partition's leader.

use moves::actions;
use moves::actions::Verb;
use picture::{Area, Dash, Face, Icon, Item, ItemId, Part, Picture, Point, Shade, Size, Text, Tone, font, point, text};
use viewkit::{Offers, font_size, logs, verb_entry};

use super::layout::Layout;
use super::model::{Model, PartitionKey, Replica, Role};

const LINE: f32 = 15.0;
const SIGN: f32 = 8.0;

/// Where the contents of a tile go. All tiles of one size have the same form.
struct Form {
    /// The center and size of the crown.
    crown: Option<(Point, f32)>,
    sign: Point,
    name: Area,
    name_size: f32,
    /// How many lines of details fit under the name.
    lines: usize,
    /// Whether it spells out its partition and its role, as far as they fit.
    is_worded: bool,
}

impl Form {
    fn worded(model: &Model<'_>, replica: Replica<'_>, area: Area) -> Form {
        let has_role = model.is_replicated() || replica.role != Role::Leader;
        let wanted = if model.shows("offsets") { 3 } else { usize::from(has_role || model.topics.len() > 1) };
        let lines = (((area.height - 22.0) / LINE) as usize).min(wanted);
        let row = Area::around(area.center().offset(0.0, -LINE / 2.0 * lines as f32), area.width - 4.0, LINE + 1.0);
        let crown = (area.width >= if model.topics.len() > 1 { 58.0 } else { 50.0 })
            .then(|| (row.at(0.0, 0.5).offset(9.0, 0.0), 11.0));
        let name = if crown.is_some() { row.split_left(15.5, 0.0).1 } else { row };
        let name_size = if area.width >= 110.0 { font_size::BODY } else { font_size::SMALL };
        Form { crown, sign: row.at(1.0, 0.5).offset(-5.0, 0.0), name, name_size, lines, is_worded: true }
    }

    /// Whether the topic belongs in the name, because there are several and no line is free for it.
    fn names_topic(&self, model: &Model<'_>) -> bool {
        model.topics.len() > 1 && (model.is_replicated() || self.lines == 0)
    }

    /// "Partition 2" or "orders-2", if such a name fits for every topic.
    fn full_name(&self, model: &Model<'_>, (topic, number): PartitionKey) -> Option<String> {
        let name = |key: PartitionKey| match self.names_topic(model) {
            true => model.name(key),
            false => format!("Partition {}", key.1),
        };
        let fits = |topic| font::width(&name((topic, number / 10 * 10)), self.name_size, Face::Bold) <= self.name.width;
        (self.is_worded && (0..model.topics.len()).all(fits)).then(|| name((topic, number)))
    }

    fn new(model: &Model<'_>, area: Area) -> Form {
        let has_sign = model.topics.len() > 1;
        if area.height >= 52.0 && area.width >= 38.0 {
            let (row, name_size) =
                if area.height >= 84.0 && area.width >= 54.0 { (22.0, 17.0) } else { (16.0, font_size::BODY) };
            let lines = (((area.height - 2.0 * row - 4.0) / LINE) as usize)
                .min(1 + usize::from(model.shows("offsets")) + usize::from(has_sign));
            let content = Area::around(area.center(), area.width - 4.0, 2.0 * row + lines as f32 * LINE);
            let (top, rest) = content.split_top(row, 0.0);
            let (crown, sign) = (Some((top.center(), row - 4.0)), point(area.x + 8.0, area.y + 9.0));
            return Form { crown, sign, name: rest.split_top(row, 0.0).0, name_size, lines, is_worded: false };
        }
        let lines = usize::from(area.height >= if model.shows("offsets") { 32.0 } else { 42.0 });
        let mut name =
            Area::around(area.center().offset(0.0, -LINE / 2.0 * lines as f32), (area.width - 2.0).min(70.0), LINE);
        if !is_named(model, Size::new(area.width, area.height)) {
            let crown = (!has_sign).then_some((area.center(), 10.0));
            return Form {
                crown,
                sign: area.center(),
                name: Area::default(),
                name_size: 12.0,
                lines: 0,
                is_worded: false,
            };
        }
        let sign = name.at(1.0, 0.5).offset(-SIGN / 2.0 - 2.0, 0.0);
        if has_sign {
            name.width -= SIGN + 2.0;
        }
        let crown = (name.width >= number_width(model) + 23.0).then(|| (name.at(0.0, 0.5).offset(8.0, 0.0), 11.0));
        Form {
            crown,
            sign,
            name: if crown.is_some() && name.width < number_width(model) + 38.0 {
                name.split_left(14.0, 0.0).1
            } else {
                name
            },
            name_size: 12.0,
            lines,
            is_worded: false,
        }
    }
}

/// The width of the longest partition number.
fn number_width(model: &Model<'_>) -> f32 {
    let most = model.topics.iter().map(logs::Topic::lane_count).max().unwrap_or(0);
    ((most.max(2) - 1).ilog10() + 1) as f32 * 9.0
}

/// Whether tiles of this size have room for their partition's number.
pub fn is_named(model: &Model<'_>, tile: Size) -> bool {
    tile.height >= LINE && tile.width >= number_width(model) + if model.topics.len() > 1 { SIGN + 4.0 } else { 2.0 }
}

/// The body of a tile, and the tone of the text on it.
pub fn body(area: Area, role: Role, tone: Tone) -> (Part, Tone) {
    let shape = Part::rect(area, (area.width.min(area.height) / 4.0).min(10.0));
    match role {
        Role::Leader => (shape.fill(tone.shade(Shade::Text)), Tone::Panel),
        Role::Follower => (shape.fill(tone.shade(Shade::Wash)).stroke(tone.shade(Shade::Soft), 1.0), tone),
        Role::OutOfSync => (shape.fill(Tone::Panel).stroke(Tone::Warn, 1.5).dash(Dash::Dashed), Tone::Warn),
        Role::Adding => (shape.fill(Tone::Panel).stroke(tone, 2.0).dash(Dash::Dotted), tone),
        Role::Offline => (shape.fill(Tone::Dim.shade(Shade::Tint)), Tone::Dim),
    }
}

pub fn crown(at: Point, size: f32, tone: Tone) -> Part {
    Part { stroke: None, ..Part::icon(Icon::Crown, at, size, tone) }.fill(tone)
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    for (index, broker) in model.brokers.iter().enumerate() {
        for replica in model.replicas(broker) {
            let Some(area) = layout.tile(model, index, replica.key) else { continue };
            let form =
                if layout.diagram.is_some() { Form::worded(model, replica, area) } else { Form::new(model, area) };
            let partition = replica.partition;
            let mut item = tile(model, replica, area, &form);
            if let Some(nth) = partition.adding.iter().position(|id| *id == replica.broker) {
                let source = partition.removing.get(nth).copied().or(partition.leader);
                item.motion.from =
                    source.and_then(|id| layout.tile(model, model.broker_index(id)?, replica.key)).map(Area::center);
            }
            picture.add(item);
            if replica.stands_for_partition() {
                picture.add(leadership(model, replica, area, &form));
            }
        }
    }
}

/// What is unusual about a replica, the longest wording first.
fn status(model: &Model<'_>, replica: Replica<'_>) -> &'static [&'static str] {
    let partition = replica.partition;
    match replica.role {
        Role::Offline => &["replica offline", "offline", "off"],
        _ if model.is_still && model.is_stale_leader(partition, replica.broker) => &["stale leader", "stale"],
        _ if partition.leader.is_none() => &["no leader"],
        _ if partition.removing.contains(&replica.broker) => &["being removed", "removing", "leaving", "old"],
        _ if partition.adding.contains(&replica.broker) => &["being added", "adding", "new"],
        Role::OutOfSync => &["out of sync", "behind"],
        Role::Leader if (partition.isr.len() as u32) < partition.min_isr => &["under min ISR", "< min ISR", "low ISR"],
        _ => &[],
    }
}

/// The role of a replica, the longest wording first.
fn role_words(model: &Model<'_>, replica: Replica<'_>) -> &'static [&'static str] {
    let is_preferred = replica.partition.replicas.first() == Some(&replica.broker);
    match replica.role {
        _ if !model.is_replicated() => &[],
        Role::Leader if !model.has_taken_over(replica) => &["leader"],
        Role::Leader if is_preferred && model.first_replicas(replica.key).first() == Some(&replica.broker) => {
            &["preferred leader", "leader again", "leader"]
        }
        Role::Leader => &["new leader", "elected"],
        Role::Follower if is_preferred => &["preferred replica", "preferred", "follower"],
        Role::Follower => &["follower"],
        _ => &[],
    }
}

fn tile(model: &Model<'_>, replica: Replica<'_>, area: Area, form: &Form) -> Item {
    let Replica { key: (topic, number), partition, broker, role } = replica;
    let (tone, name, status) = (model.tone(replica.key), model.name(replica.key), status(model, replica));
    let (body, ink) = body(area, role, tone);
    let title =
        font::first_that_fits(&[format!("P{number}"), number.to_string()], form.name_size, Face::Bold, form.name.width);
    let full_name = form.full_name(model, replica.key);
    let sign = model.sign(topic).filter(|_| full_name.is_none()).map(|sign| Part::icon(sign, form.sign, SIGN, ink));
    let title = full_name.unwrap_or(title);
    let mut at = form.name.center();
    if form.is_worded {
        let clear_of_crown = form.name.x + font::width(&title, form.name_size, Face::Bold) / 2.0;
        at.x = if replica.stands_for_partition() { clear_of_crown.max(area.center().x) } else { area.center().x };
    }
    let title = (!title.is_empty()).then(|| text(at, title).size(form.name_size).bold().middle().tone(ink));
    let end = partition.logs.iter().find(|log| log.broker == broker).map_or(0, |log| log.log_end_offset);
    let line = |(row, line): (usize, String)| -> Text {
        text(point(area.center().x, form.name.bottom() + (row as f32 + 0.5) * LINE), line)
            .size(font_size::SMALL)
            .middle()
            .tone(ink)
    };
    let lines = details(model, replica, end, form, area.width - 2.0).into_iter().enumerate().map(line);
    let kind = match role {
        Role::Leader => "leader",
        Role::Follower => "in-sync follower",
        _ => "replica",
    };
    let status = status.first().map(|status| format!(", {status}")).unwrap_or_default();
    let id = format!("replica:{name}@{broker}");
    let item = Item::new(&id).with(body).with_all(title).with_all(sign).with_all(lines).named(id, tone).selectable();
    item.inside(ItemId::Broker(broker)).label(format!("{name}: {kind}{status}, log end offset {end}"))
}

/// The lines under a tile's name: its topic, its status, its log end offset and the leader's newest key.
fn details(model: &Model<'_>, replica: Replica<'_>, end: u64, form: &Form, room: f32) -> Vec<String> {
    let lines_max = form.lines;
    if lines_max == 0 {
        return Vec::new();
    }
    let fits = |line: &String| font::width(line, font_size::SMALL, Face::Sans) <= room;
    let shortened = |line: &str| font::fit(line, font_size::SMALL, Face::Sans, room - 2.0);
    let lacks_topic =
        model.topics.len() > 1 && !(form.names_topic(model) && form.full_name(model, replica.key).is_some());
    let topic = (lacks_topic && (lines_max > 1 || form.is_worded)).then(|| shortened(model.topics[replica.key.0].name));
    // The tile's color and sign tell its topic where a shortened name could be another's.
    let topic = topic.filter(|short| !is_ambiguous(model, short));
    let topic = topic.filter(|_| !form.is_worded || model.topics.iter().all(|it| shortened(it.name) == it.name));
    let roles = if form.is_worded && topic.is_none() { role_words(model, replica) } else { &[] };
    let status = status(model, replica).iter().chain(roles).map(|status| (*status).to_owned()).find(fits);
    if !model.shows("offsets") {
        return [status, topic].into_iter().flatten().take(lines_max).collect();
    }
    let wordings = ["end offset ", "end ", ""].into_iter().skip(usize::from(room < 104.0));
    let offset = wordings.map(|words| format!("{words}{}", units::grouped(end))).find(fits);
    let offset = offset.filter(|_| replica.role != Role::Offline && replica.partition.log_end_offset > 0);
    let mut records = replica.partition.records.iter().filter(|_| replica.role == Role::Leader);
    let newest = records.rfind(|held| held.origin.as_ref().is_none_or(|origin| origin.marker.is_none()));
    let key = newest.and_then(|held| logs::key_of(&held.record)).map(|key| shortened(&format!("“{key}”")));
    [topic, status, offset, key.filter(|_| room >= 50.0)].into_iter().flatten().take(lines_max).collect()
}

/// Whether a shortened name fits several topics. Then only the sign, which the footer explains, tells them apart.
fn is_ambiguous(model: &Model<'_>, shortened: &str) -> bool {
    let Some((start, end)) = shortened.split_once('…') else { return false };
    model.topics.iter().filter(|topic| topic.name.starts_with(start) && topic.name.ends_with(end)).nth(1).is_some()
}

/// The partition itself: a crown on its leader's tile, or a red cross on its first replica while it has no leader.
fn leadership(model: &Model<'_>, replica: Replica<'_>, area: Area, form: &Form) -> Item {
    let (partition, name, tone) = (replica.partition, model.name(replica.key), model.tone(replica.key));
    let (shape, ink) = body(area, replica.role, tone);
    let (fill, outline) = (shape.fill, Part { fill: None, stroke: None, ..shape });
    let id = ItemId::partition(&name).to_string();
    let item = Item::new(&id).named(id, tone).selectable().floating().inside(ItemId::Broker(replica.broker));
    let Some(leader) = partition.leader else {
        let cross = form.crown.map(|(at, size)| Part::icon(Icon::Cross, at, size - 2.0, Tone::Bad));
        return item
            .with(outline.stroke(Tone::Bad, 2.0))
            .with_all(cross)
            .label(format!("Partition {name} has no leader"));
    };
    let mut parts = match form.crown {
        // The disc has the color of the tile, so it shows only while the crown travels.
        Some((at, size)) => vec![outline, Part { fill, ..Part::circle(at, size * 0.55) }, crown(at, size, ink)],
        None => vec![outline.stroke(tone.shade(Shade::Text), 1.0)],
    };
    if form.is_worded && model.has_taken_over(replica) {
        parts.push(Part::rect(area.inset(-3.0, -3.0), 13.0).stroke(tone.shade(Shade::Vivid), 2.0));
    }
    let replicas = units::count(partition.replicas.len(), "replica");
    let is_offered = partition.replicas.first() != Some(&leader) && !model.input.subject.is_playground;
    let actions =
        |state: actions::State<'_>| actions::partition(state, model.topics[replica.key.0].name, partition.partition);
    let election = is_offered.then(|| Offers::of(model.input, actions).action(Verb::ElectPreferred)).flatten();
    let item = election.into_iter().fold(item, |item, action| item.offers(verb_entry(Verb::ElectPreferred, action)));
    item.with_all(parts)
        .label(format!("Partition {name}: led by broker {leader}, {} of {replicas} in sync", partition.isr.len()))
}
