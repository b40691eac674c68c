//! The lesson page. What it shares with the widget is in [`ui::lesson`].

mod address;
pub(crate) mod closing;
mod load;
pub(crate) mod page;
mod reload;
pub(crate) mod sharing;
pub(crate) mod sidebar;

use std::cell::Cell;
use std::rc::Rc;

use course::IndexEntry;
use engine::InputError;
use ui::loading::data;
use ui::loading::parts::{Part, lazy};
use ui::router::{AddressBar, Location, Route};
use yew::{AttrValue, Html, Properties, component, html, use_effect_with, use_state};

pub use load::Loaded;
use load::{link_to_removed_act, load};
pub use page::LessonView;

/// Where in a lesson an address points.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Place {
    /// The id of an act.
    pub act: Option<String>,
    /// The id of a step.
    pub step: Option<String>,
    /// The id of a view.
    pub view: Option<String>,
    /// Asks for the steps of a lesson whose page is otherwise an incident.
    pub is_guided: bool,
}

impl Place {
    /// Reads `?act=&step=&view=&guided=`. An empty value counts as none.
    pub fn of(location: &Location) -> Place {
        let option = |name| location.option(name).filter(|value| !value.is_empty()).map(str::to_owned);
        Place { act: option("act"), step: option("step"), view: option("view"), is_guided: option("guided").is_some() }
    }
}

/// Give [`LessonPage`] a new `key` when these change.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct LessonProps {
    pub slug: AttrValue,
    /// Where to open it.
    #[prop_or_default]
    pub place: Place,
    /// A share link to resume instead.
    #[prop_or_default]
    pub link: Option<AttrValue>,
}

/// What an entry of the course opens.
enum Content {
    Lesson(Loaded),
    Incident,
    /// The playground, with a link whose act the lesson no longer has.
    Playground(AttrValue),
}

async fn content(props: &LessonProps) -> Result<Content, InputError> {
    if let Some(link) = link_to_removed_act(props).await {
        return Ok(Content::Playground(link.into()));
    }
    let (index, names_place) = (data::lesson_index().await?, props.link.is_some() || props.place != Place::default());
    let opens_steps = |entry: &IndexEntry| names_place && entry.has_file();
    match index.entry(&props.slug).filter(|entry| !opens_steps(entry)).and_then(|entry| entry.incident.as_ref()) {
        Some(_) => Ok(Content::Incident),
        None => load(props).await.map(Content::Lesson),
    }
}

/// Loads a lesson, then shows it.
#[component]
pub fn LessonPage(props: &LessonProps) -> Html {
    let loaded = use_state(|| None::<Result<Content, InputError>>);
    let attempt = use_state(|| 0_u32);
    {
        let loaded = loaded.setter();
        use_effect_with((props.clone(), *attempt), move |(props, _)| {
            let (props, is_gone) = (props.clone(), Rc::new(Cell::new(false)));
            let has_left = Rc::clone(&is_gone);
            wasm_bindgen_futures::spawn_local(async move {
                match content(&props).await {
                    Ok(Content::Lesson(opened)) if has_left.get() => opened.lesson.close(),
                    Ok(Content::Playground(link)) if !has_left.get() => {
                        // The playground takes its link out of the address once the run is stored.
                        Location::new(Route::Shared(link.to_string())).replace();
                        loaded.set(Some(Ok(Content::Playground(link))));
                    }
                    result => loaded.set(Some(result)),
                }
            });
            move || is_gone.set(true)
        });
    }
    match &*loaded {
        None => html! { <p class="loading-line" role="status">{ "Loading the lesson …" }</p> },
        Some(Ok(Content::Incident)) => {
            let slug = props.slug.clone();
            lazy(Part::Incident, move || super::tables::incident()(slug.clone()))
        }
        Some(Ok(Content::Playground(link))) => {
            let link = link.clone();
            lazy(Part::Tools, move || (super::tables::tools().shared_playground)(link.clone()))
        }
        Some(Ok(Content::Lesson(loaded))) => html! { <LessonView loaded={loaded.clone()} /> },
        Some(Err(error)) => {
            let has_place = props.link.is_some() || props.place != Place::default();
            let start = Location::new(Route::Learn(props.slug.to_string())).to_string();
            let setter = loaded.setter();
            let retry = move |_| {
                setter.set(None);
                attempt.set(*attempt + 1);
            };
            html! {
                <section class="notice" role="alert">
                    <h1>{ "This lesson cannot be opened" }</h1>
                    <p>{ error.to_string() }</p>
                    <p class="button-row">
                        if error.code == "file.unreachable" {
                            <button type="button" class="button primary" onclick={retry}>{ "Try again" }</button>
                        }
                        if has_place { <a class="button" href={start}>{ "Open it from the start" }</a> }
                        <a class="button" href="#/">{ "All lessons" }</a>
                    </p>
                </section>
            }
        }
    }
}
