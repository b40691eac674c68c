//! The drawer below the picture: events, terminal, code, metrics, inspector and the lesson's own panels.

use std::rc::Rc;

use course::{Act, CodeLanguage, Panel, Step};
use scene::code::Language;
use views::View;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlTextAreaElement};
use yew::{
    AttrValue, Callback, Html, KeyboardEvent, Properties, Reducible, TargetCast, UseReducerDispatcher,
    UseReducerHandle, classes, component, hook, html, use_effect_with, use_node_ref, use_reducer_eq, use_state_eq,
};

use super::guide::{Guide, GuideState, use_guide};
use super::latest::Latest;
use crate::app::controls::{Choice, Segments};
use crate::app::header::TRADEMARK;
use crate::app::icons::Icon;
use crate::app::panels::code::Code;
use crate::app::panels::configs::Configs;
use crate::app::panels::describe::Describe;
use crate::app::panels::inspector::Inspector;
use crate::app::panels::lesson_panel::{lesson_panel, panel_title};
use crate::app::panels::log::Log;
use crate::app::panels::metrics::Metrics;
use crate::app::prose;
use crate::app::session::Rate;
use crate::app::stage::titles::titles;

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
    /// The configs in force.
    Configs,
    /// The lesson's fine print.
    FinePrint,
    /// A panel that a lesson can open, the terminal among them.
    Panel(Panel),
}

impl Tab {
    fn title(self) -> (&'static str, Option<Icon>) {
        match self {
            Tab::Events => ("Events", Some(Icon::Events)),
            Tab::Code => ("Code", Some(Icon::Code)),
            Tab::Metrics => ("Metrics", Some(Icon::Metrics)),
            Tab::Inspector => ("Inspector", Some(Icon::Inspector)),
            Tab::Describe => ("Describe", None),
            Tab::Configs => ("Configs", None),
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
    /// The lesson opened it, so the lesson may close it again.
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
    /// The lesson asks for this tab, or no longer asks for one.
    Suggest(Option<Tab>),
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
                let is_large = matches!(tab, Tab::Panel(Panel::Sizing | Panel::AssignorBench));
                DrawerState { open: Some(tab), is_large, is_automatic: true }
            }
            DrawerAction::Suggest(None) if self.is_automatic => DrawerState::default(),
            DrawerAction::Suggest(None) => *self,
        })
    }
}

/// Properties of [`Drawer`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct DrawerProps {
    /// The lesson.
    pub guide: Guide,
    /// Exactly these tabs instead of the usual ones.
    #[prop_or_default]
    pub tabs: Option<Rc<[Tab]>>,
    /// The state, if other controls open the drawer too.
    #[prop_or_default]
    pub state: Option<UseReducerHandle<DrawerState>>,
}

/// A row of tabs, and below it the open panel.
#[component]
pub fn Drawer(props: &DrawerProps) -> Html {
    let guide = &props.guide;
    let lesson = use_guide(guide);
    let own = use_reducer_eq(DrawerState::default);
    let state = props.state.as_ref().unwrap_or(&own);
    let dock = use_node_ref();
    use_suggestions(guide, &lesson, state.dispatcher());
    let tabs = props.tabs.clone().unwrap_or_else(|| usual_tabs(guide, &lesson));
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
        <div class={classes!("drawer", open.map(|_| "open"), state.is_large.then_some("large"))} part="panels" {onkeydown}>
            <div class="drawer-dock">
                <div class="drawer-tabs" role="group" aria-label="Panels" ref={dock}>{ for tabs.iter().map(button) }</div>
                if props.tabs.is_none() { <Latest session={guide.session().clone()} /> }
                <button type="button" hidden={open.is_none()} aria-label={resize} title={resize}
                    onclick={on(DrawerAction::Resize)}>{ resize_icon.html() }</button>
                <button type="button" aria-label={flip} title={flip} onclick={on(DrawerAction::Flip)}>{ flip_icon.html() }</button>
            </div>
            if let Some(tab) = open { <Content key={tab.title().0} guide={guide.clone()} {tab} /> }
        </div>
    }
}

fn open_button(dock: Option<Element>) -> Option<HtmlElement> {
    dock?.query_selector("[aria-expanded=true]").ok()??.dyn_into().ok()
}

fn usual_tabs(guide: &Guide, state: &GuideState) -> Rc<[Tab]> {
    let mut tabs = vec![Tab::Events, Tab::Panel(Panel::Terminal), Tab::Code, Tab::Metrics, Tab::Inspector];
    if state.view == View::Cluster {
        tabs.extend([Tab::Describe, Tab::Configs]);
    }
    tabs.extend(state.panels.iter().copied().filter(|panel| *panel != Panel::Terminal).map(Tab::Panel));
    tabs.extend(guide.read(|runner, _| !runner.lesson().fine_print.is_empty()).then_some(Tab::FinePrint));
    tabs.into()
}

