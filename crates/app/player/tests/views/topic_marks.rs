//! What the topic view marks: a selected offset, key or partition, and records that were skipped or repeated.

use picture::{Action, Area, Picture, Shape, Size, Tone, ViewChange, check};
use player::FORMATS;
use views::View;

use crate::support::{LAPTOP, at_step, frames, player_at, scenario};

fn picture_at(slug: &str, step: &str) -> Picture {
    Picture::clone(&at_step(slug, step).1.picture(LAPTOP).expect("the view draws"))
}

fn values_at<const N: usize>(slug: &str, step: &str, names: [&str; N]) -> [String; N] {
    let (_, player) = at_step(slug, step);
    names.map(|name| player.value(name).expect(name))
}

/// The partition and the client of each wire that has the color of a key.
fn routes(picture: &Picture) -> Vec<String> {
    let colored = picture.items.iter().filter(|item| item.motion.is_cause);
    colored.filter_map(|item| item.id.strip_prefix("wire:")).map(str::to_owned).collect()
}

fn places(picture: &Picture, name: &str) -> Vec<Area> {
    picture.items.iter().filter(|item| item.tone_as(name).is_some()).map(|item| item.bounds()).collect()
}

#[test]
fn a_selected_offset_is_outlined_in_three_partitions() {
    let picture = picture_at("staged/partitions-and-offsets", "names");
    let outlined = picture.items.iter().filter(|item| item.tone_as("offset:2") == Some(Tone::Accent));
    let labels: Vec<_> = outlined.filter_map(|item| item.label.as_deref()?.split(',').next()).collect();
    assert_eq!(labels, ["Offset 2: dan", "Offset 2: ben", "Offset 2: cleo"]);
}

#[test]
fn a_selected_partition_is_highlighted_with_its_leader() {
    let picture = picture_at("staged/create-and-describe", "replicas");
    let lit = |name: &&str| picture.tone_of(name) == Some(Tone::Accent);
    let names = ["partition:page-views-0", "partition:page-views-1", "broker:1", "broker:2", "broker:3"];
    assert_eq!(names.into_iter().filter(lit).collect::<Vec<_>>(), ["partition:page-views-1", "broker:3"]);
    let line = picture.item("description:page-views-1").and_then(|item| item.label.as_deref());
    assert_eq!(line, Some("Leader: 3, Replicas: 3,1,2, Isr: 3,1,2"));
}

#[test]
fn a_goal_keeps_following_its_key_when_a_card_is_selected() {
    let (_, mut player) = at_step("split-history", "drain-first");
    player.perform(&Action::View(ViewChange::Select("consumer:A".to_owned()))).expect("a selection is never refused");
    assert_eq!(player.value("order").unwrap(), "in order");
}

#[test]
fn a_followed_record_flies_into_the_row_of_read_records_ahead_of_older_ones() {
    let (mut runner, mut player) = at_step("split-history", "overtaken");
    runner.toggle_play(&mut player);
    let frames = frames(&mut player, LAPTOP);
    let last = &frames[frames.len() - 1];
    let (row, lane) = (places(last, "received")[0], places(last, "partition:events-3")[0]);
    let copy = last.items.iter().rfind(|item| item.id.starts_with("received:")).expect("it was read");
    let mut path = frames.iter().filter_map(|frame| Some(frame.item(&copy.id)?.position()));
    assert!(path.any(|at| lane.center().y < at.y && at.y < row.y) && row.holds(copy.bounds()));
    let values = values_at("split-history", "late", ["received.list", "order", "outcome.kind"]);
    assert_eq!(values, ["#1, #4, #2 and #3", "out of order", "read-out-of-order"]);
}

#[test]
fn producers_with_different_counts_point_at_different_partitions() {
    assert_eq!(routes(&picture_at("staged/change-the-count-safely", "window")), ["events-5:P1", "events-2:P2"]);
}

#[test]
fn skipped_and_repeated_records_are_marked_where_they_lie() {
    let picture = picture_at("staged/first-offset", "positions");
    let mut records = picture.items.iter().filter(|item| item.id.starts_with("record:"));
    assert!(records.all(|record| places(&picture, "skipped")[0].contains(record.position())));
    let picture = picture_at("staged/revoked-or-lost", "no-commit");
    let (log, twice) =
        (picture.item("bar:orders-0").expect("it is to scale").bounds(), places(&picture, "duplicates")[0]);
    assert!(((twice.x - log.x) / log.width - 100.0 / 140.0).abs() < 0.01 && (twice.right() - log.right()).abs() < 1.0);
    for step in ["earliest", "again", "all"] {
        assert_eq!(values_at("staged/first-offset", step, ["skipped"]), ["0"], "{step}");
    }
}

