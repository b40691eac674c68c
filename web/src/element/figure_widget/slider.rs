//! A switch with many amounts, drawn as a slider.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::{AttrValue, Callback, Event, Html, InputEvent, Properties, TargetCast, component, html, use_state_eq};

#[derive(PartialEq, Properties)]
pub struct SliderProps {
    pub label: Html,
    pub values: Rc<[AttrValue]>,
    pub selected: usize,
    /// Whether a value is chosen while the thumb is dragged, and not only when it is released.
    pub is_live: bool,
    pub onselect: Callback<usize>,
}

#[component]
pub fn Slider(props: &SliderProps) -> Html {
    let held = use_state_eq(|| None::<usize>);
    let thumb = |event: &Event| event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize;
    let oninput = match props.is_live {
        true => props.onselect.reform(move |event: InputEvent| thumb(&event)),
        false => {
            let held = held.setter();
            Callback::from(move |event: InputEvent| held.set(Some(thumb(&event))))
        }
    };
    let onchange = (!props.is_live).then(|| {
        let held = held.setter();
        props.onselect.reform(move |event: Event| {
            held.set(None);
            thumb(&event)
        })
    });
    let shown = held.unwrap_or(props.selected);
    let value = props.values[shown].clone();

    // The value keeps the width of the longest one, so that the track stays under the pointer.
    let longest = props.values.iter().max_by_key(|value| value.len()).cloned();
    html! {
        <label class="widget-slider">
            <span>{ props.label.clone() }</span>
            <input type="range" max={(props.values.len() - 1).to_string()} value={shown.to_string()}
                aria-valuetext={value.clone()} {oninput} {onchange} />
            <span class="widget-slider-value" data-longest={longest} aria-hidden="true">{ value }</span>
        </label>
    }
}
