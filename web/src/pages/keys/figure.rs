//! The lab's picture: the `keys` view of the user's keys, with switches for the clients and partition counts in use.

use std::rc::Rc;

use keylab::{Comparison, Plan};
use picture::{Action, ItemId, Size, ViewChange};
use ui::controls::{Choice, Segments, Select};
use ui::figure::SavableFigure;
use yew::{AttrValue, Callback, Html, Properties, component, html, use_callback, use_force_update, use_mut_ref};

use super::lab::{Outcome, Shared};

/// Choices whose labels are longer than this together are offered as a menu.
const SEGMENT_LETTERS_MAX: usize = 22;

#[derive(Clone, PartialEq, Properties)]
pub struct KeyFigureProps {
    /// It has at least one key.
    pub outcome: Shared<Outcome>,
}

/// What the user has chosen in the figure.
struct Chosen {
    /// The plan that `comparison` refers to.
    plan: Plan,
    comparison: Comparison,
    /// The key whose arithmetic is shown.
    key: Option<String>,
}

/// The bar with the switches, and the picture.
#[component]
pub fn KeyFigure(props: &KeyFigureProps) -> Html {
    let plan = props.outcome.report.plan();
    let chosen = use_mut_ref(|| Chosen { plan: plan.clone(), comparison: Comparison::opening(plan), key: None });
    let redraw = use_force_update();
    let (comparison, key) = {
        let mut chosen = chosen.borrow_mut();
        chosen.comparison = chosen.comparison.following(&chosen.plan, plan);
        chosen.plan.clone_from(plan);
        (chosen.comparison, chosen.key.clone())
    };
    let switch = |change: fn(Comparison, &str) -> Option<Comparison>| {
        let (chosen, redraw) = (chosen.clone(), redraw.clone());
        Callback::from(move |value: AttrValue| {
            let now = chosen.borrow().comparison;
            chosen.borrow_mut().comparison = change(now, &value).unwrap_or(now);
            redraw.force_update();
        })
    };
    let on_client = switch(|now, id| partitioner::client(id).map(|client| now.with_client(client)));
    let on_count = switch(|now, count| count.parse().ok().map(|count| now.with_partitions(count)));
    let on_action = use_callback((), move |action: Action, ()| {
        if let Action::View(ViewChange::Select(id)) = action {
            chosen.borrow_mut().key = ItemId::key_in(&id).map(str::to_owned);
            redraw.force_update();
        }
        Ok(())
    });
    let selected = key.as_ref().map(|key| ItemId::key(key).to_string());
    let draw = use_callback((props.outcome.clone(), comparison, key), |size: Size, (outcome, comparison, key)| {
        let mut map = comparison.key_map(&outcome.parsed.keys, outcome.parse.encoding);
        map.selected.clone_from(key);
        map.draw(size)
    });
    let clients = plan.clients().iter().map(|client| Choice::new(client.id, client.name)).collect();
    let counts = plan.counts().iter().map(|count| Choice::new(count.to_string(), count.to_string())).collect();
    html! {
        <>
            <div class="lab-bar">
                { switcher("Client", clients, comparison.now.client.id.into(), on_client) }
                { switcher("Partitions", counts, comparison.now.partitions.to_string().into(), on_count) }
                <p>{ "Change the client or partitions to see which keys move." }</p>
            </div>
            <SavableFigure {draw} {on_action} {selected} label="Your keys in their partitions" name="keys" />
        </>
    }
}

fn switcher(legend: &'static str, choices: Rc<[Choice]>, selected: AttrValue, onselect: Callback<AttrValue>) -> Html {
    if choices.iter().map(|choice| choice.label.len()).sum::<usize>() <= SEGMENT_LETTERS_MAX {
        html! { <Segments {legend} {choices} {selected} {onselect} /> }
    } else {
        html! { <Select {legend} {choices} {selected} {onselect} /> }
    }
}
