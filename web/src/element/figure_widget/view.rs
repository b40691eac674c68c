//! The layout of a figure's widget, its switches, and fitting its height to the picture.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use messages::tr;
use picture::Size;
use player::figures::left_out_warning;
use ui::controls::{Choice, Segments};
use ui::figure::export::ExportMenu;
use ui::figure::observe::use_resize;
use ui::frame_loop;
use ui::language::{use_author_tag, use_language};
use ui::loading::data::has_site;
use ui::loading::parts::Part;
use ui::router::open_in_new_tab;
use ui::warnings::warn;
use web_sys::HtmlElement;
use yew::{
    AttrValue, Callback, Html, NodeRef, Properties, classes, component, html, use_effect_with, use_force_update,
    use_memo, use_node_ref, use_state_eq,
};

use super::slider::Slider;
use super::{FigureBody, Pieces, State};
use crate::element::tables;

/// The height follows the width once that has stopped changing for this long.
const RESIZE_MS: u32 = 80;

#[derive(Clone, Properties)]
pub struct FigureWidgetProps {
    pub state: Rc<State>,
    pub stage: Rc<dyn FigureBody>,
}

impl PartialEq for FigureWidgetProps {
    fn eq(&self, other: &FigureWidgetProps) -> bool {
        Rc::ptr_eq(&self.state, &other.state)
    }
}

#[component]
pub fn FigureWidget(props: &FigureWidgetProps) -> Html {
    let (_language, author) = (use_language(), use_author_tag());
    let (update, state, room) = (use_force_update(), &props.state, use_node_ref());
    // The picture waits for the first effects, which set its height. Otherwise it would be drawn twice.
    let is_fitted = use_state_eq(|| false);
    use_effect_with(is_fitted.setter(), |is_fitted| is_fitted.set(true));
    use_effect_with(props.clone(), move |props| {
        // The state may have changed between the render and this effect.
        update.force_update();
        props.state.on_change.replace(Callback::from(move |()| update.force_update()));
        let state = Rc::clone(&props.state);
        move || drop(state.on_change.take())
    });
    let on_size = use_memo(state.generation.get(), |_| fitter(props.clone(), room.clone()));
    use_resize(&room, &on_size);
    let Pieces {
        header,
        locks_switches,
        replays,
        hides_text,
        story,
        picture,
        time_bar,
        caption,
        panels,
        notes_left_out,
        warnings,
    } = Rc::clone(&props.stage).pieces();
    use_effect_with(warnings, |warnings| warnings.iter().for_each(|warning| warn(&warning.to_string())));
    let refusal = state.refusal.borrow().clone();
    let caption = if state.figure.is_exercise() { caption.as_deref() } else { state.figure.caption() };
    let frame = use_node_ref();
    use_effect_with((frame.clone(), state.figure.height_max()), |(frame, height)| {
        set_length(frame, "--figure-height", *height)
    });
    let has_controls = state.options.borrow().controls.as_ref().is_none_or(|named| !named.is_empty());
    let offered = if has_controls { state.figure.switches() } else { &[] };
    let switches = (0..offered.len()).map(|index| switch(props, index, locks_switches));
    let switches = html! { <div class="widget-controls" part="controls">{ for switches }</div> };
    let keeps_room = (replays && offered.iter().any(|switch| !switch.is_slider())).then_some("replays");
    let header = header.map_or(switches.clone(), |header| header.emit(switches));
    html! {
        <div class="figure-frame" ref={frame} data-story={story.map(|(number, count)| format!("{number}/{count}"))}>
            <figure class="figure-card widget-figure" part="stage" tabindex="-1">
                { header }
                if let Some(refusal) = refusal { <p class="widget-message" role="alert" lang="en">{ refusal }</p> }
                <div class={classes!("widget-picture", keeps_room)} ref={room}>if *is_fitted { { picture } }</div>
                if has_controls { { time_bar } }
                { for notes_left_out.iter().map(|note| html! { <p class="widget-left-out" dir="auto">{ left_out_warning(note) }</p> }) }
                if let Some(caption) = caption { <figcaption part="caption" lang={author} dir="auto">{ caption }</figcaption> }
                if has_controls { { menu(props.clone(), hides_text) } }
            </figure>
            <div class="widget-panels" lang="en">{ panels }</div>
        </div>
    }
}

