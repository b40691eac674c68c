//! The comparison of two runs: which keys and partitions a switch or a `vs` marks, counts and moves.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use engine::Snapshot;
use picture::{Action, Area, Picture, Shape, Size, check};
use player::Player;
use player::comparison::keys_sentence;
use player::figures::{self, FigureRun, Still, Timing};

const SHOP: &str = "topic orders partitions=3 | 4\nproducer shop client=java | librdkafka | sarama | kafkajs";
const SENDS: &str = "send orders alice,omar,judy,kai,alice,noah,lena,judy,alice";
const VIEWS: [&str; 4] = ["overview", "topic", "transaction", "producer"];
const SEEDS: u64 = 60;

/// A figure in a player, as a widget has it.
struct Widget {
    figure: figure::Figure,
    run: FigureRun,
    player: Player,
}

impl Widget {
    fn new(text: &str) -> Widget {
        let figure = figure::parse_with_configs(text).unwrap_or_else(|errors| panic!("{text}: {errors:?}"));
        let run = FigureRun::new(&figure, &[]).expect("the figure compiles");
        let player = slices::at_once(run.open());
        Widget { figure, run, player }
    }

    fn shop(view: &str) -> Widget {
        let sends = if view == "transaction" { format!("begin; {SENDS}; commit") } else { SENDS.to_owned() };
        Widget::new(&format!("{view}\n{SHOP}\nshop {sends}"))
    }

    fn switch(&mut self, choices: &[usize]) {
        self.run = FigureRun::new(&self.figure, choices).expect("the figure compiles");
        slices::at_once(self.run.replay(&mut self.player, Timing::default()));
    }

    /// The picture after every motion has ended.
    fn rested(&mut self, width: f32) -> Rc<Picture> {
        self.rested_in(Size::new(width, self.run.height(&self.player, width)))
    }

    fn rested_in(&mut self, size: Size) -> Rc<Picture> {
        self.player.skip_replay();
        self.player.picture(size);
        self.player.tick(2_000_000);
        self.player.picture(size).expect("the view is loaded")
    }

    fn snapshot(&self) -> Snapshot {
        self.player.snapshot(0, 1_000)
    }
}

fn texts(item: &picture::Item) -> Vec<String> {
    let parts = item.parts.iter();
    parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None }).collect()
}

fn words(picture: &Picture) -> Vec<String> {
    picture.items.iter().flat_map(|item| texts(item)).collect()
}

fn assert_arrow_crosses_no_record(picture: &Picture, case: &str) {
    for arrow in picture.items.iter().filter(|item| item.id.starts_with("before-arrow:")) {
        let Shape::Line(points, _) = &arrow.parts[0].shape else { panic!("the arrow is a line") };
        for leg in points.windows(2) {
            let leg = Area::around(leg[0], 1.0, 1.0).union(Area::around(leg[1], 1.0, 1.0));
            assert!(records(picture).all(|record| !record.parts[0].bounds().overlaps(leg)), "{case}");
        }
    }
}

fn records(picture: &Picture) -> impl Iterator<Item = &Rc<picture::Item>> {
    picture.items.iter().filter(|item| item.id.starts_with("record:"))
}

/// The partitions of each key, read from the logs.
fn placements(snapshot: &Snapshot) -> BTreeMap<String, BTreeSet<u32>> {
    let mut placements = BTreeMap::<String, BTreeSet<u32>>::new();
    for partition in
        &snapshot.topics.iter().find(|topic| &*topic.name == "orders").expect("the topic exists").partitions
    {
        for key in partition.records.iter().filter_map(|entry| entry.record.key_text.as_deref()) {
            placements.entry(key.to_owned()).or_default().insert(partition.partition);
        }
    }
    placements
}

/// The owner of each partition, read from the consumers.
fn owners(snapshot: &Snapshot) -> BTreeMap<u32, String> {
    let owned = |consumer: &engine::snapshot::ConsumerSnapshot| {
        Vec::from_iter(consumer.positions.iter().map(|position| (position.partition, consumer.name.to_string())))
    };
    snapshot.consumers.iter().flat_map(owned).collect()
}

