//! `#/embed`: the figure editor, or the builder that embeds a lesson. Both preview with the real custom element.

mod editor;
mod stored;

use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

use course::Index;
use editor::{Editor, Snippet, scorm_button};
use embedding::choices::{self, Choices, LOCKS, Offered, PANELS};
use embedding::draft;
use engine::InputError;
use player::{Opening, Sandbox};
use playground::embed::Embed;
use ui::controls::{Choice, Segments, Select, TextField, copy};
use ui::figure::export::FigureDownloads;
use ui::loading::shipped;
use ui::router::{AddressBar, Location, Route};
use ui::{share, unsaved};
use wasm_bindgen::JsCast;
use yew::virtual_dom::VTag;
use yew::{
    AttrValue, Callback, Html, NodeRef, TargetCast, UseStateHandle, component, hook, html, use_effect_with,
    use_mut_ref, use_node_ref, use_state,
};

use super::lesson;

/// What the form needs to know about the content that is picked.
struct Content {
    controls: Rc<[Offered]>,
    /// The lesson with its scenarios, if it is one.
    start: Option<Opening>,
}

/// The content, or why it cannot be opened; none while it loads.
type Offer = Option<Result<Rc<Content>, AttrValue>>;

/// The choices, as the form reads and changes them.
#[derive(Clone)]
struct Draft {
    choices: UseStateHandle<Choices>,
    /// What `offer` belongs to.
    content: String,
    offer: Offer,
}

impl Draft {
    /// The latest choices, without controls that their lesson does not have.
    fn current(&self) -> Choices {
        let mut current = (*self.choices).clone();
        if let Some(Ok(content)) = self.offer.as_ref().filter(|_| current.content() == self.content) {
            current.fit(&content.controls);
        }
        current
    }

    fn start(&self) -> Option<&Opening> {
        self.offer.as_ref()?.as_ref().ok()?.start.as_ref()
    }

    /// The choices as the preview and the snippets write them, which is with their act.
    fn written(&self) -> Choices {
        let mut written = self.current();
        if let Some(start) = self.start() {
            written.name_act(start);
        }
        written
    }

    /// A callback that applies a change to the latest choices, and keeps them in the address.
    fn change<T: 'static, R: 'static>(&self, change: impl Fn(&mut Choices, T) -> R + 'static) -> Callback<T, R> {
        let draft = self.clone();
        Callback::from(move |value| {
            let mut changed = draft.current();
            let result = change(&mut changed, value);
            // A field commits its text when it is removed, and the address may then be another page's.
            let here = Location::current();
            if here.route == Route::Embed && !draft::opens_editor(&here) {
                changed.address().replace();
            }
            draft.choices.set(changed);
            result
        })
    }
}

#[component]
pub fn EmbedPage() -> Html {
    use_effect_with((), |()| want_widget());
    let location = use_state(Location::current);
    let saved = use_mut_ref(stored::load);
    if !draft::opens_editor(&location) {
        return html! { <Builder /> };
    }
    let stored = saved.borrow().clone();
    let onsave = move |draft: draft::Draft| {
        stored::save(&saved.replace(draft.clone()), &draft);
        // A reload must open the draft, and not the link that it began as.
        Location::current().option("figure").into_iter().for_each(|_| Location::new(Route::Embed).replace());
    };
    let downloads = |(text, disabled): (AttrValue, bool)| html! { <FigureDownloads {text} {disabled} /> };
    html! { <Editor {stored} linked={draft::linked(&location)} href={share::href()} {onsave} clipboard={clipboard()} {downloads} /> }
}

