//! A download that takes time: its progress, its Cancel button and its error.

use std::cell::Cell;
use std::rc::Rc;

use figure::TextSize;
use js_sys::{Array, Date, Promise, Uint8Array};
use messages::{Language, tr};
use picture::{Size, Theme};
use player::figures::{FigureError, OnScreen, Still};
use player::{Film, Player};
use slices::Slices;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::HtmlElement;
use yew::{
    AttrValue, Callback, Html, KeyboardEvent, Properties, component, html, use_effect_with, use_node_ref, use_state_eq,
};

use crate::language::use_language;
use crate::saving::bitmap;
use crate::saving::encoder::Encoder;
use crate::saving::file::{self, Format, Page};

const SLICE_MS: f64 = 12.0;

/// A copy of what is on screen. A still picture shows it, and a GIF shows what has led up to it.
#[derive(Clone)]
pub enum Source {
    Figure {
        text: String,
        /// The positions of its switches.
        choices: Vec<usize>,
        shown: OnScreen,
        /// Overrides the figure's own `text` option.
        text_size: Option<TextSize>,
        language: Language,
    },
    /// The picture of a lesson or of the playground.
    Run {
        player: Box<Player>,
        /// The size that it has on screen.
        size: Size,
        has_large_text: bool,
    },
}

impl Source {
    fn language(&self) -> Language {
        match self {
            Source::Figure { language, .. } => *language,
            Source::Run { player, .. } => player.language(),
        }
    }

    pub fn set_language(&mut self, wanted: Language) {
        match self {
            Source::Figure { language, .. } => *language = wanted,
            Source::Run { player, .. } => player.set_language(wanted),
        }
    }

    pub fn enlarge_text(&mut self) {
        match self {
            Source::Figure { text_size, .. } => *text_size = Some(TextSize::Large),
            Source::Run { has_large_text, .. } => *has_large_text = true,
        }
    }
}

/// Returns the SVG document that saving a still picture gives, or the reason why there is none.
pub async fn still_document(page: &Page, source: Source, theme: Theme) -> Result<JsValue, String> {
    let draw = async {
        let film = film_in_slices(source, Format::Svg, async || Ok(next_task().await?)).await?;
        still(page, &film, theme, Format::Svg).await
    };
    draw.await.map_err(|Failure(message)| message)
}

async fn still(page: &Page, film: &Film, theme: Theme, format: Format) -> Result<JsValue, Failure> {
    let (picture, _) = film.frames().last().ok_or("There is no picture.")?;
    let document = picture::svg(picture, theme);
    let fonts = font_rules(page, &|family| document.contains(family)).await?;
    Ok(file::still(&document, &fonts, format).await?)
}

async fn font_rules(page: &Page, is_used: &dyn Fn(&str) -> bool) -> Result<String, Failure> {
    let message = "The picture could not be saved, because its fonts could not be loaded.";
    file::font_rules(page, is_used).await.map_err(|_| message.into())
}

#[derive(Clone, PartialEq, Properties)]
pub struct DownloadProps {
    pub page: &'static Page,
    pub request: Request,
}

/// A file that the user has asked for.
#[derive(Clone, PartialEq)]
pub struct Request {
    /// The name of the file, without its extension.
    pub name: AttrValue,
    pub format: Format,
    /// It is read once, at the start.
    pub source: Callback<(), Source>,
    /// The file is saved, or the user has cancelled.
    pub on_end: Callback<()>,
}

/// Starts when it is mounted, and stops when it is removed.
#[component]
pub fn Download(props: &DownloadProps) -> Html {
    let _language = use_language();
    let (percent, error, button) = (use_state_eq(|| 0), use_state_eq(|| None), use_node_ref());
    let (started, progress, failure, cancel) = (props.clone(), percent.setter(), error.setter(), button.clone());
    use_effect_with(props.request.format, move |_| {
        let (is_wanted, cancel) = (Rc::new(Cell::new(true)), cancel.cast::<HtmlElement>());
        let (theme, on_progress) = (file::theme(cancel.as_deref()), Callback::from(move |done| progress.set(done)));
        let job = Job { props: started, theme, is_wanted: Rc::clone(&is_wanted), on_progress };
        failure.set(None);
        spawn_local(async move {
            match job.run().await {
                _ if !job.is_wanted.get() => {}
                Ok(()) => job.props.request.on_end.emit(()),
                Err(Failure(message)) => failure.set(Some(message)),
            }
        });
        move || is_wanted.set(false)
    });
    let (label, on_end) = (tr!("Saving the {format}", format = props.request.format.name()), &props.request.on_end);
    // Space presses the button here, and must not also start the playback.
    let onkeydown = |event: KeyboardEvent| event.stop_propagation();
    html! {
        <div class="download">
            if let Some(message) = (*error).clone() {
                <p class="field-error" role="alert" lang="en">{ message }</p>
            } else {
                <p role="status">{ label.clone() }</p>
                <progress aria-label={label} max="100" value={percent.to_string()} />
            }
            <button type="button" class="button" ref={button} {onkeydown} onclick={on_end.reform(drop)}>
                { if error.is_some() { tr!("Close" as "button") } else { tr!("Cancel") } }
            </button>
        </div>
    }
}

