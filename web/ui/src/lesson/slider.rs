//! The slider with which a learner tries values for a goal (a task in a lesson). This code is loaded on demand as
//! `Part::Slider`.

use engine::InputError;
use gloo_timers::callback::Timeout;
use player::{LessonRunner, Player};
use presentation::slider::{Notch, SliderModel};
use web_sys::HtmlInputElement;
use yew::{
    AttrValue, Callback, Event, Html, InputEvent, KeyboardEvent, PointerEvent, Properties, TargetCast, classes,
    component, html, use_mut_ref, use_state_eq,
};

use super::handle::{LessonHandle, use_lesson};
use crate::language::use_language;

/// The delay after the last key press before a value is tried, so that intermediate values are skipped.
const KEY_REST_MS: u32 = 600;

/// Renders the slider. This is the entry point of the lazily loaded code.
pub fn panel(lesson: &LessonHandle) -> Html {
    html! { <Panel lesson={lesson.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct PanelProps {
    lesson: LessonHandle,
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let _language = use_language();
    let state = use_lesson(&props.lesson);
    let Some((goal, slider)) = state.page.goal.as_ref().and_then(|goal| Some((goal, goal.slider.as_ref()?))) else {
        return Html::default();
    };
    let SliderModel { notches, position, is_hinted } = SliderModel::new(goal, slider);
    let lesson = props.lesson.clone();
    let ontry = Callback::from(move |Try { stop, onend }| {
        let slide = async move |runner: &mut LessonRunner, player: &mut Player| match stop {
            Some(stop) => runner.slide_in_slices(player, stop).await,
            None => {
                runner.try_again_in_slices(player).await;
                Ok(())
            }
        };
        lesson.try_in_slices(slide, onend);
    });
    let key = state.page.step.clone().unwrap_or_default();
    html! { <Field {key} label={slider.written.label().to_owned()} {notches} {position} {is_hinted} {ontry} /> }
}

#[derive(PartialEq, Properties)]
struct FieldProps {
    label: AttrValue,
    notches: Vec<Notch>,
    position: usize,
    is_hinted: bool,
    ontry: Callback<Try>,
}

/// A value that the learner has chosen.
struct Try {
    /// The index of the value ([`Notch::stop`]).
    stop: Option<usize>,
    /// Called when the value has been tried, with the reason if it was rejected.
    onend: Callback<Option<InputError>>,
}

#[component]
fn Field(props: &FieldProps) -> Html {
    let (held, error) = (use_state_eq(|| None::<usize>), use_state_eq(|| None::<String>));
    let (delay_ms, pending) = (use_mut_ref(|| KEY_REST_MS), use_mut_ref(|| None::<Timeout>));
    let moves = use_mut_ref(|| 0_u32);
    let thumb = |event: &Event| event.target_unchecked_into::<HtmlInputElement>().value().parse::<usize>().ok();
    let oninput = {
        let (held, pending, position) = (held.setter(), pending.clone(), props.position);
        let moves = moves.clone();
        move |event: InputEvent| {
            *moves.borrow_mut() += 1;
            pending.take();
            // If a drag ends at its starting position, the browser sends no `change` event.
            held.set(thumb(&event).filter(|thumb| *thumb != position));
        }
    };
    let onchange = {
        let (held, error, delay_ms) = (held.setter(), error.setter(), delay_ms.clone());
        let (notches, ontry) = (props.notches.clone(), props.ontry.clone());
        move |event: Event| {
            let Some(stop) = thumb(&event).and_then(|thumb| notches.get(thumb)).map(|notch| notch.stop) else { return };
            let (held, error, ontry) = (held.clone(), error.clone(), ontry.clone());
            let (moves, moves_before) = (moves.clone(), *moves.borrow());
            let onend = Callback::from(move |refusal: Option<InputError>| {
                error.set(refusal.map(|refusal| refusal.to_string()));
                // The thumb may have moved on while this value was being tried.
                if *moves.borrow() == moves_before {
                    held.set(None);
                }
            });
            pending.replace(Some(Timeout::new(*delay_ms.borrow(), move || ontry.emit(Try { stop, onend }))));
        }
    };
    let set_delay = Callback::from(move |millis: u32| *delay_ms.borrow_mut() = millis);
    let shown = held.unwrap_or(props.position);
    let value = props.notches.get(shown).map(|notch| notch.label.clone()).unwrap_or_default();
    html! {
        <div class="slider" aria-live="off">
            <label class={classes!("slider-field", props.is_hinted.then_some("hinted"))}>
                <span>{ props.label.clone() }<b aria-hidden="true">{ value.clone() }</b></span>
                <input type="range" max={(props.notches.len() - 1).to_string()} value={shown.to_string()}
                    aria-valuetext={value.clone()} {oninput} {onchange}
                    onpointerdown={set_delay.reform(|_: PointerEvent| 0)}
                    onkeydown={set_delay.reform(|_: KeyboardEvent| KEY_REST_MS)} />
            </label>
            if let Some(error) = &*error { <p class="field-error" role="alert">{ error }</p> }
        </div>
    }
}
