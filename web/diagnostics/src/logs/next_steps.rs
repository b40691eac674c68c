//! Shows the next steps for an incident: the relevant configs, the usual fix, a simulation and a lesson.
//!
//! An incident is what the logs show about one consumer group or transactional id.

use std::rc::Rc;

use client_logs::incident::{Cause, Config, Incident};
use course::Index;
use log_report::Recreation;
use ui::dialog::Dialog;
use ui::icons::icon;
use ui::loading::data::lesson_index;
use ui::loading::widget::want_widget;
use ui::router::{Location, Route};
use wasm_bindgen_futures::spawn_local;
use yew::{Callback, Html, Properties, classes, component, html, use_effect_with, use_state, use_state_eq};

const PLAY: &str = "M4.5 3v10l8.5-5z";
const BOOK: &str = "M8 4.5C7 3.3 4.5 3 2 3.3v9c2.5-.3 5 0 6 1.2 1-1.2 3.5-1.5 6-1.2v-9C11.5 3 9 3.3 8 4.5v9";

#[derive(PartialEq, Properties)]
pub struct NextStepsProps {
    pub incident: Rc<Incident>,
}

#[component]
pub fn NextSteps(NextStepsProps { incident }: &NextStepsProps) -> Html {
    let (recreated, index) = (use_state_eq(|| None::<Cause>), use_state(|| None::<Index>));
    use_effect_with(index.setter(), |index| {
        let index = index.clone();
        spawn_local(async move { index.set(lesson_index().await.ok()) });
    });
    let entry = index.as_ref().and_then(|index| index.entry(incident.lesson));
    let lesson = entry.map_or_else(|| "Lesson".to_owned(), |entry| format!("Lesson: {}", entry.title));
    let button = |&cause: &Cause| {
        let recreated = recreated.setter();
        let onclick = move |_| {
            want_widget();
            recreated.set(Some(cause));
        };
        let label = if incident.certain {
            "Recreate as a simulation".to_owned()
        } else {
            format!("Recreate: {}", cause.label())
        };
        html! { <button type="button" class={classes!("button", incident.certain.then_some("primary"))} {onclick}>{ icon(PLAY) }{ label }</button> }
    };
    let causes =
        if incident.candidates.is_empty() { std::slice::from_ref(&incident.main) } else { &incident.candidates };
    let closer = recreated.setter();
    let recreation = recreated.and_then(|cause| log_report::recreate(incident, cause));
    html! {
        <div class="logs-next">
            <div class="logs-advice">{ configs(incident) }<p>{ &incident.advice }</p></div>
            <div class="logs-actions">
                { for causes.iter().filter(|cause| **cause != Cause::Unknown).map(button) }
                if !incident.lesson.is_empty() {
                    <a class="button" href={Location::new(Route::Learn(incident.lesson.to_owned())).to_string()}>{ icon(BOOK) }{ lesson }</a>
                }
            </div>
            { recreation.map(|it| simulation(&it, Callback::from(move |()| closer.set(None)))).unwrap_or_default() }
        </div>
    }
}

fn configs(incident: &Incident) -> Html {
    let deciding = || incident.configs.iter().filter(|config| config.deciding);
    let Some(first) = deciding().next() else { return Html::default() };
    let entry = |config: &Config| {
        let file = if config.file == first.file { String::new() } else { format!("{}, ", config.file) };
        html! { <div><dt>{ &config.name }</dt><dd><b>{ &config.value }</b>{ format!(" {file}line {}", config.line) }</dd></div> }
    };
    html! {
        <>
            <p><b>{ "Relevant configs" }</b>{ format!(" read from {}", first.file) }</p>
            <dl>{ for deciding().map(entry) }</dl>
        </>
    }
}

fn simulation(recreation: &Recreation, onclose: Callback<()>) -> Html {
    html! {
        <Dialog title="A simulation of your incident" class="wide logs-simulation" {onclose}>
            <div>
                <p><b>{ "Try the switch. " }</b>{ recreation.fix }</p>
                <logarium-widget figure={recreation.text.clone()} />
            </div>
            <div>
                <h3>{ "What it assumes" }</h3>
                <ul>{ for recreation.assumptions.iter().map(|assumption| html! { <li>{ assumption }</li> }) }</ul>
                <p><a class="button" href={embedding::draft::playground_link(&recreation.text).to_string()}>{ "Open in playground" }</a></p>
                <details>
                    <summary>{ "Figure text" }</summary>
                    <pre>{ &recreation.text }</pre>
                </details>
            </div>
        </Dialog>
    }
}
