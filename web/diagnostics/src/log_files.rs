//! Detects log files that the user adds on other pages, and passes them to the "Explain a rebalance" page. The logs are
//! kept only in memory.

use std::cell::RefCell;

use gloo_events::EventListener;
use js_sys::{Array, Uint8Array};
use ui::router::{AddressBar, Location, Route};
use ui::text_decoder::{self, TextDecoder};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, ClipboardEvent, Element, Event, File};
use yew::{Html, hook, html, use_memo};

/// The number of bytes at the start of a file that are searched for log lines.
const SAMPLE_BYTES: f64 = 262_144.0;
const SAMPLED_FILES_MAX: usize = 20;
const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];

thread_local! {
    static HANDED_OVER: RefCell<Vec<LogFile>> = const { RefCell::new(Vec::new()) };
}

/// A file or a pasted text. The browser holds its content.
#[derive(Clone, PartialEq)]
pub struct LogFile {
    pub name: String,
    pub content: Blob,
}

impl LogFile {
    pub fn of_files(files: &[File]) -> Vec<LogFile> {
        files.iter().map(|file| LogFile { name: file.name(), content: file.clone().into() }).collect()
    }

    /// Wraps pasted text as a file. Returns `None` if the text is blank.
    pub fn of_text(name: &str, text: &str) -> Option<LogFile> {
        let parts = (!text.trim().is_empty()).then(|| Array::of1(&text.into()))?;
        let content = Blob::new_with_str_sequence_and_options(&parts, &BlobPropertyBag::new()).ok()?;
        Some(LogFile { name: name.to_owned(), content })
    }

    pub fn of_paste(text: &str) -> Vec<LogFile> {
        Vec::from_iter(LogFile::of_text("Pasted text", text))
    }

    /// Reads a range of bytes. Returns `None` if the browser cannot read the file.
    pub async fn bytes(&self, start: f64, length: f64) -> Option<Vec<u8>> {
        let slice = self.content.slice_with_f64_and_f64(start, start + length).ok()?;
        Some(Uint8Array::new(&JsFuture::from(slice.array_buffer()).await.ok()?).to_vec())
    }
}

/// Returns a lossy decoder for a log that starts with a byte order mark of UTF-16.
pub fn utf16_decoder(start: &[u8]) -> Option<client_logs::Decoder> {
    let decoder = TextDecoder::lossy(text_decoder::marked_utf16(start)?)?;
    Some(Box::new(move |piece| decoder.decode(piece).unwrap_or_default()))
}

/// Whether any file is a log. A gzip file counts as a log, because no other accepted input is compressed.
pub async fn include_logs(files: &[LogFile]) -> bool {
    for file in files.iter().take(SAMPLED_FILES_MAX) {
        let start = file.bytes(0.0, SAMPLE_BYTES).await.unwrap_or_default();
        let text = match utf16_decoder(&start) {
            Some(mut decode) => decode(Some(&start)),
            None => String::from_utf8_lossy(&start).into_owned(),
        };
        if start.starts_with(&GZIP_MAGIC) || client_logs::looks_like_logs(&text) {
            return true;
        }
    }
    false
}

/// Opens "Explain a rebalance" with these files.
pub fn explain(files: Vec<LogFile>) {
    HANDED_OVER.set(files);
    Location::new(Route::Logs).go();
}

/// Returns the files that were passed to [`explain`], and clears them.
pub fn take() -> Vec<LogFile> {
    HANDED_OVER.take()
}

/// Renders a button that opens "Explain a rebalance". It is used on pages that can also read configs from a log.
pub fn offer(files: impl Fn() -> Vec<LogFile> + 'static) -> Html {
    html! {
        <p class="button-row">
            <strong>{ "This looks like a Kafka log." }</strong>
            <button type="button" class="button primary" onclick={move |_| explain(files())}>{ "Explain a rebalance" }</button>
        </p>
    }
}

/// Returns the pasted text, unless the user pasted it into a field or a dialog.
pub fn pasted_on_page(event: &Event) -> Option<String> {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let field = target.and_then(|target| target.closest("input:not([type=file]), textarea, dialog").ok()?);
    event.dyn_ref::<ClipboardEvent>().filter(|_| field.is_none())?.clipboard_data()?.get_data("text/plain").ok()
}

/// Opens the "Explain a rebalance" page when the user pastes logs.
#[hook]
pub fn use_pasted_logs() {
    use_memo((), |()| {
        let document = web_sys::window()?.document()?;
        Some(EventListener::new(&document, "paste", |event| {
            if let Some(text) = pasted_on_page(event).filter(|text| client_logs::looks_like_logs(text)) {
                explain(LogFile::of_paste(&text));
            }
        }))
    });
}
