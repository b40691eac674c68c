//! The buffer view: the pool fills and drains, calls block or fail, and its history does not depend on the playhead.

use engine::{Command, Time};
use picture::{Action, ControlKind, Picture, Size, check};
use player::{FORMATS, LessonRunner, Player};
use views::View;

use crate::group::words;
use crate::pipeline::{Figure, example};
use crate::support::{LAPTOP, at_step, frames, player_at, scenario};
use crate::transaction::values;

/// The share of the pool that a band and those below it cover.
fn covered(picture: &Picture, band: &str) -> f32 {
    let parts = &picture.item(band).expect("the band exists").parts;
    let areas: Vec<f32> = parts.iter().map(|part| part.bounds().width * part.bounds().height).collect();
    areas[1..].iter().sum::<f32>() / areas[0]
}

fn play_next(runner: &mut LessonRunner, player: &mut Player) -> Vec<std::rc::Rc<Picture>> {
    runner.advance(player);
    if runner.page(player).question.is_some() {
        runner.advance(player);
    }
    frames(player, LAPTOP)
}

#[test]
fn the_pool_fills_at_the_difference_of_the_rates_until_send_blocks() {
    let (mut runner, mut player) = at_step("staged/fill-the-buffer", "climb");
    assert_eq!(values(&player, ["in", "out", "state", "full_at"]), ["500", "300", "flowing", "-"]);
    let levels: Vec<f32> =
        play_next(&mut runner, &mut player).iter().map(|frame| covered(frame, "band:others")).collect();
    for level in [0.7, 0.8, 0.9, 1.0] {
        assert!(levels.iter().any(|seen| (seen - level).abs() < 0.02), "{level} is not among {levels:?}");
    }
    assert_eq!(values(&player, ["in", "out", "state", "capacity"]), ["300", "300", "throttled", "128"]);
    assert!(player.key_moments().iter().any(|moment| moment.label == "The buffer pool is full"));
}

#[test]
fn a_turning_point_is_found_in_the_middle_of_a_long_step() {
    let (_, mut player) = at_step("fill-the-buffer", "count-buffers");
    let full = player.key_moments().into_iter().find(|moment| moment.label == "The buffer pool is full");
    assert_eq!(full.map(|moment| moment.time), Some(Time::from_millis(7_620)), "the first wait is at 7,615 ms");
    assert_eq!(values(&player, ["full_at", "capacity", "out"]), ["7.6 s", "2,048", "6,000"]);
}

#[test]
fn a_countdown_runs_beside_an_immediate_error() {
    let (mut runner, mut player) = at_step("staged/blocked-send", "queue-full");
    for format in FORMATS {
        let picture = player.picture(format.size).expect("the view draws");
        for wanted in ["Java", "Blocked in send()", "librdkafka", "produce() fails at once", "QUEUE_FULL"] {
            assert!(words(&picture).iter().any(|line| line.contains(wanted)), "{wanted} on {}", format.name);
        }
    }
    let ring = |frame: &Picture| frame.items.iter().find(|item| item.id.starts_with("countdown")).cloned();
    let mut times: Vec<String> = Vec::new();
    for ring in play_next(&mut runner, &mut player).iter().filter_map(|frame| ring(frame)) {
        times.extend(words(&Picture { items: vec![ring], ..Picture::default() }).into_iter().take(1));
    }
    times.dedup();
    assert!(times.len() > 45, "{times:?}");
    assert_eq!(values(&player, ["failed", "error", "blocked"]), ["1", "BufferExhaustedException", "60.0 s"]);
}

