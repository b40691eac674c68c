//! The range and round-robin assignors of the client libraries whose assignments differ from the Java client's.

use assignor::client::{Assignor, Group, Library, Member};
use assignor::{Assignment, AssignorError, TopicPartition};
use config::definitions::libraries::AssignorVariant;
use ordering::Order;

/// Whether a library's assignors treat static members differently from dynamic members.
pub(super) fn reads_instance_ids(variant: AssignorVariant) -> bool {
    matches!(variant, AssignorVariant::Java | AssignorVariant::StaticPairs | AssignorVariant::LastRuns)
}

/// Runs a library's version of an assignor. `own_topics` are the group leader's topics, in subscription order.
pub(super) fn assign(
    assignor: Assignor,
    variant: AssignorVariant,
    model: Library,
    group: &Group<'_>,
    own_topics: &[u32],
) -> Result<Assignment, AssignorError> {
    let mut by_id = Vec::from_iter(0..group.members.len() as u32);
    by_id.order_by_key(|member| group.members[*member as usize].id);
    let mut builder = Builder { group, assignment: vec![Vec::new(); by_id.len()], by_id };
    match (variant, assignor) {
        (AssignorVariant::Proportional, _) => builder.assign_each_topic(assignor),
        (AssignorVariant::LeaderTopics, _) => builder.assign_to_all(own_topics),
        (AssignorVariant::PartitionsAsText, Assignor::RoundRobin) => builder.assign_in_text_order(),
        (AssignorVariant::LastRuns, Assignor::Range | Assignor::RoundRobin) => {
            return assign_to_last_runs(assignor, group);
        }
        _ => return assignor.assign_by(model, group),
    }
    Ok(builder.assignment)
}

/// Assigns like kafka-python, which applies `itertools.groupby` to the unsorted members. Each run of static or dynamic
/// members replaces the previous run of its kind. The range assignor does this for each topic's subscribers.
fn assign_to_last_runs(assignor: Assignor, group: &Group<'_>) -> Result<Assignment, AssignorError> {
    let is_kept = |place: usize, topic: &u32| {
        let is_static = group.members[place].instance_id.is_some();
        let later = group.members[place..].iter().filter(|it| assignor != Assignor::Range || it.topics.contains(topic));
        let mut kinds = later.map(|member| member.instance_id.is_some()).skip_while(|kind| *kind == is_static);
        !kinds.any(|kind| kind == is_static)
    };
    let kept_topics = |(place, member): (usize, &Member<'_>)| -> Vec<u32> {
        member.topics.iter().copied().filter(|topic| is_kept(place, topic)).collect()
    };
    let topics = Vec::from_iter(group.members.iter().enumerate().map(kept_topics));
    let members =
        Vec::from_iter(group.members.iter().zip(&topics).map(|(member, topics)| Member { topics, ..*member }));
    assignor.assign(&Group { members: &members, ..*group })
}

struct Builder<'a> {
    group: &'a Group<'a>,
    /// The members' indexes, sorted by member id.
    by_id: Vec<u32>,
    assignment: Assignment,
}

impl Builder<'_> {
    /// Assigns each topic separately, like kafka-go's `RangeGroupBalancer` and `RoundRobinGroupBalancer`.
    fn assign_each_topic(&mut self, assignor: Assignor) {
        for topic in 0..self.group.topics.len() as u32 {
            let subscribers = Vec::from_iter(self.by_id.iter().copied().filter(|it| self.subscribes(*it, topic)));
            let partitions = self.partitions(&[topic]);
            let boundary = |place: usize| place * partitions.len() / subscribers.len();
            for (place, member) in subscribers.iter().enumerate() {
                let own = &mut self.assignment[*member as usize];
                if assignor == Assignor::Range {
                    own.extend(&partitions[boundary(place)..boundary(place + 1)]);
                } else {
                    own.extend(partitions.iter().skip(place).step_by(subscribers.len()));
                }
            }
        }
    }

    /// Assigns partitions to all members regardless of their subscriptions, like KafkaJS's `RoundRobinAssigner`.
    fn assign_to_all(&mut self, topics: &[u32]) {
        for (partition, member) in self.partitions(topics).into_iter().zip(self.by_id.iter().cycle()) {
            self.assignment[*member as usize].push(partition);
        }
    }

    /// Assigns partitions round-robin in alphabetical order, like Sarama's `roundRobinBalancer`.
    fn assign_in_text_order(&mut self) {
        let mut partitions = self.partitions(&Vec::from_iter(0..self.group.topics.len() as u32));
        partitions.order_by_key(|it| format!("{}-{}", self.group.topics[it.topic as usize].name, it.partition));
        let mut turns = self.by_id.iter().cycle();
        for partition in partitions {
            if let Some(member) =
                turns.by_ref().take(self.by_id.len()).find(|it| self.subscribes(**it, partition.topic))
            {
                self.assignment[*member as usize].push(partition);
            }
        }
    }

    fn subscribes(&self, member: u32, topic: u32) -> bool {
        self.group.members[member as usize].topics.contains(&topic)
    }

    fn partitions(&self, topics: &[u32]) -> Vec<TopicPartition> {
        let of_topic = |&topic: &u32| {
            (0..self.group.topics[topic as usize].partitions).map(move |partition| TopicPartition { topic, partition })
        };
        topics.iter().flat_map(of_topic).collect()
    }
}

#[cfg(test)]
mod tests {
    use assignor::client::Topic;

    use super::*;

    /// Assigns three partitions to members with these ids and instance ids, and returns each member's partitions.
    fn owners(variant: AssignorVariant, model: Library, ids: &[(&str, Option<&str>)]) -> [Vec<Vec<u32>>; 2] {
        let members = Vec::from_iter(ids.iter().map(|&(id, instance_id)| Member {
            id,
            instance_id,
            topics: &[0],
            ..Member::default()
        }));
        let group = Group { topics: &[Topic { name: "t", partitions: 3, racks: &[] }], members: &members };
        [Assignor::Range, Assignor::RoundRobin].map(|assignor| {
            let assignment = assign(assignor, variant, model, &group, &[0]).unwrap();
            assignment.iter().map(|own| own.iter().map(|it| it.partition).collect()).collect()
        })
    }

    #[test]
    fn librdkafka_sorts_only_static_members_by_instance_id() {
        let ids = [("a-1", None), ("app-f", Some("app")), ("app-2-c", Some("app-2"))];
        assert_eq!(owners(AssignorVariant::StaticPairs, Library::Librdkafka, &ids), [[[0], [1], [2]]; 2]);
    }

    #[test]
    fn kafka_python_forgets_a_static_member_that_a_dynamic_one_separates_from_the_next() {
        let ids = [("a-1", Some("a")), ("b", None), ("c-1", Some("c"))];
        let [range, round_robin] = owners(AssignorVariant::LastRuns, Library::Java, &ids);
        assert_eq!(range, [vec![], vec![2], vec![0, 1]]);
        assert_eq!(round_robin, [vec![], vec![1], vec![0, 2]]);
    }
}
