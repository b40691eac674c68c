//! The playground's dialogs, and which of them is open.

use std::rc::Rc;

use diagnostics::failure_search::imports;
use diagnostics::paste::PasteDialog;
use engine::{InputError, Scenario};
use import::Report;
use playground::{Change, Entity, Opening, Provenance};
use ui::dialog::Dialog;
use ui::unsaved::use_unload_warning;
use yew::{AttrValue, Callback, Html, Properties, Reducible, UseReducerHandle, component, html, use_callback};

use super::compare::ComparePicker;
use super::handle::Playground;
use super::record::Recorder;
use super::scenarios::Scenarios;
use crate::pages::play::editor::{CommandPicker, ConfigEditor};

#[derive(Clone, Debug, PartialEq)]
pub enum Sheet {
    /// Examples, and ways to bring a scenario.
    Scenarios,
    /// How a second run differs.
    Compare,
    /// The config editor.
    Settings(Option<Entity>),
    /// Every command.
    Commands(Option<Entity>),
    /// Pasted tool output and configs.
    Paste,
    /// The lesson that is being recorded.
    Record,
}

/// The open dialog, and what was typed into those that are closed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SheetState {
    open: Option<Sheet>,
    /// Text for the script's base that has not been applied.
    pub draft: Option<AttrValue>,
    /// Why it was refused.
    pub draft_error: Option<InputError>,
    file: Option<Rc<String>>,
}

impl SheetState {
    /// Whether the open dialog works on the live run.
    pub fn needs_run(&self) -> bool {
        !matches!(self.open, None | Some(Sheet::Scenarios | Sheet::Paste))
    }
}

/// A change to a [`SheetState`].
pub enum SheetAction {
    /// Open this dialog in place of any other.
    Open(Sheet),
    /// Close this dialog if it is still the open one.
    Close(Sheet),
    /// Show scenario text, or the scenario's own, with an error.
    Draft(Option<AttrValue>, Option<InputError>),
    /// Show a file in the paste dialog.
    Paste(String),
}

impl Reducible for SheetState {
    type Action = SheetAction;

    fn reduce(self: Rc<Self>, action: SheetAction) -> Rc<Self> {
        let state = SheetState::clone(&self);
        Rc::new(match action {
            SheetAction::Open(sheet) => SheetState { open: Some(sheet), ..state },
            SheetAction::Close(sheet) => SheetState { open: state.open.filter(|open| *open != sheet), ..state },
            SheetAction::Draft(draft, draft_error) => SheetState { draft, draft_error, ..state },
            SheetAction::Paste(file) => SheetState { open: Some(Sheet::Paste), file: Some(Rc::new(file)), ..state },
        })
    }
}

/// Properties of [`Sheets`] and of the dialogs that open others.
#[derive(Clone, PartialEq, Properties)]
pub struct SheetsProps {
    pub playground: Playground,
    /// What is open.
    pub state: UseReducerHandle<SheetState>,
    /// Opens "Find a failure" for a scenario that was pasted.
    pub on_find: Callback<Rc<Scenario>>,
}

/// Opens a paste, and returns its scenario.
fn build(playground: &Playground, (scenario, report): (Scenario, Report)) -> Result<Scenario, InputError> {
    let (scenario, notices) = (imports::record(scenario, &report), Vec::from_iter(report.dropped.notice()));
    playground
        .open(Opening { notices, provenance: Provenance::own(), ..Opening::new(scenario.clone()) })
        .map(|()| scenario)
}

/// The open dialog. The paste dialog stays mounted, so that it keeps its text.
#[component]
pub fn Sheets(props: &SheetsProps) -> Html {
    let SheetsProps { playground, state, on_find } = props;
    use_unload_warning(state.draft.is_some());
    let on_change = use_callback(playground.clone(), |change: Change, playground| {
        playground.update(|bench, player| bench.change(player, change))
    });
    let on_build = use_callback(playground.clone(), |pasted, playground| build(playground, pasted).map(drop));
    let on_search = use_callback((playground.clone(), on_find.clone()), |pasted, (playground, on_find)| {
        build(playground, pasted).map(|scenario| on_find.emit(Rc::new(scenario)))
    });
    let on_add = use_callback(playground.clone(), |(pasted, report): (Scenario, Report), playground| {
        let merged = imports::record(import::merge(playground.session().scenario(0), &pasted), &report);
        playground.update(|bench, player| {
            bench.replace_scenario(player, merged)?;
            bench.note(Vec::from_iter(report.dropped.notice()));
            Ok(())
        })
    });
    let on_script = use_callback(playground.clone(), |script, playground| {
        playground.report(playground.open(Opening::of_script(script)));
    });
    let closes = |sheet: Sheet| {
        let state = state.dispatcher();
        Callback::from(move |()| state.dispatch(SheetAction::Close(sheet.clone())))
    };
    let dialog = state.open.clone().and_then(|sheet| {
        let (onclose, session) = (closes(sheet.clone()), playground.session());
        let (title, class, content) = match sheet {
            Sheet::Scenarios => ("Examples", "wide", html! { <Scenarios ..props.clone() /> }),
            Sheet::Compare => {
                ("Compare with a second run", "side", html! { <ComparePicker playground={playground.clone()} /> })
            }
            Sheet::Settings(entity) => ("Settings", "side", html! { <ConfigEditor {session} {entity} {on_change} /> }),
            Sheet::Commands(entity) => (
                "Commands",
                "side",
                html! { <CommandPicker {session} {entity} {on_change} ondone={onclose.clone()} /> },
            ),
            Sheet::Record => (
                "Record a lesson",
                "side",
                html! { <Recorder playground={playground.clone()} onclose={onclose.clone()} /> },
            ),
            Sheet::Paste => return None,
        };
        Some(html! { <Dialog key={title} {title} {class} {onclose}>{ content }</Dialog> })
    });
    html! {
        <>
            <div>{ for dialog }</div>
            <PasteDialog is_open={state.open == Some(Sheet::Paste)} file={state.file.clone()} {on_build} {on_search} {on_add} {on_script} onclose={closes(Sheet::Paste)} />
        </>
    }
}
