//! Tests the detection of split keys (keys with records in several partitions) and of their causes.

use engine::{Duration, Time};
use player::Player;
use player::figures::FigureRun;
use views::split_keys::{Cause, KeyIndex, Place, RECORDS_MAX, SplitKeys};

fn open(story: &str) -> Player {
    let figure = figure::parse_with_configs(&format!("overview\n{story}")).expect("the figure is valid");
    slices::at_once(FigureRun::new(&figure, &[]).expect("the figure compiles").open())
}

fn read(index: &KeyIndex, player: &Player) -> SplitKeys {
    let run = player.timeline(0);
    SplitKeys::clone(&index.split_keys(&run.snapshot(0), run.evidence(), run.observer().routes()))
}

#[test]
fn a_cause_is_named_only_if_it_alone_moves_the_key() {
    let libraries = Cause::Libraries { before: "Java".into(), after: "librdkafka".into() };
    let growth = Cause::PartitionCount { before: 3, after: 4 };
    for (change, expected) in [
        ("p restart client=librdkafka\np send t k1..40", vec![libraries.clone()]),
        ("producer q client=librdkafka\nq send t k1..40", vec![libraries.clone()]),
        ("p restart client=kafkajs\np send t k1..40", vec![]),
        ("t grow 4\np send t k1..40", vec![growth.clone()]),
        ("t grow 4\n20s p restart client=kafkajs; send t k1..40", vec![growth.clone()]),
        ("t grow 4\n20s p restart client=librdkafka; send t k1..40", vec![libraries, growth, Cause::Unknown]),
        ("p restart client=java-round-robin\np send t k1..40", vec![Cause::Unknown]),
        ("p send t-0 k1..40", vec![Cause::ByHand]),
        ("partition t-0 keys=k1,k2,k3,k4,k5,k6", vec![Cause::ByHand]),
    ] {
        let split = read(&KeyIndex::default(), &open(&format!("topic t partitions=3\np send t k1..40\n{change}")));
        let causes = Vec::from_iter(split.keys.into_iter().map(|key| key.cause));
        assert_eq!((split.total, split.is_complete), (if expected.is_empty() { 0 } else { 40 }, true), "{change}");
        let is_same = causes.iter().all(|it| expected.contains(it)) && expected.iter().all(|it| causes.contains(it));
        assert!(is_same, "{change}: {causes:?}");
    }
}

#[test]
fn the_index_follows_the_logs_forward_and_back() {
    let split = "1s p send t-1 a,b,b; send t-0 b,a,c; send u-0 a";
    let lost = "10s broker-2,broker-3 pause-fetching; wait 1s\np send t-1 c\n14s broker-1 crash";
    for (options, change, most, left) in [
        ("", "10s p send t-1 c1..100", 2, &["b", "a"][..]),
        ("", "10s t-1 delete-records 1", 2, &["b"]),
        ("", "10s t delete", 2, &[]),
        ("", lost, 3, &["b", "a"]),
        ("", "10s broker-1,broker-2,broker-3 crash", 2, &["b", "a"]),
        ("retention.ms=10000", "", 2, &[]),
        ("compact", "10s p send t-0 b\nt-0 roll; compact", 2, &["a", "b"]),
    ] {
        let setup = format!("topic t partitions=2 {options}\npartition t-1 leader=1\ntopic u\nproducer p acks=1");
        let (mut player, index) = (open(&format!("{setup}\n{split}\n{change}")), KeyIndex::default());
        let mut counts = Vec::new();
        for second in (0..40).chain((0..40).rev()).chain([13, 400]) {
            player.seek(Time::ZERO + Duration::from_secs(second));
            let found = read(&index, &player);
            assert_eq!(found, read(&KeyIndex::default(), &player), "{options}{change} at {second} s");
            counts.push(found.keys.len());
        }
        assert_eq!(counts.iter().max(), Some(&most), "{options}{change}");
        assert_eq!(Vec::from_iter(read(&index, &player).keys.iter().map(|it| &*it.key)), left, "{options}{change}");
        player.seek(Time::from_millis(9_000));
        let place = |partition, first_offset, last_offset| Place { partition, first_offset, last_offset };
        assert_eq!(read(&index, &player).keys[0].places, [place(1, 1, 2), place(0, 0, 0)]);
    }
}

#[test]
fn only_unread_keys_make_the_result_incomplete() {
    let filler = open("topic t partitions=2 records=1000000\np send t-0 a; send t-1 a");
    let found = read(&KeyIndex::default(), &filler);
    assert_eq!((found.keys.len(), found.is_complete), (1, true));

    let workload = format!("topic = 't', keys = ['a', 'b', 'c'], partitions = 2, burst = {}", RECORDS_MAX / 4);
    let text = format!(
        "name = 'n'\ntopic = [{{ name = 't', partitions = 2 }}]\n\
         producer = [{{ name = 'p', workload = {{ {workload}, every = '1 s', count = {} }} }}]",
        RECORDS_MAX + 10
    );
    let player = crate::support::player_at(&course::scenario_from_text(&text).unwrap(), views::View::Overview, 9_000);
    let found = read(&KeyIndex::default(), &player);
    assert_eq!((found.keys.len(), found.is_complete), (3, false));
}
