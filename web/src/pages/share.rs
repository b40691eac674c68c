//! The Share dialog for the playground and for lessons. It asks where the figure will go, offers what works there, and
//! shows a live preview.

mod code;
mod copying;
mod destination;
mod frame;
mod hosting;
mod language;
mod links;
mod offer;
mod options;
mod pictures;
mod preview;
mod ruler;
mod saved_page;
mod switches;
mod verdict;

use embedding::choices::Choices;
use playground::embed::Embed;
use ui::controls::TextField;
use ui::figure::export::Attributes;
use ui::icons::Icon;
use ui::saving::Source;
use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlElement};
use yew::{
    AttrValue, Callback, Html, KeyboardEvent, Properties, UseStateHandle, component, create_portal, html,
    use_effect_with, use_memo, use_node_ref, use_state_eq,
};

pub use destination::Destination;
pub use hosting::current as current_hosting;
pub use switches::Switches;

use offer::SharedItem;
use options::Options;
use pictures::{Pictures, StillPreview};
use preview::Preview;

/// The content to embed in another page.
#[derive(Clone, Debug, PartialEq)]
pub enum Embedded {
    /// Figure text, without secrets.
    Figure(String),
    /// A widget that shows a lesson, a share link or a view. The value contains the widget's initial options.
    Widget(Box<Choices>),
    /// A script with an error, which is in the field.
    Invalid(course::Diagnostic),
    /// Nothing can be embedded. The dialog's notice explains why.
    Nothing,
}

impl Embedded {
    pub fn widget(attributes: Attributes) -> Embedded {
        Embedded::Widget(Box::new(Choices::of(&ui::figure::export::embed_address(attributes))))
    }
}

/// The link that opens the author's own work.
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// The place in the site, with its `#`.
    pub fragment: String,
    pub title: &'static str,
    /// A sentence that describes what the link opens.
    pub opens: &'static str,
}

#[derive(Clone, PartialEq, Properties)]
pub struct ShareProps {
    pub embedded: Embedded,
    /// The title that the author has typed. The caller owns it, so that it outlasts the dialog.
    pub typed_title: UseStateHandle<AttrValue>,
    /// The file name for saved pictures.
    #[prop_or_default]
    pub name: AttrValue,
    #[prop_or_default]
    pub first: Destination,
    #[prop_or_default]
    pub link: Option<Link>,
    /// Returns the picture on the page behind the dialog. If it returns `None`, the preview's picture is saved.
    #[prop_or_default]
    pub image: Option<Callback<(), Option<Source>>>,
    /// A notice for the author about the content.
    #[prop_or_default]
    pub notice: Option<String>,
    /// What the author lets readers change.
    #[prop_or_default]
    pub switches: Html,
    /// The choice of the view.
    #[prop_or_default]
    pub view: Html,
    /// The last line, which offers the author's own files.
    #[prop_or_default]
    pub files: Html,
    /// Whether the content to embed (`embedded`) is about to change. If so, copying is disabled.
    #[prop_or_default]
    pub is_busy: bool,
    /// Whether loading the preview would noticeably block the page. If so, the preview loads only after a click.
    #[prop_or_default]
    pub is_slow: bool,
    /// Closes the dialog. If this is `None`, the content is shown as a page and keeps its options in the URL.
    #[prop_or_default]
    pub onclose: Option<Callback<()>>,
}

/// A modal dialog that is open for as long as it is mounted.
#[component]
pub fn ShareDialog(props: &ShareProps) -> Html {
    let node = use_node_ref();
    use_effect_with(node.clone(), move |node| {
        let dialog = node.cast::<HtmlDialogElement>();
        // `show_modal` fails only if the dialog has been removed from the document.
        dialog.iter().for_each(|dialog| drop(dialog.show_modal()));
        let chosen = dialog.as_ref().and_then(|dialog| dialog.query_selector(".share-place :checked").ok()?);
        chosen.iter().for_each(|radio| drop(radio.unchecked_ref::<HtmlElement>().focus()));
        move || dialog.iter().for_each(HtmlDialogElement::close)
    });
    // Disable the page's keyboard shortcuts while the dialog is open.
    let onkeydown = |event: KeyboardEvent| event.stop_propagation();
    let onclose = props.onclose.clone().unwrap_or_default().reform(drop);
    let dialog = html! {
        <dialog class="share-dialog" aria-label="Share" ref={node} {onkeydown} {onclose}><ShareContent ..props.clone() /></dialog>
    };
    // Render at the root, because resizing the window may hide the toolbar that opened the dialog.
    let root = web_sys::window().and_then(|window| window.document()?.get_element_by_id("app"));
    root.map(|root| create_portal(dialog, root)).unwrap_or_default()
}

