//! The Keys tab: the keys view without a simulation, opening with a producer that sends the keys.

use keymap::{Baseline, Demo, KeyMap, Mapping};
use picture::{Action, ItemId, Size};
use ui::figure::export::Attributes;
use ui::figure::{Refusal, SavableFigure};
use yew::{Html, Properties, component, html, use_callback, use_mut_ref, use_state_eq};

#[derive(PartialEq, Properties)]
pub struct KeysTabProps {
    pub is_open: bool,
}

/// The figure with its own controls.
#[component]
pub fn KeysTab(props: &KeysTabProps) -> Html {
    // Actions change `current` at once, so that two of them between renders both count.
    let current = use_mut_ref(Demo::default);
    let shown = use_state_eq(Demo::default);
    let latest = current.clone();
    let embed = use_callback((), move |(), ()| attributes(latest.borrow().map()));
    let on_action = use_callback(shown.setter(), move |action: Action, shown| {
        current.borrow_mut().perform(&action).map_err(Refusal::from)?;
        let demo = current.borrow().clone();
        shown.set(demo);
        Ok(())
    });
    let draw = use_callback((*shown).clone(), |size: Size, demo| demo.draw(size));
    let lead_in = use_callback((*shown).clone(), |(size, step): (Size, usize), demo| demo.lead_in(size, step));
    if !props.is_open {
        return Html::default();
    }
    let selected = shown.map().selected.as_ref().map(|key| ItemId::key(key).to_string());
    html! { <SavableFigure {draw} lead_in={Some(lead_in)} {on_action} {selected} label="Keys and their partitions" name="keys" {embed} /> }
}

/// The widget that shows these keys in the same partitions, compared with the same earlier mapping.
fn attributes(map: &KeyMap) -> Attributes {
    let Mapping { client, partitions, .. } = map.mapping;
    let mut attributes =
        vec![("view", "keys".to_owned()), ("client", client.id.to_owned()), ("partitions", partitions.to_string())];
    if map.keys != KeyMap::default().keys {
        attributes.push(("keys", partitioner::key_list::write(map.keys.iter().map(|key| key.text.as_str()))));
    }
    if let Some(Baseline::Earlier(before)) = &map.baseline {
        let other =
            if before.client.id == client.id { before.partitions.to_string() } else { before.client.id.to_owned() };
        attributes.push(("compare", other));
    }
    attributes
}
