//! The transaction view: markers land, old epochs bounce, and every shipped scenario can be read.

use std::collections::BTreeSet;
use std::rc::Rc;

use engine::event::Api;
use engine::{Scenario, Time};
use picture::{ControlKind, Item, Picture, Segment, Shape, Size, Theme, check};
use player::{FORMATS, Player};
use views::{SIZE_MIN, Subject, View};

use crate::support::{LAPTOP, at_step, frames, player_at, scenario};

pub fn picture(player: &mut Player, size: Size) -> Rc<Picture> {
    frames(player, size).pop().expect("the view draws")
}

pub fn picture_at(scenario: &Scenario, millis: u64) -> Rc<Picture> {
    picture(&mut player_at(scenario, View::Transaction, millis), LAPTOP)
}

/// Reads a value at the playhead. One that does not apply is `-`.
pub fn value(player: &Player, name: &str) -> String {
    player.value(name).unwrap_or_else(|| "-".to_owned())
}

pub fn values<const N: usize>(player: &Player, names: [&str; N]) -> [String; N] {
    names.map(|name| value(player, name))
}

pub fn values_at<const N: usize>(scenario: &Scenario, millis: u64, names: [&str; N]) -> [String; N] {
    values(&player_at(scenario, View::Transaction, millis), names)
}

/// Plays until nothing moves, and returns each frame with a value at that frame.
fn frames_with(player: &mut Player, size: Size, name: &str) -> Vec<(Rc<Picture>, String)> {
    let mut all = Vec::new();
    loop {
        all.push((player.picture(size).expect("the view draws"), value(player, name)));
        if !player.is_animating() {
            return all;
        }
        player.tick(40_000);
    }
}

pub fn item<'a>(picture: &'a Picture, id: &str) -> &'a Item {
    picture.item(id).unwrap_or_else(|| panic!("{id} is not in the picture"))
}

pub fn is_hatched(item: &Item) -> bool {
    item.parts.iter().any(|part| matches!(part.shape, Shape::Hatch(..)) && part.opacity > 0.0)
}

pub fn says(picture: &Picture, words: &str) -> bool {
    let mut parts = picture.items.iter().flat_map(|item| &item.parts);
    parts.any(|part| matches!(&part.shape, Shape::Text(text) if text.content().contains(words)))
}

pub fn choosing(name: &str, choices: &[(&str, &str)]) -> Scenario {
    let mut scenario = scenario(name);
    scenario.choices.extend(choices.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())));
    scenario
}

fn written(text: &str) -> Scenario {
    let text = format!("name = \"test\"\nduration = \"10 s\"\n[cluster]\nbrokers = 3\n{text}");
    course::scenario_from_text(&text).expect("the scenario is valid")
}

/// One transaction of `count` records over a topic with this many partitions.
pub fn one_transaction(partitions: u32, count: u32) -> Scenario {
    written(&format!(
        r#"[[topic]]
        name = "orders"
        partitions = {partitions}
        replication_factor = 1
        [[producer]]
        name = "writer"
        configs = {{ "transactional.id" = "writer" }}
        [producer.workload]
        topic = "orders"
        key_pattern = {{ prefix = "order-", count = {count} }}
        every = "10 ms"
        count = {count}
        records_per_transaction = {count}"#
    ))
}

#[test]
fn a_marker_travels_from_the_coordinator_into_its_slot_under_one_id() {
    for format in &FORMATS[..2] {
        let mut player = player_at(&scenario("commit-in-two-phases-markers"), View::Transaction, 1_950);
        player.play_until(Time::from_millis(8_000));
        let frames = frames(&mut player, format.size);
        let last = frames.last().expect("it plays");
        for name in ["fares-2@41", "driver-payouts-7@119"] {
            let way: Vec<_> =
                frames.iter().filter_map(|frame| frame.item(&format!("marker:{name}"))).map(Item::position).collect();
            let lane =
                item(last, &format!("partition:{}", name.split('@').next().unwrap_or_default())).parts[0].bounds();
            let coordinator = item(last, "coordinator").bounds().inset(-4.0, -4.0);
            assert!(
                coordinator.contains(way[0]) && lane.contains(way[way.len() - 1]),
                "{name} on {}: {way:?}",
                format.name
            );
            assert!(
                way.iter().any(|at| !coordinator.contains(*at) && !lane.contains(*at)),
                "{name} is seen on its way"
            );
            assert!(
                way.windows(2).all(|leg| leg[0].distance(leg[1]) < 70.0),
                "{name} jumps on {}: {way:?}",
                format.name
            );
        }
    }
}

