//! Offers the figure as one web page, or as a SCORM package that holds such a page.

use course::Severity;
use embedding::article::PageText;
use embedding::draft::checking::Response;
use playground::embed::Embed;
use ui::figure::export::download_icon;
use yew::{Callback, Html, Properties, classes, component, hook, html, use_effect_with, use_node_ref, use_state_eq};

use super::offer::{Subject, offer};
use crate::pages::play::Checker;

#[derive(PartialEq, Properties)]
pub struct SavedPageProps {
    pub subject: Subject,
    pub is_scorm: bool,
    pub is_primary: bool,
}

/// `web/article/download.js` handles the click, and writes its progress into the empty status line.
#[component]
pub fn SavedPage(SavedPageProps { subject, is_scorm, is_primary }: &SavedPageProps) -> Html {
    let verdict = use_verdict(&subject.embed);
    let text = subject.language.map(PageText::new);
    let content =
        serde_json::json!({ "isScorm": is_scorm, "title": subject.title, "attributes": subject.embed.0, "text": text });
    let disabled = !subject.is_ready || subject.language.is_none() || verdict != Some(Ok(()));
    let class = classes!("button", is_primary.then_some("primary"));
    let label = if *is_scorm { "Save SCORM package" } else { "Save as web page" };
    let button = html! { <button type="button" {class} data-save={content.to_string()} {disabled}>{ download_icon() }{ label }</button> };
    // The status of an earlier file would seem to describe this one.
    let status = use_node_ref();
    use_effect_with((status.clone(), content), |(status, _)| {
        status.get().iter().for_each(|status| status.set_text_content(None));
    });
    let below = html! {
        <>
            if let Some(Err(message)) = verdict { <p class="field-error" role="alert">{ message }</p> }
            <p class="hint" role="status" ref={status}></p>
        </>
    };
    let size = if cfg!(feature = "split") {
        html! { { "It is a few megabytes, and also works offline." } }
    } else {
        html! { <>{ "It works offline. " }<a href="#/docs/development?section=the-development-server" target="_blank">{ "Make it smaller" }</a>{ "." }</> }
    };
    if *is_scorm {
        let description = html! { <>{ "It reports the score of " }<a href="#/docs/homework" target="_blank">{ "graded homework" }</a>{ "." }</> };
        offer("A package that needs no hosting", description, button, below)
    } else {
        offer("One file that needs no hosting", size, button, below)
    }
}

/// As with `logarium bundle`, a figure must pass its check. The result is `None` while the check runs.
#[hook]
fn use_verdict(embed: &Embed) -> Option<Result<(), String>> {
    let verdict = use_state_eq(|| None);
    let setter = verdict.setter();
    use_effect_with(embed.clone(), move |embed| {
        let mut checker = Checker::default();
        setter.set(embed.get("figure").is_none().then_some(Ok(())));
        let on_response = Callback::from(move |response| {
            if let Response::Problems(problems) = response {
                let error = problems.into_iter().find(|problem| problem.severity == Severity::Error);
                setter.set(Some(error.map_or(Ok(()), |error| Err(error.message))));
            }
        });
        if let Some(text) = embed.get("figure") {
            checker.check(text, on_response);
        }
        move || drop(checker)
    });
    (*verdict).clone()
}