#[test]
fn every_view_with_keys_counts_and_marks_those_that_a_switch_sends_elsewhere() {
    for view in VIEWS {
        let mut widget = Widget::shop(view);
        assert_eq!(widget.player.value("moved_key_count").unwrap(), "0", "{view}");
        widget.switch(&[0, 1]);
        assert!(!widget.player.is_replaying() && widget.player.previous_result().is_none(), "{view}");
        let picture = widget.rested(640.0);
        assert_eq!(
            picture.headline.as_ref().unwrap().text,
            "With librdkafka, 4 of 6 keys go to another partition",
            "{view}"
        );
        assert_eq!(picture.headline.as_ref().unwrap().severity.color_name(), "neutral", "{view}");
        assert!(picture.item("outcome").unwrap().label.as_ref().unwrap().contains("never change partition"), "{view}");
        assert_eq!(picture.item("before:alice").unwrap().parent.as_deref(), Some("partition:orders-0"), "{view}");
        assert_eq!(records(&picture).filter(|record| record.tone_as("rerouted").is_some()).count(), 7, "{view}");
        assert_eq!(words(&picture).iter().filter(|text| *text == "from P0").count(), 3, "{view}");
        assert!(picture.item("before-arrow:alice").is_some(), "{view}");
    }
}

#[test]
fn records_glide_to_their_new_partitions_and_the_lanes_never_empty() {
    for view in VIEWS {
        let mut widget = Widget::shop(view);
        let size = Size::new(640.0, 720.0);
        let before = widget.player.picture(size).unwrap();
        widget.switch(&[1, 0]);
        let mut heights = Vec::new();
        for _ in 0..16 {
            let frame = widget.player.picture(size).unwrap();
            let visible = records(&frame).filter(|record| record.opacity > 0.99);
            assert_eq!(visible.count(), records(&before).count(), "{view}");
            // The headline says from the first frame that this is another run, and the new lane awaits its records.
            assert!(texts(frame.item("outcome").unwrap())[0].starts_with("With 4 partitions"), "{view}");
            assert!(frame.item("partition:orders-3").is_some(), "{view}");
            let omar = records(&frame).find(|record| record.tone_as("key:omar").is_some()).unwrap();
            heights.push(omar.position().y);
            widget.player.tick(50_000);
        }
        heights.dedup();
        assert!(heights.len() > 8 && heights.is_sorted(), "{view}: {heights:?}");
    }
}

#[test]
fn the_comparison_is_with_the_run_before_the_last_switch() {
    let mut widget = Widget::shop("topic");
    widget.switch(&[0, 1]);
    widget.switch(&[0, 0]);
    widget.switch(&[0, 3]);
    let picture = widget.rested(640.0);
    assert_eq!(picture.headline.as_ref().unwrap().text, "With KafkaJS, all 6 keys go to the same partitions");
    assert_eq!([picture.tone_of("rerouted"), picture.tone_of("before")], [None, None]);
}

#[test]
fn the_headline_leaves_out_the_keys_of_a_topic_in_which_nothing_has_moved() {
    let mut widget = Widget::new(&format!("overview\n{SHOP}\ntopic payments\nshop {SENDS}; send payments alice,bob"));
    widget.switch(&[1, 0]);
    assert_eq!(
        widget.rested(640.0).headline.as_ref().unwrap().text,
        "With 4 partitions, 3 of 6 keys go to another partition in orders"
    );
}