/// Renders the destinations with their offers, and beside them the figure with its options.
#[component]
pub fn ShareContent(props: &ShareProps) -> Html {
    use_memo((), |()| {
        if let Some(document) = web_sys::window().and_then(|window| window.document()) {
            ui::figure::sheet::adopt(&document, "share", || include_str!("share/share.css").to_owned());
        }
    });
    let chosen = use_state_eq(|| props.first);
    let hosting = hosting::use_hosting();
    let options = options::use_options(&props.embedded, props.onclose.is_none());

    // The chosen language applies to everything that is copied or saved.
    let (written, title) = content(&props.embedded, options.as_ref());
    let (chosen_language, choose_language) = language::use_choice(&props.embedded);
    let mut attributes = written.clone();
    chosen_language.iter().for_each(|tag| embedding::language::set(&mut attributes, tag));
    let tag = chosen_language.as_deref().map_or_else(|| embedding::language::of(&attributes), str::to_owned);
    let loaded = language::use_loaded_language(&tag);
    let keep_in_url = options.as_ref().map(Options::onlanguage).unwrap_or_default();
    let onlanguage = Callback::from(move |tag: AttrValue| {
        keep_in_url.emit(tag.clone());
        choose_language.emit(tag);
    });

    // Readers are offered nothing that they could not open.
    let preview = preview::use_preview(&written);
    let verdict = verdict::use_verdict(&props.embedded).map(|checked| checked.and(preview.outcome()));
    let typed_title = &props.typed_title;
    let subject = SharedItem {
        is_ready: !props.is_busy && !attributes.is_empty() && verdict == Some(Ok(())),
        is_changing: props.is_busy,
        is_graded: options.as_ref().map_or_else(|| has_points(&props.embedded), Options::is_graded),
        embed: Embed(attributes),
        source: if let Embedded::Figure(text) = &props.embedded { Some(text.clone()) } else { None },
        title: if typed_title.trim().is_empty() {
            title.clone()
        } else {
            embedding::draft::without_secrets(typed_title.trim())
        },
        language: loaded.clone().and_then(Result::ok),
        hosting: hosting.clone(),
    };
    let is_for_slides = *chosen == Destination::Slides && props.image.is_some();
    let pictures = pictures::use_pictures(props.image.clone().filter(|_| is_for_slides), &preview, &subject);
    let problem = verdict.and_then(Result::err).filter(|_| !is_for_slides);
    let preview_hint = match problem {
        Some(_) => "There is nothing to show yet.",
        None if is_for_slides => "This is the picture that you get.",
        None => preview::hint(&subject.embed),
    };
    let offers = match *chosen {
        _ if problem.is_some() => links::to_edit(&subject, props.link.as_ref()),
        Destination::Person => links::offers(&subject, props.link.as_ref()),
        Destination::Platform => frame::for_platform(&subject),
        Destination::Slides if !is_for_slides => pictures::elsewhere(),
        Destination::Slides => html! { <Pictures name={props.name.clone()} pictures={pictures.clone()} /> },
        Destination::Page => html! { <code::Code subject={subject.clone()} /> },
        Destination::Wiki => html! { <frame::Address subject={subject.clone()} /> },
    };
    html! {
        <div class="share">
            if let Some(onclose) = &props.onclose {
                <button type="button" class="button quiet share-close" aria-label="Close" onclick={onclose.reform(drop)}>{ Icon::Close.html() }</button>
            }
            <div class="share-where">
                <div class="share-head">
                    <small>{ "Share" }</small>
                    <h2 id={destination::QUESTION_ID}>{ "Where will it go?" }</h2>
                    { hosting.introduction() }
                </div>
                { destination::list(&chosen, hosting.is_local(), props.image.is_some() || options.is_some()) }
                <div class="share-offers">
                    if let Some(notice) = &props.notice { <p class="share-notice">{ notice }</p> }
                    if let Some(problem) = &problem {
                        <p class="share-notice" role="alert"><b>{ "Fix this error before you share the figure." }</b><br />{ problem }</p>
                    }
                    if chosen.uses_title() && problem.is_none() { { title_field(typed_title, title) } }
                    { offers }
                </div>
                { props.files.clone() }
            </div>
            <div class="share-what">
                { props.switches.clone() }
                if let Some(options) = &options { { options.form() } }
                <div class="share-preview-head">
                    <p class="hint"><b>{ "Preview" }</b>{ preview_hint }</p>
                    { props.view.clone() }
                    { language::picker(&tag, onlanguage) }
                </div>
                { language::remark(&tag, &loaded) }
                if is_for_slides { <StillPreview {pictures} /> }
                <Preview state={preview} language={tag} is_hidden={is_for_slides || problem.is_some()} is_slow={props.is_slow}
                    onkeep={options.and_then(|options| options.onkeep())} />
            </div>
        </div>
    }
}

/// The title names a saved page, a package, the link for readers and an iframe. `own` is that of the content.
fn title_field(typed: &UseStateHandle<AttrValue>, own: String) -> Html {
    let setter = typed.setter();
    let accept = move |text: AttrValue| {
        setter.set(text);
        Ok(())
    };
    let placeholder = if own.is_empty() { "Optional. It also names a saved page.".to_owned() } else { own };
    html! { <div class="share-options share-title"><TextField label="Title" value={(**typed).clone()} {accept} {placeholder} /></div> }
}

/// Returns the widget's attributes as readers get them, and its title.
fn content(embedded: &Embedded, options: Option<&Options>) -> (Attributes, String) {
    let (mut attributes, title) = match (embedded, options) {
        (Embedded::Figure(text), _) => (vec![("figure", text.clone())], embedding::draft::title(text)),
        (_, Some(options)) => (options.attributes(), options.title()),
        _ => Default::default(),
    };
    for (name, value) in &mut attributes {
        *value = embedding::readers_copy::of_attribute(name, value);
    }
    (attributes, title)
}

fn has_points(embedded: &Embedded) -> bool {
    matches!(embedded, Embedded::Figure(text) if figure::parse(text).is_ok_and(|figure| figure.points() > 0))
}
