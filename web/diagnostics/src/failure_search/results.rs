//! Renders the results of the failure search as a list. The progress is shown above the list, and the assumptions are
//! shown below it.

use std::rc::Rc;

use failures::{Kind, Phase, Progress};
use setup_check::{Setup, Verdict};
use setup_presentation::verdicts::{Results, Status};
use ui::controls::{Choice, Select};
use ui::icons::icon;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::{
    AttrValue, Callback, FocusEvent, Html, NodeRef, UseStateHandle, classes, hook, html, use_force_update, use_mut_ref,
};

/// Returns the row order and the list's `onfocusout` handler. The order does not change while a row has the focus.
#[hook]
pub fn use_steady_order(list: &NodeRef, wanted: Vec<Kind>) -> (Vec<Kind>, Callback<FocusEvent>) {
    let (shown, update) = (use_mut_ref(Vec::new), use_force_update());
    if find_inside(list, ".setup-kind :focus").is_none() {
        shown.replace(wanted);
    }
    let (order, list) = (shown.borrow().clone(), list.clone());
    let onfocusout = Callback::from(move |event: FocusEvent| {
        let next = event.related_target().and_then(|target| target.dyn_into::<Node>().ok());
        if !list.get().is_some_and(|list| list.contains(next.as_ref())) {
            update.force_update();
        }
    });
    (order, onfocusout)
}

pub fn find_inside(parent: &NodeRef, selector: &str) -> Option<HtmlElement> {
    parent.cast::<Element>()?.query_selector(selector).ok()??.dyn_into().ok()
}

pub fn focus_inside(parent: &NodeRef, selector: &str) {
    find_inside(parent, selector).iter().for_each(|element| drop(element.focus()));
}

pub fn heading(results: Results<'_>, toggle: &Callback<()>) -> Html {
    let Progress { phase, runs, runs_max, remedy_runs, .. } = results.progress;
    let done = if phase == Phase::Searching { runs } else { remedy_runs };
    html! {
        <div class="setup-progress">
            <h2>{ "What can go wrong" }</h2>
            <span class="hidden-visually" role="status">{ results.announcement() }</span>
            if phase != Phase::Done {
                <span>{ results.activity() }</span>
                <progress class="engine" aria-label="Progress of the search" max={runs_max.to_string()} value={done.to_string()} />
                <button type="button" class="button" onclick={toggle.reform(|_| ())}>{ if results.is_running { "Cancel" } else { "Continue" } }</button>
            }
        </div>
    }
}

/// Renders one search result. The selected row also shows details. On a wide screen, the details appear beside the
/// list.
pub fn row(verdict: &Verdict, status: Status, detail: Option<Html>, on_choose: &Callback<Kind>) -> Html {
    let (class, sign, summary) = match status {
        Status::Found => ("is-found", "!", verdict.summary.as_str()),
        Status::NotJudged => ("is-unjudged", "?", verdict.summary.as_str()),
        Status::Normal => ("is-neutral", "i", "Found, but normal for Kafka"),
        Status::Searching => ("is-neutral", "…", "Searching…"),
        Status::NotFound => ("is-neutral", "–", verdict.summary.as_str()),
    };
    let (kind, tried) = (verdict.kind, verdict.tried.as_ref().filter(|_| status == Status::NotJudged));
    html! {
        <div key={kind.name()} class={classes!("setup-kind", class)} data-kind={kind.name()}>
            <button type="button" aria-expanded={detail.is_some().to_string()} onclick={on_choose.reform(move |_| kind)}>
                <i aria-hidden="true">{ sign }</i>
                <b>{ kind.title() }</b>
                <span><span>{ summary }</span> if let Some(tried) = tried { <small>{ tried }</small> }</span>
                { icon("M6.5 4.5L10 8l-3.5 3.5") }
            </button>
            { detail.unwrap_or_default() }
        </div>
    }
}

pub fn footer(results: Results<'_>, setup: &Setup, runs: UseStateHandle<u32>) -> Html {
    let gaps = Vec::from_iter(setup.origins().gaps.iter().map(|gap| gap.reason.clone()));
    let search = &results.report.search;
    let assumptions = Vec::from_iter(search.assumptions.iter().filter(|it| !setup.notes().contains(it)).cloned());
    html! {
        <details class="setup-footer">
            <summary>
                <span>{ results.coverage() }{ " " }<b>{ "“Not found” is not a proof." }</b></span>
                <u>{ "Notes and assumptions" }</u>
            </summary>
            <div>
                { sentences("What could not be read", &gaps) }
                { sentences("Notes on your files", setup.notes()) }
                { sentences("Assumptions", &assumptions) }
                <p>{ &search.caveat }{ " " }<a href="#/docs/setup-check" target="_blank">{ "How the search works" }</a></p>
                { runs_picker(runs) }
            </div>
        </details>
    }
}

fn sentences(title: &'static str, sentences: &[String]) -> Html {
    html! {
        if !sentences.is_empty() {
            <h3>{ title }</h3>
            <ul>{ for sentences.iter().map(|sentence| html! { <li>{ sentence }</li> }) }</ul>
        }
    }
}

fn runs_picker(runs: UseStateHandle<u32>) -> Html {
    let choices: Rc<[Choice]> =
        [Choice::new("100", "100"), Choice::new("1000", "1,000"), Choice::new("10000", "10,000")].into();
    let selected = runs.to_string();
    let onselect = move |value: AttrValue| value.parse().into_iter().for_each(|value| runs.set(value));
    html! { <Select legend="Fault schedules" {choices} {selected} {onselect} /> }
}
