//! Draws a tile (a small box) for each replica, and a crown icon that marks each partition's leader.

use messages::{Message, msg, tr, trn};
use moves::actions;
use moves::actions::Verb;
use picture::{Area, Dash, Icon, Item, ItemId, Part, Picture, Point, Shade, Tone, point};
use viewkit::{Font, Offers, font_size, logs, verb_entry};

use super::layout::Layout;
use super::model::{Model, Replica, Role};

const LINE: f32 = 15.0;
const SIGN: f32 = 8.0;
/// The width of a crown icon beside a name.
const CROWN: f32 = 15.0;

/// The font and the details that fit on a replica's tile. All tiles use the same `Form`.
struct Form {
    font: Font,
    /// Whether every partition's title fits. If not, tiles show the partition number and the topic's symbol.
    has_title: bool,
    has_crown: bool,
    /// How many lines of details fit under the name.
    lines: usize,
}

impl Form {
    fn new(model: &Model<'_>, tile: Area) -> Form {
        let spare = tile.width - CROWN - 2.0;
        let name = model.name_width();
        Form {
            font: Font::bold(if spare >= name * 1.2 + 20.0 && tile.height >= 36.0 { 14.0 } else { 12.0 }),
            has_title: spare >= name,
            has_crown: spare >= model.number_width() + 8.0,
            lines: ((tile.height - LINE - 2.0) / LINE) as usize,
        }
    }
}

/// Returns the background shape of a tile and the color of its text.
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
    let mut form = None;
    for (index, broker) in model.brokers.iter().enumerate() {
        for replica in model.replicas(broker) {
            let Some(area) = layout.tile(model, index, replica.key) else { continue };
            let form = form.get_or_insert_with(|| Form::new(model, area));
            let partition = replica.partition;
            let (mut item, crown) = tile(model, replica, area, form);
            if let Some(nth) = partition.adding.iter().position(|id| *id == replica.broker) {
                let source = partition.removing.get(nth).copied().or(partition.leader);
                item.motion.from =
                    source.and_then(|id| layout.tile(model, model.broker_index(id)?, replica.key)).map(Area::center);
            }
            picture.add(item);
            if replica.stands_for_partition() {
                picture.add(leadership(model, replica, area, crown));
            }
        }
    }
}

/// Returns labels for a replica's problem, such as "out of sync", longest first. A healthy replica has no labels.
fn status(replica: Replica<'_>) -> &'static [Message] {
    let partition = replica.partition;
    match replica.role {
        Role::Offline => const { &[msg!("replica offline"), msg!("offline"), msg!("off" as "offline")] },
        _ if replica.is_stale => const { &[msg!("stale leader"), msg!("stale")] },
        _ if partition.leader.is_none() => const { &[msg!("no leader")] },
        _ if partition.removing.contains(&replica.broker) => {
            const { &[msg!("being removed"), msg!("removing"), msg!("leaving"), msg!("old")] }
        }
        _ if partition.adding.contains(&replica.broker) => {
            const { &[msg!("being added"), msg!("adding"), msg!("new")] }
        }
        Role::OutOfSync => const { &[msg!("out of sync"), msg!("behind")] },
        Role::Leader if (partition.isr.len() as u32) < partition.min_isr => {
            const { &[msg!("under min ISR"), msg!("< min ISR"), msg!("low ISR")] }
        }
        _ => &[],
    }
}

/// Returns alternative texts for a replica's role, longest first.
fn role_words(model: &Model<'_>, replica: Replica<'_>) -> &'static [Message] {
    let is_preferred = replica.partition.replicas.first() == Some(&replica.broker);
    match replica.role {
        _ if !model.is_replicated() => &[],
        Role::Leader if !model.has_taken_over(replica) => const { &[msg!("leader")] },
        Role::Leader if is_preferred && model.first_replicas(replica.key).first() == Some(&replica.broker) => {
            const { &[msg!("preferred leader"), msg!("leader again"), msg!("leader")] }
        }
        Role::Leader => const { &[msg!("new leader"), msg!("elected")] },
        Role::Follower if is_preferred => const { &[msg!("preferred replica"), msg!("preferred"), msg!("follower")] },
        Role::Follower => const { &[msg!("follower")] },
        _ => &[],
    }
}

