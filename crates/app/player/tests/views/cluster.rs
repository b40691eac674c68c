//! The cluster view: it fits any cluster, and shows where leaders, coordinators and traffic go.

use std::rc::Rc;

use engine::{Scenario, Time};
use picture::{Action, Area, Picture, Shape, Size, ViewChange, check};
use player::{FORMATS, Player};
use views::{SHOWN_RUN, SIZE_MIN, Subject, View};

use crate::support::{LAPTOP, at_step, frames, player_at, scenario};

const CROSS_RACK: &str = include_str!("../../../../../tests/data/scenarios/cross-rack.toml");
const RACK_AWARE: &str =
    "[cluster.configs]\n'replica.selector.class' = 'org.apache.kafka.common.replica.RackAwareReplicaSelector'";

fn parse(text: &str) -> Scenario {
    course::scenario_from_text(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Six brokers in three racks, with commands at 6 s.
fn three_racks(commands: &[&str], millis: u64) -> Player {
    let script: Vec<_> =
        commands.iter().map(|command| format!("[[script]]\nat = '6 s'\ncommand = {{ {command} }}\n")).collect();
    player_at(&parse(&(CROSS_RACK.replace("2 min", "25 s") + &script.concat())), View::Cluster, millis)
}

type RackOf = fn(u32) -> Option<u32>;

fn cluster(brokers: u32, rack: RackOf, partitions: u32, consumers: u32) -> Player {
    let broker =
        |id| rack(id).map_or(format!("{{ id = {id} }}"), |rack| format!("{{ id = {id}, rack = 'zone-{rack}' }}"));
    let list = (1..=brokers).map(broker).collect::<Vec<_>>().join(", ");
    let mut text = format!("name = 'sized'\nduration = '100 ms'\n[cluster]\nbrokers = [{list}]\n");
    text +=
        &format!("[[topic]]\nname = 'orders'\npartitions = {partitions}\nreplication_factor = {}\n", brokers.min(3));
    for number in 0..consumers {
        text += &format!("[[consumer]]\nname = 'c{number}'\nassign = ['orders']\n");
        text += &format!("configs = {{ 'client.rack' = 'zone-{number}' }}\n");
    }
    player_at(&parse(&text), View::Cluster, 100)
}

fn sizes() -> impl Iterator<Item = Size> {
    FORMATS.iter().map(|format| format.size).chain([SIZE_MIN, Size::new(1_920.0, 1_080.0)])
}

fn legible(player: &mut Player, size: Size) -> Rc<Picture> {
    let picture = player.picture(size).expect("the view draws");
    assert_eq!(check::flaws(&picture, &[]), [], "{size:?}: {}", picture.summary);
    picture
}

fn area(picture: &Picture, id: &str) -> Area {
    picture.item(id).unwrap_or_else(|| panic!("{id} is missing: {}", picture.summary)).bounds()
}

/// The visible text of an item.
fn words(picture: &Picture, id: &str) -> String {
    let parts = picture.item(id).into_iter().flat_map(|item| &item.parts);
    let lines = parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None });
    lines.collect::<Vec<_>>().join(" | ")
}

fn value(player: &Player, name: &str) -> String {
    player.value(name).unwrap_or_else(|| panic!("{name} has no value"))
}

#[test]
fn every_broker_is_shown_at_every_size() {
    let racks: [RackOf; 4] = [|_| None, |id| Some(id % 3), |id| (id > 1).then(|| id.ilog2()), Some];
    let clusters = racks
        .into_iter()
        .enumerate()
        .flat_map(|(index, rack)| seeds::spread(1..=64, index, racks.len()).map(move |brokers| (brokers, rack)));
    for (brokers, rack) in clusters {
        let mut player = cluster(brokers, rack, brokers + 2, brokers % 5);
        for size in sizes() {
            let picture = legible(&mut player, size);
            for number in 1..=brokers {
                let id = format!("broker:{number}");
                assert!(words(&picture, &id).contains(&number.to_string()), "{id} of {brokers} in {size:?}");
                match rack(number).map(|rack| picture.item(&format!("rack:zone-{rack}"))) {
                    Some(Some(frame)) => assert!(frame.bounds().holds(area(&picture, &id))),
                    Some(None) => assert_ne!(words(&picture, "omitted"), ""),
                    None => {}
                }
            }
        }
    }
}

