//! Renders a box (card) with the config values of a producer, a consumer, or a topic and its cluster.

use std::rc::Rc;

use failures::{Finding, Kind};
use import::origins::{Owner, Side};
use setup_check::Setup;
use setup_presentation::cards::{Card, Edit, Row, has_unknown};
use ui::controls::{Choice, Select};
use ui::icons::Icon;
use yew::{
    AttrValue, Html, Properties, UseStateHandle, UseStateSetter, classes, component, html, use_effect_with,
    use_node_ref, use_state_eq,
};

use super::results::focus_inside;
use super::value::{OnEdit, ValueRow};

#[derive(PartialEq, Properties)]
pub struct SetupCardProps {
    pub setup: Rc<Setup>,
    pub side: Side,
    /// The failure that was found for the selected row of the results.
    pub finding: Option<Rc<Finding>>,
    /// The kind of problem that the user selected. When it changes, the card shows the affected client or topic.
    pub chosen: Option<Kind>,
    pub on_edit: OnEdit,
}

#[component]
pub fn SetupCard(SetupCardProps { setup, side, finding, chosen, on_edit }: &SetupCardProps) -> Html {
    let (picked, is_open, node) = (use_state_eq(|| None::<Owner>), use_state_eq(|| false), use_node_ref());
    use_effect_with((*chosen, picked.setter()), |(_, picked)| picked.set(None));
    let card = Card::new(setup, *side, picked.as_ref(), finding.as_deref());
    // Keep showing the client that the user is editing, even if the search finds a new failure.
    let (pick, shown) = (picked.setter(), card.shown.clone());
    let onfocusin = move |_| pick.set(shown.clone());
    let row = |row: &Row| {
        html! { <ValueRow key={format!("{}/{}", row.value.owner.name(), row.value.name)} row={row.clone()} {setup} {on_edit} /> }
    };
    let (add, section) = (on_edit.clone(), node.clone());
    let add_consumer = move |_| {
        if add.emit(Edit::AddConsumer).is_ok() {
            focus_inside(&section, "h2");
        }
    };
    html! {
        <section class="setup-card" aria-label={card.title} ref={node} {onfocusin}>
            <div class="setup-card-head">
                <h2 tabindex="-1">{ card.title }</h2>
                if card.owners.len() > 1 { { picker(setup, *side, &card, picked.setter()) } }
                if !card.more.is_empty() { { more_button(&card.more, is_open.clone()) } }
            </div>
            <div>{ for card.rows.iter().map(row) }</div>
            <div class="setup-others" hidden={!*is_open}>{ for card.more.iter().map(row) }</div>
            if *side == Side::Consumer && card.shown.is_none() {
                <div class="setup-absent">
                    <p>{ "This setup has no consumer, so consumer problems are not checked." }</p>
                    <button type="button" class="button" onclick={add_consumer}>{ "Add a consumer" }</button>
                </div>
            }
        </section>
    }
}

fn picker(setup: &Setup, side: Side, card: &Card, pick: UseStateSetter<Option<Owner>>) -> Html {
    let choice = |(owner, number): (&Owner, usize)| {
        let warning = if has_unknown(setup, owner) { ", unknown values" } else { "" };
        Choice::new(owner.name().to_owned(), format!("{} ({number} of {}{warning})", owner.name(), card.owners.len()))
    };
    let choices: Rc<[Choice]> = card.owners.iter().zip(1..).map(choice).collect();
    let (owners, selected) = (card.owners.clone(), card.shown.as_ref().map_or("", Owner::name).to_owned());
    let onselect = move |name: AttrValue| pick.set(owners.iter().find(|owner| owner.name() == name.as_str()).cloned());
    let legend = match side {
        Side::Producer => "Which producer",
        Side::Cluster => "Which topic",
        Side::Consumer => "Which consumer",
    };
    html! { <Select {legend} quiet=true {choices} {selected} {onselect} /> }
}

/// Renders the More button. Its label shows whether any hidden config has an unknown value or causes the problem.
fn more_button(rows: &[Row], is_open: UseStateHandle<bool>) -> Html {
    let unknown = rows.iter().filter(|row| row.value.origin.is_unknown()).count();
    let (class, label) = match (unknown, rows.iter().filter(|row| row.is_blamed).count()) {
        (0, 0) => ("", "More".to_owned()),
        (0, blamed) => ("is-blamed", format!("More: {}", units::count(blamed, "cause"))),
        _ => ("is-unknown", format!("More: {unknown} unknown")),
    };
    let (expanded, chevron) = (is_open.to_string(), if *is_open { Icon::Up } else { Icon::Down });
    html! {
        <button type="button" class={classes!("setup-more", class)} aria-expanded={expanded}
            onclick={move |_| is_open.set(!*is_open)}>{ label }{ chevron.html() }</button>
    }
}
