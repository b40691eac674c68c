//! Tests figures about brokers: elections, followers, consumer offsets, ids, labels and groups.

use picture::{Picture, Shape, Size, check};
use player::figures::{self, FigureRun, Still};
use slices::at_once;
use views::Stage;

const LOSS: &str = "producer p acks=1 / 2s broker-2,broker-3 pause-fetching / 3s p send orders a / 4s broker-1 crash";

/// Exports a figure whose lines are separated by slashes, and asserts that it is legible on a phone and a laptop.
fn export(text: &str) -> Picture {
    let still = Still::new(&text.replace(" / ", "\n"), None, None).expect("a valid figure");
    let [phone, laptop] = [341.0, 1012.0].map(|width| still.picture(width, None));
    assert_eq!([check::flaws(&phone, &[]), check::flaws(&laptop, &[])], [[], []], "{text}");
    laptop
}

fn labels(picture: &Picture) -> Vec<&str> {
    picture.items.iter().filter_map(|item| item.label.as_deref()).collect()
}

fn in_column(text: &str) -> Picture {
    Still::new(&text.replace(" / ", "\n"), None, None).expect("a valid figure").picture(638.0, None)
}

fn has_words(picture: &Picture, words: &str) -> bool {
    let mut parts = picture.items.iter().flat_map(|item| &item.parts);
    parts.any(|part| matches!(&part.shape, Shape::Text(text) if text.content().contains(words)))
}

/// Reads values of a figure whose lines are separated by slashes.
fn values(text: &str, names: &str) -> String {
    let mut still = Still::new(&text.replace(" / ", "\n"), None, None).expect("a valid figure");
    let player = still.player().expect("the figure runs");
    Vec::from_iter(names.split(' ').map(|name| player.value(name).unwrap_or_else(|| "-".to_owned()))).join(" ")
}

#[test]
fn retention_shows_what_has_left_the_disk_and_measures_like_its_limit() {
    for (configs, words) in [
        ("retention.ms=7d", "deleted"),
        ("retention.bytes=2KiB", "1.2 KiB on the disk"),
        ("remote.storage.enable=true local.retention.ms=1d retention.ms=30d", "only in remote storage"),
    ] {
        let text = format!("storage / topic t {configs} / partition t-0 offset=12 segments=4,8 every=1d");
        let text = if configs.contains("bytes") { text.replace("every=1d", "") } else { text };
        assert!(has_words(&export(&text), words), "{configs}");
    }
}

#[test]
fn a_leader_names_the_followers_that_it_waits_for() {
    let picture = in_column("replication at=5s / 2s broker-2,broker-3 pause-fetching / 3s p send t a");
    assert!(has_words(&picture, "From B2 and B3"));
}