#[test]
fn between_the_markers_the_two_consumers_see_different_things() {
    for format in FORMATS {
        let (_, mut player) = at_step("staged/commit-in-two-phases", "first-marker");
        let picture = picture(&mut player, format.size);
        let names = ["markers_written", "markers_in_flight", "read_committed", "read_uncommitted"];
        assert_eq!(values(&player, names), ["1", "1", "1", "2"]);
        assert_ne!(value(&player, "outcome.kind"), "half-written");
        let (fare, payout) = (stored(&picture, "fares-2@40"), stored(&picture, "driver-payouts-7@118"));
        assert_eq!((is_hatched(fare), is_hatched(payout)), (false, true));
        assert!(item(&picture, "lso:driver-payouts-7").position().x < payout.position().x);
        assert!(["trip-9001", "driver-512", "in flight"].iter().all(|words| announces(&picture, words)));
        if !format.size.is_narrow() {
            let received = |level: &str| {
                let consumer = &named(&picture, &format!("consumers:{level}")).id;
                picture.items.iter().filter(|item| item.parent.as_ref() == Some(consumer)).count()
            };
            assert_eq!((received("read_committed"), received("read_uncommitted")), (1, 2), "on {}", format.name);
            assert!(says(&picture, "PrepareCommit"));
        }
    }
}

#[test]
fn a_write_with_an_old_epoch_stops_at_the_fence() {
    for format in FORMATS {
        let (mut runner, mut player) = at_step("staged/zombie-fencing", "b-works");
        runner.advance(&mut player);
        let last = &picture(&mut player, format.size);
        let fence = item(last, "fence:fares-2").bounds();
        let rejected = named(last, "rejected");
        assert!(rejected.label.as_ref().is_some_and(|label| label.ends_with("was rejected: Epoch 0 is too old")));
        assert!(format.size.is_narrow() || rejected.position().x < fence.x, "on {}", format.name);
        assert!(last.tone_of("record:fares-2@44").is_none() && last.tone_of("record:fares-2@43").is_some());
        assert_eq!(value(&player, "exception.A"), "InvalidProducerEpochException");
    }
}

#[test]
fn the_layout_stays_put_during_a_commit() {
    let places = |step: &str| {
        let picture = picture(&mut at_step("staged/commit-in-two-phases", step).1, LAPTOP);
        ["coordinator", "partition:fares-2", "record:fares-2@40", "consumers:read_committed"]
            .map(|name| named(&picture, name).position())
    };
    assert_eq!(places("send"), places("complete"));
}

#[test]
fn an_open_prediction_hides_the_slots_of_what_is_to_come() {
    let outlines = |picture: &Picture| picture.items.iter().filter(|item| item.id.starts_with("slot:")).count();
    let (mut runner, mut player) = at_step("staged/commit-in-two-phases", "send");
    assert_eq!(outlines(&picture(&mut player, LAPTOP)), 0);
    runner.answer(&mut player, "returns-when", None);
    assert_eq!(outlines(&picture(&mut player, LAPTOP)), 2);
}

#[test]
fn an_aborted_record_stays_in_the_log_and_only_read_committed_skips_it() {
    let held = picture_at(&scenario("abort-and-readers"), 5_500);
    assert_eq!(values_at(&scenario("abort-and-readers"), 5_500, ["read_committed", "lso.ledger-0"]), ["0", "0"]);
    assert!(announces(&held, "Waiting for the LSO") && held.item("producer:N").is_some());
    let ended = picture_at(&scenario("abort-and-readers"), 8_000);
    assert_eq!(values_at(&scenario("abort-and-readers"), 8_000, ["read_committed", "read_uncommitted"]), ["2", "4"]);
    assert_eq!(stored(&ended, "ledger-0@0").label.as_deref(), Some("Offset 0: a1, value a1, aborted"));
}

