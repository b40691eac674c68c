//! Tests the `overview` view: its animations, its headline when keys span partitions, and the items it collapses.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::rc::Rc;

use engine::{Duration, Scenario, Time};
use picture::{Action, Area, Item, Narration, Picture, Point, Severity, Size, ViewChange, check};
use player::Player;
use player::figures::Still;
use views::{Subject, View};

use crate::support::{frames, player_at, scenario};

const PHONE: Size = Size::new(375.0, 600.0);
const ARTICLE: Size = Size::new(638.0, 520.0);
const BESIDE_SCRIPT: Size = Size::new(904.0, 516.0);
const LAPTOP: Size = Size::new(1_340.0, 516.0);
const MONITOR: Size = Size::new(1_894.0, 916.0);
const SIZES: [Size; 5] = [PHONE, ARTICLE, BESIDE_SCRIPT, LAPTOP, MONITOR];

fn open(scenario: &Scenario, view: View, millis: u64) -> Player {
    let mut player = player_at(scenario, view, millis);
    player.set_subject(Subject { layers: Some(Vec::new()), ..player::subjects::playground() });
    player
}

fn example(millis: u64) -> Player {
    open(&scenario("try-overview"), View::Overview, millis)
}

/// Builds a scenario with 6 topics, 60 partitions, 8 producers and 4 groups, each count multiplied by `factor`.
fn large(factor: usize) -> Scenario {
    let mut text = "name = 'large'\nduration = '9 s'\ncluster = { brokers = 3 }\n".to_owned();
    for topic in 0..6 * factor {
        writeln!(text, "[[topic]]\nname = 'topic{topic}'\npartitions = 10\nreplication_factor = 1")
            .expect("it is text");
    }
    for producer in 0..8 * factor {
        let keys = "key_pattern = { prefix = 'k', count = 5 }, every = '1 s'";
        let topic = producer % (6 * factor);
        writeln!(text, "[[producer]]\nname = 'app{producer}'\nworkload = {{ topic = 'topic{topic}', {keys} }}")
            .expect("it is text");
    }
    for member in 0..8 * factor {
        let group = member / 2;
        writeln!(text, "[[consumer]]\nname = 'member{member}'\nsubscribe = ['topic{group}']").expect("it is text");
        writeln!(text, "configs = {{ 'group.id' = 'group{group}', 'auto.offset.reset' = 'earliest' }}")
            .expect("it is text");
    }
    course::scenario_from_text(&text).expect("it is valid")
}

/// Advances by `millis` milliseconds and returns the picture, after asserting that it is legible.
fn after(player: &mut Player, millis: u64, size: Size) -> Rc<Picture> {
    player.pause();
    player.seek(player.now() + Duration::from_millis(millis));
    player.picture(size);
    player.tick(2_000_000);
    let picture = player.picture(size).expect("the view draws");
    assert_eq!(check::flaws(&picture, &[]), [], "at {size:?}");
    picture
}

fn press(player: &mut Player, id: &str) {
    let offers = player::offered(&after(player, 0, LAPTOP));
    let offer = offers.iter().find(|offer| offer.id.to_string() == id);
    let offer =
        offer.unwrap_or_else(|| panic!("no {id} in {:?}", Vec::from_iter(offers.iter().map(|it| it.id.to_string()))));
    player.perform(&offer.action).expect("it is possible");
}

fn run(player: &mut Player, command: &str) {
    player.perform(&crate::support::click_giving(&format!("[{command}]"))).expect("the command is valid");
}

fn label<'a>(picture: &'a Picture, id: &str) -> &'a str {
    picture.item(id).and_then(|item| item.label.as_deref()).unwrap_or_default()
}

fn headline(picture: &Picture) -> &Narration {
    picture.headline.as_ref().expect("the view has a headline")
}

fn area(picture: &Picture, id: &str) -> Area {
    picture.item(id).unwrap_or_else(|| panic!("{id} is missing")).bounds()
}

fn with_prefix<'a>(picture: &'a Picture, prefix: &'a str) -> impl Iterator<Item = &'a Item> {
    picture.items.iter().map(AsRef::as_ref).filter(move |item| item.id.starts_with(prefix))
}

fn played(from: u64, to: u64, size: Size) -> Vec<Rc<Picture>> {
    let mut player = example(from);
    player.play_until(Time::from_millis(to));
    frames(&mut player, size)
}

fn path(frames: &[Rc<Picture>], id: &str) -> Vec<Point> {
    frames.iter().filter_map(|frame| Some(frame.item(id)?.position())).collect()
}

