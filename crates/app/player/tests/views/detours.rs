//! On every step, a random detour keeps the text and a legible picture, and Continue returns to the lesson's run.
//!
//! Plain `cargo test` takes a detour at every fourth step. `FIXED_CASES=all` takes one at each step.

use picture::{Action, check};
use player::{FORMATS, GoalState, LessonRunner, Opening, Page, Player, offered, shown_names};

use crate::support::LAPTOP;

type Open = (LessonRunner, Player);

/// Presses the step's button until the next step has been reached, and goes to where that rests.
fn go_on((runner, player): &mut Open) -> bool {
    let place = |page: Page| (page.act, page.step);
    let from = place(runner.page(player));
    while place(runner.page(player)) == from {
        if runner.page(player).next.is_none() {
            return false;
        }
        runner.advance(player);
    }
    runner.skip_to_result(player);
    rest(runner, player);
    true
}

fn rest(runner: &mut LessonRunner, player: &mut Player) {
    for _ in 0..4 {
        player.tick(2_500_000);
    }
    player.pause();
    runner.settle(player);
}

fn state((runner, player): &Open) -> impl PartialEq + use<> {
    let mut page = Page { has_undone: false, difference: None, ..runner.page(player) };
    page.goal.iter_mut().for_each(|goal| goal.tries.clear());
    (page, runner.settings().clone(), player.snapshot(0, 4))
}

/// What the picture and the visible settings offer that changes the run.
fn changes((runner, player): &mut Open) -> Vec<(String, Action)> {
    let offers = offered(&player.picture(LAPTOP).expect("the view is loaded"))
        .into_iter()
        .map(|offer| (offer.id.to_string(), offer.action));
    let mut all: Vec<_> =
        offers.filter(|(_, it)| matches!(it, Action::Run(_) | Action::Insert(_) | Action::Set(..))).collect();
    for control in runner.controls().into_iter().take(2) {
        let set = |value: &String| {
            (format!("{}={value}", control.setting), Action::Set(control.setting.clone(), value.clone()))
        };
        all.extend(control.choices.iter().map(|choice| set(&choice.value)));
    }
    all
}

/// Makes two random changes. One that counts as the step's button is left out.
fn wander(open: &mut Open, flaws: &mut Vec<String>) -> String {
    let before = open.0.page(&open.1);
    let mut route = format!("{}/{}", before.act, before.step.as_deref().unwrap_or_default());
    for _ in 0..2 {
        let seed = route.bytes().fold(0, |sum: usize, byte| (sum * 31 + usize::from(byte)) % 1_000_003);
        let all = changes(open);
        let Some((name, action)) = all.get(seed % all.len().max(1)) else { break };
        route += &format!(", {name}");
        let (mut runner, mut player) = open.clone();
        // A refusal is shown to the learner, and changes nothing.
        runner.perform(&mut player, action).ok();
        rest(&mut runner, &mut player);
        let page = runner.page(&player);
        if page.step != before.step || page.question.is_some() {
            continue;
        }
        if before.goal.is_none() && page.has_diverged && (&page.heading, &page.text) != (&before.heading, &before.text)
        {
            // The text follows some settings, and keeps those numbers.
            assert!(runner.step().is_some_and(|step| !step.follows.is_empty()), "{route} changes the text");
        }
        let is_of_this_run = !page.has_diverged && page.goal.as_ref().is_none_or(|goal| goal.state != GoalState::Met);
        let names = if is_of_this_run { shown_names(&page.text) } else { Vec::new() };
        for format in FORMATS {
            let found = check::flaws(&player.picture(format.size).expect("the view is loaded"), &names);
            flaws.extend(found.iter().map(|flaw| format!("{route} ({}): {flaw}", format.name)));
        }
        player.picture(LAPTOP);
        *open = (runner, player);
    }
    route
}

/// Under the last choice of each setting that a step follows, its text is marked or names only what is there.
fn follow(open: &Open, flaws: &mut Vec<String>) {
    let Some(step) = open.0.step().filter(|step| step.goal.is_none()) else { return };
    for control in open.0.controls().into_iter().take(2).filter(|control| step.follows.contains(&control.setting)) {
        let (Some(choice), (mut runner, mut player)) = (control.choices.last(), open.clone()) else { continue };
        let route = format!("{} with {}={}", step.id, control.setting, choice.value);
        runner.set(&mut player, &control.setting, &choice.value).expect(&route);
        let page = runner.page(&player);
        let names = if page.has_diverged { Vec::new() } else { shown_names(&page.text) };
        flaws.extend(
            check::flaws(&player.picture(LAPTOP).expect("the view is loaded"), &names)
                .iter()
                .map(|flaw| format!("{route}: {flaw}")),
        );
    }
}

pub fn check(opening: &Opening) {
    let mut flaws = Vec::new();
    let stride = if seeds::runs_all_fixed_cases() { 1 } else { 4 };
    let mut steps_taken = 0_u32;
    for (_, act) in opening.lesson.acts.iter().enumerate().filter(|(index, act)| *index == 0 || act.deeper) {
        let mut straight =
            LessonRunner::open(Opening { act: Some(act.id.clone()), ..opening.clone() }).expect("the act opens");
        straight.1.set_reduced_motion(true);
        let mut has_next = true;
        while has_next {
            steps_taken += 1;
            if !steps_taken.is_multiple_of(stride) {
                has_next = go_on(&mut straight);
                continue;
            }
            follow(&straight, &mut flaws);
            let mut detour = straight.clone();
            let route = wander(&mut detour, &mut flaws);
            has_next = go_on(&mut straight);
            if !go_on(&mut detour) {
                // The last step has no Continue, only the way back to the lesson's run.
                detour.0.reset(&mut detour.1);
                if straight.0.step().is_some_and(|step| step.goal.is_some()) {
                    straight.0.reset(&mut straight.1);
                }
            }
            let has_solved = detour.0.page(&detour.1).goal.is_some_and(|goal| goal.state == GoalState::Met);
            if has_solved || detour.0.is_on_own_run() {
                // The changes have met the goal, so the same step follows with other numbers.
                assert_eq!(detour.0.step(), straight.0.step(), "{route}");
                flaws.extend(detour.0.mismatches(&detour.1).iter().map(|why| format!("{route}: {why}")));
            } else if state(&detour) != state(&straight) {
                let pages = [&detour, &straight].map(|(runner, player)| (player.now(), runner.page(player).text));
                flaws.push(format!("{route}: going on leads elsewhere: {pages:?}"));
            }
        }
    }
    assert!(flaws.is_empty(), "{}:\n{}", opening.lesson.slug, flaws.join("\n"));
}
