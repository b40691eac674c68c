//! Chooses the Kafka version of the playground's cluster.

use std::rc::Rc;

use course::KafkaVersion;
use picture::Action;
use player::Player;
use ui::controls::{Choice, Select};
use ui::session::{Rate, use_selector};
use yew::{AttrValue, Callback, Html, component, html};

use super::handle::PlaygroundProps;

fn version_of(player: &Player) -> KafkaVersion {
    KafkaVersion::of(&player.timeline(0).scenario().cluster)
}

/// The Kafka version menu. Choosing a version starts a new run with the same commands.
#[component]
pub fn VersionPicker(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let selected =
        use_selector(playground, Rate::Table, |playground| playground.read(|_, player| version_of(player).text()));
    let choices: Rc<[Choice]> =
        KafkaVersion::ALL.map(|version| Choice::new(version.text(), format!("Kafka {}", version.text()))).into();
    let playground = playground.clone();
    let onselect = Callback::from(move |version: AttrValue| {
        let switch = Action::Set("version".to_owned(), version.to_string());
        playground.report(playground.update(|bench, player| bench.perform(player, &switch)));
    });
    html! {
        <>
            <Select legend="Kafka version" quiet=true {choices} {selected} {onselect} />
            <p class="hint">{ "Another version starts a new run." }</p>
        </>
    }
}

/// Shows the Kafka version in the toolbar, unless it is the default version.
#[component]
pub fn OtherVersion(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let version = use_selector(playground, Rate::Table, |playground| playground.read(|_, player| version_of(player)));
    html! { if version != KafkaVersion::V4_3 { <span class="play-version">{ format!("Kafka {}", version.text()) }</span> } }
}
