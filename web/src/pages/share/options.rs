//! The options of an embedded lesson, link or view, which become the widget's attributes.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use course::Index;
use embedding::choices::{self, Choices, LOCKS, Offered, PANELS};
use engine::InputError;
use player::Sandbox;
use ui::controls::{Choice, Segments, Select, TextField};
use ui::figure::export::Attributes;
use ui::loading::shipped;
use ui::router::{AddressBar, Location, Route};
use yew::{
    AttrValue, Callback, Html, Properties, TargetCast, UseForceUpdateHandle, component, hook, html, use_effect_with,
    use_force_update, use_memo, use_state,
};

use super::Embedded;

/// Information about the selected content, which determines the options in the form.
struct Content {
    controls: Rc<[Offered]>,
    lesson: Option<Rc<course::Lesson>>,
}

/// The loaded content or an error message. It is `None` during loading.
type Offer = Option<Result<Rc<Content>, AttrValue>>;

/// A handle through which the form reads and changes the embed options.
#[derive(Clone)]
pub struct Options {
    choices: Rc<RefCell<Choices>>,
    update: UseForceUpdateHandle,
    /// The id of the content that `offer` was loaded for.
    content: String,
    offer: Offer,
    /// Whether this is the full page, which also has a content picker and keeps the options in the URL.
    is_page: bool,
}

/// Returns the options, or `None` unless `embedded` is a widget. The options are reset when `embedded` changes.
#[hook]
pub fn use_options(embedded: &Embedded, is_page: bool) -> Option<Options> {
    let choices = use_memo(embedded.clone(), |embedded| match embedded {
        Embedded::Widget(first) => RefCell::new(Choices::clone(first)),
        _ => RefCell::new(Choices::new("")),
    });
    let (content, has_secret) = (choices.borrow().content().to_owned(), choices.borrow().has_secret());
    ui::unsaved::use_unload_warning(has_secret);
    let (offer, update) = (use_offer(&content), use_force_update());
    matches!(embedded, Embedded::Widget(_)).then_some(Options { choices, update, content, offer, is_page })
}

impl Options {
    /// Returns the widget's attributes. The list is empty until the selected lesson has loaded.
    pub fn attributes(&self) -> Attributes {
        let written = self.written();
        if written.lesson.is_empty() || self.offer.is_some() { written.attributes() } else { Vec::new() }
    }

    /// The lesson's title. Empty for other content.
    pub fn title(&self) -> String {
        self.lesson().map(|lesson| lesson.title.clone()).unwrap_or_default()
    }

    /// Whether the chosen part of a lesson has a question or a goal.
    pub fn is_graded(&self) -> bool {
        let Some(lesson) = self.lesson() else { return false };
        let written = self.written();
        let acts = lesson.acts.iter().filter(|act| written.act().is_empty() || written.act() == act.id);
        acts.flat_map(|act| &act.steps).any(|step| step.ask.is_some() || step.question.is_some() || step.goal.is_some())
    }

    /// Returns a callback that replaces the embedded content with a share link. `None` if the widget has no simulation.
    pub fn onkeep(&self) -> Option<Callback<String>> {
        self.current().has_run().then(|| self.change(Choices::set_link))
    }

    /// Returns a callback that changes the language. The page then keeps the language in the URL.
    pub fn onlanguage(&self) -> Callback<AttrValue> {
        self.change(|choices, tag: AttrValue| choices.language = tag.to_string())
    }

