//! The scenario dialog: examples, the lessons' scenarios, and ways to bring one's own.

use std::rc::Rc;

use course::LinkScenario;
use playground::examples::{EXAMPLES, Example};
use playground::{Opening, Wanted};
use serde::Deserialize;
use ui::controls::{Choice, Select};
use ui::icons::Icon;
use ui::loading::data;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::{
    AttrValue, Callback, Event, Html, Properties, TargetCast, component, html, use_effect_with, use_memo, use_state,
};

use super::address;
use super::files;
use super::handle::Playground;
use super::last_run;
use super::sheets::{Sheet, SheetAction, SheetsProps};

#[component]
pub fn Scenarios(SheetsProps { playground, state, .. }: &SheetsProps) -> Html {
    let close = {
        let state = state.dispatcher();
        Callback::from(move |()| state.dispatch(SheetAction::Close(Sheet::Scenarios)))
    };
    let open = {
        let (playground, close) = (playground.clone(), close.clone());
        Callback::from(move |opening: Opening| {
            close.emit(());
            playground.report(playground.open(opening));
        })
    };
    let example = |example: &'static Example| {
        html! {
            <li><button type="button" onclick={open.reform(|_| Opening::of_example(example))}><b>{ example.title }</b><span>{ example.text }</span></button></li>
        }
    };
    let leads_to = |label: &'static str, sheet: Sheet| {
        let state = state.dispatcher();
        html! { <button type="button" class="button" onclick={move |_| state.dispatch(SheetAction::Open(sheet.clone()))}>{ label }</button> }
    };
    let onfile = {
        let (playground, state, close) = (playground.clone(), state.dispatcher(), close.clone());
        move |event: Event| {
            let chosen = ui::dropped::all(event.target_unchecked_into::<HtmlInputElement>().files());
            if !chosen.is_empty() {
                close.emit(());
                files::open(&playground, &state, chosen);
            }
        }
    };
    html! {
        <>
            <ul class="examples">
                <li><button type="button" class="example-empty" onclick={open.reform(|_| Opening::empty())}>
                    <b>{ Icon::Add.html() }{ "Start empty" }</b><span>{ "Build your own system on three brokers." }</span>
                </button></li>
                { for EXAMPLES.iter().map(example) }
            </ul>
            <h3>{ "Bring your own" }</h3>
            <div class="button-row">
                { leads_to("Paste tool output or configs", Sheet::Paste) }
                <label class="button file-button">{ "Open a file" }<input type="file" multiple=true class="hidden-visually" onchange={onfile} /></label>
                <LessonScenarios playground={playground.clone()} onopen={close.clone()} />
            </div>
            <EarlierRuns playground={playground.clone()} onopen={close} />
        </>
    }
}

/// An entry of `scenarios/index.json`.
#[derive(Deserialize)]
struct Listed {
    name: String,
    title: String,
}

#[derive(Clone, PartialEq, Properties)]
struct PickerProps {
    playground: Playground,
    onopen: Callback<()>,
}

/// The user's other runs in the browser's storage.
#[component]
fn EarlierRuns(props: &PickerProps) -> Html {
    let runs = use_memo((), |()| {
        let links = last_run::others(&props.playground.provenance());
        links.into_iter().filter_map(|link| Some((describe(&link)?, link))).collect::<Vec<_>>()
    });
    let run = |((name, details), link): &((String, String), String)| {
        let (props, link) = (props.clone(), link.clone());
        let onclick = move |_| {
            let (playground, link) = (props.playground.clone(), link.clone());
            props.onopen.emit(());
            spawn_local(async move { playground.report(address::open_stored(&playground, &link).await) });
        };
        html! { <li><button type="button" {onclick}><b>{ name }</b><span>{ details }</span></button></li> }
    };
    html! {
        if !runs.is_empty() {
            <h3>{ "Your earlier runs" }</h3>
            <ul class="examples">{ for runs.iter().map(run) }</ul>
        }
    }
}

/// The name of a link's scenario, and what was done to it.
fn describe(link: &str) -> Option<(String, String)> {
    let shared = course::link::decode(link).ok()?;
    let name = match &shared.scenario {
        LinkScenario::Name(name) => name,
        LinkScenario::Full(scenario) => &scenario.name,
    };
    let name = Example::find(name).map_or(name.as_str(), |example| example.title);
    let commands = units::count(shared.commands.len(), "command");
    Some((if name.is_empty() { "Your scenario" } else { name }.to_owned(), commands))
}

/// A list and a button, so that walking through the list with arrow keys opens nothing.
#[component]
fn LessonScenarios(props: &PickerProps) -> Html {
    let choices = use_state(Rc::<[Choice]>::default);
    let chosen = use_state(AttrValue::default);
    use_effect_with((choices.setter(), chosen.setter()), |(choices, chosen)| {
        let (choices, chosen) = (choices.clone(), chosen.clone());
        spawn_local(async move {
            // Without the index, the list stays hidden.
            let text = data::load("scenarios/index.json").await.ok();
            let mut listed: Vec<Listed> = text.and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default();
            // A scenario that belongs to no lesson has no title of its own.
            listed.retain(|one| one.title != one.name);
            chosen.set(listed.first().map(|first| first.name.clone().into()).unwrap_or_default());
            choices.set(listed.into_iter().map(|one| Choice::new(one.name, one.title.replace('`', ""))).collect());
        });
    });
    let onclick = {
        let (props, chosen) = (props.clone(), chosen.clone());
        move |_| {
            let (playground, wanted) = (props.playground.clone(), Wanted::Scenario(chosen.to_string(), None));
            props.onopen.emit(());
            spawn_local(async move { playground.report(address::open(&wanted, &playground).await) });
        }
    };
    let (selected, onselect) = ((*chosen).clone(), Callback::from(move |name| chosen.set(name)));
    html! {
        if !choices.is_empty() {
            <div class="lesson-scenarios">
                <Select legend="From a lesson" choices={(*choices).clone()} {selected} {onselect} />
                <button type="button" class="button" aria-label="Open the lesson's scenario" {onclick}>{ "Open" }</button>
            </div>
        }
    }
}