fn menu(FigureWidgetProps { state, stage }: FigureWidgetProps, hides_text: bool) -> Html {
    let (name, opened) = (state.figure.view(), Rc::clone(&state));
    let has_playground = has_site() && !hides_text && state.figure.sketch().is_none();
    let onclick = move |_| wasm_bindgen_futures::spawn_local(open_in_playground(Rc::clone(&opened)));
    let source = Callback::from(move |()| state.picture(&*stage));
    html! {
        <ExportMenu {name} {source}>
            <button type="button" data-present="">{ tr!("Present" as "button") }</button>
            if has_playground { <button type="button" {onclick}>{ tr!("Open in playground") }</button> }
        </ExportMenu>
    }
}

async fn open_in_playground(state: Rc<State>) {
    let text = state.options.borrow().figure.clone().unwrap_or_default();
    match Part::FigurePlayer.load().await {
        Ok(()) => open_in_new_tab(&(tables::figure_player().playground_link)(&text, &state.choices.borrow())),
        Err(error) => {
            state.refusal.replace(Some(error.to_string()));
            state.notify();
        }
    }
}

/// Sets the picture's height for each new width. Only the first call, which no observer makes, may do so at once.
fn fitter(props: FigureWidgetProps, room: NodeRef) -> Callback<Size> {
    let (fitted, timer) = (Cell::new(None), RefCell::new(None));
    Callback::from(move |Size { width, .. }| {
        props.state.width.set(width);
        let before = fitted.replace(Some(width));
        if width <= 0.0 || before == Some(width) {
            return;
        }
        if before.is_some() {
            let fit = fit_in_slices(props.clone(), room.clone(), width);
            timer.replace(Some(Timeout::new(RESIZE_MS, || wasm_bindgen_futures::spawn_local(fit))));
            return;
        }

        // Measuring every choice is too much for one task. An earlier generation's height stays meanwhile.
        let measured = props.state.measured.get().filter(|size| size.width == width).map(|size| size.height);
        let may_wait = props.state.generation.get() > 0 && !props.state.figure.switches().is_empty();
        let has_time = frame_loop::time_slice(frame_loop::SLICE_MS);
        match measured.or_else(|| props.stage.height(width).work(&|| !may_wait || has_time())) {
            Some(height) => set_height(&room, height),
            None => wasm_bindgen_futures::spawn_local(fit_in_slices(props.clone(), room.clone(), width)),
        }
    })
}

/// Gives up when the width or the picture changes again, or the widget is removed.
async fn fit_in_slices(FigureWidgetProps { state, stage }: FigureWidgetProps, room: NodeRef, width: f32) {
    let generation = state.generation.get();
    let is_wanted = || state.width.get() == width && state.generation.get() == generation && room.get().is_some();
    if let Some(height) = frame_loop::while_wanted(stage.height(width), &is_wanted).await {
        set_height(&room, height);
    }
}

fn set_height(room: &NodeRef, height: f32) {
    set_length(room, "--picture-height", Some(height as u32));
}

/// Sets or removes a custom property. A host's content security policy may forbid the `style` attribute.
fn set_length(node: &NodeRef, name: &str, pixels: Option<u32>) {
    if let Some(element) = node.cast::<HtmlElement>() {
        // Only a computed style is read-only.
        let _ = element.style().set_property(name, &pixels.map_or(String::new(), |pixels| format!("{pixels}px")));
    }
}

fn switch(props: &FigureWidgetProps, index: usize, is_locked: bool) -> Html {
    let FigureWidgetProps { state, stage } = props.clone();
    let switch = &props.state.figure.switches()[index];
    let selected = state.choices.borrow()[index];
    let [before, owner, after] = switch.shown_label();
    let label = html! { <>{ before }if !owner.is_empty() { <b>{ owner }</b> }{ after }</> };
    if is_locked {
        let value = switch.shown_value(selected);
        return html! { <span>{ label }{ format!(": {value}") }</span> };
    }
    let onselect = Callback::from(move |value: usize| {
        state.choices.borrow_mut()[index] = value;
        let choices = state.choices.borrow().clone();
        state.refusal.take();
        if let Err(error) = Rc::clone(&stage).choose(Some(&choices)) {
            state.refusal.replace(Some(error.message));
        }
        state.notify();
    });
    let places = 0..switch.values.len();
    if switch.is_slider() {
        // In an exercise, each value is a move of its own.
        let is_live = !props.state.figure.is_exercise();
        let values: Rc<[AttrValue]> = places.map(|place| switch.shown_value(place).into()).collect();
        return html! { <Slider {label} {values} {selected} {is_live} {onselect} /> };
    }
    let choices: Rc<[Choice]> = places.map(|place| Choice::new(place.to_string(), switch.shown_value(place))).collect();
    let onselect = onselect.reform(|value: AttrValue| value.parse().unwrap_or(0));
    html! { <Segments legend="" rich_legend={label} {choices} selected={selected.to_string()} {onselect} /> }
}