#[test]
fn the_coordinator_says_when_it_aborts_after_a_timeout() {
    assert!(!says(&picture_at(&scenario("transaction-limits"), 30_000), "Aborted"));
    let picture = picture_at(&scenario("transaction-limits"), 74_000);
    assert!(says(&picture, "timeout of 60.0 s") && picture.tone_of("marker:ABORT").is_some(), "{}", picture.summary);
}

#[test]
fn offsets_in_a_transaction_get_a_lane_and_a_marker() {
    let mut player = player_at(&scenario("commit-in-two-phases-markers"), View::Transaction, 1_700);
    let send =
        r#"[{"do":"send_offsets_to_transaction","producer":"fare-writer-7","group":"rides","offsets":{"fares-0":7}}]"#;
    player.perform(&crate::support::click_giving(send)).expect("the command is valid");
    player.pause();
    player.seek(Time::from_millis(8_000));
    let picture = picture(&mut player, LAPTOP);
    assert!(says(&picture, "__consumer_offsets-") && says(&picture, "rides"));
    assert_eq!(value(&player, "markers_written"), "3");
}

#[test]
fn a_long_open_transaction_keeps_its_newest_records_in_its_band() {
    let picture = picture_at(&one_transaction(1, 200), 1_500);
    let records: Vec<_> = picture.items.iter().filter(|item| item.record.is_some()).collect();
    assert!(records.len() >= 4 && records.iter().all(|record| is_hatched(record)));
    assert!(announces(&picture, "Transaction: open") && picture.item("earlier:orders-0").is_some());
}

#[test]
fn partitions_without_a_lane_are_counted_and_a_click_brings_them_in() {
    let mut player = player_at(&one_transaction(40, 400), View::Transaction, 9_000);
    let lanes = |picture: &Picture| -> BTreeSet<String> {
        picture.items.iter().map(|item| item.id.clone()).filter(|id| id.starts_with("partition:")).collect()
    };
    let before = picture(&mut player, LAPTOP);
    assert!(says(&before, &format!("{} more partitions", 40 - lanes(&before).len())) && before.items.len() < 400);
    assert_eq!(value(&player, "markers_written"), "40");
    player.perform(item(&before, "more-partitions").click.as_ref().expect("it can be clicked")).expect("a focus");
    assert!(lanes(&picture(&mut player, LAPTOP)).is_disjoint(&lanes(&before)));
}

#[test]
fn a_focus_leaves_out_other_transactional_ids() {
    let mut player = player_at(&scenario("abort-and-readers"), View::Transaction, 8_000);
    player.set_subject(Subject { focus: Some("T2".to_owned()), ..Subject::default() });
    let picture = picture(&mut player, LAPTOP);
    assert_eq!((picture.item("producer:T1").is_some(), &*value(&player, "state")), (false, "CompleteCommit"));
}

#[test]
fn on_a_page_with_few_controls_the_offer_adds_a_producer_that_commits() {
    for scenario in [written(""), scenario("two-sends-one-crash")] {
        let mut player = player_at(&scenario, View::Transaction, 3_000);
        player.set_subject(Subject { adjustable: Some(vec!["commands".to_owned()]), ..Subject::default() });
        let offer =
            picture(&mut player, LAPTOP).controls.iter().find(|it| it.id == "offer").expect("an offer").kind.clone();
        let ControlKind::Button(action, _) = offer else { panic!("the offer is a button") };
        player.perform(&action).expect("the offer is valid");
        player.pause();
        player.seek(Time::from_millis(9_000));
        assert_eq!(value(&player, "state"), "CompleteCommit");
    }
}

