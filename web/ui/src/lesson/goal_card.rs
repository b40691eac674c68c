//! Renders the box (card) for a goal, which is a task in a lesson, an exercise or a challenge. From top to bottom, the
//! card shows the situation, the task, the controls and the feedback.

use course::Move;
use engine::InputError;
use messages::{Language, tr};
use player::{CheckResult, GoalButton, GoalButtons, GoalPage, GoalState, Reply, Try};
use yew::{AttrValue, Callback, Html, MouseEvent, Properties, classes, component, html, use_effect_with, use_state_eq};

use super::caption::caption;
use crate::icons::Icon;
use crate::language::{use_author_tag, use_language};
use crate::loading::languages::spoken;

/// A press of one of the card's buttons.
pub struct Press {
    /// The id of the button's action.
    pub id: String,
    /// Shows the reason in the card if the action was rejected, or removes an earlier reason.
    pub onend: Callback<Option<InputError>>,
}

#[derive(PartialEq, Properties)]
pub struct GoalCardProps {
    pub goal: GoalPage,
    /// The explanation that replaces the feedback after the goal is met or its solution is shown.
    #[prop_or_default]
    pub explanation: Html,
    pub onpress: Callback<Press>,
    /// Called with the target of a `show:` link when the user hovers over the link or focuses it.
    #[prop_or_default]
    pub onhighlight: Callback<Option<AttrValue>>,
    /// The controls for settings.
    pub children: Html,
}

/// Renders a goal's card. Its DOM elements are reused during the attempt, so that no control loses the focus.
#[component]
pub fn GoalCard(props: &GoalCardProps) -> Html {
    let GoalCardProps { goal, explanation, onpress, onhighlight, children } = props;
    let (_language, author) = (use_language(), use_author_tag());
    let refusal = use_state_eq(|| None::<String>);
    let (outdated, refused, onpress) = (refusal.setter(), refusal.setter(), onpress.clone());
    use_effect_with(goal.buttons.clone(), move |_| outdated.set(None));
    let onend = Callback::from(move |error: Option<InputError>| refused.set(error.map(|error| error.to_string())));
    let onpress = onpress.reform(move |id| Press { id, onend: onend.clone() });
    let reply = goal.current_reply().map(|reply| match reply {
        Reply::Hint(text) => ("goal-hint", text),
        Reply::Mistake(text) => ("goal-reply", text),
        Reply::Progress(text) => ("goal-reply progress", text),
    });
    let lists_moves = !goal.shown.is_empty() && (goal.state == GoalState::Showing || goal.buttons.is_complete);
    html! {
        <div class={classes!("goal", goal.is_over().then_some("over"), goal.is_pending.then_some("pending"))}>
            <div class="goal-text" lang={author.clone()}>{ caption(&goal.text, onhighlight) }</div>
            <div class="goal-box">
                <div class="goal-target" aria-live="polite">
                    { task(goal, author) }
                    { checklist(&goal.checks) }
                    if let Some(clock) = &goal.clock { <div class="goal-clock">{ clock }</div> }
                </div>
                <div class="goal-controls">{ children.clone() }{ buttons(goal, &onpress) }</div>
                <div class="goal-feedback" aria-live="polite">
                    if let Some(refusal) = &*refusal { <p class="field-error" role="alert" lang="en">{ refusal }</p> }
                    if lists_moves { <p class="goal-shown">{ spoken(&goal.shown.join(" → "), Language::current()) }</p> }
                    if let Some((class, text)) = reply { <div {class}>{ caption(&text, onhighlight) }</div> }
                    if goal.is_over() {
                        { explanation.clone() }
                    } else if goal.is_late {
                        <p class="goal-reply">{ tr!("Time is up. Try again.") }</p>
                    }
                </div>
                if !goal.tries.is_empty() {
                    <details class="goal-fold" aria-live="off"><summary>{ tr!("Tries") }</summary>{ tries(&goal.tries) }</details>
                }
            </div>
        </div>
    }
}