#[test]
fn a_stuck_partition_takes_over_and_starting_its_leader_drains_the_pool() {
    let mut player = player_at(&scenario("one-dead-leader-small"), View::Buffer, 37_000);
    let half = covered(&player.picture(LAPTOP).expect("the view draws"), "band:stuck");
    assert!((0.45..0.55).contains(&half), "{half}");
    player.seek(Time::from_millis(90_000));
    assert_eq!(values(&player, ["stuck", "healthy", "state", "out"]), ["256", "0", "blocked", "0"]);
    let picture = player.picture(LAPTOP).expect("the view draws");
    let button = picture.controls.iter().find(|control| control.label == "Start: Broker 4").expect("a button");
    let ControlKind::Button(action, _) = &button.kind else { panic!("{button:?} is no button") };
    player.perform(action).expect("the broker starts");
    player.pause();
    player.seek(Time::from_millis(105_000));
    assert_eq!(values(&player, ["stuck", "state", "failed"]), ["0", "flowing", "0"]);
}

#[test]
fn the_pool_can_be_resized_in_the_picture() {
    let (mut runner, mut player) = at_step("staged/fill-the-buffer", "full");
    let picture = player.picture(LAPTOP).expect("the view draws");
    let menu = &picture.item("pool").expect("the pool").menu;
    assert_eq!(menu[1].action, Action::Set("producer.buffer.memory".to_owned(), "4194304".to_owned()));
    runner.perform(&mut player, &menu[1].action).expect("the size fits");
    player.seek(Time::from_millis(13_800));
    assert_eq!(values(&player, ["capacity", "state"]), ["256", "flowing"]);
}

#[test]
fn the_future_is_hidden_while_a_prediction_is_open() {
    let (mut runner, mut player) = at_step("one-dead-leader", "grows");
    assert!(player.picture(LAPTOP).expect("the view draws").item("future").is_none());
    runner.answer(&mut player, "share", None);
    player.tick(1_000_000);
    assert!(player.picture(LAPTOP).expect("the view draws").item("future").is_some());
}

#[test]
fn errors_and_countdowns_are_legible_at_any_size() {
    for (slug, step) in
        [("staged/blocked-send", "gives-up"), ("one-dead-leader", "expires"), ("staged/fill-the-buffer", "fail-fast")]
    {
        let (_, mut player) = at_step(slug, step);
        for (width, height) in [(300.0, 280.0), (620.0, 280.0), (860.0, 360.0), (1_012.0, 280.0), (1_900.0, 1_000.0)] {
            let picture = player.picture(Size::new(width, height)).expect("the view draws");
            assert_eq!(check::flaws(&picture, &["thread", "pool"]), [], "{step} at {width} x {height}");
        }
    }
}

#[test]
fn a_step_reuses_its_rehearsal_and_the_users_commands_stay_out_of_it() {
    let (mut runner, mut player) = at_step("one-dead-leader", "first-wait");
    runner.advance(&mut player);
    assert_eq!(player.timeline(0).end().time, Time::from_millis(132_000), "the rehearsed run is taken over");
    let played = frames(&mut player, LAPTOP).pop().expect("the step plays");
    player.act(None, &Command::StartBroker { broker: 4 }).expect("the broker starts");
    player.seek(Time::from_millis(120_000));
    assert_eq!(values(&player, ["stuck"]), ["0"]);
    runner.reset(&mut player);
    let afresh = at_step("one-dead-leader", "standstill").1.picture(LAPTOP).expect("the view draws");
    assert_eq!(played.items, afresh.items);
    assert_eq!(frames(&mut player, LAPTOP).pop().expect("the view draws").items, afresh.items);
}

#[test]
fn a_broker_with_a_slow_disk_is_marked() {
    let picture = at_step("settlement-capstone", "slow-on").1.picture(LAPTOP).expect("the view draws");
    assert!(words(&picture).iter().any(|line| line == "Broker 3 is slow"));
}

#[test]
fn keeping_refused_records_looks_better_than_dropping_them() {
    let outcome = |step| values(&at_step("staged/blocked-send", step).1, ["outcome.severity", "outcome.claim"]);
    assert_eq!(outcome("drop"), ["bad", "sends-failed"]);
    assert_eq!(values(&at_step("staged/blocked-send", "drop").1, ["outcome.records"]), ["1020"]);
    assert_eq!(outcome("retry"), ["good", "nothing-dropped"]);
    assert_eq!(outcome("spill"), ["warning", "order-changed"]);
}

