//! Plays a test case and captures it at each moment where a reader might pause. A case is the source of a figure. Each
//! `# press MOVE` comment in it presses a button after the figure has ended.
//! A key moment is an important event, which has a labelled dot on the time bar.

use std::rc::Rc;

use engine::rng::Stream;
use engine::{Duration, Time};
use picture::{Action, Picture, Size};
use player::figures::FigureRun;
use player::{FORMATS, Offered, Player, offered};
use views::{Attention, Stage, Subject};

use super::room::{self, PAGES, SLIDES};
use super::screen::Breach;
use super::state::State;

const PRESS: &str = "# press ";
const TIME_PER_PRESS: Duration = Duration::from_secs(4);
/// The picture sizes for a laptop, an article column and a phone.
const SIZES: [Size; 3] = [FORMATS[0].size, FORMATS[1].size, FORMATS[2].size];

/// The simulation state at one moment, and the pictures drawn from it.
pub struct Stop {
    pub view: &'static str,
    pub time: Time,
    /// Whether this is the figure's initial picture and it already shows the end of the run.
    pub is_result: bool,
    /// What the picture was asked to show.
    pub subject: Subject,
    /// The state of each compared simulation run.
    pub states: Vec<State>,
    pub explanations: Vec<Rc<[explain::Explanation]>>,
    pub values: player::Values,
    /// The picture at each size.
    pub pictures: Vec<Rc<Picture>>,
    /// What the pictures must fold last.
    pub attention: Attention,
    /// The rules that were broken when the pictures were fitted to their stages.
    pub misfits: Vec<Breach>,
}

/// Captures the figure when it opens, at time 0, at each key moment and at its end. Captures more moments after each
/// button press. Returns `None` if the figure is invalid or a button is missing.
pub fn stops(case: &str) -> Option<Vec<Stop>> {
    let (run, mut player) = open(case)?;
    let sizes = SIZES.map(|size| Size::new(size.width, run.height(&player, size.width)));
    let mut opening = Stop { is_result: player.now() >= run.end(), ..stop(&mut player, sizes) };
    SLIDES.into_iter().for_each(|size| add_staged(&mut opening, &player, Stage { size, is_slide: true }));
    let mut stops = vec![opening, in_playground(&run, &player)];
    if run.compiled.has_actions {
        player.to_start();
        stops.push(stop(&mut player, sizes));
        stops.extend(stops_until(run.end(), &mut player, sizes));
    }
    let mut learner = None;
    for id in case.lines().filter_map(|line| line.strip_prefix(PRESS)) {
        let player = learner.get_or_insert_with(|| with_buttons(&run, &player));
        let button = buttons(player).into_iter().find(|button| button.id.to_string() == id)?;
        player.perform(&button.action).ok()?;
        stops.extend(stops_until(player.now() + TIME_PER_PRESS, player, SIZES));
    }
    Some(stops)
}

/// Adds up to three random button presses to a figure. Returns `None` if the figure is invalid.
pub fn with_presses(figure: &str, dice: &mut Stream) -> Option<String> {
    let (run, player) = open(figure)?;
    let (mut player, mut lines) = (with_buttons(&run, &player), vec![figure.to_owned()]);
    for _ in 0..dice.below(4) {
        let buttons = buttons(&mut player);
        let Some(button) = buttons.get(dice.below(buttons.len().max(1) as u64) as usize) else { break };
        if player.perform(&button.action).is_err() {
            break;
        }
        player.seek(player.now() + TIME_PER_PRESS);
        lines.push(format!("{PRESS}{}", button.id));
    }
    Some(lines.join("\n"))
}

fn open(case: &str) -> Option<(FigureRun, Player)> {
    let run = FigureRun::new(&figure::parse_with_configs(case).ok()?, &[]).ok()?;
    let mut player = slices::at_once(run.open());
    player.set_reduced_motion(true);
    Some((run, player))
}

/// Returns a player at the end of the figure's first simulation run, with the same controls as in a lesson.
fn with_buttons(run: &FigureRun, figure: &Player) -> Player {
    let scenario = figure.timeline(0).scenario().clone();
    let mut player = Player::new(vec![(scenario, Vec::new())]).expect("the figure has run");
    player.set_view(figure.view());
    player.set_subject(Subject { layers: figure.subject().layers.clone(), ..Subject::default() });
    player.set_reduced_motion(true);
    player.seek(run.end());
    player
}

/// Captures the end of the figure's first run in the playground, on stages from a phone's to a large screen's.
fn in_playground(run: &FigureRun, figure: &Player) -> Stop {
    let mut player = with_buttons(run, figure);
    player.set_subject(Subject { layers: Some(Vec::new()), ..player::subjects::playground() });
    let mut stop = stop_without_pictures(&player);
    PAGES.into_iter().for_each(|size| add_staged(&mut stop, &player, Stage { size, is_slide: false }));
    stop
}

fn add_staged(stop: &mut Stop, player: &Player, stage: Stage) {
    let mut player = player.clone();
    player.set_stage(stage);
    let room = player.room().expect("every view is linked");
    let picture = at_rest(&mut player, room.size);
    stop.misfits.extend(room::check_stage(stage, &room, &picture));

    // Playing must change neither the detail nor the size.
    player.to_start();
    if player.room().as_ref() != Some(&room) {
        stop.misfits.push(("the room changes during play", format!("{room:?}")));
    }
    stop.pictures.push(picture);
}

fn buttons(player: &mut Player) -> Vec<Offered> {
    let mut buttons = offered(&at_rest(player, SIZES[0]));
    buttons.retain(|button| matches!(button.action, Action::Run(_) | Action::Insert(_)));
    buttons
}

fn stops_until(end: Time, player: &mut Player, sizes: [Size; 3]) -> Vec<Stop> {
    let mut stops = Vec::new();
    while player.next_mark(true) && player.now() <= end {
        stops.push(stop(player, sizes));
    }
    player.seek(end);
    stops.push(stop(player, sizes));
    stops
}

fn stop(player: &mut Player, sizes: [Size; 3]) -> Stop {
    let pictures = sizes.map(|size| at_rest(player, size)).into();
    Stop { pictures, ..stop_without_pictures(player) }
}

fn stop_without_pictures(player: &Player) -> Stop {
    let states = (0..player.sides()).map(|side| State::of(player.timeline(side), player.view())).collect();
    Stop {
        view: player.view().id(),
        time: player.now(),
        is_result: false,
        subject: player.subject().clone(),
        states,
        explanations: (0..player.sides())
            .map(|side| player.explanations(side).expect("it is linked").explanations)
            .collect(),
        values: slices::at_once(player.values()),
        pictures: Vec::new(),
        attention: player.attention().expect("every view is linked"),
        misfits: Vec::new(),
    }
}

fn at_rest(player: &mut Player, size: Size) -> Rc<Picture> {
    player.pause();
    player.picture(size);
    while player.is_animating() {
        player.tick(100_000);
    }
    player.picture(size).expect("every view is linked")
}