#[component]
fn Builder() -> Html {
    let index = use_state(|| None::<Result<Rc<Index>, AttrValue>>);
    let widget_box = use_node_ref();
    let choices = use_state(|| Choices::of(&Location::current()));
    {
        let index = index.clone();
        use_effect_with((), move |()| {
            wasm_bindgen_futures::spawn_local(async move {
                index.set(Some(lesson::index().await.map(Rc::new).map_err(|error| error.to_string().into())));
            });
        });
    }
    unsaved::use_unload_warning(choices.has_secret());
    let offer = use_offer(choices.content());
    let draft = Draft { content: choices.content().to_owned(), choices, offer };
    let current = draft.written();
    let knows_act = current.lesson.is_empty() || draft.offer.is_some();
    let preview_box = widget_box.clone();
    let onkeep =
        draft.change(move |choices, _| link_of(&preview_box).into_iter().for_each(|link| choices.set_link(link)));
    let entries = index.iter().flatten().flat_map(|index| index.built());
    let title =
        entries.map(|(_, entry)| entry).find(|entry| entry.slug == current.lesson).map(|entry| entry.title.as_str());
    html! {
        <div class="embed-page">
            <h1 class="page-title">{ "Embed" }</h1>
            <p class="lead">{ "Pick what your readers see and what they may change. The preview is the widget itself, in a column of 640 pixels. You can also " }<a href="#/embed">{ "make a figure of your own" }</a>{ "." }</p>
            <div class="embed-builder">
                { match &*index {
                    None => html! { <p class="loading-line" role="status">{ "Loading the list of lessons …" }</p> },
                    Some(Err(reason)) => html! { <p class="field-error" role="alert">{ reason }</p> },
                    Some(Ok(index)) => form(index, &draft),
                } }
                <section class="embed-preview" aria-label="Preview" ref={widget_box.clone()}>
                    if knows_act { { preview(&current) } }
                    if current.has_run() {
                        <p class="button-row">
                            <button type="button" class="button" onclick={onkeep}>{ "Embed it as it is now" }</button>
                            <span class="hint">{ "Keeps the step, the time and what you changed in the preview." }</span>
                        </p>
                    }
                    <p class="button-row">
                        { scorm_button(title.unwrap_or_default(), &current.attributes(), !knows_act) }
                        <span class="hint">{ "A package that reports the score to your learning platform. See " }<a href="#/docs/homework">{ "graded homework" }</a>{ "." }</span>
                    </p>
                </section>
            </div>
            // Yew matches siblings from the end. Without the fragment, it would recreate the form when these come or go.
            <>{ for snippets(&current, title).into_iter().filter(|_| knows_act).map(|(title, text)| html! { <Snippet key={title} {title} {text} clipboard={clipboard()} /> }) }</>
            <p class="embed-docs">
                { "Read the " }<a href="#/docs/hosts">{ "guide for your course host" }</a>
                { ", look up " }<a href="#/docs/widget">{ "the widget's attributes and events" }</a>
                { ", or " }<a href="#/docs/playground-controls?section=recording-a-lesson">{ "record a lesson of your own" }</a>{ "." }
            </p>
        </div>
    }
}

/// Loads the content.
#[hook]
fn use_offer(slug: &str) -> Offer {
    let loaded = use_state(|| None::<(String, Result<Rc<Content>, AttrValue>)>);
    {
        let loaded = loaded.clone();
        use_effect_with(slug.to_owned(), move |slug| {
            let (slug, is_wanted) = (slug.clone(), Rc::new(Cell::new(true)));
            let is_still_wanted = Rc::clone(&is_wanted);
            wasm_bindgen_futures::spawn_local(async move {
                let offered = content(&slug).await.map(Rc::new).map_err(|error| error.to_string().into());
                // A slow response must not replace that of a lesson which was picked later.
                if is_still_wanted.get() {
                    loaded.set(Some((slug, offered)));
                }
            });
            move || is_wanted.set(false)
        });
    }
    // Ignore a result for another lesson.
    (*loaded).clone().filter(|(of, _)| of == slug).map(|(_, offered)| offered)
}

