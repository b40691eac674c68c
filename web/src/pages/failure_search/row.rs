//! One finding: its faults, the button that plays it, and its remedy.

use engine::{InputError, Scenario};
use failures::{Finding, Kind, Remedy};
use ui::icons::{Icon, icon};
use units::count;
use yew::{Callback, Html, Properties, component, html};

/// Makes a remedy's changes in a scenario.
pub type Variation = Box<dyn Fn(&Scenario) -> Result<Scenario, InputError>>;

#[derive(Clone, PartialEq, Properties)]
pub struct RowProps {
    pub finding: Finding,
    pub is_kafka_bug: bool,
    pub is_open: bool,
    /// What to say while it has no remedy.
    pub without_remedy: &'static str,
    pub on_open: Callback<Option<Kind>>,
    pub on_watch: Callback<Finding>,
    pub on_apply: Callback<Variation>,
}

#[component]
pub fn Row(
    RowProps { finding, is_kafka_bug, is_open, without_remedy, on_open, on_watch, on_apply }: &RowProps,
) -> Html {
    let (kind, is_open, watched) = (finding.kind, *is_open, finding.clone());
    let result = match finding.faults.len() {
        _ if *is_kafka_bug => "Only by a Kafka bug".to_owned(),
        0 => "Found, no fault needed".to_owned(),
        faults => format!("Found, {}", count(faults, "fault")),
    };
    html! {
        <li data-kind={kind.name()}>
            <button type="button" class="finder-title" aria-expanded={is_open.to_string()}
                onclick={on_open.reform(move |_| (!is_open).then_some(kind))}>
                { Icon::Down.html() }<b>{ kind.title() }</b><span>{ result }</span>
            </button>
            if is_open {
                <div class="finder-finding" onfocusin={on_open.reform(move |_| Some(kind))}>
                    if !finding.faults.is_empty() {
                        <ol>{ for finding.faults.iter().map(|fault| html! { <li>{ &fault.sentence }</li> }) }</ol>
                    }
                    <p>{ &finding.description }</p>
                    <button type="button" class="button primary" onclick={on_watch.reform(move |_| watched.clone())}>
                        { icon("M5 3l8 5-8 5z") }{ "Watch" }
                    </button>
                    if let Some(remedy) = &finding.remedy { { offer(remedy, on_apply) } } else { <p>{ *without_remedy }</p> }
                </div>
            }
        </li>
    }
}

fn offer(remedy: &Remedy, on_apply: &Callback<Variation>) -> Html {
    let applied = remedy.clone();
    let onclick = on_apply.reform(move |_| -> Variation {
        let remedy = applied.clone();
        Box::new(move |scenario| remedy.apply(scenario))
    });
    let changes = Vec::from_iter(remedy.changes.iter().map(|change| change.text.as_str())).join(", ");
    html! {
        <div class="finder-remedy">
            <p>
                <b>{ "With " }<code>{ changes }</code>{ ": " }</b>
                { format!("not found in {}. {}", count(remedy.runs as usize, "run"), remedy.cost) }
            </p>
            <button type="button" class="button" {onclick}>{ "Apply" }</button>
        </div>
    }
}
