//! The Keys tab: the keys view without a simulation, opening in the middle of a switch from Java to librdkafka.

use keymap::{Baseline, KeyMap, Mapping};
use picture::{Action, ItemId, Size, tween};
use ui::figure::SavableFigure;
use ui::figure::export::Attributes;
use ui::theme;
use wasm_bindgen_futures::spawn_local;
use yew::{Html, Properties, component, html, use_callback, use_mut_ref, use_state_eq};

/// How far the keys have slid in the first frame.
const HEAD_START: f32 = 0.3;

fn before_switch() -> KeyMap {
    KeyMap { mapping: Mapping { partitions: 4, ..Mapping::default() }, ..KeyMap::default() }
}

fn after_switch() -> KeyMap {
    let map = before_switch();
    let client = partitioner::client("librdkafka").expect("librdkafka is in the catalogue");
    KeyMap { mapping: Mapping { client, ..map.mapping }, baseline: Some(Baseline::Earlier(map.mapping)), ..map }
}

#[derive(PartialEq, Properties)]
pub struct KeysTabProps {
    pub is_open: bool,
}

/// The figure with its own controls.
#[component]
pub fn KeysTab(props: &KeysTabProps) -> Html {
    // Actions change `current` at once, so that two of them between renders both count.
    let current = use_mut_ref(after_switch);
    let shown = use_state_eq(after_switch);
    let is_arriving = use_state_eq(|| !theme::reduced_motion());
    let latest = current.clone();
    let embed = use_callback((), move |(), ()| attributes(&latest.borrow()));
    let on_action = use_callback(shown.setter(), move |action: Action, shown| {
        current.borrow_mut().perform(&action).map_err(|error| error.to_string())?;
        let map = current.borrow().clone();
        shown.set(map);
        Ok(())
    });
    let arrive = is_arriving.setter();
    let draw = use_callback(((*shown).clone(), *is_arriving), move |size: Size, (map, is_arriving)| {
        let picture = map.draw(size);
        if !is_arriving {
            return picture;
        }
        // The figure has its size now. Once it has painted this frame, it moves on to the resting picture.
        let arrive = arrive.clone();
        spawn_local(async move { arrive.set(false) });
        tween(&before_switch().draw(size), &picture, HEAD_START)
    });
    if !props.is_open {
        return Html::default();
    }
    let selected = shown.selected.as_ref().map(|key| ItemId::key(key).to_string());
    html! { <SavableFigure {draw} {on_action} {selected} label="Keys and their partitions" name="keys" {embed} /> }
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
