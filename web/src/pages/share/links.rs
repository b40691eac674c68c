//! What an author sends to a person or a class: a file, a link for readers, or a link to edit.

use embedding::reader_link;
use yew::{Html, html};

use super::Link;
use super::copying::CopyOffer;
use super::offer::SharedItem;
use super::saved_page::SavedPage;

/// What works now comes first: on a local site the file, and on a published one the link for readers.
pub fn offers(subject: &SharedItem, own: Option<&Link>) -> Html {
    let hosting = &subject.hosting;
    let is_local = hosting.is_local();
    let caveat = hosting.link_caveat();
    let file = html! { <SavedPage subject={subject.clone()} is_scorm=false is_primary={is_local} /> };
    let description = match subject.embed.get("lesson") {
        Some(_) if subject.embed.get("lesson-act").is_some() => "It opens only the chosen part of the lesson.",
        Some(_) => "It opens only the lesson, without the rest of the site.",
        None => "It opens only the figure, and hides the answers.",
    };
    let for_readers = html! {
        <CopyOffer title="Link for readers" {description} {caveat} is_primary={!is_local} disabled={!subject.is_ready}
            text={hosting.link(&reader_link::fragment(&subject.name(), &subject.embed.0))} />
    };
    let to_edit = to_edit(subject, own);
    html! {
        if is_local {
            { file }
            { hosting.needed_by("These links need a published site.", html! { <>{ for_readers }{ to_edit }</> }) }
        } else {
            { for_readers }
            { file }
            { to_edit }
        }
    }
}

/// The link for the author, which also opens a script that has an error.
pub fn to_edit(SharedItem { hosting, .. }: &SharedItem, own: Option<&Link>) -> Html {
    html! {
        if let Some(Link { fragment, title, opens }) = own {
            <CopyOffer title={*title} description={*opens} text={hosting.link(fragment)} caveat={hosting.link_caveat()} />
        }
    }
}