#[test]
fn the_detail_line_counts_the_sends_only_if_both_runs_have_made_the_same() {
    let detail = |partitions: &str, actions: &str| {
        let text = format!("topic\ntopic orders partitions={partitions}\n{actions}");
        let picture = Still::new(&text, None, None).expect("the figure compiles").picture(1_366.0, None);
        words(&picture).into_iter().find(|line| line.starts_with("This is a new run")).expect("there is a detail line")
    };
    assert!(detail("3 vs 4", &format!("shop {SENDS}")).contains("of the same 9 sends."));
    assert!(detail("3 vs 4", &format!("shop {SENDS}; send orders count=3")).contains("of the same 12 sends."));

    // The first runs differ in their sends, and in the others a restart resets the producer's count.
    let uncounted = "This is a new run. Stored records never change partition.";
    assert_eq!(detail("3", "shop send orders-0 vs orders-1 omar"), uncounted);
    assert_eq!(detail("3 vs 4", "shop send orders omar,kai\n3s shop restart\n5s shop send orders omar"), uncounted);
}

#[test]
fn the_line_above_compared_clusters_counts_what_the_marks_count() {
    let text =
        format!("topic orders partitions=3\nshop {SENDS} client=java vs librdkafka\nshop send orders kai count=300");
    let mut clusters = Widget::new(&format!("cluster\n{text}"));
    clusters.rested(1_366.0);
    assert_eq!(keys_sentence(&clusters.player.compared_keys().unwrap()), "4 of 6 keys land elsewhere");
    assert!(Widget::shop("topic").player.compared_keys().is_none());
}

#[test]
fn runs_without_a_common_key_are_replayed() {
    for sends in ["count=6", "7,8,9 key_encoding=text | int32"] {
        let counts = if sends.contains('|') { "3" } else { "3 | 4" };
        let mut widget = Widget::new(&format!("topic\ntopic orders partitions={counts}\nshop send orders {sends}"));
        widget.rested(640.0);
        widget.switch(&[1]);
        assert!(widget.player.previous_result().is_some(), "{sends}");
    }
}

#[test]
fn a_partition_that_only_the_earlier_run_has_keeps_its_lane() {
    for view in VIEWS {
        let mut widget = Widget::shop(view);
        widget.switch(&[1, 0]);
        widget.switch(&[0, 0]);
        let picture = widget.rested(640.0);
        assert!(view != "topic" || widget.player.value("partitions").unwrap() == "3");
        assert!(words(&picture).iter().any(|text| text.starts_with("P3 ") && text.contains("exist")), "{view}");
        assert_eq!(picture.item("before:omar").unwrap().parent.as_deref(), Some("partition:orders-3"), "{view}");
    }
}

#[test]
fn the_slot_of_a_record_on_its_way_never_lies_outside_its_lane() {
    let text = "overview until=10s\ntopic orders,payments partitions=3\n\
        0s shop send orders alice,bob,dave,erin every=1s client=java | librdkafka\n\
        0s app send payments alice,bob,dave,erin every=1s\ngroup A,B topics=orders";
    let mut widget = Widget::new(text);
    widget.switch(&[1]);
    for width in [340.0, 357.0, 375.0, 638.0] {
        let picture = widget.rested(width);
        for partition in ["orders-2", "payments-1"] {
            let named = |name: String| picture.items.iter().find(|item| item.tone_as(&name).is_some()).unwrap();
            let [slot, lane] = ["next", "partition"].map(|kind| named(format!("{kind}:{partition}")));
            assert!(lane.bounds().contains(slot.bounds().center()), "{partition} at {width} px");
        }
    }
}

#[test]
fn a_click_on_an_outline_shows_the_arithmetic_of_its_key() {
    let mut widget = Widget::shop("topic");
    widget.switch(&[1, 0]);
    let click: Action = widget.rested(640.0).item("before:omar").unwrap().click.clone().unwrap();
    widget.player.perform(&click).unwrap();
    let picture = widget.rested(640.0);
    assert!(picture.item("before-arrow:omar").is_some());
    let strip = picture.item("moved-strip").unwrap().label.clone().unwrap();
    assert_eq!(
        strip,
        "With 3 partitions: murmur2: 1276124191 mod 3 = 1. With 4 partitions: murmur2: 1276124191 mod 4 = 3."
    );
}

