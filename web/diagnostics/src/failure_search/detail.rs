//! Shows the selected result of the failure search, with an explanation, a replay button and a fix.

use std::rc::Rc;

use failures::{Finding, Remedy};
use import::fix::{Line, Mark};
use setup_check::{Cause, Setup, Verdict};
use setup_presentation::cards::Edit;
use setup_presentation::paths::short_place;
use setup_presentation::verdicts::Status;
use ui::icons::icon;
use yew::{AttrValue, Callback, Html, Properties, component, html, use_memo, use_state_eq};

use super::strip::strip;
use super::value::OnEdit;

#[derive(Clone, PartialEq, Properties)]
pub struct DetailProps {
    pub setup: Rc<Setup>,
    pub verdict: Verdict,
    pub status: Status,
    pub causes: Vec<Cause>,
    /// The text to show if no fix has been found for the failure.
    pub without_remedy: AttrValue,
    /// A note about the failures that the search can miss.
    pub caveat: AttrValue,
    pub on_edit: OnEdit,
    pub on_watch: Callback<Finding>,
    /// Called when a fix is applied. Defaults to `on_edit`.
    pub on_apply: Option<Callback<Remedy>>,
    /// Called after "Try it" is pressed, so that the focus can move before that button disappears.
    pub on_tried: Callback<()>,
    pub on_focus: Callback<()>,
}

#[component]
pub fn Detail(props: &DetailProps) -> Html {
    let DetailProps { verdict, status, without_remedy, caveat, on_watch, on_focus, .. } = props;
    let finding = verdict.finding.as_ref();
    let tried = verdict.tried.as_ref().map(|tried| format!("{}.", tried.trim_end_matches('.')));
    let reason =
        Vec::from_iter(tried.filter(|_| *status == Status::NotFound).into_iter().chain(verdict.reason.clone()));
    let (headline, paragraphs) = match (status, finding.map(|finding| &finding.story)) {
        (Status::Searching, _) => {
            ("Searching…", vec!["The result appears when all simulation runs have finished.".to_owned()])
        }
        (Status::Found | Status::Normal, Some(story)) => {
            (story.headline.as_str(), [vec![story.cause.clone()], reason].concat())
        }
        (_, Some(story)) => {
            (verdict.summary.as_str(), [reason, vec![format!("{}. {}", story.headline, story.cause)]].concat())
        }
        (Status::NotFound, None) => (verdict.summary.as_str(), [reason, vec![caveat.to_string()]].concat()),
        (_, None) => (verdict.summary.as_str(), reason),
    };
    html! {
        <div class="setup-detail" onfocusin={on_focus.reform(|_| ())}>
            <div class="setup-story">
                <h3>{ headline }</h3>
                if let Some(finding) = finding.cloned() {
                    <button type="button" class="button primary" onclick={on_watch.reform(move |_| finding.clone())}>
                        { icon("M5 3l8 5-8 5z") }{ "Watch" }
                    </button>
                }
                { for paragraphs.into_iter().map(|paragraph| html! { <p>{ paragraph }</p> }) }
                { affected(&props.causes, &props.setup) }
            </div>
            if let Some(finding) = finding {
                { strip(&finding.story.strip) }
                if finding.remedy.is_some() {
                    <Fix ..props.clone() />
                } else {
                    <div class="setup-unfixed"><p>{ &finding.description }</p><b>{ without_remedy }</b></div>
                }
            }
        </div>
    }
}

/// Lists all affected clients in the user's files. The explanation describes only one of them.
fn affected(causes: &[Cause], setup: &Setup) -> Html {
    let mut clients = Vec::from_iter(causes.iter().flat_map(|cause| &cause.clients));
    clients.sort_by_key(|(owner, _)| owner);
    clients.dedup_by_key(|(owner, _)| owner);
    let names = Vec::from_iter(clients.into_iter().filter_map(|(owner, place)| {
        Some(format!("{} ({})", owner.name(), short_place(place.as_ref()?, &setup.origins().files)))
    }));
    html! { if !names.is_empty() { <p>{ format!("This affects {}.", units::list(names)) }</p> } }
}

#[component]
fn Fix(props: &DetailProps) -> Html {
    let DetailProps { setup, verdict, on_edit, on_apply, on_tried, .. } = props.clone();
    let error = use_state_eq(|| None::<String>);
    let lines =
        use_memo(verdict.finding.clone(), |finding| Vec::from_iter(finding.iter().flat_map(|it| setup.fix(it))));
    let Some(finding) = verdict.finding else { return Html::default() };
    let Some(remedy) = finding.remedy.clone() else { return Html::default() };
    let (label, applied, refusal) =
        (if on_apply.is_some() { "Apply" } else { "Try it" }, remedy.clone(), error.setter());
    let starts_new_run = on_apply.is_some();
    let onclick = move |_| match &on_apply {
        Some(on_apply) => on_apply.emit(applied.clone()),
        None => match on_edit.emit(Edit::TryRemedy(Box::new(finding.clone()))) {
            Ok(()) => on_tried.emit(()),
            Err(reason) => refusal.set(Some(reason.to_string())),
        },
    };
    html! {
        <div class="setup-fix">
            <div>
                <b>{ "Fix: " }{ &remedy.title }</b>
                <p>{ &remedy.summary }</p>
                <button type="button" class="button" {onclick}>{ label }</button>
                if starts_new_run { <p class="hint">{ "Apply starts a new run of your playground with this fix." }</p> }
                if !remedy.cost.is_empty() { <details><summary>{ "What it costs" }</summary><p>{ &remedy.cost }</p></details> }
                if let Some(reason) = &*error { <p class="field-error" role="alert">{ reason }</p> }
            </div>
            <pre tabindex="0" role="group" aria-label="The change">{ for lines.iter().map(|line| diff_line(line, &setup)) }</pre>
        </div>
    }
}

fn diff_line(line: &Line, setup: &Setup) -> Html {
    let (tag, sign) = match line.mark {
        Mark::Context => ("span", "  "),
        Mark::Removed => ("del", "- "),
        Mark::Added => ("ins", "+ "),
    };
    let place = line.place.as_ref();
    let short = place.map(|place| short_place(place, &setup.origins().files)).unwrap_or_default();
    html! {
        <@{tag}>
            <small title={place.map(ToString::to_string)}>{ short }</small>
            <span>{ sign }</span><code>{ &line.text }</code>
        </@>
    }
}