#[test]
fn selections_and_whole_logs_fit_every_size() {
    let sizes = FORMATS.map(|format| format.size).into_iter().chain([views::SIZE_MIN, Size::new(900.0, 345.0)]);
    for size in sizes {
        let mut player = player_at(&scenario("partitions-and-offsets-group"), View::Topic, 2_500);
        let selections =
            ["key:ada", "keyless", "offset:290", "broker:2"].map(|id| Action::View(ViewChange::Select(id.to_owned())));
        for action in selections.into_iter().chain([Action::View(ViewChange::Focus("orders:whole".to_owned()))]) {
            player.perform(&action).expect("it needs no command");
            frames(&mut player, size);
            let picture = player.picture(size).expect("the view draws");
            assert_eq!(check::flaws(&picture, &[]), [], "{action:?} at {size:?}");
        }
    }
}

#[test]
fn records_that_expire_before_they_are_read_are_reported() {
    assert_eq!(values_at("log-not-queue", "expired", ["outcome.headline"]), ["2 records deleted unread"]);
}

#[test]
fn a_goal_about_followed_records_survives_another_selection() {
    let (mut runner, mut player) = at_step("partitions-and-offsets", "one-log");
    for action in [
        Action::View(ViewChange::Select("consumer:A".to_owned())),
        Action::Set("choice.spread".to_owned(), "1".to_owned()),
    ] {
        runner.perform(&mut player, &action).expect("it is valid");
        player.skip_replay();
        runner.settle(&mut player);
    }
    assert!(runner.page(&player).goal.is_some_and(|goal| goal.is_over()));
}

#[test]
fn a_hot_partition_shows_all_of_its_records() {
    assert_eq!(places(&picture_at("hot-keys", "skewed"), "key:US").len(), 16);
}

#[test]
fn a_consumer_that_resets_its_offset_shows_no_exception() {
    let picture = picture_at("log-not-queue", "outlasted");
    let label = picture.item("consumer:search").and_then(|card| card.label.as_deref()).expect("it has a card");
    assert!(label.ends_with("OFFSET_OUT_OF_RANGE"), "{label}");
}

#[test]
fn records_that_expired_unread_stay_in_the_outcome() {
    assert_eq!(values_at("log-not-queue", "long-enough", ["outcome.kind"]), ["deleted-unread"]);
}

#[test]
fn the_outlines_of_a_goal_stay_from_try_to_try() {
    let (mut runner, mut player) = at_step("one-key-two-libraries", "bring-back");
    for partitioner in ["fnv1a_random", "consistent"] {
        let action = Action::Set("producer.partitioner".to_owned(), partitioner.to_owned());
        runner.perform(&mut player, &action).expect("it is valid");
        player.skip_replay();
        runner.settle(&mut player);
        assert_eq!(player.value("before_client").unwrap(), "Java");
    }
}

#[test]
fn brokers_stand_in_their_racks_at_every_size() {
    let (_, mut player) = at_step("placement-and-locality", "rows");
    player.set_view(View::Topic);
    for format in FORMATS {
        let picture = player.picture(format.size).expect("the view draws");
        let rack_of = |broker: u32| {
            let card = places(&picture, &format!("broker:{broker}"))[0];
            ["a", "b", "c"].into_iter().find(|rack| places(&picture, &format!("rack:{rack}"))[0].holds(card))
        };
        assert_eq!([4, 5, 2].map(rack_of), ["b", "c", "a"].map(Some), "{}", format.name);
    }
}

#[test]
fn deleted_records_lose_their_mark_as_duplicates() {
    let is_marked =
        |step| picture_at("log-not-queue", step).items.iter().any(|item| item.id.starts_with("duplicates:"));
    assert_eq!(["again", "expire"].map(is_marked), [true, false]);
}

#[test]
fn a_commit_is_marked_at_its_offset_even_where_the_position_is() {
    for step in ["commit", "rewind"] {
        let mut player = at_step("log-not-queue", step).1;
        for format in FORMATS {
            let picture = player.picture(format.size).expect("the view draws");
            let stem = picture.item("committed:page-views-0:2").expect("it is drawn").parts[1].clone();
            let Shape::Line(points, _) = &stem.shape else { panic!("a bookmark has a stem") };
            assert!(
                (points[0].x - places(&picture, "next:page-views-0")[0].x).abs() < 5.0,
                "{step} on {}",
                format.name
            );
        }
    }
}

#[test]
fn either_keys_or_consumers_are_colored() {
    for (slug, step) in [("log-not-queue", "pace"), ("split-history", "unmoved")] {
        let picture = picture_at(slug, step);
        let is_colored = |kind: &str| {
            let mut names = picture.items.iter().flat_map(|item| &item.names);
            names.any(|(name, tone)| name.starts_with(kind) && matches!(tone, Tone::Series(_)))
        };
        assert_ne!(is_colored("key:"), is_colored("consumer:"), "{slug}");
    }
}

#[test]
fn a_route_leads_to_where_the_key_goes_now_and_ends_with_its_producer() {
    let routes_now = routes(&picture_at("split-history", "more"));
    assert!(matches!(&routes_now[..], [only] if only.starts_with("events-3:")), "{routes_now:?}");
    assert!(routes(&picture_at("change-the-count-safely", "retire")).iter().all(|route| !route.contains(":cop")));
}

#[test]
fn an_offset_out_of_range_is_shown() {
    assert_eq!(values_at("log-not-queue", "too-late", ["outcome.kind"]), ["offset-reset"]);
}

