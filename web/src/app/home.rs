//! The home page: three live figures on the first screen, then the course and the labs.

pub mod cards;
mod course;
mod keys_tab;
mod run_tab;
mod showcase;

use yew::{Html, component, html};

use self::course::{Course, use_overview};
use self::showcase::Showcase;
use super::router::{Location, Route};

const FIRST_LESSON: &str = "log-not-queue";
const ARROW: &str = "M3 8h10M9 4l4 4-4 4";

/// The page. `index.html` shows the same heading while the module loads.
#[component]
pub fn HomePage() -> Html {
    let overview = use_overview();
    html! {
        <div class="home">
            <div class="home-first">
                <div class="home-intro">
                    <h1>{ "See how Apache Kafka works." }</h1>
                    <p>{ "A Kafka simulator in your browser, with hands-on lessons. Change it, break it, rewind it." }</p>
                </div>
                <Showcase />
                <p class="home-actions">
                    { overview.start_button() }
                    <a class="button" href="#/play">{ "Open playground" }</a>
                </p>
            </div>
            <Course {overview} />
            <Labs />
        </div>
    }
}

fn lesson_address(slug: &str) -> String {
    Location::new(Route::Learn(slug.to_owned())).to_string()
}

#[component]
fn Labs() -> Html {
    let labs = [
        ("#/keys", "Key lab", "Paste your own keys and see where each client puts them."),
        ("#/assign", "Assignment lab", "See which partitions each assignor moves when members come and go."),
        ("#/size", "Sizing lab", "Turn measured rates into a partition count."),
        ("#/embed", "Embed", "Put a live figure into your own course page with one tag."),
    ];
    html! {
        <section class="home-section" aria-labelledby="labs-heading">
            <h2 id="labs-heading">{ "Labs and tools" }</h2>
            <ul class="home-cards">
                for (href, title, text) in labs {
                    <li><a class="home-card" {href}><strong>{ title }</strong><span>{ text }</span></a></li>
                }
            </ul>
        </section>
    }
}
