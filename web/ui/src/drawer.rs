//! The drawer below a picture: a row of tabs, and the panels that need only a session.

use std::cell::RefCell;
use std::rc::Rc;

use course::Panel;
use picture::ItemId;
use player::Player;
use snippets::Language;
use views::View;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlTextAreaElement};
use yew::{
    AttrValue, Callback, Html, KeyboardEvent, Properties, Reducible, TargetCast, UseReducerDispatcher,
    UseReducerHandle, classes, component, hook, html, use_effect_with, use_node_ref, use_state_eq,
};

use super::controls::{Choice, Segments};
use super::icons::Icon;
use super::panels::code::Code;
use super::panels::configs::Configs;
use super::panels::describe::Describe;
use super::panels::inspector::Inspector;
use super::panels::log::Log;
use super::panels::metrics::Metrics;
use super::panels::panel_title;
use super::panels::titles::titles;
use super::session::{Rate, Session, use_selector};

/// A tab of the drawer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The event log.
    Events,
    /// The producers' programs.
    Code,
    /// Kafka's metrics.
    Metrics,
    /// The selected item.
    Inspector,
    /// The output of `kafka-topics.sh --describe`.
    Describe,
    /// The effective configs.
    Configs,
    /// The playground's run as figure text.
    Script,
    /// The lesson's fine print.
    FinePrint,
    /// A panel that a lesson can open, the terminal among them.
    Panel(Panel),
}

impl Tab {
    pub fn name(self) -> &'static str {
        self.title().0
    }

    fn title(self) -> (&'static str, Option<Icon>) {
        match self {
            Tab::Events => ("Events", Some(Icon::Events)),
            Tab::Code => ("Code", Some(Icon::Code)),
            Tab::Metrics => ("Metrics", Some(Icon::Metrics)),
            Tab::Inspector => ("Inspector", Some(Icon::Inspector)),
            Tab::Describe => ("Describe", None),
            Tab::Configs => ("Configs", None),
            Tab::Script => ("Script", None),
            Tab::FinePrint => ("Fine print", None),
            Tab::Panel(panel) => (panel_title(panel), (panel == Panel::Terminal).then_some(Icon::Terminal)),
        }
    }
}

/// Which tab is open, and how far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DrawerState {
    /// `None` while the drawer is closed.
    pub open: Option<Tab>,
    is_large: bool,
    /// The page opened it, so the page may close it again.
    is_automatic: bool,
}

/// A change to a [`DrawerState`].
#[derive(Clone, Copy, Debug)]
pub enum DrawerAction {
    /// Open this tab, or close the drawer if that tab is open.
    Toggle(Tab),
    /// Open the drawer or close it.
    Flip,
    /// Switch between the small and the large height.
    Resize,
    /// The page asks for this tab, or no longer asks for one.
    Suggest(Option<Tab>),
}

impl DrawerState {
    /// With this tab open.
    pub fn showing(open: Option<Tab>) -> DrawerState {
        DrawerState { open, ..DrawerState::default() }
    }
}

impl Reducible for DrawerState {
    type Action = DrawerAction;

