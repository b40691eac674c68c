//! The command that a lesson's step ran and what it printed, below the picture.
//!
//! A goal lets the learner edit the command.

use std::cell::RefCell;
use std::rc::Rc;

use player::{GoalState, LessonRunner, Player};
use web_sys::HtmlTextAreaElement;
use yew::{Callback, Html, InputEvent, KeyboardEvent, Properties, TargetCast, component, html, use_memo};

use super::handle::{LessonHandle, use_lesson};
use crate::panels::printed::Printed;
use crate::session::{Rate, Session, use_selector};

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct StepCommandProps {
    pub lesson: LessonHandle,
    /// A panel has its place. What was typed is kept meanwhile.
    #[prop_or_default]
    pub is_covered: bool,
}

/// Empty on a step that is not about a command. The command and its output scroll separately, so that a long one never
/// hides the other.
#[component]
pub fn StepCommand(StepCommandProps { lesson, is_covered }: &StepCommandProps) -> Html {
    let state = use_lesson(lesson);
    let latest = |session: &Session| session.read(|player| player.terminal.transcript().last().cloned());
    let entry = use_selector(lesson.session(), Rate::Table, latest);
    let given = state.page.goal.as_ref().and_then(|goal| goal.command.clone());
    let typed = use_memo(given, |given| RefCell::new(given.clone().unwrap_or_default()));
    if *is_covered {
        return Html::default();
    }
    let is_shown =
        state.page.step.as_ref().is_some_and(|step| lesson.read(|runner, _| runner.act().shows_command(step)));
    let goal = state.page.goal.as_ref().filter(|goal| matches!(goal.state, GoalState::Open | GoalState::Met));
    let is_stale = state.page.goal.as_ref().is_some_and(|goal| goal.is_output_stale);
    let entry = entry.filter(|_| is_shown && !is_stale && goal.is_none_or(|goal| goal.has_acted));
    let (key, command) = match (goal.and_then(|goal| goal.command.clone()), &entry) {
        (Some(line), _) => (line, editor(lesson, typed)),
        (None, Some(entry)) => {
            let line = entry.line.strip_prefix("$ ").unwrap_or(&entry.line).trim();
            let prompt = html! { <p class="prompt"><u>{ "$ " }</u>{ line }</p> };
            (entry.number.to_string(), html! { <div role="group" aria-label="Command" tabindex="0">{ prompt }</div> })
        }
        (None, None) => return Html::default(),
    };
    let mut output: Vec<Html> = Vec::new();
    for (is_error, text) in entry.iter().flat_map(|entry| entry.output.iter()) {
        // Kafka's tools often start with an empty line, for which a goal has no room.
        let text = if goal.is_some() && output.is_empty() { text.trim_start_matches('\n') } else { text };
        if !text.is_empty() {
            output.push(html! { <Printed is_error={*is_error} text={text.to_owned()} /> });
        }
    }
    html! {
        <div {key} class="terminal step-command" lang="en">
            { command }
            if entry.is_some() {
                <div role="group" aria-label="Output" tabindex="0">
                    if output.is_empty() { <p class="empty">{ "(no output)" }</p> } else { { for output } }
                </div>
            }
        </div>
    }
}

/// A goal's command line. Enter runs it, and what was typed stays for the next try.
fn editor(lesson: &LessonHandle, typed: Rc<RefCell<String>>) -> Html {
    let (value, lesson, line) = (typed.borrow().clone(), lesson.clone(), typed.clone());
    let run = Callback::from(move |()| {
        let line = line.borrow().clone();
        lesson.apply_in_slices(async move |runner: &mut LessonRunner, player: &mut Player| {
            runner.run_line_in_slices(player, &line).await;
        });
    });
    let onenter = run.filter_reform(|event: KeyboardEvent| {
        (event.key() == "Enter" && !event.shift_key()).then(|| event.prevent_default())
    });
    let oninput =
        move |event: InputEvent| drop(typed.replace(event.target_unchecked_into::<HtmlTextAreaElement>().value()));
    html! {
        <div class="goal-command">
            <textarea aria-label="Command" rows="3" spellcheck="false" autocapitalize="off" {value} {oninput}
                onkeydown={move |event| _ = onenter.emit(event)} />
            <button type="button" class="button primary" onclick={run.reform(|_| ())}>{ "Run" }</button>
        </div>
    }
}