#[test]
fn a_crown_travels_to_the_new_leader_while_the_brokers_hold_still() {
    let mut player = three_racks(&["do = 'kill_broker', broker = 4"], 5_000);
    player.play_until(Time::from_millis(20_000));
    let frames = frames(&mut player, LAPTOP);
    let (first, last) = (&frames[0], &frames[frames.len() - 1]);
    let (from, to) = (area(first, "replica:orders-1@4"), area(first, "replica:orders-1@5"));
    assert!(from.contains(area(first, "partition:orders-1").center()));
    assert!(to.holds(last.item("partition:orders-1").and_then(|tag| tag.body()).unwrap()));
    assert!(frames.iter().any(|frame| (from.right()..to.x - 10.0).contains(&area(frame, "partition:orders-1").x)));
    assert!(frames.iter().all(|frame| area(frame, "broker:5") == area(first, "broker:5")));
    assert_eq!(words(last, "replica:orders-1@4"), "P1");
    let offline = last.item("replica:orders-1@4").expect("the replica is drawn");
    assert_eq!(offline.label.as_deref(), Some("orders-1: replica, offline, log end offset 3"));
    assert_eq!(["brokers.down", "leaders.5", "under_replicated"].map(|name| value(&player, name)), ["1", "1", "2"]);
    let moments: Vec<String> = player.key_moments().into_iter().map(|moment| moment.label).collect();
    assert_eq!(moments, ["Broker 4 crashed", "Broker 5 leads orders-1"]);
}

#[test]
fn a_reassigned_replica_travels_from_its_old_broker() {
    let mut player = three_racks(
        &["do = 'reassign', partitions = [{ topic = 'orders', partition = 0, replicas = [1, 4, 5] }]"],
        5_900,
    );
    player.play_until(Time::from_millis(9_000));
    let frames = frames(&mut player, LAPTOP);
    let (old, new, last) = ("replica:orders-0@3", "replica:orders-0@4", &frames[frames.len() - 1]);
    let entering = frames.iter().find_map(|frame| frame.item(new)).unwrap();
    assert!(area(last, "broker:3").contains(entering.position()) && area(last, "broker:4").holds(area(last, new)));
    assert!(frames.iter().any(|frame| words(frame, new).contains("add") && words(frame, old).contains("remov")));
    assert!(last.item(old).is_none());
    assert_eq!(area(&frames[0], "replica:orders-1@4").x, area(last, "replica:orders-1@4").x);
}

#[test]
fn faults_are_named() {
    let kill = ["do = 'kill_broker', broker = 1", "do = 'kill_broker', broker = 3", "do = 'kill_broker', broker = 5"];
    let cut_controller = ["do = 'cut_link', from = 'broker-3', to = 'controller'"];
    let cases: [(&[&str], &str, &str); 6] = [
        (&kill[..2], "replica:orders-0@5", "ISR"),
        (&cut_controller, "broker:3", "fenced"),
        (&cut_controller, "replica:orders-0@3", "out of sync"),
        (&["do = 'pause_broker', broker = 3"], "broker:3", "frozen"),
        (&["do = 'cut_link', from = 'broker-2', to = 'broker-3'"], "broker:2", "link cut"),
        (&["do = 'crash', client = 'consumer-1'"], "consumer:consumer-1", "Crashed"),
    ];
    let mut player = three_racks(&kill, 20_000);
    for size in sizes() {
        legible(&mut player, size);
    }
    assert_eq!(["outcome.claim", "leaderless", "partitions"].map(|name| value(&player, name)), ["offline", "1", "4"]);
    for (commands, id, expected) in cases {
        let mut player = three_racks(commands, 20_000);
        let largest = sizes().map(|size| words(&legible(&mut player, size), id)).collect::<Vec<_>>().pop().unwrap();
        assert!(largest.contains(expected), "{commands:?}: {largest}");
    }
}

