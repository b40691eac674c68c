//! The result of the last action: a line beside the time bar's track, or a message over the picture if something went wrong.

use std::rc::Rc;

use picture::{Action, ViewChange};
use playground::hints::{self, Hint};
use playground::{Report, WhatIf, Workbench};
use ui::controls::{Choice, Select};
use ui::figure::sheet;
use ui::icons::Icon;
use ui::session::{Rate, use_selector};
use yew::{AttrValue, Callback, Html, component, html, use_effect_with};

use super::focus;
use super::handle::{Playground, PlaygroundProps};

/// The maximum number of names in the focus picker.
const FOCI_MAX: usize = 200;

fn report(playground: &Playground) -> Report {
    playground.read(Workbench::report).unwrap_or_default()
}

/// The report of the last action, followed by the tour's next step. Other hints show only while there is no report.
#[component]
pub fn StatusLine(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let (report, hint) =
        use_selector(playground, Rate::Table, |playground| (report(playground), playground.read(hints::hint)));
    use_effect_with((), |()| {
        if let Some(document) = web_sys::window().and_then(|window| window.document()) {
            sheet::adopt(&document, "hints", pointing_rules);
        }
    });
    let said = match report {
        Report { is_problem: true, .. } => String::new(),
        Report { line, details, .. } => format!("{line} {}", details.join("; ")).trim_end().to_owned(),
    };
    let (line, step, control) = match hint {
        Some(Hint::Step { text, control }) => (said, text, Some(control)),
        Some(Hint::Advice(advice)) if said.is_empty() => (advice, "", None),
        _ => (said, "", None),
    };
    let title = format!("{line} {step}").trim().to_owned();
    html! {
        <p class="play-status" role="status" {title} data-points-at={control}>
            if !line.is_empty() { <span>{ line }{ " " }</span> }
            if !step.is_empty() { <b>{ step }</b> }
        </p>
    }
}

/// Returns the rules that outline the control that the status line points at. They outlive the control's element.
fn pointing_rules() -> String {
    let rule =
        |id| format!(r#".play:has([data-points-at="{id}"]) [data-control="{id}"] {{ --hint-color: var(--accent) }}"#);
    hints::controls().map(rule).collect()
}

/// Chooses the topic, group or producer that the view is about.
#[component]
pub fn FocusPicker(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let (names, focus) = use_selector(playground, Rate::Speech, |playground| {
        playground.read(|_, player| {
            (player::focus_names(player.timeline(0)), player.subject().focus.clone().unwrap_or_default())
        })
    });
    let mut names: Vec<&String> = names.iter().filter(|name| !name.starts_with("__") && **name != focus).collect();
    // On a large cluster, leave out the partitions.
    if names.len() > FOCI_MAX {
        names.retain(|name| name.rsplit_once('-').is_none_or(|(_, number)| number.parse::<u32>().is_err()));
        names.truncate(FOCI_MAX);
    }
    names.extend((!focus.is_empty()).then_some(&focus));
    names.sort();
    let named = names.into_iter().map(|name| Choice::new(name.clone(), name.clone()));
    let choices: Rc<[Choice]> = [Choice::new("", "Automatic")].into_iter().chain(named).collect();
    let playground = playground.clone();
    let onselect = Callback::from(move |name: AttrValue| {
        playground.report(
            playground
                .update(|bench, player| bench.perform(player, &Action::View(ViewChange::Focus(name.to_string())))),
        );
    });
    html! { <Select legend="Focus" {choices} selected={focus} {onselect} /> }
}

/// Offers to compare the run with another one that shows what Kafka has refused to do.
fn what_if_button(playground: &Playground, WhatIf { label, side }: WhatIf) -> Html {
    let playground = playground.clone();
    let onclick = move |_| {
        playground.report(playground.update(|bench, player| bench.compare(player, Some(side.clone()))));
        // The button disappears with the report.
        focus::move_to(focus::MORE_TOOLS);
    };
    html! { <button type="button" class="text-link" {onclick}>{ label }</button> }
}

/// Refusals, and notices about what was opened. They stay until they are dismissed.
#[component]
pub fn Problems(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let (problem, notices) = use_selector(playground, Rate::Table, |playground| {
        (
            Some(report(playground)).filter(|report| report.is_problem),
            playground.read(|bench, _| bench.notices().to_vec()),
        )
    });
    let playground = playground.clone();
    html! {
        <div class="play-problems" role="status">
            if problem.is_some() || !notices.is_empty() {
                <div class="play-problem-list" tabindex="0">
                    if let Some(Report { line, details, what_if, .. }) = problem {
                        <p class="field-error">{ line }</p>
                        if !details.is_empty() { <ul>{ for details.iter().map(|detail| html! { <li>{ detail }</li> }) }</ul> }
                        if let Some(what_if) = what_if { { what_if_button(&playground, what_if) } }
                    }
                    { for notices.iter().map(|notice| html! { <p>{ notice }</p> }) }
                </div>
                <button type="button" class="icon" aria-label="Dismiss" onclick={move |_| playground.update(|bench, _| bench.dismiss())}>
                    { Icon::Close.html() }
                </button>
            }
        </div>
    }
}
