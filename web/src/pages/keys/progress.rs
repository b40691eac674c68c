//! What the lab is doing: a bar that can be cancelled, or one sentence about the last job.
//!
//! The button only asks the lab to cancel the job.

use yew::{Callback, Html, html};

use super::lab::{Lab, Phase, Step};
use super::{grouped, sentence};

/// The state of the lab. A screen reader hears `counted` when a job has ended.
pub fn progress(lab: &Lab, phase: &Phase, counted: &str) -> Html {
    let cancel = {
        let lab = lab.clone();
        Callback::from(move |_| lab.cancel())
    };
    let again = {
        let lab = lab.clone();
        Callback::from(move |_| lab.reread())
    };
    let body = match phase {
        Phase::Empty | Phase::NeedsEncoding(_) => Html::default(),
        Phase::Ready => html! { <p class="hidden-visually">{ counted }</p> },
        Phase::Working(step, progress) => html! {
            <div class="keys-working">
                <label for="keys-progress">{ format!("{} …", doing(*step)) }</label>
                <progress id="keys-progress" max={progress.total.to_string()} value={progress.done.to_string()} />
                <span class="mono" aria-hidden="true">{ format!("{} of {} {}", grouped(progress.done), grouped(progress.total), unit(*step)) }</span>
                <button class="button" onclick={cancel}>{ "Cancel" }</button>
            </div>
        },
        Phase::Cancelled(step) => html! {
            <p class="lab-note">
                { format!("{} was cancelled. The page still shows the previous results.", doing(*step)) }
                <button class="button" onclick={again}>{ "Read the keys again" }</button>
            </p>
        },
        Phase::Failed(error) => html! { <p class="lab-error">{ sentence(error) }</p> },
    };
    html! { <div class="keys-progress" role="status">{ body }</div> }
}

fn doing(step: Step) -> &'static str {
    match step {
        Step::Reading => "Reading",
        Step::Placing => "Hashing",
        Step::Sorting => "Sorting",
        Step::Writing => "Writing the file",
    }
}

fn unit(step: Step) -> &'static str {
    match step {
        Step::Reading => "bytes",
        Step::Placing | Step::Writing => "keys",
        Step::Sorting => "steps",
    }
}
