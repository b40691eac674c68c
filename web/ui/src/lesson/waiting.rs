//! Says that a step waits for the terminal or a view to download, and offers another try if that failed.

use yew::{Html, Properties, component, html};

use super::handle::{LessonHandle, Wait, use_lesson};
use crate::loading::parts::Part;

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct WaitingProps {
    pub lesson: LessonHandle,
}

/// Empty unless a step waits for a download.
#[component]
pub fn Waiting(props: &WaitingProps) -> Html {
    let lesson = props.lesson.clone();
    let name = |part: &Part| if *part == Part::Console { "terminal" } else { "picture" };
    match &use_lesson(&lesson).wait {
        None | Some(Wait::Simulation) => Html::default(),
        Some(Wait::Download(part)) => html! {
            <div key="loading" class="step-waiting" role="status">
                <p>{ format!("Loading the {} …", name(part)) }</p><progress aria-hidden="true" />
            </div>
        },
        Some(Wait::Failed(part, message)) => html! {
            <div key="failed" class="step-waiting step-problem" role="alert">
                <p>{ format!("This step needs the {}. ", name(part)) }{ message }</p>
                <button type="button" class="button" onclick={move |_| lesson.retry()}>{ "Try again" }</button>
            </div>
        },
    }
}