    /// Renders the form with all options.
    pub fn form(&self) -> Html {
        let current = self.current();
        let onkeys = self.change(|choices, text: AttrValue| choices.set_keys(&text));
        let onlesson = self.change(|choices, lesson: AttrValue| choices.set_content(&lesson));
        let clients = partitioner::clients().iter().map(|client| Choice::new(client.id, client.name));
        let clients: Rc<[Choice]> = std::iter::once(Choice::new("", "unchanged")).chain(clients).collect();
        let onclient = self.change(|choices, id: AttrValue| choices.client = id.to_string());
        let themes: Rc<[Choice]> = ["auto", "light", "dark"].map(|theme| Choice::new(theme, theme)).into();
        let ontheme = self.change(|choices, theme: AttrValue| choices.theme = theme.to_string());
        let accept = self.change(|choices, text: AttrValue| choices.set_partitions(&text));
        let onautoplay = self.change(|choices, is_on: bool| choices.autoplay = is_on);
        html! {
            <div class="share-options">
                if self.is_page { <ContentPicker selected={current.content().to_owned()} onselect={onlesson} /> }
                { acts(self) }
                if let Some(Err(reason)) = &self.offer { <p class="field-error" role="alert">{ reason }</p> }
                if current.has_run() { { controls(self, "Let readers change", |control| !control.is_button()) } }
                // Expand "More options" for content without a simulation (the key map), because it has no other
                // options.
                <details open={!current.has_run()}>
                    <summary>{ "More options" }</summary>
                    <div class="share-options">
                        <Select legend="Client library" choices={clients} selected={current.client.clone()} onselect={onclient} />
                        <TextField label="Partitions" value={current.partitions.clone()} {accept} placeholder="unchanged" />
                        <TextField label="Your keys" value={current.keys.clone()} accept={onkeys} placeholder="unchanged" />
                        <Segments legend="Theme" choices={themes} selected={current.theme.clone()} onselect={ontheme} />
                        if current.has_run() {
                            { check_box("Play as soon as it is visible", current.autoplay, Some(onautoplay)) }
                            { controls(self, "Buttons", Offered::is_button) }
                            { boxes(self, "Panels", &PANELS, |choices| &mut choices.panels) }
                        }
                        { boxes(self, "Locked", &LOCKS, |choices| &mut choices.lock) }
                    </div>
                </details>
            </div>
        }
    }

    /// Returns the current options, without the controls that the selected lesson does not support.
    fn current(&self) -> Choices {
        let mut current = self.choices.borrow().clone();
        if let Some(Ok(content)) = self.offer.as_ref().filter(|_| current.content() == self.content) {
            current.fit(&content.controls);
        }
        current
    }

    fn lesson(&self) -> Option<&course::Lesson> {
        self.offer.as_ref()?.as_ref().ok()?.lesson.as_deref()
    }

    /// Returns the options for the preview and the embed code. For a lesson, they state which section (act) to show.
    fn written(&self) -> Choices {
        let mut written = self.current();
        if let Some(lesson) = self.lesson() {
            written.name_act(lesson);
        }
        written
    }

    /// Returns a callback that applies `change` to the current embed options and renders the form again.
    fn change<T: 'static, R: 'static>(&self, change: impl Fn(&mut Choices, T) -> R + 'static) -> Callback<T, R> {
        let options = self.clone();
        Callback::from(move |value| {
            let mut changed = options.current();
            let result = change(&mut changed, value);
            // A field also submits its text when it is unmounted. The user may have left this page by then, so check
            // the URL.
            let here = Location::current();
            if options.is_page && here.route == Route::Embed && !embedding::draft::opens_editor(&here) {
                changed.address().replace();
            }
            options.choices.replace(changed);
            options.update.force_update();
            result
        })
    }
}

/// Loads the lesson or example with this id, and returns the controls that it supports.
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
                // A slow response must not overwrite a lesson that was selected later.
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
        return Ok(Content { controls: choices::offered_without_lesson(slug).into(), lesson: None });
    }
    let lesson = shipped::lesson(slug).await?;
    let controls = choices::offered(&lesson.controls).into();
    Ok(Content { controls, lesson: Some(Rc::new(lesson)) })
}

#[derive(PartialEq, Properties)]
struct ContentPickerProps {
    selected: AttrValue,
    onselect: Callback<AttrValue>,
}

