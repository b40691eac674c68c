//! The table of [`ui::loading::parts::Part::Simulator`].

use engine::{InputError, Scenario};
use player::Player;
use ui::figure::Figure;
use ui::glossary::TermDialog;
use ui::overlay::Overlay;
use ui::router::Location;
use ui::session::Session;
use yew::{Html, html};

/// Entry points to the simulator. Figures load it too, so it must not refer to the lesson runner.
pub struct Simulator {
    /// The dialog that explains a term, and the debugging counters.
    pub overlays: fn(&Location) -> Html,
    /// Nothing calls this. It refers to the engine, the player and the picture, which keeps them in one module.
    _play: fn(Scenario) -> Result<Html, InputError>,
}

pub(crate) static SIMULATOR: Simulator = Simulator {
    overlays: |location| html! { <><TermDialog /><Overlay is_asked={location.option("debug").is_some()} /></> },
    _play: play,
};

fn play(scenario: Scenario) -> Result<Html, InputError> {
    let player = Player::new(vec![(scenario, Vec::new())])?;
    Ok(html! { <Figure session={Session::new(player)} /> })
}
