//! The offers that show the figure in a frame: an iframe for a learning platform, and a plain address.

use yew::{Html, component, html};

use super::copying::CopyOffer;
use super::offer::{SharedItem, SubjectProps};
use super::ruler::use_frame_height;
use super::saved_page::SavedPage;

/// The URL length above which many servers reject a request.
const ADDRESS_BYTES_MAX: usize = 8_000;

pub fn for_platform(subject: &SharedItem) -> Html {
    let iframe = html! { <Iframe subject={subject.clone()} /> };
    html! {
        <>
            <SavedPage subject={subject.clone()} is_scorm=true is_primary=true />
            { subject.hosting.needed_by("An iframe needs a published site.", iframe) }
        </>
    }
}

#[component]
fn Iframe(SubjectProps { subject }: &SubjectProps) -> Html {
    let (measured, ruler) = use_frame_height(&subject.embed, true);
    let text = iframe(subject, measured.unwrap_or(subject.embed.reserved_height()));
    let description = length_warning(subject).unwrap_or("Paste it into the HTML view of a page. It reports no score.");
    let caveat = subject.hosting.advice(&text);
    let disabled = !subject.is_ready || measured.is_none();
    html! { <><CopyOffer title="Iframe" {description} {text} {caveat} {disabled} />{ ruler }</> }
}

/// The address of the frame, for tools that take no markup.
#[component]
pub fn Address(SubjectProps { subject }: &SubjectProps) -> Html {
    let (measured, ruler) = use_frame_height(&subject.embed, true);
    let text = address(subject);
    let mut description = "Paste it where the tool asks what to embed.".to_owned();
    description.extend(measured.map(|height| format!(" Make the frame {height} px high.")));
    let description = length_warning(subject).map_or(description, str::to_owned);
    let caveat = subject.hosting.advice(&text);
    let shown = Html::from(text.clone());
    let offer = html! {
        <><CopyOffer title="Address to embed" {description} {text} {shown} {caveat} is_primary=true disabled={!subject.is_ready} />{ ruler }</>
    };
    subject.hosting.needed_by("This address needs a published site.", offer)
}

pub fn iframe(subject: &SharedItem, height: u32) -> String {
    embedding::frame::iframe(&address(subject), &subject.name(), height)
}

pub fn address(subject: &SharedItem) -> String {
    embedding::frame::address(&subject.hosting.folder(), &subject.name(), &subject.embed.0)
}

pub fn length_warning(subject: &SharedItem) -> Option<&'static str> {
    let is_too_long = address(subject).len() > ADDRESS_BYTES_MAX;
    is_too_long.then_some("Many servers refuse such a long address. Use the HTML code or a file if you can.")
}
