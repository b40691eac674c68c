//! The documentation: the repository's pages in `docs/`, grouped by reader.

use std::cell::Cell;
use std::rc::Rc;

use manual::{DocPage, GROUPS, Pictures};
use ui::loading::data;
use ui::router::{Location, Route};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::{AttrValue, Html, Properties, component, html, use_effect_with, use_state};

/// Properties of [`DocsPage`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct DocsProps {
    /// The name of a page. Empty for the list of pages.
    pub page: AttrValue,
    /// The anchor of a heading on it.
    pub section: Option<AttrValue>,
}

/// A page beside the list of pages, or that list alone.
#[component]
pub fn DocsPage(DocsProps { page, section }: &DocsProps) -> Html {
    let address = |name: &str| Location::new(Route::Docs(name.to_owned())).to_string();
    if page.is_empty() {
        return html! {
            <article class="page docs-index">
                <h1>{ "Documentation" }</h1>
                for group in GROUPS {
                    <h2>{ group.title }</h2>
                    <ul class="home-cards">
                        for entry in group.pages {
                            <li><a class="home-card" href={address(entry.name)}>
                                <strong>{ entry.title }</strong><span>{ entry.summary }</span>
                            </a></li>
                        }
                    </ul>
                }
            </article>
        };
    }
    html! {
        <div class="docs">
            <Article page={page.clone()} section={section.clone()} />
            <nav aria-label="Documentation">
                for group in GROUPS {
                    <h2>{ group.title }</h2>
                    for entry in group.pages {
                        <a href={address(entry.name)} aria-current={(page.as_str() == entry.name).then_some("page")}>
                            { entry.title }
                        </a>
                    }
                }
            </nav>
        </div>
    }
}

#[component]
fn Article(DocsProps { page, section }: &DocsProps) -> Html {
    let loaded = use_state(|| None::<(AttrValue, Result<DocPage, String>)>);
    let setter = loaded.setter();
    use_effect_with(page.clone(), move |page| {
        let (page, is_wanted) = (page.clone(), Rc::new(Cell::new(true)));
        let is_still_wanted = Rc::clone(&is_wanted);
        spawn_local(async move {
            let result = load(&page).await;
            if is_still_wanted.get() {
                setter.set(Some((page, result)));
            }
        });
        move || is_wanted.set(false)
    });
    let result = loaded.as_ref().filter(|(name, _)| name == page).map(|(_, result)| result);
    let title = result.and_then(|result| Some(result.as_ref().ok()?.title.clone()));
    use_effect_with((title, section.clone()), |(title, section)| {
        title.iter().for_each(|title| _ = arrive(title, section.as_deref()));
    });
    html! {
        <article class="docs-text">
            { match result {
                None => html! { <p class="loading-line" role="status">{ "Loading…" }</p> },
                Some(Ok(page)) => Html::from_html_unchecked(page.html.clone().into()),
                Some(Err(reason)) => html! { <><h1>{ "This page cannot be opened" }</h1><p role="alert">{ reason }</p></> },
            } }
        </article>
    }
}

async fn load(name: &str) -> Result<DocPage, String> {
    let page = manual::page(name).ok_or_else(|| format!("There is no page \"{name}\"."))?;
    let text = data::load(&page.file()).await.map_err(|error| error.to_string())?;
    if text.contains("```logarium") {
        ui::loading::widget::want_widget();
    }
    // `logarium.html` holds the site's text files in this element, and can request nothing else.
    let packed = web_sys::window().and_then(|window| window.document()?.get_element_by_id("logarium-files"));
    let pictures = if packed.is_some() { Pictures::Described } else { Pictures::Shown };
    Ok(manual::render(name, &text, pictures, |figure| embedding::draft::playground_link(figure).to_string()))
}

/// Sets the window's title, and moves the focus and the scroll position to a heading.
fn arrive(title: &str, section: Option<&str>) -> Option<()> {
    let document = web_sys::window()?.document()?;
    document.set_title(&format!("{title} · Logarium"));
    let heading: HtmlElement = document.get_element_by_id(&manual::heading_id(section?))?.dyn_into().ok()?;
    heading.focus().ok()?;
    heading.scroll_into_view();
    Some(())
}
