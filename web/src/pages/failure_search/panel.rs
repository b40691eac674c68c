//! The search's progress, a row for each kind of failure, and what was assumed.

use std::rc::Rc;

use engine::Scenario;
use failures::{Finding, Kind, Options, Phase, Progress};
use ui::controls::{Choice, Select};
use units::count;
use yew::{AttrValue, Callback, Html, Properties, UseStateHandle, component, html, use_effect_with, use_state};

use super::job::{Job, use_job};
use super::row::{Row, Variation};

#[derive(Clone, PartialEq, Properties)]
pub struct PanelProps {
    pub setup: Rc<Scenario>,
    /// Whether a finding is playing, for which the search slows down.
    pub gives_way: bool,
    /// Takes the worst finding when all schedules have run, unless the user has turned to one.
    pub on_result: Option<Callback<Finding>>,
    pub on_watch: Callback<Finding>,
    pub on_apply: Callback<Variation>,
}

/// Searches for as long as it is mounted.
#[component]
pub fn Panel(PanelProps { setup, gives_way, on_result, on_watch, on_apply }: &PanelProps) -> Html {
    let runs = use_state(|| Options::default().runs);
    let job = use_job(setup, *runs, *gives_way);
    let chosen = use_state(|| None::<(Rc<Scenario>, Option<Kind>)>);
    use_effect_with((on_result.is_some(), chosen.setter()), |(awaits_result, chosen)| {
        // The same setup may be pasted again after the user has turned to one of its findings.
        if *awaits_result {
            chosen.set(None);
        }
    });
    let is_chosen = chosen.as_ref().is_some_and(|(searched, _)| searched == setup);
    let ended = job.as_ref().ok().filter(|job| job.progress.phase != Phase::Searching && !is_chosen);
    let result = on_result.clone().zip(ended.and_then(|job| job.report.findings.first().cloned()));
    use_effect_with(result.is_some(), move |_| result.into_iter().for_each(|(take, finding)| take.emit(finding)));
    let job = match job {
        Ok(job) => job,
        Err(error) => return html! { <p class="finder-progress field-error" role="alert">{ error.to_string() }</p> },
    };
    let Job { progress, report, is_running, .. } = &job;
    // Until the user turns to a finding, the worst one is open.
    let open = match &*chosen {
        Some((_, kind)) if is_chosen => *kind,
        _ => report.findings.first().map(|finding| finding.kind),
    };
    let setup = Rc::clone(setup);
    let on_open = Callback::from(move |kind| chosen.set(Some((Rc::clone(&setup), kind))));
    let not_found = match progress.phase {
        Phase::Searching if *is_running => "Not found yet".to_owned(),
        _ => format!("Not found in {}", count(progress.runs as usize, "run")),
    };
    let kafka_bug = |kind| report.kafka_bugs.iter().find(|finding| finding.kind == kind);
    let without_remedy = |kind| match progress.phase {
        _ if kafka_bug(kind).is_some() => "No config change is tried for a bug in Kafka.",
        _ if kind == Kind::Unavailable => "No config change is tried for this, because enough faults stop any cluster.",
        Phase::Done => "No config change was found that prevents this.",
        _ if *is_running => "Looking for a config change…",
        _ => "Continue the search to look for a config change.",
    };
    let row = |kind: Kind| match report.finding(kind).or(kafka_bug(kind)) {
        Some(finding) => html! {
            <Row key={kind.name()} finding={finding.clone()} is_kafka_bug={kafka_bug(kind).is_some()} is_open={open == Some(kind)}
                without_remedy={without_remedy(kind)} on_open={&on_open} {on_watch} {on_apply} />
        },
        None => html! {
            <li key={kind.name()} data-kind={kind.name()} class="finder-title"><b>{ kind.title() }</b><span>{ &not_found }</span></li>
        },
    };
    html! {
        <>
            { progress_line(&job) }
            <p class="finder-configs">{ for report.configs.iter().map(|config| html! { <code>{ config }</code> }) }</p>
            <ul class="finder-rows">{ for Kind::ALL.map(row) }</ul>
            <div class="finder-notes">
                <p>{ &report.caveat }{ " " }<a href="#/docs/failure-search" target="_blank">{ "How the search works" }</a></p>
                { runs_picker(runs) }
                if !report.assumptions.is_empty() {
                    <h3>{ "Assumptions" }</h3>
                    <ul>{ for report.assumptions.iter().map(|sentence| html! { <li>{ sentence }</li> }) }</ul>
                }
            </div>
        </>
    }
}

fn runs_picker(runs: UseStateHandle<u32>) -> Html {
    let choices: Rc<[Choice]> =
        [Choice::new("100", "100"), Choice::new("1000", "1,000"), Choice::new("10000", "10,000")].into();
    let selected = runs.to_string();
    let onselect = move |value: AttrValue| value.parse().into_iter().for_each(|value| runs.set(value));
    html! { <Select legend="Fault schedules" {choices} {selected} {onselect} /> }
}

fn progress_line(Job { progress, report, is_running, toggle }: &Job) -> Html {
    let Progress { phase, runs, runs_max, remedy_runs, .. } = *progress;
    let schedules = count(runs as usize, "fault schedule");
    let (state, line) = match phase {
        Phase::Done => ("Finished", format!("Tried {schedules}. “Not found” is not a proof.")),
        _ if !is_running => ("Cancelled", format!("Cancelled after {schedules}.")),
        Phase::Searching => ("Searching", format!("Tried {schedules} so far…")),
        Phase::Remedies => ("Searching", format!("Trying a config change: {}…", count(remedy_runs as usize, "run"))),
    };
    let done = if phase == Phase::Searching { runs } else { remedy_runs };
    html! {
        <div class="finder-progress">
            <p>{ line }</p>
            <span class="hidden-visually" role="status">{ format!("{state}. Found {}.", count(report.findings.len() + report.kafka_bugs.len(), "failure")) }</span>
            if phase != Phase::Done {
                <progress class="engine" aria-label="Progress of the search" max={runs_max.to_string()} value={done.to_string()} />
                <button type="button" class="button" onclick={toggle.reform(|_| ())}>{ if *is_running { "Cancel" } else { "Continue" } }</button>
            }
        </div>
    }
}
