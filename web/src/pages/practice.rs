//! The practice pages: the list of items, and one item laid out like a lesson.

mod list;

use std::cell::Cell;
use std::rc::Rc;

use engine::InputError;
use yew::{AttrValue, Callback, Html, Properties, classes, component, html, use_effect_with, use_state};

pub use list::PracticeList;
use ui::icons::Icon;
use ui::lesson::step::Onward;
use ui::practice::handle::{PracticeHandle, use_practice};
use ui::practice::view::PracticeView;
use ui::router::{AddressBar, Location, Route};

/// Give [`PracticePage`] a new `key` when these change.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct PracticePageProps {
    pub id: AttrValue,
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
            match PracticeHandle::load(&id, Callback::noop()).await {
                Ok(handle) if has_left.get() => handle.close(),
                result => setter.set(Some(result)),
            }
        });
        move || is_gone.set(true)
    });
    match &*loaded {
        None => html! { <p class="loading-line" role="status">{ "Loading …" }</p> },
        Some(Ok(handle)) => html! { <ItemView handle={handle.clone()} /> },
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
    let (label, id) = match handle.next() {
        Some(next) => (format!("Next: {}", next.title), next.id.clone()),
        None => ("All exercises".to_owned(), String::new()),
    };
    let onclick = Callback::from(move |()| Location::new(Route::Practice(id.clone())).go());
    html! {
        <article class={classes!("lesson", "practice", handle.lesson().is_none().then_some("no-picture"))}>
            <header class="lesson-head">
                <a class="lesson-crumb" href="#/practice">
                    { Icon::Back.html() }<span>{ format!("Practice · {} · {}", handle.section(), handle.entry().id) }</span>
                </a>
                <h1>{ &handle.entry().title }</h1>
            </header>
            <PracticeView handle={handle.clone()} {revision} onward={Onward { label: label.into(), onclick }} />
        </article>
    }
}
