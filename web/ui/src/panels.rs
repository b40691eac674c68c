//! Panels around a figure: log, inspector, code, describe. Each reads a snapshot and changes nothing.

pub mod breaks;
pub mod clients;
pub mod code;
pub mod configs;
pub mod counter;
pub mod describe;
pub mod differences;
pub mod hash_steps;
pub mod inspector;
pub mod key_bytes;
pub mod log;
pub mod metrics;
pub mod printed;
pub mod prompt_line;
pub mod residue_wheel;
pub mod sign_rules;
pub mod strip;
pub mod terminal;
pub mod terminal_files;
pub mod titles;
pub mod transcript;

use course::Panel;
use engine::event::Record;
use views::KeyStyles;
use yew::{Html, html};

/// A record's key as a chip, with the color and sign that it has in the views.
pub fn key_chip(styles: &KeyStyles, record: &Record) -> Html {
    match &record.key_text {
        Some(text) => key_text_chip(styles, text),
        None => html! { <span class="key none">{ "no key" }</span> },
    }
}

/// A key as a chip.
pub fn key_text_chip(styles: &KeyStyles, text: &str) -> Html {
    let style = styles.of(Some(text));
    html! {
        <span class={format!("key {}", style.tone.name())} title={text.to_owned()}>
            <svg width="11" height="11" viewBox="0 0 16 16" aria-hidden="true"><path d={style.sign.map(picture::Icon::path)} /></svg>
            <span class="key-text">{ if text.is_empty() { "(empty)" } else { text } }</span>
        </span>
    }
}

/// The name of a panel on its tab.
pub fn panel_title(panel: Panel) -> &'static str {
    match panel {
        Panel::HashSteps => "Hash steps",
        Panel::SignRules => "Sign rules",
        Panel::KeyBytes => "Key bytes",
        Panel::ResidueWheel => "Remainders",
        Panel::Terminal => "Terminal",
        Panel::Counter => "Counters",
        Panel::AssignorBench => "Assignors",
    }
}
