//! The picture of groups whose topics get records: the lanes on the left, and a wire from each to its owner.

use std::rc::Rc;

use parts::record::State;
use parts::wire::Look;
use parts::{Face, client, tag};
use picture::marks::KeyStyle;
use picture::{Item, ItemId, Part, Picture, Shape, Size, Tone};
use viewkit::logs::{self, RecordIds};
use viewkit::{Input, names};
use world::{Connection, Content, Entry, Group, Offsets, Plan, Tiles, Wire, World};

use super::model::Model;
use super::{SEPARATED, TURNS, is_named, lanes, members, result, tags};
use crate::ownership::Kind;

/// With more partitions or members, the lanes would crowd out the group.
const LANES_MAX: usize = 12;
const MEMBERS_MAX: usize = 8;
/// How far a plan reaches beyond the room for its things, on each side.
const MARGIN: f32 = 9.0;

/// Whether lanes suit the picture. Some layers need the room below the tags, and so does a comparison.
fn is_wanted(input: &Input<'_>, models: &[Model<'_>]) -> bool {
    let subject = input.subject;
    let is_about_tags = tags::has_caches(&models[0]) || is_named(subject, TURNS) || subject.names_layer(SEPARATED);
    let suits = |model: &Model<'_>| {
        let is_different = model.compared.as_ref().is_some_and(|it| it.differs_at_end || !it.moved.is_empty());
        (1..=LANES_MAX).contains(&model.backlogs.len()) && model.members.len() <= MEMBERS_MAX && !is_different
    };
    input.runs.len() == 1 && !is_about_tags && models.iter().all(suits)
}

/// The topics that get lanes, if lanes suit the picture.
fn topics<'a>(input: &Input<'a>, models: &'a [Model<'a>]) -> Option<Vec<logs::Topic<'a>>> {
    let names = names::distinct(models.iter().flat_map(|model| model.ledger.topic_names()));
    is_wanted(input, models).then(|| names.into_iter().map(|name| logs::Topic::new(input.run(), name)).collect())
}

/// The height that the lanes need, if they suit the picture.
pub fn height(input: &Input<'_>, models: &[Model<'_>], width: f32) -> Option<f32> {
    Some(Plan::measure(&describe(models, &topics(input, models)?), width + 2.0 * MARGIN))
}

/// Returns `None` if lanes do not suit the picture, or if not all of them fit beside the members and their buttons.
pub fn draw(input: &Input<'_>, models: &[Model<'_>], size: Size) -> Option<Picture> {
    let topics = topics(input, models)?;
    let world = describe(models, &topics);
    let plan =
        Some(Plan::new(&world, Size::new(size.width + 2.0 * MARGIN, size.height))).filter(|plan| plan.is_whole)?;
    let mut drawn = Picture::new(input.size);
    plan.draw_ground(&mut drawn);
    if !has_all_buttons(&drawn, &world) {
        return None;
    }

    // While some partitions have just moved, the records of the others step back.
    let has_moves = models.iter().any(|model| result::moved(model) > 0);
    let is_handover = input.cue.is_some() && models.iter().any(is_handing_over);
    let mut ids = RecordIds::default();
    let logs = Vec::from_iter(topics.iter().map(|topic| Vec::from_iter(topic.lanes())));
    plan.draw_records(&mut drawn, &mut |lane, offset| {
        let has_moved = lane.lane.marks.iter().any(|mark| mark.bookmark.tone == Tone::Accent);
        let usual = if has_moves && !has_moved { State::Pale } else { State::Settled };
        let mut entry = lanes::entry(input.run(), &logs[lane.topic][lane.key.1 as usize], offset, usual, &mut ids);

        // They do so as the tags set out. A record that has just been written still waits for the end of its motion.
        entry.item.motion.is_cause = usual == State::Pale && is_handover;
        if lane.lane.marks.iter().map(|mark| mark.offset).min().is_some_and(|first_unread| offset < first_unread) {
            pale_if_keyless(&mut entry);
        }
        entry
    });
    let mut picture = Picture::new(input.size);

    // These tiles have no words, and every frame copies each of them while its log scrolls.
    let is_blank = |part: &Part| matches!(&part.shape, Shape::Text(text) if text.content().is_empty());
    for tile in drawn.items.iter_mut().filter(|item| item.record.is_some()) {
        Rc::make_mut(tile).parts.retain(|part| !is_blank(part));
    }
    picture.insert(drawn, picture::point(-MARGIN, 0.0));
    Some(picture)
}

