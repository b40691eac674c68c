//! The practice pages: the list of items, and one item laid out like a lesson.

mod list;

use std::cell::Cell;
use std::rc::Rc;

use engine::InputError;
use yew::{AttrValue, Callback, Html, Properties, classes, component, html, use_effect_with, use_state};

use crate::ui::icons::Icon;
use crate::ui::lesson::step::Onward;
use crate::ui::practice::board::Board;
use crate::ui::practice::desk::{Desk, use_desk};
use crate::ui::router::{AddressBar, Location, Route};
pub use list::PracticeList;

/// Give [`PracticePage`] a new `key` when these change.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct PracticePageProps {
    pub id: AttrValue,
}

/// Loads an item, then shows it.
#[component]
pub fn PracticePage(props: &PracticePageProps) -> Html {
    let loaded = use_state(|| None::<Result<Desk, InputError>>);
    let setter = loaded.setter();
    use_effect_with(props.id.clone(), move |id| {
        let (id, is_gone) = (id.clone(), Rc::new(Cell::new(false)));
        let has_left = Rc::clone(&is_gone);
        wasm_bindgen_futures::spawn_local(async move {
            match Desk::load(&id, Callback::noop()).await {
                Ok(desk) if has_left.get() => desk.close(),
                result => setter.set(Some(result)),
            }
        });
        move || is_gone.set(true)
    });
    match &*loaded {
        None => html! { <p class="loading-line" role="status">{ "Loading …" }</p> },
        Some(Ok(desk)) => html! { <ItemView desk={desk.clone()} /> },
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
    desk: Desk,
}

#[component]
fn ItemView(props: &ItemViewProps) -> Html {
    let desk = &props.desk;
    let revision = use_desk(desk);
    use_effect_with(desk.clone(), |desk| {
        if let Some(document) = web_sys::window().and_then(|window| window.document()) {
            document.set_title(&format!("{} · Logarium", desk.entry().title));
        }
        let desk = desk.clone();
        move || desk.close()
    });
    let (label, id) = match desk.next() {
        Some(next) => (format!("Next: {}", next.title), next.id.clone()),
        None => ("All exercises".to_owned(), String::new()),
    };
    let onclick = Callback::from(move |()| Location::new(Route::Practice(id.clone())).go());
    html! {
        <article class={classes!("lesson", "practice", desk.guide().is_none().then_some("no-picture"))}>
            <header class="lesson-head">
                <a class="lesson-crumb" href="#/practice">
                    { Icon::Back.html() }<span>{ format!("Practice · {} · {}", desk.section(), desk.entry().id) }</span>
                </a>
                <h1>{ &desk.entry().title }</h1>
            </header>
            <Board desk={desk.clone()} {revision} onward={Onward { label: label.into(), onclick }} />
        </article>
    }
}
