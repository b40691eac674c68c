//! Draws a small diagram of a failure. It shows the records from left to right, and the faults that affected them.

use failures::{Beat, Mark, RecordState};
use ui::icons::Icon;
use yew::{Html, classes, html};

pub fn strip(beats: &[Beat]) -> Html {
    html! { <ol class="setup-strip" aria-label="What happens">{ for beats.iter().map(beat) }</ol> }
}

fn beat(beat: &Beat) -> Html {
    match beat {
        Beat::Record { label, state, marks } => {
            let state = match state {
                RecordState::Intact => None,
                RecordState::Missing => Some("is-missing"),
                RecordState::Harmed => Some("is-harmed"),
            };
            html! { <li class={classes!("setup-record", state)}><b>{ label }</b><div>{ for marks.iter().map(mark) }</div></li> }
        }
        Beat::Fault(label) => html! { <li class="setup-fault">{ Icon::Command.html() }{ label }</li> },
        Beat::Recovery(label) => html! { <li class="setup-recovery">{ label }{ Icon::Forward.html() }</li> },
    }
}

fn mark(mark: &Mark) -> Html {
    match mark {
        Mark::Note(label) => html! { <span class="setup-pin">{ label }</span> },
        Mark::Fault(label) => html! { <span class="setup-fault">{ Icon::Command.html() }{ label }</span> },
    }
}
