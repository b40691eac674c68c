//! The offers that show the figure in a frame: an iframe for a learning platform, and a plain address.

use std::rc::Rc;

use js_sys::{Promise, Reflect};
use picture::Size;
use playground::embed::Embed;
use ui::figure::observe::use_resize;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Element;
use yew::{
    Callback, Html, Properties, component, hook, html, use_callback, use_effect_with, use_node_ref, use_state_eq,
};

use super::copying::CopyOffer;
use super::offer::{Subject, SubjectProps};
use super::preview;
use super::saved_page::SavedPage;

/// The URL length above which many servers reject a request.
const ADDRESS_BYTES_MAX: usize = 8_000;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = customElements, js_name = whenDefined)]
    fn when_defined(name: &str) -> Promise;
}

pub fn for_platform(subject: &Subject) -> Html {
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

pub fn iframe(subject: &Subject, height: u32) -> String {
    let title = if subject.title.is_empty() { "Interactive Kafka figure" } else { &subject.title };
    embedding::frame::iframe(&address(subject), title, height)
}

pub fn address(subject: &Subject) -> String {
    embedding::frame::address(&subject.hosting.folder(), &subject.title, &subject.embed.0)
}

pub fn length_warning(subject: &Subject) -> Option<&'static str> {
    let is_too_long = address(subject).len() > ADDRESS_BYTES_MAX;
    is_too_long.then_some("Many servers refuse such a long address. Use the HTML code or a file if you can.")
}

/// Returns the height of a frame for this widget, and the invisible copy that measures it, which must be rendered.
/// The height is `None` until that copy has drawn its figure. The preview cannot be used, because it may be narrower.
#[hook]
pub fn use_frame_height(embed: &Embed, is_wanted: bool) -> (Option<u32>, Html) {
    let measured = use_state_eq(|| None::<(Embed, u32)>);
    let on_height = use_callback((measured.setter(), embed.clone()), |height, (measured, embed)| {
        measured.set(Some((embed.clone(), height)));
    });
    let Some(figure) = embed.get("figure").filter(|_| is_wanted) else {
        return (Some(embed.reserved_height()), Html::default());
    };
    let height = measured.as_ref().filter(|(of, _)| of == embed).map(|(_, height)| *height);
    (height, html! { <><Ruler key={figure} embed={embed.clone()} {on_height} /></> })
}

#[derive(PartialEq, Properties)]
struct RulerProps {
    embed: Embed,
    on_height: Callback<u32>,
}

#[component]
fn Ruler(RulerProps { embed, on_height }: &RulerProps) -> Html {
    let node = use_node_ref();
    let is_drawn = use_state_eq(|| false);
    use_effect_with((node.clone(), is_drawn.setter()), |(node, is_drawn)| {
        let widget = node.cast::<Element>().and_then(|node| node.first_element_child());
        let is_drawn = Rc::new(is_drawn.clone());
        let while_mounted = Rc::downgrade(&is_drawn);
        spawn_local(async move {
            // A figure that fails is as high as its error, which is what the frame would show too.
            drop(when_ready(widget).await);
            while_mounted.upgrade().iter().for_each(|is_drawn| is_drawn.set(true));
        });
        move || drop(is_drawn)
    });
    let on_size = use_callback((*is_drawn, on_height.clone()), |size: Size, (is_drawn, on_height)| {
        if *is_drawn {
            on_height.emit(size.height as u32);
        }
    });
    use_resize(&node, &on_size);
    html! { <div class="share-ruler" inert=true><div ref={node}>{ preview::widget(embed) }</div></div> }
}

async fn when_ready(widget: Option<Element>) -> Result<(), JsValue> {
    ui::loading::widget::want_widget();
    JsFuture::from(when_defined("logarium-widget")).await?;
    let ready = Reflect::get(widget.ok_or("no widget")?.as_ref(), &"ready".into())?;
    JsFuture::from(Promise::resolve(&ready)).await.map(drop)
}