#[test]
fn the_picture_shows_a_stall_compression_a_larger_pool_and_brokers_that_keep_up() {
    for (step, wanted) in [("fail-fast", "Broker 1 is stalled"), ("compress", "lz4"), ("double", "Before: 2 MiB")] {
        let picture = at_step("staged/fill-the-buffer", step).1.picture(LAPTOP).expect("the view draws");
        assert!(words(&picture).iter().any(|line| line.contains(wanted)), "{wanted} in {:?}", words(&picture));
    }
    assert_eq!(values(&at_step("staged/fill-the-buffer", "pool").1, ["in", "out"]), ["250", "250"]);
}

#[test]
fn a_phone_has_the_steppers_and_the_kill_buttons() {
    let picture = player_at(&example("full-buffer"), View::Buffer, 500).picture(FORMATS[3].size).expect("it draws");
    for label in ["Send rate", "buffer.memory", "Broker time per batch", "Kill: Broker 3"] {
        assert!(picture.controls.iter().any(|control| control.label == label), "{label}");
    }
}

#[test]
fn a_stuck_partition_keeps_its_color_and_its_records_expire_when_the_countdown_ends() {
    let mut scenario = example("full-buffer");
    let workload = scenario.producers[0].workload.as_mut().expect("it sends");
    (workload.every, workload.partitions) = (Some(engine::Duration::from_millis(500)), Some(3));
    scenario.producers[0].configs.insert("delivery.timeout.ms".to_owned(), "31000".to_owned());
    let mut figure = Figure::at(scenario, View::Buffer, 3_300);
    let tones = |picture: &Picture| [0, 1, 2].map(|number| picture.tone_of(&format!("partition:clicks-{number}")));
    let before = tones(&figure.wait(0));
    figure.press("Kill: Broker 2");
    assert_eq!(tones(&figure.wait(4_000)), before);
    figure.press("Skip ahead");
    assert_eq!(figure.value_after(0, "outcome.claim"), "held-up");
    assert_eq!(figure.value_after(2_000, "outcome.claim"), "sends-failed");
}

#[test]
fn the_fullest_batch_never_shrinks() {
    let (mut runner, mut player) = at_step("staged/fill-the-buffer", "double");
    let records = |frame: &std::rc::Rc<Picture>| {
        let label = frame.item("batch")?.label.as_ref()?;
        label.strip_prefix("Largest batch: ")?.split(' ').next()?.parse::<u32>().ok()
    };
    // In this step the buffer drains, and the last batches are nearly empty.
    let counts = Vec::from_iter(play_next(&mut runner, &mut player).iter().filter_map(records));
    assert!(counts.len() > 10 && counts.is_sorted(), "{counts:?}");
}

#[test]
fn a_send_every_two_seconds_is_half_a_send_per_second() {
    let mut scenario = example("full-buffer");
    let workload = scenario.producers[0].workload.as_mut().expect("it sends");
    (workload.every, workload.rate) = (Some(engine::Duration::from_secs(2)), None);
    let picture = player_at(&scenario, View::Buffer, 500).picture(LAPTOP).expect("the view draws");
    let stepper = picture.controls.iter().find(|control| control.label == "Send rate").expect("a stepper");
    assert!(matches!(&stepper.kind, ControlKind::Stepper { value, .. } if value == "0.5"), "{stepper:?}");

    for millis in [500, 1_700, 4_300, 5_100, 5_900, 7_500] {
        let mut player = player_at(&scenario, View::Buffer, millis);
        assert_eq!(values(&player, ["in", "out", "state"]), ["0.5", "0.5", "flowing"], "at {millis} ms");
        let picture = player.picture(LAPTOP).expect("the view draws");
        assert!(picture.summary.contains("0.5 records enter the buffer and 0.5 leave it"), "{}", picture.summary);
    }
}
