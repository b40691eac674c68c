//! Connects the "Check your setup" page to the playground, which plays the failures that the page finds.

use diagnostics::check::{self, Playback};
use engine::InputError;
use failures::Finding;
use yew::{Callback, Html, component, html, use_callback};

use super::play::{Watched, replay_stage};

#[component]
pub fn CheckPage() -> Html {
    let play = use_callback((), |finding, ()| play(finding));
    html! { <check::CheckPage {play} /> }
}

fn play(finding: Finding) -> Result<Playback, InputError> {
    let watched = Watched::play(finding)?;
    Ok(Playback {
        stage: replay_stage(&watched),
        open_button: watched.open_button(Callback::noop()),
        close: Callback::from(move |()| watched.playground.close()),
    })
}
