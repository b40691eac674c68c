//! The progress of long work, with a button to cancel it.

use ui::dialog::Dialog;
use ui::session::{Rate, use_selector};
use yew::{Callback, Html, component, html};

use super::handle::{Playground, PlaygroundProps};

/// A modal dialog that is shown while long work is pending.
#[component]
pub fn ProgressDialog(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let progress = use_selector(playground, Rate::Frame, Playground::progress);
    let Some(progress) = progress else { return Html::default() };
    let playground = playground.clone();
    let cancel = Callback::from(move |()| playground.cancel());
    html! {
        <Dialog title={format!("Simulating {}", units::duration(progress.goal.0))} class="play-progress" onclose={cancel} close_label="Cancel">
            <progress aria-label="Progress" max="1000" value={progress.thousandths.to_string()} />
        </Dialog>
    }
}
