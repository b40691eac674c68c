//! Panels beside and below a stage: log, inspector, code, describe. Each reads a snapshot and changes nothing.

pub mod breaks;
pub mod clients;
pub mod code;
pub mod configs;
pub mod counter;
pub mod describe;
pub mod hash_steps;
pub mod inspector;
pub mod key_bytes;
pub mod log;
pub mod metrics;
pub mod printed;
pub mod prompt_line;
pub mod residue_wheel;
pub mod sign_rules;
pub mod terminal;
pub mod terminal_files;
pub mod transcript;

use course::Panel;
use engine::event::Record;
use scene::Palette;
use yew::{Html, html};

/// A record's key as a chip in text, with the color and sign that it has on the stage.
pub fn key_chip(palette: &Palette, record: &Record) -> Html {
    match (&record.key, &record.key_text) {
        (Some(key), Some(text)) => key_text_chip(palette, key, text),
        _ => html! { <span class="key none">{ "no key" }</span> },
    }
}

/// A key as a chip.
pub fn key_text_chip(palette: &Palette, key: &[u8], text: &str) -> Html {
    let look = palette.color(key);
    let corners = scene::palette::figure(look.glyph);
    let points: Vec<String> =
        corners.iter().map(|(x, y)| format!("{:.1},{:.1}", 6.0 + x * 4.5, 6.0 + y * 4.5)).collect();
    html! {
        <span class={format!("key k{}", look.color)} title={text.to_owned()}>
            <svg width="12" height="12" aria-hidden="true"><polygon points={points.join(" ")} /></svg>
            <span class="key-text">{ if text.is_empty() { "(empty)" } else { text } }</span>
        </span>
    }
}

/// The name of a panel on its tab. A name that stands for a view has no tab.
pub fn panel_title(panel: Panel) -> &'static str {
    match panel {
        Panel::HashSteps => "Hash steps",
        Panel::SignRules => "Sign rules",
        Panel::KeyBytes => "Key bytes",
        Panel::ResidueWheel => "Remainders",
        Panel::Terminal => "Terminal",
        Panel::Sizing => "Sizing lab",
        Panel::Counter => "Counters",
        Panel::AssignorBench => "Assignors",
        _ => panel.name(),
    }
}
