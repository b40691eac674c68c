//! Connects "Find a failure" to the playground. A finding plays in a second playground, so the user's run stays as it is.

use std::rc::Rc;

use diagnostics::failure_search::{PanelProps, Variation};
use ui::controls::unique_name;
use ui::figure::observe::use_width;
use ui::icons::Icon;
use ui::loading::parts::{Part, lazy};
use ui::router::{AddressBar, Location, Route, Watch};
use ui::session::{Rate, use_selector, use_session};

use engine::{InputError, Scenario, Time};
use failures::{Fault, Finding};
use gloo_timers::callback::Timeout;
use player::Player;
use playground::Opening;
use views::{Subject, View};
use web_sys::HtmlElement;
use yew::{
    Callback, Html, KeyboardEvent, NodeRef, Properties, UseStateHandle, component, hook, html, use_effect_with,
    use_memo, use_node_ref, use_state_eq,
};

use super::handle::{Playground, Storage};
use crate::pages::tables;

/// How much of a run plays before its first fault.
const LEAD_IN_US: u64 = 2_000_000;
/// A longer replay mostly waits for a timeout, and plays at twice the speed.
const SLOW_US_MAX: u64 = 20_000_000;

/// Whether the panel is open. `mode=failures` in the address opens it, and closing it removes that option.
#[hook]
pub fn use_is_open() -> UseStateHandle<bool> {
    let asks = |location: &Location| location.option("mode") == Some("failures");
    let is_open = use_state_eq(move || asks(&Location::current()));
    let setter = is_open.setter();
    use_memo((), move |()| {
        Watch::new(move |location| {
            if asks(&location) {
                setter.set(true);
            }
        })
    });
    use_effect_with(*is_open, move |is_open| {
        let mut location = Location::current();
        if !is_open && asks(&location) {
            location.query.retain(|(name, _)| name != "mode");
            location.replace();
        }
    });
    is_open
}

/// A finding that is shown in place of the user's run.
#[derive(Clone, PartialEq, Properties)]
pub struct Watched {
    pub playground: Playground,
    /// Tells its components from those of other runs.
    pub id: String,
    faults: Vec<Fault>,
}

impl Watched {
    /// Plays from just before the first fault until the harm is done.
    pub fn play(Finding { faults, replay, .. }: Finding) -> Result<Watched, InputError> {
        let playground = Playground::new(Storage::Nothing);
        let (view, focus, commands) = (View::from_id(&replay.view), replay.focus, replay.commands);
        let start = Time(faults.first().map_or(0, |fault| fault.time.0.saturating_sub(LEAD_IN_US)));
        let opened = playground.update(|bench, player| {
            bench.open(player, Opening { view, focus, commands, ..Opening::new(replay.scenario) })?;
            bench.advance(player, &|| true)?;
            bench.say(Ok("This run comes from the failure search. Your own run is kept.".to_owned()));
            // As in a lesson, quiet periods are skipped.
            player.set_subject(Subject {
                declares_added: false,
                options: views::Options::default(),
                selection: replay.selection,
                faults: faults.iter().cloned().map(drawn).collect(),
                ..player.subject().clone()
            });
            player.seek(start);
            player.transport.set_speed(if replay.moment.time.0 > start.0 + SLOW_US_MAX { 2_000 } else { 1_000 });
            player.play_until(replay.moment.time);
            Ok::<_, InputError>(())
        });
        opened.inspect_err(|_| playground.close())?;
        Ok(Watched { playground, id: unique_name(), faults })
    }

    /// The button that makes this the playground's own run. `onleave` is called first.
    pub fn open_button(&self, onleave: Callback<()>) -> Html {
        let playground = self.playground.clone();
        let onclick = move |_| {
            let address = Location::new(Route::Play).with("link", playground.link());
            onleave.emit(());
            address.go();
        };
        html! { <button type="button" class="button" {onclick}>{ "Open in playground" }</button> }
    }
}

