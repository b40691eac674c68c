//! Offers the figure as one web page, or as a SCORM package that holds such a page.

use embedding::article::PageText;
use ui::figure::export::download_icon;
use yew::{Html, Properties, classes, component, html, use_effect_with, use_node_ref};

use super::offer::{SharedItem, offer};

#[derive(PartialEq, Properties)]
pub struct SavedPageProps {
    pub subject: SharedItem,
    pub is_scorm: bool,
    pub is_primary: bool,
}

/// `web/article/download.js` handles the click, and writes its progress into the empty status line.
#[component]
pub fn SavedPage(SavedPageProps { subject, is_scorm, is_primary }: &SavedPageProps) -> Html {
    let text = subject.language.map(PageText::new);
    let content = serde_json::json!({
        "isScorm": is_scorm,
        "title": subject.name(),
        "attributes": subject.embed.0,
        "text": text,
        "source": subject.source,
    });
    let disabled = !subject.is_ready || subject.language.is_none();
    let class = classes!("button", is_primary.then_some("primary"));
    let label = if *is_scorm { "Save SCORM package" } else { "Save as web page" };
    let button = html! { <button type="button" {class} data-save={content.to_string()} {disabled}>{ download_icon() }{ label }</button> };
    // The status of an earlier file would seem to describe this one.
    let status = use_node_ref();
    use_effect_with((status.clone(), content), |(status, _)| {
        status.get().iter().for_each(|status| status.set_text_content(None));
    });
    let below = html! { <p class="hint" role="status" ref={status}></p> };
    let size = if cfg!(feature = "split") {
        html! { { "It is a few megabytes, and also works offline." } }
    } else {
        html! { <>{ "It works offline. " }<a href="#/docs/development?section=the-development-server" target="_blank">{ "Make it smaller" }</a>{ "." }</> }
    };
    if *is_scorm {
        let description = html! {
            if subject.is_graded {
                { "It reports the score of " }<a href="#/docs/homework" target="_blank">{ "graded homework" }</a>{ "." }
            } else {
                { "It reports completion. Only " }<a href="#/docs/homework" target="_blank">{ "questions and goals" }</a>{ " have a score." }
            }
        };
        offer("A package that needs no hosting", description, button, below)
    } else {
        offer("One file that needs no hosting", size, button, below)
    }
}
