//! The course on the home page: where to continue, and a card for each lesson by chapter.

use std::collections::BTreeMap;
use std::rc::Rc;

use course::IndexEntry;
use player::Preview;
use ui::figure::icon;
use ui::frame_loop;
use ui::icons::Icon;
use ui::lesson::progress;
use ui::loading::data;
use ui::router::{Location, Route};
use wasm_bindgen_futures::spawn_local;
use yew::{Callback, Html, component, hook, html, use_effect_with, use_state};

use super::cards::{self, Card, Chapter, Completion};
use super::{ARROW, lesson_address};
use crate::pages::search;
use crate::pages::tables;

/// The time between adding the thumbnails of two chapters, which is more than one frame.
const CHAPTER_INTERVAL_MS: i32 = 20;

/// The course and the user's progress in it.
#[derive(Clone, Debug, Default, PartialEq)]
struct Overview {
    chapters: Vec<Chapter>,
    previews: BTreeMap<String, Preview>,
    completions: BTreeMap<String, Completion>,
    error: Option<String>,
}

/// Loads the overview, which is empty until then.
#[hook]
fn use_overview() -> Rc<Overview> {
    let overview = use_state(Rc::<Overview>::default);
    let setter = overview.setter();
    use_effect_with((), move |()| {
        spawn_local(async move {
            let chapters = match cards::chapters().await {
                Ok(chapters) => chapters,
                Err(error) => return setter.set(Rc::new(Overview { error: Some(error), ..Overview::default() })),
            };
            let mut overview = Overview { chapters, ..Overview::default() };
            setter.set(Rc::new(overview.clone()));
            if progress::exists()
                && let Ok(table) = tables::load_course().await
            {
                overview.completions = (table.completions)(overview.chapters.clone()).await;
                setter.set(Rc::new(overview.clone()));
            }
            // The thumbnails are by far the largest file, and are not on the first screen.
            data::first_screen_done().await;
            let mut previews = cards::previews().await;
            // The browser needs a long task to parse and lay out all thumbnails, so each chapter gets its own frame.
            for chapter in overview.chapters.clone() {
                let slugs = chapter.lessons.iter().map(|(entry, _)| &entry.slug);
                for (slug, preview) in slugs.filter_map(|slug| previews.remove_entry(slug)) {
                    overview.previews.insert(slug, preview);
                }
                setter.set(Rc::new(overview.clone()));
                frame_loop::delay(CHAPTER_INTERVAL_MS).await;
            }
        });
    });
    Rc::clone(&overview)
}

impl Overview {
    /// The button that starts the course, or continues with the furthest lesson that was started or the one after it.
    fn start_button(&self) -> Html {
        let lessons: Vec<&IndexEntry> =
            self.chapters.iter().flat_map(|chapter| &chapter.lessons).map(|(entry, _)| entry).collect();
        let completion = |entry: &IndexEntry| self.completions.get(&entry.slug);
        // Opening a lesson completes its first step, so one step is not yet a start.
        let furthest = lessons.iter().rposition(|entry| completion(entry).is_some_and(|it| it.done + it.optional > 1));
        let is_open = |entry: &&&IndexEntry| completion(entry).is_none_or(|it| it.done < it.steps);
        let next = furthest.and_then(|place| lessons[place..].iter().chain(&lessons).find(is_open));
        let Some(entry) = next else { return super::start_button() };
        let step = completion(entry).and_then(|it| it.reached.as_ref());
        let location =
            step.into_iter().fold(Location::new(Route::Learn(entry.slug.clone())), |at, id| at.with("step", id));
        html! {
            <a class="button primary" href={location.to_string()} title={entry.title.clone()}>{ "Continue the course" }{ icon(ARROW) }</a>
        }
    }

    fn chapter(&self, place: usize) -> Html {
        let Chapter { title, lessons } = &self.chapters[place];
        let minutes: u64 = lessons.iter().filter_map(|(entry, _)| Some(self.previews.get(&entry.slug)?.minutes)).sum();
        let duration = if minutes > 0 { format!(" · {minutes} min") } else { String::new() };
        let facts = format!("Chapter {} of {} · {} lessons{duration}", place + 1, self.chapters.len(), lessons.len());
        html! {
            <div key={place} class="chapter">
                <div class="chapter-head"><h3>{ title }</h3><span>{ facts }</span></div>
                <ol class="home-cards">
                    { for lessons.iter().enumerate().map(|(index, (entry, card))| self.lesson(index + 1, entry, card)) }
                </ol>
            </div>
        }
    }

    fn lesson(&self, number: usize, entry: &IndexEntry, card: &Card) -> Html {
        let state = match self.completions.get(&entry.slug).filter(|it| it.done + it.optional > 0) {
            Some(Completion { done: 0, .. }) => html! { <span>{ "Started" }</span> },
            Some(Completion { done, steps, .. }) if done == steps => {
                html! { <span class="home-card-done">{ Icon::Done.html() }{ "Done" }</span> }
            }
            Some(Completion { done, steps, .. }) => html! {
                <>
                    <span>{ format!("{done} of {steps} steps") }</span>
                    <progress aria-hidden="true" value={done.to_string()} max={steps.to_string()} />
                </>
            },
            None => Html::default(),
        };
        let preview = self.previews.get(&entry.slug);
        html! {
            <li key={entry.slug.clone()}>
                <a class="home-card lesson-card" href={lesson_address(&entry.slug)}>
                    <strong>{ format!("{number}. {}", entry.title) }</strong>
                    <span>{ &card.summary }</span>
                    <span class="home-card-facts">
                        if let Some(preview) = preview { <span>{ format!("{} min", preview.minutes) }</span> }
                        { state }
                    </span>
                    // The site's own file, which holds shapes and no text.
                    { preview.map_or_else(|| html! { <div class="thumbnail" /> }, |it| Html::from_html_unchecked(it.thumbnail.clone().into())) }
                </a>
            </li>
        }
    }
}

/// The list of lessons. `on_start` receives the button that starts or continues the course.
pub fn list(on_start: Callback<Html>) -> Html {
    html! { <Course {on_start} /> }
}

#[derive(PartialEq, yew::Properties)]
struct CourseProps {
    on_start: Callback<Html>,
}

#[component]
fn Course(props: &CourseProps) -> Html {
    let (overview, on_start) = (use_overview(), props.on_start.clone());
    use_effect_with(Rc::clone(&overview), move |overview| on_start.emit(overview.start_button()));
    html! {
        <section class="home-section" aria-labelledby="course-heading">
            <div class="course-head">
                <h2 id="course-heading">{ "The course" }</h2>
                <button type="button" class="course-search" onclick={|_| search::open()}>
                    { Icon::Inspector.html() }{ "Search lessons, configs and errors" }<kbd aria-hidden="true">{ "/" }</kbd>
                </button>
            </div>
            if let Some(error) = &overview.error { <p class="field-error" role="alert">{ error }</p> }
            { for (0..overview.chapters.len()).map(|place| overview.chapter(place)) }
        </section>
    }
}