#[test]
fn a_record_in_flight_shows_the_remainder_that_is_its_partition() {
    for size in [PHONE, LAPTOP] {
        let frames = played(20_000, 21_000, size);
        let is_flying = |item: &&Item| item.floats && item.parent.is_none();
        let (frame, record) =
            frames.iter().rev().find_map(|it| Some((it, with_prefix(it, "record:").find(is_flying)?))).unwrap();
        let arithmetic = label(frame, "hash:mobile-app");
        let numbers = Vec::from_iter(arithmetic.split(' ').filter_map(|word| word.parse::<u64>().ok()));
        let [hash, 3, remainder] = numbers[..] else { panic!("{arithmetic}") };
        assert_eq!(hash % 3, remainder);
        let landed = frames.last().unwrap().item(&record.id).unwrap();
        assert_eq!(landed.parent, Some(format!("partition:orders-{remainder}")));
    }
}

#[test]
fn a_fast_stream_shows_the_arithmetic_of_the_selected_key() {
    let hash = |select: &str| {
        let text = format!("overview at=2s {select}\np send t ada,ben,cleo rate=50/s");
        label(&Still::new(&text, None, None).unwrap().picture(1_200.0, None), "hash:p").to_owned()
    };
    assert!(hash("select=ben").contains("murmur2 of ben"), "{}", hash("select=ben"));
}

#[test]
fn markers_travel_from_the_coordinator_into_both_topics() {
    let frames = played(12_600, 13_000, LAPTOP);
    let (first, last) = (&frames[0], frames.last().unwrap());
    let new = Vec::from_iter(with_prefix(last, "marker:").filter(|marker| first.item(&marker.id).is_none()));
    assert_eq!(
        Vec::from_iter(new.iter().filter_map(|it| it.parent.as_deref())),
        ["partition:orders-1", "partition:payments-0"]
    );
    assert!(new.iter().all(|marker| path(&frames, &marker.id)[0].y > area(last, "partition:payments-1").bottom()));
    for name in ["open", "lso"] {
        assert_eq!([first, last].map(|picture| picture.tone_of(name).is_some()), [true, false], "{name}");
    }
}

#[test]
fn a_partition_travels_from_one_member_to_another() {
    let frames = played(14_400, 17_000, LAPTOP);
    let [from, to] = ["consumer:A", "consumer:B"].map(|id| area(frames.last().unwrap(), id));
    let path = path(&frames, "tile:shipping:orders-2");
    assert_eq!(path.len(), frames.len());
    assert!(frames.iter().all(|frame| headline(frame).kind != "behind"), "B resumes at the committed offset");
    assert!(from.contains(path[0]) && to.contains(path[path.len() - 1]));
    assert!(path.iter().filter(|at| path[0].y + 2.0 < at.y && at.y < path[path.len() - 1].y - 2.0).count() > 5);
}

#[test]
fn another_library_splits_keys_and_the_headline_says_why() {
    let mut player = example(20_000);
    let before = after(&mut player, 0, LAPTOP);
    assert_eq!([&*player.value("split_keys").unwrap(), headline(&before).kind], ["0", "transaction-blocks"]);
    press(&mut player, "use-library:librdkafka@producer:mobile-app");
    after(&mut player, 3_000, LAPTOP);
    for size in SIZES {
        let picture = after(&mut player, 0, size);
        assert_eq!((headline(&picture).kind, headline(&picture).severity), ("keys-split", Severity::Warning));
        assert!(label(&picture, "outcome").contains("librdkafka hashes keys with"));
        assert!(with_prefix(&picture, "record:").any(|record| record.tone_as("split").is_some()));
    }
}

#[test]
fn split_keys_are_marked_unless_their_partitions_were_set_by_hand() {
    let libraries = "producer a client=java\nproducer b client=librdkafka\na send t dave\nb send t dave";
    for (first_line, sends, is_warned) in [
        ("overview", libraries, true),
        ("topic show=split-keys", libraries, true),
        ("topic", libraries, true),
        ("overview", "a send t-0 dave\na send t-1 dave", false),
    ] {
        let text = format!("{first_line}\ntopic t partitions=3\n{sends}\nexpect split_keys=1");
        let mut still = Still::new(&text, None, None).unwrap();
        let picture = still.picture(640.0, None);
        assert_eq!(still.player().unwrap().value("outcome.claim").unwrap() == "keys-split", is_warned, "{text}");
        assert_eq!(headline(&picture).kind == "keys-split", is_warned, "{text}");
        assert_eq!(picture.tone_of("split").is_some(), is_warned, "{text}");
    }
}

