//! The practice pages: the list of items, and one item laid out like a lesson.

mod incident;
mod list;
mod reload;

use std::cell::Cell;
use std::rc::Rc;

use course::Index;
use engine::InputError;
use yew::{AttrValue, Callback, Html, Properties, classes, component, html, use_effect_with, use_memo, use_state};

pub use incident::incident;
pub use list::PracticeList;
use ui::icons::Icon;
use ui::lesson::step::Onward;
use ui::practice::handle::{PracticeHandle, use_practice};
use ui::practice::view::PracticeView;
use ui::router::{AddressBar, Location, Route};

use super::lesson::{closing, page};

/// Give [`PracticePage`] a new `key` when these change.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct PracticePageProps {
    pub id: AttrValue,
    /// The course, if the item is opened as one of its incidents.
    #[prop_or_default]
    pub course: Option<Rc<Index>>,
}

/// Loads an item, then shows it.
#[component]
pub fn PracticePage(props: &PracticePageProps) -> Html {
    let loaded = use_state(|| None::<Result<PracticeHandle, InputError>>);
    let setter = loaded.setter();
    use_effect_with(props.id.clone(), move |id| {
        let (id, is_gone) = (id.clone(), Rc::new(Cell::new(false)));
        let has_left = Rc::clone(&is_gone);
        wasm_bindgen_futures::spawn_local(async move {
            match reload::open(&id).await {
                Ok(handle) if has_left.get() => handle.close(),
                result => setter.set(Some(result)),
            }
        });
        move || is_gone.set(true)
    });
    match &*loaded {
        None => html! { <p class="loading-line" role="status">{ "Loading …" }</p> },
        Some(Ok(handle)) => html! { <ItemView handle={handle.clone()} course={props.course.clone()} /> },
        Some(Err(error)) => html! {
            <section class="notice" role="alert">
                <h1>{ "This exercise cannot be opened" }</h1>
                <p>{ error.to_string() }</p>
                <p class="button-row"><a class="button" href="#/practice">{ "All exercises" }</a></p>
            </section>
        },
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ItemViewProps {
    handle: PracticeHandle,
    course: Option<Rc<Index>>,
}

/// Where the page lies in the site.
struct Surroundings {
    /// The address and the text of the link back.
    back: (&'static str, String),
    onward: Onward,
    /// The address of an incident's guided examples.
    guided: Option<String>,
}

impl Surroundings {
    fn in_course(handle: &PracticeHandle, index: &Index) -> Option<Surroundings> {
        let (_, entry) = index.listed().find(|(_, entry)| entry.incident.as_ref() == Some(&handle.entry().id))?;
        let guided = Location::new(Route::Learn(entry.slug.clone())).with("guided", "1");
        Some(Surroundings {
            back: ("#/", page::crumb(index, &entry.slug)),
            onward: closing::onward(index, &entry.slug),
            guided: entry.has_file().then(|| guided.to_string()),
        })
    }

    fn in_practice(handle: &PracticeHandle) -> Surroundings {
        let (label, id) = match handle.next() {
            Some(next) => (format!("Next: {}", next.title), next.id.clone()),
            None => ("All exercises".to_owned(), String::new()),
        };
        let onclick = Callback::from(move |()| Location::new(Route::Practice(id.clone())).go());
        Surroundings {
            back: ("#/practice", format!("Practice · {} · {}", handle.section(), handle.entry().id)),
            onward: Onward { label: label.into(), onclick },
            guided: None,
        }
    }
}

#[component]
fn ItemView(props: &ItemViewProps) -> Html {
    let handle = &props.handle;
    let revision = use_practice(handle);
    use_effect_with(handle.clone(), |handle| {
        if let Some(document) = web_sys::window().and_then(|window| window.document()) {
            document.set_title(&format!("{} · Logarium", handle.entry().title));
        }
        let handle = handle.clone();
        move || handle.close()
    });
    // Not an effect: after a slow render Yew puts those off, and a reload would lose a move that is on screen.
    use_memo((handle.entry().id.clone(), handle.save()), |(id, moves)| reload::keep_moves(id, moves.as_deref()));
    use_effect_with(handle.item().seed(), |seed| seed.iter().copied().for_each(reload::keep_seed));
    let in_course = props.course.as_ref().and_then(|index| Surroundings::in_course(handle, index));
    let Surroundings { back: (href, crumb), onward, guided } =
        in_course.unwrap_or_else(|| Surroundings::in_practice(handle));
    html! {
        <article class={classes!("lesson", "practice", handle.lesson().is_none().then_some("no-picture"))}>
            <header class="lesson-head">
                <a class="lesson-crumb" {href}>{ Icon::Back.html() }<span>{ crumb }</span></a>
                <h1>{ &handle.entry().title }</h1>
                if let Some(href) = guided { <a class="text-link incident-guided" {href}>{ "Guided examples" }</a> }
            </header>
            <PracticeView handle={handle.clone()} {revision} {onward} />
        </article>
    }
}