/// Returns a replica's tile and the position of its crown icon.
fn tile(model: &Model<'_>, replica: Replica<'_>, area: Area, form: &Form) -> (Item, Option<Point>) {
    let Replica { key: (topic, number), partition, broker, role, .. } = replica;
    let tone = model.tone(replica.key);
    let name = model.name(replica.key);
    let status = status(replica);
    let (body, ink) = body(area, role, tone);

    // The title and the details below it are centered on the tile together.
    let end = partition.logs.iter().find(|log| log.broker == broker).map_or(0, |log| log.log_end_offset);
    let mut lines = details(model, replica, end, form, area.width - 2.0);
    lines.truncate(form.lines);
    let row = Area::around(area.center().offset(0.0, -LINE / 2.0 * lines.len() as f32), area.width - 2.0, LINE);

    // The topic's symbol and the crown take their room from the title.
    let sign = if form.has_title { None } else { model.sign(topic) };
    let (sign_place, room) = row.split_right(if sign.is_some() { SIGN + 2.0 } else { 0.0 }, 0.0);
    let sign = sign.map(|sign| Part::icon(sign, sign_place.center(), SIGN, ink));
    let room = room.split_left(if form.has_crown { CROWN } else { 0.0 }, 0.0).1;
    let titles = [model.title(replica.key), model.run.brief_partition(number), number.to_string()];
    let title = if area.height >= LINE {
        form.font.whole(row.center(), &titles[usize::from(!form.has_title)..], room.width)
    } else {
        None
    };
    let title = title.map(|title| {
        // On a single-line tile, the first detail is shown beside the name.
        let beside = (form.lines == 0).then(|| details(model, replica, end, form, room.width - title.width() - 8.0));
        let detail = beside.iter().flatten().next().map_or(String::new(), |detail| format!("  {detail}"));
        let mut title = title.tone(ink).then(detail).size(font_size::SMALL).tone(ink).middle();
        title.at.x = title.at.x.max(room.x + title.width() / 2.0).min(room.right() - title.width() / 2.0);
        title
    });

    // The crown is left of the title, or in the center of an otherwise empty tile.
    let crown = match &title {
        Some(title) => form.has_crown.then(|| point((title.bounds().x - 10.0).max(row.x + 8.0), row.center().y)),
        None => sign.is_none().then_some(row.center()),
    };
    let below = |nth: usize| row.center().offset(0.0, (nth + 1) as f32 * LINE + 1.0);
    let lines = lines.iter().enumerate().map(|(nth, line)| Font::SMALL.text(below(nth), line).middle().tone(ink));

    // The accessible label has the role, the status and the log end offset even if the tile does not.
    let kind = match role {
        Role::Leader => tr!("leader"),
        Role::Follower => tr!("in-sync follower"),
        _ => tr!("replica"),
    };
    // The longest label of an offline replica would repeat the noun.
    let status = if role == Role::Offline { Some(tr!("offline")) } else { status.first().map(|it| it.text()) };
    let label = match status {
        Some(status) => tr!("{name}: {kind}, {status}, log end offset {end}"),
        None => tr!("{name}: {kind}, log end offset {end}"),
    };
    let id = format!("replica:{name}@{broker}");
    let item = Item::new(&id).with(body).with_all(title).with_all(sign).with_all(lines).named(id, tone).selectable();
    (item.inside(ItemId::Broker(broker)).label(label), crown)
}