/// Renders the Hint and "Try again" buttons when they apply. They belong next to the step's main button.
pub fn help(goal: &GoalPage, onhint: Callback<MouseEvent>, onretry: Callback<MouseEvent>) -> Html {
    html! {
        <>
            if goal.has_hint && goal.state == GoalState::Open {
                <button type="button" class="button step-hint" onclick={onhint}>{ tr!("Hint") }</button>
            }
            if goal.has_acted || goal.is_over() {
                <button type="button" class="button step-retry" onclick={onretry}>{ tr!("Try again") }</button>
            }
        </>
    }
}

/// Renders the task, with a circle that shows a check mark after the goal has ended.
fn task(goal: &GoalPage, author: Option<AttrValue>) -> Html {
    let state = match goal.state {
        GoalState::Open => tr!("Your turn"),
        GoalState::Showing => tr!("One solution"),
        GoalState::Met => tr!("Goal met"),
        GoalState::Shown => tr!("Solution shown"),
    };
    html! {
        <h2 class={classes!("goal-task", goal.is_over().then_some("met"))}>
            <small>{ state }{ " " }</small><i class="goal-ring">{ Icon::Done.html() }</i><span lang={author} dir="auto">{ &goal.task }</span>
        </h2>
    }
}

pub fn checklist(checks: &[CheckResult]) -> Html {
    let line = |CheckResult { text, found, is_met }: &CheckResult| {
        html! {
            <li class={classes!(is_met.then_some("met"))}>
                { if *is_met { Icon::Done.html() } else { Icon::Close.html() } }
                <span class="hidden-visually">{ if *is_met { tr!("Met:" as "condition") } else { tr!("Not met:" as "condition") } }{ " " }</span>
                <span>{ text }{ " " }</span><b>{ found }</b>
            </li>
        }
    };
    html! { if !checks.is_empty() { <ul class="goal-checks">{ for checks.iter().map(line) }</ul> } }
}

/// Renders the action buttons. CSS hides a button if its action is easy to reach in the picture. The Wait button is
/// never hidden.
fn buttons(goal: &GoalPage, onpress: &Callback<String>) -> Html {
    let GoalButtons { row, is_essential, is_essential_on_laptop, is_complete } = &goal.buttons;
    let button = |GoalButton { id, label, target, is_possible }: &GoalButton| {
        let is_wait = Move::read(id) == Move::Wait;
        let class = classes!("button", is_wait.then_some("goal-wait"), goal.hints_at(id).then_some("hinted"));
        let (id, name) = (id.clone(), (*is_complete && !target.is_empty()).then(|| format!("{target}: {label}")));
        let onclick = is_possible.then(|| onpress.reform(move |_: MouseEvent| id.clone()));
        html! {
            <button type="button" {class} aria-label={name} aria-disabled={(!is_possible).then_some("true")} {onclick}>
                { spoken(label, Language::current()) }if !is_complete { { " " }<b>{ target }</b> }
            </button>
        }
    };
    let of_target =
        |same: &[GoalButton]| html! { <div><b>{ &same[0].target }</b><div>{ for same.iter().map(button) }</div></div> };
    let (class, moves): (_, Html) = if *is_complete {
        (classes!("goal-moves"), row.chunk_by(|one, next| one.target == next.target).map(of_target).collect())
    } else {
        let (on_phone, on_laptop) =
            (is_essential.then_some("essential"), is_essential_on_laptop.then_some("on-laptop"));
        (classes!("goal-buttons", on_phone, on_laptop), row.iter().map(button).collect())
    };
    html! { if !row.is_empty() { <div {class} role="group" aria-label={tr!("Actions")}>{ moves }</div> } }
}

/// Renders the learner's attempts. The latest comes first, because the list may be truncated.
pub fn tries(tries: &[Try]) -> Html {
    let row = |tried: &Try| {
        html! {
            <li class={classes!(tried.is_met.then_some("met"), (!tried.is_judged).then_some("playing"))}>
                <span>{ &tried.label }{ " " }</span>
                <b>{ if tried.is_judged { tried.result.as_str() } else { tr!("Playing…") } }</b>
            </li>
        }
    };
    html! { <ul class="goal-tries">{ for tries.iter().rev().map(row) }</ul> }
}
