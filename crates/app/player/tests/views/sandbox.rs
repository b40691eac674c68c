//! The sandboxes: how they open, and what switches and Reset do to them.

use engine::Scenario;
use moves::variation;
use picture::{Action, ControlKind, Size, ViewChange};
use player::{LessonRunner, Player, Poster, Sandbox};
use views::DETAILS;

use crate::support::scenario;

const TAB: Size = Size::new(1_284.0, 450.0);

fn open(sandbox: &'static Sandbox) -> (LessonRunner, Player) {
    LessonRunner::open(sandbox.opening(scenario(sandbox.scenario))).expect("a sandbox opens")
}

/// Presses the first Crash button, turns Details on, and watches for two seconds.
fn play_with(runner: &mut LessonRunner, player: &mut Player) {
    let picture = player.picture(TAB).expect("the view is loaded");
    let crash = picture.controls.iter().find(|control| control.label.starts_with("Crash")).map(|it| &it.kind);
    let Some(ControlKind::Button(crash, _)) = crash else { panic!("nothing can be crashed") };
    runner.perform(player, crash).expect("the sandbox offers it");
    runner
        .perform(player, &Action::View(ViewChange::Show(DETAILS.into(), "on".into())))
        .expect("the sandbox offers it");
    (0..20).for_each(|_| _ = player.tick(100_000));
}

#[test]
fn only_the_rebalances_run_by_themselves_and_not_with_reduced_motion() {
    for sandbox in Sandbox::TABS {
        let (mut runner, mut player) = open(sandbox);
        assert_eq!(player.now().0, runner.scenario().duration.unwrap().0);
        assert!(sandbox.layers.iter().all(|layer| sandbox.view.layers().contains(layer)));
        assert!(sandbox.switches.iter().all(|setting| LessonRunner::has_switch(&player, setting)));
        for is_reduced in [true, false] {
            player.set_reduced_motion(is_reduced);
            runner.start_sandbox(&mut player);
            assert_eq!(player.is_playing(), !is_reduced && *sandbox == Sandbox::REBALANCES);
        }
    }
}

#[test]
fn a_switch_keeps_the_run_and_reset_drops_it() {
    for (sandbox, name, value) in [
        (&Sandbox::TRANSACTIONS, "transactions", "off"),
        (&Sandbox::REBALANCES, "protocol", "eager"),
        (&Sandbox::REBALANCES, "partitions", "7"),
    ] {
        let (mut runner, mut player) = open(sandbox);
        player.set_reduced_motion(true);
        let (first, hash) = (player.picture(TAB), player.timeline(0).trace_hash());
        play_with(&mut runner, &mut player);
        let kept =
            |it: &Player| (it.now(), it.timeline(0).commands().len(), it.subject().clone(), it.mode(), it.is_playing());
        let before = kept(&player);
        runner.perform(&mut player, &Action::Set(name.into(), value.into())).unwrap();
        assert_eq!(variation::current(player.timeline(0).scenario(), name).as_deref(), Some(value));
        assert_eq!(kept(&player), before, "{name}");
        runner.perform(&mut player, &Action::Reset).unwrap();
        assert_eq!(player.timeline(0).trace_hash(), hash, "{name}");
        assert!(player.picture(TAB) == first && !player.is_playing(), "{name}");
    }
}

#[test]
fn reset_works_at_the_memory_limit() {
    let (mut runner, mut player) = open(&Sandbox::REBALANCES);
    player.runs.set_memory_limit(2 << 20);
    player.seek(engine::limits::TIME_MAX);
    assert!(!player.play());
    runner.perform(&mut player, &Action::Reset).unwrap();
    assert!(player.play());
}

#[test]
fn the_build_can_prepare_the_scenarios_and_draw_posters_with_buttons() {
    for sandbox in Sandbox::TABS {
        let (runner, player) = open(sandbox);
        let prepared = serde_json::json!(runner.scenario()).to_string();
        assert_eq!(course::read::json::<Scenario>(&prepared).ok().as_ref(), Some(runner.scenario()));
        let poster = serde_json::json!(Poster::of(&runner, &player, &[TAB]));
        assert!(poster["pictures"][0]["buttons"].to_string().contains("Crash"));
    }
}
