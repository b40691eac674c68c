//! Describes each partition as a tag: with its owner, where it has just been, and where it is due.

use engine::Time;
use messages::{tr, trn};
use parts::Face;
use parts::Status;
use parts::frame::Frame;
use parts::tag::{self, State};
use picture::{Item, ItemId, Tone};
use world::Client;
use world::{AssignedTopic, Assignment, Group, Tag};

use super::model::Model;
use super::{CACHES, CLEARED_CACHES, SEPARATED, TURNS, compared, is_named, members};
use crate::ownership::Kind;

/// With more partitions, the tags have no labels of their own, and the places that they have left are not marked.
const DETAILED_MAX: usize = 64;

/// The picture of a group without lanes.
pub fn assignment(model: &Model<'_>, is_compared: bool) -> Assignment {
    let subject = model.input.subject;
    let mut group = members::group(model, !is_compared);
    let unassigned = distribute(model, &mut group, "partition");

    // The outlines of another run need places too.
    let mut topics = topics(model);
    for (place, topic) in topics.iter_mut().enumerate().filter(|_| model.compared.is_some()) {
        let count =
            |member: &Client| member.tags.iter().filter(|tag| tag.key.0 == place && tag.state != State::Left).count();
        topic.capacity = group.members.iter().map(count).fold(topic.capacity, usize::max);
    }
    let rows = &model.ledger.rows;
    let starts_unassigned = rows.iter().any(|row| row.spans.first().is_none_or(|first| first.from > model.axis.start));
    let may_compare = model.compared.is_some() || compared::may_switch(model.input);
    Assignment {
        world: members::world(model, group),
        topics,
        unassigned,
        reserves_unassigned: !subject.options.is_still && (starts_unassigned || is_named(subject, TURNS)),
        has_notes: has_caches(model) || subject.names_layer(SEPARATED) || may_compare,
        is_compared,
    }
}

fn topics(model: &Model<'_>) -> Vec<AssignedTopic> {
    let mut topics = Vec::new();
    for rows in model.ledger.rows.chunk_by(|one, next| one.partition.topic == next.partition.topic) {
        let name = &*rows[0].partition.topic;
        let (item, frame) = topic_frame(name, rows.iter().filter(|row| row.exists).count());
        topics.push(AssignedTopic {
            item,
            frame,
            partition_count: rows[rows.len() - 1].partition.partition as usize + 1,
            capacity: model.capacity(|partition| *partition.topic == *name),
        });
    }
    topics
}

pub fn topic_frame(name: &str, partitions: usize) -> (Item, Frame) {
    let id = ItemId::topic(name).to_string();
    let count = trn!(partitions, "{partitions} partition", "{partitions} partitions");
    let label = tr!("{label}: {value}", label = tr!("Topic {topic}", topic = name), value = count);
    let note = Status::new(tr!("topic" as "after a name"), Tone::Dim);
    (Item::new(&id).named(&id, Tone::Ink).label(label), Frame::new(name, Some(note)))
}

/// Gives each member its tags, whose ids start with `kind`. Returns those that stand with no member.
pub fn distribute(model: &Model<'_>, group: &mut Group, kind: &str) -> Vec<Tag> {
    let tags = Tags { model, kind, since: model.latest_change() };
    let mut unassigned = Vec::new();
    for row in (0..model.partitions.len()).filter(|row| model.ledger.rows[*row].exists) {
        // Among many partitions, nothing shows the tags of a member that is only counted.
        let is_counted = |owner: &usize| model.seat_of(*owner).is_some_and(|seat| group.members[seat].rank.is_none());
        let owners = &model.partitions[row].owners;
        if model.partitions.len() > DETAILED_MAX && !owners.is_empty() && owners.iter().all(is_counted) {
            continue;
        }
        for (member, mut tag) in tags.of(row) {
            match member.and_then(|member| model.seat_of(member)).map(|index| &mut group.members[index]) {
                Some(client) => {
                    // A partition that a member has given up only waits in its row.
                    let place = &model.partitions[row];
                    let is_held = tag.state != State::Unowned || place.loader.or(place.keeper).is_some();
                    tag.item.parent = (is_held && tag.item.label.is_some()).then(|| client.item.id.clone());
                    client.tags.push(tag);
                }
                None if tag.state.is_ghost() => {}
                None => unassigned.push(tag),
            }
        }
    }
    let names = model.ledger.rows.iter().enumerate().map(|(row, _)| name(model, row));
    group.widest_tag = names.max_by_key(String::len).unwrap_or_default();
    unassigned
}

