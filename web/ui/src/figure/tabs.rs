//! Switches between the views of a session.

use std::rc::Rc;

use messages::tr;
use player::Player;
use views::{Subject, View};
use yew::{AttrValue, Callback, Html, Properties, component, html, use_force_update};

use super::{aria, icon};
use crate::controls::{Choice, Select};
use crate::language::use_language;
use crate::session::{Rate, Session, use_selector};

/// The first views in the playground's list, which are named for what they show.
const MAIN_TABS: [(View, &str); 5] = [
    (View::Overview, "Overview"),
    (View::Keys, "Keys"),
    (View::Transaction, "Transactions"),
    (View::Group, "Groups"),
    (View::Cluster, "Brokers"),
];

/// Which views get a tab.
#[derive(Clone, PartialEq)]
pub enum Offered {
    /// All views in one drop-down list, with the playground's five first.
    All,
    /// These, and the others that suit the scenario are listed under "More views".
    First(Rc<[View]>),
}

#[derive(Clone, PartialEq, Properties)]
pub struct ViewTabsProps {
    pub session: Session,
    pub offered: Offered,
    /// One drop-down list instead of a row of buttons.
    #[prop_or_default]
    pub compact: bool,
}

/// One button for each view.
#[component]
pub fn ViewTabs(props: &ViewTabsProps) -> Html {
    let _language = use_language();
    let update = use_force_update();
    let (current, mut more) = use_selector(&props.session, Rate::Table, |session| session.read(suiting));
    let (offers_all, main_views) = (props.offered == Offered::All, MAIN_TABS.map(|(view, _)| view));
    let title =
        |view: View| MAIN_TABS.iter().find(|tab| offers_all && tab.0 == view).map_or(view_title(view), |tab| tab.1);
    let tabs: &[View] = match &props.offered {
        Offered::All => {
            more = View::ALL.into();
            &main_views
        }
        Offered::First(views) => views,
    };
    more.retain(|view| !tabs.contains(view));
    let (session, first) = (props.session.clone(), tabs.first().copied().unwrap_or(current));
    let on_view = Callback::from(move |view| {
        // A card's link has focused another view on one thing, and the overview is the way back to all of them.
        if offers_all && view == View::Overview {
            session.apply(|player| player.set_subject(Subject { focus: None, ..player.subject().clone() }));
        }
        session.show_view(view);
    });
    let listed = [tabs, &more[..]].concat();
    // The entry "More views" leads back to the tabs.
    let onselect = on_view
        .reform(move |id: AttrValue| listed.iter().copied().find(|view| view.id() == id.as_str()).unwrap_or(first));
    let choice = |view: &View| {
        // Translators: An entry in a list of views, such as "Topic view".
        let label = if offers_all { title(*view).to_owned() } else { tr!("{title} view", title = title(*view)) };
        Choice::new(view.id(), label)
    };
    if props.compact || offers_all {
        let choices: Rc<[Choice]> = tabs.iter().chain(&more).map(choice).collect();
        return html! { <div class="view-picker"><Select legend={tr!("View")} quiet=true {choices} selected={current.id()} {onselect} /></div> };
    }
    let tab = |&view: &View| {
        let on_view = on_view.clone();
        let update = update.clone();
        let onclick = move |_| {
            on_view.emit(view);
            // After a quick return to this tab no change is noticed, but the list must still drop its choice.
            update.force_update();
        };
        html! {
            <button key={view.id()} type="button" data-tab={view.id()} aria-pressed={aria(view == current)} {onclick}>
                { icon(glyph(view)) }{ title(view) }
            </button>
        }
    };
    let heading = Choice::new("", tr!("More views"));
    let choices: Rc<[Choice]> = [heading].into_iter().chain(more.iter().map(choice)).collect();
    let selected = if more.contains(&current) { current.id() } else { "" };
    html! {
        <>
            <div class="segmented view-tabs" role="group" aria-label={tr!("View")}>{ for tabs.iter().map(tab) }</div>
            if !more.is_empty() {
                <div class={yew::classes!("view-picker", "more-views", more.contains(&current).then_some("chosen"))}>
                    <Select legend={tr!("More views")} quiet=true {choices} {selected} {onselect} />
                </div>
            }
        </>
    }
}

/// Returns a view's title in the current language. The views that are not translated keep their English titles.
pub fn view_title(view: View) -> &'static str {
    match view {
        View::Keys => tr!("Keys" as "view"),
        View::Producer => tr!("Producer" as "view"),
        View::Overview => tr!("Overview" as "view"),
        View::Topic => tr!("Topic" as "view"),
        View::Transaction => tr!("Transaction" as "view"),
        View::Group => tr!("Group" as "view"),
        View::Replication => tr!("Replication" as "view"),
        View::Cluster => tr!("Cluster" as "view"),
        View::Consumer => tr!("Consumer" as "view"),
        View::Timeline => tr!("Timeline" as "view"),
        _ => view.title(),
    }
}

/// The current view, and with it all that suit the scenario.
fn suiting(player: &Player) -> (View, Vec<View>) {
    let timeline = player.timeline(0);
    let mut views = View::suiting(timeline.scenario(), timeline.commands().iter().map(|timed| &*timed.command));
    if !views.contains(&player.view()) {
        views.insert(0, player.view());
    }
    (player.view(), views)
}

fn glyph(view: View) -> &'static str {
    match view {
        View::Keys => "M1.5 8a3 3 0 1 0 6 0a3 3 0 1 0-6 0M7.5 8h7v3M11.5 8v2",
        View::Producer => "M2 8h8M7 4.5l3.5 3.5-3.5 3.5M13.5 3v10",
        View::Topic => "M2.5 4h11M2.5 8h7M2.5 12h9",
        View::Transaction => "M8 2l6 6-6 6-6-6z",
        View::Group => "M2.5 2.5h4v4h-4zM9.5 2.5h4v4h-4zM2.5 9.5h4v4h-4zM9.5 9.5h4v4h-4z",
        View::Timeline => "M2 4h6M5 8h9M2 12h4M9.5 12h4.5",
        View::Sequence => "M3 2v12M13 2v12M3 5l8 2M13 10l-8 2",
        View::Replication => "M2.5 3.5h11M2.5 8h8M2.5 12.5h8M10.5 1.5v13",
        View::Storage => "M2.5 4a5.5 2 0 1 0 11 0a5.5 2 0 1 0-11 0v8a5.5 2 0 0 0 11 0V4M2.5 8a5.5 2 0 0 0 11 0",
        View::Buffer => "M3 2.5v11h10v-11M3 8h10M3 11h10",
        View::Cluster => "M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11z",
        View::Pipeline => "M1 8h4M11 8h4M5 4.5h6v7H5z",
        View::Sizing => "M2 4h8M2 8h12M2 12h5M10 2v12",
        View::Overview => "M1.5 6.5h3v3h-3zM11.5 6.5h3v3h-3zM6.5 4h3M4.5 8h7M6.5 12h3",
        View::Board => "M2.5 8.5v5h11v-5M5.5 2.5h5v5h-5z",
        View::Consumer => "M13 9a5 5 0 1 1-1.2-4.2L13 6M13 2.5V6H9.5",
    }
}