#[test]
fn arrows_pass_through_no_replica_and_no_coordinator() {
    let lines =
        "cluster brokers=4 racks=a,b / topic a,b partitions=2 replicas=2 / producer p / group A,B coordinator=1";
    let picture = in_column(&format!("cluster / {lines}"));
    let with =
        |kinds: [&'static str; 2]| picture.items.iter().filter(move |it| kinds.iter().any(|id| it.id.starts_with(id)));
    assert_eq!(with(["wire:", "replication:"]).count(), 12);
    for arrow in with(["wire:", "replication:"]) {
        let Shape::Line(route, _) = &arrow.parts[0].shape else { panic!("{} is no line", arrow.id) };
        for other in with(["replica:", "group:"]) {
            let mut points = (0..200_u8).map(|step| picture::along(route, f32::from(step) / 200.0));
            let drawn =
                || other.parts.iter().filter(|part| part.fill.is_some()).map(|part| part.bounds().inset(2.0, 2.0));
            assert!(!points.any(|at| drawn().any(|area| area.contains(at))), "{} in {}", arrow.id, other.id);
        }
    }
}

#[test]
fn only_followers_that_fetch_have_an_arrow() {
    let faults = "1s broker-2 pause-fetching / 1s broker-3 isolate / 1s broker-4 crash";
    let picture = in_column(&format!("cluster until=3s / topic t partitions=1 replicas=5 / {faults}"));
    assert_eq!(Vec::from_iter(picture.items.iter().filter_map(|item| item.id.strip_prefix("replication:"))), ["t-0@5"]);
}

#[test]
fn a_healthy_cluster_is_healthy_at_time_zero() {
    for view in ["replication", "cluster", "sequence"] {
        assert_eq!(values(&format!("{view} at=0s / p send orders a"), "outcome.severity"), "good", "{view}");
    }
}

#[test]
fn an_election_that_loses_a_record_is_never_green() {
    let claimed = |view: &str| {
        values(
            &format!("{view} at=13s / topic orders partitions=1 / {LOSS}"),
            "outcome.claim outcome.broker outcome.color",
        )
    };
    assert_eq!(claimed("replication"), "leader-lacks-records 2 red");
    for view in ["cluster", "overview", "topic"] {
        assert_eq!(claimed(view), "leader-changing 2 amber", "{view}");
    }
}

#[test]
fn a_slide_shows_every_replica_and_client() {
    for (text, prefix, count) in [
        ("cluster / topic t partitions=3 / producer p / group A,B", "wire:", 6),
        ("cluster / cluster brokers=6 racks=a,b,c / topic t partitions=6 / 5s rack a fail", "health:", 6),
        (&format!("replication / group A / {LOSS}"), "log:", 3),
    ] {
        let picture = Still::new(&text.replace(" / ", "\n"), None, None).unwrap().picture(900.0, Some(400.0));
        assert_eq!(picture.items.iter().filter(|item| item.id.starts_with(prefix)).count(), count, "{text}");
        assert!(picture.items.iter().all(|item| item.omissions.is_empty()), "{text}");
        assert_eq!(check::flaws(&picture, &[]), [], "{text}");
    }
}

#[test]
fn the_key_moment_of_an_election_shows_its_loss() {
    for delay in ["0ms", "1ms", "50ms"] {
        let text = format!("replication / cluster delay={delay} / {LOSS}").replace(" / ", "\n");
        let mut player = at_once(FigureRun::new(&figure::parse(&text).unwrap(), &[]).unwrap().open());
        let election = player.key_moments().into_iter().find(|moment| moment.label.starts_with("In sync")).unwrap();
        player.seek(election.time);
        assert_eq!(["outcome.claim", "outcome.records"].map(|name| player.value(name).unwrap()), ["lost", "1"]);
    }
}

#[test]
fn a_record_lost_with_acks_zero_is_not_called_acknowledged() {
    for (acks, headline) in [("acks=0", "1 record was lost: a"), ("acks=1", "1 acknowledged record was lost: a")] {
        let text = format!("replication / {}", LOSS.replace("acks=1", acks));
        assert_eq!(export(&text).headline.map(|narration| narration.text).as_deref(), Some(headline));
    }
}

#[test]
fn a_loss_is_blamed_only_on_faults_that_it_needs() {
    let acks_zero = "producer p acks=0 client=kafkajs / 1s p send t a";
    let cases: [(String, &[&str]); 4] = [
        (format!("{acks_zero} / 5s broker-1 crash / 6s broker-3 crash / 7s p send t b"), &["Broker 1 crashed"]),
        (
            format!("{acks_zero} / 4s broker-3 crash / 5s p isolate / 7s p send t b"),
            &["p was cut off from the brokers"],
        ),
        (LOSS.replace("orders", "t"), &["Broker 2 stopped fetching", "Broker 1 crashed"]),
        // An isolated leader loses the record whether or not its followers fetch.
        (
            "producer p acks=1 / 1s p send t a / 2s broker-2 pause-fetching / 3s broker-1 isolate / 4s p send t b"
                .to_owned(),
            &["Broker 1 was cut off from the cluster"],
        ),
    ];
    for (story, expected) in cases {
        let text = format!("topic at=14s until=14s / topic t partitions=1 / {story}").replace(" / ", "\n");
        let mut still = Still::new(&text, None, None).expect("a valid figure");
        let all = explain::explain_all(still.player().expect("the figure runs").timeline(0));
        let lost = all.iter().find(|it| it.kind == explain::Kind::Lost).expect(&story);
        let faults = lost.causes.iter().filter(|cause| cause.color == explain::Color::Amber);
        assert_eq!(Vec::from_iter(faults.map(|cause| &*cause.title)), expected, "{story}");
    }
}

#[test]
fn an_election_has_its_reason() {
    let alone = "topic t replicas=2 / 1s broker-2 stop / 3s p send t a";
    for (story, reason) in [
        ("p send t a", "none"),
        ("topic t / 1s broker-1 crash", "in-sync"),
        ("topic t replicas=1 / 1s t-0 reassign 2", "in-sync"),
        ("topic t / 1s broker-1 stop / 5s broker-1 start / 20s t elect-preferred", "preferred"),
        ("topic t replicas=2 min-isr=2 / 1s broker-2 stop / 5s broker-1 crash / 20s broker-2 start", "eligible"),
        (&format!("{alone} / 5s broker-1 crash / 20s broker-1 start"), "last-known"),
        (&format!("{alone} / 5s broker-1 crash / 20s broker-2 start / 30s t elect-unclean"), "unclean"),
    ] {
        assert_eq!(values(&format!("replication / {story}"), "election"), reason, "{story}");
    }
}

#[test]
fn preloaded_records_are_drawn_or_counted() {
    for preloaded in [3, 40] {
        let picture = export(&format!("replication / topic orders records={preloaded} / p send orders a"));
        let of_follower = || picture.items.iter().filter(|item| item.parent.as_deref() == Some("log:2"));
        let drawn = of_follower()
            .filter(|item| item.id.starts_with("record:") || item.id.starts_with("stored:"))
            .count() as u64;
        let counted: u64 = of_follower().flat_map(|item| &item.omissions).map(|omission| omission.count).sum();
        assert_eq!((drawn + counted, counted > 0), (preloaded + 1, preloaded > 3));
    }
}

#[test]
fn a_commit_trails_the_position_and_outlasts_its_consumer() {
    let story = "replication until=8s show=positions / group A name=g commit=manual / 1s p send t a,b / 4s A commit / 5s p send t c";
    let marks = |text: &str| {
        labels(&export(text))
            .into_iter()
            .filter(|it| it.starts_with("Group g") || it.starts_with("A is at"))
            .collect::<Vec<_>>()
            .join(", ")
    };
    assert_eq!(marks(story), "Group g has committed offset 2, A is at offset 3");
    assert_eq!(marks(&format!("{story} / 6s A crash")), "Group g has committed offset 2");
}

#[test]
fn only_acks_all_waits_for_the_followers() {
    for (acks, waits) in [("1", false), ("all", true)] {
        let picture = export(&format!("sequence / producer p acks={acks} / p send orders a"));
        let named = |name: &'static str| picture.items.iter().filter(move |item| item.tone_as(name).is_some());
        let top = |name| named(name).next().expect("it is drawn").bounds().y;
        assert_eq!((named("response:Fetch").count(), named("request:Fetch").count()), (2, 4));
        assert_eq!(top("response:Produce") > top("high-watermark"), waits);
        assert_eq!(top("response:Produce") < top("response:Fetch"), !waits);
    }
}

#[test]
fn values_and_the_headline_are_about_what_the_picture_draws() {
    // P2 is written first, but the picture keeps to P1 from the start.
    let sends = "topic t partitions=3 / 1s p send t-2 a,b / 5s p send t-1 c";
    let producers = "topic t / producer early / producer late / 1s late send t b / 5s early send t a";
    for (view, lines, name, value) in [
        ("replication", sends, "partition", "t-1"),
        ("storage", sends, "records", "0"),
        ("producer", producers, "producer", "early"),
    ] {
        let text = format!("{view} focus=t at=3s until=8s / {lines} / expect {name}={value}");
        assert_eq!(values(&text, name), value, "{view}");
        let picture = Still::new(&text.replace(" / ", "\n"), None, None).unwrap().picture(640.0, None);
        let drawn = picture.headline.expect("the view has a headline").text;
        assert_eq!(values(&text, "outcome.headline"), drawn, "{view}");
        assert!(!drawn.contains("2 records") && !drawn.contains("Key b"), "{drawn}");
    }
}

#[test]
fn an_export_has_no_controls_and_acks_zero_is_only_sent() {
    let text = "sequence / producer p acks=0 vs 1 vs all / p send orders a";
    assert_eq!(values(text, "outcome.claim outcome.headline"), "sends-completed 1 record sent");
    let picture = export(text);
    assert!(picture.items.iter().all(|item| !item.id.contains("bolt:") && !item.id.contains("grip:")));
}

#[test]
fn brokers_have_the_ids_that_the_text_gives() {
    for (lines, ids) in [
        ("broker 101,102,103 / partition t-0 replicas=101,102 / 5s broker-102 crash", "101 102 103"),
        ("group A coordinator=0 / p send t a / 5s broker-0 crash / expect consumer/A/read_count=1", "0 1 2"),
        ("cluster brokers=10,20 racks=a,b / partition t-0 leader=20 / expect partition/t-0/leader=20", "10 20"),
        ("broker 4 / topic t", "1 2 3 4"),
    ] {
        let picture = export(&format!("cluster / {lines}"));
        let drawn = picture.items.iter().filter_map(|item| item.id.strip_prefix("broker:")?.parse::<u32>().ok());
        let drawn = std::collections::BTreeSet::from_iter(drawn);
        assert_eq!(Vec::from_iter(drawn.iter().map(u32::to_string)).join(" "), ids);
    }
    for (lines, message) in [
        ("cluster brokers=10,20\nbroker-1 crash", "no broker 1"),
        ("cluster brokers=7,7", "repeats an id"),
        ("cluster brokers=0", "cannot use 0 brokers"),
        ("topic t replicas=101", "cannot use 101 brokers"),
    ] {
        let problems = figures::check(&format!("cluster\n{lines}")).problems;
        assert!(problems[0].message.contains(message), "{problems:?}");
    }
}

#[test]
fn a_broker_is_drawn_under_its_label() {
    for view in ["cluster", "replication", "sequence", "topic"] {
        let picture = export(&format!("{view} / broker 101 label=Paris / p send t-0 a"));
        let mut shapes = picture.items.iter().flat_map(|item| &item.parts).map(|part| &part.shape);
        assert!(
            shapes.any(|shape| matches!(shape, Shape::Text(text) if format!("{text:?}").contains("Paris"))),
            "{view}"
        );
    }
}

#[test]
fn the_cluster_has_a_box_for_each_group() {
    let picture =
        export("cluster brokers=2 / topic t partitions=4 replicas=1 / group C1,C2 name=A / group C3..6 name=B");
    let boxes: Vec<&str> = labels(&picture).into_iter().filter(|label| label.contains(": C")).collect();
    assert_eq!(boxes, ["Group A: C1 and C2", "Group B: C3, C4, C5 and C6"]);
}

#[test]
fn epochs_are_drawn_on_request_without_a_divergence() {
    let story = "1s p send t a,b / 3s broker-1 stop / 10s p send t c,d";
    assert!(has_words(&in_column(&format!("replication show=epochs / {story}")), "epoch 0"));
    assert!(!has_words(&in_column(&format!("replication / {story}")), "epoch 0"));
}

#[test]
fn three_producers_have_wires_beside_three_consumers() {
    let picture = in_column("cluster / group A,B,C / p1 send t-0 a / p2 send t-1 b / p3 send t-2 c");
    assert_eq!(picture.items.iter().filter(|item| item.id.starts_with("wire:")).count(), 6);
}

#[test]
fn each_side_of_a_compaction_holds_six_records() {
    let picture = in_column("storage / partition t-0 keys=mark,lisa,john,mark,ann,john / never vs 5s t compact");
    assert!(has_words(&picture, "mark") && picture.items.iter().all(|item| item.omissions.is_empty()));
}

#[test]
fn a_consumer_behind_retention_points_at_its_own_deleted_segment() {
    let picture = in_column(
        "storage / topic t retention.ms=5h / partition t-0 offset=18 segments=6,12 every=1h / consumer A offset=1",
    );
    let is_first = |item: &&std::rc::Rc<picture::Item>| item.label.as_ref().is_some_and(|it| it.contains("0 to 5"));
    let segment = picture.items.iter().find(is_first).expect("the deleted segment").bounds();
    let flag = picture.item("consumer:A").and_then(|pin| pin.body()).expect("a bookmark");
    assert!(
        (segment.x..segment.center().x + 20.0).contains(&flag.center().x) && (flag.y - segment.bottom()).abs() < 4.0
    );
}

fn on_slide(text: &str, height: f32) -> Picture {
    let still = Still::new(&text.replace(" / ", "\n"), None, None).expect("a valid figure");
    still.on_stage(Stage { size: Size::new(630.0, height), is_slide: true }).0
}

#[test]
fn a_rejected_write_is_shown_only_on_its_own_partition() {
    let is_rejected_on = |partition: &str| {
        let lines = "topic orders partitions=11 compact / p send orders-1 a / 1s p send orders-10 count=1";
        in_column(&format!("storage focus={partition} / {lines}")).item("rejected").is_some()
    };
    assert_eq!(["orders-10", "orders-1"].map(is_rejected_on), [true, false]);
}

#[test]
fn a_default_limit_is_drawn_only_if_it_is_set_or_named() {
    let has_age = |line: &str| in_column(&format!("storage / p send t a / {line}")).item("age").is_some();
    assert_eq!(["topic t", "topic t segment.ms=1h", "note age \"It rolls\""].map(has_age), [false, true, true]);
}

#[test]
fn what_a_note_names_is_folded_last() {
    for (text, name, id) in [
        ("cluster / cluster brokers=3 / topic t partitions=300", "t-299", "partition:t-299"),
        ("replication / cluster brokers=9 / topic t replicas=9 / p send t a", "broker-9", "broker:9"),
        (
            &format!(
                "replication / {}",
                Vec::from_iter(('a'..='l').map(|name| format!("{name} send t x"))).join(" / ")
            ),
            "l",
            "producer:l",
        ),
        ("storage / topic t partitions=8 records=1", "t-7", "partition:t-7"),
        ("producer / topic t partitions=8 records=1 / p send t-0 b", "t-7", "partition:t-7"),
        ("buffer until=2s / cluster brokers=12 / p send t rate=5/s", "broker-12", "broker:12"),
    ] {
        assert!(on_slide(text, 320.0).item(id).is_none(), "{text}");
        assert!(on_slide(&format!("{text} / note {name} \"This one\""), 320.0).item(id).is_some(), "{text}");
    }
}

#[test]
fn batches_keep_their_boxes_on_a_slide() {
    for (lines, words) in [
        ("producer p batch.size=500 / p send t count=20 size=100", "Full batch"),
        ("producer p compression.type=zstd / p send t-0 count=10 size=1000", "Uncompressed"),
    ] {
        let picture = on_slide(&format!("producer show=batches / {lines}"), 320.0);
        assert!(has_words(&picture, words), "{lines}");
        assert_eq!(check::flaws(&picture, &[]), [], "{lines}");
    }
}

#[test]
fn a_low_picture_drops_the_history_and_keeps_the_isr() {
    let text = format!("replication show=isr,history / {LOSS}");
    assert!(in_column(&text).item("history:0").is_some());
    let low = Still::new(&text.replace(" / ", "\n"), None, None).unwrap().picture(630.0, Some(320.0));
    assert!(low.item("history:0").is_none() && low.item("isr").is_some());
}

#[test]
fn the_isr_layer_of_a_figure_implies_the_history() {
    for (layers, has_history) in [("isr", true), ("none show=isr", true), ("history", true), ("watermark", false)] {
        let picture = in_column(&format!("replication layers={layers} / {LOSS}"));
        assert_eq!(picture.item("history:0").is_some(), has_history, "{layers}");
    }
}

#[test]
fn a_batch_loses_its_caption_before_its_records() {
    let text = "producer show=batches / producer app compression.type=zstd / app send clicks-0 count=10 size=1000";
    assert!(on_slide(text, 270.0).item("sent:clicks-0@0").is_some());
}
