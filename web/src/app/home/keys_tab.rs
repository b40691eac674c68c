//! The Keys tab: the keys view without a simulation, opening in the middle of a switch from Java to librdkafka.

use keymap::{Baseline, KeyMap, Mapping};
use picture::{Action, Size, tween};
use wasm_bindgen_futures::spawn_local;
use yew::{Html, component, html, use_callback, use_mut_ref, use_state_eq};

use crate::app::figure::PictureFigure;
use crate::app::theme;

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

/// The figure with its own controls.
#[component]
pub fn KeysTab() -> Html {
    // Actions change `current` at once, so that two of them between renders both count.
    let current = use_mut_ref(after_switch);
    let shown = use_state_eq(after_switch);
    let is_arriving = use_state_eq(|| !theme::reduced_motion());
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
    let selected = shown.selected.as_ref().map(|key| format!("key:{key}"));
    html! { <PictureFigure {draw} {on_action} {selected} label="Keys and their partitions" /> }
}