    fn reduce(self: Rc<Self>, action: DrawerAction) -> Rc<Self> {
        Rc::new(match action {
            DrawerAction::Toggle(tab) if self.open != Some(tab) => {
                DrawerState { open: Some(tab), is_automatic: false, ..*self }
            }
            DrawerAction::Flip if self.open.is_none() => DrawerState { open: Some(Tab::Events), ..*self },
            DrawerAction::Toggle(_) | DrawerAction::Flip => DrawerState::default(),
            DrawerAction::Resize => DrawerState { is_large: !self.is_large, ..*self },
            DrawerAction::Suggest(Some(tab)) => {
                // These are labs of their own, which do not use the picture.
                let is_large = matches!(tab, Tab::Panel(Panel::AssignorBench));
                DrawerState { open: Some(tab), is_large, is_automatic: true }
            }
            DrawerAction::Suggest(None) if self.is_automatic => DrawerState::default(),
            DrawerAction::Suggest(None) => *self,
        })
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct DockProps {
    pub tabs: Rc<[Tab]>,
    /// Which is open.
    pub state: UseReducerHandle<DrawerState>,
    /// Shown beside the tabs.
    #[prop_or_default]
    pub aside: Html,
    /// The panel of the open tab.
    pub children: Html,
}

/// A row of tabs, and below it the open panel.
#[component]
pub fn Dock(props: &DockProps) -> Html {
    let DockProps { tabs, state, .. } = props;
    let dock = use_node_ref();
    let open = state.open.filter(|tab| tabs.contains(tab));
    let on = |action: DrawerAction| {
        let state = state.dispatcher();
        Callback::from(move |_| state.dispatch(action))
    };
    let onkeydown = {
        let dock = dock.clone();
        Callback::from(move |event: KeyboardEvent| {
            // In the terminal, Escape lets the next Tab leave the field.
            let closes = event.key() == "Escape" && event.target_dyn_into::<HtmlTextAreaElement>().is_none();
            if let Some(button) = open_button(dock.cast()).filter(|_| closes) {
                // A button can always take the focus.
                let _ = button.focus();
                button.click();
            }
        })
    };
    {
        let dock = dock.clone();
        use_effect_with(open, move |_| {
            if let (Some(dock), Some(button)) = (dock.cast::<HtmlElement>(), open_button(dock.cast())) {
                dock.set_scroll_left(button.offset_left() - (dock.client_width() - button.offset_width()) / 2);
            }
        });
    }
    let button = |tab: &Tab| {
        let (title, icon) = tab.title();
        html! {
            <button key={title} type="button" aria-expanded={(open == Some(*tab)).to_string()}
                onclick={on(DrawerAction::Toggle(*tab))}>{ icon.map(Icon::html) }{ title }</button>
        }
    };
    let (resize, resize_icon) =
        if state.is_large { ("Shrink the drawer", Icon::Down) } else { ("Enlarge the drawer", Icon::Up) };
    let (flip, flip_icon) =
        if open.is_some() { ("Close the drawer", Icon::Close) } else { ("Open the drawer", Icon::Up) };
    html! {
        <div class={classes!("drawer", open.map(|_| "open"), state.is_large.then_some("large"))} part="panels" lang="en" {onkeydown}>
            <div class="drawer-dock">
                <div class="drawer-tabs" role="group" aria-label="Panels" ref={dock}>{ for tabs.iter().map(button) }</div>
                { props.aside.clone() }
                <button type="button" hidden={open.is_none()} aria-label={resize} title={resize}
                    onclick={on(DrawerAction::Resize)}>{ resize_icon.html() }</button>
                <button type="button" aria-label={flip} title={flip} onclick={on(DrawerAction::Flip)}>{ flip_icon.html() }</button>
            </div>
            if open.is_some() { { props.children.clone() } }
        </div>
    }
}

fn open_button(dock: Option<Element>) -> Option<HtmlElement> {
    dock?.query_selector("[aria-expanded=true]").ok()??.dyn_into().ok()
}

/// Opens the inspector when something without a card of actions is selected in the cluster view, or a client in an
/// incident, if `is_wanted`.
#[hook]
pub fn use_inspector_for_selection(
    session: &Session,
    drawer: UseReducerDispatcher<DrawerState>,
    is_wanted: Rc<dyn Fn() -> bool>,
) {
    use_effect_with(session.clone(), move |session| {
        let (source, last) = (session.clone(), RefCell::new(session.selection()));
        let subscription = session.listen(Rate::Table, move |_| {
            let selection = source.selection();
            let is_new = last.replace(selection.clone()) != selection;
            let (view, has_cards) = source.read(|player| (player.view(), player.has_cards()));
            let is_client = |id: &str| matches!(id.parse(), Ok(ItemId::Producer(_) | ItemId::Consumer(_)));
            let is_examined =
                selection.as_deref().is_some_and(is_client) && source.read(|player| player.subject().symptom.is_some());
            let lacks_card = selection.is_some_and(|id| !(has_cards && views::has_card(&id)));
            if is_new && (is_examined || view == View::Cluster && lacks_card) && is_wanted() {
                drawer.dispatch(DrawerAction::Suggest(Some(Tab::Inspector)));
            }
        });
        move || drop(subscription)
    });
}

/// Lets a record's card open the Inspector, if the drawer has that tab.
#[hook]
pub fn use_inspector_for_cards(session: &Session, drawer: UseReducerDispatcher<DrawerState>, has_tab: bool) {
    use_effect_with((session.clone(), has_tab), move |(session, has_tab)| {
        let open = Callback::from(move |()| drawer.dispatch(DrawerAction::Suggest(Some(Tab::Inspector))));
        session.set_inspector(has_tab.then_some(open));
        let session = session.clone();
        move || session.set_inspector(None)
    });
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct SessionPanelProps {
    pub session: Session,
    /// The open tab.
    pub tab: Tab,
    /// The languages that the Code tab lists first.
    #[prop_or_default]
    pub preferred: Rc<[Language]>,
    /// What the page adds to the tab.
    #[prop_or_default]
    pub children: Html,
}

/// The panel of a tab, with a choice between compared runs.
#[component]
pub fn SessionPanel(props: &SessionPanelProps) -> Html {
    let sides = use_selector(&props.session, Rate::Table, |session| session.read(Player::sides));
    let chosen = use_state_eq(|| 0_usize);
    let (session, tab, side) = (props.session.clone(), props.tab, (*chosen).min(sides - 1));
    let choices: Rc<[Choice]> =
        titles(&session).iter().enumerate().map(|(side, title)| Choice::new(side.to_string(), title)).collect();
    let panel = match tab {
        Tab::Events => html! { <Log {session} {side} /> },
        Tab::Code => html! { <Code {session} {side} preferred={Rc::clone(&props.preferred)} /> },
        Tab::Metrics => html! { <Metrics {session} {side} /> },
        Tab::Inspector => html! { <Inspector {session} {side} /> },
        Tab::Describe => html! { <Describe {session} {side} /> },
        Tab::Configs => html! { <Configs {session} {side} /> },
        Tab::Script | Tab::FinePrint | Tab::Panel(_) => Html::default(),
    };
    let has_sides = sides > 1 && !matches!(tab, Tab::Script | Tab::FinePrint | Tab::Panel(_));
    let onselect = Callback::from(move |side: AttrValue| chosen.set(side.parse().unwrap_or_default()));
    let content = html! {
        <>
            if has_sides { <Segments legend="Run" {choices} selected={side.to_string()} {onselect} /> }
            { panel }
            { props.children.clone() }
        </>
    };
    panel_frame(tab, content)
}

/// The box around the content of a tab.
pub fn panel_frame(tab: Tab, content: Html) -> Html {
    html! {
        <div key={tab.name()} class="drawer-panel" role="group" aria-label={format!("{} panel", tab.name())} tabindex="0">{ content }</div>
    }
}
