//! The offer for slides, documents and email: a picture to copy or save, and its still preview.

use std::rc::Rc;

use js_sys::Array;
use ui::figure::export::{Downloads, PAGE};
use ui::icons::Icon;
use ui::saving::{self, Source};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, BlobPropertyBag, Url};
use yew::{
    AttrValue, Callback, Html, Properties, UseStateHandle, component, hook, html, use_effect_with, use_state_eq,
};

use super::copying::copy_icon;
use super::offer::{SharedItem, offer};
use super::options::check_box;
use super::preview::PreviewState;

/// What is saved, its still picture as an SVG document, and an address at which an image can load that.
#[derive(PartialEq)]
struct Still {
    source: Callback<(), Source>,
    document: JsValue,
    address: String,
}

impl Still {
    async fn draw(source: Source) -> Result<Rc<Still>, String> {
        let root = web_sys::window().and_then(|window| window.document()?.document_element());
        let document = saving::still_document(&PAGE, source.clone(), saving::theme(root.as_ref())).await?;
        let options = BlobPropertyBag::new();
        options.set_type(saving::SVG);
        let blob = Blob::new_with_str_sequence_and_options(&Array::of1(&document), &options);
        let address = blob.and_then(|blob| Url::create_object_url_with_blob(&blob));
        let address = address.map_err(|_| "The browser cannot show the picture.")?;
        Ok(Rc::new(Still { source: Callback::from(move |()| source.clone()), document, address }))
    }
}

impl Drop for Still {
    fn drop(&mut self) {
        drop(Url::revoke_object_url(&self.address));
    }
}

/// What the offer and its preview share.
#[derive(Clone, PartialEq)]
pub struct PictureState {
    is_large: UseStateHandle<bool>,
    /// It is `None` while the picture is drawn.
    still: Option<Result<Rc<Still>, String>>,
}

/// Draws the still picture whenever the subject or the text size changes. It is the preview's picture if the author has
/// tried that, and otherwise the one that `on_page` returns.
#[hook]
pub fn use_pictures(
    on_page: Option<Callback<(), Option<Source>>>,
    preview: &PreviewState,
    subject: &SharedItem,
) -> PictureState {
    let is_large = use_state_eq(|| false);
    let still = use_state_eq(|| None);
    let request = on_page.zip(subject.language);
    let setter = Rc::new(still.setter());
    let preview = preview.clone();
    let inputs = (*is_large, request.is_some(), subject.language, subject.embed.clone(), subject.is_changing);
    use_effect_with(inputs, move |&(is_large, ..)| {
        setter.set(None);
        // A slow picture must not replace one that was asked for later.
        let while_wanted = Rc::downgrade(&setter);
        if let Some((on_page, language)) = request {
            let draw = async move {
                let of_page = if preview.was_tried() { None } else { on_page.emit(()) };
                let mut source = if let Some(source) = of_page { source } else { preview.picture().await? };
                source.set_language(language);
                if is_large {
                    source.enlarge_text();
                }
                Still::draw(source).await
            };
            spawn_local(async move {
                let drawn = draw.await;
                while_wanted.upgrade().into_iter().for_each(|setter| setter.set(Some(drawn.clone())));
            });
        }
        move || drop(setter)
    });
    PictureState { is_large, still: (*still).clone() }
}

#[derive(PartialEq, Properties)]
pub struct PicturesProps {
    /// The name of a saved file, without its extension.
    pub name: AttrValue,
    pub pictures: PictureState,
}

#[component]
pub fn Pictures(PicturesProps { name, pictures }: &PicturesProps) -> Html {
    let attempt = use_state_eq(|| None::<(String, bool)>);
    let still = pictures.still.clone().and_then(Result::ok);
    let is_current = |(address, _): &&(String, bool)| still.as_ref().is_some_and(|still| still.address == *address);
    let is_copied = attempt.as_ref().filter(is_current).map(|(_, is_copied)| *is_copied);
    let disabled = still.is_none();
    let source = still.as_ref().map(|still| still.source.clone());
    let onclick = move |_| {
        let Some(still) = still.clone() else { return };
        let copying = saving::copy_as_png(still.document.clone());
        let attempt = attempt.setter();
        spawn_local(async move {
            let is_copied = async { JsFuture::from(copying?).await }.await.is_ok();
            attempt.set(Some((still.address.clone(), is_copied)));
        });
    };
    let (glyph, label) =
        if is_copied == Some(true) { (Icon::Done.html(), "Copied") } else { (copy_icon(), "Copy picture") };
    let button = html! { <button type="button" class="button primary" aria-live="polite" {disabled} {onclick}>{ glyph }{ label }</button> };
    let refusal = html! {
        if is_copied == Some(false) {
            <p class="field-error" role="alert">{ "The browser did not allow copying. Save the PNG instead." }</p>
        }
    };
    let downloads = html! { <Downloads {name} {source} /> };
    let is_large = pictures.is_large.setter();
    html! {
        <>
            { offer("A picture to paste", "Readers cannot use the switches in a picture.".into(), button, refusal) }
            { offer("A file", "A GIF plays up to this moment.".into(), downloads, Html::default()) }
            { check_box("Large text for slides", *pictures.is_large, Some(Callback::from(move |is_on| is_large.set(is_on)))) }
        </>
    }
}

/// The Embed page has only a widget's attributes, and no run from which it could draw a picture.
pub fn elsewhere() -> Html {
    let description = "On the home page, use the download button above the figure. In a lesson, press Share.";
    offer("Save the picture where you saw it", description.into(), Html::default(), Html::default())
}

#[derive(PartialEq, Properties)]
pub struct StillPreviewProps {
    pub pictures: PictureState,
}

#[component]
pub fn StillPreview(StillPreviewProps { pictures }: &StillPreviewProps) -> Html {
    html! {
        <section class="share-preview" aria-label="Preview">
            { match &pictures.still {
                None => html! { <p class="hint" role="status">{ "Drawing the picture …" }</p> },
                Some(Ok(still)) => html! { <img src={still.address.clone()} alt="The picture as it will be saved" /> },
                Some(Err(reason)) => html! { <p class="field-error" role="alert">{ reason }</p> },
            } }
        </section>
    }
}