async fn content(slug: &str) -> Result<Content, InputError> {
    if slug.is_empty() || Sandbox::of_view(slug).is_some() {
        return Ok(Content { controls: choices::offered_without_lesson(slug).into(), start: None });
    }
    let lesson = shipped::lesson(slug).await?;
    let mut scenarios = BTreeMap::new();
    for name in lesson.scenarios() {
        scenarios.insert(name.to_owned(), shipped::scenario(name).await?);
    }
    let controls = choices::offered(&lesson.controls).into();
    Ok(Content { controls, start: Some(Opening::new(Rc::new(lesson), scenarios)) })
}

/// The element is loaded when a page asks for it; `main.js` listens.
pub(super) fn want_widget() {
    let root =
        web_sys::window().and_then(|window| window.document()).and_then(|document| document.get_element_by_id("app"));
    if let (Some(root), Ok(event)) = (root, web_sys::Event::new("logarium-define-widget")) {
        // The result only says whether the event was canceled.
        let _ = root.dispatch_event(&event);
    }
}

fn preview(choices: &Choices) -> Html {
    let mut tag = VTag::new("logarium-widget");
    for (name, value) in choices.attributes() {
        tag.add_attribute(name, value);
    }
    // The key recreates the widget when the lesson changes.
    html! { <div key={choices.content()}>{ Html::from(tag) }</div> }
}

/// The share link of what the widget in the preview shows; `None` while it loads.
fn link_of(preview: &NodeRef) -> Option<String> {
    let widget = preview.cast::<web_sys::Element>()?.query_selector("logarium-widget").ok()??;
    let method: js_sys::Function = js_sys::Reflect::get(&widget, &"link".into()).ok()?.dyn_into().ok()?;
    method.call0(&widget).ok()?.as_string()
}

