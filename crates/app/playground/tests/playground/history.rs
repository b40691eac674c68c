//! Undo, redo and long work.

use engine::snapshot::BrokerState;
use engine::{Duration, Time};
use playground::examples::Example;
use playground::{Change, Opening, Workbench};
use views::View;

use crate::Page;

fn mark(page: &Page) -> (u64, Time, usize, View) {
    (page.player.timeline(0).trace_hash(), page.player.now(), page.player.sides(), page.player.view())
}

fn reseed(page: &mut Page) {
    let scenario = engine::Scenario { seed: 7, ..page.player.timeline(0).scenario().clone() };
    page.bench.change(&mut page.player, Change::Scenario(Box::new(scenario))).expect("the scenario is valid");
}

#[test]
fn a_rehearsed_move_writes_a_line_but_changes_nothing() {
    let mut page = Page::example("shop");
    page.wait(2);
    let picture = page.picture(crate::SIZES[0]);
    let (before, script) = (mark(&page), page.bench.script().text.clone());
    let mut work = page.bench.rehearse_move(&page.player, &picture).expect("the picture has a button");
    let written = work.work(&|| true).expect("it has time").expect("the command is valid");
    assert_eq!(written.lines().count(), script.lines().count() + 1, "{written}");
    assert_eq!((mark(&page), &page.bench.script().text), (before, &script));
    assert_eq!(page.bench.can_undo_and_redo(), (false, false));
}

#[test]
fn every_kind_of_change_is_one_step_back_and_forth() {
    let mut page = Page::example("shop");
    let changes: [fn(&mut Page); 5] = [
        |page| page.click("broker:2", "Isolate"),
        reseed,
        |page| page.bench.compare(&mut page.player, Some(course::Side::new("seed", "3"))).expect("the seed is valid"),
        |page| drop(page.player.run_console("kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t")),
        |page| {
            page.bench
                .open(&mut page.player, Opening::of_example(Example::find("growing-group").expect("it exists")))
                .expect("it opens")
        },
    ];
    let mut marks = vec![mark(&page)];
    for change in changes {
        change(&mut page);
        page.finish();
        marks.push(mark(&page));
    }
    for expected in marks.iter().rev().skip(1) {
        page.bench.undo(&mut page.player);
        page.finish();
        assert_eq!(mark(&page), *expected);
    }
    assert_eq!(page.bench.can_undo_and_redo(), (false, true));
    for expected in &marks[1..] {
        page.bench.redo(&mut page.player);
        page.finish();
        assert_eq!(mark(&page), *expected);
    }
    page.bench.undo(&mut page.player);
    page.finish();
    page.click("producer:web-shop", "Crash");
    assert_eq!(page.bench.can_undo_and_redo(), (true, false));
}

#[test]
fn a_later_move_survives_an_earlier_one_and_a_new_initial_state() {
    let mut page = Page::example("shop");
    page.click("broker:1", "Kill");
    page.player.seek(Time::from_millis(10_000));
    page.click("broker:2", "Kill");
    reseed(&mut page);
    page.finish();
    page.wait(10);
    let states: Vec<_> = page.state().brokers.iter().map(|broker| broker.state).collect();
    assert_eq!(states, [BrokerState::Stopped, BrokerState::Stopped, BrokerState::Running]);
}

#[test]
fn a_late_link_opens_in_slices_and_can_be_cancelled() {
    let mut source = Page::example("shop");
    source.wait(300);
    source.click("broker:3", "Kill");
    let shared = course::link::decode(&source.bench.link(&source.player)).expect("the link is valid");
    let scenario = source.player.timeline(0).scenario();

    let mut page = Page::example("growing-group");
    let before = mark(&page);
    page.bench.open_link(&mut page.player, shared.clone(), scenario).expect("the link fits");
    page.bench.advance(&mut page.player, &|| false).expect("the link fits");
    assert_eq!(page.bench.progress().map(|progress| progress.goal), Some(Time::ZERO + Duration::from_secs(317)));
    page.bench.cancel(&mut page.player);
    assert_eq!((mark(&page), page.bench.progress(), page.player.is_playing()), (before, None, true));

    let mut page = Page { bench: Workbench::default(), player: Workbench::blank_player() };
    page.bench.open_link(&mut page.player, shared, scenario).expect("the link fits");
    let mut shares = Vec::new();
    while let Some(progress) = page.bench.progress() {
        shares.push(progress.thousandths);
        page.bench.advance(&mut page.player, &|| false).expect("the link fits");
    }
    assert!(shares.len() > 100 && shares.is_sorted() && shares.last() > Some(&950), "{shares:?}");
    assert_eq!((mark(&page), page.bench.title()), (mark(&source), "Online shop"));
}