#[test]
fn the_menu_of_a_producer_runs_a_transaction_and_starts_a_rival() {
    let mut player = player_at(&scenario("commit-in-two-phases"), View::Transaction, 3_000);
    let choices = [
        ("Begin", "CompleteCommit"),
        ("Send", "Ongoing"),
        ("Abort", "CompleteAbort"),
        ("Freeze", "CompleteAbort"),
        ("Start a second instance", "Empty"),
    ];
    for (label, state) in choices {
        let before = picture(&mut player, LAPTOP);
        let Segment { action, .. } =
            item(&before, "producer:fare-writer-7").menu.iter().find(|entry| entry.label == label).expect(label);
        player.perform(action).expect("the command is valid");
        player.pause();
        player.seek(Time(player.now().0 + 900_000));
        assert_eq!(value(&player, "state"), state, "after {label}");
    }
}

#[test]
fn every_beat_of_the_shipped_scenarios_is_legible() {
    let runs = [
        choosing("abort-and-readers", &[]),
        choosing("crash-anywhere", &[("target", "broker-1"), ("tick", "7")]),
        choosing("crash-anywhere", &[("tick", "5"), ("restart", "5 s")]),
        choosing("id-names-a-shard", &[]),
        choosing("settlement-capstone", &[("transaction", "on")]),
        choosing("transaction-limits", &[("call", "send")]),
        choosing("two-sends-one-crash", &[("crash", "between"), ("second", "yes")]),
        choosing("zombie-fencing", &[("reopen", "yes")]),
    ];
    let sizes = FORMATS.map(|format| format.size).into_iter().chain([
        SIZE_MIN,
        Size::new(560.0, 280.0),
        Size::new(1_284.0, 420.0),
    ]);
    let mut flaws = BTreeSet::new();
    for scenario in runs {
        let mut player = player_at(&scenario, View::Transaction, 0);
        player.set_reduced_motion(true);
        for _ in 0..60 {
            for size in sizes.clone() {
                let found = check::flaws(&player.picture(size).expect("the view draws"), &[]);
                flaws.extend(
                    found.iter().map(|flaw| format!("{} at {}x{}: {flaw}", scenario.name, size.width, size.height)),
                );
            }
            if !player.step_beat(true) {
                break;
            }
        }
    }
    assert!(flaws.is_empty(), "{}", Vec::from_iter(flaws).join("\n"));
}

#[test]
fn the_busiest_moments_are_legible_at_every_size() {
    let moments = [
        (scenario("commit-in-two-phases-markers"), 2_645),
        (scenario("commit-in-two-phases-markers"), 2_850),
        (scenario("zombie-fencing"), 41_200),
        (choosing("zombie-fencing", &[("reopen", "yes")]), 47_050),
        (choosing("crash-anywhere", &[("tick", "5"), ("restart", "5 s")]), 5_700),
        (scenario("id-names-a-shard"), 20_000),
        (one_transaction(3, 200), 1_500),
    ];
    let mut flaws = Vec::new();
    for (index, (scenario, millis)) in moments.iter().enumerate() {
        let mut player = player_at(scenario, View::Transaction, *millis);
        player.set_reduced_motion(true);
        // Most sizes are small, where the layout changes most often.
        let sizes = (0..240_u16).map(|turn| {
            (
                300 + turn * 37 % [300, 700, 1_600][usize::from(turn % 3)],
                280 + turn * 53 % if turn % 4 == 0 { 720 } else { 241 },
            )
        });
        for (width, height) in seeds::spread(sizes, index, moments.len()) {
            let picture = player.picture(Size::new(width.into(), height.into())).expect("the view draws");
            let found = check::flaws(&picture, &[]);
            flaws.extend(found.first().map(|flaw| format!("{} at {width}x{height}: {flaw}", scenario.name)));
        }
    }
    assert!(flaws.is_empty(), "{}", flaws.join("\n"));
}

#[test]
fn the_cluster_view_does_not_draw_a_marker_as_a_record_without_a_key() {
    let mut player = player_at(&scenario("commit-in-two-phases"), View::Cluster, 2_280);
    let snapshot = player.snapshot(0, 8);
    let fetched = snapshot.in_flight.iter().filter(|message| message.api == Api::Fetch && message.is_response);
    assert!(fetched.flat_map(|message| &message.batches).any(|batch| &*batch.partition.topic == "fares"));
    let svg = player.svg(Size::new(1_280.0, 2_000.0), Theme::Light);
    assert!(svg.contains("fares") && !svg.contains(">null<") && !svg.contains(">no key<"));
}

