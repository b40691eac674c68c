//! A lesson's drawer: its tabs, its own panels, and the panel that a step asks for.

use std::rc::Rc;

use course::{CodeLanguage, Panel, Settings};
use snippets::Language;
use views::View;
use yew::{Html, Properties, UseReducerHandle, component, hook, html, use_effect_with, use_reducer_eq};

use super::command::StepCommand;
use super::handle::{LessonHandle, LessonState, use_lesson};
use super::latest::Latest;
use crate::drawer::{
    Dock, DrawerAction, DrawerState, SessionPanelProps, Tab, panel_frame, use_inspector_for_cards,
    use_inspector_for_selection,
};
use crate::loading::parts::{Part, lazy};
use crate::notices::TRADEMARK;
use crate::prose;
use crate::tables;

/// Properties of [`Drawer`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct DrawerProps {
    /// The lesson.
    pub lesson: LessonHandle,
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
    let lesson = &props.lesson;
    let shown = use_lesson(lesson);
    let own = use_reducer_eq(DrawerState::default);
    let state = props.state.as_ref().unwrap_or(&own);
    use_suggestions(lesson, &shown, state);
    let watched = lesson.clone();
    // A goal, or a selection that the step makes, needs the room for the picture.
    let is_wanted = move || {
        watched.read(|runner, player| {
            runner.step().is_none_or(|step| step.goal.is_none() && step.select != player.subject().selection)
        })
    };
    use_inspector_for_selection(lesson.session(), state.dispatcher(), Rc::new(is_wanted));
    let tabs = props.tabs.clone().unwrap_or_else(|| usual_tabs(lesson, &shown));
    let session = lesson.session();
    use_inspector_for_cards(session, state.dispatcher(), tabs.contains(&Tab::Inspector));
    let panel = state.open.map(|tab| {
        let (lesson, settings) = (lesson.clone(), shown.settings.clone());
        match tab {
            Tab::Panel(panel) => lazy(Part::Panels, move || own_panel(&lesson, panel, &settings)),
            _ => lazy(Part::Tools, move || usual_panel(&lesson, tab)),
        }
    });
    let aside = html! { if props.tabs.is_none() { <Latest session={session.clone()} /> } };
    let is_closed = state.open.is_none_or(|tab| !tabs.contains(&tab));
    html! {
        <>
            <StepCommand lesson={lesson.clone()} is_covered={!is_closed} />
            <Dock {tabs} state={state.clone()} {aside}>{ panel }</Dock>
        </>
    }
}

fn own_panel(lesson: &LessonHandle, panel: Panel, settings: &Settings) -> Html {
    let content = (tables::panels().lesson_panel)(panel, lesson.session(), settings);
    panel_frame(Tab::Panel(panel), content)
}

fn usual_panel(lesson: &LessonHandle, tab: Tab) -> Html {
    let session = lesson.session().clone();
    let children = match tab {
        Tab::FinePrint => {
            let text = lesson.read(|runner, _| prose(&runner.lesson().fine_print));
            html! { <div class="panel fine-print">{ text }<p>{ TRADEMARK }</p></div> }
        }
        _ => Html::default(),
    };
    let preferred: Rc<[Language]> = lesson.read(|runner, _| runner.lesson().code.iter().map(language).collect());
    tables::drawer_panel()(SessionPanelProps { session, tab, preferred, children })
}

fn usual_tabs(lesson: &LessonHandle, state: &LessonState) -> Rc<[Tab]> {
    let mut tabs = vec![Tab::Events, Tab::Panel(Panel::Terminal), Tab::Code, Tab::Metrics, Tab::Inspector];
    if state.view == View::Cluster {
        tabs.extend([Tab::Describe, Tab::Configs]);
    }
    tabs.extend(state.panels.iter().copied().filter(|panel| *panel != Panel::Terminal).map(Tab::Panel));
    tabs.extend(lesson.read(|runner, _| !runner.lesson().fine_print.is_empty()).then_some(Tab::FinePrint));
    tabs.into()
}

/// Opens the panel that a step asks for. A step that runs a command closes a panel that would hide it.
#[hook]
fn use_suggestions(lesson: &LessonHandle, state: &LessonState, drawer: &UseReducerHandle<DrawerState>) {
    let page = &state.page;
    let runs_command = lesson.read(|runner, _| {
        let edited = page.goal.as_ref().and_then(|goal| goal.command.as_ref());
        edited.or_else(|| runner.step()?.action.as_ref()?.console.as_ref()).and(page.step.clone())
    });
    let (open, drawer) = (drawer.open, drawer.dispatcher());
    // With the step's id, so that each step opens its panel even if the user has closed it.
    let wanted = lesson.read(|runner, _| runner.step()?.panel().map(Tab::Panel).zip(page.step.clone()));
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