#[test]
fn a_switch_that_changes_what_happens_replays_beside_the_run_before_it() {
    let text = "overview\ntopic orders partitions=1 replicas=3\nproducer shop acks=0 | 1 | all\nshop send orders alice";
    let mut widget = Widget::new(text);
    widget.rested(640.0);
    widget.switch(&[1]);
    let mut unhurried = widget.player.clone();
    unhurried.skip_replay();
    let result = unhurried.picture(Size::new(1_012.0, 480.0)).unwrap().headline.as_ref().unwrap().text.to_owned();
    widget.switch(&[2]);
    assert!(widget.player.is_replaying());
    let previous = widget.player.previous_result().unwrap();
    assert!(previous.before.contains("acks=1") && previous.now.contains("acks=all"), "{previous:?}");
    assert!(result.starts_with(&previous.headline), "{result}");
    assert!(!widget.rested(640.0).headline.as_ref().unwrap().text.starts_with("With"));
}

#[test]
fn a_harm_stays_the_headline_and_the_count_follows_it() {
    let text = "topic\ntopic orders partitions=3\nproducer shop client=java | librdkafka\n\
        shop send orders alice,bob,carol\n5s orders grow 5\n10s shop send orders alice,bob,carol";
    let mut widget = Widget::new(text);
    widget.switch(&[1]);
    let picture = widget.rested(900.0);
    assert_eq!(picture.headline.as_ref().unwrap().severity.color_name(), "amber");
    assert!(picture.item("outcome").unwrap().label.as_ref().unwrap().contains("With librdkafka,"));
}

#[test]
fn an_export_of_compared_runs_marks_the_later_sides() {
    for view in VIEWS {
        let text = format!("{view}\ntopic orders partitions=3 vs 4\nshop {SENDS}\nexpect moved_key_count=0 vs 3");
        let picture =
            Still::new(&text, None, None).unwrap_or_else(|error| panic!("{}", error.message)).picture(1_100.0, None);
        assert!(words(&picture).iter().any(|text| text.starts_with("With 4 partitions, 3 of 6 keys")), "{view}");
        assert!(picture.item("run-1/before:omar").is_some() && picture.item("before:omar").is_none(), "{view}");
        assert_eq!(check::flaws(&picture, &[]), [], "{view}");
    }
}

#[test]
fn expect_compares_with_the_first_side_or_the_previous_choice() {
    let sends = format!("topic orders partitions=3\nshop {SENDS}");
    let right = [
        format!("topic\n{sends} client=java | librdkafka | java\nexpect moved_key_count=0 | 4 | 4"),
        format!("overview\n{sends} client=java vs librdkafka vs kafkajs\nexpect moved_key_count=0 vs 4 vs 0"),
        format!("keys\n{sends} client=java vs librdkafka\nexpect moved_key_count=0 vs 4"),
        "keys keys=alice,omar,kai\ntopic orders partitions=3 vs 4\nexpect moved_key_count=0 vs 2".to_owned(),
        "keys keys=alice,omar,kai\ntopic orders partitions=3 | 4\nexpect moved_key_count=0 | 2".to_owned(),
        "overview\ntopic t partitions=4\ngroup A,B assignor=range vs roundrobin\nexpect moved_partition_count=0 vs 2"
            .to_owned(),
        "group\ntopic t partitions=4\ngroup A,B assignor=range | roundrobin\nexpect moved_partition_count=0 | 2"
            .to_owned(),
    ];
    for text in right {
        assert!(Still::new(&text, None, None).is_ok(), "{text}: {:?}", figures::check(&text).problems);
        let wrong = text.replace("count=0", "count=1");
        assert!(Still::new(&wrong, None, None).is_err(), "{wrong}");
    }
}