#[test]
fn coordinators_and_the_controller_are_under_their_brokers() {
    let is_under = |picture: &Picture, id: &str, broker: Option<u32>| {
        area(picture, &format!("broker:{}", broker.unwrap())).contains(area(picture, id).at(0.5, 0.0).offset(0.0, -2.0))
    };
    let mut player =
        player_at(&parse(include_str!("../../../../../tests/data/scenarios/online-shop.toml")), View::Cluster, 6_000);
    let (state, picture) = (player.snapshot(0, 0), legible(&mut player, LAPTOP));
    assert!(is_under(&picture, "controller", state.controller));
    assert!(is_under(&picture, "group:billing", state.groups[0].coordinator));
    assert!(is_under(&picture, "transaction:checkout", state.transactions[0].coordinator));

    let mut player =
        player_at(&parse(include_str!("../../../../../tests/data/scenarios/share-group.toml")), View::Cluster, 12_000);
    let (share, picture) = (player.snapshot(0, 0).share_partitions.remove(0), legible(&mut player, LAPTOP));
    assert!(is_under(&picture, &format!("share:{}:{}", share.group, share.coordinator.unwrap()), share.coordinator));

    let separate = parse("name = 'x'\n[cluster]\nbrokers = 3\nconfigs = { 'process.roles' = 'broker' }");
    assert!(legible(&mut player_at(&separate, View::Cluster, 0), LAPTOP).item("controller").is_none());
}

#[test]
fn follower_fetching_ends_cross_rack_fetches() {
    // 10 KB/s are written in rack b to a leader in rack a, replicated to two other racks, and read in rack c.
    let text = "name = 'x'\nduration = '9 s'
        topic = [{ name = 't', assignment = [[1, 2, 3]] }]
        consumer = [{ name = 'c', assign = ['t'], configs = { 'client.rack' = 'c' } }]
        [[producer]]\nname = 'p'\nclient = 'librdkafka'\nconfigs = { 'client.rack' = 'b' }
        workload = { topic = 't', value_size = 10000, every = '1 s' }
        [cluster]\nbrokers = [{ id = 1, rack = 'a' }, { id = 2, rack = 'b' }, { id = 3, rack = 'c' }]\n";
    for (selector, fetch, label, broker) in [("", 10_000, "Cross-rack", 1), (RACK_AWARE, 0, "Local", 3)] {
        let mut player = player_at(&parse(&format!("{text}{selector}")), View::Cluster, 8_800);
        let picture = legible(&mut player, LAPTOP);
        assert_eq!(value(&player, "cross_rack.fetch"), units::byte_rate(fetch));
        assert_eq!(value(&player, "cross_rack.produce"), units::byte_rate(10_000));
        assert_eq!(value(&player, "cross_rack.replication"), units::byte_rate(2 * 10_072));
        assert_eq!(words(&picture, "rate:consumer:c"), format!("{label} fetch · {}", units::byte_rate(10_000)));
        assert!(picture.item(&format!("wire:consumer:c:t-0@{broker}")).is_some());
        assert!(area(&picture, "rack:c").holds(area(&picture, "consumer:c")));
    }
}

#[test]
fn records_travel_and_are_counted() {
    let mut player = three_racks(&[], 6_000);
    player.play_until(Time::from_millis(10_000));
    let frames = frames(&mut player, LAPTOP);
    for id in ["producer:web-shop", "replica:orders-0@1", "replica:orders-0@3", "consumer:consumer-1"] {
        assert_ne!(words(&frames[0], id), words(&frames[frames.len() - 1], id), "{id}");
    }
    assert!(frames.iter().flat_map(|frame| &frame.items).any(|item| item.id.starts_with("records:") && item.is_moving));
}

#[test]
fn a_click_selects_what_the_inspector_knows() {
    let mut player = three_racks(&[], 6_000);
    for id in [
        "broker:2",
        "partition:orders-0",
        "replica:orders-0@3",
        "producer:web-shop",
        "consumer:consumer-2",
        "group:billing",
    ] {
        let picture = legible(&mut player, LAPTOP);
        let click = picture
            .hit(picture.item(id).and_then(|item| item.body()).unwrap().at(0.5, 0.1))
            .and_then(|item| item.click.clone())
            .unwrap();
        assert_eq!(click, Action::View(ViewChange::Select(id.to_owned())));
        player.perform(&click).unwrap();
        player.tick(2_000_000);
        assert!(area(&legible(&mut player, LAPTOP), &format!("selected:{id}")).holds(outlined(&picture, id)));
    }
}

#[test]
fn what_is_selected_is_not_aggregated() {
    for (partitions, consumers, id) in [(4_000, 1, "partition:orders-2999"), (3, 60, "consumer:c55")] {
        let mut player = cluster(3, |_| None, partitions, consumers);
        assert!(legible(&mut player.clone(), LAPTOP).item(id).is_none());
        player.set_subject(Subject { selection: Some(id.to_owned()), ..Subject::default() });
        for size in sizes() {
            let picture = legible(&mut player, size);
            assert!(area(&picture, &format!("selected:{id}")).holds(outlined(&picture, id)));
        }
    }
}

