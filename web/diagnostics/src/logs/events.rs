//! The numbered list of an incident's events. The selected event shows the log lines that it was derived from.
//!
//! An incident is what the logs show about one consumer group or transactional id.

use std::rc::Rc;

use client_logs::incident::{Cause, Event, Evidence, Incident};
use log_report::wording;
use picture::Tone;
use ui::icons::Icon;
use web_sys::Element;
use yew::{Callback, Html, MouseEvent, Properties, classes, component, html, use_effect_with, use_node_ref};

/// The number of events on one page of the list.
const PAGE_SIZE: usize = 100;
/// The number of log lines shown per event. Further lines are collapsed, so that other events stay visible.
const SHOWN_LINES_MAX: usize = 3;

#[derive(Clone, PartialEq, Properties)]
pub struct SelectionProps {
    pub incident: Rc<Incident>,
    /// The index of the selected event.
    pub selected: usize,
    pub onselect: Callback<usize>,
}

/// Returns the CSS class for a cause, so that the cause has the same color as in the timeline.
pub fn severity(cause: Cause, is_certain: bool) -> Option<&'static str> {
    match wording::tone(cause, is_certain) {
        Tone::Bad => Some("logs-bad"),
        Tone::Warn => Some("logs-open"),
        _ => None,
    }
}

#[component]
pub fn Events(props: &SelectionProps) -> Html {
    let SelectionProps { incident, selected, onselect } = props;
    let list = use_node_ref();
    use_effect_with((list.clone(), *selected), |(list, _)| list.cast().iter().for_each(reveal_selected));
    let (first, total) = (selected - selected % PAGE_SIZE, incident.events.len());
    let rows = incident.events.iter().enumerate().skip(first).take(PAGE_SIZE);
    let turn = |label: &'static str, target: Option<usize>| {
        let onclick = target.map(|index| onselect.reform(move |_: MouseEvent| index));
        html! { <button type="button" class="button" disabled={target.is_none()} {onclick}>{ label }</button> }
    };
    html! {
        <section class="logs-events" aria-label="Events">
            <div class="logs-events-head">
                <h2>{ wording::event_count(incident) }</h2>
                <span>{ incident.protocol.map(wording::protocol).unwrap_or_default() }</span>
            </div>
            <ol ref={list}>{ for rows.map(|(index, event)| row(props, index, event)) }</ol>
            if total > PAGE_SIZE {
                <p class="button-row">
                    { turn("Earlier", first.checked_sub(1)) }
                    { turn("Later", Some(first + PAGE_SIZE).filter(|next| *next < total)) }
                </p>
            }
        </section>
    }
}

/// Scrolls the list to the selected event. The page itself does not scroll, so that the diagnosis stays visible.
fn reveal_selected(list: &Element) {
    let Ok(Some(row)) = list.query_selector(".is-selected") else { return };
    let (frame, row) = (list.get_bounding_client_rect(), row.get_bounding_client_rect());
    let distance = (row.bottom() - frame.bottom()).max(0.0).min(row.top() - frame.top());
    list.set_scroll_top(list.scroll_top() + distance as i32);
}

fn row(props: &SelectionProps, index: usize, event: &Event) -> Html {
    let (is_selected, is_certain) = (index == props.selected, event.candidates.is_empty());
    let chevron = if is_selected { Icon::Down } else { Icon::Forward };
    html! {
        <li key={index} class={classes!(severity(event.cause, is_certain), is_selected.then_some("is-selected"))}>
            <button type="button" aria-expanded={is_selected.to_string()} onclick={props.onselect.reform(move |_| index)}>
                <span class="logs-badge">{ index + 1 }</span>
                <span class="logs-event">{ &event.title }{ if is_certain { "" } else { " (not certain)" } }</span>
                <span class="logs-time">{ event.time_ms.map(wording::clock).unwrap_or_default() }</span>
                { chevron.html() }
            </button>
            { if is_selected { details(event) } else { Html::default() } }
        </li>
    }
}

fn details(event: &Event) -> Html {
    let (shown, folded) = event.evidence.split_at(event.evidence.len().min(SHOWN_LINES_MAX));
    let line = |line: &Evidence| {
        html! {
            <details><summary class="logs-line">
                <b>{ format!("{}:{}", line.file, line.line) }</b>
                <span class="logs-time">{ line.time_ms.map(wording::exact_clock).unwrap_or_default() }</span>
                <samp>{ &line.text }</samp>
            </summary></details>
        }
    };
    html! {
        <div class="logs-evidence">
            if !event.candidates.is_empty() {
                <p><b>{ wording::doubt(&event.candidates) }</b>{ " " }{ event.missing.clone().unwrap_or_default() }</p>
            }
            { for shown.iter().map(line) }
            if !folded.is_empty() {
                <details class="logs-folded">
                    <summary>{ units::count(folded.len(), "more line") }</summary>
                    { for folded.iter().map(line) }
                </details>
            }
        </div>
    }
}