#[test]
fn a_duplicate_comes_before_split_keys() {
    let mut player = example(20_000);
    press(&mut player, "use-library:librdkafka@producer:mobile-app");
    after(&mut player, 3_000, LAPTOP);
    press(&mut player, "drop-response@producer:mobile-app");
    let picture = after(&mut player, 70_000, LAPTOP);
    assert_eq!(player.value("outcome.claim").unwrap(), "duplicated");
    assert!(picture.tone_of("split").is_some());
}

#[test]
fn a_producer_counts_down_to_the_refresh_that_moves_its_keys() {
    let mut player = example(21_000);
    press(&mut player, "add-partition@topic:orders");
    let picture = after(&mut player, 200, LAPTOP);
    let skip = picture.controls.iter().find(|control| control.id == "skip:metadata:mobile-app").expect("a countdown");
    assert!(area(&picture, "producer:mobile-app").holds(skip.area));
    assert!(after(&mut player, 0, PHONE).controls.iter().any(|control| control.id.starts_with("skip:")));
    assert!(label(&after(&mut player, 10_000, LAPTOP), "outcome").contains("The partition count went from 3 to 4"));
}

#[test]
fn share_groups_and_pipelines_are_drawn() {
    let figure = "overview\ntopic t\nshare-group v,w name=workers\np send t a,b";
    let picture = Still::new(figure, None, None).unwrap().picture(1_200.0, None);
    assert_eq!(check::flaws(&picture, &["group:workers", "consumer:v", "consumer:w"]), []);

    let mut player = open(&Scenario::empty(3), View::Pipeline, 0);
    run(&mut player, r#"{ "do": "create_topic", "topic": "orders", "partitions": 3 }"#);
    player.seek(Time::from_millis(1_000));
    press(&mut player, "add-pipeline");
    player.set_view(View::Overview);
    let picture = after(&mut player, 8_000, LAPTOP);
    let writes = |card: &&Item| card.names.iter().any(|(name, _)| name.starts_with("producer:"));
    assert_eq!(with_prefix(&picture, "consumer:").filter(writes).count(), 1);
}

#[test]
fn a_large_system_is_drawn_or_counted_at_every_size() {
    for factor in [1, 10] {
        let mut player = open(&large(factor), View::Overview, 5_500);
        for size in SIZES {
            let picture = after(&mut player, 0, size);
            let drawn = |noun: &str| with_prefix(&picture, &format!("{noun}:")).count();
            let total = |noun: &str| {
                let omissions = picture.items.iter().flat_map(|item| &item.omissions).filter(|it| it.noun == noun);
                drawn(noun) + omissions.map(|it| it.count as usize).sum::<usize>()
            };
            let expected = [6 * factor, 10 * drawn("topic"), 8 * factor, 8 * factor, 3];
            assert_eq!(["topic", "partition", "producer", "consumer", "broker"].map(total), expected, "{size:?}");
            assert!(drawn("partition") >= 2 && drawn("producer") >= 1 && drawn("group") >= 1, "{factor} at {size:?}");
        }
    }
}

#[test]
fn each_producer_in_a_crowd_has_its_library_menu_on_a_laptop() {
    let picture = after(&mut open(&large(1), View::Overview, 5_500), 0, LAPTOP);
    let menus = picture.controls.iter().filter(|control| control.id.ends_with("/library")).count();
    assert!(menus >= 5 && menus == with_prefix(&picture, "producer:").count(), "{menus}");
}

#[test]
fn a_larger_window_shows_more_records() {
    let mut player = example(90_000);
    let counts = [PHONE, LAPTOP, MONITOR].map(|size| with_prefix(&after(&mut player, 0, size), "record:").count());
    assert!(counts[0] < counts[1] && counts[1] < counts[2], "{counts:?}");
}

#[test]
fn traffic_moves_nothing_but_what_the_user_touches_comes_into_sight() {
    for (view, size) in [(View::Overview, PHONE), (View::Overview, LAPTOP), (View::Topic, LAPTOP)] {
        let mut player = open(&large(1), view, 3_500);
        let places = |picture: Rc<Picture>| {
            let things = picture.items.iter().filter(|item| views::has_card(&item.id) && !item.id.starts_with("link:"));
            BTreeSet::from_iter(things.map(|item| format!("{} {:?}", item.id, item.position())))
        };
        assert_eq!(places(after(&mut player, 0, size)), places(after(&mut player, 2_000, size)));
        assert!(after(&mut player, 0, size).item("partition:topic5-9").is_none());
        run(&mut player, r#"{ "do": "send", "producer": "app7", "topic": "topic5", "partition": 9, "key": "mine" }"#);
        let picture = after(&mut player, 1_000, size);
        assert!(
            picture.item("producer:app7").is_some() && picture.tone_of("key:mine").is_some(),
            "{view:?} at {size:?}"
        );
    }
}

#[test]
fn empty_partitions_fold_before_used_ones() {
    let picture = after(&mut open(&large(1), View::Overview, 5_500), 0, LAPTOP);
    let used = BTreeSet::from_iter(with_prefix(&picture, "record:").filter_map(|record| record.parent.as_deref()));
    assert_eq!(BTreeSet::from_iter(with_prefix(&picture, "partition:").map(|lane| &*lane.id)), used);
}

#[test]
fn a_closed_consumer_stays_with_the_topic_that_it_read() {
    let mut player = open(&large(1), View::Topic, 500);
    run(
        &mut player,
        r#"{ "do": "consumer", "name": "guest", "subscribe": ["topic5"], "configs": { "group.id": "g" } }"#,
    );
    after(&mut player, 5_000, LAPTOP);
    run(&mut player, r#"{ "do": "close_consumer", "consumer": "guest" }"#);
    assert!(after(&mut player, 1_000, LAPTOP).item("consumer:guest").is_some());
    player.perform(&Action::View(ViewChange::Focus("topic0".to_owned()))).unwrap();
    assert!(after(&mut player, 0, LAPTOP).item("consumer:guest").is_none());
}

#[test]
fn a_tap_unfolds_a_group_on_a_phone() {
    let mut player = open(&large(1), View::Overview, 5_500);
    let size = Size::new(375.0, 500.0);
    let folded = after(&mut player, 0, size);
    let tapped = folded.hit(area(&folded, "more-consumers").center()).unwrap();
    player.perform(tapped.click.as_ref().unwrap()).unwrap();
    let unfolded = after(&mut player, 0, size);
    assert!(with_prefix(&unfolded, "consumer:").any(|consumer| folded.item(&consumer.id).is_none()));
}

#[test]
fn a_lane_beside_the_script_shows_four_records() {
    let picture = after(&mut example(91_000), 0, BESIDE_SCRIPT);
    let records = with_prefix(&picture, "record:").filter(|it| it.parent.as_deref() == Some("partition:orders-0"));
    assert!(records.count() >= 4);
}

#[test]
fn a_figure_in_an_article_has_three_columns_and_a_limited_height() {
    for (partitions, height_max) in [(3, 490.0), (20, 530.0)] {
        let text =
            format!("overview until=12s\ntopic t partitions={partitions}\ntopic u partitions=3\ngroup A,B topics=t");
        let text = format!("{text}\np send t alice,bob,dave every=1s\nq send u erin every=1s");
        let picture = Still::new(&text, None, None).unwrap().picture(ARTICLE.width, None);
        assert_eq!(check::flaws(&picture, &[]), []);
        let [hash, topic, consumer] = ["hash:q", "topic:t", "consumer:A"].map(|id| area(&picture, id));
        assert!(hash.right() < topic.x && topic.right() < consumer.x);
        assert!(picture.size.height <= height_max, "{:?}", picture.size);
    }
}

#[test]
fn repeated_work_is_still_stated_after_a_while() {
    let mut player = example(12_500);
    press(&mut player, "crash@consumer:A");
    assert_eq!(headline(&after(&mut player, 10_000, LAPTOP)).kind, "reprocessed");
    let later = after(&mut player, 15_000, LAPTOP);
    let later = headline(&later);
    assert_eq!((later.kind, later.severity), ("reprocessed", Severity::Warning), "{later:?}");
}

#[test]
fn a_split_links_to_the_lesson_about_its_cause() {
    for (lines, lesson) in [
        ("producer b client=librdkafka\n1s a send t dave\n2s b send t dave", "one-key-two-libraries"),
        (
            "1s a send t alice,bob,dave,erin\n2s t grow 6\n3s a restart\n4s a send t alice,bob,dave,erin",
            "split-history",
        ),
        ("producer b encoding=int64\n1s a send t 1001,1002,1003\n2s b send t 1001,1002,1003", "key-bytes"),
        ("producer a client=kafka-go linger.ms=10\n1s a send t dave,dave", "order-per-key"),
    ] {
        let mut still =
            Still::new(&format!("overview at=9s until=9s\ntopic t partitions=3\n{lines}"), None, None).unwrap();
        let all = explain::explain_all(still.player().unwrap().timeline(0));
        let split = all.iter().find(|explanation| explanation.kind == explain::Kind::KeysSplit).expect(lines);
        assert_eq!(split.lesson, Some(lesson), "{lines}");
    }
}

#[test]
fn the_headline_is_the_first_general_explanation() {
    let mut player = example(0);
    for _ in 0..12 {
        let picture = after(&mut player, 2_500, LAPTOP);
        assert_eq!(headline(&picture).text, explain::explain_all(player.timeline(0))[0].headline[0]);
    }
}