#[test]
fn instances_with_one_id_are_fenced_in_turn_and_shards_are_not() {
    let tiles = |picture: &Picture| picture.items.iter().filter(|item| item.id.starts_with("producer:")).count();
    for format in FORMATS {
        let (mut runner, mut player) = at_step("staged/id-names-a-shard", "same-config");
        runner.advance(&mut player);
        let (frames, mut fenced): (Vec<_>, Vec<_>) =
            frames_with(&mut player, format.size, "fenced").into_iter().unzip();
        fenced.dedup();
        assert_eq!(fenced, ["0", "1", "2", "3", "4", "5", "6", "7"]);
        assert!(format.size.is_narrow() || frames.iter().all(|frame| tiles(frame) == 8), "on {}", format.name);
    }
    let shards = choosing("id-names-a-shard", &[("scheme", "B")]);
    let picture = picture_at(&shards, 2_900);
    assert_eq!(values_at(&shards, 2_900, ["producers", "fenced"]), ["12", "0"]);
    assert!(says(&picture, "shard-11") && !says(&picture, "Fenced"));
}

#[test]
fn the_timeout_gauge_grows_past_its_limit_before_the_abort() {
    let (mut runner, mut player) = at_step("transaction-limits", "waiting");
    runner.answer(&mut player, "when", None);
    runner.advance(&mut player);
    let (frames, states): (Vec<_>, Vec<_>) = frames_with(&mut player, LAPTOP, "state").into_iter().unzip();
    let overrun = |frame: &Picture| {
        let parts = &item(frame, "timeout").parts;
        parts[2].bounds().right() - parts[1].bounds().x
    };
    let is_running_out = |frame: &Rc<Picture>| overrun(frame).abs() < 20.0;
    assert!(frames.iter().position(is_running_out).is_some_and(|frame| states[frame] == "Ongoing"));
    let last = frames.last().expect("it plays");
    assert!(overrun(&frames[0]) < -50.0 && overrun(last) > 50.0 && says(last, "Open for 69.0 s, aborted"));
    assert!(picture_at(&scenario("commit-in-two-phases"), 1_900).item("timeout").is_none());
}

#[test]
fn an_ignored_retry_and_a_compacted_record_are_labelled() {
    let retried = picture(&mut at_step("two-sends-one-crash", "lost-answer").1, LAPTOP);
    assert!(announces(&retried, "ignored as a duplicate") && retried.item("lso:fares-2").is_none());
    let cleaned = picture(&mut at_step("abort-and-readers", "clean").1, LAPTOP);
    assert_eq!(stored(&cleaned, "ledger-0@0").label.as_deref(), Some("Offset 0: compacted"));
}

#[test]
fn a_crash_marks_the_partition_that_got_nothing() {
    let crashed = choosing("two-sends-one-crash", &[("crash", "between")]);
    assert!(!says(&picture_at(&crashed, 1_800), "Nothing written"));
    let picture = picture_at(&crashed, 4_000);
    assert!(picture.item("nothing:driver-payouts-7").is_some() && picture.item("nothing:fares-2").is_none());
}

#[test]
fn a_long_run_keeps_its_first_offset_and_its_latest_calls() {
    let picture = picture_at(&scenario("commit-in-two-phases-cost"), 9_000);
    let shown = picture
        .items
        .iter()
        .filter(|item| item.record.is_some() && item.parent.as_deref() == Some("partition:fares-0"));
    let earlier = format!("{} earlier offsets", 1_000 - shown.count());
    assert_eq!(item(&picture, "earlier:fares-0").label.as_deref(), Some(&*earlier));
    assert!(says(&picture, "commitTransaction()"));
    assert_eq!(values_at(&scenario("commit-in-two-phases-cost"), 9_000, ["read_committed"]), ["500"]);
}

