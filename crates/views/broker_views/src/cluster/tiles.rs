//! Draws each replica as a tag with its lane. The leader's tag is an item of its own, so that it travels in an election.

use messages::{Message, msg, tr, trn};
use moves::actions;
use moves::actions::Verb;
use parts::{lane, tag};
use picture::Point;
use picture::{Area, Icon, Item, ItemId, Part, Picture, Text, Tone};
use viewkit::{Font, Offers, verb_entry};

use super::layout::Layout;
use super::logs;
use super::model::{Model, Replica, Role};
use super::tiling::Detail;

const LINE: f32 = 15.0;
const GAP: f32 = 4.0;
const CROWN: f32 = 11.0;
/// A shorter lane could not hold a record and a free place.
const LANE_MIN: f32 = 44.0;
const LANE_HEIGHT_MAX: f32 = 48.0;
/// With more replicas, their lanes are left out.
const LANES_MAX: usize = 48;

/// The places within a replica's slot.
pub struct Places {
    pub tag: Area,
    pub lane: Option<Area>,
    /// The line below both, if there is room for one.
    line: Option<Area>,
}

impl Places {
    pub fn new(model: &Model<'_>, slot: Area) -> Places {
        let width_at = |height: f32| tag::width(&model.widest_title, height);
        let has_lane = slot.width - width_at(tag::HEIGHT) - GAP >= LANE_MIN && model.slot_count() <= LANES_MAX;
        let has_line = slot.height >= tag::LOW + LINE && (model.shows("offsets") || !has_lane);
        let (line, rest) = slot.split_bottom(if has_line { LINE } else { 0.0 }, 0.0);
        let is_roomy = rest.height >= 34.0 && width_at(tag::HEIGHT) <= slot.width;
        let height = if is_roomy { tag::HEIGHT } else { rest.height.min(20.0) };
        let row =
            Area::around(rest.center(), rest.width, if has_lane { rest.height.min(LANE_HEIGHT_MAX) } else { height });
        let (left, lane) = row.split_left(width_at(height).min(slot.width), GAP);
        Places {
            tag: Area::around(if has_lane { left } else { row }.center(), left.width, height),
            lane: has_lane.then_some(lane),
            line: has_line.then_some(Area { y: row.bottom(), ..line }),
        }
    }
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    for (index, broker) in model.brokers.iter().enumerate() {
        for replica in model.replicas(broker) {
            let Some(slot) = layout.tile(model, index, replica.key) else { continue };
            draw_replica(picture, model, layout, replica, slot);
        }
    }
}

fn draw_replica(picture: &mut Picture, model: &Model<'_>, layout: &Layout, replica: Replica<'_>, slot: Area) {
    let partition = replica.partition;
    let places = Places::new(model, slot);
    let words = words(model, replica, &places);
    let id = format!("replica:{}@{}", model.name(replica.key), replica.broker);
    let mut item = Item::new(&id).with(Part::rect(slot, 10.0)).named(id, Tone::Ink).selectable();
    let (tag_state, lane_state) = states(replica);
    item = item.with_all(places.lane.map(|area| lane::track(area, lane_state)));
    if !replica.stands_for_partition() {
        item = item.with_all(tag::parts(places.tag, &title(model, layout, replica), tag_state));
    }

    // A replica that is being added comes from the one that it replaces.
    if let Some(nth) = partition.adding.iter().position(|id| *id == replica.broker) {
        let source = partition.removing.get(nth).copied().or(partition.leader);
        item.motion.from =
            source.and_then(|id| layout.tile(model, model.broker_index(id)?, replica.key)).map(Area::center);
    }
    let taken = words.as_ref().filter(|_| places.line.is_none()).map_or(0.0, |words| words.width() + GAP);
    picture.add(item.with_all(words).inside(ItemId::Broker(replica.broker)).label(label(model, replica)));
    if let Some(lane) = places.lane {
        logs::draw(picture, model, replica, lane.split_right(taken, 0.0).1);
    }
    if replica.stands_for_partition() {
        picture.add(leadership(model, layout, replica, places.tag, slot));
    }
}

fn states(replica: Replica<'_>) -> (tag::State, lane::State) {
    match replica.role {
        Role::Offline => (tag::State::Unowned, lane::State::Offline),
        _ if replica.is_stale => (tag::State::Harmed, lane::State::Follower),
        Role::Leader => (tag::State::Leader, lane::State::Plain),
        Role::Follower => (tag::State::Follower, lane::State::Follower),
        Role::OutOfSync => (tag::State::Harmed, lane::State::Follower),
        Role::Adding => (tag::State::Outline, lane::State::Offline),
    }
}

fn title(model: &Model<'_>, layout: &Layout, replica: Replica<'_>) -> String {
    match layout.plan.tiling.detail {
        Detail::Numbers => replica.key.1.to_string(),
        Detail::Dots => String::new(),
        _ => model.title(replica.key),
    }
}

