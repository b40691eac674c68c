//! The command that a lesson's step ran and what it printed, below the picture.
//!
//! It only displays text, so it does not wait for the terminal's code.

use yew::{Html, Properties, component, html};

use super::handle::{LessonHandle, use_lesson};
use crate::ui::panels::printed::Printed;
use crate::ui::session::{Rate, Session, use_selector};

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct StepCommandProps {
    pub guide: LessonHandle,
}

/// Empty on a step that is not about a command. The command and its output scroll separately, so that a long one never
/// hides the other.
#[component]
pub fn StepCommand(StepCommandProps { guide }: &StepCommandProps) -> Html {
    let state = use_lesson(guide);
    let latest = |session: &Session| session.read(|player| player.terminal.transcript().last().cloned());
    let entry = use_selector(guide.session(), Rate::Table, latest);
    let is_shown =
        state.page.step.as_ref().is_some_and(|step| guide.read(|runner, _| runner.act().shows_command(step)));
    let Some(entry) = entry.filter(|_| is_shown) else { return Html::default() };
    let line = entry.line.strip_prefix("$ ").unwrap_or(&entry.line).trim();
    let printed = entry.output.iter().filter(|(_, text)| !text.is_empty());
    let output: Vec<Html> =
        printed.map(|(is_error, text)| html! { <Printed is_error={*is_error} text={text.clone()} /> }).collect();
    html! {
        <div key={entry.number} class="terminal step-command">
            <div role="group" aria-label="Command" tabindex="0"><p class="prompt"><u>{ "$ " }</u>{ line }</p></div>
            <div role="group" aria-label="Output" tabindex="0">
                if output.is_empty() { <p class="empty">{ "(no output)" }</p> } else { { for output } }
            </div>
        </div>
    }
}
