//! Measures the height that a frame needs for every step of its widget, on a phone and in a course page's column.

use std::collections::BTreeMap;

use embedding::frame;
use playground::embed::Embed;
use ui::frame_loop;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::{
    Callback, Html, Properties, component, hook, html, use_callback, use_effect_with, use_node_ref, use_state_eq,
};

use super::preview;
use crate::element::handle::content_of;

/// How long a widget gets to render a change.
const RENDER_MS: i32 = 35;
/// An exercise takes up to four turns for each section.
const TURNS_MAX: usize = 200;
/// The height of a control on a touch screen, as in `controls.css`.
const TOUCH_HEIGHT: f64 = 44.0;

/// Returns the height of a frame for this widget, and the invisible copies that measure it, which must be rendered.
/// The height is `None` until they are done. The preview cannot be used, because it has another width.
#[hook]
pub fn use_frame_height(embed: &Embed, is_wanted: bool) -> (Option<u32>, Html) {
    let measured = use_state_eq(|| None::<(Embed, u32)>);
    let on_height = use_callback((measured.setter(), embed.clone()), |height, (measured, embed)| {
        measured.set(Some((embed.clone(), height)));
    });
    // Any other widget lays itself out in the height that it reserves.
    let needs_measuring = embed.get("figure").is_some() || !frame::can_fill(&embed.0);
    if !is_wanted || !needs_measuring {
        return (Some(embed.reserved_height()), Html::default());
    }
    let height = measured.as_ref().filter(|(of, _)| of == embed).map(|(_, height)| *height);
    let key = format!("{:?}", embed.0);
    (height, html! { <>if height.is_none() { <Ruler {key} embed={embed.clone()} {on_height} /> }</> })
}

#[derive(PartialEq, Properties)]
struct RulerProps {
    embed: Embed,
    on_height: Callback<u32>,
}

#[component]
fn Ruler(RulerProps { embed, on_height }: &RulerProps) -> Html {
    let nodes = [use_node_ref(), use_node_ref()];
    let on_height = on_height.clone();
    use_effect_with(nodes.clone(), move |nodes| {
        let [phone, column] = nodes.clone().map(|node| node.cast::<Element>()?.first_element_child());
        let measure = async move {
            let on_phone = tallest(&phone?, true).await?;
            let in_column = tallest(&column?, false).await?;
            Some(on_phone.max(in_column).ceil() as u32)
        };
        spawn_local(async move { measure.await.into_iter().for_each(|height| on_height.emit(height)) });
    });
    let [phone, column] = nodes;
    html! {
        <div class="share-ruler" inert=true>
            <div class="share-ruler-phone" ref={phone}>{ preview::widget(embed) }</div>
            <div ref={column}>{ preview::widget(embed) }</div>
        </div>
    }
}

/// Returns the greatest height that a widget has on the way to its last step, or `None` if it is removed before that.
async fn tallest(widget: &Element, is_touched: bool) -> Option<f64> {
    // A figure that fails is as high as its error, which is what the frame would show too.
    drop(preview::when_ready(widget).await);
    let mut tallest = 0.0_f64;
    for _ in 0..TURNS_MAX {
        let height = settled_height(widget).await?;
        let growth = if is_touched { growth_for_touch(widget).unwrap_or(0.0) } else { 0.0 };
        tallest = tallest.max(height + growth);
        if !content_of(widget).is_some_and(|content| content.rehearse()) {
            break;
        }
    }
    Some(tallest)
}

/// Returns how much higher the rows of an exercise's controls are on a touch screen than on this one.
fn growth_for_touch(widget: &Element) -> Option<f64> {
    let controls = widget.shadow_root()?.query_selector_all(".exercise :is(.button, .segments label)").ok()?;
    let mut growth_by_row = BTreeMap::new();
    for control in (0..controls.length()).filter_map(|index| controls.item(index)) {
        let area = control.unchecked_ref::<Element>().get_bounding_client_rect();
        growth_by_row.insert(area.top() as i32, (TOUCH_HEIGHT - area.height()).max(0.0));
    }
    Some(growth_by_row.values().sum())
}

async fn settled_height(widget: &Element) -> Option<f64> {
    let is_busy =
        || widget.shadow_root().is_some_and(|shadow| matches!(shadow.query_selector("[aria-busy]"), Ok(Some(_))));
    frame_loop::delay(RENDER_MS).await;
    while widget.is_connected() && is_busy() {
        frame_loop::delay(RENDER_MS).await;
    }
    widget.is_connected().then(|| widget.get_bounding_client_rect().height())
}
