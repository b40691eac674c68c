//! Says that a step waits for the terminal to download, and offers another try if that failed.

use yew::{Html, Properties, component, html};

use super::handle::{LessonHandle, Wait, use_lesson};

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct WaitingProps {
    pub guide: LessonHandle,
}

/// Empty unless a step waits for the terminal.
#[component]
pub fn Waiting(props: &WaitingProps) -> Html {
    let guide = props.guide.clone();
    match &use_lesson(&guide).wait {
        None | Some(Wait::Simulation) => Html::default(),
        Some(Wait::Terminal) => html! {
            <div key="loading" class="step-waiting" role="status">
                <p>{ "Loading the terminal …" }</p><progress aria-hidden="true" />
            </div>
        },
        Some(Wait::Failed(message)) => html! {
            <div key="failed" class="step-waiting step-problem" role="alert">
                <p>{ "This step needs the terminal. " }{ message }</p>
                <button type="button" class="button" onclick={move |_| guide.retry()}>{ "Try again" }</button>
            </div>
        },
    }
}
