//! Replays a failure that the "Check your setup" page found. The replay replaces the results and adds a history entry,
//! so the browser's Back button returns to the results.

use engine::InputError;
use failures::Finding;
use ui::icons::Icon;
use ui::router::{AddressBar, Location, Watch};
use yew::{
    Callback, Html, NodeRef, Properties, component, hook, html, use_callback, use_effect_with, use_memo, use_mut_ref,
    use_node_ref, use_state_eq,
};

use super::handle::Page;
use crate::failure_search::focus_inside;

/// The query parameter that is in the URL while a failure is being replayed.
const WATCH: &str = "watch";

/// A finding that is being played. The playground plays it, and this page only arranges the pieces.
#[derive(Clone, PartialEq)]
pub struct Playback {
    /// The picture and its time bar.
    pub stage: Html,
    /// The button that opens the run in the playground.
    pub open_button: Html,
    /// Stops the run.
    pub close: Callback<()>,
}

/// Starts to play a finding.
pub type Play = Callback<Finding, Result<Playback, InputError>>;

/// Returns the current replay, if any, and a callback that starts a replay.
#[hook]
pub fn use_replay(page: &Page, results: &NodeRef, play: &Play) -> (Option<Html>, Callback<Finding>) {
    let shown = use_state_eq(|| None::<ReplayProps>);
    let setter = shown.setter();
    use_memo((), |()| {
        Watch::new(move |location| {
            if location.option(WATCH).is_none() {
                setter.set(None);
            }
        })
    });
    let (was_shown, results) = (use_mut_ref(|| false), results.clone());
    use_effect_with(shown.is_some(), move |&is_shown| {
        if was_shown.replace(is_shown) && !is_shown {
            focus_inside(&results, ".setup-story button");
        }
    });
    let on_watch =
        use_callback((page.clone(), shown.setter(), play.clone()), |finding: Finding, (page, shown, play)| {
            match play.emit(finding.clone()) {
                Ok(playback) => {
                    // After a reload, the URL may still contain the `watch` option, so remove it first.
                    let results = Location::new(Location::current().route);
                    results.replace();
                    results.with(WATCH, finding.kind.name()).go();
                    shown.set(Some(ReplayProps { playback, finding }));
                }
                Err(error) => page.change(|state| state.problem = Some(error.to_string())),
            }
        });
    (shown.as_ref().map(|props| html! { <Replay ..props.clone() /> }), on_watch)
}

#[derive(Clone, PartialEq, Properties)]
struct ReplayProps {
    playback: Playback,
    finding: Finding,
}

#[component]
fn Replay(ReplayProps { playback, finding }: &ReplayProps) -> Html {
    let node = use_node_ref();
    use_effect_with((playback.close.clone(), node.clone()), |(close, node)| {
        focus_inside(node, "h1");
        let close = close.clone();
        move || close.emit(())
    });
    let back = |_| drop(web_sys::window().map(|window| window.history()?.back()));
    html! {
        <article class="play figure-card setup-replay" ref={node}>
            <div class="setup-replay-head">
                <h1 tabindex="-1">{ &finding.story.headline }</h1>
                { playback.open_button.clone() }
                <button type="button" class="button" onclick={back}>{ Icon::Back.html() }{ "Back to the results" }</button>
            </div>
            { playback.stage.clone() }
            <div class="setup-replay-faults">
                <ol>{ for finding.faults.iter().map(|fault| html! { <li>{ &fault.sentence }</li> }) }</ol>
                <p>{ &finding.description }</p>
            </div>
        </article>
    }
}
