//! The playground's panels, which dock beside the picture, or below it in a narrow window.

use std::rc::Rc;

use course::Panel;
use ui::drawer::{Dock, DrawerState, SessionPanel, Tab, use_inspector_for_selection};
use ui::panels::breaks::Breaks;
use ui::panels::terminal::Terminal;
use yew::{Callback, Html, Properties, UseReducerHandle, component, hook, html, use_effect_with, use_mut_ref};

use super::focus;
use super::handle::Playground;
use super::history::History;

pub const TERMINAL: Tab = Tab::Panel(Panel::Terminal);
const TABS: [Tab; 8] =
    [TERMINAL, Tab::Events, Tab::Code, Tab::Metrics, Tab::Inspector, Tab::Describe, Tab::Configs, Tab::History];

#[derive(Clone, PartialEq, Properties)]
pub struct PanelsProps {
    pub playground: Playground,
    /// Which tab is open.
    pub state: UseReducerHandle<DrawerState>,
    /// Goes back to a branch.
    pub on_branch: Callback<u64>,
}

/// The tabs and the open panel. A closed dock takes no room.
#[component]
pub fn Panels(PanelsProps { playground, state, on_branch }: &PanelsProps) -> Html {
    let session = playground.session();
    use_inspector_for_selection(&session, state.dispatcher(), Rc::new(|| true));
    use_dock_focus(state.open);
    let panel = state.open.map(|tab| {
        let own = match tab {
            TERMINAL => html! { <Terminal session={session.clone()} has_files=true /> },
            Tab::History => html! { <History session={session.clone()} on_branch={on_branch.clone()} /> },
            Tab::Inspector => html! { <Breaks session={session.clone()} /> },
            _ => Html::default(),
        };
        html! { <SessionPanel key={tab.name()} session={session.clone()} {tab}>{ own }</SessionPanel> }
    });
    html! { if panel.is_some() { <Dock tabs={Rc::from(TABS)} state={state.clone()}>{ panel }</Dock> } }
}

/// Moves the focus into a terminal that opens, and back to the toolbar when the dock closes.
#[hook]
fn use_dock_focus(open: Option<Tab>) {
    let previous = use_mut_ref(|| open);
    use_effect_with(open, move |&open| match (previous.replace(open), open) {
        (None, Some(TERMINAL)) => focus::move_to(focus::COMMAND_LINE),
        (Some(_), None) => focus::move_to(focus::DOCK_BUTTON),
        _ => {}
    });
}
