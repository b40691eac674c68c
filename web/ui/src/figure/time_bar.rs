//! The bar under a figure: play, key moments, the track, the simulated time and the speed.

use std::rc::Rc;

use engine::Time;
use messages::{clock, tr};
use player::PaceMode;
use player::Player;
use presentation::figure::time_bar::{SPEEDS, speed_name};
use views::View;
use yew::{
    AttrValue, Callback, Html, Properties, classes, component, html, use_effect_with, use_node_ref, use_state_eq,
};

use super::keys;
use super::replay::replaying;
use super::track::Track;
use super::{aria, colors, help, icon};
use crate::controls::{Choice, Select};
use crate::language::use_language;
use crate::session::{Rate, Session, use_selector};

const PLAY: &str = "M5.5 3.5v9l7-4.5z";
const PAUSE: &str = "M4.5 3.5h1.5v9h-1.5zM10 3.5h1.5v9h-1.5z";
const PREVIOUS_MOMENT: &str = "M4 4v8M12 4v8l-5.5-4z";
const NEXT_MOMENT: &str = "M12 4v8M4 4v8l5.5-4z";
const PREVIOUS_EVENT: &str = "M10 3.5l-4.5 4.5 4.5 4.5";
const NEXT_EVENT: &str = "M6 3.5l4.5 4.5-4.5 4.5";
const BRANCH: &str = "M2 11.5h12M4.5 11.5c3 0 2-7 5.5-7h4M11.5 2l2.5 2.5-2.5 2.5";

/// The optional parts of a time bar. The track and the simulated time are always there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BarParts {
    /// The play button.
    pub play: bool,
    /// The buttons for the previous and the next key moment.
    pub step: bool,
    /// The speed.
    pub speed: bool,
    /// Whether the cluster view offers constant speed. While that is on, its button is shown in any case.
    pub pace: bool,
    /// The button that returns to the branch left behind by a command in the past.
    pub branches: bool,
    /// The button that lists the keyboard shortcuts.
    pub help: bool,
    /// Whether it shows only play and the track, until "…" is pressed.
    pub is_folded: bool,
}

impl BarParts {
    pub const ALL: BarParts =
        BarParts { play: true, step: true, speed: true, pace: true, branches: true, help: true, is_folded: false };
}

#[derive(Clone, PartialEq, Properties)]
pub struct TimeBarProps {
    pub session: Session,
    #[prop_or(BarParts::ALL)]
    pub parts: BarParts,
    /// Whether the shortcuts work on the whole page, not just inside the enclosing `.figure-card`.
    #[prop_or_default]
    pub page_keys: bool,
    /// Whether it has the button that starts `web/widget/present.js`.
    #[prop_or_default]
    pub present: bool,
    /// Plays or pauses. Without it, the session does.
    #[prop_or_default]
    pub on_toggle_play: Option<Callback<()>>,
    /// Opens the run in the playground. Without it, there is no such button.
    #[prop_or_default]
    pub on_playground: Option<Callback<()>>,
    /// What to draw over the track.
    #[prop_or_default]
    pub marks: Option<Html>,
}

impl TimeBarProps {
    /// What the play button and the space bar do.
    pub(super) fn toggle_play(&self) {
        match &self.on_toggle_play {
            Some(toggle) => toggle.emit(()),
            None => self.session.toggle_play(),
        }
    }
}

/// All that the buttons show.
#[derive(Clone, PartialEq)]
struct Status {
    is_playing: bool,
    replaying_from: Option<Time>,
    speed: u32,
    /// The cluster view offers even pacing. While it is on, any view can turn it off.
    pace: Option<PaceMode>,
    /// The latest branch, and when it was set aside.
    fork: Option<(u64, Time)>,
}

fn status_of(player: &Player) -> Status {
    // A command at time 0 sets aside only the start of the cluster, which is nothing to go back to.
    let mut branches = player.timeline(0).branches().into_iter();
    let branch = branches.rfind(|branch| branch.command_count > 0 || branch.end.time > Time::ZERO);
    Status {
        is_playing: player.is_playing(),
        replaying_from: player.replaying_from(),
        speed: player.transport.speed(),
        pace: (player.view() == View::Cluster || player.mode() == PaceMode::Even).then(|| player.mode()),
        fork: branch.map(|branch| (branch.id, branch.forked.time)),
    }
}

