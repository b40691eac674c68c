//! The documentation: the repository's pages in `docs/`, listed by reader.

use std::cell::Cell;
use std::rc::Rc;

use course::docs::{self, DocPage, Pictures};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::{AttrValue, Html, Properties, component, html, use_effect_with, use_state};

use ui::loading::data;
use ui::router::{Location, Route};

/// A page's name, title and subject.
type Entry = (&'static str, &'static str, &'static str);

const GROUPS: [(&str, &[Entry]); 4] = [
    ("Learners and engineers", LEARNERS),
    ("Teachers", TEACHERS),
    ("Reference", REFERENCE),
    ("Contributors", CONTRIBUTORS),
];
const LEARNERS: &[Entry] = &[
    ("getting-started", "Getting started", "A lesson, a broker failure and a command in five minutes."),
    ("lesson-list", "Lesson list", "Every lesson, with its id."),
    ("views", "Views", "A picture of each view, and how to read it."),
    ("playground", "Playground", "Act on a cluster, compare runs and record a lesson."),
    ("terminal", "Terminal", "The shell around Kafka's tools."),
    ("tools", "Client tools", "The console clients, kcat and the perf tests."),
    ("pasting", "Pasting", "Build a cluster from tool output and configs."),
    ("failures", "Finding failures", "Search a setup for the faults that harm its data."),
    ("labs", "Labs", "Try your own keys, groups and throughput."),
];
const TEACHERS: &[Entry] = &[
    ("figures", "Figures", "A live picture from a few lines of Markdown."),
    ("embedding", "Embedding", "The widget's attributes, methods and events."),
    ("hosts", "Course hosts", "MkDocs, mdBook, reveal.js, Docusaurus, React, Jupyter, Moodle and Canvas."),
    ("lessons", "Writing lessons", "One file with a scenario, its steps and its questions."),
    ("scenarios", "Scenario files", "Brokers, topics, clients and scripted commands."),
    ("command-line", "Command line", "Serve, check and render articles, figures and lessons."),
];
const REFERENCE: &[Entry] = &[
    ("api", "JavaScript API", "Partitioners and simulations in a browser or in Node."),
    ("audit", "The audit", "What counts as lost, duplicated, reordered, reprocessed or skipped."),
    ("clients", "Client behavior", "Configs, invalid offsets and consume-transform-produce."),
    ("network-faults", "Network faults", "Delay, jitter and packet loss."),
    ("formats", "Share links", "What a link holds, and how it is encoded."),
    ("key-files", "Key files", "The formats that the key lab reads."),
    ("secrets", "Secrets", "What happens to credentials that you paste."),
    ("limits", "Limits", "What is not simulated, and how large a run can be."),
    ("fidelity", "Fidelity", "How the simulation is checked against real Kafka."),
    ("performance", "Performance", "Download sizes and measured speeds."),
    ("compatibility", "Compatibility", "What stays stable between releases."),
];
const CONTRIBUTORS: &[Entry] = &[
    ("development", "Development", "Commands, test stages and tools."),
    ("adding-a-view", "Adding a view", "The steps, the interface and the rules."),
    ("course", "Shipped course", "Extra rules for the lessons that ship with Logarium."),
    ("practice", "Practice items", "Questions and challenges that the simulation scores."),
    ("differential", "Differential testing", "Random sequences on a real Kafka and on the simulator."),
];

/// Properties of [`DocsPage`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct DocsProps {
    /// The name of a file in `docs/`, without `.md`. Empty for the list of pages.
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
                for (readers, pages) in GROUPS {
                    <h2>{ readers }</h2>
                    <ul class="home-cards">
                        for &(name, title, text) in pages {
                            <li><a class="home-card" href={address(name)}><strong>{ title }</strong><span>{ text }</span></a></li>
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
                for (readers, pages) in GROUPS {
                    <h2>{ readers }</h2>
                    for &(name, title, _) in pages {
                        <a href={address(name)} aria-current={(page == name).then_some("page")}>{ title }</a>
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
    if !docs::is_page_name(name) {
        return Err(format!("There is no page \"{name}\"."));
    }
    let text = data::load(&format!("docs/{name}.md")).await.map_err(|error| error.to_string())?;
    if text.contains("```logarium") {
        super::embed::want_widget();
    }
    // `logarium.html` holds the site's text files in this element, and can request nothing else.
    let packed = web_sys::window().and_then(|window| window.document()?.get_element_by_id("logarium-files"));
    Ok(docs::render(name, &text, if packed.is_some() { Pictures::Described } else { Pictures::Shown }))
}

/// Sets the window's title, and moves the focus and the scroll position to a heading.
fn arrive(title: &str, section: Option<&str>) -> Option<()> {
    let document = web_sys::window()?.document()?;
    document.set_title(&format!("{title} · Logarium"));
    let heading: HtmlElement = document.get_element_by_id(&docs::heading_id(section?))?.dyn_into().ok()?;
    heading.focus().ok()?;
    heading.scroll_into_view();
    Some(())
}
