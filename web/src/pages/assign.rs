//! The assignment lab: a group that changes, and how each assignor reassigns its partitions.
//!
//! `assignlab` computes the assignments. The page shows them, and keeps the history in the address.

mod bench;
mod comparison;
mod figure;
mod group;
mod history;
mod lab;
mod table;

use yew::{Callback, Html, component, html, use_force_update, use_memo};

pub use self::bench::AssignorBench;
use self::figure::AssignmentFigure;
use self::lab::Lab;
use ui::router::{AddressBar, Location, Route, Watch};

#[component]
pub fn AssignPage() -> Html {
    let redraw = use_force_update();
    // Not in an effect, which may run after the first click.
    let opened = use_memo((), |()| {
        let lab = Lab::new();
        lab.open(&Location::current());
        lab.listen(Callback::from(move |()| redraw.force_update()));
        let watch = Watch::new({
            let lab = lab.clone();
            move |location: Location| {
                if location.route == Route::Assign {
                    lab.open(&location);
                }
            }
        });
        (lab, watch)
    });
    let lab = opened.0.clone();
    let view = lab.view();
    html! {
        <div class="lab assign">
            <div class="lab-first">
                <header class="lab-head">
                    <h1>{ "Assignment lab" }</h1>
                    <p>{ "Add and remove consumers, and see which partitions each of Kafka's assignors moves." }</p>
                </header>
                <section class="lab-figure figure-card" aria-label="Assignments">
                    <AssignmentFigure settings={view.settings.clone()} />
                </section>
                { history::history(&lab, &view) }
            </div>
            { comparison::comparison(&lab, &view) }
            { group::group(&lab, &view) }
            { table::table(&view) }
        </div>
    }
}