#[test]
fn the_focus_hides_other_topics() {
    let mut player = player_at(&scenario("commit-in-two-phases-markers"), View::Cluster, 0);
    assert_eq!(value(&player, "partitions"), "16");
    player.set_subject(Subject { focus: Some("fares".to_owned()), ..Subject::default() });
    let picture = legible(&mut player, LAPTOP);
    assert!(picture.item("partition:fares-7").is_some() && picture.item("partition:driver-payouts-7").is_none());
}

#[test]
fn compared_runs_are_side_by_side_or_behind_a_switch() {
    for count in [2, 3] {
        let mut player =
            Player::new((0..count).map(|seed| (Scenario { seed, ..parse(CROSS_RACK) }, Vec::new())).collect()).unwrap();
        player.set_view(View::Cluster);
        let wide = legible(&mut player, LAPTOP);
        assert!(area(&wide, "broker:6").right() < area(&wide, &format!("run-{}/broker:1", count - 1)).x);
        assert!(legible(&mut player, FORMATS[2].size).controls.iter().any(|control| control.id == SHOWN_RUN));
    }
    let largest = cluster(64, Some, 64, 4).timeline(0).scenario().clone();
    let mut player = Player::new(vec![(largest, Vec::new()); 2]).unwrap();
    player.set_view(View::Cluster);
    let smallest = legible(&mut player, SIZE_MIN);
    assert!(smallest.item("broker:64").is_some() && smallest.controls.iter().any(|control| control.id == SHOWN_RUN));
}

#[test]
fn a_rate_does_not_cover_the_wires_of_another_client() {
    let mut player = three_racks(&["do = 'kill_broker', broker = 5", "do = 'kill_broker', broker = 6"], 24_000);
    let picture = legible(&mut player, Size::new(1_340.0, 316.0));
    let rate = area(&picture, "rate:consumer:consumer-2");
    let others: Vec<_> = picture.items.iter().filter(|item| item.id.starts_with("wire:consumer:consumer-1")).collect();
    assert!(!others.is_empty() && others.iter().all(|wire| !wire.bounds().overlaps(rate)));
}

#[test]
fn labels_draw_zones_that_kafka_does_not_know_of() {
    let picture = legible(&mut at_step("operations-drill", "lost-zone-see").1, LAPTOP);
    assert_eq!(words(&picture, "rack:Zone A"), "Zone A");
    let is_inside = |id| area(&picture, "rack:Zone A").holds(area(&picture, id));
    assert_eq!(["broker:1", "broker:2", "broker:3"].map(is_inside), [true, true, false]);
}

#[test]
fn a_consumer_without_a_rack_that_reads_from_several_is_a_warning() {
    let mut player =
        player_at(&parse(&CROSS_RACK.replace("client.rack", "app.rack").replace("2 min", "7 s")), View::Cluster, 6_000);
    player.set_subject(Subject { layers: Some(vec!["rates".to_owned()]), ..Subject::default() });
    assert_eq!(value(&player, "outcome.claim"), "reads-cross-racks");
}

#[test]
fn a_cut_link_is_confirmed_for_a_moment_with_both_its_ends() {
    for (millis, is_confirmed) in [(6_200, true), (10_000, false)] {
        let mut player = three_racks(&["do = 'cut_link', from = 'broker-1', to = 'broker-2'"], millis);
        let picture = player.picture(Size::new(1_920.0, 1_080.0)).expect("the view draws");
        let outcome = words(&picture, "outcome");
        assert_eq!(outcome.contains("The link between broker 1 and broker 2 was cut"), is_confirmed, "{outcome}");
    }
}

#[test]
fn no_key_moment_names_a_leader_in_the_rack_that_failed() {
    let (mut runner, mut player) = crate::support::at_step("placement-and-locality", "weak-rack");
    runner.press(&mut player, "fail-rack@rack:b").unwrap();
    player.seek(engine::Time::from_millis(16_000));
    let labels: Vec<String> = player.key_moments().into_iter().map(|moment| moment.label).collect();
    assert!(labels.iter().filter(|label| label.contains(" leads ")).eq(["Broker 5 leads trips-1"]), "{labels:?}");
}

/// What the ring of a selection surrounds: a client's avatar, and the first shape of anything else.
fn outlined(picture: &Picture, id: &str) -> picture::Area {
    let is_client = id.starts_with("producer:") || id.starts_with("consumer:");
    picture.item(id).expect(id).parts[usize::from(is_client)].bounds()
}
