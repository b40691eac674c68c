//! A view on screen, and the checks that follow each press.

use std::rc::Rc;

use audit::Harm;
use engine::{Duration, Scenario, Time};
use picture::{Action, Picture, Size, check};
use player::{LessonRunner, Opening, Player};
use views::{Subject, View};

use super::case::Setup;
use crate::support::mentions;

const RESPONSE_MICROS: u64 = 300_000;
const RESPONSE_FRAMES: u64 = 10;
/// Every transition between two pictures has ended after this long.
const SETTLE_MICROS: u64 = 1_000_000;

#[derive(Clone, Copy, PartialEq)]
pub enum FlawKind {
    NoReason,
    NoResponse,
    Illegible(check::Rule),
    Untrue,
}

pub struct Flaw {
    pub kind: FlawKind,
    pub message: String,
    pub before: Rc<Picture>,
    pub after: Rc<Picture>,
}

pub struct Session {
    runner: LessonRunner,
    player: Player,
    size: Size,
    picture: Rc<Picture>,
}

impl Session {
    pub fn open(setup: &Setup) -> Session {
        let name = setup.scenario.as_str();
        let (scenario, start) = scenario(name);
        let opening = Opening {
            view: Some(setup.view),
            ..Opening::new(Rc::new(course::Lesson::around(name)), [(name.to_owned(), scenario)].into())
        };
        let (runner, mut player) = LessonRunner::open(opening).expect("it opens");
        player.set_subject(Subject { layers: setup.is_bare.then(Vec::new), ..player.subject().clone() });
        player.seek(start);
        let picture = after(&mut player, setup.size, 0);
        Session { runner, player, size: setup.size, picture }
    }

    pub fn picture(&self) -> &Picture {
        &self.picture
    }

    /// Performs an action, pauses, and lets `wait_ms` of simulated time pass. Returns what is wrong.
    pub fn press(&mut self, action: &Action, wait_ms: u64) -> Vec<Flaw> {
        let before = self.picture.clone();
        let time = self.player.now();
        let flaw = |kind, message: String, after: &Rc<Picture>| Flaw {
            kind,
            message: format!("Pressed at {time}: {message}"),
            before: before.clone(),
            after: after.clone(),
        };
        let mut flaws = Vec::new();

        let mut untouched = self.player.clone();
        match self.runner.perform(&mut self.player, action) {
            Err(error) if error.message.split(' ').count() < 3 => {
                flaws.push(flaw(FlawKind::NoReason, format!("{error:?} is no reason"), &before));
            }
            Err(_) => {}
            Ok(()) => {
                // What would have moved anyway is no response.
                if self.player.is_playing() {
                    untouched.play();
                }
                let is_anticipated = anticipates(&self.player, &untouched);
                let pressed = after(&mut self.player, self.size, RESPONSE_MICROS);
                let usual = after(&mut untouched, self.size, RESPONSE_MICROS);
                // A skip cannot do better than arrive, even if plain playing gets there as soon.
                let reached = untouched.now().0.max(time.0 + RESPONSE_MICROS);
                let has_arrived = matches!(action, Action::Skip(until) if reached >= *until);
                let is_still = look_alike(&pressed, &before);
                if is_still || (look_alike(&pressed, &usual) && !has_arrived && !is_anticipated) {
                    let what = if is_still { "nothing" } else { "no more than playing would" };
                    let message = format!("{action:?} changes {what} in 300 ms, up to {}", self.player.now());
                    flaws.push(flaw(FlawKind::NoResponse, message, &pressed));
                }
            }
        }

        self.player.pause();
        self.player.seek(self.player.now() + Duration::from_millis(wait_ms));
        self.picture = after(&mut self.player, self.size, SETTLE_MICROS);
        if let Some(found) = check::flaws(&self.picture, &[]).first() {
            flaws.push(flaw(FlawKind::Illegible(found.rule), found.to_string(), &self.picture));
        }
        if let Some(message) = disagreement(&self.picture, &self.player) {
            flaws.push(flaw(FlawKind::Untrue, message, &self.picture));
        }
        flaws
    }
}

/// Returns a scenario, and the time of the first press.
pub fn scenario(name: &str) -> (Scenario, Time) {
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
    (scenario, Time(start.0))
}

fn after(player: &mut Player, size: Size, micros: u64) -> Rc<Picture> {
    // The player skips what its frames show to be idle, so the time of a response passes in frames.
    let frames = if micros == RESPONSE_MICROS { RESPONSE_FRAMES } else { 1 };
    for _ in 0..frames {
        player.picture(size);
        player.tick(micros / frames);
    }
    player.picture(size).expect("the view is loaded")
}

/// Whether a press in the past gave the very command that came next anyway, from the user or from the scenario's script.
/// Both runs then rightly look alike.
fn anticipates(pressed: &Player, untouched: &Player) -> bool {
    let run = untouched.timeline(0);
    let place = run.commands().partition_point(|timed| timed.moment <= run.moment());
    let [given] = pressed.timeline(0).commands().get(place..).unwrap_or_default() else { return false };
    let next_own = run.commands().get(place).map(|timed| &*timed.command);
    let scripted = run.scenario().script.iter().filter(|line| line.at.0 > run.now().0);
    let next_scripted = scripted.min_by_key(|line| line.at).map(|line| &line.command);
    given.moment.time == pressed.now() && [next_own, next_scripted].contains(&Some(&*given.command))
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
    let (audit, severity) = (player.timeline(0).observer().audit(), crate::support::narration(picture).severity.id());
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