fn drawn(Fault { time, until, sentence, label, victims }: Fault) -> views::Fault {
    views::Fault { time, until, sentence, label, victims }
}

/// The numbered faults, for the track of the time bar.
#[component]
pub fn FaultMarks(Watched { playground, faults, .. }: &Watched) -> Html {
    let (session, node) = (playground.session(), use_node_ref());
    use_session(&session, Rate::Table);
    let width = *use_width(&node);
    let place = |fault: &Fault| session.query(|player| player.progress_at(fault.time));
    let faults = Vec::from_iter(faults.iter().map_while(|fault| Some((place(fault)?, fault.label.as_str()))));
    html! { <div class="fault-marks" aria-hidden="true" ref={node}><svg>{ diagnostics::failure_search::marks(&faults, width as f32) }</svg></div> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct FinderProps {
    /// The user's own.
    pub playground: Playground,
    /// The one on screen.
    pub shown: Playground,
    /// The setup that was just pasted for a search. Its worst finding plays by itself.
    pub pasted: Option<Rc<Scenario>>,
    /// Shows a finding, or the user's run again.
    pub on_show: Callback<Option<Watched>>,
    pub on_paste: Callback<()>,
    pub onclose: Callback<()>,
}

/// The panel beside the picture. It loads the search.
#[component]
pub fn Finder(FinderProps { playground, shown, pasted, on_show, on_paste, onclose }: &FinderProps) -> Html {
    let setup = use_selector(playground, Rate::Table, |it| {
        it.read(|_, player| Rc::new(::playground::current_setup(player.timeline(0))))
    });
    let is_playing = use_selector(shown, Rate::Table, |it| it.session().read(Player::is_playing));
    use_effect_with((Rc::clone(&setup), on_show.clone()), |(_, on_show)| on_show.emit(None));
    let heading = use_node_ref();
    use_effect_with(heading.clone(), |heading| {
        // A dialog that has led here closes first.
        let heading = heading.clone();
        let timer = Timeout::new(0, move || focus(&heading));
        move || drop(timer)
    });
    let own = playground.clone();
    let on_watch = on_show.reform(move |finding| {
        own.session().apply(Player::pause);
        // In a narrow window, the picture is above the panel.
        web_sys::window().iter().for_each(|window| window.scroll_to_with_x_and_y(0.0, 0.0));
        Watched::play(finding).map_err(|error| own.report(Err(error))).ok()
    });
    let (own, watch) = (playground.session(), on_watch.clone());
    let watch_if_idle = Callback::from(move |finding| {
        if own.read(|player| player.now() == Time::ZERO && !player.is_playing()) {
            watch.emit(finding);
        }
    });
    let on_result = (pasted.as_ref() == Some(&setup)).then_some(watch_if_idle);
    let (own, focused) = (playground.clone(), heading.clone());
    let on_apply = on_show.reform(move |variation: Variation| {
        own.report(own.update(|bench, player| bench.vary(player, &variation)));
        focus(&focused);
        None
    });
    let panel = PanelProps { setup, is_throttled: is_playing && shown != playground, on_result, on_watch, on_apply };
    let onkeydown = onclose.filter_reform(|event: KeyboardEvent| (event.key() == "Escape").then_some(()));
    html! {
        <section class="finder" aria-labelledby="finder-heading" onkeydown={move |event| _ = onkeydown.emit(event)}>
            <div class="finder-head">
                <h2 id="finder-heading" tabindex="-1" ref={heading}>{ "Find a failure" }</h2>
                <button type="button" class="button" onclick={on_paste.reform(|_| ())}>{ "Use my configs" }</button>
                <button type="button" class="icon" aria-label="Close" onclick={onclose.reform(|_| ())}>{ Icon::Close.html() }</button>
            </div>
            { lazy(Part::Failures, move || tables::finder()(panel.clone())) }
        </section>
    }
}

fn focus(node: &NodeRef) {
    node.cast::<HtmlElement>().iter().for_each(|element| drop(element.focus()));
}
