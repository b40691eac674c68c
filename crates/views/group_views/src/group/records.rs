//! The picture of groups whose topics get records: the lanes on the left, with a bookmark for each owner.

use parts::record::State;
use parts::tag;
use parts::wire::Look;
use picture::{ItemId, Picture, Size, Tone};
use viewkit::logs::RecordIds;
use viewkit::{Input, names};
use world::{Content, Group, Lane, Offsets, Plan, Tiles, World};

use super::model::Model;
use super::{SEPARATED, TURNS, is_named, members, result, tags};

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

fn shared_model<'a>(input: &Input<'a>, models: &'a [Model<'a>]) -> Option<flow::Model<'a>> {
    if !is_wanted(input, models) {
        return None;
    }
    let topics = names::distinct(models.iter().flat_map(|model| model.ledger.topic_names()));
    let mut flow =
        flow::Model::new(input, flow::Layers { producer_controls: true, ..flow::Layers::default() }, &topics)?;
    flow.keep_readers(&Vec::from_iter(models.iter().map(|model| model.roster.group)));
    flow.producers.clear();
    Some(flow)
}

/// The height that the lanes need, if they suit the picture.
pub fn height(input: &Input<'_>, models: &[Model<'_>], width: f32) -> Option<f32> {
    let flow = shared_model(input, models)?;
    Some(Plan::measure(&describe(models, &flow, &mut RecordIds::default()), width + 2.0 * MARGIN))
}

/// Returns `None` if lanes do not suit the picture, or if not all of them fit beside the members and their buttons.
pub fn draw(input: &Input<'_>, models: &[Model<'_>], size: Size) -> Option<Picture> {
    let flow = shared_model(input, models)?;
    let mut ids = RecordIds::default();
    let world = describe(models, &flow, &mut ids);
    let plan =
        Some(Plan::new(&world, Size::new(size.width + 2.0 * MARGIN, size.height))).filter(|plan| plan.is_whole)?;

    // The records only show their glyphs. While some partitions have just moved, the others step back.
    let mut drawn = Picture::new(input.size);
    let has_moves = models.iter().any(|model| result::moved(model) > 0);
    plan.draw_ground(&mut drawn);
    if !has_all_buttons(&drawn, &world) {
        return None;
    }
    flow::draw_records(&mut drawn, &flow, &plan, &mut ids, &|log, _, entry| {
        let (Content::Record(record) | Content::Unknown(record)) = &mut entry.content else { return };
        record.key.clear();
        record.value.clear();
        let has_moved = models.iter().any(|model| state_of(model, log.topic, log.number) == Some(tag::State::Moved));
        if has_moves && !has_moved && record.state == State::Settled {
            record.state = State::Pale;
        }
    });
    let mut picture = Picture::new(input.size);
    picture.insert(drawn, picture::point(-MARGIN, 0.0));
    Some(picture)
}

fn has_all_buttons(picture: &Picture, world: &World) -> bool {
    let members = world.groups.iter().flat_map(|group| &group.members);
    let additions = world.groups.iter().flat_map(|group| &group.addition);
    let mut buttons = members.flat_map(|member| &member.buttons).chain(additions);
    buttons.all(|button| picture.controls.iter().any(|control| control.id == button.id))
}

/// How a group's partition looks, if the group has it.
fn state_of(model: &Model<'_>, topic: &str, number: u32) -> Option<tag::State> {
    let row = model.ledger.find(topic, number)?;
    Some(match model.partitions[row].owners.is_empty() {
        true => tag::State::Unowned,
        false if model.has_moved(row, model.latest_change()) => tag::State::Moved,
        false => tag::State::Plain,
    })
}

fn describe(models: &[Model<'_>], flow: &flow::Model<'_>, ids: &mut RecordIds) -> World {
    let mut world = flow::describe(flow, ids, &|_| false);
    let mut readers = std::mem::take(&mut world.groups);
    world.groups = models.iter().map(|model| group(model, flow, &mut readers, models.len() == 1)).collect();
    let bookmarks = world.tiles.bookmarks;
    world.tiles = Tiles { offsets: Offsets::Never, is_open_ended: true, bookmarks, ..Tiles::default() };
    for lane in world.lanes_mut().filter(|lane| lane.rank.is_some()) {
        lane.item.names.extend([format!("records:{}", lane.name), "records".to_owned()].map(|name| (name, Tone::Ink)));
        lane.brackets.clear();
        if let [model] = models {
            mark_lane(model, flow.topics[lane.key.0].name, lane);
        }
    }
    world
}

/// The accent of a move lasts until the next rebalance.
fn mark_lane(model: &Model<'_>, topic: &str, lane: &mut Lane) {
    let Some(state) = state_of(model, topic, lane.key.1) else { return };
    lane.tag.iter_mut().filter(|(_, own)| *own != tag::State::Harmed).for_each(|(_, own)| *own = state);
    let tone = if state == tag::State::Moved { Tone::Accent } else { Tone::Ink };
    lane.marks.iter_mut().filter(|mark| !mark.bookmark.is_hollow).for_each(|mark| mark.bookmark.tone = tone);
    if state == tag::State::Unowned {
        lane.item.names.push(("unowned".to_owned(), Tone::Accent));
    }
}

/// A group whose members have the faces and the wires that `readers` give them.
fn group(model: &Model<'_>, flow: &flow::Model<'_>, readers: &mut [Group], is_only: bool) -> Group {
    let mut group = members::group(model, is_only);
    tags::distribute(model, &mut group, &format!("tile:{}", ItemId::group(model.roster.group)));
    group.tag_count = model.capacity(|_| true);
    group.reads = model.ledger.topic_names().into_iter().filter_map(|topic| flow.place_of_topic(topic)).collect();
    for client in &mut group.members {
        let mut all = readers.iter_mut().flat_map(|reader| &mut reader.members);
        let Some(shared) = all.find(|other| other.key == client.key) else { continue };
        client.face = shared.face.clone();
        client.connections = std::mem::take(&mut shared.connections);
        for ((topic, number), wire) in client.connections.iter_mut().flat_map(|connection| &mut connection.lanes) {
            let has_moved = state_of(model, flow.topics[*topic].name, *number) == Some(tag::State::Moved);
            if (Look::Resting..=Look::Accented).contains(&wire.look) {
                wire.look = if has_moved { Look::Accented } else { Look::Resting };
            }
        }
    }
    group
}