/// A figure in which two runs differ in their library, their partition count or their assignor.
fn random_figure(seed: u64, view: &str) -> String {
    let mut state = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1;
    let mut below = |limit: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % limit
    };
    let count = 1 + below(7);
    let varied = below(if view == "overview" { 3 } else { 2 });
    let partitions = if varied == 0 { format!("{count} | {}", 1 + (count + below(9)) % 12) } else { count.to_string() };
    let client = if varied == 1 {
        ["java | librdkafka", "sarama | java", "librdkafka | sarama"][below(3) as usize]
    } else {
        "java"
    };
    let assignor = if varied == 2 { "range | roundrobin" } else { "range" };
    let members = ["A", "A,B", "A,B,C"][below(3) as usize];
    let stem = ["k", "user-", "a-rather-long-customer-"][below(3) as usize];
    let key_count = 1 + below(14);
    let keys = Vec::from_iter((0..1 + below(24)).map(|_| format!("{stem}{}", below(key_count)))).join(",");
    let sends = if view == "transaction" {
        format!("begin; send orders {keys}; commit")
    } else {
        format!("send orders {keys}")
    };
    format!(
        "{view}\ntopic orders partitions={partitions}\nproducer shop client={client}\ngroup {members} assignor={assignor}\nshop {sends}"
    )
}

#[test]
fn the_counts_agree_with_both_runs_and_everything_counted_is_marked_or_folded() {
    for seed in seeds::up_to(SEEDS) {
        for view in VIEWS {
            let text = random_figure(seed, view);
            let mut widget = Widget::new(&text);
            let earlier = widget.snapshot();
            widget.switch(&[1]);
            let later = widget.snapshot();
            let [old_places, new_places] = [&earlier, &later].map(placements);
            let keys = Vec::from_iter(new_places.keys().filter(|key| old_places[*key] != new_places[*key]));
            let [old_owners, new_owners] = [&earlier, &later].map(owners);
            let has_moved = |number: &&u32| old_owners.get(number).is_some_and(|old| *old != new_owners[number]);
            let partitions = Vec::from_iter(new_owners.keys().filter(has_moved));

            // A slide or a widget with a height has less room than the picture asks for.
            let tall = [300.0, 375.0, 640.0, 1_366.0].map(|it| Size::new(it, widget.run.height(&widget.player, it)));
            for size in tall.into_iter().chain([Size::new(375.0, 420.0), Size::new(630.0, 320.0)]) {
                let picture = widget.rested_in(size);
                let case = format!("seed {seed} at {size:?}:\n{text}\n");
                assert_eq!(check::flaws(&picture, &[]), [], "{case}");
                assert_eq!(widget.player.value("moved_key_count").unwrap(), keys.len().to_string(), "{case}");
                let folds = |nouns: &[&str]| {
                    picture.items.iter().flat_map(|item| &item.omissions).any(|omission| nouns.contains(&omission.noun))
                };
                assert_arrow_crosses_no_record(&picture, &case);

                // A consumer's position stays in its lane.
                let lanes = Vec::from_iter(picture.items.iter().filter(|item| item.id.starts_with("partition:")));
                for dot in picture.items.iter().filter(|item| view == "overview" && item.id.starts_with("position")) {
                    let is_beside = |lane: &&Rc<picture::Item>| lane.bounds().inset(-6.0, -6.0).overlaps(dot.bounds());
                    assert!(lanes.iter().any(is_beside), "{} in {case}", dot.id);
                }

                // A moved key says where it was, and no other key is marked.
                for key in new_places.keys() {
                    let name = format!("key:{key}");
                    let own = Vec::from_iter(records(&picture).filter(|it| it.tone_as(&name).is_some()));
                    let outline = picture.item(&format!("before:{key}"));
                    if !keys.contains(&key) {
                        assert!(outline.is_none() && own.iter().all(|it| it.tone_as("rerouted").is_none()), "{case}");
                        continue;
                    }
                    let former = old_places[key].first().unwrap();
                    let lane = format!("partition:orders-{former}");
                    let is_tag = |text: &String| text.starts_with("from ") && text.ends_with(&former.to_string());
                    let is_tagged = own.iter().any(|it| texts(it).iter().any(is_tag));
                    let is_outlined = outline.is_some_and(|it| it.parent.as_ref() == Some(&lane));
                    let mut in_lane = picture.items.iter().filter(|it| it.parent.as_ref() == Some(&lane));
                    let is_counted = in_lane.any(|it| it.omissions.iter().any(|omission| omission.noun == "outline"));
                    let is_lane_folded =
                        picture.item(&lane).is_none() && (folds(&["partition"]) || picture.tone_of(&lane).is_some());
                    assert!(is_tagged || is_outlined || is_counted || is_lane_folded, "{key} in {case}");
                }

                if view == "overview" {
                    assert_eq!(
                        widget.player.value("moved_partition_count").unwrap(),
                        partitions.len().to_string(),
                        "{case}"
                    );
                    let marked = picture.items.iter().filter(|item| item.tone_as("reassigned").is_some()).count();
                    let is_folded =
                        folds(&["consumer"]) || picture.items.iter().any(|it| it.id.starts_with("more-tiles"));
                    assert!(marked == partitions.len() || (marked < partitions.len() && is_folded), "{case}");
                }
            }
        }
    }
}

