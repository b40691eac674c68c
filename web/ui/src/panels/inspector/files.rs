//! The way from a partition or a replica in the inspector to its files in the storage view.

use views::{Subject, View};
use yew::{Html, html};

use crate::session::Session;

/// A button that shows the files of `TOPIC-N` or `TOPIC-N@BROKER`. The storage view draws only the first run.
pub(super) fn files(session: &Session, side: usize, name: &str) -> Html {
    if side > 0 {
        return Html::default();
    }
    let (session, focus) = (session.clone(), name.to_owned());
    let onclick = move |_| {
        session.apply(|player| {
            player.set_subject(Subject { focus: Some(focus.clone()), ..player.subject().clone() });
            player.set_view(View::Storage);
        });
    };
    html! { <div class="inspector-part"><button type="button" class="button" {onclick}>{ "Show its files" }</button></div> }
}