/// The panel to show at a step, and the id of the step or act that asked for it. A step with a heading is about the
/// picture, so it gets only a panel that it opens itself; other steps keep the last one of their act.
fn suggested_panel<'a>(act: &'a Act, step: &str) -> Option<(Panel, &'a str)> {
    let steps = &act.steps[..=act.steps.iter().position(|one| one.id == step)?];
    let is_panel = |panel: &Panel| panel.view().is_none();
    let asked = |step: &'a Step| {
        let offer = step.action.as_ref()?;
        let terminal = (offer.console.is_some() && step.heading.is_none()).then_some(Panel::Terminal);
        Some((offer.open.iter().copied().rfind(is_panel).or(terminal)?, step.id.as_str()))
    };
    match steps.last()? {
        step if step.heading.is_some() => asked(step),
        _ => steps
            .iter()
            .rev()
            .find_map(asked)
            .or_else(|| Some((act.panels.iter().copied().find(is_panel)?, act.id.as_str()))),
    }
}

/// Opens the panel that a step asks for, and the inspector when something is selected in the cluster view.
#[hook]
fn use_suggestions(guide: &Guide, state: &GuideState, drawer: UseReducerDispatcher<DrawerState>) {
    let page = &state.page;
    let wanted = guide.read(|runner, _| {
        suggested_panel(runner.act(), page.step.as_deref()?).map(|(panel, step)| (Tab::Panel(panel), step.to_owned()))
    });
    {
        let drawer = drawer.clone();
        use_effect_with(wanted, move |wanted| {
            drawer.dispatch(DrawerAction::Suggest(wanted.as_ref().map(|(tab, _)| *tab)))
        });
    }
    use_effect_with(guide.clone(), move |guide| {
        let (session, last) = (guide.session().clone(), std::cell::RefCell::new(guide.session().selection()));
        let subscription = guide.session().listen(Rate::Table, move |_| {
            let selection = session.selection();
            let is_new = last.replace(selection.clone()) != selection;
            if is_new && selection.is_some() && session.read(|player| player.view()) == View::Cluster {
                drawer.dispatch(DrawerAction::Suggest(Some(Tab::Inspector)));
            }
        });
        move || drop(subscription)
    });
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct ContentProps {
    guide: Guide,
    tab: Tab,
}

#[component]
fn Content(props: &ContentProps) -> Html {
    let ContentProps { guide, tab } = props;
    let state = use_guide(guide);
    let chosen = use_state_eq(|| 0_usize);
    let (session, side) = (guide.session().clone(), (*chosen).min(state.sides - 1));
    let titles = titles(&session);
    let panel = match tab {
        Tab::Events => html! { <Log {session} {side} /> },
        Tab::Code => {
            let preferred: Rc<[Language]> = guide.read(|runner, _| runner.lesson().code.iter().map(language).collect());
            html! { <Code {session} {side} {preferred} /> }
        }
        Tab::Metrics => html! { <Metrics {session} {side} /> },
        Tab::Inspector => html! { <Inspector {session} /> },
        Tab::Describe => html! { <Describe {session} {side} /> },
        Tab::Configs => html! { <Configs {session} {side} /> },
        Tab::FinePrint => {
            let text = guide.read(|runner, _| prose(&runner.lesson().fine_print));
            html! { <div class="panel fine-print">{ text }<p>{ TRADEMARK }</p></div> }
        }
        Tab::Panel(panel) => lesson_panel(*panel, &session, &state.settings).unwrap_or_default(),
    };
    let has_sides =
        state.sides > 1 && matches!(tab, Tab::Events | Tab::Code | Tab::Metrics | Tab::Describe | Tab::Configs);
    let choices: Rc<[Choice]> =
        titles.iter().enumerate().map(|(side, title)| Choice::new(side.to_string(), title)).collect();
    let onselect = Callback::from(move |side: AttrValue| chosen.set(side.parse().unwrap_or_default()));
    html! {
        <div class="drawer-panel" role="group" aria-label={format!("{} panel", tab.title().0)} tabindex="0">
            if has_sides { <Segments legend="Run" {choices} selected={side.to_string()} {onselect} /> }
            { panel }
        </div>
    }
}

fn language(language: &CodeLanguage) -> Language {
    match language {
        CodeLanguage::Java => Language::Java,
        CodeLanguage::Python => Language::Python,
        CodeLanguage::Go => Language::Go,
        CodeLanguage::JavaScript => Language::JavaScript,
        CodeLanguage::Rust => Language::Rust,
    }
}