#[test]
fn many_empty_partitions_share_a_row_until_details_are_on() {
    let label = |picture: &Picture| picture.item("more-partitions").and_then(|item| item.label.clone());
    assert_eq!(label(&picture_at("staged/key-bytes", "int32")).as_deref(), Some("10 empty partitions"));
    let (_, mut player) = at_step("staged/first-offset", "unnoticed");
    // The step's text names one of the seven empty partitions, so that one keeps its lane.
    assert_eq!(label(&player.picture(LAPTOP).expect("a picture")).as_deref(), Some("6 empty partitions"));
    player
        .perform(&Action::View(ViewChange::Show("details".to_owned(), "on".to_owned())))
        .expect("an option is never refused");
    assert_eq!(label(&frames(&mut player, LAPTOP).pop().expect("a picture")), None);
}

#[test]
fn a_log_to_scale_is_divided_by_key_or_at_the_committed_offset() {
    let width = |picture: &Picture, id: &str| picture.item(id).expect(id).bounds().width;
    let skew = picture_at("order-per-key", "skew");
    assert!(width(&skew, "share:orders-2:US") > 0.8 * width(&skew, "bar:orders-2"));
    let ahead = picture_at("staged/revoked-or-lost", "uncommitted");
    assert!((width(&ahead, "uncommitted:orders-0") / width(&ahead, "done:orders-0") - 0.4).abs() < 0.01);
}

#[test]
fn a_locked_record_names_its_holder() {
    for (step, holder) in [("frozen", "A"), ("lock", "B, delivery 2")] {
        let picture = picture_at("share-the-work", step);
        let locked = picture.items.iter().filter(|item| item.tone_as("locked").is_some());
        let labels = Vec::from_iter(locked.filter_map(|item| item.label.clone()));
        assert_eq!(labels, [format!("Offset 1: scale, value do it, acquired by Worker {holder}")]);
    }
}

#[test]
fn a_figure_has_a_wire_from_each_partition_to_its_consumer() {
    let still = player::figures::Still::new("topic\ntopic t partitions=2\ngroup A,B", None, None).unwrap();
    for (width, partition, consumer) in [(640.0, "t-0", "A"), (640.0, "t-1", "B")] {
        let picture = still.picture(width, None);
        let bounds = |id: String| picture.item(&id).unwrap().bounds();
        let wire = bounds(format!("wire:{partition}:{consumer}")).inset(-4.0, -4.0);
        assert!(wire.overlaps(bounds(format!("partition:{partition}"))));
        assert!(wire.overlaps(bounds(format!("consumer:{consumer}"))));
    }
}

#[test]
fn a_lesson_takes_no_layer_that_only_figures_have() {
    let layers = player::figure_scenario("topic\np send t a").unwrap().layers.unwrap();
    assert_eq!(layers, ["empty-partitions"]);
}

#[test]
fn consumers_that_are_paused_together_look_alike_and_share_a_key_moment() {
    let (_, mut player) = at_step("what-is-kafka", "written");
    let picture = player.picture(LAPTOP).expect("the view draws");
    let [billing, shipping] = ["billing", "shipping"].map(|name| {
        let body = &picture.item(&format!("consumer:{name}")).expect("it has a card").parts[0];
        (body.fill, body.stroke)
    });
    assert_eq!(billing, shipping);
    assert!(player.key_moments().iter().any(|moment| moment.label == "billing and shipping are paused"));
}

#[test]
fn consumers_that_resume_together_share_a_key_moment() {
    let text = r#"
        name = "both"
        duration = "5 s"
        topic = [{ name = "orders", partitions = 1 }]
        consumer = [{ name = "A", assign = ["orders"] }, { name = "B", assign = ["orders"] }]
        script = [
            { at = "1 s", command = { do = "stop_poll", consumer = "A" } },
            { at = "2 s", command = { do = "stop_poll", consumer = "B" } },
            { at = "3 s", command = { do = "resume_poll", consumer = "A" } },
            { at = "3 s", command = { do = "resume_poll", consumer = "B" } },
        ]
    "#;
    let mut player = player_at(&course::scenario_from_text(text).expect("it is valid"), View::Topic, 0);
    player.play();
    frames(&mut player, LAPTOP);
    let mut labels = Vec::from_iter(player.key_moments().into_iter().map(|moment| moment.label));
    labels.dedup();
    assert_eq!(labels, ["A stops polling", "B stops polling", "A and B poll again"]);
}

#[test]
fn a_repeat_is_marked_only_on_the_copy_that_was_read_second() {
    let text = "topic until=40s\ntopic t partitions=1\ngroup A,B session.timeout.ms=6s auto.commit.interval.ms=20s\n\
        group C name=audit\n8s p send t a\n10s A crash";
    let picture = player::figures::Still::new(text, None, None).unwrap().picture(900.0, None);
    let is_marked = |name: &str| picture.item(&format!("read:{name}:1")).expect("it has read a record").parts.len() > 5;
    assert_eq!(["A", "B", "C"].map(is_marked), [false, true, false]);
}