struct Failure(String);

impl From<JsValue> for Failure {
    fn from(_: JsValue) -> Failure {
        "The browser could not draw the picture. This page may block images from data: URLs.".into()
    }
}

impl From<&str> for Failure {
    fn from(message: &str) -> Failure {
        Failure(message.to_owned())
    }
}

impl From<FigureError> for Failure {
    fn from(error: FigureError) -> Failure {
        Failure(error.message)
    }
}

struct Job {
    props: DownloadProps,
    theme: Theme,
    is_wanted: Rc<Cell<bool>>,
    on_progress: Callback<usize>,
}

impl Job {
    async fn run(&self) -> Result<(), Failure> {
        let DownloadProps { page, request: Request { name, format, source, .. } } = &self.props;
        self.give_way().await?;
        let film = film_in_slices(source.emit(()), *format, async || self.give_way().await).await?;
        let content = if *format == Format::Gif {
            self.gif(&film).await?
        } else {
            still(page, &film, self.theme, *format).await?
        };
        self.give_way().await?;
        page.offer_as(name, *format, &Array::of1(&content));
        Ok(())
    }

    async fn gif(&self, film: &Film) -> Result<JsValue, Failure> {
        let (fonts, mut encoder) = (font_rules(self.props.page, &|_| true).await?, Encoder::default());
        for (index, (picture, millis)) in film.frames().iter().enumerate() {
            let bitmap = bitmap::pixels(&file::with_fonts(&picture::svg(picture, self.theme), &fonts)?).await?;
            self.give_way().await?;
            encoder.add(bitmap, *millis)?;
            self.on_progress.emit(100 * (index + 1) / film.frames().len());
        }
        Ok(Uint8Array::from(&encoder.finish()?[..]).into())
    }

    /// Lets the page handle input, and fails if that has cancelled the download.
    async fn give_way(&self) -> Result<(), Failure> {
        next_task().await?;
        if self.is_wanted.get() { Ok(()) } else { Err("The download was cancelled.".into()) }
    }
}

/// Waits for the page's next task. A hidden page does not wait, because its timers are too slow.
async fn next_task() -> Result<(), JsValue> {
    if let Some(window) = web_sys::window().filter(|window| window.document().is_some_and(|page| !page.hidden())) {
        JsFuture::from(Promise::new(&mut |resolve, _| drop(window.set_timeout_with_callback(&resolve)))).await?;
    }
    Ok(())
}

async fn film_in_slices(
    source: Source,
    format: Format,
    give_way: impl AsyncFn() -> Result<(), Failure>,
) -> Result<Film, Failure> {
    let language = source.language();
    let mut slices = Slices::new(film(source, format));
    loop {
        let end = Date::now() + SLICE_MS;
        match language.within(|| slices.work(&|| Date::now() < end)) {
            Some(film) => return Ok(film?.with_margin()),
            None => give_way().await?,
        }
    }
}

async fn film(source: Source, format: Format) -> Result<Film, FigureError> {
    let width = Film::SIZE.width;
    let is_film = format == Format::Gif;
    match source {
        Source::Run { player, has_large_text: true, .. } => Ok(Film::with_large_text(*player, is_film).await),
        Source::Run { player, .. } if is_film => Ok(Film::of_run(*player).await),
        Source::Run { player, size, .. } => Ok(Film::still(*player, size)),
        Source::Figure { text, choices, shown, text_size, .. } => {
            let mut still = Still::of_screen(&text, &choices, shown).await?;
            if let Some(text_size) = text_size {
                still.set_text_size(text_size);
            }
            still.fit_to_width(width);
            if is_film {
                still.film(width, None).await
            } else {
                Ok(Film::through(&[still.picture_in_slices(width, None).await]))
            }
        }
    }
}
