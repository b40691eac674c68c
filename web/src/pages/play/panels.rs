//! The playground's panels, which dock beside the picture, or below it in a narrow window.

use std::rc::Rc;

use course::Panel;
use ui::drawer::{
    Dock, DrawerAction, DrawerState, SessionPanel, Tab, use_inspector_for_cards, use_inspector_for_selection,
};
use ui::dropdown::Dropdown;
use ui::icons::Icon;
use ui::panels::breaks::Breaks;
use ui::panels::terminal::Terminal;
use yew::{Html, Properties, UseReducerHandle, component, hook, html, use_effect_with, use_mut_ref};

use super::focus;
use super::handle::Playground;

pub const TERMINAL: Tab = Tab::Panel(Panel::Terminal);
const MAIN_TABS: [Tab; 3] = [Tab::Script, TERMINAL, Tab::Events];
/// These are in a menu, and have a tab only while they are open.
const MORE_TABS: [Tab; 5] = [Tab::Code, Tab::Metrics, Tab::Inspector, Tab::Describe, Tab::Configs];

#[derive(Clone, PartialEq, Properties)]
pub struct PanelsProps {
    pub playground: Playground,
    /// Which tab is open.
    pub state: UseReducerHandle<DrawerState>,
    /// The Script tab.
    pub children: Html,
}

/// The tabs and the open panel. A closed dock takes no room.
#[component]
pub fn Panels(PanelsProps { playground, state, children }: &PanelsProps) -> Html {
    let session = playground.session();
    use_inspector_for_selection(&session, state.dispatcher(), Rc::new(|| true));
    use_inspector_for_cards(&session, state.dispatcher(), true);
    use_dock_focus(state.open);
    let panel = state.open.map(|tab| {
        let own = match tab {
            TERMINAL => html! { <Terminal session={session.clone()} has_files=true /> },
            Tab::Script => children.clone(),
            Tab::Inspector => html! { <Breaks session={session.clone()} /> },
            _ => Html::default(),
        };
        html! { <SessionPanel key={tab.name()} session={session.clone()} {tab}>{ own }</SessionPanel> }
    });
    let tabs = Rc::from_iter(MAIN_TABS.into_iter().chain(state.open.filter(|tab| MORE_TABS.contains(tab))));
    let entries = MORE_TABS.into_iter().filter(|tab| state.open != Some(*tab)).map(|tab| {
        let state = state.dispatcher();
        html! { <button type="button" onclick={move |_| state.dispatch(DrawerAction::Toggle(tab))}>{ tab.name() }</button> }
    });
    let icon = html! { <>{ "More" }{ Icon::Down.html() }</> };
    let aside = html! { <Dropdown label="More panels" class="dock-more" {icon}>{ for entries }</Dropdown> };
    html! { if panel.is_some() { <Dock {tabs} state={state.clone()} {aside}>{ panel }</Dock> } }
}

/// Moves the focus into a terminal or a script that opens, and back to the toolbar when the dock closes.
#[hook]
fn use_dock_focus(open: Option<Tab>) {
    let previous = use_mut_ref(|| open);
    use_effect_with(open, move |&open| match (previous.replace(open), open) {
        (None, Some(TERMINAL)) => focus::move_to(focus::COMMAND_LINE),
        // Focusing the text itself would raise a phone's keyboard over the picture.
        (None, Some(Tab::Script)) => focus::move_to(".play .drawer-panel"),
        (Some(_), None) => focus::move_to(focus::MORE_TOOLS),
        _ => {}
    });
}