#[test]
fn the_timeout_gauge_ends_at_one_of_the_coordinators_checks() {
    let picture = picture(&mut at_step("transaction-limits", "scan").1, LAPTOP);
    let parts = &item(&picture, "timeout").parts;
    let last_check = parts.last().expect("it has parts").bounds().center().x;
    assert!((parts[2].bounds().right() - last_check).abs() < 2.0, "{parts:?}");
}

#[test]
fn a_figure_fits_a_laptop_and_has_its_timeout_to_scale() {
    let draw = |text: &str| player::figures::Still::new(text, None, None).expect("a figure").picture(1012.0, None);
    assert!(draw("transaction\nconsumer C\np begin; send t a; send u b; commit").size.height <= 520.0);
    for view in ["transaction", "transaction layers=timeout"] {
        let late = draw(&format!("{view}\nproducer p transaction.timeout.ms=2000\np begin; send t a; crash"));
        let [_, beyond, bar, ..] = &late.item("timeout").expect("a gauge").parts[..] else { panic!("no bar") };
        assert!(((beyond.bounds().x - bar.bounds().x) / bar.bounds().width - 2.0 / 9.6).abs() < 0.02);
    }
}

#[test]
fn records_are_held_only_for_a_consumer_that_reads_them() {
    for (topic, held) in [("t", "1"), ("u", "0")] {
        let actions = "p begin; send t a; send u b\nq send t c";
        let text = format!("transaction\nconsumer C isolation=read_committed topics={topic}\n{actions}");
        let mut still = player::figures::Still::new(&text, None, None).expect("a figure");
        assert_eq!(value(still.player().expect("it has a run"), "held"), held);
    }
}

#[test]
fn a_transaction_over_two_topics_fits_a_slide() {
    let text = "transaction\nconsumer C isolation=read_committed\nconsumer D\np begin; send t a; send u b; commit";
    let slide = player::figures::Still::new(text, None, None).expect("a figure").picture(900.0, Some(400.0));
    assert_eq!(check::flaws(&slide, &["marker:t-0", "marker:u-0", "consumer:C", "consumer:D"]), []);
    assert!(slide.items.iter().all(|item| item.omissions.is_empty()));
}

fn on_slide(text: &str, size: Size) -> Picture {
    let still = player::figures::Still::new(text, None, None).expect("a figure");
    still.on_stage(views::Stage { size, is_slide: true }).0
}

#[test]
fn on_a_slide_records_flow_from_left_to_right_without_the_coordinator() {
    let text = "transaction\nconsumer C isolation=read_committed\nconsumer D\np begin; send t a; send u a; abort";
    for size in [Size::new(630.0, 320.0), Size::new(818.0, 330.0)] {
        let slide = on_slide(text, size);
        assert_eq!(check::flaws(&slide, &["marker:t-0", "marker:u-0", "consumer:C", "consumer:D"]), []);
        let [producer, log, consumer] =
            ["producer:p", "partition:t-0", "consumers:read_committed"].map(|name| named(&slide, name).bounds());
        assert!(producer.right() < log.x && log.right() < consumer.x, "at {size:?}");
        assert!(slide.item("coordinator").is_none());
        assert!(on_slide(&format!("{text}\nnote coordinator \"Decides\""), size).item("coordinator").is_some());
    }
}

#[test]
fn producers_that_share_an_id_show_it_and_their_epochs() {
    let picture = picture(&mut at_step("zombie-fencing", "bounce").1, LAPTOP);
    assert!(says(&picture, "rides-a · epoch 0") && says(&picture, "rides-a · epoch 3"));
}

#[test]
fn the_partition_and_the_producer_that_a_text_names_are_folded_last() {
    let mut player = player_at(&one_transaction(40, 400), View::Transaction, 9_000);
    player.set_subject(Subject { named: vec!["partition:orders-31".to_owned()], ..Subject::default() });
    item(&picture(&mut player, SIZE_MIN), "partition:orders-31");

    let mut player = player_at(&scenario("abort-and-readers"), View::Transaction, 8_000);
    for name in ["producer:T1", "producer:T2"] {
        player.set_subject(Subject { named: vec![name.to_owned()], ..Subject::default() });
        item(&picture(&mut player, SIZE_MIN), name);
    }
}