/// Returns the lines under a tile's name: the status, the topic, the log end offset and the leader's newest key.
fn details(model: &Model<'_>, replica: Replica<'_>, end: u64, form: &Form, room: f32) -> Vec<String> {
    let fits = |line: &String| Font::SMALL.width(line) <= room;
    let lacks_topic = model.topics.len() > 1 && !form.has_title;
    let topic = lacks_topic.then(|| model.topics[replica.key.0].name.to_owned()).filter(fits);
    // The role can be omitted, because the crown and the colors also show it.
    let has_role = topic.is_none() && (form.lines > 1 || !model.shows("offsets")) && room >= 50.0;
    let roles = if has_role { role_words(model, replica) } else { &[] };
    let status = status(replica).iter().chain(roles).map(|status| status.text().to_owned()).find(fits);
    if !model.shows("offsets") {
        return status.into_iter().chain(topic).collect();
    }
    let end = messages::grouped(end);
    let wordings = [tr!("end offset {end}"), tr!("end {end}"), end];
    let offset = wordings.into_iter().skip(usize::from(room < 104.0)).find(fits);
    let has_offset = replica.role != Role::Offline && replica.partition.log_end_offset > 0;
    let offset = if has_offset { offset } else { None };

    // Only the leader shows the newest key. Transaction markers are skipped.
    let newest = if replica.role == Role::Leader {
        replica.partition.records.iter().rfind(|held| held.origin.as_ref().is_none_or(|origin| origin.marker.is_none()))
    } else {
        None
    };
    let key = newest.and_then(|held| logs::key_of(&held.record)).map(|key| format!("“{key}”")).filter(fits);
    [status, topic, offset, key].into_iter().flatten().collect()
}

/// Returns the leader marker: a crown on the leader's tile, or a red cross on the first replica if there is no leader.
fn leadership(model: &Model<'_>, replica: Replica<'_>, area: Area, place: Option<Point>) -> Item {
    let partition = replica.partition;
    let name = model.name(replica.key);
    let tone = model.tone(replica.key);
    let (shape, ink) = body(area, replica.role, tone);
    let fill = shape.fill;
    let outline = Part { fill: None, stroke: None, ..shape };
    let id = ItemId::partition(&name).to_string();
    let item = Item::new(&id).named(id, tone).selectable().floating().inside(ItemId::Broker(replica.broker));
    let Some(leader) = partition.leader else {
        let cross = place.map(|at| Part::icon(Icon::Cross, at, 9.0, Tone::Bad));
        return item.with(outline.stroke(Tone::Bad, 2.0)).with_all(cross).label(tr!("Partition {name} has no leader"));
    };
    let mut parts = match place {
        // The disc has the same color as the tile, so it is visible only while the crown moves.
        Some(at) => vec![outline, Part { fill, ..Part::circle(at, 6.0) }, crown(at, 11.0, ink)],
        None => vec![outline.stroke(tone.shade(Shade::Text), 1.0)],
    };

    // A ring marks a leader that has taken over.
    if model.has_taken_over(replica) {
        parts.push(Part::rect(area.inset(-3.0, -3.0), 13.0).stroke(tone.shade(Shade::Vivid), 2.0));
    }

    // The menu offers a preferred leader election if the preferred replica is not the leader.
    let is_offered = partition.replicas.first() != Some(&leader) && !model.input.subject.options.opens_cards;
    let actions =
        |state: actions::State<'_>| actions::partition(state, model.topics[replica.key.0].name, partition.partition);
    let election = is_offered.then(|| Offers::of(model.input, actions).action(Verb::ElectPreferred)).flatten();
    let item = election.into_iter().fold(item, |item, action| item.offers(verb_entry(Verb::ElectPreferred, action)));
    let label = trn!(
        replicas = partition.replicas.len(),
        "Partition {name}: led by broker {leader}, {in_sync} of {replicas} replica in sync",
        "Partition {name}: led by broker {leader}, {in_sync} of {replicas} replicas in sync",
        in_sync = partition.isr.len()
    );
    item.with_all(parts).label(label)
}
