//! The playground's drawer.

use std::rc::Rc;

use course::Panel;
use ui::drawer::{Dock, DrawerState, SessionPanel, Tab, use_inspector_for_selection};
use ui::panels::breaks::Breaks;
use ui::panels::terminal::Terminal;
use yew::{Callback, Html, Properties, UseReducerHandle, component, html};

use super::handle::Playground;
use super::history::History;
use super::status::StatusLine;

const TERMINAL: Tab = Tab::Panel(Panel::Terminal);
const TABS: [Tab; 8] =
    [Tab::Events, TERMINAL, Tab::Code, Tab::Metrics, Tab::Inspector, Tab::Describe, Tab::Configs, Tab::History];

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
    use_inspector_for_selection(&session, state.dispatcher(), Rc::new(|| true));
    let panel = state.open.map(|tab| {
        let own = match tab {
            TERMINAL => html! { <Terminal session={session.clone()} has_files=true /> },
            Tab::History => html! { <History session={session.clone()} on_branch={on_branch.clone()} /> },
            Tab::Inspector => html! { <Breaks session={session.clone()} /> },
            _ => Html::default(),
        };
        html! { <SessionPanel key={tab.name()} session={session.clone()} {tab}>{ own }</SessionPanel> }
    });
    let aside = html! { <StatusLine playground={playground.clone()} /> };
    html! { <Dock tabs={Rc::from(TABS)} state={state.clone()} {aside}>{ panel }</Dock> }
}
