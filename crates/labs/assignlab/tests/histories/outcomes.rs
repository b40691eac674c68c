//! Edge cases: empty groups, topics that grow or are deleted, subscriptions, share groups and Kafka's exceptions.

use assignlab::{Assignor, Change, Group, GroupMember, GroupTopic, TopicPartition};

use crate::{held, history, moved, outcome};

#[track_caller]
fn check_sentence(link: &str, id: &str, expected: &str) {
    let history = history(link);
    assert_eq!(outcome(history.step(), id).sentence(&history.step().plan), expected, "{id} in {link}");
}

#[test]
fn sentences_say_what_happened() {
    check_sentence("topics=orders:6&members=A", "client-range", "6 partitions are newly assigned.");
    check_sentence(
        "topics=orders:2&members=A&do=grow:orders:3",
        "client-range",
        "P2 is newly assigned. 2 partitions stay.",
    );
    check_sentence(
        "topics=orders:6&members=A,B&do=join:C",
        "client-range",
        "P2 moves to B. P4 and P5 move to C. 3 partitions stay.",
    );
    check_sentence("topics=orders:1&members=A&do=join:B", "client-sticky", "No partition moves.");
    check_sentence("topics=orders:2&members=A&do=leave:A", "client-sticky", "The group is empty, so no assignor runs.");
    check_sentence("members=A", "server-uniform", "There is nothing to assign.");
    check_sentence(
        "topics=a:1,b:1&members=A&do=subscribe:A:a",
        "client-range",
        "b-0 is no longer assigned. 1 partition stays.",
    );
}

#[test]
fn an_empty_group_has_no_assignment_and_comes_back() {
    let history = history("topics=orders:2&members=A&do=leave:A,join:A");
    for assignor in Assignor::ALL {
        let [_, gone, back] = [0, 1, 2].map(|step| history.steps()[step].outcome(assignor).clone());
        assert_eq!((gone.rounds, gone.error, gone.moves.len()), (0, None, 2), "{assignor:?}");
        assert_eq!(gone.assignment, Vec::<Vec<TopicPartition>>::new());
        assert_eq!((back.counts(), back.newly_assigned.len(), back.moves.len()), (vec![2], 2, 0), "{assignor:?}");
    }
}

#[test]
fn an_empty_group_makes_some_assignors_throw() {
    let group = Group {
        topics: vec![GroupTopic { name: "t".into(), partitions: Some(2), ..GroupTopic::default() }],
        members: vec![],
    };
    let error = |id| Assignor::from_id(id).expect("an assignor").assign(&group).map_err(|error| error.java());
    assert_eq!(error("range"), Ok(vec![]));
    for (id, text) in [
        ("roundrobin", "java.lang.IllegalArgumentException: CircularIterator can only be used on non-empty lists"),
        ("sticky", "java.lang.ArithmeticException: / by zero"),
        ("cooperative-sticky", "java.lang.ArithmeticException: / by zero"),
    ] {
        assert_eq!(error(id), Err(Some(text.to_owned())), "{id}");
    }
}

#[test]
fn a_topic_without_metadata_is_refused_by_the_coordinators_assignors() {
    let topic = GroupTopic { name: "t".into(), ..GroupTopic::default() };
    let member = GroupMember { id: "A".into(), topics: vec![0], ..GroupMember::default() };
    let group = Group { topics: vec![topic], members: vec![member] };
    let error = |id| Assignor::from_id(id).expect("an assignor").assign(&group).map_err(|error| error.java());
    let of_coordinator = "org.apache.kafka.coordinator.group.api.assignor.PartitionAssignorException: ";
    assert_eq!(
        error("server-range"),
        Err(Some(format!("{of_coordinator}Member is subscribed to a non-existent topic")))
    );
    let Err(Some(text)) = error("uniform") else { panic!("uniform refuses it") };
    assert!(text.starts_with(of_coordinator) && text.ends_with("which doesn't exist in the topic metadata."), "{text}");
    assert_eq!(error("range"), Ok(vec![vec![]]));
}

#[test]
fn every_partition_has_one_member_in_every_step() {
    let history = history(
        "topics=orders:6,payments:4&members=A,B&do=join:C,grow:orders:9,create:new:3,leave:A,delete:payments,subscribe:B:orders,join:D:i1",
    );
    for step in history.steps() {
        for assignor in Assignor::ALL.into_iter().take(6) {
            for own in step.plan.partitions() {
                assert_eq!(step.outcome(assignor).owners(own).count(), 1, "{own:?} {assignor:?} {:?}", step.change);
            }
        }
    }
}

#[test]
fn deleting_a_topic_removes_its_partitions() {
    let mut history = history("topics=a:2,b:2&members=A,B:::b&do=delete:b");
    assert_eq!(held(history.step(), "client-sticky"), "A P0,P1 · B");
    assert_eq!(moved(history.step(), "client-sticky"), "");
    history.act(Change::Create(assignlab::Topic::new("b", 2))).unwrap();
    assert_eq!(outcome(history.step(), "client-sticky").newly_assigned.len(), 2, "it is another topic");
}

#[test]
fn members_of_a_share_group_share() {
    let three = history("topics=orders:2&members=A,B,C");
    let outcome = outcome(three.step(), "share-simple");
    assert_eq!(outcome.counts().iter().sum::<usize>(), 4);
    assert_eq!(outcome.unassigned(&three.step().plan), []);
}

#[test]
fn partitions_without_a_subscriber_are_unassigned() {
    let history = history("topics=a:2,b:1&members=A:::a");
    for assignor in Assignor::ALL {
        let without = history.step().outcome(assignor).unassigned(&history.step().plan);
        assert_eq!(without, [TopicPartition { topic: 1, partition: 0 }], "{assignor:?}");
    }
}

#[test]
fn the_lab_works_at_its_limits() {
    let topics: Vec<String> = (0..8).map(|number| format!("t{number}:30")).collect();
    let members: Vec<String> =
        (0..23).map(|number| format!("m{number}:::t{}~t{}", number % 8, (number + 3) % 8)).collect();
    let mut history = history(&format!("topics={}&members={}", topics.join(","), members.join(",")));
    for number in 0..20 {
        let id = format!("x{number}");
        history.act(Change::Join(assignlab::Member::new(id.clone()))).unwrap();
        history.act(Change::Leave { member: id }).unwrap();
    }
    assert_eq!(history.steps().len(), 41);
}
