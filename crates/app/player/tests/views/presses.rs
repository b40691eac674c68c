//! Presses random controls and menu entries in every view. `VIEW=id` and `SEED=N` narrow it, and `SEEDS=N` runs more.

use std::rc::Rc;

use audit::Harm;
use engine::{Duration, Time};
use picture::{Action, ControlKind, Picture, Size, check};
use player::{LessonRunner, Opening, Player};
use views::{Subject, View};

use crate::sampling::Dice;
use crate::support::{is_chosen, mentions};

/// Each seed starts afresh, with another size and scenario. That makes 200 presses in each view.
const SEEDS: u64 = 5;
const PRESSES: usize = 40;
const RESPONSE_MICROS: u64 = 300_000;
const SIZES: [(f32, f32); 5] = [(1_284.0, 450.0), (351.0, 470.0), (638.0, 400.0), (1_012.0, 480.0), (375.0, 392.0)];

/// Shipped scenarios, or else the playground's examples.
fn scenarios(view: View) -> &'static [&'static str] {
    match view.id() {
        "keys" => &["growing-topic", "two-libraries"],
        "producer" => &["two-libraries", "no-keys"],
        "topic" => &["shop", "shop", "pipeline-at-least-once", "share-group"],
        "overview" => &["shop", "transactions", "pipeline-exactly-once", "share-group", "two-libraries"],
        "transaction" => &["try-transactions", "try-transactions", "transactions"],
        "group" | "timeline" => &["try-rebalances", "try-rebalances", "rebalancing"],
        "sequence" => &["transactions", "three-racks"],
        "pipeline" => &["billing-app", "billing-app", "pipeline-at-least-once", "pipeline-exactly-once"],
        "buffer" => &["full-buffer", "three-racks", "three-racks"],
        "cluster" => &["cross-rack", "three-racks"],
        "consumer" => &["committing-offsets", "poll-timeout", "shop", "billing-app"],
        "sizing" => &["size-a-topic", "shop"],
        _ => &["three-racks", "growing-topic"],
    }
}

fn open(view: View, seed: u64) -> (LessonRunner, Player) {
    let name = scenarios(view)[seed as usize % scenarios(view).len()];
    let read = |folder: &str| std::fs::read_to_string(format!("{folder}/{name}.toml"));
    let text = read("../../../tests/data/scenarios")
        .or_else(|_| read("../../../static/scenarios"))
        .expect("the scenario exists");
    let mut scenario = course::scenario_from_text(&text).expect("the scenario is valid");
    if name == "full-buffer" {
        // Fewer and larger records fill the buffer as quickly, and cost less to replay.
        let workload = scenario.producers[0].workload.as_mut().expect("it has a workload");
        (workload.value_size, workload.every) = (Some(400_000), Some(Duration::from_millis(500)));
    }
    let start = scenario.duration.filter(|_| name.starts_with("try-")).unwrap_or(Duration::from_secs(2));
    scenario.duration = Some(start);
    let opening = Opening {
        view: Some(view),
        ..Opening::new(Rc::new(course::Lesson::around(name)), [(name.to_owned(), scenario)].into())
    };
    let (runner, mut player) = LessonRunner::open(opening).expect("it opens");
    player.set_subject(Subject { layers: (seed % 5 < 3).then(Vec::new), ..player.subject().clone() });
    player.seek(Time(start.0));
    (runner, player)
}

/// A control, or one time in four a menu entry. The value that a switch has already is not pressed.
fn choose(picture: &Picture, dice: &mut Dice) -> Option<(String, Action)> {
    let mut offered: Vec<(String, Action)> = Vec::new();
    for control in &picture.controls {
        let actions = match &control.kind {
            ControlKind::Segments(entries) | ControlKind::Menu(entries, _) => {
                entries.iter().filter(|entry| !entry.is_on).map(|entry| entry.action.clone()).collect()
            }
            ControlKind::Field { setting, prefix } => {
                vec![Action::Set(setting.clone(), format!("{prefix}{}", dice.below(100_000)))]
            }
            _ => control.actions().into_iter().cloned().collect::<Vec<_>>(),
        };
        if !actions.is_empty() {
            offered.push((control.label.clone(), actions[dice.below(actions.len() as u64) as usize].clone()));
        }
    }
    let entries = picture.items.iter().flat_map(|item| {
        item.menu.iter().filter(|it| !it.is_on).map(|it| (format!("{} on {}", it.label, item.id), it.action.clone()))
    });
    let entries: Vec<_> = entries.collect();
    if !entries.is_empty() && (offered.is_empty() || dice.below(4) == 0) {
        offered = entries;
    }
    (!offered.is_empty()).then(|| offered.swap_remove(dice.below(offered.len() as u64) as usize))
}

