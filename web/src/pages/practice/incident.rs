//! A practice item as one of the course's incidents. It opens without the code of the lesson page.

use std::rc::Rc;

use course::Index;
use ui::loading::data;
use ui::loading::parts::{Part, lazy};
use ui::router::{Location, Route};
use yew::{AttrValue, Html, Properties, component, html, use_effect_with, use_state};

use super::PracticePage;
use crate::pages::tables;

#[derive(Clone, Debug, PartialEq, Properties)]
struct IncidentProps {
    slug: AttrValue,
}

/// What the course lists under a slug.
enum Entry {
    Loading,
    /// The id of a practice item.
    Incident(AttrValue, Rc<Index>),
    /// Anything else, including an index that could not be loaded.
    Other,
}

pub fn incident(slug: AttrValue) -> Html {
    html! { <CourseIncident key={ui::router::VISIT.get()} {slug} /> }
}

#[component]
fn CourseIncident(props: &IncidentProps) -> Html {
    let entry = use_state(|| Entry::Loading);
    let setter = entry.setter();
    use_effect_with(props.slug.clone(), move |slug| {
        let slug = slug.clone();
        wasm_bindgen_futures::spawn_local(async move { setter.set(look_up(&slug).await.unwrap_or(Entry::Other)) });
    });
    match &*entry {
        Entry::Loading => html! { <p class="loading-line" role="status">{ "Loading the lesson …" }</p> },
        Entry::Incident(id, index) => html! { <PracticePage id={id.clone()} course={Some(Rc::clone(index))} /> },
        // The lesson page opens a lesson, or says why it cannot and offers to try again.
        Entry::Other => {
            let location = Location::new(Route::Learn(props.slug.to_string()));
            lazy(Part::LessonPage, move || (tables::lesson_page().page)(&location))
        }
    }
}

async fn look_up(slug: &str) -> Option<Entry> {
    let index = data::lesson_index().await.ok()?;
    let id = index.entry(slug)?.incident.clone()?;
    Some(Entry::Incident(id.into(), Rc::new(index)))
}
