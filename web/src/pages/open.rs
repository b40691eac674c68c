//! The page `#/open`: shows a teacher's lesson file in the lesson page, or says what is wrong with it.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use course::own::{Layout, check_size};
use course::{FileError, Index, LinkScenario, Shared};
use embedding::draft;
use engine::InputError;
use player::Diagnostic;
use ui::dropped;
use ui::lesson::handle::LessonHandle;
use ui::loading::opening;
use ui::notices::Notices;
use ui::router::{Location, Route};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Event, File, HtmlInputElement};
use yew::{Html, Properties, TargetCast, component, html, use_effect_with, use_state};

use super::lesson::{LessonView, Loaded};

thread_local! {
    /// The last lesson and its file. Such a lesson is never stored, so Back continues from here.
    static LAST: RefCell<Option<(File, Loaded)>> = const { RefCell::new(None) };
}

/// Give [`OpenPage`] a new `key` for each file.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct OpenProps {
    /// The file to open. Without one the page asks for a file.
    pub file: Option<File>,
}

enum Content {
    Lesson(Loaded),
    /// The address of the scenario in the playground, and its problems.
    Scenario(String, Vec<String>),
}

/// Reads and checks the file, then shows it.
#[component]
pub fn OpenPage(props: &OpenProps) -> Html {
    let content = use_state(|| None::<Result<Content, FileError>>);
    let setter = content.setter();
    use_effect_with(props.file.clone(), move |file| {
        let is_gone = Rc::new(Cell::new(false));
        if let Some((file, has_left)) = file.clone().zip(Some(Rc::clone(&is_gone))) {
            spawn_local(async move {
                match open(&file).await {
                    Ok(Content::Lesson(loaded)) if has_left.get() => loaded.lesson.close(),
                    _ if has_left.get() => {}
                    Ok(Content::Scenario(address, problems)) if problems.is_empty() => redirect(&address),
                    result => setter.set(Some(result)),
                }
            });
        }
        move || is_gone.set(true)
    });
    match &*content {
        None if props.file.is_some() => html! { <p class="loading-line" role="status">{ "Checking the file …" }</p> },
        None => chooser(Html::default()),
        Some(Ok(Content::Lesson(loaded))) => html! { <LessonView loaded={loaded.clone()} /> },
        Some(Ok(Content::Scenario(address, problems))) => chooser(html! {
            <>
                <Notices notices={problems.clone()} />
                <p><a href={address.clone()}>{ "Open this scenario in the playground" }</a></p>
            </>
        }),
        Some(Err(error)) => chooser(html! { <p class="field-error" role="alert">{ error.to_string() }</p> }),
    }
}

fn chooser(result: Html) -> Html {
    let onchange = |event: Event| {
        let files = event.target_unchecked_into::<HtmlInputElement>().files();
        files.and_then(|files| files.get(0)).into_iter().for_each(dropped::open);
    };
    html! {
        <section class="notice open-file">
            <h1>{ "Open a lesson file" }</h1>
            <p>{ "Choose a lesson that you wrote or recorded, or drop it on any page of this site. The file stays on your computer." }</p>
            { result }
            <p class="button-row">
                <label class="button primary file-button">
                    { "Choose a file" }<input type="file" class="hidden-visually" {onchange} />
                </label>
                <a class="button" href="examples/my-lesson.toml" download="my-lesson.toml">{ "Download an example" }</a>
            </p>
        </section>
    }
}

async fn open(file: &File) -> Result<Content, FileError> {
    let content = match LAST.take().filter(|(known, _)| known == file) {
        Some((_, left)) => Content::Lesson(Loaded { lesson: left.lesson.reopen(), ..left }),
        None => read(file).await?,
    };
    if let Content::Lesson(loaded) = &content {
        LAST.set(Some((file.clone(), loaded.clone())));
    }
    Ok(content)
}

async fn read(file: &File) -> Result<Content, FileError> {
    let name = file.name();
    check_size(&name, file.size() as usize)?;
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| {
        let error = InputError::new("file.unreadable", "The browser cannot read this file.");
        FileError::new(&name, error.hint("If it has changed since you opened it, choose it again."))
    })?;
    let saved = js_sys::Uint8Array::new(&buffer).to_vec();
    let bytes = ui::text_decoder::in_utf8(&saved);
    let text = course::text_file::decode(&bytes).map_err(|error| FileError::new(&name, error))?;
    if let Some(script) = draft::script_in(&text) {
        return Ok(Content::Scenario(draft::script_link(&script).to_string(), Vec::new()));
    }
    let (own, start) = opening::own(&name, &bytes).await?;
    let report = player::check_opened(&own, &start);
    let notices = report.problems.iter().map(|problem| sentence(&name, problem)).collect();
    if let Some(scenario) = own.scenario.filter(|_| own.layout == Layout::Scenario) {
        let link = course::link::encode(&Shared::new(LinkScenario::Full(Box::new(scenario))));
        return Ok(Content::Scenario(Location::new(Route::Play).with("link", link).to_string(), notices));
    }
    let lesson = LessonHandle::open(start).map_err(|error| FileError::new(&name, error))?;
    // The lesson is no part of the course, whatever its slug is.
    Ok(Content::Lesson(Loaded { lesson, index: Rc::new(Index { groups: Vec::new() }), notices }))
}

fn sentence(name: &str, problem: &Diagnostic) -> String {
    let cause = InputError::new("lesson.invalid", &problem.message).hint(problem.hint.clone().unwrap_or_default());
    FileError { line: problem.line, ..FileError::new(name, cause) }.to_string()
}

/// Replaces this page in the history, so that the back button does not lead to another redirect.
fn redirect(address: &str) {
    if let Some(window) = web_sys::window() {
        // This fails only in a document that is being closed.
        let _ = window.location().replace(address);
    }
}