/// A menu of the built-in examples and lessons.
#[component]
fn ContentPicker(ContentPickerProps { selected, onselect }: &ContentPickerProps) -> Html {
    let index = use_state(|| None::<Result<Index, InputError>>);
    let setter = index.setter();
    use_effect_with((), |()| {
        wasm_bindgen_futures::spawn_local(async move { setter.set(Some(ui::loading::data::lesson_index().await)) })
    });
    let index = match &*index {
        None => return html! { <p class="hint" role="status">{ "Loading the list of lessons …" }</p> },
        Some(Err(error)) => return html! { <p class="field-error" role="alert">{ error.to_string() }</p> },
        Some(Ok(index)) => index,
    };
    let kept = selected.is_empty().then(|| Choice::new("", "What you had on screen"));
    let lessons = index.built().map(|(_, entry)| Choice::new(entry.slug.clone(), entry.title.clone()));
    let place = |sandbox| if Sandbox::TABS.contains(&sandbox) { "on the home page" } else { "in the playground" };
    let sandboxes = Sandbox::ALL.map(|it| Choice::new(it.view.id(), format!("{}, as {}", it.title, place(it))));
    let lessons: Rc<[Choice]> = kept.into_iter().chain(sandboxes).chain(lessons).collect();
    html! { <Select legend="Lesson" choices={lessons} {selected} {onselect} /> }
}

fn acts(options: &Options) -> Html {
    let Some(lesson) = options.lesson() else { return Html::default() };
    let has_several = lesson.acts.iter().filter(|act| !act.deeper).count() > 1;
    let whole = has_several.then(|| Choice::new("", "The whole lesson"));
    let acts = lesson.acts.iter().map(|act| Choice::new(act.id.clone(), act.title.clone()));
    let choices: Rc<[Choice]> = whole.into_iter().chain(acts).collect();
    let onselect = options.change(|choices, id: AttrValue| choices.set_act(&id));
    let selected = options.written().act().to_owned();
    html! { <Select legend="Part" {choices} {selected} {onselect} /> }
}

fn controls(options: &Options, legend: &'static str, is_listed: fn(&Offered) -> bool) -> Html {
    let Some(Ok(content)) = &options.offer else { return Html::default() };
    let current = options.current();
    let row = |control: &Offered| {
        let (name, offered) = (control.name.clone(), Rc::clone(&content.controls));
        let toggled = options.change(move |choices, is_on: bool| choices.pick(&name, is_on, &offered));
        check_box(control.label.as_str(), current.has(control), Some(toggled))
    };
    html! { <fieldset class="boxes"><legend>{ legend }</legend>{ for content.controls.iter().filter(|it| is_listed(it)).map(row) }</fieldset> }
}

fn boxes(
    options: &Options,
    legend: &'static str,
    all: &[(&'static str, &'static str)],
    list: fn(&mut Choices) -> &mut Vec<&'static str>,
) -> Html {
    let chosen = list(&mut options.current()).clone();
    let names: Rc<[&'static str]> = all.iter().map(|(name, _)| *name).collect();
    let row = |&(name, label): &(&'static str, &'static str)| {
        let names = Rc::clone(&names);
        let toggled = options.change(move |choices, is_on: bool| {
            let list = list(choices);
            // Use a fixed order, so that the same options always produce the same text.
            let wanted: Vec<&'static str> = names
                .iter()
                .copied()
                .filter(|known| if *known == name { is_on } else { list.contains(known) })
                .collect();
            *list = wanted;
        });
        check_box(label, chosen.contains(&name), Some(toggled))
    };
    html! { <fieldset class="boxes"><legend>{ legend }</legend>{ for all.iter().map(row) }</fieldset> }
}

/// Renders a check box. It is disabled if `toggled` is `None`.
pub fn check_box(label: impl Into<Html>, is_on: bool, toggled: Option<Callback<bool>>) -> Html {
    let disabled = toggled.is_none();
    let onchange = toggled
        .unwrap_or_default()
        .reform(|event: yew::Event| event.target_unchecked_into::<web_sys::HtmlInputElement>().checked());
    html! { <label class="share-box"><input type="checkbox" checked={is_on} {disabled} {onchange} />{ label.into() }</label> }
}
