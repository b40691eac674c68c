//! Asks for the encoding of a file that is not UTF-8, and previews the file in each encoding.

use keylab::InvalidLine;
use web_sys::{File, HtmlElement};
use yew::{Callback, Html, NodeRef, Properties, component, hook, html, use_effect_with, use_node_ref};

use super::lab::Source;
use crate::key_charset;

/// An encoding that the user can choose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Encoding {
    /// What `TextDecoder` calls it, apart from case.
    pub label: &'static str,
    languages: &'static str,
}

/// Windows-1252 and Windows-1251 accept any bytes, so the choice is never empty.
const ENCODINGS: [Encoding; 20] = [
    Encoding { label: "Windows-1252", languages: "Western European" },
    Encoding { label: "Windows-1251", languages: "Cyrillic" },
    Encoding { label: "Shift_JIS", languages: "Japanese" },
    Encoding { label: "GBK", languages: "Simplified Chinese" },
    Encoding { label: "Big5", languages: "Traditional Chinese" },
    Encoding { label: "EUC-KR", languages: "Korean" },
    Encoding { label: "EUC-JP", languages: "Japanese" },
    Encoding { label: "Windows-1250", languages: "Central European" },
    Encoding { label: "Windows-1253", languages: "Greek" },
    Encoding { label: "Windows-1254", languages: "Turkish" },
    Encoding { label: "Windows-1255", languages: "Hebrew" },
    Encoding { label: "Windows-1256", languages: "Arabic" },
    Encoding { label: "Windows-1257", languages: "Baltic" },
    Encoding { label: "Windows-1258", languages: "Vietnamese" },
    Encoding { label: "Windows-874", languages: "Thai" },
    Encoding { label: "ISO-8859-2", languages: "Central European" },
    Encoding { label: "ISO-8859-15", languages: "Western European" },
    Encoding { label: "KOI8-R", languages: "Russian" },
    Encoding { label: "IBM866", languages: "Cyrillic, DOS" },
    Encoding { label: "Macintosh", languages: "Western European" },
];

#[derive(PartialEq, Properties)]
pub struct ChooserProps {
    pub file: File,
    pub line: InvalidLine,
    /// Receives the file with its encoding.
    pub put: Callback<Source>,
}

/// Offers the encodings in which the first invalid line is valid.
#[component]
pub fn EncodingChooser(ChooserProps { file, line, put }: &ChooserProps) -> Html {
    let heading = use_focus();
    let row = |encoding: Encoding| {
        let preview = key_charset::named(encoding.label)?.decode(&line.sample)?;
        let source = Source::File(file.clone(), Some(encoding));
        Some(html! {
            <li key={encoding.label}>
                <button class="button" onclick={put.reform(move |_| source.clone())}>
                    <bdi>{ preview }</bdi>
                    <small>{ format!("{} ({})", encoding.label, encoding.languages) }</small>
                </button>
            </li>
        })
    };
    let number = units::grouped(line.number);
    html! {
        <div class="keys-encodings">
            <h2 tabindex="-1" ref={heading}>{ "Choose the file's encoding" }</h2>
            <p>{ format!("Line {number} is not valid UTF-8, and a wrong guess would hash the wrong keys. Choose the encoding in which it looks right.") }</p>
            <ul>{ for ENCODINGS.into_iter().filter_map(row) }</ul>
        </div>
    }
}

/// Names the chosen encoding of a file, with a button to choose again. It shows nothing for other input.
pub fn chosen_encoding(source: Option<&Source>, put: &Callback<Source>) -> Html {
    let Some(Source::File(file, Some(encoding))) = source else { return Html::default() };
    let undecided = Source::File(file.clone(), None);
    html! { <Chosen label={encoding.label} on_change={put.reform(move |()| undecided.clone())} /> }
}

#[derive(PartialEq, Properties)]
struct ChosenProps {
    label: &'static str,
    on_change: Callback<()>,
}

#[component]
fn Chosen(ChosenProps { label, on_change }: &ChosenProps) -> Html {
    let button = use_focus();
    html! {
        <p class="lab-row keys-summary">
            { format!("Encoding: {label}") }
            <button class="button quiet" ref={button} onclick={on_change.reform(|_| ())}>{ "Change encoding" }</button>
        </p>
    }
}

/// Focuses an element when it appears. The chooser and its result replace each other, and the focus must not be lost.
#[hook]
fn use_focus() -> NodeRef {
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        if let Some(element) = node.cast::<HtmlElement>() {
            // Focusing fails only for an element that has left the page.
            let _ = element.focus();
        }
    });
    node
}