/// Returns labels for a replica's problem, such as "out of sync", longest first. A healthy replica has none, and
/// neither has one whose broker says that it is down.
fn status(replica: Replica<'_>) -> &'static [Message] {
    let partition = replica.partition;
    match replica.role {
        Role::Offline => &[],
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

/// The tag shows a replica's role. Only a change of leaders needs words.
fn role_words(model: &Model<'_>, replica: Replica<'_>) -> &'static [Message] {
    let is_preferred = replica.partition.replicas.first() == Some(&replica.broker);
    match replica.role {
        Role::Leader if !model.has_taken_over(replica) => &[],
        Role::Leader if is_preferred && model.first_replicas(replica.key).first() == Some(&replica.broker) => {
            const { &[msg!("preferred leader"), msg!("leader again")] }
        }
        Role::Leader => const { &[msg!("new leader"), msg!("elected")] },
        Role::Follower if is_preferred => const { &[msg!("preferred replica"), msg!("preferred")] },
        _ => &[],
    }
}

/// A replica's problem or role, and with the layer `offsets` its log end offset and the leader's newest key.
fn words(model: &Model<'_>, replica: Replica<'_>, places: &Places) -> Option<Text> {
    let problem = status(replica);
    let mut wordings = Vec::from_iter(problem.iter().chain(role_words(model, replica)).map(|it| it.text().to_owned()));
    if model.shows("offsets") && replica.role != Role::Offline && replica.partition.log_end_offset > 0 {
        let end = messages::grouped(replica.end());
        let ends = [tr!("end offset {end}"), tr!("end {end}"), end];
        let key =
            logs::newest(replica.partition).filter(|_| replica.role == Role::Leader).and_then(viewkit::logs::key_of);
        let both = match wordings.first() {
            Some(remark) => Some(format!("{remark} · {}", ends[1])),
            None => key.map(|key| format!("{} · “{key}”", ends[1])),
        };
        wordings = both.into_iter().chain(wordings).chain(ends).collect();
    }
    let tone = match replica.role {
        Role::Adding | Role::Offline => Tone::Dim,
        _ if replica.partition.removing.contains(&replica.broker) => Tone::Dim,
        _ if !problem.is_empty() => Tone::Warn,
        _ if model.has_taken_over(replica) => Tone::Accent,
        _ => Tone::Dim,
    };
    let words = match (places.line, places.lane) {
        (Some(line), _) => Font::SMALL.whole(line.center(), &wordings, line.width)?.middle(),
        (_, Some(lane)) => {
            // Only a problem may take the place of all records.
            let kept = if problem.is_empty() && replica.end() > 0 { LANE_MIN } else { 7.0 };
            Font::SMALL.whole(lane.at(1.0, 0.5).offset(-5.0, 0.0), &wordings, lane.width - kept)?.end()
        }
        _ => return None,
    };
    Some(words.tone(tone))
}

/// It has the role, the status and the log end offset even if the picture does not.
fn label(model: &Model<'_>, replica: Replica<'_>) -> String {
    let name = model.name(replica.key);
    let end = replica.end();
    let kind = match replica.role {
        Role::Leader => tr!("leader"),
        Role::Follower => tr!("in-sync follower"),
        _ => tr!("replica"),
    };

    let status =
        if replica.role == Role::Offline { Some(tr!("offline")) } else { status(replica).first().map(|it| it.text()) };
    match status {
        Some(status) => tr!("{name}: {kind}, {status}, log end offset {end}"),
        None => tr!("{name}: {kind}, log end offset {end}"),
    }
}

/// The crown stands above its tag, or beside it if the row above or the broker's title leaves no room.
fn crown(layout: &Layout, broker: usize, tag: Area, slot: Area) -> Option<Point> {
    let card = layout.cards[broker];
    let is_first = slot.y <= card.y + layout.heading + 0.5;
    let free = if is_first { (layout.heading - LINE) / 2.0 } else { layout.tile_gap };
    let size = CROWN + 1.0;
    if tag.y - slot.y + free >= size {
        return Some(tag.at(0.45, 0.0).offset(0.0, -size / 2.0 - 0.5));
    }
    let left = if layout.plan.tiling.columns == 1 { card.x } else { slot.x };
    (tag.x - left >= size + 1.0).then(|| tag.at(0.0, 0.5).offset(-size / 2.0 - 0.5, 0.0))
}

/// The leader's tag, or that of the first replica if there is no leader.
fn leadership(model: &Model<'_>, layout: &Layout, replica: Replica<'_>, tag: Area, slot: Area) -> Item {
    let partition = replica.partition;
    let name = model.name(replica.key);
    let (state, tone) = match states(replica).0 {
        _ if partition.leader.is_none() => (tag::State::Harmed, Tone::Bad),
        tag::State::Leader if model.has_taken_over(replica) => (tag::State::Moved, Tone::Accent),
        state => (state, Tone::Ink),
    };
    let id = ItemId::partition(&name).to_string();
    let item = Item::new(&id).with_all(tag::post(tag, &title(model, layout, replica), state));
    let mut item = item.named(id, tone).selectable().floating().inside(ItemId::Broker(replica.broker));
    let Some(leader) = partition.leader else { return item.label(tr!("Partition {name} has no leader")) };
    let crown = model.broker_index(replica.broker).and_then(|broker| crown(layout, broker, tag, slot));
    item = item.with_all(crown.map(|at| Part::icon(Icon::Leader, at, CROWN, tone)));

    // The menu offers a preferred leader election if the preferred replica is not the leader. A card has that too.
    let is_offered =
        partition.replicas.first() != Some(&leader) && model.input.subject.changes.card(&item.id).is_none();
    let actions =
        |state: actions::State<'_>| actions::partition(state, model.topics[replica.key.0].name, partition.partition);
    let election = is_offered.then(|| Offers::of(model.input, actions).action(Verb::ElectPreferred)).flatten();
    let item = election.into_iter().fold(item, |item, action| item.offers(verb_entry(Verb::ElectPreferred, action)));
    item.label(trn!(
        replicas = partition.replicas.len(),
        "Partition {name}: led by broker {leader}, {in_sync} of {replicas} replica in sync",
        "Partition {name}: led by broker {leader}, {in_sync} of {replicas} replicas in sync",
        in_sync = partition.isr.len()
    ))
}