fn name(model: &Model<'_>, row: usize) -> String {
    let partition = &model.ledger.rows[row].partition;
    if model.ledger.has_one_topic() { tag::short_name(partition.partition) } else { partition.to_string() }
}

pub fn has_caches(model: &Model<'_>) -> bool {
    is_named(model.input.subject, CACHES) || is_named(model.input.subject, CLEARED_CACHES)
}

struct Tags<'a> {
    model: &'a Model<'a>,
    kind: &'a str,
    /// When the latest rebalance began.
    since: Time,
}

/// A tag, and the member that it stands with.
type Placed = (Option<usize>, Tag);

impl Tags<'_> {
    /// All tags of one partition.
    fn of(&self, row: usize) -> Vec<Placed> {
        let place = &self.model.partitions[row];
        let is_compared = self.model.compared.is_some() || self.model.input.subject.names_layer(SEPARATED);
        if let ([owner], true) = (&place.owners[..], self.model.partitions.len() > DETAILED_MAX && !is_compared) {
            return vec![(Some(*owner), self.brief(row))];
        }
        let mut all = Vec::from_iter(place.owners.iter().map(|owner| (Some(*owner), self.owned(row, *owner))));
        if all.is_empty() {
            all.push((place.loader.or(place.keeper).or(place.origin), self.unowned(row)));
        }
        if self.model.partitions.len() > DETAILED_MAX {
            all.iter_mut().for_each(|(_, tag)| tag.item.label = None);
        } else if !self.model.ledger.is_shared {
            self.add_ghosts(row, &mut all);
        }
        all
    }

    fn tag(&self, kind: &str, row: usize, state: State) -> Tag {
        let partition = &self.model.ledger.rows[row].partition;
        let item = Item::new(format!("{kind}:{partition}")).floating();
        let key = (self.model.ledger.topic_place(row), partition.partition);
        Tag { key, ..Tag::new(item, vec![name(self.model, row)], state) }
    }

    /// The tag that stands for the partition itself.
    fn own(&self, row: usize, state: State, label: String) -> Tag {
        let partition = ItemId::Partition(self.model.ledger.rows[row].partition.to_string());
        let tone = if state == State::Plain { Tone::Ink } else { Tone::Accent };
        let tag = self.tag(self.kind, row, state);
        Tag { item: tag.item.named(partition, tone).label(label), ..tag }
    }

    /// One of so many that it only says whether it has just moved.
    fn brief(&self, row: usize) -> Tag {
        let state = if self.giver(row).is_some() { State::Moved } else { State::Plain };
        let mut tag = self.own(row, state, String::new());
        tag.item.label = None;
        tag
    }

    /// A tag that has just come to its owner stands out.
    fn owned(&self, row: usize, owner: usize) -> Tag {
        let model = self.model;
        let partition = &model.ledger.rows[row].partition;
        let consumer = model.roster.title(owner);
        let compared = model.compared.as_ref().filter(|compared| compared.marks_tags);
        let former = compared.and_then(|compared| compared.former(row));
        let from = |consumer: &str| Some(tr!("from {consumer}"));
        let mut recent = model.past().iter().rev().take_while(|it| !it.kind.is_change());
        let (is_marked, detail) = match (former, self.giver(row)) {
            _ if model.input.subject.names_layer(SEPARATED) => {
                // Translators: Another consumer owns the partition with the same number in another topic.
                let word = tr!("separated" as "partition");
                (model.is_separated(row), model.is_separated(row).then(|| word.to_owned()))
            }
            (Some(former), _) => (true, from(model.input.subject.label(former))),
            _ if compared.is_some_and(|it| it.is_new(model, row)) => {
                (false, Some(tr!("new" as "partition").to_owned()))
            }
            _ if compared.is_some() => (false, None),
            (_, Some(giver)) => (true, from(model.roster.label(giver))),
            _ if recent.any(|it| it.creates(partition)) => (true, Some(tr!("new" as "partition").to_owned())),
            _ => (false, None),
        };

        let mut label = match self.giver(row).filter(|_| compared.is_none()) {
            Some(_) => tr!("{partition}, moved to {consumer}"),
            None => tr!("{partition}, owned by {consumer}"),
        };
        label.extend(detail.iter().map(|detail| tr!(", {detail}")));
        let mut tag = self.own(row, if is_marked { State::Moved } else { State::Plain }, label);

        // An arrow says where it has come from, so only another reason needs a note.
        let has_moved = former.is_some() || (compared.is_none() && self.giver(row).is_some());
        let has_arrow = has_moved && !model.input.subject.names_layer(SEPARATED);
        let place = if has_arrow { &mut tag.origin } else { &mut tag.note };
        let source =
            former.map(|name| model.input.subject.label(name)).or(self.giver(row).map(|it| model.roster.label(it)));
        let brief = source.filter(|_| has_arrow).and_then(|source| from(&Face::of_all([source])[0].letters));
        *place = detail.map(|detail| Status {
            wordings: [detail].into_iter().chain(brief).collect(),
            tone: Tone::Accent,
            icon: None,
        });
        self.add_cache(&mut tag, row, owner);

        // In a share group, several members have a tag for one partition.
        if model.partitions[row].owners[0] != owner {
            tag.item.id = format!("{}@{}", tag.item.id, model.roster.names[owner]);
        }
        if former.is_some() {
            tag.item = tag.item.selectable();
        }
        tag
    }

    /// The member from which a partition has moved in the latest rebalance.
    fn giver(&self, row: usize) -> Option<usize> {
        let before = self.model.ledger.rows[row].owner_before(self.since.max(self.model.counted_from));
        before.filter(|_| self.model.has_moved(row, self.since))
    }

    /// A partition without an owner stays where it was until its new owner has it.
    fn unowned(&self, row: usize) -> Tag {
        let model = self.model;
        let place = &model.partitions[row];
        let partition = &model.ledger.rows[row].partition;
        let state = |state: &str| tr!("{first}, {second}", first = partition, second = state);
        let title = |member: usize| model.roster.title(member);
        let (label, note) = match (place.loader, place.keeper, place.unowned_since) {
            (Some(loader), ..) => (tr!("{partition}, being loaded by {consumer}", consumer = title(loader)), None),
            (_, Some(keeper), _) => {
                let label = tr!("{partition}, reserved for {consumer}", consumer = title(keeper));
                (label, Some(Status::new(tr!("reserved"), Tone::Accent)))
            }
            (.., Some(since)) => {
                let duration = messages::duration(model.input.now.since(since).0);
                let note = Status::new(tr!("No owner for {duration}"), Tone::Accent).or(tr!("no owner")).or(duration);
                (state(tr!("no owner")), Some(note))
            }
            _ => (state(tr!("not assigned")), None),
        };
        let mut tag = Tag { note, ..self.own(row, State::Unowned, label) };
        if place.unowned_since.is_some() {
            tag.item = tag.item.named("unowned", Tone::Accent);
        }
        place.origin.into_iter().for_each(|origin| self.add_cache(&mut tag, row, origin));
        tag
    }

    /// Adds the place where another run has a partition, or else where it has been and where it is due.
    fn add_ghosts(&self, row: usize, all: &mut Vec<Placed>) {
        let model = self.model;
        let partition = &model.ledger.rows[row].partition;
        let compared = model.compared.as_ref();
        let shows_rebalance = compared.is_none_or(|compared| !compared.marks_tags);
        let is_free = |all: &[Placed], member: &usize| all.iter().all(|(other, _)| *other != Some(*member));

        let former = compared.and_then(|compared| model.roster.place(compared.former(row)?));
        let giver = self.giver(row).filter(|_| shows_rebalance && !model.input.subject.names_layer(SEPARATED));
        if let Some(giver) = giver.filter(|giver| former != Some(*giver)) {
            let ghost = self.tag(&format!("left:{}", self.kind), row, State::Left);
            all[0].1.source = Some(ghost.item.id.clone());
            all.push((Some(giver), Tag { item: ghost.item.guiding(), ..ghost }));
        }
        if let Some(former) = former.filter(|former| is_free(all, former)) {
            let wordings = model.input.was_here();
            let mut ghost = self.tag("was", row, State::Outline);
            let label = tr!("{label}: {value}", label = partition, value = wordings[0]);
            ghost.item = ghost.item.named("before", Tone::Dim).label(label).cause();
            if !shows_rebalance {
                ghost.item = ghost.item.selectable();
            }
            if !shows_rebalance || giver == Some(former) {
                all[0].1.source = Some(ghost.item.id.clone());
            }

            // One note says what all outlines are.
            let is_explained = compared.is_some_and(|it| it.selected.or(it.moved.first().copied()) == Some(row));
            ghost.note = is_explained.then_some(Status { wordings, tone: Tone::Dim, icon: None });
            all.push((Some(former), ghost));
        }
        let due = model.partitions[row].destination.filter(|_| model.partitions[row].loader.is_none());
        if let Some(due) = due.filter(|due| is_free(all, due)) {
            // It is no cause, because a status may first have to make way for it.
            let mut ghost = self.tag(&format!("due:{}", self.kind), row, State::Outline);
            ghost.item.motion.lingers = true;
            all.push((Some(due), Tag { source: Some(all[0].1.item.id.clone()), ..ghost }));
        }
    }

    /// Says below a tag whether the application still has its cache for the partition.
    ///
    /// Simplified: the simulator has no application state, so this is inferred from the changes of owner.
    fn add_cache(&self, tag: &mut Tag, row: usize, member: usize) {
        let model = self.model;
        let is_lost = match model.input.subject {
            subject if is_named(subject, CLEARED_CACHES) => is_cleared(model, member, row),
            subject if is_named(subject, CACHES) => model.has_moved(row, self.since),
            _ => return,
        };
        let has_ended = model.seat_of(member).is_some_and(|index| model.members[index].client.has_ended());
        let note = match is_lost || has_ended {
            true => Status::new(tr!("Cache lost"), Tone::Bad).or(tr!("No cache")).or(tr!("Cold" as "cache")),
            false => Status::new(tr!("Cached"), Tone::Dim).or(tr!("Warm" as "cache")),
        };
        tag.item.label.iter_mut().for_each(|label| *label += &tr!(", {detail}", detail = note.wordings[0]));
        tag.item.names.push((CACHES.to_owned(), Tone::Ink));
        tag.note = Some(note);
    }
}

/// Whether the member has revoked any partition since it was assigned this one.
fn is_cleared(model: &Model<'_>, member: usize, row: usize) -> bool {
    let partition = &model.ledger.rows[row].partition;
    (model.past().iter().rev())
        .filter(|activity| activity.member == Some(member) && activity.time() >= model.axis.from)
        .take_while(|activity| activity.kind != Kind::Gets || !activity.partitions.contains(partition))
        .any(|activity| activity.kind.lifts())
}
