//! Tests that the player tracks the items that the user acted on, and that the transaction view shows those items.

use engine::{Duration, Time};
use player::{FORMATS, Player};
use serde_json::{Value, json};
use views::View;

use crate::support::{LAPTOP, player_at};
use crate::transaction::picture;

const SHOP: &str = "name = 'shop'\ncluster = { brokers = 3 }
topic = [{ name = 'orders', partitions = 6 }, { name = 'refunds', partitions = 6 }, { name = 'clicks', partitions = 1 }]
producer = [{ name = 'web', workload = { topic = 'clicks', keys = ['a'], value = 'v', every = '1 s', count = 100 } }]
script = [{ at = '1 s', command = { do = 'send', producer = 'web', topic = 'clicks' } }]";

fn shop() -> Player {
    let mut player = player_at(&course::scenario_from_text(SHOP).expect("it is valid"), View::Transaction, 2_000);
    player.set_subject(player::subjects::playground());
    player
}

fn give(player: &mut Player, command: Value) {
    player.act(None, &serde_json::from_value(command).expect("it is a command")).expect("it applies");
    player.seek(player.now() + Duration::from_millis(1_500));
}

fn start(player: &mut Player, name: &str) {
    give(player, json!({ "do": "producer", "name": name, "configs": { "transactional.id": name } }));
    give(player, json!({ "do": "init_transactions", "producer": name }));
}

fn write(player: &mut Player, name: &str, partitions: &[(&str, u32)]) {
    give(player, json!({ "do": "begin_transaction", "producer": name }));
    for (topic, partition) in partitions {
        give(player, json!({ "do": "send", "producer": name, "topic": topic, "partition": partition, "value": "v" }));
    }
}

#[track_caller]
fn assert_latest(player: &Player, expected: &str) {
    let items = views::touched::items(player.timeline(0).observer().user_actions(), &player.snapshot(0, 0));
    let latest = items.into_iter().take(expected.split(' ').count()).map(String::from);
    assert_eq!(Vec::from_iter(latest).join(" "), expected);
}

#[test]
fn the_latest_action_comes_first_and_background_traffic_does_not_count() {
    let mut player = shop();
    give(&mut player, json!({ "do": "create_partitions", "topic": "orders", "partitions": 8 }));
    assert_latest(&player, "topic:orders partition:orders-6 partition:orders-7");
    start(&mut player, "till");
    write(&mut player, "till", &[("orders", 1), ("refunds", 4)]);
    give(&mut player, json!({ "do": "slow_disk", "broker": 2, "time": "1 ms" }));
    assert_latest(&player, "broker:2 producer:till topic:refunds partition:refunds-4 topic:orders partition:orders-1");
    give(&mut player, json!({ "do": "abort_transaction", "producer": "till" }));
    assert_latest(&player, "producer:till topic:orders topic:refunds partition:orders-1 partition:refunds-4 broker:2");
    player.seek(Time::from_millis(1_900));
    assert_latest(&player, "");
}

#[test]
fn the_terminal_counts() {
    let mut player = shop();
    for (line, topic) in [
        ("kafka-topics.sh --create", "fares"),
        ("echo a | kafka-console-producer.sh", "refunds"),
        ("kafka-console-consumer.sh --from-beginning --max-messages 1", "clicks"),
    ] {
        player.run_console(&format!("{line} --bootstrap-server b:9092 --topic {topic}"));
        let items = views::touched::items(player.timeline(0).observer().user_actions(), &player.snapshot(0, 0));
        let first = items.iter().find(|item| matches!(item, picture::ItemId::Topic(_)));
        assert_eq!(first, Some(&picture::ItemId::topic(topic)), "{line}: {items:?}");
    }
}

#[test]
fn both_markers_of_the_latest_commit_are_drawn() {
    let mut player = shop();
    start(&mut player, "till");
    for number in [5, 0, 1, 2, 3, 4] {
        write(&mut player, "till", &[("orders", number), ("refunds", number)]);
        give(&mut player, json!({ "do": "commit_transaction", "producer": "till" }));
        for size in [LAPTOP, picture::Size::new(375.0, 480.0)] {
            let drawn = picture(&mut player, size);
            for marker in ["orders", "refunds"].map(|topic| format!("marker:{topic}-{number}")) {
                assert!(drawn.items.iter().any(|item| item.tone_as(&marker).is_some()), "{marker} at {size:?}");
            }
            assert_eq!(picture::check::flaws(&drawn, &[]), []);
        }
    }
}

#[test]
fn empty_lanes_fold_before_those_that_a_workload_writes_to() {
    let mut player = shop();
    let workload = json!({ "topic": "refunds", "partition": 5, "every": "1 s" });
    give(&mut player, json!({ "do": "send", "producer": "web", "topic": "orders", "partition": 0 }));
    give(&mut player, json!({ "do": "set_workload", "producer": "web", "workload": workload }));
    let drawn = picture(&mut player, LAPTOP);
    assert!(["partition:refunds-5", "partition:clicks-0"].iter().all(|id| drawn.item(id).is_some()));
}

#[test]
fn the_cards_and_the_headline_follow_the_producer_that_was_used_last() {
    let mut player = shop();
    for (name, partition) in ["a", "b", "c", "d"].into_iter().zip(0..) {
        start(&mut player, name);
        write(&mut player, name, &[("orders", partition)]);
    }
    give(&mut player, json!({ "do": "abort_transaction", "producer": "d" }));
    let drawn = picture(&mut player, FORMATS[2].size);
    assert!(drawn.item("producer:d").is_some());
    assert_eq!(crate::support::narration(&drawn).kind, "aborted");
}

#[test]
fn equal_records_are_the_same_work_only_after_a_takeover() {
    for is_replaced in [false, true] {
        let mut player = shop();
        let workload = json!({ "topic": "clicks", "keys": ["a"], "value": "v", "every": "1 s", "count": 100 });
        let mut commands = [
            json!({ "do": "freeze", "client": "web" }),
            json!({ "do": "producer", "name": "app", "workload": workload }),
            json!({ "do": "thaw", "client": "web" }),
        ];
        commands[1..].rotate_left(usize::from(!is_replaced));
        commands.into_iter().for_each(|command| give(&mut player, command));
        player.seek(Time::from_millis(20_200));
        let claim = crate::support::claim(&player, &[]);
        assert_eq!(claim == "same-records", is_replaced, "{claim}");
    }
}