#[test]
fn a_log_outside_the_transaction_has_its_own_frame() {
    let text = "transaction\ntopic t partitions=1\ntopic u partitions=1 records=3\np begin; send t a\nq send u b";
    let picture = figure(text, 640.0);
    assert!(item(&picture, "topic:u").bounds().holds(stored(&picture, "u-0@3").bounds()));
}

#[test]
fn a_figure_has_epochs_only_if_they_matter() {
    let has_epoch = |text: &str| says(&on_slide(text, Size::new(818.0, 330.0)), "epoch ");
    let story = "consumer C isolation=read_committed\nconsumer D\np begin; send t a; send u a; abort";
    assert!(!has_epoch(&format!("transaction\n{story}")));
    assert!(has_epoch(&format!("transaction show=epochs\n{story}")));
    assert!(has_epoch("transaction\nproducer old,new transactional.id=app\nold begin; send t a\nnew init"));
}

#[test]
fn a_focus_leaves_unrelated_logs_uncounted() {
    let picture = picture(&mut at_step("settlement-capstone", "stall-off").1, LAPTOP);
    assert!(picture.items.iter().all(|item| item.omissions.iter().all(|it| it.noun == "offset")));
}

#[test]
fn a_commit_without_a_begin_shows_its_exception() {
    let after = |calls: [&str; 2]| {
        let mut scenario = scenario("try-transactions");
        scenario.script.truncate(1);
        let mut player = player_at(&scenario, View::Transaction, 1_000);
        for call in calls {
            let commands = serde_json::json!([{ "do": call, "producer": "producer" }]);
            player.perform(&crate::support::click_giving(&commands.to_string())).expect("Kafka's errors are data");
            frames(&mut player, LAPTOP);
        }
        picture(&mut player, LAPTOP)
    };
    assert!(says(&after(["commit_transaction"; 2]), "IllegalStateException"));
}

#[test]
fn a_headline_names_the_transaction_and_all_of_its_keys() {
    for (actions, headline) in [
        ("send t dave; abort", "The transaction for dave was aborted"),
        ("send debits alice; send credits bob; commit", "The transaction for alice and bob is committed"),
        ("send t dave; flush", "dave is written but not committed"),
        ("send t a,b; flush", "The transaction for a and b is open"),
        ("send t a,b,c; commit", "p committed its transaction"),
    ] {
        let text = format!("transaction\np begin; {actions}");
        let mut still = player::figures::Still::new(&text, None, None).expect("a figure");
        assert_eq!(value(still.player().expect("it has a run"), "outcome.headline"), headline);
    }
}

#[test]
fn a_large_cluster_counts_all_received_records() {
    for partitions in [1, 300] {
        let text = format!(
            "transaction\ntopic t partitions=1\ntopic idle partitions={partitions}\n\
             consumer A assign=t-0 isolation=read_committed\nconsumer B assign=t-0\n\
             1s p begin; send t a,b,c,d,e,f,g,h,i,j,k,l; commit"
        );
        let mut still = player::figures::Still::new(&text, None, None).unwrap();
        let player = still.player().unwrap();
        assert_eq!(values(player, ["read_committed", "read_uncommitted"]), ["12", "12"], "{partitions} partitions");
    }
}

/// The record or the marker at an offset, such as `fares-2@40`.
pub fn stored<'a>(picture: &'a Picture, place: &str) -> &'a Item {
    let name = format!("record:{place}");
    picture.items.iter().find(|item| item.tone_as(&name).is_some()).unwrap_or_else(|| panic!("{place} is not drawn"))
}

/// The first item that a caption can point at by a name.
pub fn named<'a>(picture: &'a Picture, name: &str) -> &'a Item {
    picture.items.iter().find(|item| item.tone_as(name).is_some()).unwrap_or_else(|| panic!("{name} is not drawn"))
}

/// Whether a screen reader hears these words.
pub fn announces(picture: &Picture, words: &str) -> bool {
    picture.items.iter().flat_map(|item| &item.label).any(|label| label.contains(words))
}

pub fn figure(text: &str, width: f32) -> Picture {
    player::figures::Still::new(text, None, None).expect("a figure").picture(width, None)
}
