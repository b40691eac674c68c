//! Draws every view of a run at random sizes and checks it.
//!
//! `SEEDS=N` runs more seeds, `SEED=N` one seed, and `VIEW=id` one view.

use std::panic::{AssertUnwindSafe, catch_unwind};

use engine::rng::Stream;
use engine::scenario::Scripted;
use engine::{Command, Duration, Time};
use picture::{Action, Picture, Size, ViewChange, check};
use player::Player;
use views::{Subject, View};

use crate::support::is_chosen;

pub struct Dice(Stream);

impl Dice {
    pub fn new(seed: u64, purpose: &str, name: &str) -> Dice {
        Dice(Stream::new(seed, purpose, name))
    }

    pub fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.0.below(choices.len() as u64) as usize]
    }

    pub fn below(&mut self, bound: u64) -> u64 {
        self.0.below(bound)
    }

    fn size(&mut self) -> Size {
        let (narrowest, spread) = self.pick(&[(300, 80), (340, 300), (560, 500), (1_000, 900)]);
        let width = narrowest + self.below(spread);
        Size::new(width as f32, (280 + self.pick(&[0, 120, 200, 600]) + self.below(100)) as f32)
    }
}

/// The flaws and panics of every view at three times. A run that has any is saved as a scenario file.
pub fn flaws(name: &str, seed: u64, player: &mut Player, times: &dyn Fn(&mut Dice) -> [Time; 3]) -> Vec<String> {
    let file = format!("{}/{name}-{seed}.toml", env!("CARGO_TARGET_TMPDIR"));
    let mut found = Vec::new();
    for view in View::ALL.into_iter().filter(|view| is_chosen(view.id())) {
        let mut dice = Dice::new(seed, name, view.id());
        for time in times(&mut dice) {
            let size = dice.size();
            let flaws = catch_unwind(AssertUnwindSafe(|| flaws_at(player, view, time, size, &mut dice)));
            let flaws = flaws.unwrap_or_else(|_| vec!["panicked".into()]);
            let mode = if player.has_cards() { " in the playground" } else { "" };
            let place = format!("{file}, {}{mode}, {time}, {}x{}", view.id(), size.width, size.height);
            found.extend(flaws.iter().map(|flaw| format!("{place}, {flaw}")));
        }
    }
    if !found.is_empty() {
        save(player, &file);
    }
    found
}

#[track_caller]
pub fn assert_none(flaws: &[String]) {
    assert!(flaws.is_empty(), "`cargo xtask shots --scenario FILE` draws these:\n{}", flaws.join("\n"));
}

/// Checks one view at rest, after a click, and in the middle of a beat.
fn flaws_at(player: &mut Player, view: View, time: Time, size: Size, dice: &mut Dice) -> Vec<String> {
    player.pause();
    player.set_view(view);
    player.set_subject(if dice.below(2) == 0 { player::subjects::playground() } else { Subject::default() });
    player.seek(time);
    let mut found = Vec::new();
    let mut draw = |player: &mut Player, state: &str| {
        let picture = player.picture(size).expect("the view draws");
        found.extend(check::flaws(&picture, &[]).iter().take(3).map(|flaw| format!("{state}: {flaw}")));
        if picture.summary.is_empty() || picture.items.iter().all(|item| item.label.is_none()) || picture.size != size {
            found.push(format!("{state}: no summary, no label or another size"));
        }
        picture
    };
    let picture = draw(player, "at rest");
    if let Some(action) = navigation(&picture, dice) {
        player.perform(action).expect("navigating cannot fail");
        player.tick(700_000 + dice.below(900_000));
        draw(player, &format!("after {action:?}"));
    }
    player.play();
    player.tick(700_000 + dice.below(900_000));
    draw(player, "in motion");
    found
}

/// A click on an item or a control that changes what is shown and leaves the run as it is.
fn navigation<'a>(picture: &'a Picture, dice: &mut Dice) -> Option<&'a Action> {
    let controls = picture.controls.iter().flat_map(picture::Control::actions);
    let navigates = |action: &&Action| match action {
        Action::View(ViewChange::Query(_)) => true,
        _ => matches!(action, Action::View(ViewChange::Select(_)) | Action::View(ViewChange::Focus(_))),
    };
    let items = picture.items.iter().filter_map(|item| item.click.as_ref());
    let actions: Vec<&Action> = items.chain(controls).filter(navigates).collect();
    (!actions.is_empty()).then(|| dice.pick(&actions))
}

fn save(player: &Player, file: &str) {
    let mut scenario = player.timeline(0).scenario().clone();
    scenario.script.extend(
        player
            .timeline(0)
            .commands()
            .iter()
            .map(|timed| Scripted::new(Duration(timed.moment.time.0), None, Command::clone(&timed.command))),
    );
    std::fs::write(file, course::scenario_to_toml(&scenario)).expect("the folder is writable");
}
