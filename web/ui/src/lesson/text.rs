//! The text of a step: a goal, what to watch, or the result, with notes on which run it describes.

use messages::tr;
use player::{GoalState, Page};
use yew::{AttrValue, Callback, Html, classes, html};

use super::caption::{Caption, caption};
use super::goal;
use super::handle::{LessonHandle, Move};
use super::question::{former_verdict, verdict};

/// Says that going on has undone the learner's changes.
pub fn return_note(page: &Page) -> Html {
    let note = page.difference.as_deref().unwrap_or(tr!("The lesson's own run is restored."));
    html! { if page.has_undone { <p class="step-note step-returned">{ note }</p> } }
}

/// `author` is the `lang` attribute for the teacher's own text.
pub fn text(
    lesson: &LessonHandle,
    page: &Page,
    onhighlight: &Callback<Option<AttrValue>>,
    author: Option<&AttrValue>,
) -> Html {
    let body = match (&page.goal, &page.watch) {
        (Some(goal), _) => goal::card(lesson, goal, result(lesson, page, onhighlight, author), onhighlight),
        (None, Some(watch)) => html! { <div class="step-watch">{ caption(watch, onhighlight) }</div> },
        (None, None) => result(lesson, page, onhighlight, author),
    };
    html! {
        <div key="text">
            { return_note(page) }
            { body }
            if !page.configs.is_empty() {
                <p class="step-configs">for config in &page.configs { { config_chip(config) } }</p>
            }
            if let Some(problem) = &page.problem { <p class="step-problem" role="status">{ problem }</p> }
        </div>
    }
}

/// A config that is too long for one line breaks before its value.
fn config_chip(config: &str) -> Html {
    let (name, value) = config.split_at(config.find('=').map_or(0, |equals| equals + 1));
    html! { <code>{ name }<wbr />{ value }</code> }
}

fn result(
    lesson: &LessonHandle,
    page: &Page,
    onhighlight: &Callback<Option<AttrValue>>,
    author: Option<&AttrValue>,
) -> Html {
    let is_met = page.goal.as_ref().is_some_and(|goal| goal.state == GoalState::Met);
    html! {
        <div class={classes!("step-result", page.has_diverged.then_some("diverged"))}>
            if page.has_diverged {
                <p class="step-note step-detour">
                    { if is_met { tr!("This text describes another run.") } else { tr!("This text describes the lesson's run.") } }{ " " }
                    <button type="button" class="step-reset" aria-label={tr!("Return to the lesson's run")}
                        onclick={lesson.move_handler(Move::Reset)}>{ tr!("Return" as "button") }</button>
                </p>
            }
            if !page.heading.is_empty() { <h2 lang={author.cloned()}>{ &page.heading }</h2> }
            <>{ for page.verdict.iter().map(|id| lesson.read(|runner, _| verdict(runner, id))) }</>
            <>{ for page.former_questions.iter().map(|asked| lesson.read(|runner, _| former_verdict(runner, asked))) }</>
            <Caption text={page.text.clone()} template={page.template.clone()} tones={page.tones.clone()} {onhighlight} />
        </div>
    }
}
