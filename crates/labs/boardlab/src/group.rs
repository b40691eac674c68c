//! Creates a puzzle in which the learner assigns or revokes the partitions of a consumer group.

use assignlab::{Assignor, Group, GroupMember, GroupTopic, TopicPartition, Uuid};
use assignor::client::Assignor::CooperativeSticky;
use assignor::java::hash_map_order;
use engine::Snapshot;
use engine::group::GroupType;
use engine::snapshot::{GroupMemberSnapshot, GroupSnapshot, PartitionSnapshot, TopicSnapshot};
use moves::board::{Board, BoardKind};

use crate::puzzle::{Answer, Bin, Placement, Puzzle, Tile, check_size, missing};

pub(crate) fn set_up(board: &Board, state: &Snapshot) -> Result<Puzzle, String> {
    let mut groups = state.groups.iter().filter(|group| group.group_type != GroupType::Share);
    let group = groups.find(|group| board.of.as_ref().is_none_or(|name| **name == *group.group));
    let group = group.ok_or_else(|| missing(board, "consumer group"))?;
    let is_subscribed = |topic: &&TopicSnapshot| group.members.iter().any(|it| it.topics.contains(&topic.name));
    let topics: Vec<&TopicSnapshot> = state.topics.iter().filter(is_subscribed).collect();
    let count = topics.iter().map(|topic| topic.partitions.len()).sum();
    check_size((count, "partitions"), (group.members.len(), "members"))?;

    let mut seats: Vec<_> = group.members.iter().map(|member| (bin(state, group, member, &topics), member)).collect();
    seats.sort_by_key(|(bin, _)| bin.seniority);
    let (bins, members): (Vec<_>, Vec<_>) = seats.into_iter().unzip();
    let mut puzzle = Puzzle {
        board: board.clone(),
        topics: topics.iter().map(|topic| topic.name.to_string()).collect(),
        tiles: tiles(&topics, &members),
        bins,
        answers: Vec::new(),
    };
    let own = [own_assignor(group)];
    let topics: Vec<GroupTopic> = topics.iter().map(|topic| metadata(state, topic)).collect();
    for id in if board.compare.is_empty() { &own[..] } else { &board.compare[..] } {
        let answer = Rebalance { puzzle: &puzzle, topics: &topics, members: &members }.answer(id)?;
        puzzle.answers.push(answer);
    }
    Ok(puzzle)
}

/// Returns the group's assignor, or its protocol's default if the group has not chosen one yet.
fn own_assignor(group: &GroupSnapshot) -> String {
    match (group.group_type, &*group.assignor) {
        (GroupType::Consumer, "range") => "server-range",
        (GroupType::Consumer, "") => "uniform",
        (_, "") => "range",
        (_, name) => name,
    }
    .to_owned()
}

fn bin(state: &Snapshot, group: &GroupSnapshot, member: &GroupMemberSnapshot, topics: &[&TopicSnapshot]) -> Bin {
    let memberships = state.consumers.iter().filter_map(|it| Some((&it.name, it.membership.as_ref()?)));
    let mut of_group = memberships.filter(|(_, it)| it.group == group.group).enumerate();
    // Also match by instance id, because a static member learns its member id only when the join phase ends.
    let found = of_group
        .find(|(_, (_, it))| it.member == member.member || (it.instance.is_some() && it.instance == member.instance));
    let (seniority, name) = found.map_or((state.consumers.len(), &member.member), |(place, (name, _))| (place, name));
    let topics = (0..topics.len()).filter(|topic| member.topics.contains(&topics[*topic].name)).collect();
    Bin { id: format!("consumer:{name}"), name: name.to_string(), seniority, topics, rack: None }
}

fn tiles(topics: &[&TopicSnapshot], members: &[&GroupMemberSnapshot]) -> Vec<Tile> {
    let mut tiles = Vec::new();
    for (topic, TopicSnapshot { name, partitions, .. }) in topics.iter().enumerate() {
        for &PartitionSnapshot { partition, log_end_offset: records, .. } in partitions {
            let owns = |member: &&GroupMemberSnapshot| {
                let mut owned = member.assigned.iter().chain(&member.revoking);
                member.topics.contains(name) && owned.any(|it| it.topic == *name && it.partition == partition)
            };
            let home = members.iter().position(owns);
            tiles.push(Tile {
                name: format!("{name}-{partition}"),
                topic,
                partition,
                home,
                records,
                ..Tile::default()
            });
        }
    }
    tiles
}

fn metadata(state: &Snapshot, topic: &TopicSnapshot) -> GroupTopic {
    let racks = |partition: &PartitionSnapshot| {
        let brokers = state.brokers.iter().filter(|broker| partition.replicas.contains(&broker.id));
        brokers.filter_map(|broker| broker.rack.as_deref().map(str::to_owned)).collect()
    };
    GroupTopic {
        name: topic.name.to_string(),
        id: Uuid::parse(&topic.topic_id),
        partitions: Some(topic.partitions.len() as u32),
        racks: topic.partitions.iter().map(racks).collect(),
        assignable: None,
    }
}

/// The input of an assignor. `members` has the same order as `puzzle.bins`.
struct Rebalance<'a> {
    puzzle: &'a Puzzle,
    topics: &'a [GroupTopic],
    members: &'a [&'a GroupMemberSnapshot],
}

impl Rebalance<'_> {
    fn answer(&self, id: &str) -> Result<Answer, String> {
        let assignor = Assignor::from_id(id).map_err(|error| error.to_string())?;
        let owners: Vec<_> = self.puzzle.tiles.iter().map(|tile| tile.home).collect();
        let mut placement = self.round(assignor, &owners)?;
        if self.puzzle.board.kind == BoardKind::Revoke {
            for (place, owner) in placement.iter_mut().zip(owners) {
                place.take_if(|bin| assignor.is_eager() || owner != Some(*bin));
            }
        } else if assignor == Assignor::Client(CooperativeSticky) && placement.contains(&None) {
            placement = self.round(assignor, &placement)?;
        }
        Ok(Answer { id: id.to_owned(), title: assignor.title(), placement })
    }

    fn round(&self, assignor: Assignor, owners: &Placement) -> Result<Vec<Option<usize>>, String> {
        let ids: Vec<&str> = self.members.iter().map(|member| &*member.member).collect();
        let order: Vec<usize> = hash_map_order(&ids).into_iter().map(|bin| bin as usize).collect();
        let partition = |tile: &Tile| TopicPartition::new(tile.topic as u32, tile.partition);
        let member = |&bin: &usize| GroupMember {
            id: ids[bin].to_owned(),
            instance_id: self.members[bin].instance.as_deref().map(str::to_owned),
            rack: self.members[bin].rack.as_deref().map(str::to_owned),
            topics: self.puzzle.bins[bin].topics.iter().map(|topic| *topic as u32).collect(),
            owned: self.puzzle.tiles_in(owners, Some(bin)).map(partition).collect(),
            generation: self.members[bin].epoch,
        };
        let group = Group { topics: self.topics.to_vec(), members: order.iter().map(member).collect() };
        let lists = assignor.assign(&group).map_err(|error| error.to_string())?;
        let owner = |tile| lists.iter().position(|list| list.contains(&partition(tile))).map(|place| order[place]);
        Ok(self.puzzle.tiles.iter().map(owner).collect())
    }
}