/// Records without a key all look alike, so those that have been read step back from those that wait.
fn pale_if_keyless(entry: &mut Entry) {
    if let Content::Record(tile) = &mut entry.content
        && tile.style == KeyStyle::KEYLESS
        && tile.state == State::Settled
    {
        tile.state = State::Pale;
    }
}

fn is_handing_over(model: &Model<'_>) -> bool {
    model.past().last().is_some_and(|latest| latest.kind == Kind::Gets && latest.time() == model.input.now)
}

fn has_all_buttons(picture: &Picture, world: &World) -> bool {
    let members = world.groups.iter().flat_map(|group| &group.members);
    let additions = world.groups.iter().flat_map(|group| &group.addition);
    let mut buttons = members.flat_map(|member| &member.buttons).chain(additions);
    buttons.all(|button| picture.controls.iter().any(|control| control.id == button.id))
}

fn describe(models: &[Model<'_>], topics: &[logs::Topic<'_>]) -> World {
    let mut groups = Vec::from_iter(models.iter().map(|model| group(model, topics, models.len() == 1)));

    // The bookmarks of several groups share the lanes, so their letters have to differ too.
    if groups.len() > 1 {
        let faces = Face::of_all(groups.iter().flat_map(|group| &group.members).map(|member| member.name.as_str()));
        let members = groups.iter_mut().flat_map(|group| &mut group.members);
        members.zip(faces).for_each(|(member, face)| member.face.letters = face.letters);
    }
    let topics = topics.iter().enumerate().map(|(place, topic)| lanes::topic(models, &groups, place, topic)).collect();
    let tiles = Tiles { offsets: Offsets::Never, is_open_ended: true, bookmarks: groups.len(), ..Tiles::default() };
    World { topics, tiles, groups, ..members::world(&models[0], Group::default()) }
}

fn group(model: &Model<'_>, topics: &[logs::Topic<'_>], is_only: bool) -> Group {
    let mut group = members::group(model, is_only);
    tags::distribute(model, &mut group, &format!("tile:{}", ItemId::group(model.roster.group)));
    group.tag_count = model.capacity(|_| true);
    group.reads = (0..topics.len()).filter(|place| model.ledger.find(topics[*place].name, 0).is_some()).collect();
    for (client, member) in group.members.iter_mut().zip(&model.members) {
        let is_running = matches!(client.state, Some(client::State::Running | client::State::New));
        let usual = if is_running { Look::Resting } else { Look::Unused };
        for (place, topic) in topics.iter().enumerate() {
            let id = |partition: &str| format!("wire:{partition}:{}", client.key);
            let mut lanes = Vec::new();
            for row in (0..model.partitions.len()).filter(|row| *model.ledger.rows[*row].partition.topic == *topic.name)
            {
                let partition = &model.ledger.rows[row].partition;
                let has_moved = is_running && lanes::state_of(model, row) == tag::State::Moved;
                let look = if has_moved { Look::Accented } else { usual };
                let own = &model.partitions[row];
                if own.owners.contains(&member.place) || own.keeper == Some(member.place) {
                    lanes.push((
                        (place, partition.partition),
                        Wire { item: Item::new(id(&partition.to_string())), look },
                    ));
                }
            }
            let whole = Wire { item: Item::new(id(topic.name)), look: usual };
            client.connections.extend((!lanes.is_empty()).then_some(Connection {
                topic: place,
                is_writing: false,
                whole,
                lanes,
            }));
        }
    }
    group
}