#[test]
fn a_link_past_the_memory_limit_opens_at_the_limit_with_its_commands() {
    let mut source = Page::example("shop");
    source.wait(300);
    source.click("broker:3", "Kill");
    let shared = course::link::decode(&source.bench.link(&source.player)).expect("the link is valid");
    let run = source.player.timeline(0);
    // With the first limits the command is still placed exactly. The last is less than the logs hold by then.
    for limit in (6..=14).map(|twentieths| run.memory_bytes() * twentieths / 20).chain([64 << 10]) {
        let mut page = Page { bench: Workbench::default(), player: Workbench::blank_player() };
        page.player.runs.set_memory_limit(limit);
        page.bench.open_link(&mut page.player, shared.clone(), run.scenario()).expect("the link fits");
        page.finish();
        assert_eq!(page.bench.title(), "Online shop");
        assert!(page.player.now() < run.now() && page.player.runs.memory_problem().is_some(), "{limit}");
        let times: Vec<Time> = page.player.timeline(0).commands().iter().map(|timed| timed.moment.time).collect();
        assert_eq!(times, [run.commands()[0].moment.time]);
    }
}

/// Undo steps hold clones, and a run that has stopped at the memory limit must still be at it when it comes back.
#[test]
fn a_clone_of_a_run_has_the_same_memory_estimate() {
    let mut page = Page::example("shop");
    for _ in 0..10 {
        page.wait(7);
        let run = page.player.timeline(0);
        assert_eq!(run.clone().memory_bytes(), run.memory_bytes(), "{:?}", run.now());
    }
}

#[test]
fn undo_brings_back_the_message_of_a_run_at_the_memory_limit() {
    let mut page = Page::example("shop");
    page.wait(100);
    let run = page.player.timeline(0).clone();
    page.player.runs.set_memory_limit(run.memory_bytes() / 2);
    let late = Opening { position: player::Position::after(run.now()), ..Opening::new(run.scenario().clone()) };
    for (opening, is_full) in [(late, true), (Opening::empty(), false)] {
        page.bench.open(&mut page.player, opening).expect("the scenario is valid");
        page.finish();
        assert_eq!(page.player.runs.memory_problem().is_some(), is_full);
    }
    page.bench.undo(&mut page.player);
    page.finish();
    assert!(page.player.runs.memory_problem().is_some());
}

#[test]
fn another_scenario_clears_the_terminal_but_keeps_its_files() {
    let mut page = Page::open(Opening::empty());
    page.player.run_console("echo a > file; cat file");
    reseed(&mut page);
    page.finish();
    assert_eq!(page.player.terminal.transcript().len(), 1);
    page.bench.open(&mut page.player, Opening::empty()).expect("the scenario is valid");
    page.finish();
    assert!(page.player.terminal.transcript().is_empty());
    assert_eq!(page.player.terminal.shell().files().get("file"), Some("a\n"));
}

#[test]
fn undo_steps_and_long_work_stay_within_the_memory_limit() {
    let mut page = Page::example("shop");
    page.wait(20);
    let one_run = page.player.timeline(0).memory_bytes();
    page.player.runs.set_memory_limit(one_run * 7 / 2);
    (0..5).for_each(|_| {
        reseed(&mut page);
        page.finish();
    });
    let mut steps = 0;
    while page.bench.can_undo_and_redo().0 {
        page.bench.undo(&mut page.player);
        page.finish();
        steps += 1;
    }
    assert!((1..=3).contains(&steps), "{steps} of 5 steps are kept");

    page.player.runs.set_memory_limit(one_run / 4);
    let before = mark(&page);
    reseed(&mut page);
    let error = page.bench.advance(&mut page.player, &|| true).expect_err("the new run is too large");
    assert_eq!((error.code, mark(&page)), ("run.memory_limit", before));
}

#[test]
fn a_variation_of_the_current_setup_reaches_a_client_that_a_command_started() {
    let mut page = Page::open(Opening::empty());
    let commands = r#"[{"do":"producer","name":"p","configs":{"acks":"1"}},{"do":"kill_broker","broker":2}]"#;
    page.bench
        .perform(&mut page.player, &views::click::run(&serde_json::from_str::<Vec<_>>(commands).unwrap()))
        .expect("they are accepted");
    let setup = |page: &Page| playground::current_setup(page.player.timeline(0));
    let safer = |setup: &engine::Scenario| {
        let mut varied = setup.clone();
        let engine::Command::Producer(spec) = &mut varied.script[0].command else { panic!("the producer is missing") };
        spec.configs.insert("acks".to_owned(), "all".to_owned());
        Ok(varied)
    };
    let before = setup(&page);
    assert_eq!(before.script.len(), 1, "a fault is not part of the setup");

    page.bench.vary(&mut page.player, &safer).expect("the producer changes");
    page.finish();
    assert_eq!(Ok(setup(&page)), safer(&before));
    assert_eq!((page.player.timeline(0).scenario().script.len(), page.player.timeline(0).commands().len()), (0, 2));
    assert_eq!(page.bench.vary(&mut page.player, &safer).map_err(|error| error.code), Err("scenario.unchanged"));

    page.bench.undo(&mut page.player);
    page.finish();
    assert_eq!(setup(&page), before);
}