fn snippets(choices: &Choices, title: Option<&str>) -> [(&'static str, String); 4] {
    let (embed, site) = (Embed(choices.attributes()), embedding::site::folder(&share::href()));
    [
        ("Script tag", embed.element(&site)),
        (
            "Iframe, for Moodle, Canvas and other hosts without scripts",
            embed.frame(&site, title.unwrap_or("Interactive Kafka figure")),
        ),
        ("Jupyter", embed.jupyter(&site)),
        ("React", embed.react()),
    ]
}

fn clipboard() -> editor::Clipboard {
    Callback::from(|(text, done): (String, Callback<bool>)| copy(&text, move |is_copied| done.emit(is_copied)))
}

/// Everything that can be picked.
fn form(index: &Index, draft: &Draft) -> Html {
    let current = draft.current();
    let kept = current.content().is_empty().then(|| Choice::new("", "What you had on screen"));
    let lessons = index.built().map(|(_, entry)| Choice::new(entry.slug.clone(), entry.title.clone()));
    let place = |sandbox| if Sandbox::TABS.contains(&sandbox) { "on the home page" } else { "in the playground" };
    let sandboxes = Sandbox::ALL.map(|it| Choice::new(it.view.id(), format!("{}, as {}", it.title, place(it))));
    let lessons: Rc<[Choice]> = kept.into_iter().chain(sandboxes).chain(lessons).collect();
    let onkeys = draft.change(|choices, text: AttrValue| choices.set_keys(&text));
    let onlesson = draft.change(|choices, lesson: AttrValue| choices.set_content(&lesson));
    let clients = partitioner::clients().iter().map(|client| Choice::new(client.id, client.name));
    let clients: Rc<[Choice]> = std::iter::once(Choice::new("", "as the lesson says")).chain(clients).collect();
    let onclient = draft.change(|choices, id: AttrValue| choices.client = id.to_string());
    let themes: Rc<[Choice]> = ["auto", "light", "dark"].map(|theme| Choice::new(theme, theme)).into();
    let ontheme = draft.change(|choices, theme: AttrValue| choices.theme = theme.to_string());
    let accept = draft.change(|choices, text: AttrValue| choices.set_partitions(&text));
    let onautoplay = draft.change(|choices, is_on: bool| choices.autoplay = is_on);
    html! {
        <form class="embed-form" onsubmit={|event: yew::SubmitEvent| event.prevent_default()}>
            <Select legend="Lesson" choices={lessons} selected={current.content().to_owned()} onselect={onlesson} />
            { acts(draft) }
            <Select legend="Client library" choices={clients} selected={current.client.clone()} onselect={onclient} />
            <TextField label="Partitions" value={current.partitions.clone()} {accept} placeholder="as the lesson says" size=18 />
            <TextField label="Your keys" value={current.keys.clone()} accept={onkeys} placeholder="as the lesson says" size=18 />
            <Segments legend="Theme" choices={themes} selected={current.theme.clone()} onselect={ontheme} />
            if current.has_run() {
                { check_box("Play as soon as it is seen", current.autoplay, onautoplay) }
                { controls(draft) }
                { boxes(draft, "Panels", &PANELS, |choices| &mut choices.panels) }
            }
            { boxes(draft, "Locked", &LOCKS, |choices| &mut choices.lock) }
        </form>
    }
}

fn acts(draft: &Draft) -> Html {
    let Some(Opening { lesson, .. }) = draft.start() else { return Html::default() };
    let has_several = lesson.acts.iter().filter(|act| !act.deeper).count() > 1;
    let whole = has_several.then(|| Choice::new("", "The whole main path"));
    let acts = lesson.acts.iter().map(|act| Choice::new(act.id.clone(), act.title.clone()));
    let choices: Rc<[Choice]> = whole.into_iter().chain(acts).collect();
    let onselect = draft.change(|choices, id: AttrValue| choices.set_act(&id));
    let selected = draft.written().act().to_owned();
    html! { <Select legend="Act" {choices} {selected} {onselect} /> }
}

fn controls(draft: &Draft) -> Html {
    let offered = match &draft.offer {
        None => return html! { <p class="loading-line" role="status">{ "Loading the controls of the lesson …" }</p> },
        Some(Err(reason)) => return html! { <p class="field-error" role="alert">{ reason }</p> },
        Some(Ok(content)) => &content.controls,
    };
    let current = draft.current();
    let row = |control: &Offered| {
        let (name, offered) = (control.name.clone(), Rc::clone(offered));
        let toggled = draft.change(move |choices, is_on: bool| choices.pick(&name, is_on, &offered));
        check_box(&control.label, current.has(control), toggled)
    };
    html! { <fieldset class="boxes"><legend>{ "Controls" }</legend>{ for offered.iter().map(row) }</fieldset> }
}

fn boxes(
    draft: &Draft,
    legend: &'static str,
    all: &[(&'static str, &'static str)],
    list: fn(&mut Choices) -> &mut Vec<&'static str>,
) -> Html {
    let chosen = list(&mut draft.current()).clone();
    let names: Rc<[&'static str]> = all.iter().map(|(name, _)| *name).collect();
    let row = |&(name, label): &(&'static str, &'static str)| {
        let names = Rc::clone(&names);
        let toggled = draft.change(move |choices, is_on: bool| {
            let list = list(choices);
            // Kept in one order, so that the same choice gives the same text.
            let wanted: Vec<&'static str> = names
                .iter()
                .copied()
                .filter(|known| if *known == name { is_on } else { list.contains(known) })
                .collect();
            *list = wanted;
        });
        check_box(label, chosen.contains(&name), toggled)
    };
    html! { <fieldset class="boxes"><legend>{ legend }</legend>{ for all.iter().map(row) }</fieldset> }
}

fn check_box(label: &str, is_on: bool, toggled: Callback<bool>) -> Html {
    let onchange =
        toggled.reform(|event: yew::Event| event.target_unchecked_into::<web_sys::HtmlInputElement>().checked());
    html! { <label key={label} class="box"><input type="checkbox" checked={is_on} {onchange} />{ " " }{ label.to_owned() }</label> }
}