/// The time bar and its keyboard shortcuts.
#[component]
pub fn TimeBar(props: &TimeBarProps) -> Html {
    let _language = use_language();
    let TimeBarProps { session, parts, .. } = props;
    let status = use_selector(session, Rate::Always, |session| session.read(status_of));
    let problem = use_selector(session, Rate::Table, |session| session.read(|player| player.runs.memory_problem()));
    let (bar, dialog) = (use_node_ref(), use_node_ref());
    use_effect_with((props.clone(), bar.clone(), dialog.clone()), |(props, bar, dialog)| {
        let dialog = dialog.clone();
        let listener = bar.cast().and_then(|bar| keys::listen(props, bar, move || help::open(&dialog)));
        move || drop(listener)
    });
    use_effect_with(bar.clone(), |bar| bar.get().iter().for_each(colors::adopt));
    let (glyph, label) =
        if status.is_playing { (PAUSE, tr!("Pause" as "playback")) } else { (PLAY, tr!("Play" as "playback")) };
    let is_unfolded = use_state_eq(|| false);
    // Constant speed is a mode, and its button is the way out of it.
    let is_folded = parts.is_folded && !*is_unfolded && status.pace != Some(PaceMode::Even);
    let (toggled, opened) = (props.clone(), dialog.clone());
    html! {
        <div class={classes!("time", is_folded.then_some("folded"))} part="time" ref={bar}>
            if parts.play {
                <button type="button" class="time-play" aria-label={label} title={format!("{label} ({})", tr!("Space" as "keyboard key"))} onclick={move |_| toggled.toggle_play()}>
                    { icon(glyph) }
                </button>
            }
            if parts.step {
                <div class="time-steps">
                    { button(session, PREVIOUS_MOMENT, tr!("Previous key moment"), |player| player.next_mark(false)) }
                    if status.pace == Some(PaceMode::Even) {
                        { button(session, PREVIOUS_EVENT, tr!("One event back"), |player| !player.step_event(false).is_empty()) }
                        { button(session, NEXT_EVENT, tr!("One event forward"), |player| !player.step_event(true).is_empty()) }
                    }
                    { button(session, NEXT_MOMENT, tr!("Next key moment"), |player| player.next_mark(true)) }
                </div>
            }
            <>{ for status.replaying_from.map(|from| replaying(session, from)) }</>
            <Track session={session.clone()} marks={props.marks.clone()} />
            { for status.fork.filter(|_| parts.branches).map(|(id, time)| branch_button(session, id, time)) }
            if parts.speed {
                { speed_picker(session, status.speed) }
                { for status.pace.filter(|pace| parts.pace || *pace == PaceMode::Even).map(|pace| pace_toggle(session, pace)) }
            }
            if let Some(open) = &props.on_playground {
                <button type="button" class="time-button time-playground" aria-label={tr!("Open in playground")} title={tr!("Open in playground")} onclick={open.reform(|_| ())}>{ icon("M4 12l8-8M6 4h6v6") }</button>
            }
            if props.present {
                <button type="button" class="time-button time-present" data-present="" aria-label={tr!("Present" as "button")} title={tr!("Present" as "button")}>{ icon("M2 3h12v8H2zM8 11v3M5 14h6") }</button>
            }
            if parts.help {
                <button type="button" class="time-button time-help" aria-label={tr!("Keyboard shortcuts")} title={format!("{} (?)", tr!("Keyboard shortcuts"))} onclick={move |_| help::open(&opened)}>{ "?" }</button>
            }
            if parts.is_folded {
                <button type="button" class="time-button time-more" aria-label={tr!("More playback controls")} title={tr!("More playback controls")}
                    aria-expanded={aria(!is_folded)} onclick={move |_| is_unfolded.set(is_folded)}>{ icon(picture::Icon::More.path()) }</button>
            }
            if let Some(problem) = problem {
                <p class="time-problem" role="alert" lang="en">{ problem.to_string() }</p>
            }
            { help::dialog(&dialog) }
        </div>
    }
}

fn button(session: &Session, glyph: &'static str, label: impl Into<AttrValue>, job: fn(&mut Player) -> bool) -> Html {
    let (session, label) = (session.clone(), label.into());
    html! { <button type="button" class="time-button" aria-label={label.clone()} title={label} onclick={move |_| session.queue(job)}>{ icon(glyph) }</button> }
}

fn branch_button(session: &Session, id: u64, time: Time) -> Html {
    let (session, label) =
        (session.clone(), tr!("Restore the branch that you left at {time}", time = clock(time.0, 3)));
    let onclick = move |_| {
        session.queue(move |player| (0..player.sides()).for_each(|side| _ = player.runs.open_branch(side, id)));
    };
    html! { <button type="button" class="time-button" aria-label={label.clone()} title={label} {onclick}>{ icon(BRANCH) }</button> }
}

fn speed_picker(session: &Session, speed: u32) -> Html {
    // The attribute `speed` may name one that is not on offer.
    let speeds = ordering::set(SPEEDS.into_iter().chain([speed]));
    let choices: Rc<[Choice]> = speeds.iter().map(|speed| Choice::new(speed.to_string(), speed_name(*speed))).collect();
    let session = session.clone();
    let onselect = Callback::from(move |value: AttrValue| {
        if let Ok(speed) = value.parse() {
            let changed = session.clone();
            session.after_work(move || changed.apply(|player| player.transport.set_speed(speed)));
        }
    });
    html! { <Select legend={tr!("Speed")} quiet=true {choices} selected={speed.to_string()} {onselect} /> }
}

fn pace_toggle(session: &Session, pace: PaceMode) -> Html {
    let session = session.clone();
    let toggle = |player: &mut Player| {
        player.set_mode(if player.mode() == PaceMode::Even { PaceMode::Elastic } else { PaceMode::Even });
    };
    html! {
        <button type="button" class="button time-pace" aria-pressed={aria(pace == PaceMode::Even)} onclick={move |_| session.queue(toggle)}
            title={tr!("Play at a constant rate instead of skipping quiet periods")}>
            { tr!("Constant speed") }
        </button>
    }
}