fn after(player: &mut Player, size: Size, micros: u64) -> Rc<Picture> {
    player.picture(size);
    player.tick(micros);
    player.picture(size).expect("the view is loaded")
}

fn look_alike(one: &Picture, other: &Picture) -> bool {
    one.items.len() == other.items.len()
        && one.items.iter().zip(&other.items).all(|(one, other)| one.looks_like(other))
        && one.controls.iter().map(picture::Control::still).eq(other.controls.iter().map(picture::Control::still))
}

/// How the outcome line differs from the audit of the run itself.
fn disagreement(picture: &Picture, player: &Player) -> Option<String> {
    let Some(line) = picture.item("outcome").and_then(|item| item.label.as_ref()) else {
        return picture.item("notice").is_none().then(|| "there is no outcome line".to_owned());
    };
    let (audit, severity) = (player.timeline(0).observer().audit(), &picture.facts["outcome.severity"]);
    let caught_up = (player.view() == View::Consumer).then(|| audit.caught_up(player.timeline(0).evidence()));
    let audit = caught_up.as_ref().unwrap_or(audit);
    Harm::ALL.into_iter().find_map(|harm| {
        let count = audit.count(harm);
        let is_stated = line.split(' ').any(|word| word == units::grouped(count));
        let is_colored = severity == "bad" || (harm == Harm::Reprocessed && severity == "warning");
        let is_claimed = mentions(picture, harm.name());
        let agrees = if count > 0 { is_stated && is_colored } else { !is_claimed };
        (!agrees).then(|| format!("{harm:?} is {count}, and the {severity} outcome is {line:?}"))
    })
}

fn flaws(view: View, seed: u64) -> Vec<String> {
    let (width, height) = SIZES[seed as usize % SIZES.len()];
    let (size, mut dice) = (Size::new(width, height), Dice::new(seed, "presses", view.id()));
    let (mut runner, mut player) = open(view, seed);
    let (mut picture, mut found) = (after(&mut player, size, 0), Vec::new());
    for number in 0..PRESSES {
        let Some((label, action)) = choose(&picture, &mut dice) else {
            found.push(format!("{} seed {seed}: nothing can be pressed after {number} presses", view.id()));
            break;
        };
        let place = format!("{} seed {seed} at {}, press {number} ({label})", view.id(), player.now());
        let mut untouched = player.clone();
        match runner.perform(&mut player, &action) {
            Err(error) => assert!(error.message.split(' ').count() >= 3, "{place}: {error:?} is no reason"),
            Ok(()) => {
                // What would have moved anyway is no response.
                if player.is_playing() {
                    untouched.play();
                }
                let [pressed, usual] = [&mut player, &mut untouched].map(|player| after(player, size, RESPONSE_MICROS));
                // A skip cannot do better than arrive, even if plain playing gets there as soon.
                let has_arrived = matches!(action, Action::Skip(until) if untouched.now().0 >= until);
                let is_unchanged = look_alike(&pressed, &picture) || (look_alike(&pressed, &usual) && !has_arrived);
                found.extend(is_unchanged.then(|| {
                    format!(
                        "{place}: nothing changes in 300 ms, up to {}: {:?}",
                        player.now(),
                        pressed.facts.get("outcome.headline")
                    )
                }));
            }
        }
        player.pause();
        player.seek(player.now() + Duration::from_millis(dice.pick(&[0, 50, 400, 400, 2_500])));
        picture = after(&mut player, size, 1_000_000);
        found.extend(check::flaws(&picture, &[]).first().map(|flaw| format!("{place}: {flaw}")));
        found.extend(disagreement(&picture, &player).map(|flaw| format!("{place}: {flaw}")));
    }
    found
}

macro_rules! views {
    ($($id:ident)*) => {
        const _: () = assert!([$(stringify!($id)),*].len() == View::ALL.len(), "every view has a test");
        $(
            #[test]
            fn $id() {
                check_presses(stringify!($id));
            }
        )*
    };
}

/// Every press has a visible effect or a reason, and leaves a true and legible picture.
fn check_presses(id: &str) {
    let view = View::from_id(id).expect("there is such a view");
    let found: Vec<String> = seeds::up_to(SEEDS).filter(|_| is_chosen(id)).flat_map(|seed| flaws(view, seed)).collect();
    assert!(found.is_empty(), "{}", found.join("\n"));
}

views! {
    keys producer topic transaction group timeline sequence replication storage buffer cluster pipeline sizing consumer
    overview
}
