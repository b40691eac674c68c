//! The card with the three live tabs. Each keeps its state, but only the open one has a figure.

use player::Sandbox;
use ui::figure::icon;
use ui::loading::parts::{Part, lazy};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};
use yew::{Callback, Html, component, html, use_state_eq};

use super::keys_tab::KeysTab;
use super::{ARROW, lesson_address};
use crate::pages::tables;

struct Tab {
    id: &'static str,
    title: &'static str,
    icon: &'static str,
    lesson: &'static str,
    lesson_title: &'static str,
    sandbox: Option<&'static Sandbox>,
}

const TABS: [Tab; 3] = [
    Tab {
        id: "tab-keys",
        title: "Keys",
        icon: "M6.5 2.5l-2 11M11.5 2.5l-2 11M3 6h11M2 10h11",
        lesson: "one-key-two-libraries",
        lesson_title: "Same key, different clients",
        sandbox: None,
    },
    Tab {
        id: "tab-transactions",
        title: "Transactions",
        icon: "M8 2l6 6-6 6-6-6z",
        lesson: "commit-in-two-phases",
        lesson_title: "How a transaction commits",
        sandbox: Some(&Sandbox::TRANSACTIONS),
    },
    Tab {
        id: "tab-rebalances",
        title: "Rebalances",
        icon: "M2 5h11M10.5 2.5L13 5l-2.5 2.5M14 11H3M5.5 8.5L3 11l2.5 2.5",
        lesson: "consumer-protocol-rebalance",
        lesson_title: "Rebalancing with KIP-848",
        sandbox: Some(&Sandbox::REBALANCES),
    },
];

/// The tabs and the open one's figure.
#[component]
pub fn Showcase() -> Html {
    let open = use_state_eq(|| 0);
    let button = |(index, tab): (usize, &Tab)| {
        let (on_click, on_key) = (open.setter(), open.setter());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if let Some(next) = neighbor(index, &event) {
                event.prevent_default();
                on_key.set(next);
                focus(TABS[next].id);
            }
        });
        let (selected, tabindex) = if *open == index { ("true", "0") } else { ("false", "-1") };
        html! {
            <button type="button" role="tab" id={tab.id} aria-selected={selected} aria-controls="showcase-panel" {tabindex}
                onclick={move |_| on_click.set(index)} {onkeydown}>
                { icon(tab.icon) }{ tab.title }
            </button>
        }
    };
    let tab = &TABS[*open];
    html! {
        <section class="showcase figure-card" aria-label="Live examples">
            <div class="showcase-bar">
                <div role="tablist" aria-label="Examples">{ for TABS.iter().enumerate().map(button) }</div>
                <a href={lesson_address(tab.lesson)}>{ format!("Lesson: {}", tab.lesson_title) }{ icon(ARROW) }</a>
            </div>
            // `site_poster.js` covers the panel with the poster of `data-sandbox` until the figure is drawn.
            <div class="showcase-panel" id="showcase-panel" role="tabpanel" aria-labelledby={tab.id}
                data-sandbox={tab.sandbox.map(|sandbox| sandbox.view.id())}>
                { for TABS.iter().map(|other| content(other, other.id == tab.id)) }
            </div>
        </section>
    }
}

fn content(tab: &Tab, is_open: bool) -> Html {
    match tab.sandbox {
        None => html! { <KeysTab {is_open} /> },
        Some(_) if !is_open && !Part::Tab.is_loaded() => Html::default(),
        Some(sandbox) => lazy(Part::Tab, move || tables::tab()(sandbox, is_open)),
    }
}

/// The tab that a key goes to. Keys with a modifier belong to the browser.
fn neighbor(index: usize, event: &KeyboardEvent) -> Option<usize> {
    match event.key().as_str() {
        _ if event.alt_key() || event.ctrl_key() || event.meta_key() => None,
        "ArrowRight" => Some((index + 1) % TABS.len()),
        "ArrowLeft" => Some((index + TABS.len() - 1) % TABS.len()),
        "Home" => Some(0),
        "End" => Some(TABS.len() - 1),
        _ => None,
    }
}

fn focus(id: &str) -> Option<()> {
    web_sys::window()?.document()?.get_element_by_id(id)?.dyn_into::<HtmlElement>().ok()?.focus().ok()
}
