//! Chooses the one way in which a second run differs from the first.

use std::rc::Rc;

use course::Side;
use playground::compare::{Difference, differences};
use ui::controls::{Choice, Select};
use ui::session::{Rate, use_selector};
use yew::{AttrValue, Callback, Html, component, html, use_state_eq};

use super::handle::PlaygroundProps;

/// A list for each possible difference. Choosing in one resets the others.
#[component]
pub fn ComparePicker(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let current =
        use_selector(playground, Rate::Table, |playground| playground.read(|bench, _| bench.comparison().cloned()));
    let problem = use_state_eq(|| None::<String>);
    let compare = {
        let (playground, problem) = (playground.clone(), problem.setter());
        Callback::from(move |side: Option<Side>| {
            problem.set(
                playground.update(|bench, player| bench.compare(player, side)).err().map(|error| error.to_string()),
            );
        })
    };
    let list = |Difference { label, own, others }: Difference| {
        let numbered = others.iter().enumerate().map(|(index, (name, _))| Choice::new(index.to_string(), name.clone()));
        let choices: Rc<[Choice]> =
            [Choice::new("", format!("The same ({own})"))].into_iter().chain(numbered).collect();
        let selected = others.iter().position(|(_, side)| Some(side) == current.as_ref());
        let selected = selected.map(|index| index.to_string()).unwrap_or_default();
        let onselect =
            compare.reform(move |index: AttrValue| Some(others.get(index.parse::<usize>().ok()?)?.1.clone()));
        html! { <Select legend={label} {choices} {selected} {onselect} /> }
    };
    let all = playground.read(|_, player| differences(player.timeline(0).scenario(), player.timeline(0).commands()));
    html! {
        <div class="compare-picker">
            <p class="hint">{ "This starts a second run from the beginning, with one setting changed. Your run stays as it \
                 is. Both runs share one clock and receive the same commands." }</p>
            { for all.into_iter().map(list) }
            if let Some(problem) = &*problem { <p class="field-error" role="alert">{ problem }</p> }
            if current.is_some() { <button type="button" class="button" onclick={compare.reform(|_| None)}>{ "Stop comparing" }</button> }
        </div>
    }
}
