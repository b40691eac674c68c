//! What came before the text on screen: the learner's tries on a goal, and the text of earlier steps.

use player::{Prose, Try};
use yew::{Html, classes, html};

use super::handle::LessonHandle;
use crate::markdown;

/// The latest try comes first, because the list may be cut short.
pub fn tries(tries: &[Try]) -> Html {
    let row = |tried: &Try| {
        let cost = if tried.cost.is_empty() { String::new() } else { format!("(took {}) ", tried.cost) };
        html! {
            <li class={classes!(tried.is_met.then_some("met"), (!tried.is_judged).then_some("playing"))}>
                <span>{ &tried.label }{ " " }<small>{ cost }</small></span>
                <b>{ if tried.is_judged { tried.result.as_str() } else { "Playing…" } }</b>
            </li>
        }
    };
    html! { <ul class="goal-tries">{ for tries.iter().rev().map(row) }</ul> }
}

/// It fills the room that the step's text leaves in its column.
pub fn history(lesson: &LessonHandle, tried: &[Try]) -> Html {
    // Its words point at nothing, because the picture has moved on.
    let entry = |(heading, Prose { text, template, .. }): (&str, &Prose)| {
        html! { <div class="step-earlier"><b>{ heading }</b>{ markdown::caption(text, template, &[]) }</div> }
    };
    let earlier: Vec<Html> = lesson.read(|runner, _| runner.earlier_texts().into_iter().map(entry).collect());
    if earlier.is_empty() && tried.is_empty() {
        return Html::default();
    }
    html! {
        <div class="step-history">
            <div role="group" aria-label="So far" tabindex="0">
                if !tried.is_empty() { <p class="history-title">{ "Your tries" }</p>{ tries(tried) } }
                if !earlier.is_empty() { <p class="history-title">{ "Earlier" }</p> }
                { for earlier }
            </div>
        </div>
    }
}
