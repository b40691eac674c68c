//! A lesson's drawer: its tabs, its own panels, and the panel that a step asks for.

use std::rc::Rc;

use course::{Act, CodeLanguage, Panel, Settings, Step};
use snippets::Language;
use views::View;
use yew::{Html, Properties, UseReducerHandle, component, hook, html, use_effect_with, use_reducer_eq};

use super::command::StepCommand;
use super::guide::{Guide, GuideState, use_guide};
use super::latest::Latest;
use crate::loading::parts::{Part, lazy};
use crate::ui::drawer::{Dock, DrawerAction, DrawerState, SessionPanelProps, Tab, use_inspector_for_selection};
use crate::ui::notices::TRADEMARK;
use crate::ui::prose;
use crate::ui::tables;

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

/// A row of tabs, and below it the open panel. While no panel is open, the command of the step is above the tabs.
#[component]
pub fn Drawer(props: &DrawerProps) -> Html {
    let guide = &props.guide;
    let lesson = use_guide(guide);
    let own = use_reducer_eq(DrawerState::default);
    let state = props.state.as_ref().unwrap_or(&own);
    use_suggestions(guide, &lesson, state);
    use_inspector_for_selection(guide.session(), state.dispatcher());
    let tabs = props.tabs.clone().unwrap_or_else(|| usual_tabs(guide, &lesson));
    let session = guide.session();
    let panel = state.open.map(|tab| {
        let (guide, settings) = (guide.clone(), lesson.settings.clone());
        lazy(Part::Tools, move || panel(&guide, tab, &settings))
    });
    let aside = html! { if props.tabs.is_none() { <Latest session={session.clone()} /> } };
    let is_closed = state.open.is_none_or(|tab| !tabs.contains(&tab));
    html! {
        <>
            if is_closed { <StepCommand guide={guide.clone()} /> }
            <Dock {tabs} state={state.clone()} {aside}>{ panel }</Dock>
        </>
    }
}

fn panel(guide: &Guide, tab: Tab, settings: &Settings) -> Html {
    let (tools, session) = (tables::panels(), guide.session().clone());
    let children = match tab {
        Tab::FinePrint => {
            let text = guide.read(|runner, _| prose(&runner.lesson().fine_print));
            html! { <div class="panel fine-print">{ text }<p>{ TRADEMARK }</p></div> }
        }
        Tab::Panel(panel) => (tools.lesson_panel)(panel, &session, settings).unwrap_or_default(),
        _ => Html::default(),
    };
    let preferred: Rc<[Language]> = guide.read(|runner, _| runner.lesson().code.iter().map(language).collect());
    (tools.session_panel)(SessionPanelProps { session, tab, preferred, children })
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
/// picture, so it gets only a panel that it opens itself, and [`StepCommand`] shows its command. Other steps keep the
/// last panel of their act.
pub(crate) fn suggested_panel<'a>(act: &'a Act, step: &str) -> Option<(Panel, &'a str)> {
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

/// Opens the panel that a step asks for. A step that runs a command closes a panel that would hide it.
#[hook]
fn use_suggestions(guide: &Guide, state: &GuideState, drawer: &UseReducerHandle<DrawerState>) {
    let page = &state.page;
    let runs_command = guide.read(|runner, _| runner.step()?.action.as_ref()?.console.as_ref().and(page.step.clone()));
    let (open, drawer) = (drawer.open, drawer.dispatcher());
    let wanted = guide.read(|runner, _| {
        suggested_panel(runner.act(), page.step.as_deref()?).map(|(panel, step)| (Tab::Panel(panel), step.to_owned()))
    });
    use_effect_with((wanted, runs_command), move |(wanted, runs_command)| {
        if let Some(tab) = open.filter(|tab| runs_command.is_some() && *tab != Tab::Panel(Panel::Terminal)) {
            drawer.dispatch(DrawerAction::Toggle(tab));
        }
        drawer.dispatch(DrawerAction::Suggest(wanted.as_ref().map(|(tab, _)| *tab)));
    });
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
