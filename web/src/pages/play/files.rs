//! Opens scripts and scenario files. Nothing is sent anywhere.

use diagnostics::log_files::{self, LogFile};
use diagnostics::text_files::{read, read_all};
use embedding::draft::script_in;
use gloo_events::EventListener;
use import::Pasted;
use import::file::{self, is_scenario};
use playground::{Opening, safe_name};
use wasm_bindgen_futures::spawn_local;
use yew::{UseReducerDispatcher, hook, use_memo};

use super::handle::Playground;
use super::sheets::{SheetAction, SheetState};

/// The name for the scenario's files.
pub fn stem(playground: &Playground) -> String {
    playground.read(|_, player| safe_name(&player.timeline(0).scenario().name))
}

/// Opens a script that is pasted on the page, outside any field.
#[hook]
pub fn use_pasted_script(playground: &Playground) {
    use_memo(playground.clone(), |playground| {
        let (playground, document) = (playground.clone(), web_sys::window()?.document()?);
        Some(EventListener::new(&document, "paste", move |event| {
            if let Some(script) = log_files::pasted_on_page(event).and_then(|text| script_in(&text)) {
                playground.report(playground.open(Opening::of_script(script)));
            }
        }))
    });
}

/// Opens a script or a scenario, or shows its text with its error. Other files, or several, go to the paste dialog.
pub fn open(playground: &Playground, sheets: &UseReducerDispatcher<SheetState>, mut files: Vec<web_sys::File>) {
    let (playground, sheets) = (playground.clone(), sheets.clone());
    spawn_local(async move {
        let logs = LogFile::of_files(&files);
        if !files.iter().any(ui::dropped::is_toml) && log_files::include_logs(&logs).await {
            return log_files::explain(logs);
        }
        if files.len() > 1 {
            return match read_all(&files).await {
                Ok(text) => sheets.dispatch(SheetAction::Paste(text)),
                Err(error) => playground.report(Err(error)),
            };
        }
        let Some(file) = files.pop() else { return };
        let text = read(&file).await;
        if let Some(script) = text.as_ref().ok().and_then(|text| script_in(text)) {
            return playground.report(playground.open(Opening::of_script(script)));
        }
        match text {
            Err(error) => playground.report(Err(error)),
            Ok(text) if text.trim().is_empty() => playground.say(Err(format!("{} is empty.", file.name()))),
            Ok(text) if course::own::is_lesson(&text) => ui::dropped::open(file),
            Ok(text) if !is_scenario(&text) => {
                sheets.dispatch(SheetAction::Paste(import::Files::named(vec![(file.name(), text)]).joined()))
            }
            Ok(text) => {
                let Pasted { scenario, report } = file::read(&text);
                match scenario
                    .and_then(|scenario| playground.open(Opening { notices: report.notes, ..Opening::new(scenario) }))
                {
                    Ok(()) => playground.say(Ok(format!("Opened {}.", file.name()))),
                    Err(error) => sheets.dispatch(SheetAction::Draft(Some(text.into()), Some(error))),
                }
            }
        }
    });
}
