//! The playground's drawer.

use std::rc::Rc;

use course::Panel;
use yew::{Callback, Html, Properties, UseReducerHandle, component, html};

use super::handle::Playground;
use super::history::History;
use crate::ui::drawer::{Dock, DrawerState, SessionPanel, Tab, use_inspector_for_selection};
use crate::ui::panels::breaks::Breaks;
use crate::ui::panels::terminal::Terminal;

const TERMINAL: Tab = Tab::Panel(Panel::Terminal);
const TABS: [Tab; 8] =
    [Tab::Events, TERMINAL, Tab::Code, Tab::Metrics, Tab::Inspector, Tab::Describe, Tab::Configs, Tab::History];

/// The terminal is open where that leaves the picture enough room.
pub fn first_state() -> DrawerState {
    let query =
        web_sys::window().and_then(|window| window.match_media("(width >= 900px) and (height >= 660px)").ok()?);
    DrawerState::with(query.is_some_and(|query| query.matches()).then_some(TERMINAL))
}

#[derive(Clone, PartialEq, Properties)]
pub struct PanelsProps {
    pub playground: Playground,
    /// Which tab is open.
    pub state: UseReducerHandle<DrawerState>,
    /// Goes back to a branch.
    pub on_branch: Callback<u64>,
}

/// The tabs and the open panel.
#[component]
pub fn Panels(PanelsProps { playground, state, on_branch }: &PanelsProps) -> Html {
    let session = playground.session();
    use_inspector_for_selection(&session, state.dispatcher());
    let panel = state.open.map(|tab| {
        let own = match tab {
            TERMINAL => html! { <Terminal session={session.clone()} has_files=true /> },
            Tab::History => html! { <History session={session.clone()} on_branch={on_branch.clone()} /> },
            Tab::Inspector => html! { <Breaks session={session.clone()} /> },
            _ => Html::default(),
        };
        html! { <SessionPanel key={tab.name()} session={session.clone()} {tab}>{ own }</SessionPanel> }
    });
    html! { <Dock tabs={Rc::from(TABS)} state={state.clone()}>{ panel }</Dock> }
}