#[test]
fn the_details_switch_of_compared_runs_is_at_the_top_right() {
    for view in ["topic", "transaction"] {
        let mut widget = Widget::new(&format!("{view} layers=offsets\ntopic orders partitions=3 vs 4\nshop {SENDS}"));
        // The runs are in columns, in rows, and shown one at a time.
        for size in [Size::new(1_100.0, 500.0), Size::new(640.0, 1_000.0), Size::new(375.0, 420.0)] {
            let picture = widget.rested_in(size);
            let switches = Vec::from_iter(picture.controls.iter().filter(|control| control.id == views::DETAILS));
            let [details] = switches[..] else { panic!("{view} at {size:?} has {} switches", switches.len()) };
            assert!(details.area.right() > size.width - 16.0 && details.area.y < 12.0, "{view} at {size:?}");
            assert_eq!(check::flaws(&picture, &[]), [], "{view} at {size:?}");
        }
    }
}

#[test]
fn runs_with_other_partition_counts_have_the_same_layout() {
    let mut widget = Widget::new("topic\ntopic orders partitions=3 vs 4\nshop send orders alice,bob,carol");
    for width in (600..=1_400).step_by(40) {
        let picture = widget.rested_in(Size::new(width as f32, 400.0));
        let is_below_card = |run: &str| {
            let [topic, card] =
                ["topic:orders", "producer:shop"].map(|id| picture.item(&format!("{run}{id}")).unwrap());
            topic.bounds().y > card.bounds().y
        };
        assert_eq!(is_below_card(""), is_below_card("run-1/"), "{width} px");
        assert!(picture.items.iter().any(|item| item.id.starts_with("run-1/before:")), "{width} px");
    }
}

#[test]
fn a_widget_that_switches_keys_fits_a_laptop_in_every_view() {
    // The frame, the switches, the previous result and the time bar take the rest of 680 px.
    const PICTURE_MAX: f32 = 548.0;
    let mut faults = Vec::new();
    for view in VIEWS {
        let mut widget = Widget::new(&format!(
            "{view}\ntopic orders partitions=3 | 4\nproducer shop client=java | librdkafka\n\
            shop send orders alice,bob,carol,dave,erin,frank"
        ));
        let alternatives = slices::at_once(figures::Alternatives::new(&widget.figure));
        let height = slices::at_once(alternatives.height(638.0, messages::Language::ENGLISH));
        faults.extend((height > PICTURE_MAX).then(|| format!("{view} is {height} px high")));
        widget.switch(&[1, 0]);
        let picture = widget.rested_in(Size::new(638.0, height));
        assert_eq!(records(&picture).count(), 6, "{view}");
        assert!(picture.tone_of("before").is_some() && picture.tone_of("rerouted").is_some(), "{view}");
    }
    assert!(faults.is_empty(), "{faults:?}");
}
