//! The course on the home page: a search box, and a card for each lesson by chapter.

use std::collections::BTreeMap;
use std::rc::Rc;

use course::IndexEntry;
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlInputElement, InputEvent};
use yew::{AttrValue, Html, TargetCast, component, html, use_callback, use_effect_with, use_state, use_state_eq};

use super::cards::{self, Card, Chapter, Completion};
use super::lesson_address;
use super::thumbnail::thumbnail;
use crate::app::figure::icon;

type Completions = BTreeMap<String, Completion>;

/// The list, filtered by what is typed into the search box.
#[component]
pub fn Course() -> Html {
    let chapters = use_state(|| Ok::<_, String>(Rc::<[Chapter]>::default()));
    let completions = use_state_eq(Completions::new);
    let query = use_state_eq(AttrValue::default);
    let setters = (chapters.setter(), completions.setter());
    use_effect_with((), move |()| {
        spawn_local(async move {
            let loaded = cards::chapters().await.map(Rc::<[Chapter]>::from);
            setters.0.set(loaded.clone());
            setters.1.set(cards::completions(&loaded.unwrap_or_default()).await);
        });
    });
    let oninput = use_callback(query.setter(), |event: InputEvent, query| {
        query.set(event.target_unchecked_into::<HtmlInputElement>().value().into());
    });
    let all = chapters.as_deref().unwrap_or_default();
    let found =
        |chapter: &Chapter| chapter.lessons.iter().filter(|lesson| cards::matches(&query, chapter, lesson)).count();
    let status = match all.iter().map(found).sum() {
        _ if query.trim().is_empty() || all.is_empty() => String::new(),
        0 => format!("No lesson matches \"{}\". Try fewer words.", query.trim()),
        1 => "1 lesson matches.".to_owned(),
        count => format!("{count} lessons match."),
    };
    html! {
        <section class="home-section" aria-labelledby="course-heading">
            <div class="course-head">
                <h2 id="course-heading">{ "The course" }</h2>
                <label class="course-search">
                    { icon("M11 11l3 3M12 7A5 5 0 1 0 2 7a5 5 0 0 0 10 0") }
                    <input type="search" aria-label="Search lessons" placeholder="Search lessons, configs and errors"
                        autocomplete="off" spellcheck="false" {oninput} />
                </label>
            </div>
            <p class="course-status" role="status">{ status }</p>
            if let Err(error) = &*chapters { <p class="field-error" role="alert">{ error }</p> }
            { for (0..all.len()).filter(|place| found(&all[*place]) > 0).map(|place| chapter(all, place, &query, &completions)) }
        </section>
    }
}

fn chapter(all: &[Chapter], place: usize, query: &str, completions: &Completions) -> Html {
    let chapter = &all[place];
    let minutes: u32 = chapter.lessons.iter().map(|(_, card)| card.minutes).sum();
    let facts = format!("Chapter {} of {} · {} lessons · {minutes} min", place + 1, all.len(), chapter.lessons.len());
    let shown = chapter.lessons.iter().enumerate().filter(|(_, lesson)| cards::matches(query, chapter, lesson));
    html! {
        <div key={place} class="chapter">
            <div class="chapter-head"><h3>{ &chapter.title }</h3><span>{ facts }</span></div>
            <ol class="home-cards">
                { for shown.map(|(index, (entry, card))| lesson(index + 1, entry, card, completions.get(&entry.slug))) }
            </ol>
        </div>
    }
}

fn lesson(number: usize, entry: &IndexEntry, card: &Card, completion: Option<&Completion>) -> Html {
    let state = match completion.copied().filter(|(done, _)| *done > 0) {
        Some((done, steps)) if done == steps => {
            html! { <span class="home-card-done">{ icon("M2.5 8.5l3.5 3.5 7.5-8") }{ "Done" }</span> }
        }
        Some((done, steps)) => html! {
            <>
                <span>{ format!("{done} of {steps} steps") }</span>
                <progress aria-hidden="true" value={done.to_string()} max={steps.to_string()} />
            </>
        },
        None => Html::default(),
    };
    html! {
        <li key={entry.slug.clone()}>
            <a class="home-card lesson-card" href={lesson_address(&entry.slug)}>
                <strong>{ format!("{number}. {}", entry.title) }</strong>
                <span>{ &card.summary }</span>
                <span class="home-card-facts">
                    if card.minutes > 0 { <span>{ format!("{} min", card.minutes) }</span> }
                    { state }
                </span>
                { thumbnail(&card.thumbnail) }
            </a>
        </li>
    }
}
